import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  buildNamespaceView,
  buildServicesView,
} from '../../../../src/diagnosis/services/serviceViews';
import { BranchCache } from '../../../../src/player/branchCache';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { listStoredObjects } from '../../../../src/sim/cluster/inspection/apiserver/objectViews';
import { getNewestStore, listMembers } from '../../../../src/sim/control-plane/etcd/members';
import { layoutService } from '../../../../src/views/controller-manager/services/serviceLayout';
import { area } from '../../../../src/viz/geometry';
import { getComponentModules } from '../../../support/components';

/** The shipped services example, extended with more failures. */
const parsed = parseScenario(`${readFileSync('public/examples/services.yaml', 'utf8')}
  - at: 20s
    do: apply
    objects:
      - { apiVersion: v1, kind: Namespace, metadata: { name: a, finalizers: [x.io/own] } }
      - { apiVersion: v1, kind: ConfigMap, metadata: { name: c, namespace: a, finalizers: [x.io/keep] } }
      - { apiVersion: v1, kind: Service, metadata: { name: shop, namespace: a }, spec: { selector: { app: shop }, ports: [{ port: 80 }] } }
      - { apiVersion: v1, kind: Pod, metadata: { name: bare }, spec: { containers: [{ name: c, image: c }] } }
      - apiVersion: v1
        kind: Pod
        metadata: { name: dns, labels: { run: dns } }
        spec:
          schedulerName: nobody
          containers: [{ name: c, image: c, ports: [{ containerPort: 53, protocol: UDP }, { containerPort: 53 }, { containerPort: 80 }] }]
  - { at: 21s, do: expose, object: pod/dns }
  - { at: 21s, do: expose, object: pod/bare, port: 80 }
  - { at: 23s, do: delete, object: namespace/a }
  - { at: 30s, do: apply, objects: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: c, namespace: a, finalizers: null } }] }
  - { at: 42s, do: crash, target: controller-manager }
  - { at: 43s, do: delete, object: pod, selector: app=shop, first: 1, gracePeriod: 0 }
`);
const { scenario } = 'problems' in parsed ? expect.fail(JSON.stringify(parsed.problems)) : parsed;
const history = new BranchCache(scenario, 42, getComponentModules(scenario.cluster)).getComplete(
  [],
);

function getMoment(seconds: number) {
  const eventCount = history.getEventCountAt(seconds * 1e6);
  return { history, at: seconds * 1e6, eventCount, world: history.worldAt(eventCount) };
}
const getServiceView = (key: string, seconds: number) =>
  buildServicesView(getMoment(seconds), { id: `service/${key}` }).service ?? expect.fail(key);

test.each([
  [
    'default/shop',
    24,
    { cause: 'served', ready: 3, balancer: { state: 'ready', hosts: ['node-a', 'node-b'] } },
  ],
  [
    'default/shop-2',
    41,
    { balancer: { state: 'refused', address: '', warning: expect.stringMatching(/quota/i) } },
  ],
  ['default/typo', 24, { cause: 'nearMiss', misses: [{ wanted: 'app=shops', has: 'app=shop' }] }],
  ['default/wrong-port', 24, { cause: 'noPort', detail: 'web' }],
  ['default/dns', 24, { cause: 'noAddress', rows: [{ endpoint: null, isStale: false }] }],
  ['default/kubernetes', 24, { cause: 'manual' }],
  ['a/shop', 22, { cause: 'elsewhere', detail: 'default' }],
  ['default/shop', 44, { cause: 'noLeader', ready: 3 }],
])('the view of Service %s gives the cause at %i s', (key, seconds, why) => {
  expect(getServiceView(key, seconds)).toMatchObject(why);
});

test('a terminating pod is still serving, and without a controller the endpoints list a deleted pod', () => {
  expect(getServiceView('default/shop', 31).rows.map(({ endpoint }) => endpoint)).toContainEqual(
    expect.objectContaining({ ready: false, serving: true, terminating: true }),
  );
  expect(getServiceView('default/shop', 44).rows.filter(({ isStale }) => isStale)).toMatchObject([
    { pod: null, endpoint: { ready: true } },
  ]);
});

test('a terminating namespace reports each thing it waits for in turn', () => {
  expect(
    [22, 24, 29.5, 31, 41].map((at) => buildNamespaceView(getMoment(at), { id: 'namespace/a' })),
  ).toMatchObject([
    { cause: 'active' },
    { cause: 'content' },
    { cause: 'held', detail: 'x.io/keep' },
    { cause: 'due' },
    { cause: 'finalizer', detail: 'x.io/own' },
  ]);
});

test('expose names ports and reports errors as kubectl 1.34.3 does', () => {
  const { world } = getMoment(22);
  expect(
    listStoredObjects(getNewestStore(listMembers(world))).find(
      ({ kind, metadata }) => kind === 'Service' && metadata.name === 'dns',
    ),
  ).toMatchObject({
    metadata: { labels: { run: 'dns' } },
    spec: {
      ports: [
        { name: 'port-1-udp', protocol: 'UDP' },
        { name: 'port-1-tcp' },
        { name: 'port-2', targetPort: 80 },
      ],
    },
  });
  expect(JSON.stringify(world.entities.get('kubectl/kubectl')?.state)).toContain(
    "error: couldn't retrieve selectors via --selector flag or introspection: the pod has no labels and cannot be exposed",
  );
});

test.each([354, 700])(
  'hundreds of pods and a load balancer error fit a figure of width %i',
  (width) => {
    const few = getServiceView('default/shop-2', 41);
    const many = { ...few, total: 300, ready: 299, rows: Array(8).fill(few.rows).flat() };
    const marks = layoutService(many, area(0, 0, width, 440), {
      objects: new Map(),
      lang: 'en',
      isNarrow: width < 600,
    });
    expect(
      marks.filter((mark) => mark.x + mark.width > width || mark.y + mark.height > 440),
    ).toEqual([]);
    expect(marks.flatMap(({ texts = [] }) => texts.map(({ text }) => text)).join()).toContain(
      '299 of 300 ready',
    );
    expect(marks.find(({ key }) => key === 'balancer state')?.texts?.[1]?.text).toMatch(
      /^quota exceeded/,
    );
  },
);
