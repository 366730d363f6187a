import { assert } from '../kernel/assert';
import type { Micros } from '../kernel/types';
import { compileCondition } from '../scenario/conditions';
import { lookUp, type PathReader, readerOf } from '../scenario/outcome';
import type { Criterion } from './grammar';
import type { Probe } from './probes';
import * as probes from './probes';

/** Turns one part of a parsed question into the probe that tests it after each event of a run. */
export function compileProbe(criterion: Criterion): Probe<never> {
  switch (criterion.kind) {
    case 'ready': {
      const probe = READY_PROBES[criterion.name];
      assert(probe !== undefined, `the question ${criterion.name} has a probe`);
      return probe;
    }
    case 'moment':
      return (_, { at }, { script }) => ({
        near: (script.fired[criterion.name]?.at ?? Number.POSITIVE_INFINITY) <= at ? 1 : 0,
      });
    case 'event':
      return createEventProbe(criterion);
    case 'path':
      return comparing(criterion.path, criterion.sign, criterion.wanted);
  }
}

function createEventProbe({
  type,
  where,
  times,
}: Extract<Criterion, { kind: 'event' }>): Probe<never> {
  const pattern = { type, member: null, from: null, to: null, where };
  const probe: Probe<{ readonly count: number; readonly hasLed: true }> = (
    before,
    event,
    world,
    watched,
  ) => {
    const is = (wanted: typeof where) =>
      compileCondition({ event: { ...pattern, where: wanted }, after: '' }, watched)(event, world);
    if (!is({})) return before;
    const count = before.memory?.count ?? 0;
    if (is(where))
      return { near: Math.min(1, (count + 1) / times), memory: { count: count + 1, hasLed: true } };
    // A field that is misspelt is never there.
    const fields = [
      event.body,
      ...event.notes.flatMap(({ reason, data }) => (reason === type ? data : [])),
    ];
    const hasLed = fields.some((one) =>
      Object.keys(where).every((key) => lookUp(one, key) !== undefined),
    );
    return hasLed ? { ...before, memory: { count, hasLed } } : before;
  };
  return loosely(probe);
}

/** Microseconds between two readings in a laboratory, whose outcome takes long to make. */
const SAMPLED = 500_000;

/** When a path was read last, and whether it has ever led somewhere. */
export interface Read {
  readonly at: Micros;
  readonly hasLed: boolean;
}

function comparing(path: string, sign: string, wanted: string | number | boolean): Probe<never> {
  const readers = new WeakMap<object, PathReader>();
  return loosely<Read>((before, event, world, watched) => {
    const reader = readers.get(watched) ?? readerOf(path, watched);
    readers.set(watched, reader);
    if (!reader.isChangedBy(event)) return before;
    const isFresh =
      Math.floor(event.at / SAMPLED) === Math.floor((before.memory?.at ?? -1) / SAMPLED);
    if (watched.cluster.lab !== null && isFresh) return before;
    const value = reader.read(world, event.at);
    const leads = value !== undefined && typeof value !== 'object';
    const memory = { at: event.at, hasLed: leads || before.memory?.hasLed === true };
    if (!leads) return { near: 0, memory };
    const off = Number(value === '' ? Number.NaN : value) - Number(wanted);
    const isSame = String(value) === String(wanted);
    const holds = {
      '>=': off >= 0,
      '<=': off <= 0,
      '>': off > 0,
      '<': off < 0,
      '=': isSame,
      '!=': !isSame,
      '~': String(value).includes(String(wanted)),
    }[sign];
    const is = String(value).slice(0, 200);
    const near = holds ? 1 : Number.isNaN(off) ? 0 : 1 / (2 + Math.abs(off));
    return { near, says: { en: `${path} is ${is}`, ko: `${path} = ${is}` }, memory };
  });
}

/** Probes differ in what they remember; each is only ever given its own. */
const loosely = <M>(probe: Probe<M>) => probe as unknown as Probe<never>;

/** The probe of each ready question, by the question's name. */
const READY_PROBES: Readonly<Record<string, Probe<never>>> = {
  'two-leaders': loosely(probes.twoLeaders),
  'broken-promise': loosely(probes.brokenPromise),
  'lost-write': loosely(probes.lostWrite),
  'stale-read': loosely(probes.readBackInTime),
  'no-write': loosely(probes.noWrite),
  'pending-with-room': loosely(probes.pendingWithRoom),
  'too-many-pods': loosely(probes.tooManyPods),
  'stuck-rollout': loosely(probes.rollingOut),
  'stuck-namespace': loosely(probes.terminating),
};
