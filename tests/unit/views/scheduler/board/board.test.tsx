import fc from 'fast-check';
import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { formatResourceAmount } from '../../../../../src/explain/refusalTexts';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import {
  buildMatrixView,
  getFilterOutcome,
  getPackedItem,
  type PackedList,
} from '../../../../../src/sim/cluster/inspection/scheduler/matrixView';
import {
  buildProfilesView,
  buildTopologyView,
  type SchedulingInput,
} from '../../../../../src/sim/cluster/inspection/scheduler/nodeViews';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../../../../src/sim/cluster/inspection/scheduler/review';
import { findFeasibleNodes } from '../../../../../src/sim/control-plane/scheduler/framework/algorithm';
import { buildProfile } from '../../../../../src/sim/control-plane/scheduler/framework/profile';
import { applyProfileChanges } from '../../../../../src/sim/control-plane/scheduler/profileConfig';
import type { SchedulingReview } from '../../../../../src/sim/control-plane/scheduler/types';
import { toMilliValue, toWholeUnits } from '../../../../../src/sim/kube/api/quantity';
import type { KubeObject, Pod } from '../../../../../src/sim/kube/api/types';
import { describeCell } from '../../../../../src/views/scheduler/board/describeMatrix';
import {
  FailedMessage,
  useMessageHighlight,
} from '../../../../../src/views/scheduler/board/FailedMessage';
import { Matrix } from '../../../../../src/views/scheduler/board/Matrix';
import { QueueStrip } from '../../../../../src/views/scheduler/board/QueueStrip';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';
import { BOARD_SCENARIO, createBoardPod } from '../../../../support/boardScenario';
import { schedulerWorlds, ZONE } from '../../../../support/schedulerWorlds';

// @vitest-environment happy-dom

const release = { minor: 34, patch: 3, featureGates: {} };
const profile = buildProfile(release);
const scheduler = {
  release,
  configuration: { profiles: [{}] },
} as unknown as SchedulingInput['scheduler'];

const toArray = <T,>(shelf: PackedList<T> | undefined) =>
  shelf === undefined
    ? expect.fail('no answer')
    : [...shelf.ends.keys()].map((i) => getPackedItem(shelf, i) as T);
const createCase = (pod: object, objects: readonly object[]): SchedulingInput => ({
  scheduler,
  pod: pod as Pod,
  snapshot: buildSnapshotFromObjects(objects as KubeObject[]),
  currentNode: '',
});
/** Every third node is cordoned. */
const createNodes = (count: number) =>
  Array.from({ length: count }, (_, i) => ({
    kind: 'Node',
    metadata: { name: `n${1000 + i}` },
    spec: { unschedulable: i % 3 === 2 },
    status: { allocatable: { cpu: '4', memory: '8Gi', pods: '110' } },
  }));

async function loadPlayer(document: object) {
  const read = readDocument(document);
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const player = new InProcessPlayer();
  await player.load({ scenario: read.scenario, seed: 1, actions: [] });
  const boardAt = async (seconds: number, pod = '') => {
    await player.seek({ at: seconds * 1e6 });
    return player.query('schedulingBoard', { pod, search: '' });
  };
  return { player, boardAt };
}

function mount(drawing: ReactNode): HTMLElement {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const box = document.createElement('div');
  const root = createRoot(box);
  act(() => root.render(drawing));
  onTestFinished(() => {
    act(() => root.unmount());
    vi.unstubAllGlobals();
  });
  return box;
}

function pressControlEnd(on: Element | null): void {
  act(
    () =>
      void on?.dispatchEvent(
        new KeyboardEvent('keydown', { key: 'End', ctrlKey: true, bubbles: true }),
      ),
  );
}

test('an amount is printed exactly', () => {
  const amounts = fc.tuple(fc.nat(5_000), fc.constantFrom(1, 1e3, 1e6, 2 ** 20, 2 ** 30));
  fc.assert(
    fc.property(amounts, ([count, unit]) => {
      expect(toWholeUnits(formatResourceAmount('memory', count * unit))).toBe(count * unit);
      expect(toMilliValue(formatResourceAmount('cpu', count))).toBe(count);
    }),
  );
});

