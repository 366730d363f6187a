import { group } from 'd3-array';
import { describe, expect, test } from 'vitest';
import { CaptionLog } from '../../../src/explain/captions/captionLog';
import { loadNarrator } from '../../../src/explain/captions/narrators';
import type { Caption } from '../../../src/explain/captions/types';
import type { History } from '../../../src/player/history';
import { loadQueryHandlersForCluster } from '../../../src/sim/cluster/assembly/registry';
import { listStoredObjects } from '../../../src/sim/cluster/inspection/apiserver/objectViews';
import { getNewestStore, listMembers } from '../../../src/sim/control-plane/etcd/members';
import type { Pod } from '../../../src/sim/kube/api/types';
import { findFigurePanel } from '../../../src/store/whatIf';
import { timeChange } from '../../../src/worker/changeTiming';
import { createFigureViewBuilder } from '../../../src/worker/lessons/scene';
import { readButtonLesson } from '../../support/buttonLessons';
import { NIGHTLY } from '../../support/nightly';
import {
  buildSite,
  CORE_LESSONS,
  listWhatIfCases,
  playCase,
  timeCase,
  type WhatIfCase,
} from '../../support/whatIfCases';

const SECONDS = 3;

/** By default, lists them at the end of a played case. */
function listPods(run: History, eventCount = run.getEventCountAt(run.input.until ?? 0)): Pod[] {
  const stored = listStoredObjects(getNewestStore(listMembers(run.worldAt(eventCount))));
  return stored.filter((object): object is Pod => object.kind === 'Pod');
}

function listWaitingPods({ history, frame }: WhatIfCase): Pod[] {
  return listPods(history, frame.eventCount).filter(({ spec }) => !spec.nodeName);
}

function findNode(run: History, pod: string): string | undefined {
  return listPods(run).find(({ metadata }) => metadata.name === pod)?.spec.nodeName;
}

async function narrate(run: History): Promise<Caption[]> {
  const { figure, cluster } = run.input.scenario;
  const log = new CaptionLog(await loadNarrator(findFigurePanel(figure) ?? 'cluster', cluster));
  log.read(run, run.computedUntil, Number.POSITIVE_INFINITY);
  return log.list(run, (run.input.actions[0]?.at ?? 0) - 1).filter(({ sentence }) => sentence);
}

/** The node that the action closes to new pods. */
function findClosedNode({ action }: WhatIfCase): string | undefined {
  if (action.do === 'crash') return action.target;
  if (action.do === 'cordon' || action.do === 'drain') return action.node;
  return action.do === 'kubectl'
    ? /(?:taint node|cordon) (\S+)/.exec(action.command)?.[1]
    : undefined;
}

async function checkCase(whatIf: WhatIfCase): Promise<void> {
  const run = await playCase(whatIf, SECONDS);
  const captions = await narrate(run);
  expect(
    captions.some(({ actor }) => actor === 'user'),
    whatIf.name,
  ).toBe(true);
  const [{ at }] = run.input.actions;
  const isKubernetes = run.input.scenario.cluster.kube !== null;
  if (!isKubernetes) return expect(at, whatIf.name).toBe(Math.floor(whatIf.frame.at) + 1);
  const closed = findClosedNode(whatIf);
  const placedThere = listWaitingPods(whatIf).filter(
    ({ metadata }) => closed && findNode(run, metadata.name) === closed,
  );
  // No timing lets the scheduler see that a node is off, so the story has to say that.
  const words =
    whatIf.kind === 'crash' ? /chosenEarlier|boundBlindly|unnoticed|cannotStart/ : /chosenEarlier/;
  const isExplained = captions.some(({ claim }) => words.test(claim?.key ?? ''));
  if (!isExplained)
    expect(
      placedThere.map(({ metadata }) => metadata.name),
      whatIf.name,
    ).toEqual([]);
  // What is drawn on its node stays there.
  for (const { metadata, spec } of listPods(whatIf.history, whatIf.frame.eventCount))
    if (spec.nodeName && at <= whatIf.frame.at)
      expect([spec.nodeName, undefined], whatIf.name).toContain(findNode(run, metadata.name));
}

async function findCase(lesson: string, step: number, command: string): Promise<WhatIfCase> {
  const site = await buildSite(readButtonLesson(lesson), step);
  return { ...site, name: command, kind: 'kubectl', action: { do: 'kubectl', command } };
}

