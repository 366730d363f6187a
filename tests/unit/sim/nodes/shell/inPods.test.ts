/** The shell in a running cluster. */

import { expect, test } from 'vitest';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const cluster = new KubeCluster({ cluster: { nodes: 1 }, ready: 12 });
const run = (line: string) => runConsoleCommand(cluster, line);
run('kubectl run web-0 --image=busybox:1.28 -- sleep 999');
run('kubectl run web-1 --image=busybox -- sleep 999');
cluster.runFor(15);

test('a loop in the console runs a script in each pod', () => {
  const { stdout } = run('for i in 0 1; do kubectl exec "web-$i" -- sh -c hostname; done');
  expect(stdout).toBe('web-0\nweb-1\n');
});

test("nslookup is that of the image's version", () => {
  const lookUp = (pod: string) => run(`kubectl exec ${pod} -- nslookup kubernetes.default`).stdout;
  expect(lookUp('web-0')).toContain('Name:      kubernetes.default\nAddress 1: ');
  expect(lookUp('web-1')).toContain("** server can't find kubernetes.default: NXDOMAIN");
  expect(run('kubectl exec web-1 -- nslookup kubernetes.default.svc.cluster.local').exit).toBe(0);
});

test("text for /proc/1/fd/1 goes to the container's log", () => {
  const { stdout } = run(`kubectl exec web-0 -- sh -c 'echo a > /proc/1/fd/1; echo b'`);
  expect([stdout, run('kubectl logs web-0').stdout]).toEqual(['b\n', 'a\n']);
});
