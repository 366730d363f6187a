/** Actions that apply only to the consistency cluster's clients. */

import * as v from 'valibot';
import { withParticle } from '../i18n/korean';
import type { Lang } from '../i18n/text';
import { formatSuggestion } from '../sim/base/text/suggest';
import { getRequestOptions } from '../sim/databases/requestOptions';
import { getReadModes, isMeasuredKey } from '../sim/databases/settings';
import { READ_MODES } from '../sim/kube/config/consistencySpec';
import { integer, name, positiveDuration } from '../sim/kube/config/valueSchemas';
import type { ActionPhrase } from './definition';
import { defineAction } from './definition';
import { findStoreChoice, getChoiceTitle, STORE_CHOICES } from './storeChoices';

const clients = defineAction('clients', {
  requires: 'lab',
  description: 'Sets how often each client of the consistency lab sends an operation.',
  example: { every: '50ms' },
  fields: {
    every: v.pipe(
      positiveDuration,
      v.minValue(10_000, 'write an interval of at least 10ms'),
      v.maxValue(10_000_000, 'write an interval of at most 10s'),
    ),
  },
  dispatch: ({ every }, context) =>
    context
      .findEntities(/^lab\/[^/]+\/[cr]\d+$/)
      .map((to) => ({ to, body: { type: 'PACE', every } })),
  label: ({ every }) => `clients: one op per ${every / 1_000} ms`,
  phrases: {
    en: ({ every }) => `let each client send once in ${every / 1_000} ms`,
    past: ({ every }) => `let each client send once in ${every / 1_000} ms`,
    ko: ({ every }) => `클라이언트 요청 간격 ${every / 1_000} ms`,
  },
});

const ALL_READ_MODES = [...new Set(Object.values(READ_MODES).flat())];

const reads = defineAction('reads', {
  requires: 'lab',
  description: 'Sets the read mode of the clients in one lane of the consistency lab.',
  example: { lane: 'etcd', mode: 'serializable' },
  fields: {
    lane: name,
    mode: v.picklist(ALL_READ_MODES, `write one of ${ALL_READ_MODES.join(', ')}`),
  },
  validate({ lane, mode }, consistency) {
    if (consistency === null) return null;
    const laneSpec = consistency.lanes.find((candidate) => candidate.name === lane);
    const names = consistency.lanes.map((candidate) => candidate.name);
    if (laneSpec === undefined)
      return {
        field: 'lane',
        message: `there is no lane ${lane}`,
        fix: formatSuggestion(lane, names) || `write one of ${names.join(', ')}`,
      };
    const modes = getReadModes(laneSpec.protocol.kind);
    if (modes.includes(mode)) return null;
    return modes.length === 0
      ? {
          field: 'lane',
          message: `${lane} has only one read mode`,
          fix: 'remove the action',
        }
      : {
          field: 'mode',
          message: `${lane} does not support ${mode} reads`,
          fix: `write one of ${modes.join(', ')}`,
        };
  },
  dispatch: ({ lane, mode }, context) =>
    context
      .findEntities(new RegExp(`^lab/${lane}/n\\d+$`))
      .map((to) => ({ to, body: { type: 'READS', mode } })),
  label: ({ lane, mode }) => `${lane}: ${mode} reads`,
  phrases: {
    en: ({ lane, mode }) => `ask ${lane} for ${mode} reads`,
    past: ({ lane, mode }) => `asked ${lane} for ${mode} reads`,
    ko: ({ lane, mode }) => `${lane} 읽기를 ${withParticle(mode, '으로/로')}`,
  },
});

const quorums = defineAction('quorums', {
  requires: 'lab',
  description:
    'Sets how many replicas must answer a read (`r`) and a write (`w`) in a leaderless lane of the consistency lab. Requests in progress keep their quorum.',
  example: { lane: 'store', r: 2, w: 2 },
  fields: { lane: name, r: integer(1, 9), w: integer(1, 9) },
  validate({ lane, r, w }, consistency) {
    if (consistency === null) return null;
    const protocol = consistency.lanes.find((candidate) => candidate.name === lane)?.protocol;
    if (protocol?.kind !== 'leaderless') {
      const names = consistency.lanes.flatMap((other) =>
        other.protocol.kind === 'leaderless' ? [other.name] : [],
      );
      const fix = formatSuggestion(lane, names) || 'add a lane with a leaderless preset';
      return { field: 'lane', message: `there is no leaderless lane ${lane}`, fix };
    }
    if (Math.max(r, w) <= protocol.n) return null;
    return {
      field: r > protocol.n ? 'r' : 'w',
      message: `${lane} has only ${protocol.n} replicas of a key`,
      fix: `write at most ${protocol.n}`,
    };
  },
  dispatch: ({ lane, r, w }, context) =>
    context
      .findEntities(new RegExp(`^lab/${lane}/n\\d+$`))
      .map((to) => ({ to, body: { type: 'QUORUMS', r, w } })),
  label: ({ lane, r, w }) => `${lane}: R=${r} W=${w}`,
  phrases: {
    en: ({ lane, r, w }) => `set ${lane} to R=${r} W=${w}`,
    past: ({ lane, r, w }) => `set ${lane} to R=${r} W=${w}`,
    ko: ({ lane, r, w }) => `${lane} 쿼럼 설정 R=${r} W=${w}`,
  },
});

