/**
 * Generates the captions of the diagram that compares replicated stores, such as etcd and
 * Cassandra, in a network partition. It collects user actions (touches) and responses, and adds
 * their captions after the last event of each timestamp.
 */

import type { Action } from '../../../actions/registry';
import { carriesValue } from '../../../sim/consistency/tellingMessages';
import { type ConsistencySpec, hasWorkload } from '../../../sim/consistency/types';
import { toPastMessageView } from '../../../sim/inspection/observer';
import { isSameJson } from '../../../sim/kernel/json';
import type { Micros, SimEvent } from '../../../sim/kernel/types';
import type { FlightView } from '../../../sim/network/types';
import type { Caption, Narrator, NarratorContext } from '../types';
import type { StoreDetails } from './details';
import { choosePace, type FirstFlights, type Pace } from './pace';
import { describeOpening } from './sentences';
import { getValuesByNode, readStores } from './storeStatus';
import {
  type Moment,
  type Story,
  tellAnswers,
  tellCatchUps,
  tellElections,
  tellTouch,
} from './story';

interface PartitionState {
  /** The key of the user's last request. */
  readonly key: string | null;
  /** The event of the user's last touch. */
  readonly touchEvent: number;
  readonly hasMovedSite: boolean;
  /** The user's actions at this timestamp. `answered` has the requests to report, by send time. */
  readonly touches: readonly Action[];
  readonly answered: readonly Micros[];
  /** The send times of the user's requests since the stores last settled. They serve as IDs. */
  readonly asked: readonly Micros[];
  /** The writes among `asked`. Their results are shown once their messages arrive or are lost. */
  readonly written: readonly Micros[];
  readonly lostMessages: readonly FlightView[];
  readonly story: Story | null;
  readonly pace: Pace | null;
  readonly firstFlights: FirstFlights;
  readonly lookedAt: Micros;
}

const SENTENCE_SECONDS = 2;
/** A write's sentence stays while its messages travel, so it needs no time of its own. */
const WRITE_ARRIVAL_SECONDS = 0.8;
/** Background clients cause many events, so the stores' state is then read only this often. */
const WORKLOAD_LOOK_MICROS = 100_000;
const AT_REST = {
  touches: [],
  answered: [],
  asked: [],
  written: [],
  story: null,
  pace: null,
  firstFlights: {},
};

export const partitionNarrator: Narrator<PartitionState> = {
  initialState: {
    ...AT_REST,
    lostMessages: [],
    key: null,
    touchEvent: 0,
    hasMovedSite: false,
    lookedAt: 0,
  },
  lookaheadMicros: 0,
  read(previous, event, context) {
    const { history, userAction } = context;
    const { lab } = history.runContext.cluster;
    if (lab === null) return previous;
    if (event.id === 0 && lab.sites !== undefined) tellOpening(lab, context);
    const state = userAction
      ? noteTouch(previous, userAction.action, event)
      : noteEvent(noteLoss(previous, event, lab), event);
    const hasNews = state.touches.length > 0 || state.answered.length > 0;
    if (!hasNews && state.story === null) return state;
    if (history.event(event.id + 1)?.at === event.at) return state;
    const isBusy =
      hasWorkload(lab) && event.at + WORKLOAD_LOOK_MICROS < (lab.workload.stop ?? Infinity);
    if (!hasNews && isBusy && event.at < state.lookedAt + WORKLOAD_LOOK_MICROS) return state;
    return tellInstant(state, event, lab, context);
  },
};

function tellOpening(lab: ConsistencySpec, { history, add }: NarratorContext): void {
  const [key = 'x'] = lab.workload.keys;
  const sentence = describeOpening(readStores(history.worldAt(0), lab, key), lab, key);
  add({ kind: 'opening', sentence, holdSeconds: 0, speed: 'rest' });
}

