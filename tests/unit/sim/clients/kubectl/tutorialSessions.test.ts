/** Sessions of the kind that the Kubernetes tutorials ask for, typed line by line. */

import { describe, expect, it } from 'vitest';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const base = new KubeCluster({
  cluster: { nodes: 2, etcd: { members: 1 }, storage: 'local' },
  ready: 4,
});

type Step = readonly [line: string, output?: string | RegExp];

/** A step without an output only has to succeed. */
function play(...steps: readonly Step[]): void {
  const cluster = base.fork();
  for (const [line, output] of steps) {
    const { stdout, stderr, exit } = runConsoleCommand(cluster, line);
    if (output === undefined) expect(exit, `${line}\n${stderr}`).toBe(0);
    else if (typeof output === 'string') expect(stdout + stderr, line).toBe(output);
    else expect(stdout + stderr, line).toMatch(output);
  }
}

const paste = (command: string, text: string): Step => [`${command} <<EOF\n${text}\nEOF`];
const create = (apiVersion: string, kind: string, name: string, spec: object) =>
  paste('kubectl apply -f -', JSON.stringify({ apiVersion, kind, metadata: { name }, spec }));

describe('a learner', () => {
  it('deploys, exposes and scales an app, and finds it by name', () => {
    play(
      ['kubectl create deployment echo --image=registry.k8s.io/serve_hostname --replicas=2'],
      ['kubectl expose deployment echo --type=NodePort --port=80 --target-port=9376; sleep 4'],
      ['export URL=$(minikube service echo --url)'],
      ['for i in $(seq 1 12); do curl $URL; done | sort -u | wc -l', '2\n'],
      [
        'kubectl run dns -i --rm --restart=Never --image=registry.k8s.io/busybox:1.27.2 -- nslookup echo.default',
        /Name: {6}echo.default\nAddress 1: [\d.]+ echo.default.svc.cluster.local\n/,
      ],
      ['cat /var/log/kube-proxy.log', /not simulated.*a node's files/],
    );
  });

  it('tests a Service from a node', () => {
    // The chain's name is that in the published output of a real node with such a Service.
    const chain = 'KUBE-SVC-HL5LMXD5JFHQZ6LN';
    const rules = 'minikube ssh -- sudo iptables-save | grep nginx-svc';
    play(
      ['kubectl create deployment nginx-svc --image=nginx --replicas=0'],
      ['kubectl expose deployment nginx-svc --type=NodePort --port=8080 --target-port=80'],
      [rules, /^-A KUBE-EXTERNAL-SERVICES .*\n-A KUBE-SERVICES .*has no endpoints.*REJECT.*\n$/],
      ['kubectl scale deployment nginx-svc --replicas=3; sleep 4'],
      [rules, new RegExp(`cluster IP" -m tcp --dport 8080 -j ${chain}\n`)],
      [
        `${rules} | grep -o 'probability [0-9.]*'`,
        'probability 0.33333333349\nprobability 0.50000000000\n',
      ],
      [`IP=$(kubectl get svc nginx-svc -o jsonpath='{.spec.clusterIP}')`],
      ['minikube ssh -n node-b "curl -s $IP:8080"', /Welcome to nginx/],
      ['minikube ssh -- curl nginx-svc.default.svc.cluster.local', /Could not resolve host/],
      [
        'minikube ssh -- nslookup nginx-svc.default.svc.cluster.local 10.96.0.10',
        /#53\n\nName:\tnginx-svc.default.svc.cluster.local\nAddress: 10\.96\./,
      ],
      ['minikube ssh', ''],
      ['hostname; exit', /^node-a\nlogout/],
      ['minikube ssh -n gone -- curl a', /no such node/],
    );
  });

  it('sees in minikube status what is stopped', () => {
    const cluster = base.fork();
    const run = (line: string) => runConsoleCommand(cluster, line);
    expect(run('minikube status')).toMatchObject({
      exit: 0,
      stdout: expect.stringMatching(/apiserver: Running/),
    });
    cluster.runAction({ do: 'crash', target: 'node-a', signal: 'TERM' });
    cluster.runAction({ do: 'kill', target: 'node-b' });
    const { stdout, exit } = run('minikube status');
    expect(stdout).toMatch(
      /host: Running\nkubelet: Stopped\n.*node-b\ntype: Worker\nhost: Stopped/s,
    );
    expect(exit).toBe(3);
    expect(run('minikube ssh -n node-b -- iptables-save').stderr).toMatch(/node-b is powered off/);
  });

  it('generates a ConfigMap from files, and uses it in a pod', () => {
    const container = { name: 'c', image: 'busybox', command: ['printenv', 'TEA'] };
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'till' },
      spec: {
        restartPolicy: 'Never',
        containers: [{ ...container, envFrom: [{ configMapRef: { name: 'prices' } }] }],
      },
    };
    play(
      ['mkdir -p shop/conf/ && ls', 'shop\n'],
      paste('cat > ./shop/conf/prices.env', 'TEA=3'),
      paste('cat > shop/pod.json', JSON.stringify(pod)),
      paste(
        'cat > shop/kustomization.yaml',
        'resources: [pod.json]\nconfigMapGenerator: [{ name: prices, envs: [conf/prices.env] }]',
      ),
      ['kubectl apply -k shop; sleep 4', /^configmap\/prices-\w{10} created\npod\/till created\n$/],
      ['kubectl logs till', '3\n'],
      ['kubectl get -k shop/ -o name', /^configmap\/prices-\w{10}\npod\/till\n$/],
      ['kubectl delete -k ./shop', /pod "till" deleted/],
      ['kubectl apply -k .', /unable to find one of 'kustomization.yaml'/],
      ['rm -r shop; ls', ''],
    );
  });

  it('manages files', () => {
    play(
      ['mkdir a/b', "mkdir: cannot create directory 'a/b': No such file or directory\n"],
      ['mkdir a; mkdir a', "mkdir: cannot create directory 'a': File exists\n"],
      ['echo 1 > x; touch x y; cp x a; mv y a/z; ls', 'a\nx\n'],
      ['ls a/; cat a/../a/x', 'x\nz\n1\n'],
      ['mv x ./x; cat x', "1\nmv: 'x' and './x' are the same file\n"],
      ['rm a', "rm: cannot remove 'a': Is a directory\n"],
      ['rm -f x gone; rm x', "rm: cannot remove 'x': No such file or directory\n"],
      ['rm -rf .', /refusing to remove/],
      ['cd a; ls', 'x\nz\n'],
      ['seq 5 -2 1', '5\n3\n1\n'],
    );
  });

  it('is told why a page that an init container downloads is not there', () => {
    const volumeMounts = [{ name: 'site', mountPath: '/usr/share/nginx/html' }];
    const common = { workingDir: '/usr/share/nginx/html', volumeMounts };
    const note =
      '# Orrery: example.org is outside the cluster, and the internet is not simulated\n';
    play(
      create('v1', 'Pod', 'site', {
        initContainers: [
          { name: 'a', image: 'busybox', command: ['wget', 'example.org'], ...common },
          { name: 'b', image: 'nginx', command: ['curl', '-O', 'example.org/b.txt'], ...common },
        ],
        containers: [{ name: 'web', image: 'nginx', volumeMounts }],
        volumes: [{ name: 'site', emptyDir: {} }],
      }),
      ['kubectl wait --for=condition=Ready pod/site'],
      ['kubectl exec site -c web -- curl -s localhost', note],
      ['kubectl exec site -c web -- curl -s localhost/b.txt', note],
    );
  });

  it('finds the data of a StatefulSet again after its pod is replaced', () => {
    const labels = { app: 'diary' };
    const volumeMounts = [{ name: 'd', mountPath: '/d' }];
    const resources = { requests: { storage: '1Gi' } };
    play(
      create('apps/v1', 'StatefulSet', 'diary', {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: { containers: [{ name: 'web', image: 'nginx', volumeMounts }] },
        },
        volumeClaimTemplates: [
          { metadata: { name: 'd' }, spec: { accessModes: ['ReadWriteOnce'], resources } },
        ],
      }),
      ['kubectl rollout status sts/diary'],
      [`kubectl exec diary-0 -- sh -c 'hostname > /d/owner'`],
      ['kubectl delete pod diary-0; sleep 4; kubectl exec diary-0 -- cat /d/owner', /\ndiary-0\n$/],
    );
  });
});
