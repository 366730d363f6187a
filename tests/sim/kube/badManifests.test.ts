import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { KINDS } from '../../../src/components/apiserver/kinds';
import { decodeAs } from '../../../src/components/apiserver/sim/decoding';
import { observe } from '../../../src/components/observe';
import { canonicalJson } from '../../../src/kernel/json';
import { pathOf } from '../../../src/kube/api';
import type { Pod, Service, Status } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';
import { partsFor } from '../../support/parts';

const SELECTOR = '{matchLabels: {a: b}, matchExpressions: [{key: a, operator: In, values: [b]}]}';
const WORKLOAD = `replicas: 1, minReadySeconds: 1, selector: {matchExpressions: [{key: a, operator: NotIn, values: [c]}]},
    template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}`;
const TIME = '"2025-01-01T00:00:00Z"';
const CONDITIONS = `conditions: [{type: Ready, status: "True", lastTransitionTime: ${TIME}}]`;

/** Of each kind one that is accepted, with the fields that somebody reads. */
const RICH: Record<string, object> = parse(`
ConfigMap: {data: {a: b}, binaryData: {c: YQ==}, immutable: true}
Event: {involvedObject: {kind: Pod, name: x, namespace: default}, reason: R, message: m, type: Normal,
    source: {host: a}, series: {count: 2}, firstTimestamp: ${TIME}}
Namespace: {spec: {finalizers: [kubernetes]}, status: {phase: Active}}
Lease: {spec: {holderIdentity: a, leaseDurationSeconds: 1}}
PriorityClass: {value: 1, globalDefault: true, preemptionPolicy: Never}
PodDisruptionBudget:
  spec: {minAvailable: 50%, selector: {matchLabels: {a: b}}}
  status: {disruptionsAllowed: 1, disruptedPods: {a: ${TIME}}}
StorageClass: {provisioner: a, allowedTopologies: [{matchLabelExpressions: [{key: a, values: [b]}]}]}
CSINode: {spec: {drivers: [{name: a, nodeID: a, allocatable: {count: 1}}]}}
PersistentVolume:
  spec: {capacity: {storage: 1}, accessModes: [ReadWriteOnce], local: {path: /a}, claimRef: {name: a, uid: u},
    nodeAffinity: {required: {nodeSelectorTerms: [{}]}}}
  status: {phase: Bound}
PersistentVolumeClaim:
  spec: {resources: {requests: {storage: 1}}, accessModes: [ReadWriteOnce], storageClassName: a, volumeName: a}
  status: {phase: Bound}
Node:
  spec: {taints: [{key: a, value: b, effect: NoSchedule}]}
  status: {allocatable: {cpu: 1}, ${CONDITIONS}, images: [{names: [a], sizeBytes: 1}],
    addresses: [{type: InternalIP, address: 10.0.0.9}], nodeInfo: {osImage: a}}
Service:
  spec: {type: LoadBalancer, clusterIP: 10.96.0.9, selector: {a: b}, ports: [{port: 80, targetPort: a, nodePort: 30080}]}
  status: {loadBalancer: {ingress: [{ip: 1.2.3.4}]}}
Deployment:
  spec: {${WORKLOAD}, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 50%}}}
  status: {replicas: 1, ${CONDITIONS}}
ReplicaSet:
  metadata: {name: x, generateName: x-, labels: {a: b}, annotations: {a: b}, finalizers: [a/b],
    ownerReferences: [{apiVersion: apps/v1, kind: Deployment, name: d, uid: u, controller: true}]}
  spec: {${WORKLOAD}}
  status: {replicas: 1}
Pod:
  metadata: {name: x, labels: {a: b}}
  spec:
    nodeSelector: {kubernetes.io/os: linux}
    readinessGates: [{conditionType: a}]
    tolerations: [{key: a, operator: Equal, value: b, effect: NoExecute, tolerationSeconds: 1}]
    topologySpreadConstraints:
      - {maxSkew: 1, topologyKey: kubernetes.io/os, whenUnsatisfiable: DoNotSchedule, labelSelector: ${SELECTOR}}
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: NotIn, values: [a]}]}]
        preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, preference: {matchExpressions: [{key: a, operator: Gt, values: ["1"]}]}}
      podAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, podAffinityTerm: {topologyKey: a, labelSelector: {}, matchLabelKeys: [a]}}
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: a, labelSelector: ${SELECTOR}, namespaces: [a], namespaceSelector: {}}
    volumes: [{name: v, projected: {sources: [{configMap: {name: m, optional: true, items: [{key: a, path: a}]}}]}}]
    initContainers: [{name: i, image: "nginx:1", restartPolicy: Always}]
    containers:
      - name: c
        image: nginx:1
        command: [sh, -c, nginx]
        ports: [{name: p, containerPort: 80, hostPort: 80}]
        env: [{name: a, valueFrom: {configMapKeyRef: {name: m, key: a, optional: true}}}]
        envFrom: [{configMapRef: {name: m, optional: true}}]
        volumeMounts: [{name: v, mountPath: /v}]
        resources: {requests: {cpu: 1m}, limits: {memory: 1Mi}}
        livenessProbe: {exec: {command: ["true"]}, periodSeconds: 1}
        readinessProbe: {httpGet: {path: /, port: p}, periodSeconds: 1}
        lifecycle: {preStop: {sleep: {seconds: 1}}}
  status: {phase: Running, ${CONDITIONS}, containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}],
    initContainerStatuses: [{name: i, state: {running: {}}}]}
`);

const MORE: typeof RICH = parse(readFileSync('tests/sim/kube/richKinds.yaml', 'utf8'));
/** Of those every so many damages are tried each day. */
const STRIDE = process.env.ORRERY_FULL === '1' ? 1 : 16;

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
