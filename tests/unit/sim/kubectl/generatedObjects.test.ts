/** The objects that expose, debug and replace send. Expected values follow kubectl's source. */

import { describe } from 'vitest';
import { createLineTests } from '../../../support/lineCases';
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
    ['-t needs -i', 'kubectl debug node/n1 --image=busybox -t', /-i\/--stdin is required/],
  ]);
});

describe('replace', () => {
  testLines([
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
