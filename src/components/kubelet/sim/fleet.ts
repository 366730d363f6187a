import { SortedMap } from '../../../kernel/sortedMap';
import type { Call, Component, Effect, Micros } from '../../../kernel/types';

/**
 * The actor that keeps the beat of a large cluster. Its kubelets hand it their routine timers, and it plays all that
 * are due in one round, which is one event. Each of them still acts on its own state and asks over its own connection.
 */
export const FLEET = 'fleet';
export const FLEET_BEYOND = 200;

/** A twentieth of a Lease's jitter. Longer rounds would fill the API server's seats, which real kubelets do not. */
const ROUND: Micros = 20_000;
const BEATS = ['lease', 'nodeStatus'];
/** What comes sooner is news or a retry, and keeps its exact time. */
const ROUTINE: Micros = 10_000_000;

interface FleetState {
  /** The round of each timer, by `KUBELET KEY`. */
  readonly due: SortedMap<Micros>;
  /** By `ROUND KUBELET KEY`. */
  readonly calls: SortedMap<Call>;
}

export const NEW_FLEET: FleetState = { due: SortedMap.of(), calls: SortedMap.of() };

/** Replaces a kubelet's timer; null = by none. */
interface Beat {
  readonly type: 'BEAT';
  readonly key: string;
  readonly timer: Extract<Effect, { kind: 'timer' }> | null;
}

export const fleet: Component<FleetState> = {
  react({ due, calls }, { id, at, from, body }) {
    if (body.type === 'ROUND') {
      const round = calls.range(`${at} `, `${at}!`);
      const left = calls.withAll(round.map(([key]) => [key, null]));
      return [{ due, calls: left }, round.map(([, call]) => call)];
    }
    const { key, timer } = body as Beat; // it hears nothing else
    const name = `${from} ${key}`;
    const others = calls.without(`${due.get(name)} ${name}`);
    if (timer === null) return [{ due, calls: others }, []];
    const round = Math.ceil((at + timer.after) / ROUND) * ROUND;
    const call: Call = { kind: 'call', to: from, body: timer.body, cause: id };
    return [
      { due: due.with(name, round), calls: others.with(`${round} ${name}`, call) },
      [{ kind: 'timer', key: String(round), after: round - at, body: { type: 'ROUND' } }],
    ];
  },
};

/** The same kubelet, whose routine timers are the fleet's. */
export function ofFleet<S>(kubelet: Component<S>): Component<S> {
  return {
    react(state, event) {
      const [next, effects] = kubelet.react(state, event);
      return [next, effects.flatMap(handedOver)];
    },
  };
}

function handedOver(effect: Effect): Effect | Effect[] {
  if (effect.kind === 'cancelAll') return [effect, ...BEATS.map((key) => beat(key, null))];
  if (!('key' in effect && BEATS.includes(effect.key))) return effect;
  const { key } = effect;
  return effect.kind === 'timer' && effect.after >= ROUTINE
    ? [{ kind: 'cancel', key }, beat(key, effect)]
    : [effect, beat(key, null)];
}

function beat(key: string, timer: Beat['timer']): Call {
  const body: Beat = { type: 'BEAT', key, timer };
  return { kind: 'call', to: FLEET, body };
}