describe('while a pod is drawn as waiting', () => {
  test('a taint goes before the choice, and the story is about the taint and the pod', async () => {
    const whatIf = await findCase('taints', 1, 'kubectl taint node node-3 gpu=true:NoSchedule');
    const run = await playCase(whatIf, SECONDS);
    expect(whatIf.frame.at - run.input.actions[0].at).toBeLessThan(100_000);
    expect(listPods(run).map(({ metadata }) => metadata.name)).toContain('new');
    expect(findNode(run, 'new')).toBeUndefined();
    const sentences = (await narrate(run)).map(({ sentence }) => sentence?.en);
    expect(sentences[0]).toBe('You asked to taint node-3 with NoSchedule.');
    expect(sentences.at(-1)).toMatch(/node-3 are tainted.*stays Pending/);
  });

  test('a deletion goes so early that the scheduler finds the room', async () => {
    const run = await playCase(await findCase('taints', 1, 'kubectl delete pod db'), SECONDS);
    expect(findNode(run, 'new')).toBe('node-1');
  });

  test('a taint goes before a pod that a paused scheduler has yet to take', async () => {
    const run = await playCase(await findCase('taints', 6, 'kubectl cordon large-node'), SECONDS);
    expect(listPods(run).map(({ metadata }) => metadata.name)).toContain('train');
    expect(findNode(run, 'train')).toBeUndefined();
  });

  test('the story of a deletion goes on to the choice', async () => {
    const run = await playCase(await findCase('score', 0, 'kubectl delete pod web'), SECONDS);
    const captions = await narrate(run);
    const untilRest = captions.slice(
      0,
      captions.findIndex(({ speed }) => speed === 'rest'),
    );
    expect(untilRest.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['score', 'bind']));
  });

  test.each([
    'kubectl get pods',
    'kubectl cordon node-3 --dry-run=server',
    'kubectl delete pod new',
  ])('%s acts now', async (command) => {
    const whatIf = await findCase('taints', 1, command);
    expect((await timeCase(whatIf)).at).toBe(whatIf.frame.at + 1);
  });

  test('a change that names the pod is told that the choice was made', async () => {
    const run = await playCase(await findCase('taints', 1, 'kubectl label pod new a=b'), SECONDS);
    expect((await narrate(run))[1]?.sentence?.en).toContain('had already chosen node-3 for new');
  });

  test.each([1, 5_000])(
    'a change does not pass an action of %i µs earlier, and the story says so',
    async (micros) => {
      const whatIf = await findCase('taints', 1, 'kubectl cordon node-3');
      const { history, frame, action } = whatIf;
      const earlier = { at: frame.at - micros, action: { do: 'crash', target: 'node-1' } };
      const play = (actions) => {
        const run = history.fork({ ...history.input, actions }, earlier.at);
        while (run.computedUntil < frame.at + SECONDS * 1e6) run.extend(200);
        return run;
      };
      const before = play([earlier]);
      const shown = { at: earlier.at, eventCount: before.getEventCountAt(earlier.at) };
      const timing = await timeChange(before, { action, at: shown.at + 1, earliest: 0, shown });
      expect(timing).toMatchObject({ at: shown.at + 1, earlierChoice: { pod: 'new' } });
      const captions = await narrate(play([earlier, { at: timing.at, action, isTouch: true }]));
      expect(captions.map(({ claim }) => claim?.key)).toContain('map.chosenEarlier');
    },
  );
});

test('a figure drops the numbers of a decision once a node has changed', async () => {
  const run = await playCase(await findCase('taints', 2, 'kubectl delete pod db'), SECONDS);
  const buildViews = createFigureViewBuilder(
    run,
    'placement',
    await loadQueryHandlersForCluster(),
    true,
  );
  function findReview(at: number) {
    const eventCount = run.getEventCountAt(at);
    const views = new Map(
      buildViews({ history: run, world: run.worldAt(eventCount), at, eventCount }),
    );
    return views.get('placement').pods.find(({ id }) => id === 'pod/default/new').review;
  }
  expect(findReview(run.input.actions[0].at)).toMatchObject({ node: 'node-3' });
  expect(findReview(run.computedUntil)).toBeNull();
});

describe('no pod is placed, without a word, against a rule that was set while it waited', () => {
  const firstOfFigures = CORE_LESSONS.filter(
    (lesson, index) => CORE_LESSONS.findIndex(({ figure }) => figure === lesson.figure) === index,
  );

  test.each(firstOfFigures)('one case of each kind in the figure $figure', async (lesson) => {
    const cases = await listWhatIfCases(lesson);
    for (const ofKind of group(cases, ({ kind }) => kind).values()) {
      const waiting =
        lesson.cluster.kube && ofKind.findLast((it) => listWaitingPods(it).length > 0);
      await checkCase(waiting || ofKind[0]);
    }
  });

  for (const lesson of CORE_LESSONS)
    test(`every case of ${lesson.id}`, { ...NIGHTLY, timeout: 600_000 }, async () => {
      for (const whatIf of await listWhatIfCases(lesson)) await checkCase(whatIf);
    });
});
