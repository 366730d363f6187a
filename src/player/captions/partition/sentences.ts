/** The caption texts of the diagram that compares replicated stores, in English and Korean. */

import { type Action, describeAction } from '../../../actions/registry';
import { withParticle } from '../../../i18n/korean';
import type { LocalizedText } from '../../../i18n/text';
import type { SentRequest } from '../../../sim/consistency/laneView';
import { type ConsistencySpec, isElectedByMajority } from '../../../sim/consistency/types';
import type { Micros } from '../../../sim/kernel/types';
import { holdsReplica, type StoreStatus } from './storeStatus';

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

const asTopic = ({ ko }: LocalizedText): string => withParticle(ko, '은/는');

function formatTime(micros: Micros): string {
  if (micros >= 1_000_000) return `${Math.round(micros / 100_000) / 10}\u00a0s`;
  return `${micros < 10_000 ? Math.round(micros / 100) / 10 : Math.round(micros / 1_000)}\u00a0ms`;
}

function join(parts: readonly LocalizedText[], en = ' ', ko = ' '): LocalizedText {
  return { en: parts.map((part) => part.en).join(en), ko: parts.map((part) => part.ko).join(ko) };
}

/** Returns a site's name if `nodes` are exactly its machines, or else the machines' names. */
function nameGroup(nodes: readonly string[], { regions, sites }: ConsistencySpec): LocalizedText {
  const names = nodes.join(', ');
  return (
    sites?.[regions.findIndex((region) => region.join(', ') === names)] ?? { en: names, ko: names }
  );
}

function nameLocation(node: string, { regions, sites }: ConsistencySpec): LocalizedText {
  const site = sites?.[regions.findIndex((region) => region.includes(node))];
  return { en: site ? `In ${site.en}` : `At ${node}`, ko: `${site?.ko ?? node}에서` };
}

function nameKey(key: string): LocalizedText {
  return key === 'price' ? { en: 'the price', ko: '가격' } : { en: key, ko: key };
}

export function describeOpening(
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
  key: string,
): LocalizedText {
  const names = join(
    stores.map(({ name }) => name),
    ' and ',
    ', ',
  );
  const sites = join(lab.sites ?? [], ' and ', ', ');
  const keeps = stores.length === 1 ? 'keeps' : 'each keep';
  return {
    en: `${names.en} ${keeps} ${nameKey(key).en} on machines in ${sites.en}.`,
    ko: `${asTopic(names)} ${sites.ko}의 머신에 ${withParticle(nameKey(key).ko, '을/를')} 저장해요.`,
  };
}

export function describeTouch(
  action: Action,
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
): LocalizedText {
  switch (action.do) {
    case 'send': {
      const [at, key] = [nameLocation(action.node, lab), nameKey(action.key)];
      const object = withParticle(key.ko, '을/를');
      if (action.value === undefined)
        return { en: `${at.en}, you ask for ${key.en}.`, ko: `${at.ko} ${object} 읽어요.` };
      return {
        en: `${at.en}, you set ${key.en} to ${action.value}.`,
        ko: `${at.ko} ${object} ${withParticle(action.value, '으로/로')} 바꿔요.`,
      };
    }
    case 'partition': {
      const sides = join(
        action.groups.map((group) => nameGroup(group, lab)),
        ' and ',
        '–',
      );
      return {
        en: `You cut the network between ${sides.en}. That is a partition.`,
        ko: `${sides.ko} 사이의 네트워크를 끊었어요. 이것이 네트워크 분할(partition)이에요.`,
      };
    }
    case 'heal':
      return {
        en: 'You healed the network. Messages can cross again.',
        ko: '네트워크를 복구했어요. 메시지가 다시 오갈 수 있어요.',
      };
    case 'distance': {
      const [site, time] = [nameGroup(action.targets, lab), formatTime(action.delay)];
      return {
        en: `You moved ${site.en} ${time} away. Read there, and see who waits.`,
        ko: `${site.ko}까지 이제 편도 ${withParticle(time, '이에요/예요')}. 그곳에서 읽으면 누가 기다릴까요?`,
      };
    }
    case 'crash':
      return join([
        {
          en: `You switched off ${action.target}.`,
          ko: `${withParticle(action.target, '을/를')} 껐어요.`,
        },
        ...describeOutage(stores),
      ]);
    case 'restart':
      return join([
        {
          en: `You switched on ${action.target}.`,
          ko: `${withParticle(action.target, '을/를')} 켰어요.`,
        },
        ...describeOutage(stores),
      ]);
    default:
      return {
        en: `Your action: ${describeAction(action, 'en')}.`,
        ko: `실행한 동작: ${describeAction(action, 'ko')}.`,
      };
  }
}

function describeOutage(stores: readonly StoreStatus[]): LocalizedText[] {
  if (stores.every(({ nodes }) => nodes.every(({ status }) => status === 'stopped')))
    return [
      {
        en: 'All replicas are off. Switch them on: their disks keep the data.',
        ko: '복제본이 모두 꺼졌어요. 데이터는 디스크에 남아 있으니 다시 켜 보세요.',
      },
    ];
  const stuck = stores.find(
    ({ lane, quorum }) => isElectedByMajority(lane.protocol) && quorum.length === 0,
  );
  if (stuck === undefined) return [];
  return [
    {
      en: `${stuck.name.en} has no majority of running, connected replicas.`,
      ko: `${asTopic(stuck.name)} 켜져 있고 서로 연결된 복제본이 과반수가 안 돼요.`,
    },
  ];
}

