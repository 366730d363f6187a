/**
 * Checks that a referenced object exists, such as a pod's ConfigMap or a claim's StorageClass. Part
 * of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { getName } from '../../diagnosis/instances';
import { hasServicePort } from '../../diagnosis/services/ingresses';
import { findClosestMatch } from '../../sim/base/text/suggest';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { KubeObject, Pod, Service } from '../../sim/kube/api/types';
import { DEPENDENCY_TEXTS } from './dependencyTexts';
import { formatNamespaceFlag, formatObjectName, showObject } from './evidence';
import { flattenFields } from './fieldBlame';
import { pickLatest, type WhyFinding } from './finding';
import { isCreation, type ObjectChange, suspectCreation, suspectFields } from './objectChanges';
import type { Scope } from './scope';
import { joinSentences } from './statusTexts';
import { WHY_TEXTS } from './texts';
import { checkDeleter, checkVanished } from './vanished';

/** The paths of a pod's fields whose value is the name of a ConfigMap or a Secret. */
export const CONFIGURATION_FIELD =
  /\.(?:(configMap)(?:KeyRef|Ref)?\.name|(secret)(?:KeyRef|Ref)?\.(?:name|secretName))$/;

/** Returns the IDs of the ConfigMaps and Secrets that a pod reads. */
export function listConfigurations(pod: Pick<Pod, 'metadata' | 'spec'>): string[] {
  return [...new Set(listConfigurationUses(pod).map(({ id }) => id))];
}

/** Returns each place at which a pod reads a ConfigMap or a Secret. */
export function listConfigurationUses({
  metadata,
  spec,
}: Pick<Pod, 'metadata' | 'spec'>): ConfigurationUse[] {
  const fields = flattenFields(spec);
  return [...fields].flatMap(([field, name]) => {
    const [, configMap, secret] = CONFIGURATION_FIELD.exec(field) ?? [];
    const kind = configMap ?? secret;
    if (kind === undefined) return [];
    const parent = field.slice(0, field.lastIndexOf('.'));
    return {
      id: `${kind.toLowerCase()}/${metadata.namespace}/${name}`,
      key: fields.get(`${parent}.key`),
      isOptional: fields.get(`${parent}.optional`) === 'true',
    };
  });
}

interface ConfigurationUse extends Pick<Reference, 'id' | 'key'> {
  readonly isOptional: boolean;
}

interface Reference {
  /** The ID of the referenced object. */
  readonly id: string;
  /** The key that is needed in its `data`, if any. */
  readonly key?: string | undefined;
  /** The referring object and its controlling owners. */
  readonly owners: readonly KubeObject[];
}

/** Returns a root cause if the referenced object or key is missing, or null if it exists by now. */
export function checkReference(scope: Scope, { id, key, owners }: Reference): WhyFinding | null {
  const object: (KubeObject & { data?: object }) | undefined = scope.run.get(id);
  if (object === undefined) return describeMissingObject(scope, id, owners);
  if (key === undefined || key in (object.data ?? {})) return null;
  return {
    id: `missing:${id}`,
    subject: id,
    text: WHY_TEXTS.keyMissing(object.kind, object.metadata.name, key),
    evidence: showObject('get', object, object.metadata.name, '-o yaml'),
    listSuspects() {
      const removals = suspectFields(scope, [id], ({ field }) => field === `data.${key}`);
      return {
        certain: pickLatest(removals.length > 0 ? removals : suspectMentions(scope, owners, key)),
      };
    },
  };
}

