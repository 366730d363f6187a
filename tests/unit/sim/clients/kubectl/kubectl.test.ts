import { describe, expect, it } from 'vitest';
import { getAvailableActions } from '../../../../../src/actions/registry';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import type { Deployment, Pod } from '../../../../../src/sim/kube/api/types';
import type { AnyAction } from '../../../../../src/sim/kube/contract/dispatch';
import { buildActionScene } from '../../../../../src/store/selectors';
import { getComponentModules } from '../../../../support/components';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const named = { selector: '', first: null, namespace: 'default' };

describe('kubectl', () => {
  it('apply creates an object, leaves it unchanged, or updates it', () => {
    const cluster = new KubeCluster();
    const apply = (...objects: object[]) => cluster.runCommand({ do: 'apply', objects }).output;
    expect(apply(webDeployment(1))).toEqual(['deployment.apps/web created']);
    expect(apply(webDeployment(1))).toEqual(['deployment.apps/web unchanged']);
    expect(apply(webDeployment(2))).toEqual(['deployment.apps/web configured']);
    const [stored] = cluster.listStored<Deployment>('/registry/deployments/');
    expect(stored?.spec.replicas).toBe(2);
  });

  it('reports the invalid documents of a file and applies the others', () => {
    const cluster = new KubeCluster();
    const { output, failed } = cluster.runCommand({
      do: 'apply',
      objects: [
        { apiVersion: 'v1', metadata: { name: 'a' } },
        { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' } },
        { apiVersion: 'v1', kind: 'ConfigMap', data: { port: '80' } },
        { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'good' } },
      ],
    });
    expect(failed).toBe(true);
    expect(output).toEqual([
      'configmap/good created',
      'error validating "STDIN": error validating data: kind not set; if you choose to ignore these errors, turn validation off with --validate=false',
      'resource mapping not found for name: "w" namespace: "" from "STDIN": no matches for kind "Widget" in version "example.com/v1"',
      'ensure CRDs are installed first',
      'error when retrieving current configuration of:',
      'Resource: "/v1, Resource=configmaps", GroupVersionKind: "/v1, Kind=ConfigMap"',
      'Name: "", Namespace: "default"',
      'from server for: "STDIN": resource name may not be empty',
    ]);
  });

  it('labels and taints a node with the same output as kubectl 1.34.3', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 1 } });
    for (const [typed = '', ...output] of [
      ['label disk=ssd', 'node/node-a labeled'],
      ['label disk=ssd', 'node/node-a not labeled'],
      ['label disk=hdd', "error: 'disk' already has a value (ssd), and --overwrite is false"],
      ['label disk-', 'node/node-a unlabeled'],
      ['label disk-', 'label "disk" not found.', 'node/node-a not labeled'],
      ['taint a=b:NoSchedule', 'node/node-a tainted'],
      [
        'taint a:NoSchedule',
        'error: node node-a already has a taint(s) with same effect(s) and --overwrite is false',
      ],
      ['taint a:NoSchedule- a:NoExecute', 'node/node-a modified'],
      ['taint a:NoSchedule-', 'error: taint "a:NoSchedule" not found'],
      ['taint a-', 'node/node-a untainted'],
      ['taint a-', 'error: taint "a" not found'],
    ]) {
      const [actionName = '', ...changes] = typed.split(' ');
      expect(cluster.runCommand({ do: actionName, node: 'node-a', changes }).output, typed).toEqual(
        output,
      );
    }
  });

  it('delete returns once the object is gone', () => {
    const cluster = new KubeCluster();
    cluster.runCommand({ do: 'apply', objects: [webDeployment(1)] });
    const remove = { do: 'delete', object: 'deployment/web', ...named, gracePeriod: null };
    expect(cluster.runCommand(remove).output).toEqual([
      'deployment.apps "web" deleted from default namespace',
    ]);
    expect(cluster.listStored('/registry/deployments/')).toEqual([]);
    expect(cluster.runCommand(remove)).toMatchObject({
      line: 'kubectl delete deployment web',
      output: ['Error from server (NotFound): deployments.apps "web" not found'],
      failed: true,
    });
    const widget = { ...remove, object: 'widget/x' };
    expect(cluster.runCommand(widget).output).toEqual([
      'error: the server doesn\'t have a resource type "widget"',
    ]);
  });

  it('delete waits for terminating pods and deletes only the requested number', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 0 } });
    const pod = (name: string) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels: { app: 'web' } },
      // The pod is on a node without a kubelet, so it ends only when it is force-deleted.
      spec: { nodeName: 'ghost', containers: [{ name: 'web', image: 'nginx' }] },
    });
    cluster.runCommand({ do: 'apply', objects: ['a', 'b', 'c'].map(pod) });
    const action = { do: 'delete', object: 'pod', ...named, selector: 'app=web', first: 2 };
    cluster.runAction({ ...action, gracePeriod: null });
    cluster.runFor(5);
    const waiting = cluster.commands.at(-1);
    expect(waiting).toMatchObject({
      line: 'kubectl delete $(kubectl get pod -l app=web -o name | head -2)',
      output: ['pod "a" deleted from default namespace', 'pod "b" deleted from default namespace'],
      endedAt: null,
    });
    for (const name of ['a', 'b'])
      cluster.request('DELETE', `/api/v1/namespaces/default/pods/${name}`, {
        gracePeriodSeconds: 0,
      });
    cluster.runFor(1);
    expect(cluster.commands.at(-1)?.endedAt).not.toBeNull();
    expect(cluster.listStored('/registry/pods/').map(({ metadata }) => metadata.name)).toEqual([
      'c',
    ]);
  });

  it('scales and cordons', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 0 } });
    cluster.runCommand({ do: 'apply', objects: [webDeployment(1)] });
    cluster.create('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } });
    const scale = { do: 'scale', object: 'deploy/web', ...named, replicas: 3 };
    expect(cluster.runCommand(scale).output).toEqual(['deployment.apps/web scaled']);
    expect(cluster.listStored<Deployment>('/registry/deployments/')[0]?.spec.replicas).toBe(3);
    expect(cluster.runCommand({ ...scale, object: 'deploy/nope' }).output).toEqual([
      'error: no objects passed to scale deployments.apps "nope" not found',
    ]);
    const runAndGetOutput = (actionName: string) =>
      cluster.runCommand({ do: actionName, node: 'n1' }).output;
    expect(['cordon', 'cordon', 'uncordon', 'uncordon'].flatMap(runAndGetOutput)).toEqual([
      'node/n1 cordoned',
      'node/n1 already cordoned',
      'node/n1 uncordoned',
      'node/n1 already uncordoned',
    ]);
  });

  it("applies a scenario's objects once the API server is up, and reports a refused connection", () => {
    const cluster = new KubeCluster({ objects: [webDeployment(2)], ready: 4 });
    expect(cluster.commands).toMatchObject([
      { line: 'kubectl apply -f objects.yaml', output: ['deployment.apps/web created'] },
    ]);
    cluster.send('apiserver/apiserver', { type: 'STOP' });
    expect(cluster.runCommand({ do: 'cordon', node: 'node-a' }).output).toEqual([
      'The connection to the server apiserver:6443 was refused - did you specify the right host or port?',
    ]);
  });

  it('runs the available actions for the objects in view', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 1 }, objects: [webDeployment(1)] });
    const pods = () => cluster.listStored<Pod>('/registry/pods/');
    const isReady = () => pods()[0]?.status.containerStatuses?.[0]?.ready === true;
    cluster.runUntilTrue(isReady);
    const offers = () => {
      const watched = {
        cluster: cluster.spec,
        modules: getComponentModules(cluster.spec),
        cuts: [],
      };
      const view = observeWorld(cluster.world, cluster.world.at, () => undefined, watched);
      return new Map(
        getAvailableActions(buildActionScene(view)).map((available) => [
          available.id,
          available.action,
        ]),
      );
    };
    const names = [...offers().keys()];
    const [pod] = pods();
    const id = `pod/default/${pod?.metadata.name}`;
    expect(names).toEqual(
      expect.arrayContaining([`delete/${id}`, `stop/${id}`, 'grow/deployment/default/web']),
    );
    // No action scales the ReplicaSet, because its Deployment would reset the size.
    expect(names.filter((name) => name.startsWith('grow/'))).toHaveLength(1);

    cluster.runAction(offers().get(`stop/${id}`) as AnyAction);
    cluster.runUntilTrue(() => pods()[0]?.status.containerStatuses?.[0]?.restartCount === 1);
    cluster.runAction(offers().get('grow/deployment/default/web') as AnyAction);
    cluster.runUntilTrue(() => pods().length === 2);
    cluster.runAction(offers().get('cordon/node/node-a') as AnyAction);
    cluster.runUntilTrue(() => offers().has('uncordon/node/node-a'));
  });
});
