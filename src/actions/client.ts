import * as v from 'valibot';
import { type ClientBody, type ClientView, HAND } from '../components/client/types';
import type { Around } from '../components/dispatch';
import type { Operation } from '../components/etcd/types';
import { withParticle } from '../i18n/korean';
import {
  CLIENT_TIMEOUT,
  type Entity,
  forEntities,
  key,
  nameKo,
  type Offer,
  patience,
  target,
  the,
  verb,
} from './definition';

/** What clients do: one request, a command of etcdctl, or the end of all that they have running. */

const put = verb('put', {
  on: 'client',
  about: 'A client writes a key at a member.',
  example: { client: 'c1', member: 'leader', key: 'x', value: '1' },
  fields: {
    client: target,
    member: target,
    key,
    value: v.pipe(
      v.union([v.string(), v.number()], 'write a value'),
      v.transform(String),
      v.maxLength(1_024),
    ),
    timeout: patience,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  direct: (action, around) =>
    send(action, { op: 'put', key: action.key, value: action.value }, around),
  label: (action) => `${action.client} put ${action.key}=${action.value} at ${action.member}`,
  words: {
    en: (action) => `write ${action.key}=${action.value} at ${the(action.member)}`,
    ko: (action) => `${nameKo(action.member)}에 ${action.key}=${action.value} 쓰기`,
  },
});

const get = verb('get', {
  on: 'client',
  about: 'A client reads a key at a member.',
  example: { client: 'c1', member: 'e2', key: 'x', consistency: 'serializable' },
  fields: {
    client: target,
    member: target,
    key,
    consistency: v.optional(
      v.picklist(
        ['linearizable', 'serializable', 'leader-local'],
        'write linearizable, serializable or leader-local',
      ),
      'linearizable',
    ),
    timeout: patience,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  direct: (action, around) =>
    send(action, { op: 'get', key: action.key, consistency: action.consistency }, around),
  label: ({ client, key: read, member, consistency }) =>
    `${client} get ${read} at ${member} (${consistency})`,
  words: {
    en: (action) => `read ${action.key} at ${the(action.member)}, ${action.consistency}`,
    ko: (action) => `${nameKo(action.member)}에서 ${action.key} 읽기, ${action.consistency}`,
  },
  offers: ({ key: last, members }) =>
    last === null
      ? []
      : members
          .filter(({ status, membership }) => status === 'running' && membership !== 'none')
          .flatMap(({ name }) => readsAt(last, name)),
});

const etcdctl = verb('etcdctl', {
  on: 'client',
  about:
    'A client runs etcdctl against a member, or its --endpoints; `command` is what one types behind it.',
  example: { client: 'c1', member: 'e2', command: 'put y 1 --prev-kv' },
  fields: {
    client: target,
    member: target,
    command: v.pipe(
      v.string('write a command of etcdctl'),
      v.minLength(1, 'the command is empty'),
      v.maxLength(16_384),
    ),
    timeout: patience,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  direct: ({ client, command, member, timeout }, around) =>
    tell(client, { type: 'ETCDCTL', command, member: around.nameOf(member), timeout }),
  label: ({ command }) => `etcdctl ${firstLine(command)}`,
  words: {
    en: ({ command, member }) => `etcdctl ${firstLine(command)} at ${the(member)}`,
    ko: ({ command, member }) => `${nameKo(member)}에서 etcdctl ${firstLine(command)}`,
  },
});

const quit = verb('quit', {
  on: 'client',
  about:
    "A client's processes end: connections close, leases are renewed no more. With INT (Ctrl+C) a lock or an election is given up first.",
  example: { client: 'c1' },
  fields: {
    client: target,
    signal: v.optional(v.picklist(['KILL', 'INT'], 'write KILL or INT'), 'KILL'),
  },
  clients: ({ client }) => [client],
  takesRoles: false,
  direct: ({ client, signal }) => tell(client, { type: 'QUIT', signal }),
  label: ({ client, signal }) => `${signal === 'INT' ? 'interrupt' : 'kill'} ${client}`,
  words: {
    en: ({ client }) => `end the processes of ${client}`,
    ko: ({ client }) => `${client} 프로세스 종료`,
  },
  offers: (scene) =>
    forEntities(scene.entities.filter(isClient), scene, {
      name: 'quit',
      label: { en: 'End', ko: '종료' },
      line: (name) => ({ en: `End the processes of ${name}`, ko: `${name} 프로세스 종료` }),
      does: (name) => ({
        en: `Whatever ${name} has running dies at once: connections close, leases are renewed no more`,
        ko: `${name}에서 돌던 프로세스가 바로 죽어요. 연결이 닫히고 리스는 더 갱신되지 않아요`,
      }),
      find: 'quit kill client 클라이언트',
      can: ({ name, operations, running }) =>
        operations.some(({ outcome }) => outcome === 'waiting') ||
        running.some(({ state }) => state !== 'ended') || {
          code: 'idle',
          en: `${name} has nothing running now.`,
          ko: `${withParticle(name, '은/는')} 지금 돌리는 것이 없어요.`,
        },
      action: (client) => ({ do: 'quit', client, signal: 'KILL' }),
    }),
});

const isClient = (one: Entity): one is ClientView => one.kind === 'client';

export const clientVerbs = [put, get, etcdctl, quit] as const;

function send(
  request: { readonly client: string; readonly member: string; readonly timeout: number | null },
  operation: Operation,
  around: Around,
) {
  const { client, member, timeout } = request;
  return tell(client, { type: 'SEND', operation, to: `etcd/${around.nameOf(member)}`, timeout });
}

function tell(client: string, body: ClientBody) {
  return [{ to: `client/${client}`, body }];
}

/** A transaction has more lines; its first says what it is. */
function firstLine(command: string): string {
  return command.split('\n')[0] ?? '';
}

const READS = [
  { consistency: 'linearizable', ko: '선형화 가능' },
  { consistency: 'serializable', ko: '직렬화 가능(오래된 값일 수 있음)' },
  { consistency: 'leader-local', ko: '리더가 바로 답함' },
] as const;

/** The three kinds of reading a key, in the viewer's name. */
export function readsAt(read: string, member: string): Offer[] {
  return READS.map(({ consistency, ko }) => ({
    id: `get/${read}/${member}/${consistency}`,
    line: {
      en: `Read ${read} at ${the(member)}, ${consistency}`,
      ko: `${nameKo(member)}에서 ${read} 읽기, ${ko}`,
    },
    find: 'get read consistency 읽기',
    action: { do: 'get', client: HAND, member, key: read, consistency, timeout: CLIENT_TIMEOUT },
  }));
}

/** A write through whoever leads, in the viewer's name. */
export function writeOf(written: string, value: string): Offer {
  return {
    id: `put/${written}`,
    line: {
      en: `Write ${written}=${value} through the leader`,
      ko: `리더를 거쳐 ${written}=${value} 쓰기`,
    },
    find: 'put write 쓰기',
    action: {
      do: 'put',
      client: HAND,
      member: 'leader',
      key: written,
      value,
      timeout: CLIENT_TIMEOUT,
    },
  };
}
