/**
 * Explains why an object with a `deletionTimestamp` still exists. Part of the "Why?" diagnosis,
 * whose terms are defined in `finding.ts`.
 */

import { listStuckFinalizers } from '../../diagnosis/deletions';
import { findStorageUser } from '../../diagnosis/storage/claims';
import { SECOND } from '../../sim/base/kernel/time';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getObjectKey } from '../../sim/kube/api/api';
import type { KubeObject, Pod } from '../../sim/kube/api/types';
import { checkCloud } from './cloud';
import { checkController } from './controllers';
import { formatObjectName, showObject } from './evidence';
import { collect, isWrong, type Suspect, type WhyFinding } from './finding';
import { checkNode } from './nodes';
import { suspectFields } from './objectChanges';
import { listOwners } from './podSpecs';
import type { Scope } from './scope';
import { WHY_TEXTS } from './texts';

/**
 * How long a deletion may take before it is considered stuck. The namespace controller alone waits
 * 5 s.
 */
const DELETION_MICROS = 10 * SECOND;

export function checkDeletion(scope: Scope, object: KubeObject): WhyFinding | null {
  const { kind, metadata } = object;
  const { name, deletionTimestamp } = metadata;
  const subject = getObjectId(object);
  if (deletionTimestamp === undefined) return null;
  return scope.once(`deletion:${subject}`, () => {
    const finding = {
      id: `deletion:${subject}`,
      subject,
      text: WHY_TEXTS.stillTerminating(kind, name),
      evidence: showObject('get', object, 'deletionTimestamp', '-o yaml'),
    };
    if (scope.getAge(deletionTimestamp) < DELETION_MICROS) return finding;
    const causes = collect(...listObstacles(scope, object)).filter(isWrong);
    const customFinalizers = listStuckFinalizers(object);
    if (customFinalizers.length > 0) {
      const listSuspects = () => ({
        certain: suspectFields(scope, listOwners(scope, object), /metadata\.finalizers$/),
      });
      return {
        ...finding,
        text: WHY_TEXTS.heldByFinalizer(kind, name, customFinalizers.join(', ')),
        causes,
        listSuspects,
      };
    }
    const user = findStorageUser(scope.run, object);
    if (user === undefined) return { ...finding, causes };
    return {
      ...finding,
      text:
        kind === 'PersistentVolume'
          ? WHY_TEXTS.volumeInUse(name, getObjectKey(user))
          : WHY_TEXTS.claimInUse(name, user.metadata.name),
      usedBy: getObjectId(listOwners(scope, user).at(-1) ?? user),
      listSuspects: () => ({ certain: suspectDeletion(scope, object) }),
    };
  });
}

/** Returns the request that has set `deletionTimestamp`, shown as the deletion that it was. */
function suspectDeletion(scope: Scope, object: KubeObject): Suspect[] {
  return suspectFields(scope, [object], /deletionTimestamp$/).map((write) => ({
    ...write,
    verb: 'deleted',
    change: { place: formatObjectName(object), removed: [], added: [] },
    evidence: undefined,
  }));
}

/**
 * Checks what an object's deletion waits for: the responsible node or controller, and the objects
 * that must be deleted first.
 */
function listObstacles(scope: Scope, object: KubeObject): (WhyFinding | null)[] {
  const { kind, metadata } = object;
  if (kind === 'Pod') return [checkNode(scope, (object as Pod).spec.nodeName ?? '')];
  if (kind === 'Service') return [checkCloud(scope, 'loadBalancers')];
  const isNamespace = kind === 'Namespace';
  const contents = isNamespace
    ? scope.run.objects.filter((other) => other.metadata.namespace === metadata.name)
    : scope.run.getChildren(object);
  return [
    checkController(scope, isNamespace ? 'namespace-controller' : 'garbage-collector-controller'),
    ...contents.map((other) => checkDeletion(scope, other)),
    ...(isNamespace ? scope.listObjects('APIService').map((api) => scope.check(api)) : []),
  ];
}
