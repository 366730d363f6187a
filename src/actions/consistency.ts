/** Actions that apply only to the consistency lab's clients. */

import * as v from 'valibot';
import { withParticle } from '../i18n/korean';
import { getReadModes, READ_MODES } from '../sim/consistency/types';
import { integer, name, positiveDuration } from '../sim/settings/valueSchemas';
import { formatSuggestion } from '../sim/text/suggest';
import type { ActionPhrase } from './definition';
import { defineAction } from './definition';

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
  validate({ lane, mode }, lab) {
    if (lab === null) return null;
    const laneSpec = lab.lanes.find((candidate) => candidate.name === lane);
    const names = lab.lanes.map((candidate) => candidate.name);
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
    ko: ({ lane, mode }) => `${lane} 읽기를 ${withParticle(mode, '으로/로')}`,
  },
});

const quorums = defineAction('quorums', {
  requires: 'lab',
  description:
    'Sets how many replicas must answer a read (`r`) and a write (`w`) in a leaderless lane of the consistency lab. Requests in progress keep their quorum.',
  example: { lane: 'store', r: 2, w: 2 },
  fields: { lane: name, r: integer(1, 9), w: integer(1, 9) },
  validate({ lane, r, w }, lab) {
    if (lab === null) return null;
    const protocol = lab.lanes.find((candidate) => candidate.name === lane)?.protocol;
    if (protocol?.kind !== 'leaderless') {
      const names = lab.lanes.flatMap((other) =>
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
    ko: ({ lane, r, w }) => `${lane} 쿼럼 설정 R=${r} W=${w}`,
  },
});

const follow = defineAction('follow', {
  requires: 'lab',
  description:
    'Shows the steps of the next `write` or `read` in each store of the consistency lab, at any node or at `node`. It changes nothing.',
  example: { op: 'write' },
  fields: { op: v.picklist(['write', 'read'], 'use write or read'), node: v.optional(name) },
  validate: ({ node }, lab) =>
    node === undefined || lab === null || lab.nodes.includes(node)
      ? null
      : {
          field: 'node',
          message: `there is no node ${node}`,
          fix: `write one of ${lab.nodes.join(', ')}`,
        },
  dispatch: () => [],
  label: ({ op }) => `follow a ${op}`,
  phrases: {
    en: ({ op, node }) => `follow the next ${op}${node ? ` at ${node}` : ''}`,
    ko: ({ op, node }) =>
      `${node ? `${node}의 ` : ''}다음 ${op === 'read' ? '읽기' : '쓰기'} 따라가기`,
  },
});

export const labActions = [clients, reads, quorums, follow] as const;

/** Statechart events of a lab's processes that `fire` can trigger, with their descriptions. */
export const LAB_FIRE_EVENTS: Readonly<Record<string, ActionPhrase>> = {
  GIVE_UP: { en: (target) => `let ${target} give up`, ko: (target) => `${target} 대기 중단` },
  OUT_OF_TIME: {
    en: (target) => `let ${target} run out of time`,
    ko: (target) => `${target} 시간 초과`,
  },
  REPLAY_SENT: {
    en: (target) => `let ${target} hand its hints over`,
    ko: (target) => `${target} 힌트 넘기기`,
  },
  DIGEST_SENT: {
    en: (target) => `let ${target} compare with the next node`,
    ko: (target) => `${target} 다음 노드와 비교`,
  },
  ELECTION_DUE: {
    en: (target) => `let ${target} start an election`,
    ko: (target) => `${target} 선거 출마`,
  },
  TIMED_OUT: {
    en: (target) => `let ${target} stop waiting for votes`,
    ko: (target) => `${target} 투표 대기 중단`,
  },
};