describe('in random worlds', () => {
  const cases = schedulerWorlds.map(({ nodes, pods: [pod = {}, ...others] }) =>
    createCase(pod, [
      ...nodes,
      ...others.map((item, i) => ({
        ...item,
        spec: { ...item.spec, nodeName: `n${i % nodes.length}` },
      })),
    ]),
  );

  test("solid crosses are exactly the scheduler's filter failures, and every cell has an explanation", () => {
    fc.assert(
      fc.property(cases, ({ pod, snapshot }) => {
        const matrix = buildMatrixView(reviewScheduling(profile, pod, snapshot));
        const cells = toArray(matrix.rows).flatMap((row) =>
          matrix.filters.map(({ plugin }, at) => ({ row, plugin, at })),
        );
        const crosses = cells.filter(
          ({ row, at }) => getFilterOutcome(matrix, row, at) === 'refused',
        );
        const { refusals } = findFeasibleNodes(profile, pod, snapshot);
        expect(crosses.map(({ row, plugin }) => row.name + plugin).sort()).toEqual(
          refusals.map(({ node, plugin }) => node + plugin).sort(),
        );
        for (const lang of ['en', 'ko'] as const) {
          const said = cells.map(({ row, at }) => describeCell({ matrix, row, lang }, at));
          expect(said.join('\n')).not.toMatch(/undefined|NaN|node\(s\)|^$/m);
        }
      }),
    );
  });

  test('a zone exceeds the skew line exactly when the filter rejects its nodes', () => {
    fc.assert(
      fc.property(cases, fc.integer({ min: 1, max: 3 }), (found, minDomains) => {
        const labelSelector = { matchLabels: { app: 'web' } };
        const rule = {
          topologyKey: ZONE,
          maxSkew: 1,
          minDomains,
          whenUnsatisfiable: 'DoNotSchedule',
          labelSelector,
        } as const;
        const pod = {
          ...found.pod,
          spec: { ...found.pod.spec, topologySpreadConstraints: [rule] },
        };
        let skew: number | null = null;
        for (const item of toArray(
          buildTopologyView({ ...found, pod }, { constraint: 0, toggled: [] }).branches,
        ))
          if (item.key === ZONE) skew = item.skew;
          else if (skew !== null)
            expect(item.refusals.some(({ plugin }) => plugin === 'PodTopologySpread')).toBe(
              skew > 1,
            );
      }),
    );
  });
});

describe('in a run', () => {
  const run = loadPlayer(BOARD_SCENARIO);
  const pod = 'default/checkout-2';

  test('the queue shows which pod waits for which event', async () => {
    const { boardAt } = await run;
    expect((await boardAt(0)).pod).toBeNull();
    const { queues, unowned, pod: shown } = await boardAt(6);
    expect(shown?.metadata.name).toBe('checkout-2');
    expect(unowned.first).toEqual([{ key: 'default/mailer', schedulerName: 'typo' }]);
    const { gated, unschedulable } = queues[0]?.lanes ?? expect.fail('no queue');
    expect(gated.first.map(({ eventsToRegister }) => eventsToRegister)).toEqual([
      { TargetPod: ['UpdatePodSchedulingGatesEliminated'] },
    ]);
    expect(unschedulable.first[0]?.eventsToRegister.TargetPod).toContain('UpdatePodToleration');
    expect(unschedulable.first[0]?.until).toBeGreaterThan(305e6);
  });

  test('an attempt is compared with the one before', async () => {
    const { boardAt, player } = await run;
    const [before, event] = (await boardAt(8, pod)).attempts.map((item) => item.event);
    const matrix = await player.query('schedulingMatrix', { pod, event, before });
    expect(matrix).toMatchObject({ node: 'node-a3', changes: { came: 0, went: 0, turned: 2 } });
    expect(toArray(matrix?.rows)[0]).toMatchObject({
      name: 'node-a3',
      changed: ['TaintToleration'],
    });
  });

  test('a pod that is being bound is in flight, not in the active queue', async () => {
    const { boardAt, player } = await run;
    await player.seek({ eventCount: Number((await boardAt(8, pod)).attempts[1]?.event) + 1 });
    const { queues } = await player.query('schedulingBoard', { pod, search: '' });
    expect(queues[0]?.lanes).toMatchObject({
      inFlight: { first: [{ key: pod }] },
      active: { count: 0 },
    });
  });

  test('a scoring rule can be tried before any scheduler has it, and one that fails reports its error', async () => {
    const { boardAt, player } = await run;
    await boardAt(8);
    const tryExpression = async (expression: string) =>
      (await player.query('schedulingTrial', {
        pod: 'default/mailer',
        profile: applyProfileChanges({}, { expression, weights: { Expression: 9 } }),
      })) ?? expect.fail('no matrix');
    const last = toArray((await tryExpression('0')).rows).findLast(
      ({ score }) => score !== null,
    )?.name;
    expect((await tryExpression(`node.name == '${last}' ? 100 : 0`)).tied).toEqual([last]);
    const failed = await tryExpression("node.labels.power == 'green' ? 100 : 0");
    expect(failed.error).toContain('power');
  });

  test('a bound pod that is checked again does not count against its own node', async () => {
    const { boardAt, player } = await run;
    await boardAt(8);
    const rows = toArray((await player.query('schedulingMatrix', { pod }))?.rows);
    expect(rows.find(({ name }) => name === 'node-a3')?.refusals).toEqual([]);
  });

  test('a backoff counts down, and a new pod of the same name inherits no attempts', async () => {
    const web = { do: 'apply', objects: [createBoardPod('web', '1', '1Gi')] };
    const { boardAt } = await loadPlayer({
      ...BOARD_SCENARIO,
      cluster: { nodes: 1 },
      featureGates: { SchedulerPopFromBackoffQ: false },
      objects: [],
      timeline: [
        { at: '4s', do: 'cordon', node: 'node-a' },
        { at: '5s', ...web },
        { at: '5.2s', do: 'uncordon', node: 'node-a' },
        { at: '8s', do: 'delete', object: 'pod/web', gracePeriod: 0 },
        { at: '8.5s', ...web },
      ],
    });
    const box = mount(
      <QueueStrip board={await boardAt(5.7)} now={5.7e6} lang="en" onChoose={() => {}} />,
    );
    expect(box.querySelector('[data-queue=backoff]')?.textContent).toMatch(
      /web1\.3 s of 2\.0 s left/,
    );
    // The backoff ends at the next whole second, and the pod is tried then.
    expect((await boardAt(7.9)).attempts[1]?.at).toBeCloseTo(7e6, -4);
    expect((await boardAt(9)).attempts).toHaveLength(1);
  });
});

