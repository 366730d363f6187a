/** Fixtures for the etcd browser. */

import type {
  EtcdView,
  KeyView,
  StoreView,
} from '../../../../../src/sim/cluster/inspection/etcd/storeViews';

export function createKeyView(
  name: string,
  mod: number,
  value = 'v',
  more: Partial<KeyView> = {},
): KeyView {
  return { key: name, value, size: value.length, create: mod, mod, version: 1, lease: 0, ...more };
}

const createStoreView = (
  name: string,
  revision: number,
  more: Partial<StoreView> = {},
): StoreView => ({
  name,
  status: 'running',
  isLeader: false,
  revision,
  compacted: 0,
  keys: 3,
  revisionsBehind: 12 - revision,
  size: 21_000,
  inUse: 20_500,
  quota: 8_388_608,
  alarms: [],
  defragmentsUntil: null,
  ...more,
});

/** Compacted up to 5, with e3 three revisions behind, an open watch and a canceled one. */
export const ETCD_VIEW: EtcdView = {
  eventCount: 400,
  stores: [
    createStoreView('e1', 12, { compacted: 5 }),
    createStoreView('e2', 12, { compacted: 5, isLeader: true }),
    createStoreView('e3', 9),
  ],
  member: 'e2',
  newest: 12,
  revision: 12,
  error: '',
  keys: [
    createKeyView('/config/mode', 12, 'black', { create: 6, version: 3 }),
    createKeyView('/registry/pods/default/db', 10, 'v3', { create: 3, version: 3 }),
    createKeyView('/registry/pods/default/web', 2, '{"kind":"Pod"}'),
  ],
  moreKeys: 0,
  writes: [
    { revision: 2, puts: ['/registry/pods/default/web'], deletes: [], value: 'x' },
    { revision: 5, puts: ['/config/tried'], deletes: [], value: 'x' },
    { revision: 8, puts: [], deletes: ['/registry/services/web'], value: '' },
    { revision: 10, puts: ['/registry/pods/default/db'], deletes: [], value: 'x' },
    { revision: 12, puts: ['/config/mode'], deletes: ['/config/tried'], value: '' },
  ],
  leases: [
    {
      id: 0x7b,
      ttl: 60,
      keys: ['/leases/scheduler'],
      expiries: [{ member: 'e2', endsAt: 70_400_000 }],
    },
  ],
  watches: [
    {
      id: 'client/c2#1',
      client: 'client/c2',
      command: 'watch /registry/pods/ --prefix --rev=2',
      member: 'e2',
      state: 'open',
      isServed: true,
      startRevision: 2,
      delivered: 10,
      receivedRevisions: [2, 10],
      values: [],
      reportedRevision: 12,
      count: 2,
      error: '',
      event: 380,
    },
    {
      id: 'client/c2#3',
      client: 'client/c2',
      command: 'watch /config/ --prefix --rev=4',
      member: 'e1',
      state: 'canceled',
      isServed: false,
      startRevision: 4,
      delivered: 0,
      receivedRevisions: [],
      values: [],
      reportedRevision: 12,
      count: 0,
      error: 'etcdserver: mvcc: required revision has been compacted',
      event: 390,
    },
  ],
  txns: [
    {
      id: 'client/c1#4',
      client: 'client/c1',
      member: 'e1',
      requestedAt: 5_801_000,
      requestEvent: 340,
      compare: [{ text: 'value("/config/mode") = "green"', holds: true }],
      success: ['put /config/mode black', 'del /config/tried'],
      failure: ['get /config/mode'],
      branch: 'success',
      revision: 12,
      wrote: true,
      event: 350,
      at: 'e1',
      error: '',
    },
  ],
};

/** The same cluster, viewed through the lagging member. */
export const LAGGING_VIEW: EtcdView = {
  ...ETCD_VIEW,
  member: 'e3',
  revision: 9,
  keys: [createKeyView('/config/mode', 6, 'blue')],
  writes: ETCD_VIEW.writes.filter(({ revision }) => revision <= 9),
};

export const EMPTY_VIEW: EtcdView = {
  ...ETCD_VIEW,
  stores: [
    createStoreView('e1', 1, { revisionsBehind: 0 }),
    createStoreView('e2', 1, { revisionsBehind: 0 }),
  ],
  newest: 1,
  revision: 1,
  keys: [],
  writes: [],
  leases: [],
  watches: [],
  txns: [],
};

export function findStore({ stores }: EtcdView, name: string): StoreView {
  const found = stores.find((candidate) => candidate.name === name);
  if (found === undefined) throw new Error(`there is ${name}`);
  return found;
}
