/** Client actions: send one request, run an etcdctl command, or end all running processes. */

import * as v from 'valibot';
import { withProgramName } from '../sim/clients/etcdctl/ctl/commandText';
import { type ClientBody, type ClientView, VIEWER_CLIENT } from '../sim/clients/etcdctl/types';
import type { ActionContext } from '../sim/kube/contract/dispatch';
import type { Operation } from '../sim/kube/etcd-api/messages';
import {
  type AvailableAction,
  buildEntityActions,
  CLIENT_TIMEOUT_MICROS,
  clientTimeoutSchema,
  defineAction,
  describeTarget,
  type EntityView,
  keySchema,
  targetSchema,
} from './definition';

const put = defineAction('put', {
  requires: 'client',
  description: 'Makes a client write a key through a member.',
  example: { client: 'c1', member: 'leader', key: 'x', value: '1' },
  fields: {
    client: targetSchema,
    member: targetSchema,
    key: keySchema,
    value: v.pipe(
      v.union([v.string(), v.number()], 'write a value'),
      v.transform(String),
      v.maxLength(1_024),
    ),
    timeout: clientTimeoutSchema,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  dispatch: (action, context) =>
    toSendEvents(action, { op: 'put', key: action.key, value: action.value }, context),
  label: (action) => `${action.client} put ${action.key}=${action.value} at ${action.member}`,
  phrases: {
    en: (action) => `write ${action.key}=${action.value} at ${describeTarget(action.member).en}`,
    past: (action) => `wrote ${action.key}=${action.value} at ${describeTarget(action.member).en}`,
    ko: (action) => `${describeTarget(action.member).ko}에 ${action.key}=${action.value} 쓰기`,
  },
});

const get = defineAction('get', {
  requires: 'client',
  description: 'Makes a client read a key from a member.',
  example: { client: 'c1', member: 'e2', key: 'x', consistency: 'serializable' },
  fields: {
    client: targetSchema,
    member: targetSchema,
    key: keySchema,
    consistency: v.optional(
      v.picklist(
        ['linearizable', 'serializable', 'leader-local'],
        'write linearizable, serializable or leader-local',
      ),
      'linearizable',
    ),
    timeout: clientTimeoutSchema,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  dispatch: (action, context) =>
    toSendEvents(action, { op: 'get', key: action.key, consistency: action.consistency }, context),
  label: ({ client, key: read, member, consistency }) =>
    `${client} get ${read} at ${member} (${consistency})`,
  phrases: {
    en: (action) =>
      `read ${action.key} at ${describeTarget(action.member).en}, ${action.consistency}`,
    past: (action) =>
      `read ${action.key} at ${describeTarget(action.member).en}, ${action.consistency}`,
    ko: (action) =>
      `${describeTarget(action.member).ko}에서 ${action.key} 읽기, ${action.consistency}`,
  },
  getAvailable: ({ lastWrittenKey: lastKey, members }) =>
    lastKey === null
      ? []
      : members
          .filter(({ status, membership }) => status === 'running' && membership !== 'none')
          .flatMap(({ name }) => createReadActions(lastKey, name)),
});

const etcdctl = defineAction('etcdctl', {
  requires: 'client',
  description: 'Runs etcdctl on a client.',
  example: { client: 'c1', member: 'e2', command: 'put y 1 --prev-kv' },
  fields: {
    client: targetSchema,
    member: targetSchema,
    command: v.pipe(
      v.string('write an etcdctl command'),
      v.minLength(1, 'write an etcdctl command, such as get foo'),
      v.maxLength(16_384),
    ),
    timeout: clientTimeoutSchema,
  },
  members: ({ member }) => [member],
  clients: ({ client }) => [client],
  dispatch: ({ client, command, member, timeout }, context) =>
    toClientEvents(client, {
      type: 'ETCDCTL',
      command,
      member: context.resolveName(member),
      timeout,
    }),
  label: ({ command }) => formatFirstLine(command),
  phrases: {
    en: ({ command, member }) => `${formatFirstLine(command)} at ${describeTarget(member).en}`,
    past: ({ command, member }) =>
      `ran ${formatFirstLine(command)} at ${describeTarget(member).en}`,
    ko: ({ command, member }) => `${describeTarget(member).ko}에서 ${formatFirstLine(command)}`,
  },
});

const quit = defineAction('quit', {
  requires: 'client',
  description:
    "Ends a client's processes: its watches and waiting requests end, its connections close and its leases are no longer renewed.",
  example: { client: 'c1' },
  fields: {
    client: targetSchema,
    signal: v.optional(v.picklist(['KILL', 'INT'], 'write KILL or INT'), 'KILL'),
  },
  clients: ({ client }) => [client],
  acceptsRoleAliases: false,
  dispatch: ({ client, signal }) => toClientEvents(client, { type: 'QUIT', signal }),
  label: ({ client, signal }) => `${signal === 'INT' ? 'interrupt' : 'kill'} ${client}`,
  phrases: {
    en: ({ client }) => `end the processes of ${client}`,
    past: ({ client }) => `ended the processes of ${client}`,
    ko: ({ client }) => `${client} 프로세스 종료`,
  },
  getAvailable: (scene) =>
    buildEntityActions(scene.entities.filter(isClient), scene, {
      name: 'quit',
      label: { en: 'End', ko: '종료' },
      paletteLabel: (name) => ({ en: `End the processes of ${name}`, ko: `${name} 프로세스 종료` }),
      tooltip: (name) => ({
        en: `Kills the processes of ${name}: its connections close and its leases are no longer renewed`,
        ko: `${name}의 프로세스를 강제 종료해요. 연결이 닫히고 리스는 더 이상 갱신되지 않아요`,
      }),
      keywords: 'quit kill client 클라이언트',
      getAvailability: ({ name, operations, running }) =>
        operations.some(({ outcome }) => outcome === 'waiting') ||
        running.some(({ state }) => state !== 'ended') || {
          code: 'idle',
          en: `${name} has no running process.`,
          ko: `${name}에서 실행 중인 프로세스가 없어요.`,
        },
      action: (client) => ({ do: 'quit', client, signal: 'KILL' }),
    }),
});

const isClient = (entity: EntityView): entity is ClientView => entity.kind === 'client';

export const clientActions = [put, get, etcdctl, quit] as const;

function toSendEvents(
  request: { readonly client: string; readonly member: string; readonly timeout: number | null },
  operation: Operation,
  context: ActionContext,
) {
  const { client, member, timeout } = request;
  return toClientEvents(client, {
    type: 'SEND',
    operation,
    to: `etcd/${context.resolveName(member)}`,
    timeout,
  });
}

function toClientEvents(client: string, body: ClientBody) {
  return [{ to: `client/${client}`, body }];
}

/** A transaction spans several lines, and the first one identifies the command. */
function formatFirstLine(command: string): string {
  return withProgramName(command).split('\n')[0] ?? '';
}

const READ_CONSISTENCIES = [
  { consistency: 'linearizable', ko: '선형화 가능' },
  { consistency: 'serializable', ko: '로컬 읽기(오래된 값일 수 있음)' },
  { consistency: 'leader-local', ko: '리더가 바로 응답' },
] as const;

/** Returns the viewer's actions that read a key at a member, one per consistency level. */
export function createReadActions(keyName: string, member: string): AvailableAction[] {
  return READ_CONSISTENCIES.map(({ consistency, ko }) => ({
    id: `get/${keyName}/${member}/${consistency}`,
    paletteLabel: {
      en: `Read ${keyName} at ${describeTarget(member).en}, ${consistency}`,
      ko: `${describeTarget(member).ko}에서 ${keyName} 읽기, ${ko}`,
    },
    keywords: 'get read consistency 읽기',
    action: {
      do: 'get',
      client: VIEWER_CLIENT,
      member,
      key: keyName,
      consistency,
      timeout: CLIENT_TIMEOUT_MICROS,
    },
  }));
}

/** Returns the viewer's action that writes a key through the leader. */
export function createWriteAction(keyName: string, value: string): AvailableAction {
  return {
    id: `put/${keyName}`,
    paletteLabel: {
      en: `Write ${keyName}=${value} through the leader`,
      ko: `리더를 거쳐 ${keyName}=${value} 쓰기`,
    },
    keywords: 'put write 쓰기',
    action: {
      do: 'put',
      client: VIEWER_CLIENT,
      member: 'leader',
      key: keyName,
      value,
      timeout: CLIENT_TIMEOUT_MICROS,
    },
  };
}
