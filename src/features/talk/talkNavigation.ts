/** Moves between the parts of the running talk. */

import { lazyImport } from '../../hooks/lazyModule';
import type { Orrery } from '../../hooks/useOrrery';
import type { Talk, TalkPart } from '../../protocols/talk';
import { listStepIds, SUMMARY_STEP_ID } from '../../scenario/stepIds';
import type { Scenario } from '../../scenario/types';
import { getUserActions, type State } from '../../store/store';

const loadSteps = lazyImport(() => import('../steps/useStepPlayer'));
/** Positions in a talk whose moment has not reached its first step yet. */
const rewinding = new WeakSet<Talk>();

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

export function openPart(orrery: Orrery, talk: Talk, index: number, isAtEnd = false): void {
  const part = talk.parts[index];
  if (part === undefined) return;
  const running = { ...talk, index };
  const opened = orrery.address.open(getPartLink(part, isAtEnd), {
    view: { talk: running, whatIf: null },
  });
  if (part.kind !== 'moment' || isAtEnd) return;
  rewinding.add(running);
  // A moment that cannot be rewound shows its result.
  const finish = () => rewinding.delete(running);
  void opened.then(() => rewindMoment(orrery, running)).then(finish, finish);
}

async function rewindMoment(orrery: Orrery, talk: Talk): Promise<void> {
  const { getStepPlayer } = await loadSteps();
  await orrery.session.waitUntilSettled();
  const state = orrery.store.getState();
  if (state.view.talk === talk && state.view.role === 'own' && getUserActions(state).length > 0)
    await getStepPlayer(orrery).rewind();
}

/** Does nothing at either end of the talk, or while a part loads, so that none is skipped. */
export function moveInTalk(orrery: Orrery, direction: 1 | -1): void {
  const { view, place, playback } = orrery.store.getState();
  if (view.talk === null || ('route' in place && playback.state === 'loading')) return;
  if (rewinding.has(view.talk)) return;
  openPart(orrery, view.talk, view.talk.index + direction, direction < 0);
}
