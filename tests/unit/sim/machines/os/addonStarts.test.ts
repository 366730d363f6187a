/** What Flannel and metrics-server need from the machines. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openEmptyMachines, openScenario } from '../kubeadm/cluster';

describe('a pod network', () => {
  const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
  const AGENT = '-n kube-system -l k8s-app=pod-network';
  const GET_DNS_PHASES =
    'kubectl get pods -n kube-system -l k8s-app=kube-dns -o jsonpath={..phase}';

  async function installFlannel(initFlags: string) {
    const cluster = await openEmptyMachines();
    await cluster.ok(`kubeadm init ${initFlags}; export KUBECONFIG=/etc/kubernetes/admin.conf`);
    await cluster.ok(`kubectl apply -f ${FLANNEL}; sleep 30`);
    return cluster;
  }

  test("Flannel fails without a pod range, and an agent that needs no Node's range repairs that", async () => {
    const { ok } = await installFlannel('');
    expect(await ok(`kubectl logs ${AGENT}`)).toMatch(
      /^E.*node "controlplane" pod cidr not assigned$/m,
    );
    expect(await ok(`kubectl get pods ${AGENT} -o jsonpath={..lastState..exitCode}`)).toBe('1');
    expect(await ok(GET_DNS_PHASES)).toBe('Pending Pending');
    expect(await ok('kubectl get events -n kube-system')).toContain('/run/flannel/subnet.env');

    await ok(`kubectl delete -f ${FLANNEL}; kubectl apply -f /opt/pod-network.yaml; sleep 60`);
    expect(await ok(GET_DNS_PHASES)).toBe('Running Running');
  });

  test('Flannel runs with a pod range', async () => {
    const { ok } = await installFlannel('--pod-network-cidr=10.244.0.0/16');
    expect(await ok(`kubectl get pods ${AGENT} -o jsonpath={..restartCount}`)).toBe('0');
    expect(await ok(GET_DNS_PHASES)).toBe('Running Running');
  });
});

describe('metrics-server', () => {
  const MANIFEST =
    'https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml';
  const SERVER = '-n kube-system -l k8s-app=metrics-server';
  const GET_READINESS = `kubectl get pods ${SERVER} -o jsonpath={..containerStatuses[0].ready}`;

  async function install(argument: string) {
    const cluster = await openScenario(readFileSync('public/examples/two-nodes.yaml', 'utf8'));
    await cluster.ok(
      `curl -sL ${MANIFEST} | sed s/--secure-port=10250/${argument}/ | kubectl apply -f -; sleep 40`,
    );
    return cluster;
  }

  test('is not ready while it trusts no kubelet, and logs why for each', async () => {
    const { ok } = await install('--kubelet-insecure-tls=false');
    expect(await ok(GET_READINESS)).toBe('false');
    expect(await ok(`kubectl describe pods ${SERVER}`)).toContain(
      'Readiness probe failed: HTTP probe failed with statuscode: 500',
    );
    const log = await ok(`kubectl logs ${SERVER}`);
    for (const node of ['controlplane', 'node01'])
      expect(log).toMatch(
        new RegExp(`"Failed to scrape node".*:10250/metrics/resource.*IP SANs" node="${node}"`),
      );
  });

  test('checks no certificate with --kubelet-insecure-tls=true', async () => {
    const { ok } = await install('--kubelet-insecure-tls=true');
    expect(await ok(GET_READINESS)).toBe('true');
    expect(await ok(`kubectl logs ${SERVER}`)).not.toContain('Failed to scrape');
  });

  test('is ready once one kubelet has a signed certificate, and has metrics of that one alone', async () => {
    const { ok } = await install('--v=2');
    await ok(
      'echo "serverTLSBootstrap: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet; sleep 10',
    );
    await ok('kubectl certificate approve $(kubectl get csr -o name); sleep 90');
    expect(await ok(GET_READINESS)).toBe('true');
    const usage = await ok('kubectl top nodes');
    expect(usage).toMatch(/controlplane +\d+m/);
    expect(usage).not.toMatch(/node01 +\d+m/);
  });
});
