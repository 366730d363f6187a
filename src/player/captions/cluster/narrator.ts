/**
 * Generates the captions of the cluster map. Each user action (a touch) starts a sequence of
 * captions (a `Story`), one for each consequence: for example, pod deleted, replacement created,
 * scheduled, started. Between those, `review` shows what the cluster is waiting for. Once the
 * cluster has settled, the sequence ends with a summary.
 */

import { readStoredObject } from '../../../explain/activity/kubernetesReaders';
import { readEvent } from '../../../explain/activity/readEvent';
import type { ReaderContext } from '../../../explain/activity/types';
import type { Scenario, UserAction } from '../../../scenario/types';
import { SortedMap } from '../../../sim/kernel/sortedMap';
import type { SimEvent } from '../../../sim/kernel/types';
import { getOpeningTime } from '../opening';
import type { Narrator, NarratorContext } from '../types';
import { readControlPlaneActivity, readControlPlaneNote } from './controlPlane';
import { listLostNodes, readFailedRequest, readNodeActivity } from './nodeFailures';
import { isWorking } from './parts';
import { readRefusal } from './refusals';
import { review } from './review';
import { listStages, listStoredValues, readStatus } from './status';
import { type Story, Teller } from './story';
import { summarize } from './summary';
import { say } from './texts';
import { tellTouch } from './touches';
import { readWorkloadActivity, readWorkloadNote } from './workloads';

interface ClusterNarration {
  /** Whether the caption from before the first touch has been added, or is not needed. */
  readonly isOpeningDone: boolean;
  /** Null between the end of one story and the next touch. */
  readonly story: Story | null;
  /** The lost pods that had no replacement yet when the last story ended. */
  readonly lostPods: Story['lostPods'];
}

export const clusterNarrator: Narrator<ClusterNarration> = {
  initialState: { isOpeningDone: false, story: null, lostPods: [] },
  lookaheadMicros: 0,
  read(state, event, context) {
    const { userAction } = context;
    const story = userAction ? beginStory(state, userAction, event, context) : state.story;
    if (story === null)
      return state.isOpeningDone ? state : addOpeningCaption(state, event, context);
    if (story.touch === null && event.notes.length === 0 && event.at < story.reviewAt) return state;
    const teller = new Teller(story, event, context);
    const continues = continueStory(teller);
    if (continues && teller.story === state.story) return state;
    return {
      isOpeningDone: true,
      story: continues ? teller.story : null,
      lostPods: teller.story.lostPods,
    };
  },
};

function addOpeningCaption(
  state: ClusterNarration,
  event: SimEvent,
  context: NarratorContext,
): ClusterNarration {
  const openingTime = getOpeningTime(context.history.input.scenario as Scenario);
  if (openingTime === null) return { ...state, isOpeningDone: true };
  if (event.at < openingTime) return state;
  const status = readStatus(context.history, event);
  const stages = listStages(status);
  const isHealthy =
    status.parts.every(isWorking) && stages.includes('podsReady') && stages.includes('usersServed');
  context.add({
    ...summarize(status, null),
    ...(isHealthy && { sentence: say('opening', { count: status.pods.length }) }),
    kind: 'opening',
    holdSeconds: 0,
    speed: 'rest',
  });
  return { ...state, isOpeningDone: true };
}

function beginStory(
  { story: earlier, lostPods }: ClusterNarration,
  { action }: UserAction,
  event: SimEvent,
  context: NarratorContext,
): Story {
  const status = readStatus(context.history, event);
  const stages = listStages(status);
  const story: Story = {
    touchedAt: event.at,
    touch: { action, parts: status.parts },
    stagesBefore: stages.filter((stage) => earlier?.stagesBefore.includes(stage) ?? true),
    changedAt: event.at,
    subjects: [],
    reviewAt: event.at,
    request: null,
    refusal: null,
    restartsBy: earlier?.restartsBy ?? 0,
    wait: null,
    saidWait: null,
    // Requests that fail on a node which was lost earlier do not follow from this touch.
    topics: SortedMap.of(
      listLostNodes(status).map(({ name }) => [`failed on ${name}`, { count: 1, at: event.at }]),
    ),
    tracked: earlier?.tracked ?? SortedMap.of(),
    lostPods,
    result: null,
  };
  if (earlier !== null) return story;
  // The Activity tab's event readers report only changes, so give them the current endpoints.
  const teller = new Teller(story, event, context);
  const silent = { ...createReaderContext(teller), report() {} };
  for (const [index, { key, value }] of listStoredValues(status.world, 'endpointslices').entries())
    readStoredObject({ key, value, type: 'PUT', revision: index + 1 }, silent);
  return teller.story;
}

/** Adds the captions for one event. Returns false once the cluster has settled. */
function continueStory(teller: Teller): boolean {
  const { event } = teller;
  const { touch } = teller.story;
  if (touch !== null && !isActionQueued(teller)) {
    teller.update({ touch: null });
    tellTouch(teller, touch.action, touch.parts);
  }
  for (const note of event.notes) {
    readRefusal(teller, note);
    readWorkloadNote(teller, note);
    readControlPlaneNote(teller, note);
    readFailedRequest(teller, note);
  }
  if (event.notes.length > 0) readEvent(createReaderContext(teller));
  const isReviewDue = teller.story.touch === null && event.at >= teller.story.reviewAt;
  return isReviewDue ? review(teller) : true;
}

/** Whether the action still has events queued at this timestamp, so is not fully applied. */
function isActionQueued({ context, event }: Teller): boolean {
  const { queue } = context.history.worldAt(event.id + 1);
  return [...queue.items()].some(({ kind, at }) => kind === 'action' && at === event.at);
}

/** Lets the Activity tab's event readers report to the story instead. */
function createReaderContext(teller: Teller): ReaderContext {
  return {
    event: teller.event,
    isKubernetes: true,
    isUserAction: () => teller.context.userAction !== null,
    get: (topic) => teller.story.tracked.get(topic),
    set(topic, value) {
      const { tracked } = teller.story;
      if (JSON.stringify(tracked.get(topic)) === JSON.stringify(value)) return false;
      teller.update({ tracked: tracked.with(topic, value) });
      return true;
    },
    report(activity) {
      readWorkloadActivity(teller, activity);
      readNodeActivity(teller, activity);
      readControlPlaneActivity(teller, activity);
    },
  };
}
