/**
 * Generates the captions of the diagram in which the scheduler places pods on nodes. After a user's
 * action, the captions follow one pod at a time from the queue to its node.
 */

import type { Scenario } from '../../../scenario/types';
import type { Note } from '../../../sim/kernel/types';
import type { Node, Pod } from '../../../sim/kube/types';
import { parseStoredValue } from '../../writeIndex';
import { say } from '../cluster/texts';
import { getOpeningTime } from '../opening';
import type { Narrator } from '../types';
import { readAttemptEnd, readBinding } from './attempts';
import { review } from './review';
import { type Moment, tell } from './tell';
import { localize } from './texts';
import { beginStory } from './touches';
import type { PlacementStory } from './types';

interface PlacementNarration {
  readonly hasOpened: boolean;
  /** The state of the current sequence of captions. Null while the cluster is settled. */
  readonly story: PlacementStory | null;
}

const DRAWN_OBJECT_KEY = /^\/registry\/(pods|minions)\//;

export const placementNarrator: Narrator<PlacementNarration> = {
  initialState: { hasOpened: false, story: null },
  lookaheadMicros: 0,
  read(state, event, context) {
    const { userAction } = context;
    if (state.hasOpened && state.story === null && userAction === null) return state;
    const moment = { ...context, event };
    // Labs get no captions, which would reveal the fault that the student must find.
    if (getScenario(moment).lab) return state;
    if (userAction !== null)
      return { hasOpened: true, story: beginStory(state.story, userAction.action, moment) };
    if (state.story === null) return open(moment) ? { ...state, hasOpened: true } : state;
    const read = event.notes.reduce((story, note) => readNote(story, moment, note), state.story);
    const story = event.at >= read.reviewAt ? review(read, moment) : read;
    return story === state.story ? state : { ...state, story };
  },
};

function getScenario({ history }: Moment): Scenario {
  return history.input.scenario as Scenario;
}

/**
 * Adds the introductory caption ("Add a pod") when it is due, except in a lesson's figure. Returns
 * false while it is too early.
 */
function open(moment: Moment): boolean {
  const scenario = getScenario(moment);
  const openingTime = getOpeningTime(scenario);
  if (scenario.figure === 'placement' || openingTime === null) return true;
  if (moment.event.at < openingTime) return false;
  const sentence = localize((texts) => texts.opening);
  moment.add({ kind: 'opening', sentence, holdSeconds: 0, speed: 'rest' });
  return true;
}

function readNote(story: PlacementStory, moment: Moment, note: Note): PlacementStory {
  const { data } = note;
  switch (note.reason) {
    case 'scheduled':
    case 'unschedulable':
      return readAttemptEnd(story, moment, note);
    case 'bound':
      return readBinding(story, moment, note);
    case 'stored':
      return readWrite(story, moment, String(data.key), String(data.value));
    case 'printed':
      return data.isError ? { ...story, addedPod: null, result: say('changeFailed') } : story;
    default:
      return story;
  }
}

/** Captions a change of a pod or node once etcd stores it, since the diagram draws etcd's data. */
function readWrite(
  story: PlacementStory,
  moment: Moment,
  key: string,
  value: string,
): PlacementStory {
  if (!DRAWN_OBJECT_KEY.test(key)) return story;
  if (story.isTouchUnread && story.addedPod === null && story.awaits === null)
    return tell(story, moment, { kind: 'effect' });
  if (story.wait === null) return story;
  const { metadata, spec } = parseStoredValue(value) as Partial<
    Pick<Node, 'spec'> & Omit<Pod, 'kind'>
  >;
  const isUnreachable = spec?.taints?.some((taint) => taint.key.endsWith('/unreachable'));
  if (story.wait.kind === 'awaitNotReady' && isUnreachable) {
    const sentence = localize((texts) => texts.notReady(metadata?.name ?? ''));
    return tell({ ...story, attempt: null, result: sentence }, moment, {
      kind: 'notReady',
      sentence,
    });
  }
  const isDue = moment.event.at >= story.wait.until;
  if (story.wait.kind === 'awaitEviction' && isDue && metadata?.deletionTimestamp) {
    const sentence = say('evicted', { node: spec?.nodeName ?? '' });
    return tell({ ...story, attempt: null }, moment, { kind: 'evict', sentence });
  }
  return story;
}