const follow = defineAction('follow', {
  requires: 'lab',
  description:
    'Shows the steps of the next `write` or `read` in each store of the consistency lab, at any node or at `node`. It changes nothing.',
  example: { op: 'write' },
  fields: { op: v.picklist(['write', 'read'], 'use write or read'), node: v.optional(name) },
  validate: ({ node }, consistency) =>
    node === undefined || consistency === null || consistency.nodes.includes(node)
      ? null
      : {
          field: 'node',
          message: `there is no node ${node}`,
          fix: `write one of ${consistency.nodes.join(', ')}`,
        },
  dispatch: () => [],
  label: ({ op }) => `follow a ${op}`,
  phrases: {
    en: ({ op, node }) => `follow the next ${op}${node ? ` at ${node}` : ''}`,
    past: ({ op, node }) => `followed the next ${op}${node ? ` at ${node}` : ''}`,
    ko: ({ op, node }) =>
      `${node ? `${node}의 ` : ''}다음 ${op === 'read' ? '읽기' : '쓰기'} 따라가기`,
  },
});

const replicas = defineAction('replicas', {
  requires: 'lab',
  description:
    'Sets how many replicas a key has in a leaderless lane of the consistency lab, at most as many as at the start. No data is copied.',
  example: { lane: 'store', n: 2 },
  fields: { lane: name, n: integer(1, 9) },
  validate({ lane, n }, consistency) {
    const error = quorums.validate({ do: 'quorums', lane, r: n, w: n }, consistency, null);
    return error?.field === 'r' ? { ...error, field: 'n' } : error;
  },
  dispatch: ({ lane, n }, context) =>
    context
      .findEntities(new RegExp(`^lab/${lane}/[nu]\\d+$`))
      .map((to) => ({ to, body: { type: 'QUORUMS', n } })),
  phrases: {
    en: ({ lane, n }) => `set ${lane} to N=${n}`,
    past: ({ lane, n }) => `set ${lane} to N=${n}`,
    ko: ({ lane, n }) => `${lane} 복제본 수 설정 N=${n}`,
  },
});

const word = v.pipe(
  v.string('write a word in quotes'),
  v.regex(/^[^\s|]{1,64}$/, 'write 1 to 64 characters, without spaces or |'),
  // Replicas keep their keys in plain objects.
  v.check((text) => !(text in {}), 'write another word'),
);

export const sendAction = defineAction('send', {
  requires: 'lab',
  description: 'Sends one read or write to a node in every store of the consistency lab.',
  example: { node: 'n2', key: 'y', value: '2' },
  fields: {
    node: name,
    lane: v.optional(name),
    key: v.optional(word, 'x'),
    value: v.optional(word),
    option: v.optional(v.string('write an option, such as CONSISTENCY ONE'), ''),
    timeout: v.optional(positiveDuration, '5s'),
    line: v.optional(v.pipe(v.string(), v.maxLength(500, 'write at most 500 characters'))),
  },
  validate({ node, lane: laneName, key, value, option }, consistency) {
    if (consistency === null) return null;
    const names = consistency.lanes.map((lane) => lane.name);
    if (laneName !== undefined && !names.includes(laneName)) {
      const fix = formatSuggestion(laneName, names) || `write one of ${names.join(', ')}`;
      return { field: 'lane', message: `there is no lane ${laneName}`, fix };
    }
    const op = value === undefined ? 'read' : 'write';
    if (op === 'write' && isMeasuredKey(consistency, key)) {
      const message = `Orrery's own clients measure the stores with the key ${key}`;
      return { field: 'key', message, fix: 'write to another key' };
    }
    const known = consistency.lanes.flatMap((lane) => Object.keys(getRequestOptions(lane, op, 1)));
    if (option === '' || known.includes(option))
      return follow.validate({ do: 'follow', op, node }, consistency, null);
    const fix = known[0] ? `write one of ${[...new Set(known)].join(', ')}` : 'remove the option';
    return { field: 'option', message: `no store has the ${op} option ${option}`, fix };
  },
  dispatch({ node, lane = '[^/]+', key, value, option, timeout }, context) {
    const operation = value === undefined ? { op: 'get', key } : { op: 'put', key, value };
    return context
      .findEntities(new RegExp(`^lab/${lane}/u${node.slice(1)}$`))
      .map((to) => ({ to, body: { type: 'SEND', operation, option, timeout } }));
  },
  phrases: {
    en: ({ node, key, value, option }) =>
      `${value ? `write ${key}=${value}` : `read ${key}`} at ${node}${option && ` (${option})`}`,
    past: ({ node, key, value, option }) =>
      `${value ? `wrote ${key}=${value}` : `read ${key}`} at ${node}${option && ` (${option})`}`,
    ko: ({ node, key, value, option }) =>
      `${node}에서 ${value ? `${key}=${value} 쓰기` : `${key} 읽기`}${option && `(${option})`}`,
  },
});

