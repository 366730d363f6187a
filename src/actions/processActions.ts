/** Actions on any simulated process: restart, resume, crash, pause and fire. */

import * as v from 'valibot';
import { withParticle } from '../i18n/korean';
import { formatSuggestion } from '../sim/base/text/suggest';
import type { MemberView } from '../sim/control-plane/etcd/viewTypes';
import { parseActorAddress } from '../sim/databases/runtime/actor';
import type { ConsistencySpec } from '../sim/kube/config/consistencySpec';
import { getEntityKind } from '../sim/kube/contract/entities';
import {
  type ActionPhrase,
  buildMemberActions,
  buildProcessActions,
  type DisabledReason,
  defineAction,
  describeTarget,
  type ProcessView,
  targetSchema,
} from './definition';
import { isUnjoined } from './machine';

const isRunning = ({ status }: ProcessView) => status === 'running';
const isLeader = ({ role }: MemberView) => role === 'leader';

/** Explains why a member cannot campaign or become leader; null for a voter. */
export function getNonVoterReason({ membership, name }: MemberView): DisabledReason | null {
  if (membership === 'voter') return null;
  return membership === 'learner'
    ? {
        code: 'learner',
        en: `${name} is a learner: it has no vote and never campaigns. Promote it first.`,
        ko: `${withParticle(name, '은/는')} 러너라서 표가 없고 출마하지 않아요. 먼저 승격하세요.`,
      }
    : {
        code: 'noMember',
        en: `${name} is not a member of the cluster.`,
        ko: `${withParticle(name, '은/는')} 클러스터의 멤버가 아니에요.`,
      };
}

const restart = defineAction('restart', {
  requires: 'process',
  description: 'Restarts a stopped process from the data on its disk.',
  example: { target: 'e1' },
  fields: { target: targetSchema },
  processes: (action) => [action.target],
  dispatch: (action, context) => sendToAll(context.findProcesses(action.target), { type: 'START' }),
  phrases: {
    en: (action) => `restart ${describeTarget(action.target).en}`,
    past: (action) => `restarted ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 재시작`,
  },
  label: (action) => `restart ${action.target}`,
  getAvailable: (scene) =>
    buildProcessActions(scene, {
      name: 'restart',
      label: { en: 'Restart', ko: '재시작' },
      paletteLabel: (name) => ({ en: `Restart ${name}`, ko: `${name} 재시작` }),
      tooltip: (name) => ({
        en: `${name} restarts from the data on its disk`,
        ko: `${withParticle(name, '이/가')} 디스크에 저장된 데이터로 다시 시작해요`,
      }),
      replaces: 'stop',
      hosted: 'never',
      getAvailability: ({ status, name }) =>
        status === 'stopped' &&
        !scene.entities.some((view) => view.name === name && isUnjoined(view)),
      action: (name) => ({ do: 'restart', target: name }),
    }),
});

const resume = defineAction('resume', {
  requires: 'process',
  description: 'Resumes a paused process.',
  example: { target: 'e2' },
  fields: { target: targetSchema },
  processes: (action) => [action.target],
  dispatch: (action, context) =>
    sendToAll(context.findProcesses(action.target), { type: 'RESUME' }),
  phrases: {
    en: (action) => `resume ${describeTarget(action.target).en}`,
    past: (action) => `resumed ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 재개`,
  },
  label: (action) => `resume ${action.target}`,
  getAvailable: (scene) =>
    buildProcessActions(scene, {
      name: 'resume',
      label: { en: 'Resume', ko: '재개' },
      paletteLabel: (name) => ({ en: `Resume ${name}`, ko: `${name} 재개` }),
      tooltip: (name) => ({
        en: `${name} resumes and handles the queued messages`,
        ko: `${withParticle(name, '이/가')} 다시 동작하면서 쌓인 메시지를 처리해요`,
      }),
      replaces: 'pause',
      getAvailability: ({ status }) => status === 'paused',
      action: (name) => ({ do: 'resume', target: name }),
    }),
});

