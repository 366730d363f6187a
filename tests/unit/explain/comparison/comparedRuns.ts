/** Builds pairs of runs, and compares them. */

import type { Action } from '../../../../src/actions/registry';
import { compareRuns } from '../../../../src/explain/comparison/compareRuns';
import type { ComparisonRequest, RunDifference } from '../../../../src/explain/comparison/types';
import type { History } from '../../../../src/player/history';
import type { RunInput } from '../../../../src/scenario/format/types';
import { createHistory } from '../../../support/components';
import { branch } from '../../../support/gestures';
import { parseScenarioOnce } from '../../../support/parsedScenarios';
import { readScenarioFile } from '../../../support/testApp';
import { readTimelineAction, type Source } from '../../../support/timelineActions';

export interface Compared {
  readonly own: History;
  readonly other: History;
  readonly from: number;
  readonly difference: RunDifference;
}

/** A line for the terminal, or an action as a timeline has it. */
export type Written = string | Record<string, unknown>;

/** `source` is the name of a shipped scenario, or a document's fields. */
export function readSource(source: string | object): Source {
  const header = { apiVersion: 'orrery/v1', kind: 'Scenario', metadata: { name: 'a', title: 'a' } };
  const read = parseScenarioOnce(
    typeof source === 'string'
      ? readScenarioFile(source)
      : JSON.stringify({ ...header, ...source }),
  );
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  return read;
}

export function readAction(source: Source, written: Written): Action {
  return typeof written === 'string'
    ? { do: 'kubectl', command: `kubectl ${written}` }
    : readTimelineAction(source, written);
}

/** A run that is computed only up to `at`. */
export function playUntil(input: RunInput, at: number): History {
  const history = createHistory({ ...input, until: Math.max(at + 1e6, input.until ?? 0) });
  while (!history.isComplete && history.computedUntil < at) history.extend(50);
  return history;
}

export async function compare(
  own: History,
  other: History,
  request: ComparisonRequest,
): Promise<Compared> {
  return { own, other, from: request.from, difference: await compareRuns(own, other, request) };
}

/** Compares `other` with the run in which the user also does `action`. */
export function compareAction(
  other: History,
  at: number,
  action: Action,
  picture: string,
): Promise<Compared> {
  const userAction = { at, action };
  const own = branch(other, { ...other.input, actions: [...other.input.actions, userAction] }, at);
  return compare(own, other, { from: at, sides: { kind: 'action', action: userAction }, picture });
}

export function compareNamed(
  own: History,
  other: History,
  picture: string,
  from = 0,
): Promise<Compared> {
  const [first, second] = [1, 2].map((number) => ({ en: `try ${number}`, ko: `시도 ${number}` }));
  return compare(own, other, {
    from,
    sides: { kind: 'named', own: second, other: first },
    picture,
  });
}

/** The run of a lesson without the entries of its timeline that come after `at`. */
export function cutLesson(lesson: History, at: number): History {
  const forkAt = Math.min(at, lesson.computedUntil + 1);
  const history = lesson.fork({ ...lesson.input, scriptEnd: at - 1, until: at + 1e6 }, forkAt);
  while (!history.isComplete && history.computedUntil < at) history.extend(50);
  return history;
}
