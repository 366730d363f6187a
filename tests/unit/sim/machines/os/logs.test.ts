import { expect, test } from 'vitest';
import { openNodeShell } from './nodeShell';

const readLog = (name: string) => `crictl logs $(crictl ps -ql --name ${name})`;
const MANAGER_LOG = readLog('kube-controller-manager');
const NO_PODS = 'kubectl create quota q --hard pods=0; sleep 1';
const DEPLOY = 'kubectl create deploy web --image nginx; sleep 3';

// A line on cp-1, and part of what it prints. nodeShell.ts explains `flag` and `$M`.
test.each([
  [
    `flag kube-scheduler --leader-elect-lease-duration=0s; sleep 6; ${readLog('scheduler')}`,
    'leaseDuration must be greater',
  ],
  [
    `flag kube-apiserver --coordinated-leadership-renew-deadline=2h; sleep 36; ${readLog('apiserver')}`,
    'lease-duration must be greater',
  ],
  [
    `${NO_PODS}; ${DEPLOY}; ${MANAGER_LOG}`,
    /^E.*"Unhandled Error" err="sync \\"default\/web-.*exceeded quota: q/m,
  ],
  [
    `${NO_PODS}; kubectl create job j --image busybox; sleep 3; ${MANAGER_LOG}`,
    'syncing job: pods',
  ],
  [
    `kubectl delete clusterrolebinding system:controller:deployment-controller; ${DEPLOY}; ${MANAGER_LOG}`,
    /Server rejected event.*forbidden/,
  ],
  [
    `flag kube-scheduler --v=2; kubectl cordon node-a; ${DEPLOY}; sleep 25; ${readLog('scheduler')}`,
    'no fit; waiting',
  ],
  [
    'kubectl delete node cp-1; sleep 25; journalctl -u kubelet',
    /(Error updating node status.*){2}/s,
  ],
  [
    'mv $M/kube-apiserver.yaml /tmp; sleep 20; journalctl -u kubelet',
    'Failed to ensure lease exists',
  ],
  [
    `mv $M/kube-apiserver.yaml /tmp; sleep 6; ${readLog('cloud')}`,
    /error retrieving resource lock.*10.96.0.1:443/,
  ],
  [
    `flag kube-scheduler --feature-gates=SidecarContainers=true; sleep 6; ${readLog('scheduler')}`,
    'unrecognized feature gate',
  ],
  [
    `flag kube-scheduler --logging-format=yaml; sleep 6; ${readLog('scheduler')}`,
    /^format: Invalid/m,
  ],
  [
    `flag kube-scheduler --feature-gates=GenericWorkload=true; sleep 6`,
    'runs with the feature gate',
  ],
  [
    "echo 'featureGates: {A: true}' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; journalctl",
    'unrecognized feature gate: A',
  ],
])('%s', (line, expected) => {
  expect(openNodeShell().sh(line)).toMatch(expected);
});

test.each([
  [{ do: 'slow', target: 'cp-1', disk: 2_000_000 }, 'etcd', 'slow fdatasync'],
  [
    { do: 'cloud', outage: true },
    'cloud',
    /error processing service default\/lb.*Couldn't reconcile node routes/s,
  ],
])('after %j, the log of %s reports the trouble', (action, name, expected) => {
  const { cluster, sh } = openNodeShell();
  cluster.runAction(action);
  expect(sh(`kubectl create svc loadbalancer lb --tcp=80; sleep 60; ${readLog(name)}`)).toMatch(
    expected,
  );
});
