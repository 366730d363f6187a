/** The scenes of shipped lessons, built once for all suites. */

import { figureHandlers } from '../../../src/player/charts/chartQueries';
import type { History } from '../../../src/player/history';
import { buildScene } from '../../../src/player/scene';
import { type SceneFrame, ScenePlayback } from '../../../src/player/sceneTiming';
import type { LessonScene } from '../../../src/player/types';
import type { Scenario } from '../../../src/scenario/types';
import { loadQueryHandlersForCluster } from '../../../src/sim/cluster/registry';
import { memoizeByIdentity } from '../../../src/sim/kernel/memoize';
import { getCachedRun } from './shipped';

const components = [...(await loadQueryHandlersForCluster()), figureHandlers];

/** Caches the last scene, because consecutive tests use the same one. */
let latest: { readonly key: string; readonly scene: LessonScene } | null = null;

const getFinalFrames = memoizeByIdentity((_: History) => new Map<number, SceneFrame>());

export function getScene(scenario: Scenario, seed: number, index: number): LessonScene {
  const key = `${scenario.id} ${seed} ${index}`;
  if (latest?.key === key) return latest.scene;
  const { history, branchOf } = getCachedRun(scenario, seed);
  const place = {
    history,
    getPresetBranch: branchOf,
    world: history.worldAt(0),
    at: 0,
    eventCount: 0,
    branch: () => history,
  };
  const scene = buildScene(place, index, components);
  if (scene === null) throw new Error(`step ${index + 1} of ${scenario.id} has no scene`);
  latest = { key, scene };
  if (seed === scenario.seed) getFinalFrames(history).set(index, toFinalFrame(scene));
  return scene;
}

/** Gets the end of a step with the lesson's own seed. */
export function getFinalFrame(scenario: Scenario, index: number): SceneFrame {
  const { history } = getCachedRun(scenario, scenario.seed);
  return (
    getFinalFrames(history).get(index) ?? toFinalFrame(getScene(scenario, scenario.seed, index))
  );
}

function toFinalFrame(scene: LessonScene): SceneFrame {
  return new ScenePlayback(scene, 0).getFrame(Number.POSITIVE_INFINITY);
}
