/** Moves between the parts of the running talk. */

import type { Orrery } from '../../hooks/useOrrery';
import type { Talk, TalkPart } from '../../protocols/talk';
import { listStepIds, SUMMARY_STEP_ID } from '../../scenario/stepIds';
import type { Scenario } from '../../scenario/types';
import type { State } from '../../store/store';

export function getPartLink({ kind, target, from, to }: TalkPart, isAtEnd = false): string {
  if (kind !== 'lesson') return kind === 'lab' ? `#/lab/${target}` : target;
  const step = isAtEnd ? to || SUMMARY_STEP_ID : from;
  return `#/s/${target}${step ? `?s=${step}` : ''}`;
}

/** The first and last step of a part. A step that the lesson no longer has sets no limit. */
export function getStepRange(scenario: Scenario, part?: TalkPart): readonly [number, number] {
  const ids = listStepIds(scenario);
  const last = ids.indexOf(part?.to ?? '');
  return [Math.max(0, ids.indexOf(part?.from ?? '')), last < 0 ? ids.length - 1 : last];
}

/** Whether the lesson's next or previous step is outside the talk's current part. */
export function isAtPartEdge({ view: { talk }, place, run }: State, direction: 1 | -1): boolean {
  if (talk === null || run === null || place.page !== 'lesson') return false;
  const { scenario } = run.input;
  const part = talk.parts[talk.index];
  const [first, last] = getStepRange(scenario, part?.target === scenario.id ? part : undefined);
  return direction > 0 ? place.step >= last : place.step <= first;
}

export function openPart({ address }: Orrery, talk: Talk, index: number, isAtEnd = false): void {
  const part = talk.parts[index];
  if (part)
    void address.open(getPartLink(part, isAtEnd), {
      view: { talk: { ...talk, index }, whatIf: null },
    });
}

/** Does nothing at either end of the talk, or while a part loads, so that none is skipped. */
export function moveInTalk(orrery: Orrery, direction: 1 | -1): void {
  const { view, place, playback } = orrery.store.getState();
  if (view.talk === null || ('route' in place && playback.state === 'loading')) return;
  openPart(orrery, view.talk, view.talk.index + direction, direction < 0);
}
