import type { Body } from '../../../kernel/types';
import { pathOf } from '../../../kube/api';
import { type Answer, type Ask, call, callAfter } from '../../../kube/client/apiClient';
import { referenceTo } from '../../../kube/client/recorder';
import { wake } from '../../../kube/daemon';
import { microTime } from '../../../kube/time';
import type { KubeEvent, Pod } from '../../../kube/types';
import { schedulerNameOf } from '../schedulerConfig';
import type { ToldEvent } from '../types';
import { type SchedulerTurn, set } from './schedulerTurn';

/**
 * What the scheduler says about pods. It has client-go's newer recorder (tools/events): what is said again of a pod
 * that has not changed becomes a series, whatever its text; its number is written when it begins and when it is over.
 */

/** A series is over when nothing came for so long (finishTime). */
const SILENCE = 360_000_000;
/** A server that cannot be reached is tried again (defaultSleepDuration, maxTriesPerEvent). */
const RETRY = 10_000_000;
const TRIES = 12;

const EVENTS = { apiVersion: 'v1', resource: 'events' };

interface ToldPurpose extends Body {
  readonly type: 'EVENT_TOLD';
  readonly ask: Ask;
  readonly tries: number;
}

/** Type, reason, and what the scheduler was about to do. */
type Occasion = readonly [type: KubeEvent['type'], reason: string, action: string];
export const SCHEDULED: Occasion = ['Normal', 'Scheduled', 'Binding'];
export const FAILED: Occasion = ['Warning', 'FailedScheduling', 'Scheduling'];
export const PREEMPTED: Occasion = ['Normal', 'Preempted', 'Preempting'];

/** Longer texts are cut off (validation.NoteLengthLimit). */
const NOTE_LENGTH = 1024;
const CUT = ' ...';

export function tell(
  turn: SchedulerTurn,
  pod: Pod,
  [type, reason, action]: Occasion,
  message: string,
  schedulerName = schedulerNameOf(pod.spec),
): void {
  const { now, state } = turn;
  const { told, epoch, name: host } = state;
  const { name, namespace = 'default', uid, resourceVersion } = pod.metadata;
  const key = [type, action, reason, namespace, name, uid, resourceVersion].join('/');
  const before = told.get(key);
  if (before !== undefined) {
    const again = { ...before, count: before.count + 1, at: now };
    set(turn, { told: told.with(key, again) });
    if (again.count === 2) writeSeries(turn, again);
    return;
  }
  // Several of one instant differ in their last digits, as nanoseconds would.
  const nanos = BigInt(epoch + now) * 1000n + BigInt(told.size % 1000);
  const event: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${nanos.toString(16)}`, namespace } as KubeEvent['metadata'], // the server adds the rest
    involvedObject: referenceTo(pod),
    type,
    reason,
    action,
    message:
      message.length > NOTE_LENGTH ? message.slice(0, NOTE_LENGTH - CUT.length) + CUT : message,
    source: {},
    firstTimestamp: null,
    lastTimestamp: null,
    eventTime: microTime(epoch, now),
    reportingComponent: schedulerName,
    reportingInstance: `${schedulerName}-${host}`,
  };
  if (told.size === 0) wake(turn, 'series', SILENCE, { type: 'SERIES' });
  const first: ToldEvent = { name: event.metadata.name, namespace, count: 1, at: now };
  set(turn, { told: told.with(key, first) });
  write(turn, { method: 'POST', path: pathOf(EVENTS, { namespace }), body: event });
}

/** Every six minutes, as long as there is something to remember (finishSeries). */
export function endSeries(turn: SchedulerTurn): void {
  let { told } = turn.state;
  for (const [key, event] of told) {
    if (event.at > turn.now - SILENCE) continue;
    if (event.count > 2) writeSeries(turn, event);
    told = told.without(key);
  }
  set(turn, { told });
  if (told.size > 0) wake(turn, 'series', SILENCE, { type: 'SERIES' });
}

function writeSeries(turn: SchedulerTurn, { name, namespace, count, at }: ToldEvent): void {
  write(turn, {
    method: 'PATCH',
    path: pathOf(EVENTS, { namespace, name }),
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { series: { count, lastObservedTime: microTime(turn.state.epoch, at) } },
  });
}

function write(turn: SchedulerTurn, ask: Ask): void {
  const what: ToldPurpose = { type: 'EVENT_TOLD', ask, tries: 1 };
  call(turn, ask, what);
}

/** Whatever a server answers is final; false = it was asked something else. */
export function hearTold(turn: SchedulerTurn, { what, code }: Answer): boolean {
  if (what.type !== 'EVENT_TOLD') return false;
  const { ask, tries } = what as ToldPurpose;
  if (code === 0 && tries < TRIES)
    callAfter(turn, RETRY, ask, { ...what, tries: tries + 1 } as ToldPurpose);
  return true;
}
