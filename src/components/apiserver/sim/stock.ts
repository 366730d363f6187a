import { wake } from '../../../kube/daemon';
import { isSince } from '../../../kube/release';
import { timestamp } from '../../../kube/time';
import type { KubeObject } from '../../../kube/types';
import type { TxnResponse } from '../../etcd/mvcc/types';
import { KINDS } from '../kinds';
import { FLOW_OBJECTS, keptUp } from '../kinds/flowObjects';
import type { Kind } from '../kinds/kind';
import { addOnPolicy, BOOTSTRAP_POLICY, reconciled } from './access/bootstrapRoles';
import { builtInApiServices } from './aggregator';
import { drawUid } from './draws';
import { askEtcd, type ServerTurn, writing } from './etcd';
import { registryKey } from './reading';

/**
 * The many objects that every cluster begins with. The real server asks itself for each; here they go to etcd together,
 * as they are written, past all stages: a start stays cheap, and the timeline empty.
 */

interface Stock {
  /** Complete, but for uid, time and generation. */
  readonly objects: readonly Wanted[];
  /** Its uid comes from a stream of its own, so the names that lessons and links hold do not depend on it. */
  readonly drawsApart?: boolean;
  /** What becomes of one that somebody has changed; the same object = it stays. */
  mended?(found: KubeObject, wanted: Wanted): KubeObject;
}
interface Wanted {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Asked at each start, and each minute while `isServing`. */
function stocksOf({
  state: { options, isServing, epoch, release, addOns = {} },
  now,
}: ServerTurn): readonly Stock[] {
  // Roles are seen to only at a start: a binding that is deleted stays away until the next.
  const hasRoles = !isServing && options['authorization-mode'].includes('RBAC');
  return [
    { objects: hasRoles ? BOOTSTRAP_POLICY : [], mended: reconciled },
    { objects: hasRoles ? Object.entries(addOns).flatMap(addOnPolicy) : [], drawsApart: true },
    { objects: FLOW_OBJECTS, mended: keptUp },
    { objects: isServing ? [] : builtInApiServices(epoch) },
    {
      objects: isSince(release, 27) ? [tokenTracking(timestamp(epoch, now))] : [],
      drawsApart: true,
    },
  ];
}

/** Since when the use of old token Secrets is noted (pkg/controlplane/controller/legacytokentracking). */
function tokenTracking(now: string) {
  const metadata = {
    name: 'kube-apiserver-legacy-service-account-token-tracking',
    namespace: 'kube-system',
  };
  return { kind: 'ConfigMap', metadata, data: { since: now.slice(0, 10) } };
}

/** etcd's --max-txn-ops. */
const AT_ONCE = 128;

/** Writes what is missing, until its own cache shows that nothing is. */
export function stockUp(turn: ServerTurn): void {
  const { stocking, cache, etcd } = turn.state;
  if (typeof stocking !== 'number' || !cache.isReady || cache.revision < stocking) return;
  if (etcd.calls.some(({ what }) => what === 'stock')) return;
  const writes = stocksOf(turn).flatMap((stock) => writesFor(turn, stock));
  if (writes.length === 0) turn.state = { ...turn.state, stocking: 'done' };
  while (writes.length > 0) {
    const some = writes.splice(0, AT_ONCE);
    const compare = some.flatMap((one) => one.compare);
    const success = some.flatMap((one) => one.success);
    askEtcd(turn, { op: 'txn', compare, success, failure: [] }, 'stock');
  }
}

function writesFor(turn: ServerTurn, { objects, mended, drawsApart }: Stock) {
  const creationTimestamp = timestamp(turn.state.epoch, turn.now);
  return objects.flatMap((wanted) => {
    const kind = KINDS.find((one) => one.kind === wanted.kind) as Kind; // it stocks what it serves
    const key = registryKey(kind, wanted.metadata.namespace ?? '', wanted.metadata.name);
    const found = turn.state.cache.objects.get(key);
    if (found !== undefined) {
      const object = mended?.(found, wanted) ?? found;
      return object === found ? [] : writing(key, object, Number(found.metadata.resourceVersion));
    }
    const metadata = {
      ...wanted.metadata,
      uid: drawUid(drawsApart ? { ...turn, self: key } : turn),
      creationTimestamp,
      resourceVersion: '',
      ...(kind.renewed !== null && { generation: 1 }),
    };
    return writing(key, { apiVersion: kind.apiVersion, ...wanted, metadata }, 0);
  });
}

/** Where another server was quicker, the cache will soon tell; after an error etcd is left alone for a second. */
export function stocked(turn: ServerTurn, response: TxnResponse | undefined): void {
  const stocking = response?.succeeded === true ? response.rev : 'paused';
  turn.state = { ...turn.state, stocking };
  if (stocking === 'paused')
    wake(turn, 'stock', response === undefined ? 1_000_000 : 10_000, { type: 'STOCK' });
}
