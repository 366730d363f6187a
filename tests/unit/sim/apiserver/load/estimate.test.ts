/** Where a list is read from follows ShouldDelegateList (storage/cacher/delegator). */

import { expect, test } from 'vitest';
import { estimateCost } from '../../../../../src/sim/apiserver/load/estimate';
import { createLoad } from '../../../../../src/sim/apiserver/load/processor';
import { DEFAULT_COSTS } from '../../../../../src/sim/apiserver/load/schema';
import type { ApiServerContext } from '../../../../../src/sim/apiserver/server/etcdClient';
import { parseRequestInfo } from '../../../../../src/sim/apiserver/server/requestInfo';
import type { InFlightRequest } from '../../../../../src/sim/apiserver/types';
import { OrderedMap } from '../../../../../src/sim/kernel/orderedMap';
import { SortedMap } from '../../../../../src/sim/kernel/sortedMap';
import type { Method } from '../../../../../src/sim/kube/api';
import type { KubeObject } from '../../../../../src/sim/kube/types';
import { partial } from '../../../../support/partial';

const SERVER_ID = 'apiserver/a';
const SETTINGS = {
  ...DEFAULT_COSTS,
  from: 0,
  workers: ['node-a'],
  standsFor: { worker: 20, objects: [{ kind: 'ConfigMap', count: 7 }] },
};

function estimate(
  path: string,
  { method = 'GET' as Method, client = 'kubectl/kubectl', minor = 34 } = {},
) {
  const state = {
    load: createLoad(SETTINGS),
    release: { minor, patch: 0 },
    cache: { objects: SortedMap.of<KubeObject>() },
    watchers: OrderedMap.of([]),
  };
  const ctx = { self: SERVER_ID, now: 0, state } as unknown as ApiServerContext;
  const request = { method, path: `/api/v1/${path}`, client };
  return estimateCost(ctx, partial<InFlightRequest>({ request, info: parseRequestInfo(request) }));
}

test.each([
  ['configmaps', 30, 'etcd'],
  ['configmaps', 31, 'cache'],
  ['configmaps?resourceVersion=0&limit=5', 30, 'cache'],
  ['configmaps?resourceVersion=9', 30, 'cache'],
  ['configmaps?resourceVersion=9&limit=5', 30, 'etcd'],
  ['configmaps?resourceVersion=9&resourceVersionMatch=Exact', 31, 'etcd'],
  ['configmaps?resourceVersion=9&resourceVersionMatch=NotOlderThan', 31, 'cache'],
  ['configmaps?continue=next', 31, 'etcd'],
  ['events?resourceVersion=0', 34, 'etcd'],
  ['configmaps?watch=true', 30, 'cache'],
  ['configmaps?watch=true&resourceVersion=9', 34, undefined],
  ['configmaps?fieldSelector=metadata.name%3Da', 34, undefined],
])('%s in 1.%i reads a list from %s', (path, minor, source) => {
  expect(estimate(path, { minor })?.source).toBe(source);
});

test.each([
  ['kubectl/kubectl', 1],
  ['controllers/a', 7],
  ['kubelet/node-a', 20],
  [SERVER_ID, undefined],
])('a creation by %s counts as %s requests', (client, copies) => {
  expect(estimate('namespaces/default/configmaps', { method: 'POST', client })?.copies).toBe(
    copies,
  );
});