test('two scoring strategies choose different nodes', () => {
  const found = createCase(createBoardPod('web', '1', '2Gi'), [
    ...createNodes(2),
    createBoardPod('db', '2', '4Gi', { nodeName: 'n1000' }),
  ]);
  expect(buildProfilesView(found, [], []).sides).toMatchObject([
    { name: 'default-scheduler, LeastAllocated', tied: ['n1001'] },
    { name: 'default-scheduler, MostAllocated', tied: ['n1000'] },
  ]);
});

function MessageAndMatrix({ review }: { readonly review: SchedulingReview }) {
  const link = useMessageHighlight(review.messageParts);
  return (
    <>
      <FailedMessage messageParts={review.messageParts} highlight={link} />
      <Matrix review={review} highlight={link} lang="en" />
    </>
  );
}

test('the best nodes have the usual lines of points, and a picked score shows its operands', () => {
  const { pod, snapshot } = createCase(createBoardPod('web', '1', '2Gi'), [
    ...createNodes(2),
    createBoardPod('db', '2', '4Gi', { nodeName: 'n1000' }),
  ]);
  const box = mount(<MessageAndMatrix review={reviewScheduling(profile, pod, snapshot)} />);
  const said = (selector: string) =>
    [...box.querySelectorAll(selector)].map((item) => item.textContent.trim());
  expect(said('.ng-row svg')).toEqual(['fits · score 475', 'fits · score 425']);
  expect(said('.ng-points b')).toEqual(['n1001', 'n1000']);
  expect(said('.ng-points svg').join('|')).toMatch(
    /^Resources.*75\|Sum.*75 \+ 400\|Resources.*25\|Sum.*25 \+ 400$/,
  );
  pressControlEnd(box.querySelector('[role=grid]'));
  expect(said('.ng-formulas small')).toContain(
    'LeastAllocated: mean(cpu 1 − 3/4 → 25, memory 1 − 6Gi/8Gi → 25)',
  );
});

describe('among 600 nodes', () => {
  const found = createCase(createBoardPod('web', '1', '1Gi'), createNodes(600));

  test('the keyboard reaches the last node, which was not evaluated', () => {
    const box = mount(
      <MessageAndMatrix review={reviewScheduling(profile, found.pod, found.snapshot)} />,
    );
    pressControlEnd(box.querySelector('[role=grid]'));
    expect(box.querySelector('.ng-why')?.textContent).toMatch(
      /^n1599: cordoned .* Not evaluated: 276 feasible/,
    );
    expect(box.querySelectorAll('[data-node]').length).toBeLessThan(30);
  });

  test('clicking a message fragment filters to the rows that it counts', () => {
    const box = mount(
      <MessageAndMatrix
        review={reviewScheduling(
          profile,
          createBoardPod('big', '5', '1Gi') as unknown as Pod,
          found.snapshot,
        )}
      />,
    );
    const counted = [...box.querySelectorAll<HTMLElement>('[data-fragment]')].map((fragment) => {
      act(() => fragment.click());
      return [
        Number.parseInt(fragment.textContent, 10),
        Number(box.querySelector('[role=grid]')?.getAttribute('aria-rowcount')) - 1,
      ];
    });
    expect(counted).toEqual([200, 400, 600].map((count) => [count, count]));
  });
});
