/**
 * Simulates a lesson's scenario for one setting of its dial. A dial is a set of controls with which
 * a student varies the scenario.
 */

import { type DialSetting, fillDialDocument } from '../scenario/dials';
import { readDocument } from '../scenario/read';
import { isStartAction } from '../scenario/startActions';
import type { RunInput, Scenario } from '../scenario/types';
import { isSameJson } from '../sim/base/kernel/json';
import type { Micros } from '../sim/base/kernel/types';
import { getLateJoinersKey } from '../sim/cluster/assembly/cluster';
import { loadComponents, loadQueryHandlersForCluster } from '../sim/cluster/assembly/registry';
import { History } from './history';
import { resolveAnswer, resolveMoment } from './lessonResolver';
import { buildScene, buildScenePoints, loadFigureHandlers } from './scene';
import type { DialResult } from './types';

/**
 * The latest dial run of each lesson. The next run reuses its events up to where the two differ.
 */
const latestRuns = new WeakMap<RunInput, History>();

/**
 * Simulates `setting`, and returns the outcome with the scene to draw. `lesson` is the input of the
 * lesson's main run. It provides the seed, and is the key of `latestRuns`.
 */
export async function runDial(lesson: RunInput, setting: DialSetting): Promise<DialResult> {
  const dial = lesson.scenario.summary?.dial;
  if (dial === undefined) throw new Error('the lesson has no dial');
  const parsed = readDocument(fillDialDocument(dial, setting));
  // Each control was validated alone, so a combination of them may still be invalid.
  if ('findings' in parsed) return { problem: parsed.findings[0]?.message ?? '' };
  const { scenario } = parsed;
  const input = { scenario, seed: lesson.seed, actions: [] };
  const [modules, components, figures] = await Promise.all([
    loadComponents(scenario.cluster, input),
    loadQueryHandlersForCluster(scenario.cluster),
    loadFigureHandlers(scenario),
  ]);
  const previous = latestRuns.get(lesson);
  const forkTime = previous ? findForkTime(previous, scenario) : 0;
  // If the runs differ from the very start, nothing can be reused.
  const run =
    previous && forkTime > 1 ? previous.fork(input, forkTime) : new History(input, modules);
  await run.completeInSlices();
  if (run.failure !== null) return { problem: run.failure.message };
  latestRuns.set(lesson, run);
  // A dial's scenario has one lesson step, whose question has the dial's outcomes as its options.
  const answer = resolveAnswer(run, () => null, scenario.lesson, 0);
  if (answer?.kind !== 'choice') return { problem: 'no outcome holds' };
  const stop = scenario.lesson[0]?.stop;
  const shownMoment = (stop && resolveMoment(run, stop)) ?? {
    at: run.endAt,
    eventCount: run.length,
  };
  const handlers = [...components, ...figures];
  const film = scenario.lesson[0]?.scene?.fly.length
    ? buildScene({ history: run, getPresetBranch: () => null }, 0, handlers)
    : null;
  return {
    outcome: answer.option,
    facts: answer.facts,
    scene: film ?? {
      points: buildScenePoints(run, [shownMoment], handlers),
      messages: [],
      clausePoints: [],
      clauseTimes: [],
      longestIdleMicros: null,
      minDuration: null,
    },
  };
}

/** Returns the time before which `next` runs exactly as `run` did, or 0. */
function findForkTime(run: History, next: Scenario): Micros {
  const { scenario } = run.input;
  // Everything that affects a run from its first event on.
  const describeStart = ({ cluster, moments, until, timeline }: Scenario) => {
    const actions = timeline.map(({ action }) => action);
    return [
      cluster,
      moments,
      until,
      timeline.map(({ action, ...timing }) => timing),
      actions.filter(isStartAction),
      getLateJoinersKey(cluster, run.modules, actions),
    ];
  };
  if (JSON.stringify(describeStart(scenario)) !== JSON.stringify(describeStart(next))) return 0;
  const changed = next.timeline.filter((entry, i) => !isSameJson(entry, scenario.timeline[i]));
  return Math.min(next.until, ...changed.map(({ at }) => at ?? 0));
}
