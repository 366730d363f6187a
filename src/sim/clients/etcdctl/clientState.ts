/** Creates the initial state of a simulated etcd client. */

import type { ClientSpec, EtcdSpec } from '../../kube/config/etcdSpec';
import { getEtcdRelease } from '../../kube/etcd-api/release';
import type { ClientState } from './types';

/** Returns the spec of a client that generates no load. */
export function createIdleClientSpec(name: string): ClientSpec {
  return {
    name,
    member: 'leader',
    loop: 'none',
    every: 0,
    start: 0,
    stop: null,
    op: 'put',
    key: 'x',
    consistency: 'linearizable',
    timeout: null,
  };
}

export function createClientState(spec: ClientSpec, etcd: EtcdSpec): ClientState {
  return {
    spec,
    release: getEtcdRelease(etcd),
    commands: [],
    files: [],
    members: etcd.members,
    sent: 0,
    loopRequestCount: 0,
    waiting: [],
    watches: [],
    keepAlives: [],
    done: [],
    counts: { ok: 0, failed: 0, unknown: 0 },
  };
}
