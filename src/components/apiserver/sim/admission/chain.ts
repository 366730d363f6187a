import type { KubeObject } from '../../../../kube/types';
import type { Kind } from '../../kinds/kind';
import type { InFlight, User, Verdict } from '../../types';
import { objectsUnder, unseenBy } from '../cache';
import { isDryRun } from '../deleting';
import { drawBelow } from '../draws';
import type { ServerTurn } from '../etcd';
import { askSelf, sleep } from '../loopback';
import { failure, invalid, qualified, refusal, refuse } from '../status';
import { scaleOf } from '../subresources';
import { ALLOWED, type Attributes, type Decision } from './plugin';
import { type Phase, pluginsFor } from './plugins';

/** Asks the plugins one after the other, and goes on at the one that has waited (apiserver pkg/admission/chain.go). */

type Shown = Pick<Attributes, 'object' | 'before'>;

/** All have let it pass. */
interface Admitted {
  readonly flight: InFlight;
  readonly object: KubeObject | null;
}

/** Mutating admission of a body that has its defaults. */
export function mutate(turn: ServerTurn, flight: InFlight, shown: Shown): Admitted | Verdict {
  return ask(turn, flight, 'mutate', shown);
}

/** Validating admission; then what may be given only once is given. */
export function admit(turn: ServerTurn, from: InFlight): Verdict {
  const asked = ask(turn, from, 'validate', shownOf(from));
  if ('event' in asked) return asked;
  const { flight } = asked;
  const { object, info } = flight;
  const kind = flight.kind as Kind; // routing has found it
  if (kind.allocated === null || object === null || info.verb === 'delete')
    return { event: 'PASSED', flight };
  const leaving = turn.state.inFlight.flatMap((one) =>
    one.kind === kind && one.stage === 'storage' && one.request !== flight.request
      ? (one.object ?? [])
      : [],
  );
  const others = [...objectsUnder(turn, kind.prefix), ...unseenBy(turn), ...leaving];
  const given = kind.allocated(
    object,
    others,
    (below) => drawBelow(turn, below),
    turn.state.options.services,
  );
  if (typeof given === 'string')
    return refuse(failure(500, 'InternalError', `Internal error occurred: ${given}`));
  return 'metadata' in given
    ? { event: 'PASSED', flight: { ...flight, object: given } }
    : refuse(invalid(kind, object.metadata.name, given));
}

/** Plugins see what an endpoint takes, which is not always what it stores. */
export function shownOf({ kind, info, sent, object, existing }: InFlight): Shown {
  const { verb, subresource } = info;
  if (subresource === 'binding' || subresource === 'eviction')
    return { object: sent, before: null };
  if (subresource === 'scale')
    return {
      object: object && scaleOf(object, kind),
      before: existing && scaleOf(existing, kind),
    };
  return { object: verb === 'delete' ? null : object, before: existing };
}

/** Notes who has made the object what it is now, unless it was that before. */
export function mutatedBy(flight: InFlight, by: string, object: KubeObject): InFlight {
  const { mutations } = flight;
  return mutations.at(-1)?.object === object
    ? flight
    : { ...flight, mutations: [...mutations, { by, object }] };
}

function ask(turn: ServerTurn, from: InFlight, phase: Phase, shown: Shown): Admitted | Verdict {
  const { paused } = from;
  let flight = paused === null ? from : { ...from, paused: null, heard: undefined };
  let { at, object, memos, round } = paused ?? { ...START, object: shown.object };
  let attributes = attributesOf(turn, flight, { object, before: shown.before });
  const { operation, kind, subresource } = attributes;
  const write = `${operation} ${qualified(kind)}${subresource && `/${subresource}`}` as const;
  const plugins = pluginsFor(turn.state, phase, write);
  let heard = paused === null ? undefined : from.heard;
  for (; ; at += 1) {
    if (at === plugins.length && round === 'repeated') [at, round] = [0, 'second'];
    const plugin = plugins[at];
    if (plugin === undefined) return { flight, object };
    const { name } = plugin;
    const isReinvoked = round === 'second';
    attributes = { ...attributes, flight, object, memo: memos[name], heard, isReinvoked };
    heard = undefined;
    const decision = plugin[phase]?.(attributes) ?? ALLOWED;
    if (decision === ALLOWED) continue;
    const { refused, waits, memo, mutations = [] } = decision;
    flight = withRemarks(flight, decision);
    for (const one of decision.object ? [{ by: name, object: decision.object }] : mutations) {
      if (one.object !== object) flight = mutatedBy(flight, one.by, one.object);
      object = one.object;
    }
    if (refused !== undefined)
      return { event: 'ANSWERED', reply: refusal(refused), flight: { ...flight, refusedBy: name } };
    if (memo !== undefined) memos = { ...memos, [name]: memo };
    if (decision.reinvokes && round === 'only') round = 'repeated';
    if (waits === undefined) continue;
    flight = { ...flight, paused: { plugin: name, at, object, memos, round } };
    if ('behind' in waits) return { event: 'WAITS', flight: { ...flight, awaits: waits.behind } };
    return 'after' in waits ? sleep(turn, flight, waits.after) : askSelf(turn, flight, waits);
  }
}

const START: Pick<NonNullable<InFlight['paused']>, 'at' | 'memos' | 'round'> = {
  at: 0,
  memos: {},
  round: 'only',
};

function attributesOf(turn: ServerTurn, flight: InFlight, { object, before }: Shown): Attributes {
  const { subresource, namespace, name } = flight.info;
  return {
    turn,
    flight,
    kind: flight.kind as Kind, // routing has found it
    operation: object === null ? 'DELETE' : before === null ? 'CREATE' : 'UPDATE',
    subresource,
    namespace,
    name: name || (object?.metadata.name ?? ''),
    user: flight.user as User, // authentication has found it
    isDryRun: isDryRun(flight),
    object,
    before,
    isReinvoked: false,
    memo: undefined,
    heard: undefined,
  };
}

function withRemarks(flight: InFlight, { warnings = [], annotations }: Decision): InFlight {
  if (warnings.length === 0 && annotations === undefined) return flight;
  return {
    ...flight,
    warnings: [...new Set([...flight.warnings, ...warnings])],
    annotations: { ...flight.annotations, ...annotations },
  };
}
