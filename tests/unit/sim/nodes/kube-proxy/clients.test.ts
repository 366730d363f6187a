import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../../../src/sim/kube/api/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const createService = (name: string, spec: object) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec },
});
const objects = [
  webDeployment(1, 'nginx:1.27', { nodeName: 'node-b' }),
  createService('web', {
    type: 'LoadBalancer',
    ports: [{ port: 8000, targetPort: 80, nodePort: 30080 }],
  }),
  createService('local', {
    type: 'NodePort',
    externalTrafficPolicy: 'Local',
    ports: [{ port: 80, nodePort: 30081 }],
  }),
];
const base = new KubeCluster({ cluster: { nodes: 2, etcd: { members: 1 } }, objects, ready: 8 });
const WELCOME = /Welcome to nginx/;

function openConsole(cluster = base.fork()) {
  return (line: string) => {
    const { stdout, stderr, exit } = runConsoleCommand(cluster, line);
    return `${stdout}${stderr}exit ${exit}`;
  };
}

describe('requests from a pod', () => {
  it('reach the pod itself, a hostAlias and the API server, and find the name of an address', () => {
    const run = openConsole();
    const overrides = { spec: { hostAliases: [{ ip: '10.244.2.2', hostnames: ['shop'] }] } };
    run(
      `kubectl run b --image=busybox:1.28 --overrides='${JSON.stringify(overrides)}' -- sleep 99; sleep 4`,
    );
    expect(run('kubectl exec deploy/web -- curl -s localhost')).toMatch(WELCOME);
    expect(run('kubectl exec b -- wget -qO- shop')).toMatch(WELCOME);
    expect(run('kubectl exec b -- wget -qO- localhost')).toMatch(/Connection refused/);
    expect(run('kubectl exec b -- wget -qO- https://kubernetes.default/version')).toMatch(
      /"major"/,
    );
    expect(run('kubectl exec b -- nslookup 10.96.0.1')).toMatch(
      /10.96.0.1 kubernetes.default.svc.cluster.local\n/,
    );
  });

  it('let an init container wait until a Service exists', () => {
    const cluster = base.fork();
    const command = ['sh', '-c', 'until nslookup orders; do sleep 2; done; wget -qO- web:8000'];
    cluster.create('/api/v1/namespaces/default/pods', {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'waits' },
      spec: {
        initContainers: [{ name: 'wait', image: 'busybox:1.28', command }],
        containers: [{ name: 'web', image: 'nginx:1.27' }],
      },
    });
    const getPhase = () => cluster.listStored<Pod>('/registry/pods/default/waits')[0]?.status.phase;
    cluster.runFor(10);
    expect(getPhase()).toBe('Pending');
    cluster.create('/api/v1/namespaces/default/services', createService('orders', {}));
    cluster.runFor(8);
    expect(getPhase()).toBe('Running');
    const ended = cluster.events
      .flatMap(({ notes }) => notes)
      .filter(({ reason }) => reason === 'requestEnded');
    expect(ended).toMatchObject([
      { data: { client: 'default/waits', service: 'default/web', result: { status: 200 } } },
    ]);
  });
});

describe('requests from the console', () => {
  it('reach a node port on any node, until the Service is deleted', () => {
    const run = openConsole();
    expect(run('curl "http://$(minikube ip):30080"')).toMatch(WELCOME);
    expect(run('minikube service web --url')).toBe('http://10.0.0.11:30080\nexit 0');
    run('kubectl delete service web');
    expect(run('curl 10.0.0.11:30080')).toMatch(/^curl: \(7\) .*\nexit 7$/);
  });

  it('reach a Local node port only on a node with an endpoint', () => {
    const run = openConsole();
    expect(run('curl -m 1 10.0.0.11:30081')).toMatch(/exit 28$/);
    expect(run('curl -m 1 10.0.0.12:30081')).toMatch(WELCOME);
  });

  it("reach a cloud's load balancer", () => {
    const cluster = new KubeCluster({
      cluster: { nodes: 2, etcd: { members: 1 }, cloud: {} },
      objects,
      ready: 40,
    });
    const address = "$(kubectl get svc web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')";
    expect(openConsole(cluster)(`curl ${address}:8000`)).toMatch(WELCOME);
  });

  it('go through a port forward, which ends with its pod', () => {
    const run = openConsole();
    expect(run('kubectl port-forward svc/web 80')).toMatch(/does not have a service port 80/);
    expect(run('kubectl port-forward svc/web 9000:8000 &')).toMatch(/127.0.0.1:9000 -> 80\n/);
    expect(run('curl localhost:9000')).toMatch(WELCOME);
    run('kubectl delete pod -l app=web; sleep 5');
    expect(run('curl localhost:9000')).toMatch(/^error: lost connection to pod\n/);
  });

  it('go through kubectl proxy to the API and to pods', () => {
    const run = openConsole();
    const url = 'localhost:8001/api/v1/namespaces/default';
    expect(run(`curl ${url}`)).toMatch(/exit 7$/);
    run("kubectl proxy; POD=$(kubectl get pods -o jsonpath='{.items[0].metadata.name}')");
    expect(run(`curl ${url}`)).toMatch(/"kind": "Namespace"/);
    expect(run(`curl ${url}/pods/$POD:80/proxy/`)).toMatch(WELCOME);
    expect(run(`curl ${url}/services/web:8000/proxy/`)).toMatch(WELCOME);
    expect(run(`curl ${url}/pods/$POD:81/proxy/`)).toMatch(/:81: connect: connection refused/);
    expect(run(`pkill kubectl; curl ${url}`)).toMatch(/exit 7$/);
  });

  it.each([
    ['curl web:8000', /has no DNS.*kubectl run/],
    ['curl 10.244.2.2', /outside the cluster.*port-forward/],
    ['curl https://example.com', /the internet is not simulated/],
    ['wget -qO- 203.0.114.1', /the internet is not simulated/],
    ['minikube tunnel', /not simulated; try minikube service/],
    ['iptables-save', /not simulated.*endpointslices/],
  ])('say what to type instead of %s', (line, expected) => {
    expect(openConsole()(line)).toMatch(expected);
  });
});