const crash = defineAction('crash', {
  requires: 'process',
  description: 'Stops a process.',
  example: { target: 'leader', signal: 'TERM' },
  fields: {
    target: targetSchema,
    signal: v.optional(v.picklist(['KILL', 'TERM'], 'write KILL or TERM'), 'KILL'),
    powerCut: v.optional(v.boolean('write true or false')),
  },
  validate: ({ signal, powerCut }) =>
    powerCut && signal === 'TERM'
      ? {
          field: 'powerCut',
          message: 'a power cut leaves no time to handle TERM',
          fix: 'remove "signal" or "powerCut"',
        }
      : null,
  processes: (action) => [action.target],
  dispatch: ({ target, signal, powerCut }, context) =>
    sendToAll(context.findProcesses(target), {
      type: 'STOP',
      signal,
      ...(powerCut && { powerCut }),
    }),
  phrases: {
    en: ({ target, signal }) =>
      signal === 'KILL'
        ? `stop ${describeTarget(target).en}`
        : `shut ${describeTarget(target).en} down`,
    past: ({ target, signal }) =>
      signal === 'KILL'
        ? `stopped ${describeTarget(target).en}`
        : `shut ${describeTarget(target).en} down`,
    ko: ({ target, signal }) =>
      `${describeTarget(target).ko} ${signal === 'KILL' ? '정지' : '정상 종료'}`,
  },
  label: ({ target, signal, powerCut }) =>
    powerCut ? `switch off ${target}` : `${signal === 'TERM' ? 'stop' : 'kill'} ${target}`,
  getAvailable: (scene) => [
    ...buildProcessActions(scene, {
      name: 'stop',
      id: 'crash',
      label: { en: 'Stop', ko: '정지' },
      paletteLabel: (name) => ({
        en: `Stop ${name} immediately (crash)`,
        ko: `${name} 정지(crash)`,
      }),
      tooltip: (name) => ({
        en: `${name} is killed, and loses any data that is not on disk`,
        ko: `${withParticle(name, '이/가')} 즉시 종료돼요. 디스크에 저장하지 않은 데이터는 사라져요`,
      }),
      keywords: 'crash kill',
      getAvailability: ({ status }) => status !== 'stopped',
      action: (name) => ({ do: 'crash', target: name, signal: 'KILL' }),
    }),
    ...buildMemberActions(scene, {
      name: 'shutDown',
      id: 'shut-down',
      hosted: 'pod',
      label: { en: 'Shut down', ko: '정상 종료' },
      paletteLabel: (name) => ({ en: `Shut down ${name} gracefully`, ko: `${name} 정상 종료` }),
      tooltip: (name) => ({
        en: `${name} transfers its leadership, then stops`,
        ko: `${withParticle(name, '이/가')} 리더 자리를 넘기고 멈춰요`,
      }),
      keywords: 'term shut down',
      getAvailability: (member) => isRunning(member) && isLeader(member),
      action: (name) => ({ do: 'crash', target: name, signal: 'TERM' }),
    }),
  ],
});

const pause = defineAction('pause', {
  requires: 'process',
  description: 'Freezes a process. Incoming messages wait until it resumes.',
  example: { target: 'follower' },
  fields: { target: targetSchema },
  processes: (action) => [action.target],
  dispatch: (action, context) => sendToAll(context.findProcesses(action.target), { type: 'PAUSE' }),
  phrases: {
    en: (action) => `pause ${describeTarget(action.target).en}`,
    past: (action) => `paused ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 일시 정지`,
  },
  label: (action) => `pause ${action.target}`,
  getAvailable: (scene) =>
    buildProcessActions(scene, {
      name: 'pause',
      label: { en: 'Pause', ko: '일시 정지' },
      paletteLabel: (name) => ({ en: `Pause ${name}`, ko: `${name} 일시 정지` }),
      tooltip: (name) => ({
        en: `${name} freezes, and incoming messages are queued`,
        ko: `${withParticle(name, '이/가')} 일시 정지해요. 그동안 도착한 메시지는 쌓여요`,
      }),
      getAvailability: isRunning,
      action: (name) => ({ do: 'pause', target: name }),
    }),
});

const FIRE_HELP =
  'write a member, or a consistency lab target such as lab/etcd/n1, lab/always/n1/operation/c1#4';

/**
 * Defines the `fire` action for every process that runs a statechart, from the fireable events of
 * each entity kind.
 */
