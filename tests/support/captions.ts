/** Lists the captions of a run, for the tests of narrators. */

import { CaptionLog } from '../../src/explain/captions/captionLog';
import type { Caption, Narrator } from '../../src/explain/captions/types';
import type { History } from '../../src/player/history';
import type { UserAction } from '../../src/scenario/format/types';
import { continueRun } from './continueRun';
import { parseScenarioOnce } from './parsedScenarios';
import { readScenarioFile } from './testApp';
import { readTimelineAction } from './timelineActions';

/** The second of the run, and an action as a scenario's timeline has it. */
type Touch = readonly [seconds: number, action: Record<string, unknown>];

/** `source` is the name of a shipped scenario, or YAML. The run lasts at least `seconds`. */
export function runTouches(
  source: string,
  touches: readonly Touch[],
  seconds: number,
  seed?: number,
): History {
  const read = parseScenarioOnce(source.includes('\n') ? source : readScenarioFile(source));
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  const { scenario } = read;
  const actions = touches.map(
    ([second, action]): UserAction => ({
      at: Math.round(second * 1e6),
      action: readTimelineAction(read, action),
      isTouch: true,
    }),
  );
  const until = seconds * 1e6;
  return continueRun({ scenario, seed: seed ?? scenario.seed, actions, until });
}

export function listCaptions(narrator: Narrator<unknown>, history: History): Caption[] {
  const log = new CaptionLog(narrator);
  log.read(history, history.endAt, Number.POSITIVE_INFINITY);
  return log.list(history, -1);
}

/** Returns for how many screen seconds each caption is shown. A rest counts only its hold. */
export function listScreenSeconds(captions: readonly Caption[]): number[] {
  return captions.map(({ at, holdSeconds, speed }, index) => {
    const seconds = ((captions[index + 1]?.at ?? at) - at) / 1e6;
    return holdSeconds + (speed === 'rest' ? 0 : seconds / speed);
  });
}
