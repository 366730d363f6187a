import { describe, expect, it } from 'vitest';
import { offersOf } from '../../../src/actions/registry';
import type { Deed } from '../../../src/components/dispatch';
import { observe } from '../../../src/components/observe';
import type { Deployment, Pod } from '../../../src/kube/types';
import { sceneOf } from '../../../src/store/selectors';
import { KubeCluster, web } from '../../support/kubeCluster';
import { partsFor } from '../../support/parts';

const named = { selector: '', first: null, namespace: 'default' };

describe('kubectl', () => {
  it('applies a file: it creates, changes nothing, or changes what differs', () => {
    const cluster = new KubeCluster();
    const apply = (...objects: object[]) => cluster.type({ do: 'apply', objects }).output;
    expect(apply(web(1))).toEqual(['deployment.apps/web created']);
    expect(apply(web(1))).toEqual(['deployment.apps/web unchanged']);
    expect(apply(web(2))).toEqual(['deployment.apps/web configured']);
    const [stored] = cluster.stored<Deployment>('/registry/deployments/');
    expect(stored?.spec.replicas).toBe(2);
  });

  it('tells of a file with broken parts what is wrong, and applies the others', () => {
    const cluster = new KubeCluster();
    const { output, failed } = cluster.type({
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

  it('labels and taints a node, and answers as kubectl 1.34.3 does', () => {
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
      const [verb = '', ...changes] = typed.split(' ');
      expect(cluster.type({ do: verb, node: 'node-a', changes }).output, typed).toEqual(output);
    }
  });

  it('returns from a deletion when the object is gone', () => {
    const cluster = new KubeCluster();
    cluster.type({ do: 'apply', objects: [web(1)] });
    const remove = { do: 'delete', object: 'deployment/web', ...named, gracePeriod: null };
    expect(cluster.type(remove).output).toEqual([
      'deployment.apps "web" deleted from default namespace',
    ]);
    expect(cluster.stored('/registry/deployments/')).toEqual([]);
    expect(cluster.type(remove)).toMatchObject({
      line: 'kubectl delete deployment web',
      output: ['Error from server (NotFound): deployments.apps "web" not found'],
      failed: true,
    });
    const widget = { ...remove, object: 'widget/x' };
    expect(cluster.type(widget).output).toEqual([
      'error: the server doesn\'t have a resource type "widget"',
    ]);
  });

  it('waits for a pod that still ends, and deletes only as many as it is told', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 0 } });
    const pod = (name: string) => ({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels: { app: 'web' } },
      // It is on a node that nobody runs: it ends when somebody says so.
      spec: { nodeName: 'ghost', containers: [{ name: 'web', image: 'nginx' }] },
    });
    cluster.type({ do: 'apply', objects: ['a', 'b', 'c'].map(pod) });
    const action = { do: 'delete', object: 'pod', ...named, selector: 'app=web', first: 2 };
    cluster.act({ ...action, gracePeriod: null });
    cluster.for(5);
    const waiting = cluster.commands.at(-1);
    expect(waiting).toMatchObject({
      line: 'kubectl delete $(kubectl get pod -l app=web -o name | head -2)',
      output: ['pod "a" deleted from default namespace', 'pod "b" deleted from default namespace'],
      endedAt: null,
    });
    for (const name of ['a', 'b'])
      cluster.ask('DELETE', `/api/v1/namespaces/default/pods/${name}`, { gracePeriodSeconds: 0 });
    cluster.for(1);
    expect(cluster.commands.at(-1)?.endedAt).not.toBeNull();
    expect(cluster.stored('/registry/pods/').map(({ metadata }) => metadata.name)).toEqual(['c']);
  });

  it('scales and cordons', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 0 } });
    cluster.type({ do: 'apply', objects: [web(1)] });
    cluster.create('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' } });
    const scale = { do: 'scale', object: 'deploy/web', ...named, replicas: 3 };
    expect(cluster.type(scale).output).toEqual(['deployment.apps/web scaled']);
    expect(cluster.stored<Deployment>('/registry/deployments/')[0]?.spec.replicas).toBe(3);
    expect(cluster.type({ ...scale, object: 'deploy/nope' }).output).toEqual([
      'error: no objects passed to scale deployments.apps "nope" not found',
    ]);
    const said = (verb: string) => cluster.type({ do: verb, node: 'n1' }).output;
    expect(['cordon', 'cordon', 'uncordon', 'uncordon'].flatMap(said)).toEqual([
      'node/n1 cordoned',
      'node/n1 already cordoned',
      'node/n1 uncordoned',
      'node/n1 already uncordoned',
    ]);
  });

  it('says when nobody listens, and applies the objects of a document once somebody does', () => {
    const cluster = new KubeCluster({ objects: [web(2)], ready: 4 });
    expect(cluster.commands).toMatchObject([
      { line: 'kubectl apply -f objects.yaml', output: ['deployment.apps/web created'] },
    ]);
    cluster.tell('apiserver/apiserver', { type: 'STOP' });
    expect(cluster.type({ do: 'cordon', node: 'node-a' }).output).toEqual([
      'The connection to the server apiserver:6443 was refused - did you specify the right host or port?',
    ]);
  });

  it('does what is offered for the objects in view', () => {
    const cluster = new KubeCluster({ cluster: { nodes: 1 }, objects: [web(1)] });
    const pods = () => cluster.stored<Pod>('/registry/pods/');
    const isReady = () => pods()[0]?.status.containerStatuses?.[0]?.ready === true;
    cluster.untilTrue(isReady);
    const offers = () => {
      const watched = { cluster: cluster.spec, parts: partsFor(cluster.spec), cuts: [] };
      const view = observe(cluster.world, cluster.world.at, () => undefined, watched);
      return new Map(offersOf(sceneOf(view)).map((offer) => [offer.id, offer.action]));
    };
    const names = [...offers().keys()];
    const [pod] = pods();
    const id = `pod/default/${pod?.metadata.name}`;
    expect(names).toEqual(
      expect.arrayContaining([`delete/${id}`, `stop/${id}`, 'grow/deployment/default/web']),
    );
    // The Deployment sets the size of its ReplicaSet again.
    expect(names.filter((name) => name.startsWith('grow/'))).toHaveLength(1);

    cluster.act(offers().get(`stop/${id}`) as Deed);
    cluster.untilTrue(() => pods()[0]?.status.containerStatuses?.[0]?.restartCount === 1);
    cluster.act(offers().get('grow/deployment/default/web') as Deed);
    cluster.untilTrue(() => pods().length === 2);
    cluster.act(offers().get('cordon/node/node-a') as Deed);
    cluster.untilTrue(() => offers().has('uncordon/node/node-a'));
  });
});
