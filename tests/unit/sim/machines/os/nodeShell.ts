/** Terminals on the machines of a kubeadm cluster, and on machines without a cluster. */

import { ControlPlane } from '../../../../support/controlPlane';
import { KubeCluster } from '../../../../support/kubeCluster';
import { openSession } from '../terminal/session';

/**
 * What the lines of `openNodeShell` can use:
 * - `$M` is the folder of the static pods' manifests;
 * - `ks ARGS` is kubectl in kube-system;
 * - `flag PROGRAM FLAG` adds a flag to a program's manifest;
 * - `config NAME SCRIPT` edits a ConfigMap of kube-system with sed.
 */
const SHORTHANDS = String.raw`M=/etc/kubernetes/manifests
ks() { kubectl -n kube-system "$@"; }
flag() { sed -i "/^    - $1$/a\    - $2" $M/$1.yaml; }
config() { ks get configmap $1 -o yaml | sed "$2" | kubectl replace -f -; }`;

/** Logs in to cp-1 of a new cluster. `sh` returns all that a line prints. */
export function openNodeShell(kubeVersion = '1.37.0') {
  const cluster = new KubeCluster({
    cluster: {
      controlPlane: 1,
      nodes: 1,
      cloud: {},
      storage: 'local',
      clients: [{ name: 'you' }],
    },
    kubeVersion,
    ready: 8,
  });
  const { run } = openSession(cluster);
  const sh = (line: string) => {
    const { stdout, stderr } = run(line, 400);
    return stdout + stderr;
  };
  sh('ssh cp-1');
  sh(SHORTHANDS.replaceAll('\n', '; '));
  return { cluster, sh };
}

/** A kubeadm cluster whose terminal is on the worker node-a. */
export function openWorker(): KubeCluster {
  const plane = new ControlPlane();
  plane.run('exit');
  plane.run('ssh node-a');
  return plane.cluster;
}

export const START_WEB = 'kubectl run web --image=nginx --port=80 --expose; sleep 6';
export const FETCH_WEB = 'kubectl exec web -- curl -sS -m 2 web.default';

/** The terminal on `controlplane`, where nothing runs yet. */
export function openEmptyMachines(kubeVersion = '1.37.0') {
  const controlPlane = { name: 'controlplane', terminal: 'controlplane', empty: true };
  const session = openSession(
    new KubeCluster({
      cluster: { controlPlane, nodes: [{ name: 'node01' }], clients: [{ name: 'you' }] },
      kubeVersion,
      ready: 8,
    }),
  );
  const sh = (line: string) => {
    const { stdout, stderr } = session.run(line, 400);
    return stdout + stderr;
  };
  return { ...session, sh };
}
