/** A cluster of three control plane nodes and two workers, with clients on node-a. */

import { TRAFFIC_ID, type TrafficState } from '../../../../../src/sim/nodes/host/serviceTypes';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

export interface Shell {
  readonly cluster: KubeCluster;
  /** Returns all that the line prints. */
  sh(line: string): string;
}

export const POWER_OFF = { do: 'crash', target: 'cp-2', signal: 'KILL' };
export const cut = (from: string, to: string, oneWay = false) => ({ do: 'cut', from, to, oneWay });

const IMAGES = { busybox: 'busybox', kubectl: 'bitnami/kubectl', netshoot: 'nicolaka/netshoot' };

/** A cut stops `kubectl exec`, so the containers take their scripts from a folder of the node. */
const CLIENT_POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'client' },
  spec: {
    nodeName: 'node-a',
    securityContext: { runAsUser: 0 },
    volumes: [{ name: 'jobs', hostPath: { path: '/srv' } }],
    containers: Object.entries(IMAGES).map(([name, image]) => ({
      name,
      image,
      volumeMounts: [{ name: 'jobs', mountPath: '/jobs' }],
      command: [
        'sh',
        '-c',
        `cd /jobs; while sleep 1; do [ -f ${name} ] || continue; sh ${name} > out 2>&1; echo exit $? >> out; rm ${name}; done`,
      ],
    })),
  },
};

const SETUP = [
  'kubectl run web --image=nginx --overrides=\'{"spec":{"nodeName":"node-b"}}\'',
  'kubectl create service nodeport web --tcp=80 --node-port=30080',
  'kubectl label pod web app=web',
  'ssh node-a mkdir /root/.kube',
  'scp cp-1:/etc/kubernetes/admin.conf node-a:/root/.kube/config',
  'scp cp-1:/etc/kubernetes/pki/etcd/healthcheck-client.crt node-a:/root/etcd.crt',
  'scp cp-1:/etc/kubernetes/pki/etcd/healthcheck-client.key node-a:/root/etcd.key',
  'kubectl wait --for=condition=Ready pod/client pod/web --timeout=60s',
  'sleep 1',
];

export function openShell(cluster: KubeCluster): Shell {
  return {
    cluster,
    sh(line) {
      const { stdout, stderr } = runConsoleCommand(cluster, line, undefined, 200);
      return stdout + stderr;
    },
  };
}

let prepared: KubeCluster | undefined;

/** The terminal is on the workstation. The pod `web` on node-b is behind the node port 30080. */
export function openCluster(): Shell {
  if (prepared === undefined) {
    const cluster = { controlPlane: 3, nodes: 2, clients: [{ name: 'you' }] };
    prepared = new KubeCluster({ cluster, objects: [CLIENT_POD], ready: 10 }).fork();
    const { exit, stderr } = runConsoleCommand(prepared, SETUP.join(' && '), undefined, 90);
    if (exit !== 0) throw new Error(stderr);
  }
  return openShell(prepared.fork());
}

/**
 * Runs a script in a container of the pod `client`. The terminal must be on node-a. The output ends
 * with `exit CODE`.
 */
export function runInPod({ sh }: Shell, container: keyof typeof IMAGES, script: string): string {
  const job = `/srv/${container}`;
  return sh(`echo "${script}" > ${job}; while [ -f ${job} ]; do sleep 1; done; cat /srv/out`);
}

/** The requests that the map draws, to all destinations. */
export function listRequests(cluster: KubeCluster) {
  const { services } = cluster.getState<TrafficState>(TRAFFIC_ID);
  return Object.values(services).flatMap(({ requests }) => requests);
}
