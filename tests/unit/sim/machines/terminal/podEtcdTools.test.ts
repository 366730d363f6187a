/** etcdctl in a running pod: its streams, its network, and several calls at once. */

import { describe, expect, test } from 'vitest';
import { kubectl } from '../../../../../src/sim/nodes/shell/commands/kubectl';
import { UnsimulatedError } from '../../../../../src/sim/nodes/shell/limits';
import { ControlPlane } from '../../../../support/controlPlane';
import { createLineTests, runLines } from '../../../../support/lineCases';
import { partial } from '../../../../support/partial';
import { ETCD_TLS } from './session';

const PKI = '/etc/kubernetes/pki/etcd';
const CP_1 = '10.0.0.11';

/** On cp-1, but with a network of its own. */
const CLIENT_POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'client' },
  spec: {
    nodeName: 'cp-1',
    hostAliases: [{ ip: CP_1, hostnames: ['localhost.example'] }],
    containers: [
      {
        name: 'client',
        image: 'bitnami/etcd:3.5',
        command: ['sleep', '999'],
        volumeMounts: [{ name: 'certs', mountPath: PKI }],
      },
    ],
    volumes: [{ name: 'certs', hostPath: { path: PKI } }],
  },
};

const testLines = createLineTests(() =>
  runLines(new ControlPlane({ clients: [{ name: 'you' }] }).cluster, [
    `echo '${JSON.stringify(CLIENT_POD)}' | kubectl apply -f -`,
    'kubectl run web --image=nginx; kubectl expose pod web --port 80',
    'kubectl wait --for=condition=Ready pod/client pod/web --timeout=50s; sleep 2',
  ]),
);

const inPod = (script: string) => `kubectl exec client -- sh -c '${script}'`;
const etcdctlAt = (endpoint: string) => `etcdctl --endpoints=https://${endpoint} ${ETCD_TLS}`;
const ETCDCTL = etcdctlAt(`${CP_1}:2379`);
const WEB_ADDRESS = '$(kubectl get pod web -o jsonpath={.status.podIP})';

describe('etcdctl in a pod', () => {
  testLines([
    ["reaches etcd at its node's address", inPod(`${ETCDCTL} put a 1; echo $?`), 'OK\n0'],
    [
      'gives its output to a pipe',
      inPod(`${ETCDCTL} put a low > /dev/null; ${ETCDCTL} get a | tr a-z A-Z`),
      'A\nLOW',
    ],
    [
      'keeps its errors out of standard output',
      inPod(`${ETCDCTL} put 2> /dev/null || echo failed`),
      'failed',
    ],
    [
      'gives each of two calls at once its own answer',
      [
        inPod(`${ETCDCTL} put a 1; ${ETCDCTL} put b 2`),
        inPod(`${ETCDCTL} get a > /tmp/a & ${ETCDCTL} get b > /tmp/b & wait; cat /tmp/a /tmp/b`),
      ],
      'a\n1\nb\n2',
    ],
    [
      "finds a name in the pod's /etc/hosts, which etcd's certificate lacks",
      inPod(`${etcdctlAt('localhost.example:2379')} get a`),
      /certificate is valid for .*, not localhost\.example/,
    ],
    [
      "does not reach the node's etcd through its own loopback",
      inPod(`${etcdctlAt('127.0.0.1:2379')} get a`),
      /connection refused/,
    ],
    [
      'gives up after --command-timeout',
      inPod(
        `start=$(date +%s); ${etcdctlAt(`${CP_1}:2378`)} --dial-timeout=8s --command-timeout=8s get a 2> /dev/null; echo $(($(date +%s) - start))`,
      ),
      /^[89]$/,
    ],
    [
      "is refused by another pod's closed port",
      `kubectl exec client -- ${etcdctlAt(`${WEB_ADDRESS}:2379`)} get a`,
      /connection refused/,
    ],
    [
      'does not take the pod behind a Service for etcd',
      inPod(`${etcdctlAt('web:80')} get a`),
      /an etcd in an ordinary pod is not simulated/,
    ],
    [
      'exits with 125 from a command that never ends',
      inPod(`${ETCDCTL} lock a; echo $?`),
      /^125\n.*keeps running in a pod is not simulated/s,
    ],
  ]);
});

test('kubectl is not simulated in an image that lacks it', () => {
  const context = partial<Parameters<typeof kubectl>[0]>({ run: { machine: { tools: ['sh'] } } });
  expect(() => kubectl(context)).toThrow(UnsimulatedError);
});
