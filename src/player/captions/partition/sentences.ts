/** Chooses the sentences of the diagram that compares replicated stores. */

import { type Action, describeAction } from '../../../actions/registry';
import type { LocalizedText } from '../../../i18n/text';
import type { SentRequest } from '../../../sim/consistency/laneView';
import { type ConsistencySpec, isElectedByMajority } from '../../../sim/consistency/types';
import type { Micros } from '../../../sim/kernel/types';
import type { Sentence } from '../sentences';
import { holdsReplica, type StoreStatus } from './storeStatus';
import { say } from './texts';

/** One request of the user, as one store got it. */
export interface StoreRequest {
  readonly store: StoreStatus;
  readonly request: SentRequest;
}

export interface CatchUp {
  readonly store: LocalizedText;
  readonly after: Micros;
}

export const COUNTDOWNS = {
  timeout: { en: 'Client timeout', ko: '클라이언트 타임아웃' },
  hints: { en: 'Next round of hints', ko: '다음 힌트 전달' },
};

function describeTime(micros: Micros): Sentence {
  if (micros >= 1_000_000) return say('seconds', { amount: Math.round(micros / 100_000) / 10 });
  return say('milliseconds', {
    amount: micros < 10_000 ? Math.round(micros / 100) / 10 : Math.round(micros / 1_000),
  });
}

/** Returns a site's name if `nodes` are exactly its machines, or else the machines' names. */
function nameGroup(
  nodes: readonly string[],
  { regions, sites }: ConsistencySpec,
): LocalizedText | Sentence {
  return (
    sites?.[regions.findIndex((region) => region.join() === nodes.join())] ??
    say('machines', { nodes })
  );
}

function nameLocation(node: string, { regions, sites }: ConsistencySpec): Sentence {
  const site = sites?.[regions.findIndex((region) => region.includes(node))];
  return site ? say('inSite', { site }) : say('atNode', { node });
}

function nameKey(key: string): LocalizedText {
  return key === 'price' ? { en: 'the price', ko: '가격' } : { en: key, ko: key };
}

export function describeOpening(
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
  key: string,
): Sentence {
  return say('opening', {
    stores: stores.map(({ name }) => name),
    key: nameKey(key),
    sites: lab.sites ?? [],
  });
}

export function describeTouch(
  action: Action,
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
): Sentence {
  switch (action.do) {
    case 'send': {
      const [at, key] = [nameLocation(action.node, lab), nameKey(action.key)];
      const { value } = action;
      return value === undefined
        ? say('youRead', { at, key })
        : say('youWrote', { at, key, value });
    }
    case 'partition':
      return say('youCut', { sides: action.groups.map((group) => nameGroup(group, lab)) });
    case 'heal':
      return say('youHealed');
    case 'distance':
      return say('youMoved', {
        site: nameGroup(action.targets, lab),
        time: describeTime(action.delay),
      });
    case 'crash':
      return withOutage(say('switchedOff', { node: action.target }), stores);
    case 'restart':
      return withOutage(say('switchedOn', { node: action.target }), stores);
    default:
      return say('acted', {
        phrase: { en: describeAction(action, 'en'), ko: describeAction(action, 'ko') },
      });
  }
}

function withOutage(touch: Sentence, stores: readonly StoreStatus[]): Sentence {
  if (stores.every(({ nodes }) => nodes.every(({ status }) => status === 'stopped')))
    return say('allOff', { touch });
  const stuck = stores.find(
    ({ lane, quorum }) => isElectedByMajority(lane.protocol) && quorum.length === 0,
  );
  return stuck ? say('noMajority', { touch, store: stuck.name }) : touch;
}

/** Describes each store's response to one request. Identical results become "each store …". */
export function describeAnswers(
  requests: readonly StoreRequest[],
  node: string,
  lab: ConsistencySpec,
): Sentence {
  const at = nameLocation(node, lab);
  const results = requests.map(({ store, request }) => ({
    store: store.name,
    result: describeResult({ store, request }),
  }));
  const [first, ...others] = results;
  const areAlike =
    first && others.length > 0 && others.every(({ result }) => result.en === first.result.en);
  const told = areAlike ? [{ ...first, store: say('eachStore') }] : results;
  return say('answers', { at, answers: told.map((answer) => say('answer', answer)) });
}

function describeResult({ store, request }: StoreRequest): Sentence {
  const { heard, writes, node } = request;
  const isOff = store.nodes.some(({ name, status }) => name === node && status === 'stopped');
  if (isOff && heard?.outcome !== 'ok' && !request.hasError) return say('silent', { node });
  if (heard === null)
    return say(store.lane.protocol.kind === 'raft' ? 'awaitsReplicas' : 'unanswered');
  const time = describeTime(heard.took);
  if (heard.outcome === 'fail') return say('rejects');
  if (request.hasError) return say('returnsError', { time });
  if (heard.outcome !== 'ok') return say('timesOut', { time });
  const when = heard.took === 0 ? say('immediately') : say('after', { time });
  const value = heard.value ?? say('notFound');
  if (writes) return say('saves', { value, when });
  return heard.missed === null
    ? say('says', { value, when })
    : say('stale', { value, missed: heard.missed });
}

/** Names the machines that a saved write has reached in no store; null if there are none. */
export function describeMissedWrite(
  value: string,
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
): Sentence | null {
  const lacksValue = (name: string) =>
    stores.every(({ nodes }) =>
      nodes.some(
        (node) => node.name === name && holdsReplica(node) && !node.values.includes(value),
      ),
    );
  const missed = lab.nodes.filter(lacksValue);
  if (missed.length === 0) return null;
  return say('missedWrite', { value, group: nameGroup(missed, lab) });
}

export function describeElection({ name: store, leader }: StoreStatus): Sentence {
  return leader === null ? say('mustElect', { store }) : say('elected', { store, leader });
}

export function describeCatchUp({ name, lane }: StoreStatus, isByHint: boolean): Sentence {
  const usual = lane.protocol.kind === 'raft' ? 'byLeader' : 'byWrite';
  return say('caughtUp', { store: name, cause: say(isByHint ? 'byHint' : usual) });
}

export function describeCatchUps(catchUps: readonly CatchUp[]): Sentence {
  const times = catchUps.map(({ store, after }) =>
    say('catchUpTime', { store, time: describeTime(after) }),
  );
  return say('allCaughtUp', { times });
}