export function defineFireAction(
  eventsByKind: Readonly<Record<string, Readonly<Record<string, ActionPhrase>>>>,
) {
  const manualEvents: Readonly<Record<string, ActionPhrase>> = Object.assign(
    {},
    ...Object.values(eventsByKind),
  );
  const events = Object.keys(manualEvents);
  const getEventsForKinds = (kinds: readonly string[]) =>
    kinds.flatMap((kind) => Object.keys(eventsByKind[kind] ?? {}));
  const kinds = Object.keys(eventsByKind);
  // Consistency cluster processes are targeted by address, not by name.
  const namedProcessEvents = getEventsForKinds(kinds.filter((kind) => kind !== 'lab'));
  return defineAction('fire', {
    requires: 'process',
    description:
      'Triggers a statechart transition manually. Nothing happens if its guard is false.',
    example: { target: 'e3', event: 'TIMER_FIRED' },
    fields: {
      target: v.union(
        [
          targetSchema,
          v.pipe(v.string(), v.regex(/^lab\/[\w-]+\/[crsnw]\d+(\/\w+\/[crs]\d+#\d+)?$/, FIRE_HELP)),
        ],
        FIRE_HELP,
      ),
      event: v.picklist(events, `write one of ${events.join(', ')}`),
    },
    processes: (action) => [getConsistencyHost(action.target)],
    validate({ target: targetName, event }, consistency) {
      if (parseActorAddress(targetName) === null && !namedProcessEvents.includes(event))
        return {
          message: `${targetName} has no event ${event}`,
          fix: `write one of ${namedProcessEvents.join(', ')}`,
        };
      return validateLaneTarget(targetName, consistency);
    },
    dispatch: ({ target: targetName, event }, context) => {
      const address = parseActorAddress(targetName);
      if (address === null)
        // A process accepts only the events of its own statechart.
        return sendToAll(
          (context.has(`etcd/${targetName}`)
            ? [`etcd/${targetName}`]
            : context.findProcesses(targetName)
          ).filter((id) => getEventsForKinds([getEntityKind(id)]).includes(event)),
          { type: 'FIRE', event },
        );
      const { entity, chartId, request } = address;
      // Nothing is sent to a target that does not exist.
      return context.has(entity)
        ? sendToAll([entity], { type: 'FIRE', machine: chartId, request, event })
        : [];
    },
    label: ({ target: targetName, event }) => `${targetName} ${event}`,
    phrases: {
      en: ({ target: targetName, event }) =>
        manualEvents[event]?.en(describeTarget(targetName).en) ?? event,
      past: ({ target: targetName, event }) =>
        manualEvents[event]?.past(describeTarget(targetName).en) ?? event,
      ko: ({ target: targetName, event }) =>
        manualEvents[event]?.ko(describeTarget(targetName).ko) ?? event,
    },
    getAvailable: (scene) =>
      buildMemberActions(scene, {
        name: 'timeout',
        label: { en: 'Timeout', ko: '타임아웃' },
        paletteLabel: (name) => ({
          en: `Force the election timeout of ${name}`,
          ko: `${name} 선거 타임아웃 강제`,
        }),
        tooltip: (name) => ({
          en: `The election timer of ${name} fires now`,
          ko: `${name}의 선거 타임아웃을 지금 만료시켜요`,
        }),
        getAvailability: (member) =>
          isRunning(member) && !isLeader(member) && (getNonVoterReason(member) ?? true),
        action: (name) => ({ do: 'fire', target: name, event: 'TIMER_FIRED' }),
      }),
  });
}

export const processActions = [restart, resume, crash, pause] as const;

function sendToAll<B extends { readonly type: string }>(ids: readonly string[], body: B) {
  return ids.map((to) => ({ to, body }));
}

/**
 * Returns the host of a consistency cluster target. Clients and watchers share their host's number.
 */
function getConsistencyHost(targetName: string): string {
  const entity = parseActorAddress(targetName)?.entity;
  return entity === undefined ? targetName : `n${entity.slice(entity.lastIndexOf('/') + 2)}`;
}

/**
 * In a consistency cluster, each host runs one process per store, so a target must also name the
 * store.
 */
function validateLaneTarget(targetName: string, consistency: ConsistencySpec | null) {
  const lane = parseActorAddress(targetName)?.entity.split('/')[1];
  const createRefusal = (message: string, fix: string) => ({ field: 'target', message, fix });
  if (consistency === null)
    return lane === undefined
      ? null
      : createRefusal('this run has no consistency lab', 'use the name of a member');
  const lanes = consistency.lanes.map(({ name }) => name);
  if (lane === undefined)
    return createRefusal(
      'the target does not name a store',
      `write lab/${lanes[0] ?? ''}/${targetName}`,
    );
  return lanes.includes(lane)
    ? null
    : createRefusal(`there is no store ${lane}`, formatSuggestion(lane, lanes));
}