/** Describes each store's response to one request. Identical results become "each store …". */
export function describeAnswers(
  requests: readonly StoreRequest[],
  node: string,
  lab: ConsistencySpec,
): LocalizedText {
  const at = nameLocation(node, lab);
  const results = requests.map(({ store, request }) => ({
    name: store.name,
    ...describeResult({ store, request }),
  }));
  const [first, ...others] = results;
  const areAlike = first && others.length > 0 && others.every(({ en }) => en === first.en);
  const told = areAlike ? [{ ...first, name: { en: 'each store', ko: '모든 저장소' } }] : results;
  const clauses = join(
    told.map(({ name, en, ko }) => ({ en: `${name.en} ${en}.`, ko: `${asTopic(name)} ${ko}.` })),
  );
  return { en: `${at.en}, ${clauses.en}`, ko: `${at.ko} ${clauses.ko}` };
}

function describeResult({ store, request }: StoreRequest): LocalizedText {
  const { heard, writes, node } = request;
  const isOff = store.nodes.some(({ name, status }) => name === node && status === 'stopped');
  if (isOff && heard?.outcome !== 'ok' && !request.hasError)
    return {
      en: `is silent, because ${node} is off`,
      ko: `${withParticle(node, '이/가')} 꺼져 있어서 응답이 없어요`,
    };
  if (heard === null) {
    return store.lane.protocol.kind === 'raft'
      ? { en: 'waits for other replicas', ko: '다른 복제본의 확인을 기다려요' }
      : { en: 'has not answered yet', ko: '아직 응답하지 않았어요' };
  }
  const time = formatTime(heard.took);
  if (heard.outcome === 'fail') return { en: 'rejects the request', ko: '요청을 거부해요' };
  if (request.hasError)
    return { en: `returns an error after ${time}`, ko: `${time} 뒤에 오류를 돌려줬어요` };
  if (heard.outcome !== 'ok')
    return { en: `gives no answer in ${time}`, ko: `${time} 동안 응답하지 않았어요` };
  const when =
    heard.took === 0
      ? { en: 'immediately', ko: '즉시' }
      : { en: `after ${time}`, ko: `${time} 만에` };
  const object = withParticle(heard.value ?? '빈 값', '을/를');
  const value = heard.value ?? '“not found”';
  if (writes) return { en: `saves ${value} ${when.en}`, ko: `${when.ko} ${object} 저장했어요` };
  if (heard.missed === null)
    return { en: `says ${value} ${when.en}`, ko: `${when.ko} ${object} 돌려줬어요` };
  return {
    en: `still says ${value}, not ${heard.missed}: a stale read`,
    ko: `${heard.missed} 대신 오래된 값(stale) ${object} 돌려줬어요`,
  };
}

/** Names the machines that a saved write has reached in no store; null if there are none. */
export function describeMissedWrite(
  value: string,
  stores: readonly StoreStatus[],
  lab: ConsistencySpec,
): LocalizedText | null {
  const lacksValue = (name: string) =>
    stores.every(({ nodes }) =>
      nodes.some(
        (node) => node.name === name && holdsReplica(node) && !node.values.includes(value),
      ),
    );
  const missed = lab.nodes.filter(lacksValue);
  if (missed.length === 0) return null;
  const group = nameGroup(missed, lab);
  return {
    en: `The new value ${value} is saved, but it has not reached ${group.en}.`,
    ko: `새 값 ${withParticle(value, '은/는')} 저장됐지만 ${group.ko}에는 도착하지 못했어요.`,
  };
}

export function describeElection({ name, leader }: StoreStatus): LocalizedText {
  if (leader === null)
    return {
      en: `The majority of ${name.en} has no leader, and must elect one.`,
      ko: `${name.ko}의 과반수 쪽에 리더가 없어서 새로 선출해야 해요.`,
    };
  return {
    en: `${leader} now leads ${name.en}, with a majority.`,
    ko: `이제 ${withParticle(leader, '이/가')} 과반수와 연결된 ${name.ko} 리더예요.`,
  };
}

export function describeLag({ name }: StoreStatus, hasHint: boolean): LocalizedText {
  if (hasHint)
    return {
      en: `${name.en} is still behind. It keeps the missed write as a hint, for its next round.`,
      ko: `${asTopic(name)} 아직 뒤처져 있어요. 놓친 쓰기를 힌트로 보관했다가 다음 차례에 보내요.`,
    };
  return {
    en: `The replicas of ${name.en} still hold different values.`,
    ko: `${name.ko} 복제본들의 값이 아직 서로 달라요.`,
  };
}

export function describeCatchUp({ name, lane }: StoreStatus, isByHint: boolean): LocalizedText {
  let reason = { en: 'the missed write has arrived', ko: '놓친 쓰기가 도착했어요' };
  if (isByHint)
    reason = { en: 'the hint has delivered the missed write', ko: '놓친 쓰기가 힌트로 전달됐어요' };
  else if (lane.protocol.kind === 'raft')
    reason = { en: 'its leader has sent what was missing', ko: '리더가 빠진 내용을 보냈어요' };
  return {
    en: `${name.en} has caught up: ${reason.en}.`,
    ko: `${withParticle(name.ko, '이/가')} 따라잡았어요. ${reason.ko}.`,
  };
}

export function describeCatchUps(catchUps: readonly CatchUp[]): LocalizedText {
  const times = catchUps.map(({ store, after }) => ({
    en: `${store.en} after ${formatTime(after)}`,
    ko: `${asTopic(store)} ${formatTime(after)}`,
  }));
  const list = join(times, ', and ', ', ');
  return { en: `The replicas have caught up: ${list.en}.`, ko: `${list.ko} 만에 따라잡았어요.` };
}
