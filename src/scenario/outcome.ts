import type { ObjectOutcome } from '../components/apiserver/objectOutcome';
import type { ClientOutcome } from '../components/client/observe';
import type { ClusterWorld, SimPart, Watched } from '../components/contract';
import type { EtcdOutcome } from '../components/etcd/part';
import type { KubectlOutcome } from '../components/kubectl/observe';
import type { LaneOutcome } from '../components/laboratory/measure/laneOutcome';
import type { SimEvent } from '../kernel/types';
import type { Expectation } from './types';

/** What has become of a run, as plain data that expectations and facts look into. Each component adds its part. */
export interface Outcome
  extends EtcdOutcome,
    Partial<Omit<ObjectOutcome, 'events'>>,
    Partial<KubectlOutcome> {
  readonly clients: Readonly<Record<string, ClientOutcome>>;
  readonly events: { readonly total: number } & Partial<ObjectOutcome['events']>;
  /** By lane; empty without a laboratory. */
  readonly lab: Readonly<Record<string, LaneOutcome>>;
}

/** Of what a run does not have. */
const NOTHING: Omit<Outcome, 'events'> = {
  etcd: { leaderCount: 0, leader: '', term: 0, voters: 0, quorum: 0, members: {} },
  clients: {},
  raft: { violations: 0, broken: [] },
  lab: {},
};

/** `at` = the instant, in microseconds. */
export function outcomeOf(world: ClusterWorld, watched: Watched, at = world.at): Outcome {
  const outcome: Outcome = { ...NOTHING, events: { total: world.step } };
  for (const part of partsOf(watched)) {
    const own = part.outcome?.({ world, at, recall: () => undefined, watched }) ?? {};
    // What nobody asks for is not even counted.
    Object.defineProperties(outcome, Object.getOwnPropertyDescriptors(own));
    if ('events' in own)
      Object.defineProperty(outcome, 'events', {
        enumerable: true,
        get: () => ({ total: world.step, ...(own.events as object) }),
      });
  }
  return outcome;
}

function partsOf({ parts }: Watched): readonly SimPart[] {
  return [...new Set(Object.values(parts))];
}

/** One value of the outcome, for whoever asks again and again: only the component that has it is asked. */
export interface PathReader {
  /** undefined = the path leads nowhere now. */
  read(world: ClusterWorld, at: number): unknown;
  /** Whether an event can have changed it. */
  isChangedBy(event: Pick<SimEvent, 'to'>): boolean;
}

export function readerOf(path: string, watched: Watched): PathReader {
  const [first = ''] = path.split('.');
  /** null = the whole outcome has to be asked. */
  let own: SimPart | null | undefined = path === 'events.total' ? null : undefined;
  let last: { readonly outcome: object; readonly value: unknown } | null = null;
  return {
    read: (world, at) => {
      const look = { world, at, recall: () => undefined, watched };
      if (own === undefined)
        own =
          partsOf(watched).findLast((part) => Object.hasOwn(part.outcome?.(look) ?? {}, first)) ??
          null;
      const outcome = own?.outcome?.(look) ?? outcomeOf(world, watched, at);
      // A component may have the same outcome for many events.
      if (last?.outcome !== outcome) last = { outcome, value: lookUp(outcome, path) };
      return last.value;
    },
    isChangedBy: ({ to }) => {
      const from = own?.outcomeFrom;
      // An event without a receiver is something that was done, such as the start.
      return from === undefined || to === '' || to.startsWith(`${from}/`);
    },
  };
}

/** One expectation, judged. */
export interface Judged {
  readonly ok: boolean;
  readonly path: string;
  readonly expected: string;
  readonly actual: unknown;
}

export function judge(expectation: Expectation, outcome: Outcome | null): Judged {
  const { path, equals, atLeast, atMost, contains } = expectation;
  const expected = [
    equals === undefined ? '' : `equals ${JSON.stringify(equals)}`,
    atLeast === undefined ? '' : `at least ${atLeast}`,
    atMost === undefined ? '' : `at most ${atMost}`,
    contains === undefined ? '' : `contains ${JSON.stringify(contains)}`,
  ].filter((part) => part !== '');
  const actual = outcome === null ? 'the moment never came' : lookUp(outcome, path);
  const ok = outcome !== null && compare(actual, expectation);
  return {
    ok,
    path,
    expected: expected.join(' and '),
    actual: actual === undefined ? 'no such path' : actual,
  };
}

/**
 * Walks a dotted path; undefined when it leads nowhere. Keys may have dots themselves, and elements of a list go by
 * their `name` or `type` as well: `spec.containers.web.image`, `status.conditions.Ready.status`.
 */
export function lookUp(value: unknown, path: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  for (let end = path.indexOf('.'); ; end = path.indexOf('.', end + 1)) {
    const key = end < 0 ? path : path.slice(0, end);
    const inner = fieldOf(value, key);
    if (end < 0) return inner;
    const found = inner === undefined ? undefined : lookUp(inner, path.slice(end + 1));
    if (found !== undefined) return found;
  }
}

function fieldOf(value: object, key: string): unknown {
  if (Object.hasOwn(value, key)) return (value as Readonly<Record<string, unknown>>)[key];
  if (!Array.isArray(value)) return undefined;
  return value.find((one) => one?.name === key || one?.type === key);
}

interface Comparison {
  readonly equals?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly contains?: string;
}

/** Whether a value is as expected; every comparison that is given must hold. */
export function compare(value: unknown, wanted: Comparison): boolean {
  if (value === undefined) return false;
  if (wanted.equals !== undefined && value !== wanted.equals) return false;
  if (wanted.atLeast !== undefined && !(Number(value) >= wanted.atLeast)) return false;
  if (wanted.atMost !== undefined && !(Number(value) <= wanted.atMost)) return false;
  return wanted.contains === undefined || String(value).includes(wanted.contains);
}
