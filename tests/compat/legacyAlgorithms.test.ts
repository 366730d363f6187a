/** Rules in the simulation's legacy folders, each beside the rule that replaced it. */

import { expect, test } from 'vitest';
import { findModeledAddon } from '../../src/sim/clients/unmodeled/modeledAddons';
import { bootCluster } from '../unit/sim/machines/os/machineCluster';

async function createTerminal(cluster: string) {
  const { run, act } = await bootCluster(cluster);
  return async (command: string, engine: number, fields = {}) => {
    await act({ do: 'kubectl', command, engine, ...fields }, 2);
    return String(run.getValue('kubectl.last.output')).trim();
  };
}

const type = await createTerminal('{ nodes: 1 }');

test.each([
  ["echo 1d | grep -o '\\d'", '1', 'd'],
  ["echo ab | grep -oE 'a|ab'", 'a', 'ab'],
  ["echo 'a -b' | grep -cw -e -b", '0', '1'],
  ["echo a | grep -c 'a\nb'", '0', '1'],
  ["echo 1d | sed 's/\\d/x/'", 'xd', '1x'],
  ["echo ab | sed -E 's/a|ab/x/'", 'xb', 'x'],
  ["echo ab | sed '/b/s//x/'", 'xab', 'ax'],
  ["echo 'a ' | grep -c 'a$'", '1', '0'],
  ['echo a | grep -c b; echo $?', '0\n0', '0\n1'],
  ["seq 4 | grep -A1 '[14]'", '1\n2\n4', '1\n2\n--\n4'],
  ["echo 1 | grep -cE '[\\d]'", '1', '0'],
  ['seq 2 | sort -r -k1n', '2\n1', '1\n2'],
  ["printf '1 b\\n1 a\\n' | sort -u -k1,1", '1 a', '1 b'],
  ["printf '1 a\\n1 b\\n' | sort -k1,1r", '1 b\n1 a', '1 a\n1 b'],
  [`echo '"a b"' | xargs -n1`, '"a\nb"', 'a b'],
  [`echo '"a b"' | xargs -I% echo %`, '"a b"', 'a b'],
  ['echo a > f; sed s/a/b/ f > f; cat f', 'b', ''],
  ['echo $NONE | cat; echo next', expect.stringMatching(/NONE is not set.*quotes$/), 'next'],
])('%j differs between engines 15 and 16', async (command, before, after) => {
  expect([await type(command, 15), await type(command, 16)]).toEqual([before, after]);
});

const SIGN = 'openssl x509 -new -key k -subj /CN=a';
const SIGN_AS_CA = `${SIGN} -out ca; echo keyUsage=cRLSign > e; ${SIGN} -CA ca -CAkey k -extfile e`;

test.each([
  ['openssl version | cut -c9-11', '3.0', '3.5'],
  [`${SIGN} -text | grep -c Modulus`, '0', '1'],
  [`${SIGN} -text | grep -c 'Subject Key Id'`, '0', '1'],
  [`${SIGN_AS_CA} -text | grep -c 'Authority Key Id'`, '1', '0'],
  [`${SIGN} -days -1; echo $?`, '0', '1'],
  ['openssl req -new -key k -subj /CN=a -verify -noout | grep -c OK', '0', '1'],
])('the last line of %j differs between engines 19 and 20', async (command, before, after) => {
  const run = async (engine: number) =>
    (await type(`openssl genrsa -out k; ${command}`, engine)).split('\n').at(-1);
  expect([await run(19), await run(20)]).toEqual([before, after]);
});

test("engine 17 gets metrics-server's manifest without a probe", () => {
  const read = (engine: number) =>
    findModeledAddon('https://example.com/metrics-server.yaml', { engine })?.text;
  expect(read(17)).toContain('containerPort: 10250\n---');
  expect(read(18)).toContain('readinessProbe');
});

test('engine 19 saves an edit of a version that the object never had', async () => {
  await type('kubectl create configmap a', 19);
  const metadata = { name: 'a', resourceVersion: '1' };
  const stdin = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { a: 'b' } });
  expect(await type('kubectl edit configmap a', 20, { stdin })).toMatch(/error/i);
  expect(await type('kubectl edit configmap a', 19, { stdin })).toBe('configmap/a edited');
});

test.each([
  'echo KUBELET_EXTRA_ARGS=--cloud-provider=aws > /etc/default/kubelet',
  'echo KUBELET_EXTRA_ARGS=--log-flush-frequency=0s > /etc/default/kubelet',
  'echo serializeImagePulls: 3 >> /var/lib/kubelet/config.yaml',
  'chmod -x /usr/bin/kubelet',
])('after %j, the kubelet starts in engine 17 and not in 18', async (damage) => {
  const typeOnKubeadm = await createTerminal('{ controlPlane: 1, nodes: [{ name: w }] }');
  const command = `ssh w 'systemctl restart kubelet; sleep 1; systemctl is-active kubelet'`;
  await typeOnKubeadm(`ssh w '${damage}'`, 17);
  expect(await typeOnKubeadm(command, 17)).toMatch(/^active$/m);
  expect(await typeOnKubeadm(command, 18)).toMatch(/^activating$/m);
});
