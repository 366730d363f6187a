/** Requests, stores and members for tests that call etcd's rules directly. */

import { applyRequest, createPutRequest } from '../../../../../src/sim/control-plane/etcd/kv/apply';
import { listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import { createRaftDraft } from '../../../../../src/sim/control-plane/etcd/raft/raftContext';
import { EMPTY_STORE } from '../../../../../src/sim/control-plane/etcd/server/database';
import { handleRequest } from '../../../../../src/sim/control-plane/etcd/server/requests';
import type { MemberContext, MemberState } from '../../../../../src/sim/control-plane/etcd/types';
import { createRangeRequest } from '../../../../../src/sim/kube/etcd-api/keys';
import type { ResponseBody } from '../../../../../src/sim/kube/etcd-api/messages';
import type {
  KvLimits,
  KvRequest,
  KvStore,
  LocalRequest,
} from '../../../../../src/sim/kube/etcd-api/requests';
import type {
  Compare,
  DeleteRequest,
  PutRequest,
  RangeRequest,
  TxnOp,
  TxnRequest,
} from '../../../../../src/sim/kube/etcd-api/types';
import { KubeCluster } from '../../../../support/kubeCluster';

export const LIMITS: KvLimits = { quota: 2 ** 31, minLeaseTtl: 2 };

export const put = (key: string, value = 'v', fields: Partial<PutRequest> = {}): PutRequest => ({
  ...createPutRequest(key, value),
  ...fields,
});
export const del = (key: string, end = '', prevKv = false): DeleteRequest => ({
  op: 'delete',
  key,
  end,
  prevKv,
});
export const range = (key: string, end = '', fields: Partial<RangeRequest> = {}): RangeRequest => ({
  ...createRangeRequest({ key, end }),
  ...fields,
});
export const txn = (
  success: TxnOp[],
  failure: TxnOp[] = [],
  compare: Compare[] = [],
): TxnRequest => ({ op: 'txn', compare, success, failure });
export const grant = (id: number, ttl = 10): KvRequest => ({ op: 'leaseGrant', id, ttl });

/** Throws if a request fails. */
export function applyAll(requests: readonly KvRequest[], start: KvStore = EMPTY_STORE): KvStore {
  return requests.reduce((before, request) => {
    const { store, error } = applyRequest(before, request, LIMITS);
    if (error !== null) throw new Error(error.message);
    return store;
  }, start);
}

type TestContext = MemberContext & { now: number };

/** A member of a healthy cluster of three at 10 s, which has applied the requests. */
export function createContext(
  role: 'leader' | 'follower',
  requests: readonly KvRequest[] = [],
): TestContext {
  const { world } = new KubeCluster({ cluster: { etcd: { members: 3 } }, ready: 10 });
  const member = listMembers(world).find(({ raft }) => raft.role === role) as MemberState;
  const store = applyAll(requests, member.store);
  return {
    now: world.at,
    event: 0,
    effects: [],
    member: {
      ...member,
      store,
      notifiedRevision: store.revision,
      raft: createRaftDraft(member.raft),
    },
  };
}

export function sendRequest(ctx: MemberContext, kv: KvRequest | LocalRequest, id = 'r'): void {
  handleRequest(ctx, { type: 'Request', id, client: 'client/c1', operation: { op: 'kv', kv } });
}

/** Removes the member's effects and returns the bodies of its messages. */
export function takeMessages<B = ResponseBody>({ effects }: MemberContext): B[] {
  return effects.splice(0).flatMap((effect) => (effect.kind === 'send' ? (effect.body as B) : []));
}

/** The requests in the member's log that are not committed yet. */
export function listProposed({ member: { raft } }: MemberContext): unknown[] {
  return [...raft.log.entries]
    .filter(({ index }) => index > raft.commit)
    .map(({ data }) => Object(data).kv);
}
