import { expect, test } from 'vitest';
import { checkVersionSkew } from '../../../../../src/sim/machines/kubeadm/upgrade/skewPolicy';
import { MANIFESTS, openCluster } from './cluster';

const useRepository = (minor: number) =>
  `sed -i 's/v1.3./v1.${minor}/' /etc/apt/sources.list.d/kubernetes.list`;
const INSTALL =
  'apt-get update && apt-get install -y --allow-change-held-packages --allow-downgrades kubeadm';
const addFlag = (component: string, name: string, value: string) =>
  `kubectl get cm -n kube-system kubeadm-config -o yaml | sed 's/^    ${component}: {}/    ${component}: {extraArgs: [{name: ${name}, value: ${value}}]}/' | kubectl replace -f -`;

test.each([
  [37, 36, 37, 34, '', ''],
  [37, 35, 37, 35, 'only 1 minor version at a time', ''],
  [37, 36, 36, 36, 'higher than the kubeadm minor release', ''],
  [36, 36, 37, 36, '', 'can only be used to upgrade to Kubernetes version 1.37'],
  [37, 36, 37, 33, '', 'too old that have these versions [v1.33.0]'],
])(
  'to 1.%i from 1.%i, with kubeadm 1.%i and kubelet 1.%i',
  (to, from, own, kubelet, fatal, other) => {
    const version = (minor: number) => ({ minor, patch: 0 });
    const toErrors = (text: string) => (text ? [expect.stringContaining(text)] : []);
    expect(
      checkVersionSkew({
        target: version(to),
        cluster: version(from),
        kubeadm: version(own),
        kubelets: [version(kubelet)],
      }),
    ).toEqual({ mandatory: toErrors(fatal), skippable: toErrors(other) });
  },
);

test('a package needs its repository, an update and no hold, and no release can be skipped', async () => {
  const { ok, fails } = await openCluster('1.35.6');
  const install = 'apt-get install -y kubeadm=1.37.1-1.1';
  expect(await fails('kubeadm upgrade apply v1.35.7')).toContain('Upgrade kubeadm first');
  expect(await fails('echo n | kubeadm upgrade apply v1.35.6')).toContain("won't proceed");
  expect(await fails(`apt-get update; ${install}`)).toContain(
    "'1.37.1-1.1' for 'kubeadm' was not found",
  );
  expect(await fails(`${useRepository(37)}; ${install}`)).toContain('was not found');
  expect(await fails(`apt-get update; ${install}`)).toContain('Held packages were changed');
  expect(await ok('apt-get upgrade -y')).toContain('3 not upgraded');
  await ok(`apt-mark unhold kubeadm && ${install}`);
  expect(await ok('kubeadm version -o short; apt-mark showhold')).toBe(
    'v1.37.1\nkubectl\nkubelet\n',
  );
  expect(await fails('kubeadm upgrade apply v1.37.1')).toContain('control plane version >= 1.36.0');
  expect(await fails(`${useRepository(99)}; apt update`)).toContain('403');
});

test('each component behaves as its own release, and only configured flags survive', async () => {
  const { run, ok } = await openCluster('1.36.3');
  const explain = (name: string) =>
    ok(
      `kubectl run ${name} --image=nginx && sleep 20 && kubectl get pod ${name} -o jsonpath='{.status.conditions[0].message}'`,
    );
  await ok('kubectl cordon node-a');
  expect(await explain('before')).toContain('no new claims to deallocate');
  await ok(addFlag('scheduler', 'leader-elect-retry-period', '3s'));
  await ok(`sed -i 's/--leader-elect=true/--profiling=false/' ${MANIFESTS}/kube-scheduler.yaml`);
  await ok(`${useRepository(37)} && ${INSTALL} && kubeadm upgrade apply v1.37.1 -y`);
  expect(await explain('after')).toMatch(/unschedulable\. preemption/);
  const command = run.getValue('machines.cp-1.components.kube-scheduler.command');
  expect(command).toContain('--leader-elect-retry-period=3s');
  expect(command).not.toContain('--profiling');
  expect(await ok('kubectl version')).toContain('Server Version: v1.37.1');
  const addons = await ok('kubectl get -n kube-system deploy/coredns ds/kube-proxy -o yaml');
  expect(addons).toContain('- /etc/coredns/Corefile');
  expect(addons).toContain('- --config=/var/lib/kube-proxy/config.conf');
  expect(addons).toContain('kube-proxy:v1.37.1');
  await ok('apt-mark unhold kubelet && apt-get install -y kubelet && sleep 11');
  expect(await ok('kubectl get node cp-1')).toContain('v1.36.3');
  expect(await ok('systemctl restart kubelet && sleep 3 && kubectl get node cp-1')).toContain(
    'v1.37.1',
  );
});

test('a component that does not come up rolls the node back', async () => {
  const { ok, fails } = await openCluster();
  await ok(addFlag('apiServer', 'no-such-flag', 'x'));
  expect(await fails(`${INSTALL} && kubeadm upgrade apply v1.37.1 -y`)).toContain(
    'recover everything',
  );
  expect(await ok('sleep 20; kubectl version')).toContain('Server Version: v1.37.0');
});

test("a scenario's tokens, audit policy and external etcd survive an upgrade", async () => {
  const { ok } = await openCluster(
    '1.37.0',
    '{ nodes: 1, etcd: external }',
    '{ tokens: "t,u,1", audit: { rules: [{ level: Metadata, verbs: [delete] }] } }',
  );
  const read = () => ok(`cat ${MANIFESTS}/*`);
  const before = await read();
  await ok(`${INSTALL} && kubeadm upgrade apply v1.37.1 -y`);
  for (const text of ['audit-policy-file=', '10.0.0.101:2379', 'token-auth-file='])
    expect(before).toContain(text);
  expect(await read()).toBe(before.replaceAll('v1.37.0', 'v1.37.1'));
});
