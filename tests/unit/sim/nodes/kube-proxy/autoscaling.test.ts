import { expect, it } from 'vitest';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const GENERATOR =
  'kubectl run -i --tty load-generator --rm --image=busybox:1.28 --restart=Never -- /bin/sh -c "while sleep 0.01; do wget -q -O- http://php-apache; done"';

it("follows the autoscaler's walkthrough of kubernetes.io in one terminal", () => {
  const cluster = new KubeCluster({ cluster: { nodes: 2, metrics: true, etcd: { members: 1 } } });
  const run = (line: string, seconds?: number) =>
    runConsoleCommand(cluster, line, undefined, seconds).stdout;
  const readOutput = (index: number) =>
    (cluster.commands[index]?.said ?? []).map(({ text }) => text).join('');
  const readReplicas = () => run('kubectl get deployment php-apache -o jsonpath={.spec.replicas}');

  run('kubectl apply -f https://k8s.io/examples/application/php-apache.yaml');
  run('kubectl autoscale deployment php-apache --cpu=50% --min=1 --max=10');
  cluster.runFor(35);
  expect(run(GENERATOR, 5)).toContain('OK!OK!');
  run('kubectl get hpa php-apache --watch', 1);
  cluster.runFor(100);
  // The first sample may cover only the start of the load. The limit allows 250%.
  expect(readOutput(3)).toMatch(/cpu: 0%\/50%.*cpu: [12]\d\d%\/50%/s);
  expect(readReplicas()).toBe('7');

  cluster.runAction({ do: 'interrupt' });
  cluster.runFor(1);
  expect(cluster.commands.slice(2, 4).map(({ exit }) => exit)).toEqual([undefined, 130]);
  cluster.runAction({ do: 'interrupt' });
  cluster.runFor(60);
  expect(readOutput(2)).toContain('pod "load-generator" deleted');
  expect(run('kubectl get hpa')).toMatch(/cpu: 0%\/50% +1 +10 +7 /);
  cluster.runFor(300);
  expect(readReplicas()).toBe('1');
});
