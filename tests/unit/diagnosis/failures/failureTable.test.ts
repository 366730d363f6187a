/**
 * The failure table's cells. The expected rows follow these rules:
 *
 * - Without the API server or its storage, running pods and Services go on, and nothing can be
 *   changed. https://kubernetes.io/docs/tasks/debug/debug-cluster/#cluster-failure-modes
 * - Nothing can be changed without a majority of etcd, and two members tolerate no failure.
 *   https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
 *   https://etcd.io/docs/v3.6/faq/
 * - The kubelet restarts a container on its node. That it needs no API server for this is inferred.
 *   https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#restart-policy
 * - The scheduler places each pod that names no node, and the controller manager creates a
 *   Deployment's pods. https://kubernetes.io/docs/concepts/architecture/#kube-scheduler
 *   https://kubernetes.io/docs/concepts/architecture/controller/#running-controllers
 * - The controller manager taints a lost node, whose pods stay for another 300 s.
 *   https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
 * - The cloud controller manager sets up load balancers.
 *   https://kubernetes.io/docs/concepts/architecture/cloud-controller/#service-controller
 * - One scheduler and one of each manager work, and a standby waits for their 15 s Lease.
 *   https://kubernetes.io/docs/concepts/architecture/leases/#leader-election
 *   https://kubernetes.io/docs/reference/command-line-tools-reference/kube-scheduler/
 *   https://kubernetes.io/docs/tasks/administer-cluster/running-cloud-controller/#requirements
 * - API servers share a load balancer, which checks their TCP port.
 *   https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/
 *
 * In the playground, an API server uses only its own machine's etcd member. If that member stops,
 * the port stays open, so the server's clients wait until its liveness probe restarts it.
 *
 * Three rows were tried on etcd 3.4.16, and on kube-apiserver, kube-controller-manager,
 * kube-scheduler and kubectl 1.34.3, all from conda-forge. They ran on the loopback address of one
 * busy machine with two AMD EPYC cores. The API server listed every etcd member. A Node object was
 * created by hand, with `--node-monitor-grace-period=2h` in place of heartbeats.
 *
 * As in the table, the active instance got `SIGKILL`, and the checks began 2 s later: `kubectl
 * apply` of a ConfigMap, `kubectl run` and `kubectl scale`. Without a kubelet, a pod counted as
 * started once it was bound. A pod that was not there or not bound after 40 s counted as no.
 *
 * For each component that was down, the answers say whether kubectl can write, a bare pod is bound,
 * and scaling adds a bound pod. Times count from the start of the check. The machine's load is part
 * of them: a command that needed no takeover took up to 3 s.
 *
 * - Nothing (1 run): yes; yes; yes. Orrery takes 1 to 2 s.
 * - The only etcd member (1 run): no; no; no.
 * - The only API server (1 run): no; no; no.
 * - The only scheduler (1 run): yes; no; no: created, but not bound.
 * - The only controller manager (1 run): yes; yes; no: not created.
 * - One of two etcd members (1 run): no; no; no.
 * - One of three etcd members (3 runs): yes, in 3 to 6 s; yes, in 5 to 9 s; yes, in 6 to 9 s.
 *   Orrery takes 1 to 2 s.
 * - One of two schedulers (5 runs): yes; yes, in 16 to 18 s; yes. Orrery takes 18 s.
 * - One of two controller managers (5 runs): yes; yes; yes, created in 17 to 20 s. Orrery takes
 *   18 s.
 *
 * The errors compare as follows, with Orrery set to 1.34.3:
 *
 * - API server, `get`, `run`, `get --raw` of `/readyz` and `/livez/ping`: `The connection to the
 *   server … was refused`. Orrery: The same.
 * - API server, `apply`: `error validating data: failed to download openapi: … connection refused`.
 *   Orrery: `The connection to the server … was refused`.
 * - API server, `scale`: `no objects passed to scale Get "…": … connection refused`. Orrery: `The
 *   connection to the server … was refused`.
 * - etcd's majority, `get --raw /livez/ping`: `ok`. Orrery: The same.
 * - etcd's majority, `get --raw /readyz`: `InternalError` after 2 s, with `[-]etcd-readiness
 *   failed`, and soon also `[-]etcd failed`. Orrery: The same, always with both lines.
 * - etcd's majority, `get`, and the first read of `apply` and `scale`: After 60 s, `stream error: …
 *   INTERNAL_ERROR; received from peer`. Orrery: After 60 s, `Timeout: request did not complete
 *   within the allotted timeout`.
 * - The only etcd member, `create`, `run`: After 35 s, `Timeout: request did not complete within
 *   requested timeout - context deadline exceeded`. Orrery: Immediately, `rpc error: code =
 *   Unavailable … connection refused`.
 * - One of two etcd members, `create`, `run`: After 8 s, `rpc error: code = Unknown desc = context
 *   deadline exceeded`. Orrery: After 34 s, `Timeout: request did not complete within requested
 *   timeout …`.
 *
 * Not measured are the other four rows, which need a kubelet, kube-proxy or a cloud, and the column
 * of cloud-controller-manager. Neither are several API servers behind a load balancer, three
 * schedulers or managers, control plane machines, or a newer etcd.
 */

