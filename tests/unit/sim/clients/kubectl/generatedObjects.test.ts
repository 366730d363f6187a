/** The objects that expose, debug and replace send. Expected values follow kubectl's source. */

import { describe } from 'vitest';
import { createLineTests } from '../../../../support/lineCases';
import { createPod, createStillCluster, createWorkload, pipeTo, read } from './stillCluster';

const PORTS = [
  { containerPort: 53 },
  { containerPort: 53, protocol: 'UDP' },
  { containerPort: 80 },
];
const toConfigMap = (name: string, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
});

const testLines = createLineTests(() =>
  createStillCluster(
    createPod(
      'dns',
      { labels: { app: 'dns' } },
      { containers: [{ name: 'c', image: 'nginx', ports: PORTS }] },
    ),
    createPod('unlabeled'),
    createWorkload('Deployment', 'web'),
    createWorkload('DaemonSet', 'agent'),
    pipeTo('create', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } }),
    pipeTo('apply', toConfigMap('applied')),
  ),
);

const expose = (args: string, path: string) =>
  `kubectl expose ${args} --dry-run=client -o 'jsonpath=${path}'`;

describe('expose', () => {
  testLines([
    [
      'names each port and protocol if there are several',
      expose('pod dns', '{.spec.ports[*].name}'),
      'port-1-tcp port-1-udp port-2',
    ],
    [
      'leaves a single port without a name',
      expose('deploy web --port=80 --target-port=http', '{.spec.ports}'),
      '[{"port":80,"protocol":"TCP","targetPort":"http"}]',
    ],
    [
      'takes --selector as the selector of the Service',
      expose('deploy web --port=80 --selector=a=b', '{.spec.selector}'),
      '{"a":"b"}',
    ],
    [
      'numbers the names of several ports, each of which is its own target',
      expose('deploy web --port=80,443', '{.spec.ports[*].name} {.spec.ports[*].targetPort}'),
      'port-1 port-2 80 443',
    ],
    [
      'prefers --protocol to the declared protocols',
      expose('pod dns --port=53 --protocol=SCTP', '{.spec.ports[*].protocol}'),
      'SCTP',
    ],
    [
      "copies a pod's name and labels, and selects by those",
      expose('pod dns', '{.metadata.name} {.metadata.labels} {.spec.selector}'),
      'dns {"app":"dns"} {"app":"dns"}',
    ],
    [
      'takes the name and the labels from flags',
      expose('pod dns --name=front -l a=b', '{.metadata.name} {.metadata.labels}'),
      'front {"a":"b"}',
    ],
    [
      'copies the ports and the selector of a Service',
      [
        'kubectl expose deploy web --port=8080',
        expose('service web --name=copy', '{.spec.ports[*].port} {.spec.selector}'),
      ],
      '8080 {"app":"web"}',
    ],
    [
      'cuts a long name to 63 characters',
      [
        createPod('p'.repeat(70), { labels: { a: 'b' } }),
        expose(`pod ${'p'.repeat(70)} --port=80`, '{.metadata.name}'),
      ],
      'p'.repeat(63),
    ],
    [
      'takes --load-balancer-ip for a LoadBalancer',
      expose(
        'deploy web --port=80 --type=LoadBalancer --load-balancer-ip=10.0.0.9',
        '{.spec.loadBalancerIP}',
      ),
      '10.0.0.9',
    ],
    [
      'cannot convert a selector with expressions',
      [
        createWorkload('ReplicaSet', 'set', {
          selector: {
            matchLabels: { app: 'set' },
            matchExpressions: [{ key: 'app', operator: 'Exists' }],
          },
        }),
        'kubectl expose rs set --port=80',
      ],
      /couldn't convert expressions/,
    ],
    [
      'merges --overrides into the Service',
      expose(`pod dns --overrides='{"spec":{"type":"NodePort"}}'`, '{.spec.type} {.spec.selector}'),
      'NodePort {"app":"dns"}',
    ],
    ['needs a port', 'kubectl expose deploy web', /couldn't find port/],
    [
      'needs no port for a headless Service',
      expose('deploy web --cluster-ip=None', '{.spec.clusterIP}'),
      'None',
    ],
    [
      'ignores --load-balancer-ip for another type',
      expose('deploy web --port=80 --load-balancer-ip=10.0.0.9', '[{.spec.loadBalancerIP}]'),
      '[]',
    ],
    ['needs a pod with labels', 'kubectl expose pod unlabeled --port=80', /the pod has no labels/],
    ['rejects a DaemonSet', 'kubectl expose ds agent --port=80', /cannot expose a DaemonSet.apps/],
  ]);
});

/** Starts a debugging pod, and prints a part of its spec. */
const debug = (flags: string, path: string) => [
  `kubectl debug node/n1 --image=busybox ${flags}`,
  read(
    'pods -l app.kubernetes.io/managed-by=kubectl-debug',
    path.replaceAll('{', '{.items[0].spec'),
  ),
];
const HOST_ACCESS = 'pid={.hostPID} root={.volumes[0].hostPath.path}';

describe('debug', () => {
  testLines([
    [
      "general has the host's processes and files",
      debug('--profile=general', HOST_ACCESS),
      'pid=true root=/',
    ],
    [
      'netadmin has no files of the host',
      debug('--profile=netadmin', HOST_ACCESS),
      'pid=true root=',
    ],
    ['baseline has neither', debug('--profile=baseline', HOST_ACCESS), 'pid= root='],
    [
      'sysadmin is privileged',
      debug('--profile=sysadmin', '{.containers[0].securityContext}'),
      '{"privileged":true}',
    ],
    [
      'the pod runs once on its node, whatever the taints',
      debug('-- date', '{.nodeName} {.restartPolicy} {.tolerations[0]} {.containers[0].command}'),
      'n1 Never {"operator":"Exists"} ["date"]',
    ],
    [
      'netadmin may change the network of the host',
      debug('--profile=netadmin', '{.hostNetwork} {.containers[0].securityContext.capabilities}'),
      'true {"add":["NET_ADMIN","NET_RAW"]}',
    ],
    [
      'restricted meets the Pod Security Standard of that name',
      debug('--profile=restricted', '{.containers[0].securityContext}'),
      '{"allowPrivilegeEscalation":false,"capabilities":{"drop":["ALL"]},"runAsNonRoot":true,"seccompProfile":{"type":"RuntimeDefault"}}',
    ],
    [
      "the container is named debugger, and has the host's files under /host",
      debug('', '{.containers[0].name} {.containers[0].volumeMounts[0].mountPath}'),
      'debugger /host',
    ],
    [
      'flags give the container its name, variables and arguments',
      debug(
        '-c probe --env=A=b=c --arguments-only -- -v',
        '{.containers[0].name} {.containers[0].env} {.containers[0].args}',
      ),
      'probe [{"name":"A","value":"b=c"}] ["-v"]',
    ],
    [
      'it names the pod that it creates',
      'kubectl debug node/n1 --image=busybox --profile=baseline',
      /^Creating debugging pod node-debugger-n1-\w{5} with container debugger on node n1\.$/,
    ],
    ['--quiet does not', 'kubectl debug node/n1 --image=busybox --profile=baseline -q', ''],
    ['it needs an image', 'kubectl debug node/n1', /you must specify --image/],
    ['a bare name is a pod', 'kubectl debug dns --image=busybox', /kubectl debug for a pod/],
    [
      'a Deployment is not supported',
      'kubectl debug deploy/web --image=busybox',
      /"apps\/v1, Kind=Deployment" not supported by debug/,
    ],
    ['-t needs -i', 'kubectl debug node/n1 --image=busybox -t', /-i\/--stdin is required/],
  ]);
});

describe('replace', () => {
  testLines([
    [
      'takes the current resourceVersion if the file has none',
      [
        pipeTo('replace', toConfigMap('applied', { labels: { a: 'b' } })),
        read('cm applied', '{.metadata.labels} [{.metadata.annotations}]'),
      ],
      '{"a":"b"} []',
    ],
    [
      'records the configuration with --save-config',
      [
        pipeTo('replace --save-config', toConfigMap('applied')),
        read('cm applied', '{.metadata.annotations}'),
      ],
      /last-applied-configuration/,
    ],
    [
      "asks the server nothing in a client's dry run",
      pipeTo('replace --dry-run=client', toConfigMap('new')),
      'configmap/new replaced (dry run)',
    ],
    [
      'takes --grace-period only with --force',
      pipeTo('replace --grace-period=1', toConfigMap('applied')),
      /--grace-period must have --force/,
    ],
    ['needs an existing object', pipeTo('replace', toConfigMap('new')), /NotFound/],
    [
      "keeps the file's resourceVersion",
      pipeTo('replace', toConfigMap('applied', { resourceVersion: '1' })),
      /Conflict/,
    ],
    [
      'deletes first with --force',
      pipeTo('replace --force', toConfigMap('applied')),
      /deleted.*\nconfigmap\/applied replaced$/,
    ],
    [
      'takes --timeout only with --force',
      pipeTo('replace --timeout=1s', toConfigMap('applied')),
      /--timeout must have --force/,
    ],
    [
      'takes no dry run with --force',
      pipeTo('replace --force --dry-run=client', toConfigMap('applied')),
      /--dry-run can not be used/,
    ],
  ]);
});

describe('create -f', () => {
  const items = [toConfigMap('applied'), toConfigMap('new')];
  testLines([
    [
      'goes on after an object that exists',
      pipeTo('create', { apiVersion: 'v1', kind: 'List', items }),
      /^configmap\/new created\n.*AlreadyExists.*error when creating "STDIN"/,
    ],
  ]);
});