const STORE_IDS = STORE_CHOICES.map(({ id }) => id);

function nameStore(id: string, lang: Lang): string {
  const choice = findStoreChoice(id);
  return choice ? getChoiceTitle(choice)[lang] : id;
}

const useStore = defineAction('useStore', {
  requires: 'lab',
  description:
    'Runs another `store` in one `lane` of the consistency lab. It applies from the start of the run, whatever its own time.',
  example: { lane: 'etcd', store: 'mongodb-4' },
  fields: { lane: name, store: v.picklist(STORE_IDS, `write one of ${STORE_IDS.join(', ')}`) },
  validate({ lane }, consistency) {
    const names = consistency?.lanes.map((candidate) => candidate.name) ?? [lane];
    if (consistency !== null && consistency.nodes.length < 3)
      return { message: 'these stores need three nodes', fix: 'write nodes: 3 under cluster.lab' };
    if (names.includes(lane)) return null;
    const fix = formatSuggestion(lane, names) || `write one of ${names.join(', ')}`;
    return { field: 'lane', message: `there is no lane ${lane}`, fix };
  },
  dispatch: () => [],
  phrases: {
    en: ({ store }) => `use ${nameStore(store, 'en')}`,
    past: ({ store }) => `chose ${nameStore(store, 'en')}`,
    ko: ({ store }) => `${nameStore(store, 'ko')} 선택`,
  },
});

const useLeader = defineAction('useLeader', {
  requires: 'lab',
  description:
    'Lets `node` start as the leader of every store that has one. Like `useStore`, it applies from the start of the run.',
  example: { node: 'n3' },
  fields: { node: name },
  validate: ({ node }, consistency) =>
    follow.validate({ do: 'follow', op: 'read', node }, consistency, null),
  dispatch: () => [],
  phrases: {
    en: ({ node }) => `let ${node} lead from the start`,
    past: ({ node }) => `let ${node} lead from the start`,
    ko: ({ node }) => `처음부터 ${withParticle(node, '이/가')} 리더`,
  },
});

export const consistencyActions = [
  clients,
  reads,
  quorums,
  replicas,
  follow,
  sendAction,
  useStore,
  useLeader,
] as const;

/**
 * Statechart events of a consistency cluster's processes that `fire` can trigger, with their
 * descriptions.
 */
export const LANE_FIRE_EVENTS: Readonly<Record<string, ActionPhrase>> = {
  GIVE_UP: {
    en: (target) => `let ${target} give up`,
    past: (target) => `let ${target} give up`,
    ko: (target) => `${target} 대기 중단`,
  },
  OUT_OF_TIME: {
    en: (target) => `let ${target} run out of time`,
    past: (target) => `let ${target} run out of time`,
    ko: (target) => `${target} 시간 초과`,
  },
  REPLAY_SENT: {
    en: (target) => `let ${target} hand its hints over`,
    past: (target) => `let ${target} hand its hints over`,
    ko: (target) => `${target} 힌트 넘기기`,
  },
  DIGEST_SENT: {
    en: (target) => `let ${target} compare with the next node`,
    past: (target) => `let ${target} compare with the next node`,
    ko: (target) => `${target} 다음 노드와 비교`,
  },
  ELECTION_DUE: {
    en: (target) => `let ${target} start an election`,
    past: (target) => `let ${target} start an election`,
    ko: (target) => `${target} 선거 출마`,
  },
  TIMED_OUT: {
    en: (target) => `let ${target} stop waiting for votes`,
    past: (target) => `let ${target} stop waiting for votes`,
    ko: (target) => `${target} 투표 대기 중단`,
  },
};
