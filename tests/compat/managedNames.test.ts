import { expect, test } from 'vitest';
import { loadScenario, runScenario } from '../../src';
import { resolveManagedId } from '../../src/sim/machines/os/managedNames';
import { compileControlPlaneSpec } from '../../src/sim/machines/os/schema';

test.each([
  ['etcd/e2', 'etcd/cp-2'],
  ['scheduler/scheduler', 'scheduler/kube-scheduler-cp-1'],
  ['namespace/scheduler', 'namespace/scheduler'],
])('a link that selects %s selects %s', (id, resolved) => {
  const spec = compileControlPlaneSpec(
    {
      name: 'cp-1',
      nodes: 3,
      etcd: 'stacked',
      age: '0d',
      empty: false,
      bare: false,
      practice: false,
      memory: '4Gi',
      spares: [],
      zones: [],
    },
    [],
    [],
  );
  expect(resolveManagedId(id, spec)).toBe(resolved);
});

test("scripts that name the managed playground's processes keep their effect", async () => {
  const run = await runScenario(await loadScenario('playground'), { until: 6 });
  const targets = ['scheduler', 'controller-manager', 'cloud-controller-manager', 'e2'];
  for (const target of targets) await run.act({ do: 'crash', target });
  await run.advance(4);
  await run.kubectl('kubectl run web --image=nginx');
  await run.advance(20);
  expect(run.getObjects({ kind: 'Pod', name: 'web' })).toMatchObject([
    { status: { phase: 'Pending' } },
  ]);
  expect(run.getValue('etcd.members.e2.status')).toBe('stopped');

  for (const target of targets) await run.act({ do: 'restart', target });
  await run.advance(25);
  expect(run.getObjects({ kind: 'Pod', name: 'web' })).toMatchObject([
    { status: { phase: 'Running' } },
  ]);
  await run.act({ do: 'etcdctl', client: 'you', member: 'e3', command: 'put a b' });
  await run.advance(1);
  expect(await run.kubectl('etcdctl --endpoints=e2 get a')).toHaveProperty('stdout', 'a\nb\n');

  await run.act({ do: 'isolate', target: 'e1' });
  await run.act({ do: 'crash', target: 'apiserver' });
  await run.advance(5);
  expect(run.getValue('etcd.members.e1.lead')).toBe('');
  expect(await run.kubectl('kubectl get pods')).toHaveProperty('exitCode', 1);
});
