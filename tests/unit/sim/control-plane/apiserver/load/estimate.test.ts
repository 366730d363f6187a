/** Where a list is read from follows ShouldDelegateList (storage/cacher/delegator). */

import { expect, test } from 'vitest';
import { OrderedMap } from '../../../../../../src/sim/base/kernel/orderedMap';
import { SortedMap } from '../../../../../../src/sim/base/kernel/sortedMap';
import { getRelationEntries } from '../../../../../../src/sim/control-plane/apiserver/auth/relations';
import { estimateCost } from '../../../../../../src/sim/control-plane/apiserver/load/estimate';
import {
  REQUEST_MICROS,
  WRITE_MICROS,
} from '../../../../../../src/sim/control-plane/apiserver/load/prices';
import { createLoad } from '../../../../../../src/sim/control-plane/apiserver/load/processor';
import { DEFAULT_COSTS } from '../../../../../../src/sim/control-plane/apiserver/load/schema';
import type { ApiServerContext } from '../../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { parseRequestInfo } from '../../../../../../src/sim/control-plane/apiserver/server/requestInfo';
import type { InFlightRequest } from '../../../../../../src/sim/control-plane/apiserver/types';
import type { Method } from '../../../../../../src/sim/kube/api/api';
import type { KubeObject } from '../../../../../../src/sim/kube/api/types';
import { onNode, pod } from '../../../../../support/kubeObjects';
import { partial } from '../../../../../support/partial';

const SERVER_ID = 'apiserver/a';
const SETTINGS = {
  ...DEFAULT_COSTS,
  from: 0,
  workers: ['node-a'],
  standsFor: { worker: 20, objects: [{ kind: 'ConfigMap', count: 7 }] },
};

/** Each of the three pods stands for 20. */
const OBJECTS = SortedMap.of<KubeObject>(
  ['a', 'b', 'c'].map((name) => [`/registry/pods/default/${name}`, pod(name, onNode('node-a'))]),
);

const RELATIONS = SortedMap.of(
  [...OBJECTS].flatMap(([key, object]) => getRelationEntries(key, object)),
);

function estimate(
  path: string,
  { method = 'GET' as Method, client = 'kubectl/kubectl', minor = 34, headers = {} } = {},
) {
  const state = {
    load: createLoad(SETTINGS),
    release: { minor, patch: 0 },
    cache: { objects: OBJECTS, relations: RELATIONS },
    watchers: OrderedMap.of([]),
  };
  const ctx = { self: SERVER_ID, now: 0, state } as unknown as ApiServerContext;
  const request = { method, path: `/api/v1/${path}`, client, headers };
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
  ['configmaps?continue=next', 33, 'etcd'],
  ['configmaps?continue=next', 34, 'cache'],
  ['configmaps?resourceVersion=9&resourceVersionMatch=Exact', 34, 'cache'],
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

const getCpu = (...args: Parameters<typeof estimate>) => estimate(...args)?.cpuMicros ?? Number.NaN;

test('a read or a write of one object has a fixed price', () => {
  const path = 'namespaces/default/pods/a';
  expect(getCpu(path)).toBe(REQUEST_MICROS);
  expect(estimate(path, { method: 'PUT', client: 'controllers/a' })).toMatchObject({
    cpuMicros: WRITE_MICROS,
    copies: 20,
  });
});

test('the deletion of a collection costs its list, and a write for each real object', () => {
  const path = 'namespaces/default/pods';
  expect(getCpu(path, { method: 'DELETE' })).toBeCloseTo(getCpu(path) + 60 * WRITE_MICROS);
});

test('each page of a list costs a request, unless any revision will do', () => {
  expect(getCpu('pods?limit=20')).toBeCloseTo(getCpu('pods') + 2 * REQUEST_MICROS);
  expect(getCpu('pods?limit=20&resourceVersion=0')).toBe(getCpu('pods'));
});

test('the cache finds the pods of one node without reading the others, but etcd reads all', () => {
  const [otherNode, otherLabel] = ['fieldSelector=spec.nodeName%3Dnode-z', 'labelSelector=a%3Db'];
  expect(getCpu(`pods?${otherNode}`)).toBeLessThan(getCpu(`pods?${otherLabel}`));
  expect(getCpu(`pods?${otherNode}`, { minor: 30 })).toBe(
    getCpu(`pods?${otherLabel}`, { minor: 30 }),
  );
});

test('protobuf is cheaper than JSON, and a component asks for it by default', () => {
  const asProtobuf = getCpu('pods', { headers: { accept: 'application/vnd.kubernetes.protobuf' } });
  expect(asProtobuf).toBeLessThan(getCpu('pods'));
  expect(getCpu('pods', { client: 'controllers/a' })).toBe(asProtobuf);
});

test("each of the nodes that a worker stands for lists only its share of the worker's pods", () => {
  const getListCpu = (path: string) => getCpu(path) - REQUEST_MICROS;
  expect(getListCpu('pods?fieldSelector=spec.nodeName%3Dnode-a')).toBeCloseTo(
    getListCpu('pods') / 20,
  );
});
