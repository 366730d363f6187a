import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { KINDS } from '../../../src/components/apiserver/kinds';
import { decodeAs } from '../../../src/components/apiserver/sim/decoding';
import { observe } from '../../../src/components/observe';
import { canonicalJson } from '../../../src/kernel/json';
import { pathOf } from '../../../src/kube/api';
import type { Pod, Service, Status } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';
import { MORE, RICH } from '../../support/manifests';
import { partsFor } from '../../support/parts';

/** Of the kinds in MORE every so many damages are tried each day. */
const STRIDE = process.env.ORRERY_FULL === '1' ? 1 : 31;

/** The value with each of its fields in turn removed, null, and empty. */
function* damaged(value: unknown): Generator<[string, unknown]> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, field] of Object.entries(value)) {
    const having = (other: unknown) =>
      Array.isArray(value)
        ? value.with(Number(key), other).filter((one) => one !== undefined)
        : { ...value, [key]: other };
    for (const other of [undefined, null, field.constructor()])
      yield [`${key} = ${JSON.stringify(other)}`, having(other)];
    for (const [how, other] of damaged(field)) yield [`${key}.${how}`, having(other)];
  }
}

const empty = new KubeCluster({ cluster: { nodes: 2, etcd: { members: 1 } }, ready: 4 });
const watched = { cluster: empty.spec, parts: partsFor(empty.spec), cuts: [] };
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

test.each(KINDS.filter(({ isQuestion }) => !isQuestion))(
  'no damaged $kind makes anybody throw, new or as a change',
  (kind) => {
    const rich = {
      metadata: { name: 'x' },
      ...(RICH[kind.kind] ?? MORE[kind.kind] ?? expect.fail('no manifest')),
    };
    const all = pathOf(kind, kind.isNamespaced ? { namespace: 'default' } : {});
    const holding = empty.fork();
    holding.create(all, rich);
    holding.for(4);

    /** What is accepted is printed, drawn, worked on and ended. */
    function live(cluster: KubeCluster, method: 'POST' | 'PUT', path: string, body: unknown): void {
      if (cluster.ask(method, path, body).code >= 400) return;
      expect(cluster.ask('GET', all, undefined, TABLE).code).toBe(200);
      observe(cluster.world, cluster.world.at, () => undefined, watched);
      cluster.for(kind.kind === 'Pod' ? 4 : 0.2);
      cluster.ask('DELETE', `${all}/${rich.metadata.name}`);
      cluster.for(0.1);
    }

    const seen = new Set<string>();
    const thrown: string[] = [];
    for (const [how, body] of damaged(rich)) {
      // Most are read as another one was; only the metadata is also looked at as it was sent.
      const read = canonicalJson(decodeAs(kind.kind, body));
      if (seen.has(read) && !how.startsWith('metadata')) continue;
      seen.add(read);
      if (kind.kind in MORE && seen.size % STRIDE !== 0) continue;
      try {
        live(empty.fork(), 'POST', all, body);
        live(
          holding.fork(),
          'PUT',
          `${all}/${rich.metadata.name}${how.startsWith('status') ? '/status' : ''}`,
          body,
        );
      } catch (error) {
        thrown.push(`${how}: ${error}`);
      }
    }
    expect(thrown).toEqual([]);
  },
  60_000,
);

const HERE = '/api/v1/namespaces/default';
const pod = (spec: string, container = '') =>
  parse(
    `{metadata: {name: x}, spec: {containers: [{name: c, image: nginx, ${container}}], ${spec}}}`,
  );
const service = (spec: string) => parse(`{metadata: {name: x}, spec: {${spec}}}`);
const spread = (more: string) =>
  pod(
    `topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: ScheduleAnyway, ${more}}]`,
  );

// As a kube-apiserver 1.34.3 has answered.
test.each([
  [
    'services',
    '80: provided port is not in the valid range',
    service('type: NodePort, ports: [{port: 80, nodePort: 80}]'),
  ],
  [
    'services',
    "may not be used when `type` is 'ClusterIP'",
    service('ports: [{port: 80, nodePort: 30080}]'),
  ],
  [
    'services',
    'the provided network does not match the current range',
    service('clusterIP: 1.2.3.4, ports: [{port: 80}]'),
  ],
  [
    'pods',
    '"mem": must be a standard resource type or fully qualified',
    pod('', 'resources: {requests: {mem: 1Gi}}'),
  ],
  ['pods', '([eEinumkKMGTP]*[-+]', pod('', 'resources: {limits: {memory: 1GB}}')],
  [
    'pods',
    'Invalid value: "b": value must be empty',
    pod('tolerations: [{key: a, operator: Exists, value: b}]'),
  ],
  ['pods', 'pod rejected: RuntimeClass "nope" not found', pod('runtimeClassName: nope')],
  ['pods', 'can only use minDomains if', spread('minDomains: 1')],
  ['pods', 'matchLabelKeys: Forbidden', spread('matchLabelKeys: [a]')],
  [
    'pods',
    '"Gt": not a valid selector operator',
    spread('labelSelector: {matchExpressions: [{key: a, operator: Gt}]}'),
  ],
  [
    'pods',
    'labelSelector.matchExpressions[0].values: Required value',
    pod(
      'affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: {matchExpressions: [{key: a, operator: In}]}}]}}',
    ),
  ],
])('%s are refused: %s', (resource, words, body) => {
  expect((empty.fork().ask('POST', `${HERE}/${resource}`, body).body as Status).message).toContain(
    words,
  );
});

test('a pod is warned of thousandths of bytes, and a gated one says that it is', () => {
  const { warnings, body } = empty
    .fork()
    .ask(
      'POST',
      `${HERE}/pods`,
      pod('schedulingGates: [{name: a}]', 'resources: {requests: {memory: 128m}}'),
    );
  expect(warnings).toEqual([
    'spec.containers[0].resources.requests[memory]: fractional byte value "128m" is invalid, must be an integer',
  ]);
  expect((body as Pod).status.conditions).toMatchObject([{ reason: 'SchedulingGated' }]);
});

test('a service that is no NodePort any more gives its port back', () => {
  const cluster = empty.fork();
  const made = cluster.create<Service>(
    `${HERE}/services`,
    service('type: NodePort, ports: [{port: 80}]'),
  );
  const { body } = cluster.ask('PUT', `${HERE}/services/x`, {
    ...made,
    spec: { ...made.spec, type: 'ClusterIP' },
  });
  expect((body as Service).spec.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }]);
});