import { describe, expect, test } from 'vitest';
import { listStored } from '../../../../src/diagnosis/clusterStatus';
import { listCellActions } from '../../../../src/diagnosis/failures/cellActions';
import { CHECKS, COLUMNS } from '../../../../src/diagnosis/failures/types';
import { mapNarrator } from '../../../../src/explain/captions/map/narrator';
import { createHistory } from '../../../../src/player/history';
import { listCaptions, runTouches } from '../../../support/captions';
import { createTable, readRow, readTable } from '../../../support/failureTable';

const typed = (command) => ({ do: 'kubectl', command: `kubectl ${command}` });
const openShop = (count, actions = []) =>
  createTable(runTouches('try-cluster', actions, 40), count);

// nothing, etcd, API server, scheduler, controller manager, cloud controller manager
const SHOP = {
  1: {
    users: 'yes yes yes yes yes yes',
    restart: 'yes yes yes yes yes yes',
    write: 'yes no no yes yes yes',
    'new-pod': 'yes no no no yes yes',
    scale: 'yes no no no no yes',
    'lost-node': 'yes no no no no yes',
    'public-ip': 'yes no no yes yes no',
  },
  2: {
    users: 'yes yes yes yes yes yes',
    restart: 'yes yes yes yes yes yes',
    write: 'yes no yes yes yes yes',
    'new-pod': 'yes no yes late yes yes',
    scale: 'yes no yes late late yes',
    'lost-node': 'yes no yes yes late yes',
    'public-ip': 'yes no yes yes yes late',
  },
  3: {
    users: 'yes yes yes yes yes yes',
    restart: 'yes yes yes yes yes yes',
    write: 'yes yes yes yes yes yes',
    'new-pod': 'yes yes yes late yes yes',
    scale: 'yes yes yes late late yes',
    'lost-node': 'yes yes yes yes late yes',
    'public-ip': 'yes yes yes yes yes late',
  },
};

describe('the shop', () => {
  test.each([2, 3])('with %i instances of each component', async (count) => {
    expect(await readTable((await openShop(count)).table)).toEqual(SHOP[count]);
  });

  test('with one instance, as search tells it', async () => {
    const rows = await readTable((await openShop(1)).table);
    const answers = COLUMNS.map((column, i) => [
      column,
      Object.fromEntries(CHECKS.map((check) => [check, rows[check].split(' ')[i] === 'yes'])),
    ]);

    expect(rows).toEqual(SHOP[1]);
    await expect(
      `${JSON.stringify(Object.fromEntries(answers.slice(1)), null, 2)}\n`,
    ).toMatchFileSnapshot('../../../../src/content/failureAnswers.json');
  });

  test('a standby takes over when the 15 s Lease has run out, as in the run that is played', async () => {
    const { input, table } = await openShop(3);
    const cell = { column: 'scheduler', check: 'new-pod' };
    const { seconds } = await table.getResult(cell);
    const actions = listCellActions(table.plan, cell);
    const played = await createHistory({ ...input, actions, until: 90e6 });
    played.complete();
    const getPhase = (second) =>
      listStored(
        played.worldAt(played.getEventCountAt(table.plan.checkAt + second * 1e6)),
        'pods',
      ).find(({ metadata }) => metadata.name === 'solo').status.phase;

    expect(seconds).toBeGreaterThanOrEqual(11);
    expect(seconds).toBeLessThanOrEqual(21);
    expect([getPhase(seconds - 1), getPhase(seconds + 2)]).toEqual(['Pending', 'Running']);
  });
});

