/**
 * Chooses the playback speed of the replicated stores diagram: slow while a message is in flight,
 * and fast while the stores wait for a timeout or for a replica to catch up.
 */

import {
  carriesValue,
  isNearMessage,
  isSecondaryMessage,
  isTellingMessage,
} from '../../../sim/consistency/tellingMessages';
import { hasWorkload } from '../../../sim/consistency/types';
import { listInFlightMessages } from '../../../sim/inspection/observer';
import type { FlightView } from '../../../sim/network/types';
import type { Caption } from '../types';
import { COUNTDOWNS, describeLag, describeMissedWrite } from './sentences';
import { findTimer } from './storeStatus';
import type { Moment, Story } from './story';

export type Pace = Pick<Caption, 'kind' | 'speed' | 'countdown' | 'sentence'>;

/**
 * The ID of the first message of each route and type since the user's last action. Only that
 * message slows playback, not its retransmissions.
 */
export type FirstFlights = Readonly<Record<string, string>>;

const SECOND = 1_000_000;
const SCREEN_SECONDS = { nearMessage: 0.75, farMessage: 1.4, missedWrite: 3, longestWait: 3 };
/** A shorter wait, as for a disk, gets no countdown. */
const MIN_WAIT_MICROS = 20_000;
const WAIT_SPEED = 1.5;
/** The longest wait after a user's action: enough for two rounds of Cassandra's hinted handoff. */
const MAX_WAIT_MICROS = 24 * SECOND;
/** After this long, a wait without a known end plays faster. */
const LONG_WAIT = { micros: 5 * SECOND, speed: 6 };
/** How long to keep playing so that background clients show the effect of a user's action. */
const WORKLOAD_MICROS = 3 * SECOND;

export function choosePace(
  story: Story,
  known: FirstFlights,
  moment: Moment,
): { pace: Pace; firstFlights: FirstFlights } {
  const firstFlights = { ...known };
  const mayKeepWaiting = moment.world.at < story.touchedAt + MAX_WAIT_MICROS;
  const speeds: number[] = [];
  for (const flight of mayKeepWaiting ? listDrawnFlights(moment) : []) {
    const { id, from, to, type, label, sentAt, dueAt } = flight;
    const name = [from, to, type, label.replace(/^vote.*/, ''), isLost(flight, moment)].join();
    firstFlights[name] ??= id;
    if (firstFlights[name] !== id || dueAt === sentAt) continue;
    speeds.push((dueAt - sentAt) / SECOND / getScreenSeconds(flight, story));
  }
  if (speeds.length > 0)
    return { firstFlights, pace: { kind: 'message', speed: Math.min(...speeds) } };
  return {
    firstFlights,
    pace: findWait(story, mayKeepWaiting, moment) ?? getFinalCaption(story, moment),
  };
}

function getScreenSeconds(flight: FlightView, { lagging }: Story): number {
  if (isNearMessage(flight)) return SCREEN_SECONDS.nearMessage;
  const isCatchingUp = carriesValue(flight) && lagging.includes(flight.from.split('/')[1] ?? '');
  return isCatchingUp ? SCREEN_SECONDS.missedWrite : SCREEN_SECONDS.farMessage;
}

function isLost({ id }: FlightView, { world }: Moment): boolean {
  return [...world.queue.items()].some(
    ({ seq, kind }) => kind === 'dropped' && id === `flight/${seq}`,
  );
}

function findClientTimeout({ world }: Moment, lane = '[^/]+'): number | null {
  const client = new RegExp(`^lab/${lane}/u`);
  return findTimer(world, (entity, type) => type === 'GIVE_UP' && client.test(entity));
}

function listDrawnFlights(moment: Moment): FlightView[] {
  const { world, lab } = moment;
  if (lab.sites === undefined || hasWorkload(lab)) return [];
  return [...listInFlightMessages(world)]
    .filter((flight) =>
      isTellingMessage(flight, findClientTimeout(moment, flight.from.split('/')[1]) !== null),
    )
    .filter((flight) => !isSecondaryMessage(flight, isLost(flight, moment)));
}

function findWait(story: Story, mayKeepWaiting: boolean, moment: Moment): Pace | null {
  const { world, stores } = moment;
  const waited = world.at - story.touchedAt;
  const wait = { kind: 'wait', speed: waited < LONG_WAIT.micros ? WAIT_SPEED : LONG_WAIT.speed };
  const nextTimer = findTimer(world, () => true);
  if (nextTimer === null) return null;
  const timeout = findClientTimeout(moment);
  const isDiskBusy = findTimer(world, (_, type) => type === 'DISK' || type === 'SYNCED') !== null;
  if (timeout !== null) {
    const isBrief = isDiskBusy && waited < MIN_WAIT_MICROS;
    return isBrief ? wait : { ...wait, countdown: { name: COUNTDOWNS.timeout, until: timeout } };
  }
  if (!mayKeepWaiting) return null;
  const lagging = stores.filter(({ lane }) => story.lagging.includes(lane.name));
  const [last] = lagging;
  if (last !== undefined && lagging.length === 1) {
    const prefix = `lab/${last.lane.name}/`;
    const until = findTimer(
      world,
      (entity, type) => type === 'REPLAY_DUE' && entity.startsWith(prefix),
    );
    if (until !== null && !isDiskBusy) {
      const speed = Math.max(1, (until - story.touchedAt) / SECOND / SCREEN_SECONDS.longestWait);
      return {
        kind: 'hints',
        speed,
        sentence: describeLag(last, true),
        countdown: { name: COUNTDOWNS.hints, until },
      };
    }
  }
  if (last !== undefined || story.electing.length > 0) return wait;
  const isSpreading = story.savedValue !== null && stores.some(({ isDivergent }) => isDivergent);
  return (isSpreading || hasWorkload(moment.lab)) && waited < WORKLOAD_MICROS ? wait : null;
}

function getFinalCaption({ lagging, savedValue, result }: Story, { stores, lab }: Moment): Pace {
  const behind = stores.find(({ lane }) => lagging.includes(lane.name));
  const missed = savedValue === null ? null : describeMissedWrite(savedValue, stores, lab);
  return {
    kind: 'rest',
    speed: 'rest',
    sentence: behind ? describeLag(behind, false) : (missed ?? result),
  };
}
