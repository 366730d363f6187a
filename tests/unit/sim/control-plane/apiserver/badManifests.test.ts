import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { canonicalJson } from '../../../../../src/sim/base/kernel/json';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { KINDS } from '../../../../../src/sim/control-plane/apiserver/kinds';
import { decodeAs } from '../../../../../src/sim/control-plane/apiserver/server/decoding';
import { buildApiPath } from '../../../../../src/sim/kube/api/api';
import type { Pod, Service, Status } from '../../../../../src/sim/kube/api/types';
import { getComponentModules } from '../../../../support/components';
import { KubeCluster } from '../../../../support/kubeCluster';
import { MORE_RICH_MANIFESTS, RICH_MANIFESTS } from '../../../../support/manifests';
import { testCases } from '../../../../support/testCases';

/** For the kinds in `MORE_RICH_MANIFESTS`, CI tries only every STRIDE-th damaged manifest. */
const STRIDE = 31;

/** Yields copies of the value with each field in turn removed, set to null, and emptied. */
function* generateDamagedCopies(value: unknown): Generator<[string, unknown]> {
  if (typeof value !== 'object' || value === null) return;
  for (const [key, field] of Object.entries(value)) {
    const withField = (other: unknown) =>
      Array.isArray(value)
        ? value.with(Number(key), other).filter((item) => item !== undefined)
        : { ...value, [key]: other };
    for (const other of [undefined, null, field.constructor()])
      yield [`${key} = ${JSON.stringify(other)}`, withField(other)];
    for (const [how, other] of generateDamagedCopies(field))
      yield [`${key}.${how}`, withField(other)];
  }
}

const empty = new KubeCluster({ cluster: { nodes: 2, etcd: { members: 1 } }, ready: 4 });
const watched = { cluster: empty.spec, modules: getComponentModules(empty.spec), cuts: [] };
const TABLE = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };

const CASES = KINDS.filter(({ isQuestion }) => !isQuestion).flatMap((kind) =>
  (kind.kind in MORE_RICH_MANIFESTS ? [STRIDE, 1] : [1]).map((stride, i) => ({
    kind,
    stride,
    runsInCi: i === 0,
  })),
);

testCases(CASES, ({ runsInCi }) => runsInCi)(
  'no damaged $kind.kind makes a component throw, on create or on update (1 in $stride)',
  ({ kind, stride }) => {
    const rich = {
      metadata: { name: 'x' },
      ...(RICH_MANIFESTS[kind.kind] ??
        MORE_RICH_MANIFESTS[kind.kind] ??
        expect.fail('no manifest')),
    };
    const all = buildApiPath(kind, kind.isNamespaced ? { namespace: 'default' } : {});
    const clusterWithObject = empty.fork();
    clusterWithObject.create(all, rich);
    clusterWithObject.runFor(4);

    /**
     * If the object is accepted, also print it, observe it, let the controllers run, and delete it.
     */
    function exercise(
      cluster: KubeCluster,
      method: 'POST' | 'PUT',
      path: string,
      body: unknown,
    ): void {
      if (cluster.request(method, path, body).code >= 400) return;
      expect(cluster.request('GET', all, undefined, TABLE).code).toBe(200);
      observeWorld(cluster.world, cluster.world.at, () => undefined, watched);
      cluster.runFor(kind.kind === 'Pod' ? 4 : 0.2);
      cluster.request('DELETE', `${all}/${rich.metadata.name}`);
      cluster.runFor(0.1);
    }

    const seen = new Set<string>();
    const thrown: string[] = [];
    for (const [how, body] of generateDamagedCopies(rich)) {
      // Skip bodies that decode the same as an earlier one, except for metadata, which is also read
      // undecoded.
      const read = canonicalJson(decodeAs(kind.kind, body));
      if (seen.has(read) && !how.startsWith('metadata')) continue;
      seen.add(read);
      if (seen.size % stride !== 0) continue;
      try {
        exercise(empty.fork(), 'POST', all, body);
        exercise(
          clusterWithObject.fork(),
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

// The expected messages come from kube-apiserver 1.34.3.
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
])('invalid %s are rejected: %s', (resource, message, body) => {
  expect(
    (empty.fork().request('POST', `${HERE}/${resource}`, body).body as Status).message,
  ).toContain(message);
});

test('a pod gets a warning for fractional bytes, and a SchedulingGated condition if it is gated', () => {
  const { warnings, body } = empty
    .fork()
    .request(
      'POST',
      `${HERE}/pods`,
      pod('schedulingGates: [{name: a}]', 'resources: {requests: {memory: 128m}}'),
    );
  expect(warnings).toEqual([
    'spec.containers[0].resources.requests[memory]: fractional byte value "128m" is invalid, must be an integer',
  ]);
  expect((body as Pod).status.conditions).toMatchObject([{ reason: 'SchedulingGated' }]);
});

test('a Service releases its node port when its type changes to ClusterIP', () => {
  const cluster = empty.fork();
  const made = cluster.create<Service>(
    `${HERE}/services`,
    service('type: NodePort, ports: [{port: 80}]'),
  );
  const { body } = cluster.request('PUT', `${HERE}/services/x`, {
    ...made,
    spec: { ...made.spec, type: 'ClusterIP' },
  });
  expect((body as Service).spec.ports).toEqual([{ port: 80, protocol: 'TCP', targetPort: 80 }]);
});