describe('the copy of a cluster', () => {
  test('has the user’s objects and nodes, but not their outage or what failed in it', async () => {
    const { table } = await openShop(1, [
      [23, typed('scale deploy/shop --replicas=2')],
      [25, typed('run solo --image=nginx')],
      [28, { do: 'crash', target: 'apiserver' }],
      [30, typed('scale deploy/shop --replicas=7')],
    ]);

    expect(table.plan.checks.scale.actions[0].replicas).toBe(3);
    expect(table.plan.checks['new-pod'].subject).toBe('solo-2');
    expect(await readRow(table, 'new-pod')).toBe(SHOP[1]['new-pod']);
  });

  test('scales the workload that users call', async () => {
    const { table } = await openShop(1, [[23, typed('create deployment archive --image=nginx')]]);

    expect(table.plan.checks.scale.subject).toBe('shop');
  });

  test('blames no outage for what also fails with nothing down', async () => {
    const { table } = await openShop(1, [[23, typed('create quota q --hard=pods=3')]]);

    expect(await readRow(table, 'scale')).toBe('no anyway anyway anyway anyway anyway');
  });

  test('fails its users while a node is off that is still in the endpoints', async () => {
    const { table } = await openShop(1, [[39, { do: 'crash', target: 'node-a' }]]);

    expect(await readRow(table, 'users', ['nothing', 'etcd'])).toBe('no anyway');
  });

  test('says what a row lacks', async () => {
    const { table } = await createTable(runTouches('two-nodes', [], 20), 1);

    expect(table.plan.checks).toMatchObject({
      users: { missing: 'service' },
      restart: { missing: 'pod' },
      scale: { missing: 'workload' },
      'lost-node': { missing: 'deployment' },
      'public-ip': { missing: 'cloud' },
    });
    expect(await readRow(table, 'write')).toBe('yes no no yes yes -');
  });
});

describe('three control plane machines', () => {
  const own = () =>
    runTouches(
      'playground',
      [
        [12, typed('create deployment web --image=nginx --replicas=2')],
        [14, typed('expose deployment web --port=80')],
      ],
      20,
    );

  test.each([
    // The controller manager and the scheduler use their own machine's API server and etcd member.
    [1, 'yes late yes late late yes', 'yes late yes yes yes late'],
    [2, 'yes no late late late yes', 'yes no yes yes yes late'],
    [3, 'yes no no no no yes', 'yes no no yes yes no'],
  ])('with %i instances stopped', async (count, scale, publicIp) => {
    const { table } = await createTable(own(), count);

    expect(await readTable(table, ['scale', 'public-ip'])).toEqual({
      scale,
      'public-ip': publicIp,
    });
  });

  test('name a stopped etcd member by its pod, and not by its machine', () => {
    const history = runTouches('playground', [[12, { do: 'crash', target: 'e2' }]], 13);

    expect(listCaptions(mapNarrator, history).map(({ sentence }) => sentence?.en)).toContain(
      'You switched off etcd-cp-2.',
    );
  });

  test('send users to a Service that has none', async () => {
    const { table } = await createTable(own(), 3);

    expect(await readRow(table, 'users', ['nothing', 'etcd'])).toBe('yes yes');
  });
});