function noteTouch(state: PartitionState, action: Action, { id, at }: SimEvent): PartitionState {
  const touched = {
    ...state,
    touchEvent: id,
    touches: [...state.touches, action],
    firstFlights: {},
    lostMessages: [],
  };
  if (action.do === 'distance') return { ...touched, hasMovedSite: true };
  if (action.do !== 'send') return touched;
  const isRead = action.value === undefined;
  return {
    ...touched,
    key: action.key,
    asked: [...state.asked, at],
    written: isRead ? state.written : [...state.written, at],
    // A lost write explains the read that follows it.
    lostMessages: isRead ? state.lostMessages.filter(carriesValue) : [],
    answered: [...state.answered, at],
  };
}

function noteLoss(state: PartitionState, event: SimEvent, lab: ConsistencySpec): PartitionState {
  if (event.kind !== 'dropped' || state.asked.length === 0 || lab.sites === undefined) return state;
  const flight = toPastMessageView(event);
  if (flight?.dropped?.reason !== 'cut') return state;
  const isOfRequest = carriesValue(flight) || flight.type === 'ReadIndex';
  const isKnown = state.lostMessages.some(
    ({ from, to }) => from === flight.from && to === flight.to,
  );
  if (!isOfRequest || isKnown) return state;
  // Clearing `pace` forces a new caption, which passes the lost message to the diagram.
  return { ...state, lostMessages: [...state.lostMessages, flight], pace: null };
}

function noteEvent(state: PartitionState, { kind, to, body, notes }: SimEvent): PartitionState {
  const { story, asked, answered } = state;
  if (story === null) return state;
  if (kind === 'message' && body.type === 'HINT')
    return { ...state, story: { ...story, hinted: [...story.hinted, to.split('/')[1] ?? ''] } };
  const answer = notes.find(({ reason, about }) => reason === 'answer' && about.startsWith('u'));
  const sentAt = asked.find((at) => at === answer?.data.sentAt);
  return sentAt === undefined ? state : { ...state, answered: [...answered, sentAt] };
}

function tellInstant(
  state: PartitionState,
  event: SimEvent,
  lab: ConsistencySpec,
  { history, add }: NarratorContext,
): PartitionState {
  const world = history.worldAt(event.id + 1);
  const key = state.key ?? lab.workload.keys[0] ?? 'x';
  const said: Pick<Caption, 'kind' | 'sentence' | 'outcomes'>[] = [];
  const say: Moment['say'] = (kind, sentence, outcomes = []) =>
    said.push({ kind, sentence, outcomes });
  const moment = { history, world, lab, key, say, stores: readStores(world, lab, key) };
  let { story } = state;
  for (const action of state.touches) story = tellTouch(story, action, moment);
  if (story === null) return state;
  story = tellCatchUps(tellElections(story, moment), moment);
  const answered = [...new Set(state.answered)];
  const writes = answered.filter((sentAt) => state.written.includes(sentAt));
  const isWriteTraveling =
    writes.length > 0 && choosePace(story, state.firstFlights, moment).pace.kind === 'message';
  const postponed = isWriteTraveling ? writes : [];
  for (const sentAt of answered)
    if (!postponed.includes(sentAt)) story = tellAnswers(story, sentAt, state.hasMovedSite, moment);

  const { pace, firstFlights } = choosePace(story, state.firstFlights, moment);
  const speed = pace.speed === 'rest' ? 1 : pace.speed;
  const details: StoreDetails = {
    lostMessages: state.lostMessages,
    caughtUpAfter: story.caughtUpAfter,
  };
  for (const caption of said) {
    const isRequest = caption.kind === 'request';
    const before = isRequest ? readStores(history.worldAt(state.touchEvent), lab, key) : [];
    const holdSeconds =
      isRequest && postponed.includes(event.at) ? WRITE_ARRIVAL_SECONDS : SENTENCE_SECONDS;
    add({
      ...caption,
      speed,
      holdSeconds,
      details: { ...details, valuesBefore: getValuesByNode(before) },
    });
  }
  if (said.length > 0 || !isSameJson(pace, state.pace)) {
    add({ ...pace, details, holdSeconds: pace.kind === 'hints' ? 1 : 0 });
  }
  if (pace.speed === 'rest') return { ...state, ...AT_REST };
  return {
    ...state,
    touches: [],
    answered: postponed,
    story,
    pace,
    firstFlights,
    lookedAt: event.at,
  };
}
