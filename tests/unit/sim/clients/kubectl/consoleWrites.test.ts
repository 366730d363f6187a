/** Tests console write commands that the recordings do not cover. */

import { describe, expect, it } from 'vitest';
import discovery from '../../../../conformance/vectors/kubectl/discovery.json';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

const map = (name: string, a: string, more = '') =>
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}${more}}, data: {a: "${a}"}}\n`;

function createClusterWithConfigMap() {
  const cluster = new KubeCluster();
  const run = (line: string, files?: Record<string, string>) =>
    runConsoleCommand(cluster, `kubectl ${line}`, files);
  run('apply -f one.yaml', { 'one.yaml': map('one', '1'), 'next.yaml': map('one', '2') });
  return { run, data: () => run('get cm one -o jsonpath={.data}').stdout };
}

describe('edit', () => {
  it("sends only the user's changes and keeps concurrent writes", () => {
    const { run, data } = createClusterWithConfigMap();
    const opened = run('get cm one -o yaml').stdout;
    run(`patch cm one -p '{"data":{"b":"other"}}'`);
    expect(run('edit cm/one < e', { e: opened }).stderr).toBe('Edit cancelled, no changes made.\n');
    expect(run('edit cm/one < e', { e: opened.replace('a: "1"', 'c: mine') }).stdout).toBe(
      'configmap/one edited\n',
    );
    expect(data()).toBe('{"b":"other","c":"mine"}');
  });

  it('explains why an edit was not applied', () => {
    const { run, data } = createClusterWithConfigMap();
    const opened = run('get cm one -o yaml').stdout;
    const edited = (from: string, to: string) =>
      run('edit cm/one < e', { e: opened.replace(from, to) }).stderr;
    expect(edited('name: one', 'name: two')).toContain('kind and name was changed');
    expect(edited('a: "1"', 'a b: "1"')).toContain('configmaps "one" is invalid\n* data[a b]');
    expect(edited('a: "1"', 'a: b: c')).toContain('line 3: mapping values are not allowed');
    expect(data()).toBe('{"a":"1"}');
  });
});

it('writes nothing in a dry run or with an invalid flag', () => {
  const { run, data } = createClusterWithConfigMap();
  const lines = [
    'apply -f next.yaml',
    'replace -f next.yaml',
    'delete cm one',
    `patch cm one -p 'data: {a: "2"}'`,
    'create cm two',
  ];
  for (const line of lines) {
    expect(run(`${line} --dry-run=client`).exit, line).toBe(0);
    expect(run(`${line} --dry-run=server`).exit, line).toBe(0);
    // `apply` and `patch` write before they look at `-o`.
    if (!/^(apply|patch)/.test(line)) expect(run(`${line} -o table`).exit, line).toBe(1);
  }
  expect(run('apply -f next.yaml --server-side --dry-run=server').exit).toBe(0);
  expect(data()).toBe('{"a":"1"}');
  expect(run('get cm two').exit).toBe(1);
});

it('applies the documents that -l selects, in the namespace given by -n', () => {
  const { run } = createClusterWithConfigMap();
  const files = { 'two.yaml': `${map('x', '1', ', labels: {a: b}')}---\n${map('z', '1')}` };
  expect(run('apply -f two.yaml -l a=b -n kube-public', files).stdout).toBe(
    'configmap/x created\n',
  );
  expect(run('get cm x -n kube-public').exit).toBe(0);
});

it('does not show the values of a Secret in a diff', () => {
  const { run } = createClusterWithConfigMap();
  run('create secret generic s --from-literal=a=1');
  const s = '{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {a: "2"}}';
  expect(run('diff -f s', { s }).stdout).toContain("-  a: '*** (before)'\n+  a: '*** (after)'\n");
});

it('prints a message for a malformed document', () => {
  const { run } = createClusterWithConfigMap();
  const metadata = [
    '7',
    'null',
    '[]',
    '{name: [a]}',
    '{name: null}',
    '{name: "a/b"}',
    '{name: one, namespace: 7}',
    '{name: one, labels: x}',
    '{name: one, annotations: 7}',
    '{name: one, finalizers: 7}',
    '{name: one, ownerReferences: [null]}',
  ];
  for (const verb of [
    'apply -f',
    'apply --server-side -f',
    'create -f',
    'replace -f',
    'diff -f',
    'edit cm/one <',
    'delete -f',
  ])
    for (const badMetadata of metadata) {
      const result = run(`${verb} m`, {
        m: `{apiVersion: v1, kind: ConfigMap, metadata: ${badMetadata}}`,
      });
      expect(result.exit, `${verb} ${badMetadata}`).toBeDefined();
      expect(result.stdout + result.stderr, `${verb} ${badMetadata}`).not.toBe('');
    }
});

it('prints an error for a list with null or malformed items', () => {
  const { run } = createClusterWithConfigMap();
  const pod = (containers: string) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: ${containers}}}`;
  run('apply -f p', { p: pod('[{name: a, image: nginx}]') });
  for (const verb of ['apply -f', 'diff -f', 'edit pod/p <'])
    for (const containers of ['[null]', '[null, 7, {name: a}]', '[[]]'])
      expect(run(`${verb} p`, { p: pod(containers) }).stderr, `${verb} ${containers}`).not.toBe('');
});

