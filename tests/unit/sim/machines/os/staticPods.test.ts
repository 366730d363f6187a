import { expect, test } from 'vitest';
import { readManifest } from '../../../../../src/sim/machines/os/manifestFiles';
import { bootCluster, MANIFESTS } from './machineCluster';

const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: "nginx:1.27" }]
`;
const FILE = `${MANIFESTS}/web.yaml`;
const SCHEDULER = `${MANIFESTS}/kube-scheduler.yaml`;

test('a file runs a pod that the API shows but cannot control', async () => {
  const { run, edit, type, getPod } = await bootCluster();
  const getContainers = () => getPod('web-node-a')?.status?.containerStatuses;
  await edit('node-a', FILE, { text: WEB });
  const [first, containers] = [getPod('web-node-a'), getContainers()];
  expect(first).toMatchObject({
    metadata: { ownerReferences: [{ kind: 'Node', name: 'node-a', controller: true }] },
    status: { phase: 'Running' },
  });
  expect(await type('kubectl logs web-node-a')).toContain('nginx');
  expect(await type('kubectl describe pod web-node-a')).toContain('Started container web');

  await type('kubectl delete pod web-node-a');
  await edit('node-a', FILE, { text: `# A comment\n${WEB}` });
  expect(getPod('web-node-a')?.metadata.uid).not.toBe(first?.metadata.uid);
  expect(getContainers()).toEqual(containers);

  await edit('node-a', FILE, { replace: '1.27', with: '1.28' });
  expect(getContainers()).toMatchObject([{ image: expect.stringContaining('1.28'), ready: true }]);

  await edit('node-a', FILE, { moveTo: `${MANIFESTS}/.web.yaml` });
  expect(getPod('web-node-a')).toBeUndefined();
  expect(run.getValue('machines.node-a.pods')).toHaveLength(1);
});

test('the next listing lets a backup undo an edit, and drops the pod of a broken file', async () => {
  const { run, edit, type, getPod } = await bootCluster();
  await edit('node-a', `${FILE}.bak`, { text: WEB }, 1);
  await edit('node-a', FILE, { text: WEB.replace('1.27', '1.28') }, 8);
  expect(getPod('web-node-a')).toHaveProperty('spec.containers.0.image', 'nginx:1.28');
  await run.advance(8);
  expect(getPod('web-node-a')).toHaveProperty('spec.containers.0.image', 'nginx:1.27');

  await edit('cp-1', SCHEDULER, { replace: 'spec:', with: 'spec' });
  expect(getPod('kube-scheduler-cp-1')).toBeDefined();
  await run.advance(15);
  expect(getPod('kube-scheduler-cp-1')).toBeUndefined();
  expect(await type('ssh cp-1 journalctl -u kubelet')).toMatch(
    /Unable to process watch event.*\n.*Could not process manifest file.*couldn't parse as pod\(yaml: line/,
  );
});

test.each([
  ['', "Object 'Kind' is missing in 'null'"],
  ['- a', 'cannot unmarshal array'],
  ['apiVersion: v1\nkind: Pod', 'invalid pod'],
  ['apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec:', 'spec.containers: Required value'],
  [WEB.replace('[{', '[null, {'), 'invalid pod'],
  [WEB.replace('v1', 'v2'), 'no kind "Pod" is registered for version "v2"'],
  [WEB.replace('name: web,', 'name: [web],'), 'cannot unmarshal array'],
  [WEB.replace('name: web }', 'name: Web }'), 'invalid pod: [metadata.name: Invalid value'],
  [`${WEB}  imagePullSecrets: [{ name: a }]`, 'static pods may not reference secrets'],
])('the manifest %j is refused', (text, message) => {
  expect(readManifest('node-a', FILE, text)).toHaveProperty(
    'message',
    expect.stringContaining(message),
  );
});

test('a component that crashes backs off, and a repaired file starts a new pod', async () => {
  const { edit, type, getComponent } = await bootCluster();
  await edit('cp-1', SCHEDULER, { replace: '--leader-elect', with: '--leader-elects' }, 80);
  expect(await type('kubectl get pod -n kube-system kube-scheduler-cp-1')).toMatch(
    /0\/1 +CrashLoopBackOff +3 /,
  );
  expect(await type('kubectl logs -n kube-system kube-scheduler-cp-1')).toContain('unknown flag');
  await edit('cp-1', SCHEDULER, { replace: '--leader-elects', with: '--leader-elect' }, 25);
  expect(getComponent('kube-scheduler')).toMatchObject({ isReady: true, restarts: 0 });
});

test.each([
  ['- kube-scheduler', '- kube-schedulerr', /RunContainerError|CrashLoopBackOff/],
  ['kube-scheduler:v1', 'kube-scheduler:v2', /ErrImagePull|ImagePullBackOff/],
  ['io/kube-scheduler', 'io/kube-schedular', /ErrImagePull|ImagePullBackOff/],
  ['FileOrCreate', 'Directory', /ContainerCreating/],
])('nothing is scheduled after %s becomes %s', async (replace, text, phase) => {
  const { edit, type, getComponent } = await bootCluster();
  await edit('cp-1', SCHEDULER, { replace, with: text });
  expect(getComponent('kube-scheduler')).toHaveProperty('phase', expect.stringMatching(phase));
  expect(await type('kubectl run a --image=nginx; sleep 3; kubectl get pod a')).toContain(
    'Pending',
  );
});

test('quiet probes cause no events, and eight failures restart a frozen component', async () => {
  const { run, act, getComponent } = await bootCluster();
  await run.advance(45);
  expect(run.getEvents({ from: 25 }).filter(({ type }) => /PROBE|MANIFEST/.test(type))).toEqual([]);
  await act({ do: 'pause', target: 'kube-scheduler-cp-1' }, 65);
  expect(getComponent('kube-scheduler')).toMatchObject({ isReady: false, restarts: 0 });
  await run.advance(45);
  expect(getComponent('kube-scheduler')).toMatchObject({ isReady: true, restarts: 1 });
});

test('a removed container counts as a restart, and the journal tells why a mirror is missing', async () => {
  const { edit, type, getComponent } = await bootCluster();
  await type("ssh cp-1 'crictl rm -f $(crictl ps -q --name kube-scheduler)'");
  await edit('cp-1', FILE, { text: WEB.replace('web }', 'web, namespace: shop }') });
  expect(getComponent('kube-scheduler')).toMatchObject({ isRunning: true, restarts: 1 });
  expect(await type('ssh cp-1 journalctl -u kubelet')).toMatch(/creating a mirror pod.*not found/);
  expect(await type('kubectl create ns shop; sleep 10; kubectl get pods -n shop')).toContain(
    'web-cp-1',
  );
});