function describeMissingObject(
  scope: Scope,
  id: string,
  owners: readonly KubeObject[],
): WhyFinding {
  // An ID is `KIND/NAMESPACE/NAME`, or `KIND/NAME` for a cluster-scoped object.
  const [kind = '', ...path] = id.split('/');
  const [name = '', namespace] = path.reverse();
  const deleter = checkDeleter(scope, id);
  const namesake = scope.run.objects.find(
    (other) => other.metadata.name === name && other.kind.toLowerCase() === kind,
  );
  return {
    id: `missing:${id}`,
    subject: id,
    text: joinSentences(
      WHY_TEXTS.objectMissing(`${kind}/${name}`),
      deleter?.text,
      namesake && DEPENDENCY_TEXTS.onlyElsewhere(namesake.metadata.namespace ?? ''),
    ),
    evidence: {
      command: `kubectl get ${kind} ${name}${formatNamespaceFlag(namespace)}`,
      shows: 'not found',
    },
    // Either the object was removed, or the name that refers to it is wrong.
    listSuspects() {
      const deletions = suspectFields(scope, [id]).filter(({ verb }) => verb === 'deleted');
      if (deletions.length > 0) return { certain: pickLatest(deletions) };
      const vanishing = (deleter ?? checkVanished(scope, id))?.listSuspects?.();
      if (vanishing) return vanishing;
      const mentions = pickLatest(suspectMentions(scope, owners, name));
      const misplaced =
        namesake && mentions.every(isCreation) ? suspectForgottenNamespace(scope, namesake) : [];
      if (misplaced.length > 0) return { certain: misplaced };
      if (namesake && !mentions.every(isCreation))
        return { certain: mentions, otherSide: suspectMetadata(scope, namesake, 'namespace') };
      // Of two creations the later was meant to match, so an earlier object is not suspected.
      const otherSide = suspectOtherName(scope, id).filter(({ event }) =>
        mentions.every((mention) => mention.event < event),
      );
      return { certain: mentions, otherSide };
    },
  };
}

/** Returns the creation of an object that has landed in `default`, where nothing refers to it. */
function suspectForgottenNamespace(scope: Scope, object: KubeObject): ObjectChange[] {
  const { name, namespace } = object.metadata;
  // A Service can be used from any namespace, so it is the client's address that is wrong.
  if (namespace !== 'default' || object.kind === 'Service') return [];
  const neighbors = scope.run.objects.filter(
    (other) => other !== object && other.metadata.namespace === namespace,
  );
  if (suspectMentions(scope, neighbors, name).length > 0) return [];
  return suspectMetadata(scope, object, 'namespace');
}

/** Returns the creation of an object that may be the missing one, under another name. */
function suspectOtherName(scope: Scope, id: string): ObjectChange[] {
  const name = getName(id);
  const isSibling = (other: KubeObject) =>
    getObjectId(other) === id.slice(0, -name.length) + other.metadata.name;
  const isSimilar = ({ metadata }: KubeObject) =>
    Object.values(metadata.labels ?? {}).includes(name) ||
    findClosestMatch(name, [metadata.name], Math.floor(name.length / 3)) !== null;
  return scope.run.objects
    .filter((other) => isSibling(other) && isSimilar(other))
    .flatMap((other) => suspectMetadata(scope, other, 'name'));
}

/** Returns the creation of an object, shown with one field of its metadata. */
function suspectMetadata(
  scope: Scope,
  object: KubeObject,
  field: 'name' | 'namespace',
): ObjectChange[] {
  const line = `${field}: ${object.metadata[field]}`;
  return suspectCreation(scope, object).map((creation) => ({
    ...creation,
    change: {
      place: formatObjectName(object),
      removed: [],
      added: [`metadata.${line}`],
    },
    evidence: showObject('get', object, line, '-o yaml'),
  }));
}

/** Returns a root cause if a Service lacks the port, given by name or number, that `owners` use. */
export function checkServicePort(
  scope: Scope,
  service: Service,
  port: string | number,
  owners: readonly KubeObject[],
): WhyFinding | null {
  if (hasServicePort(service, port)) return null;
  const subject = getObjectId(service);
  return {
    id: `servicePort:${subject}`,
    subject,
    text: DEPENDENCY_TEXTS.noSuchPort(service.metadata.name, String(port)),
    evidence: showObject('get', service, 'PORT(S)'),
    listSuspects: () => ({
      certain: pickLatest([
        ...suspectFields(scope, [service], /\.port$/),
        ...suspectMentions(scope, owners, String(port)),
      ]),
    }),
  };
}

/** The fields that hold free text, in which a name may be one word of many. */
const TEXT_FIELD = /\.(command|args|value)$|^data\./;
/** A workload's own labels and names often equal the name of what it refers to. */
const OWN_NAME_FIELD = /[lL]abels\.|([cC]ontainers|volumes|volumeMounts)\[[^\]]*\]\.name$/;

/** Returns the writes that have put `name` into a field of `owners`. */
function suspectMentions(
  scope: Scope,
  owners: readonly KubeObject[],
  name: string,
): ObjectChange[] {
  return suspectFields(scope, owners, ({ field, after = '' }) =>
    TEXT_FIELD.test(field)
      ? after.split(/[^\w-]+/).includes(name)
      : after === name && !OWN_NAME_FIELD.test(field),
  );
}