it('warns when an object is stored but not acted on by the model', () => {
  const { stdout, stderr } = createClusterWithConfigMap().run(
    'create ingress web --rule=a.example/=web:80',
  );
  expect(stdout).toBe('ingress.networking.k8s.io/web created\n');
  expect(stderr).toMatch(/^Warning: Orrery: /);
});

it('explains the empty pod list in kube-system, and only there', () => {
  const { run } = createClusterWithConfigMap();
  expect(run('get po -n kube-system').stderr).toBe(
    'Warning: Orrery: etcd, kube-apiserver, kube-scheduler and kube-controller-manager are part of this cluster, but have no mirror pods here; DNS and kube-proxy also work without pods\nWarning: Orrery: kubectl logs -n kube-system NAME summarizes the decisions of kube-apiserver, kube-controller-manager, kube-scheduler, etcd-MEMBER\nNo resources found in kube-system namespace.\n',
  );
  for (const line of ['get po', 'get deploy -n kube-system'])
    expect(run(line).stderr).toMatch(/^No resources found/);
  run('run own --image=nginx -n kube-system');
  expect(run('get po -n kube-system').stderr).toBe('');
});

it('recognizes every resource type that the recorded server has', () => {
  const { run } = createClusterWithConfigMap();
  const table = discovery.steps.find((step) => step.run === 'kubectl api-resources')?.stdout ?? '';
  const rows = [...table.matchAll(/^([a-z]+) +(?:([a-z]+)\S* +)?(?:(\S+)\/)?v\d +\w+ +(\w+)$/gm)];
  expect(rows).toHaveLength(table.trim().split('\n').length - 1);
  const denied = rows
    // These resources can only be created, so there is nothing to get.
    .filter(([, resource = '']) => !/^bindings$|reviews$/.test(resource))
    .flatMap(([, resource, short, group, kind]) => [
      group ? `${resource}.${group}` : resource,
      short ?? kind,
    ])
    .filter((type) => run(`get ${type} none`).stderr.includes("doesn't have"));
  expect(denied).toEqual([]);
  for (const line of ['get cs', 'describe ComponentStatus'])
    expect(run(line).stderr).toContain('v1 ComponentStatus is deprecated');
  expect(run('get cs.apps').stderr).toContain(`doesn't have a resource type "cs"`);
});

describe('the shell', () => {
  it('distinguishes stderr redirection from an argument, and expands the last exit code', () => {
    const { run } = createClusterWithConfigMap();
    expect(run('get cm no 2>/dev/null; echo $? "$?" \'$?\' "a 2>b" 2 >f; cat f')).toEqual({
      stdout: '1 1 $? a 2>b 2\n',
      stderr: '',
      exit: 0,
    });
    expect(run('get cm no 2>&1 | grep -c NotFound')).toMatchObject({ stdout: '1\n', stderr: '' });
    expect(run('get cm no >/dev/null 2>&1')).toEqual({ stdout: '', stderr: '', exit: 1 });
    expect(run('get cm no 2>&1 >/dev/null').stdout).toContain('NotFound');
    expect(run('get cm no 2>log; cat log').stdout).toContain('NotFound');
    expect(run("get cm one | awk 'NR>1 {print $2, $1}'").stdout).toMatch(/^\d one\n$/);
    expect(run("get cm | awk '{system($2)}'").stderr).toContain('is not simulated');
    expect(run('get cm -o name | grep one | xargs kubectl delete').stdout).toMatch(/"one" deleted/);
  });
});
