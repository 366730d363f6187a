import { describe, expect, it } from 'vitest';
import type { KubeObject, Pod } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const named = { selector: '', first: null, namespace: 'default' };
const web = { ...named, object: 'deployment/web' };
const drain = { do: 'drain', node: 'node-a', force: false, timeout: 0 };
const drainFlags = { ignoreDaemonSets: true, deleteEmptyDirData: true };
const budget = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web' },
  spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } } },
};
const configMap = (name: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace: 'kube-public', labels: { tier: name } },
  data: { text: 'yes', quoted: '“a”\u00a0b\n> c\n', port: '0400' },
});
const configMaps = { ...named, object: 'cm', namespace: 'kube-public', gracePeriod: null };

let booted: KubeCluster | undefined;

function createCluster(): KubeCluster {
  if (booted !== undefined) return booted.fork();
  const objects = [webDeployment(2), ...['a', 'b', 'c'].map(configMap)];
  const cluster = new KubeCluster({ cluster: { nodes: 1 }, objects });
  const isReady = ({ status }: Pod) => status.containerStatuses?.[0]?.ready === true;
  cluster.runUntilTrue(() => cluster.listStored<Pod>('/registry/pods/').filter(isReady).length > 1);
  cluster.runFor(2);
  booted = cluster;
  return cluster.fork();
}

/** What commands decide about objects, without what depends on the time of a write. */
function listObjects(cluster: KubeCluster) {
  return ['pods', 'deployments', 'services/specs', 'minions', 'configmaps']
    .flatMap((resource) => cluster.listStored<KubeObject>(`/registry/${resource}/`))
    .map(({ metadata: { name, labels, annotations, managedFields }, ...rest }) => ({
      ...{ name, labels, annotations },
      managers: managedFields?.map(({ manager }) => manager).sort(),
      content: { ...rest, status: undefined },
    }));
}

function expectSameOutcome(byAction: KubeCluster, action: { do: string }, failed: boolean): void {
  const typed = byAction.fork();
  byAction.runAction(action);
  byAction.runFor(60);
  const { line = '', ...result } = byAction.commands.at(-1) ?? {};
  typed.runAction({ do: 'kubectl', command: line.replace(/\*=\S+/, "'$&'") });
  typed.runFor(60);
  expect(result).toMatchObject({ output: typed.commands.at(-1)?.output, failed });
  expect(typed.commands.at(-1)?.exit).toBe(failed ? 1 : 0);
  expect(listObjects(byAction)).toEqual(listObjects(typed));
}

describe('an action and the line that it shows', () => {
  it.each([
    { do: 'delete', ...web, gracePeriod: null, cascade: 'orphan' },
    { do: 'delete', ...named, object: 'pod', selector: 'app=web', gracePeriod: 0 },
    { do: 'delete', ...configMaps, selector: 'tier!=a,tier', first: 1 },
    { do: 'scale', ...web, replicas: 0 },
    { do: 'scale', ...named, object: 'deploy', replicas: 3 },
    { do: 'setImage', ...web, container: '*', image: 'nginx:1.28' },
    { do: 'expose', ...web, port: 8080, type: 'NodePort', service: 'shop' },
    { do: 'label', node: 'node-a', changes: ['disk=ssd', 'rack-'] },
    { do: 'taint', node: 'node-a', changes: ['repair=now:NoSchedule'] },
    { do: 'cordon', node: 'node-a' },
    { ...drain, ...drainFlags },
  ])('change the same objects and print the same: %j', (action) => {
    const cluster = createCluster();
    expectSameOutcome(cluster, action, false);
    expect(listObjects(cluster)).not.toEqual(listObjects(createCluster()));
  });

  it.each([
    { do: 'delete', ...named, object: 'pod/nope', gracePeriod: null },
    { do: 'scale', ...named, object: 'deploy', selector: 'app=nope', replicas: 3 },
    { do: 'setImage', ...web, container: 'nope', image: 'nginx:1.28' },
    { do: 'expose', ...web, namespace: 'nope', port: 80 },
    { do: 'label', node: 'node-a', changes: ['disk=ssd', 'disk-'] },
    { do: 'taint', node: 'node-a', changes: ['a-', 'b-'] },
    { do: 'cordon', node: 'node-a', by: { as: 'ann' } },
    { do: 'replace', file: 'nope.yaml' },
  ])('fail in the same way: %j', (action) => expectSameOutcome(createCluster(), action, true));

  it('give up the same blocked drain', () => {
    const cluster = createCluster();
    cluster.runCommand({ do: 'apply', objects: [budget] });
    const action = { ...drain, ...drainFlags, timeout: 12 };
    expectSameOutcome(cluster, action, true);
  });

  it('replace an object with the same edit, and keep its other values', () => {
    const [byAction, typed] = [createCluster(), createCluster()];
    const file = 'a.yaml';
    byAction.runCommand({ do: 'save', object: 'cm/a', namespace: 'kube-public', file });
    byAction.runCommand({ do: 'edit', file, patch: { data: { text: 'off' } } });
    const { output } = byAction.runCommand({ do: 'replace', file });
    const line = 'kubectl get cm a -n kube-public -o yaml | sed s/yes/off/ | kubectl replace -f -';
    expect(runConsoleCommand(typed, line).stdout).toBe(`${output.join('\n')}\n`);
    expect(listObjects(byAction)).toEqual(listObjects(typed));
    expect(byAction.listStored('/registry/configmaps/kube-public/a')).toMatchObject([
      { data: { ...configMap('a').data, text: 'off' } },
    ]);
  });
});

describe('an action', () => {
  it('continues in the same way in two branches of a blocked drain', () => {
    const first = createCluster();
    first.runCommand({ do: 'apply', objects: [budget] });
    first.runAction({ ...drain, ...drainFlags, timeout: 20 });
    first.runFor(7);
    const second = first.fork();
    for (const cluster of [first, second]) cluster.runFor(20);
    expect(first.commands.at(-1)).toMatchObject({ failed: true });
    expect(second.commands.at(-1)).toEqual(first.commands.at(-1));
  });

  it('passes a selector with spaces as one word', () => {
    const action = { do: 'delete', ...configMaps, selector: 'tier in (a, c)' };
    expect(createCluster().runCommand(action).output).toEqual([
      'configmap "a" deleted from kube-public namespace',
      'configmap "c" deleted from kube-public namespace',
    ]);
  });

  it('refuses an output flag that is written as a change', () => {
    const action = { do: 'label', node: 'node-a', changes: ['-k=folder'] };
    expect(createCluster().runCommand(action).failed).toBe(true);
  });
});
