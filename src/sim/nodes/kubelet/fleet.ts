import { SortedMap } from '../../base/kernel/sortedMap';
import type { CallEffect, Component, Effect, Micros } from '../../base/kernel/types';

/**
 * The fleet batches the heartbeats of a large cluster. Kubelets delegate their routine timers to
 * it, and it fires all that are due in a single event. Each kubelet still acts on its own state and
 * uses its own connection.
 */
export const FLEET_ID = 'fleet';
export const FLEET_THRESHOLD_NODES = 200;

/**
 * One twentieth of a Lease's jitter. Longer batches would exhaust the API server's seats, which
 * real kubelets do not.
 */
const BATCH_INTERVAL_MICROS: Micros = 20_000;
const BATCHED_TIMER_KEYS = ['lease', 'nodeStatus'];
/** Shorter timers are for changes or retries, and keep their exact time. */
const MIN_BATCHED_DELAY_MICROS: Micros = 10_000_000;

interface FleetState {
  /** The batch time of each timer, by `KUBELET KEY`. */
  readonly due: SortedMap<Micros>;
  /** Pending calls by `BATCH_TIME KUBELET KEY`. */
  readonly calls: SortedMap<CallEffect>;
}

export const INITIAL_FLEET_STATE: FleetState = { due: SortedMap.of(), calls: SortedMap.of() };

/** Replaces a kubelet's timer, or cancels it if `timer` is null. */
interface SetTimerBody {
  readonly type: 'BEAT';
  readonly key: string;
  readonly timer: Extract<Effect, { kind: 'timer' }> | null;
}

export const fleetComponent: Component<FleetState> = {
  react({ due, calls }, { id, at, from, body }) {
    if (body.type === 'ROUND') {
      const round = calls.range(`${at} `, `${at}!`);
      const remaining = calls.withAll(round.map(([key]) => [key, null]));
      return [{ due, calls: remaining }, round.map(([, call]) => call)];
    }
    const { key, timer } = body as SetTimerBody; // the only other message type
    const name = `${from} ${key}`;
    const others = calls.without(`${due.get(name)} ${name}`);
    if (timer === null) return [{ due, calls: others }, []];
    const round = Math.ceil((at + timer.after) / BATCH_INTERVAL_MICROS) * BATCH_INTERVAL_MICROS;
    const call: CallEffect = { kind: 'call', to: from, body: timer.body, cause: id };
    return [
      { due: due.with(name, round), calls: others.with(`${round} ${name}`, call) },
      [{ kind: 'timer', key: String(round), after: round - at, body: { type: 'ROUND' } }],
    ];
  },
};

/** Wraps a kubelet so that the fleet runs its routine timers. */
export function withBatchedTimers<S>(kubelet: Component<S>): Component<S> {
  return {
    react(state, event, entities, network) {
      const [next, effects] = kubelet.react(state, event, entities, network);
      return [next, effects.flatMap(delegateToFleet)];
    },
  };
}

function delegateToFleet(effect: Effect): Effect | Effect[] {
  if (effect.kind === 'cancelAll')
    return [effect, ...BATCHED_TIMER_KEYS.map((key) => buildSetTimerCall(key, null))];
  if (!('key' in effect && BATCHED_TIMER_KEYS.includes(effect.key))) return effect;
  const { key } = effect;
  return effect.kind === 'timer' && effect.after >= MIN_BATCHED_DELAY_MICROS
    ? [{ kind: 'cancel', key }, buildSetTimerCall(key, effect)]
    : [effect, buildSetTimerCall(key, null)];
}

function buildSetTimerCall(key: string, timer: SetTimerBody['timer']): CallEffect {
  const body: SetTimerBody = { type: 'BEAT', key, timer };
  return { kind: 'call', to: FLEET_ID, body };
}
