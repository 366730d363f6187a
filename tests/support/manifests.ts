import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import type { Kind } from '../../src/sim/control-plane/apiserver/kinds/kind';
import type { KubeObject } from '../../src/sim/kube/api/types';

const SELECTOR = '{matchLabels: {a: b}, matchExpressions: [{key: a, operator: In, values: [b]}]}';
const WORKLOAD = `replicas: 1, minReadySeconds: 1, selector: {matchExpressions: [{key: a, operator: NotIn, values: [c]}]},
    template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}`;
const TIME = '"2025-01-01T00:00:00Z"';
const CONDITIONS = `conditions: [{type: Ready, status: "True", lastTransitionTime: ${TIME}}]`;

/** One valid manifest for each kind, with the fields that some component reads. */
export const RICH_MANIFESTS: Record<string, object> = parse(`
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
CSIDriver: {spec: {tokenRequests: [{audience: a}]}}
VolumeAttachment: {spec: {attacher: a, nodeName: a, source: {persistentVolumeName: a}}}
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

export const MORE_RICH_MANIFESTS: typeof RICH_MANIFESTS = parse(
  readFileSync('tests/unit/sim/control-plane/apiserver/richKinds.yaml', 'utf8'),
);

export function getRichManifest({ kind }: Kind): KubeObject {
  return {
    metadata: { name: 'x' },
    ...(RICH_MANIFESTS[kind] ?? MORE_RICH_MANIFESTS[kind]),
  } as KubeObject;
}
