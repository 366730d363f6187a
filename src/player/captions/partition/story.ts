/**
 * Adds the captions for the consequences of a user's action (a touch) on replicated stores:
 * responses to requests, leader elections, and replicas that catch up after a partition.
 */

import type { Action } from '../../../actions/registry';
import type { LocalizedText } from '../../../i18n/text';
import type { ClusterWorld } from '../../../sim/cluster/contract';
import { judgeRead } from '../../../sim/consistency/measure/evidence';
import { viewSentRequests } from '../../../sim/consistency/measure/witnesses';
import { type ConsistencySpec, isMeasuredKey } from '../../../sim/consistency/types';
import type { Micros } from '../../../sim/kernel/types';
import type { NarratorContext } from '../types';
import {
  type CatchUp,
  describeAnswers,
  describeCatchUp,
  describeCatchUps,
  describeElection,
  describeTouch,
} from './sentences';
import { getValuesByNode, type StoreStatus } from './storeStatus';

/** The state kept from a user's action until the stores settle. String lists hold store names. */
export interface Story {
  readonly touchedAt: Micros;
  /** The time of the last touch after which replicas may catch up. */
  readonly repairedAt: Micros | null;
  readonly lagging: readonly string[];
  readonly electing: readonly string[];
  readonly hinted: readonly string[];
  readonly catchUps: readonly CatchUp[];
  /** By a node's ID: its values at the last touch, and how long it has taken to catch up. */
  readonly valuesAtTouch: Readonly<Record<string, readonly string[]>>;
  readonly caughtUpAfter: Readonly<Record<string, Micros>>;
  /** The sentence that stays on screen once the stores have settled. */
  readonly result: LocalizedText;
  /** The value that every store has saved, if that is the result. */
  readonly savedValue: string | null;
}

/** The state after the last event of a timestamp. `say` adds a caption there. */
export interface Moment {
  readonly history: NarratorContext['history'];
  readonly world: ClusterWorld;
  readonly lab: ConsistencySpec;
  readonly key: string;
  readonly stores: readonly StoreStatus[];
  say(kind: string, sentence: LocalizedText, outcomes?: readonly string[]): void;
}

const REPAIRS = ['heal', 'reconnect', 'restart', 'resume'];
const NEW_STORY = { repairedAt: null, lagging: [], electing: [], hinted: [], catchUps: [] };

export function tellTouch(
  previous: Story | null,
  action: Action,
  { world, lab, key, stores, say }: Moment,
): Story {
  const result = describeTouch(action, stores, lab);
  say(action.do === 'send' ? 'request' : 'touch', result);
  const story: Story = {
    ...(previous ?? NEW_STORY),
    touchedAt: world.at,
    valuesAtTouch: getValuesByNode(stores),
    caughtUpAfter: {},
    result,
    savedValue: null,
  };
  // The replicas of a key that a workload writes never stay equal.
  const divergent = stores
    .filter(({ isDivergent }) => isDivergent && !isMeasuredKey(lab, key))
    .map(({ lane }) => lane.name);
  if (REPAIRS.includes(action.do))
    return { ...story, repairedAt: world.at, lagging: divergent, hinted: [], catchUps: [] };
  // A replica that this touch has cut off or stopped has not caught up.
  const lagging = story.lagging.filter((name) => divergent.includes(name));
  return {
    ...story,
    lagging,
    catchUps: lagging.length < story.lagging.length ? [] : story.catchUps,
  };
}

/** Tells where the request that was sent at `sentAt` now stands in every store. */
export function tellAnswers(
  story: Story,
  sentAt: Micros,
  hasMoved: boolean,
  moment: Moment,
): Story {
  const { history, world, lab, stores, say } = moment;
  const requests = stores.flatMap((store) => {
    const sent = viewSentRequests(world, lab, store.lane, world.at, history.runContext.cuts);
    const request = sent.findLast(({ askedAt, heard }) => (heard?.sentAt ?? askedAt) === sentAt);
    return request === undefined ? [] : [{ store, request, sent }];
  });
  const first = requests[0]?.request;
  if (first === undefined) return story;
  const outcomes: string[] = [];
  if (requests.some(({ request }) => request.heard?.missed && request.side !== ''))
    outcomes.push('staleRead');
  if (
    hasMoved &&
    requests.some(
      ({ store, request, sent }) => judgeRead(history, store.lane, request, sent) === 'EC',
    )
  )
    outcomes.push('distancePaid');
  const result = describeAnswers(requests, first.node, lab);
  say('answer', result, outcomes);
  const isSaved = requests.every(({ request }) => request.heard?.outcome === 'ok');
  const isLatest = sentAt === story.touchedAt && requests.length === stores.length;
  return { ...story, result, savedValue: isSaved && isLatest ? first.written : null };
}

export function tellElections(story: Story, { stores, say }: Moment): Story {
  let { result } = story;
  for (const store of stores) {
    const wasElecting = story.electing.includes(store.lane.name);
    if (wasElecting ? store.leader === null : !store.needsElection) continue;
    result = describeElection(store);
    say('election', result);
  }
  const electing = stores.filter(({ needsElection }) => needsElection).map(({ lane }) => lane.name);
  return { ...story, electing, result };
}

export function tellCatchUps(story: Story, { world, stores, say }: Moment): Story {
  let { lagging, catchUps, result } = story;
  const caughtUpAfter = { ...story.caughtUpAfter };
  for (const store of stores) {
    const { name } = store.lane;
    if (store.isDivergent || !lagging.includes(name)) continue;
    lagging = lagging.filter((other) => other !== name);
    const after = world.at - (story.repairedAt ?? 0);
    catchUps = [...catchUps, { store: store.name, after }];
    for (const { id, values } of store.nodes)
      if (values.join() !== story.valuesAtTouch[id]?.join()) caughtUpAfter[id] = after;
    result = describeCatchUps(catchUps);
    say(
      'caughtUp',
      describeCatchUp(store, story.hinted.includes(name)),
      lagging.length === 0 ? ['caughtUp'] : [],
    );
  }
  return { ...story, lagging, catchUps, caughtUpAfter, result };
}
