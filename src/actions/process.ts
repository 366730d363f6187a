import * as v from 'valibot';
import type { MemberView } from '../components/etcd/types';
import { parseActor } from '../components/laboratory/sim/actor';
import type { LabSpec } from '../components/laboratory/types';
import { kindOf } from '../components/machines';
import { suggestion } from '../components/suggest';
import { withParticle } from '../i18n/korean';
import {
  type Because,
  forMembers,
  forProcesses,
  nameKo,
  type Process,
  type Told,
  target,
  the,
  verb,
} from './definition';

/** What can be done to the processes of any component, as its `names.ts` names them. */

const runs = ({ status }: Process) => status === 'running';
const leads = ({ role }: MemberView) => role === 'leader';

/** Who has no vote never campaigns and cannot be made leader. */
export function hasNoVote({ membership, name }: MemberView): Because | null {
  if (membership === 'voter') return null;
  return membership === 'learner'
    ? {
        code: 'learner',
        en: `${name} is a learner: it has no vote and never campaigns. Promote it first.`,
        ko: `${withParticle(name, '은/는')} 러너라서 표가 없고 출마하지 않아요. 먼저 승격하세요.`,
      }
    : {
        code: 'noMember',
        en: `${name} is no member of the cluster.`,
        ko: `${withParticle(name, '은/는')} 클러스터의 멤버가 아니에요.`,
      };
}

const restart = verb('restart', {
  on: 'process',
  about: 'Starts a stopped process again from what its disk holds.',
  example: { target: 'e1' },
  fields: { target },
  processes: (action) => [action.target],
  direct: (action, around) => tell(around.processes(action.target), { type: 'START' }),
  words: {
    en: (action) => `restart ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 재시작`,
  },
  label: (action) => `restart ${action.target}`,
  offers: (scene) =>
    forProcesses(scene, {
      name: 'restart',
      label: { en: 'Restart', ko: '재시작' },
      line: (name) => ({ en: `Restart ${name}`, ko: `${name} 재시작` }),
      does: (name) => ({
        en: `${name} starts again from what its disk holds`,
        ko: `${withParticle(name, '이/가')} 디스크에 있는 것에서 다시 시작해요`,
      }),
      instead: 'stop',
      can: ({ status }) => status === 'stopped',
      action: (name) => ({ do: 'restart', target: name }),
    }),
});

const resume = verb('resume', {
  on: 'process',
  about: 'Lets a paused process go on.',
  example: { target: 'e2' },
  fields: { target },
  processes: (action) => [action.target],
  direct: (action, around) => tell(around.processes(action.target), { type: 'RESUME' }),
  words: {
    en: (action) => `resume ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 재개`,
  },
  label: (action) => `resume ${action.target}`,
  offers: (scene) =>
    forProcesses(scene, {
      name: 'resume',
      label: { en: 'Resume', ko: '재개' },
      line: (name) => ({ en: `Resume ${name}`, ko: `${name} 재개` }),
      does: (name) => ({
        en: `${name} goes on and handles what has piled up`,
        ko: `${withParticle(name, '이/가')} 다시 움직이며 쌓인 것을 처리해요`,
      }),
      instead: 'pause',
      can: ({ status }) => status === 'paused',
      action: (name) => ({ do: 'resume', target: name }),
    }),
});

const crash = verb('crash', {
  on: 'process',
  about: 'Stops a process: KILL at once, TERM after it has handed its leadership over.',
  example: { target: 'leader', signal: 'TERM' },
  fields: {
    target,
    signal: v.optional(v.picklist(['KILL', 'TERM'], 'write KILL or TERM'), 'KILL'),
  },
  processes: (action) => [action.target],
  direct: (action, around) =>
    tell(around.processes(action.target), { type: 'STOP', signal: action.signal }),
  words: {
    en: ({ target, signal }) =>
      signal === 'KILL' ? `stop ${the(target)}` : `shut ${the(target)} down`,
    ko: ({ target, signal }) => `${nameKo(target)} ${signal === 'KILL' ? '정지' : '정상 종료'}`,
  },
  label: ({ target, signal }) => `${signal === 'TERM' ? 'stop' : 'kill'} ${target}`,
  offers: (scene) => [
    ...forProcesses(scene, {
      name: 'stop',
      id: 'crash',
      label: { en: 'Stop', ko: '정지' },
      line: (name) => ({ en: `Stop ${name} at once (crash)`, ko: `${name} 정지(crash)` }),
      does: (name) => ({
        en: `${name} dies at once: what is not on its disk is gone`,
        ko: `${withParticle(name, '이/가')} 바로 죽어요. 디스크에 없는 것은 사라져요`,
      }),
      find: 'crash kill',
      can: ({ status }) => status !== 'stopped',
      action: (name) => ({ do: 'crash', target: name, signal: 'KILL' }),
    }),
    ...forMembers(scene, {
      name: 'shutDown',
      id: 'shut-down',
      label: { en: 'Shut down', ko: '정상 종료' },
      line: (name) => ({ en: `Shut ${name} down in order`, ko: `${name} 정상 종료` }),
      does: (name) => ({
        en: `${name} hands its leadership over, then it stops`,
        ko: `${withParticle(name, '이/가')} 리더 자리를 넘기고 멈춰요`,
      }),
      find: 'term shut down',
      can: (member) => runs(member) && leads(member),
      action: (name) => ({ do: 'crash', target: name, signal: 'TERM' }),
    }),
  ],
});

const pause = verb('pause', {
  on: 'process',
  about: 'Freezes a process; what arrives waits.',
  example: { target: 'follower' },
  fields: { target },
  processes: (action) => [action.target],
  direct: (action, around) => tell(around.processes(action.target), { type: 'PAUSE' }),
  words: {
    en: (action) => `pause ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 일시 정지`,
  },
  label: (action) => `pause ${action.target}`,
  offers: (scene) =>
    forProcesses(scene, {
      name: 'pause',
      label: { en: 'Pause', ko: '일시 정지' },
      line: (name) => ({ en: `Pause ${name}`, ko: `${name} 일시 정지` }),
      does: (name) => ({
        en: `${name} freezes: what arrives waits`,
        ko: `${withParticle(name, '이/가')} 얼어붙어요. 도착하는 것은 기다려요`,
      }),
      can: runs,
      action: (name) => ({ do: 'pause', target: name }),
    }),
});

const FIRE_HELP =
  'write a member, or what runs in a laboratory: lab/etcd/n1, lab/always/n1/operation/c1#4';

/** For every process that runs a statechart, as the components name its events. */
export function fireOf(eventsByKind: Readonly<Record<string, Readonly<Record<string, Told>>>>) {
  const fired: Readonly<Record<string, Told>> = Object.assign({}, ...Object.values(eventsByKind));
  const events = Object.keys(fired);
  const eventsOf = (kinds: readonly string[]) =>
    kinds.flatMap((kind) => Object.keys(eventsByKind[kind] ?? {}));
  const kinds = Object.keys(eventsByKind);
  // In a laboratory each process has an address.
  const byName = eventsOf(kinds.filter((kind) => kind !== 'lab'));
  return verb('fire', {
    on: 'process',
    about:
      'Sets a transition of a statechart off by hand; where its guard refuses, nothing happens.',
    example: { target: 'e3', event: 'TIMER_FIRED' },
    fields: {
      target: v.union(
        [
          target,
          v.pipe(v.string(), v.regex(/^lab\/[\w-]+\/[crsnw]\d+(\/\w+\/[crs]\d+#\d+)?$/, FIRE_HELP)),
        ],
        FIRE_HELP,
      ),
      event: v.picklist(events, `write one of ${events.join(', ')}`),
    },
    processes: (action) => [machineOf(action.target)],
    refuses({ target: whom, event }, lab) {
      if (parseActor(whom) === null && !byName.includes(event))
        return {
          message: `${whom} does not know ${event}`,
          remedy: `write one of ${byName.join(', ')}`,
        };
      return misplaced(whom, lab);
    },
    direct: ({ target: whom, event }, around) => {
      const address = parseActor(whom);
      if (address === null)
        // A process knows the events of its own chart and nothing else.
        return tell(
          around.processes(whom).filter((id) => eventsOf([kindOf(id)]).includes(event)),
          { type: 'FIRE', event },
        );
      const { entity, machine, request } = address;
      // A target that is not there any more hears nothing.
      return around.has(entity) ? tell([entity], { type: 'FIRE', machine, request, event }) : [];
    },
    label: ({ target: whom, event }) => `${whom} ${event}`,
    words: {
      en: ({ target: whom, event }) => fired[event]?.en(the(whom)) ?? event,
      ko: ({ target: whom, event }) => fired[event]?.ko(nameKo(whom)) ?? event,
    },
    offers: (scene) =>
      forMembers(scene, {
        name: 'timeout',
        label: { en: 'Timeout', ko: '타임아웃' },
        line: (name) => ({
          en: `Force the election timeout of ${name}`,
          ko: `${name} 선거 타임아웃 강제`,
        }),
        does: (name) => ({
          en: `The election timer of ${name} fires now`,
          ko: `${name}의 선거 타이머가 지금 울려요`,
        }),
        can: (member) => runs(member) && !leads(member) && (hasNoVote(member) ?? true),
        action: (name) => ({ do: 'fire', target: name, event: 'TIMER_FIRED' }),
      }),
  });
}

export const processVerbs = [restart, resume, crash, pause] as const;

function tell<B extends { readonly type: string }>(ids: readonly string[], body: B) {
  return ids.map((to) => ({ to, body }));
}

/** The machine that something of a laboratory stands on: clients and watchers have its number. */
function machineOf(whom: string): string {
  const entity = parseActor(whom)?.entity;
  return entity === undefined ? whom : `n${entity.slice(entity.lastIndexOf('/') + 2)}`;
}

/** In a laboratory a machine runs a process of each store, so a target names the store, too. */
function misplaced(whom: string, lab: LabSpec | null) {
  const lane = parseActor(whom)?.entity.split('/')[1];
  const refused = (message: string, remedy: string) => ({ field: 'target', message, remedy });
  if (lab === null)
    return lane === undefined ? null : refused('this run has no laboratory', 'name a member');
  const lanes = lab.lanes.map(({ name }) => name);
  if (lane === undefined)
    return refused('this names no store', `write lab/${lanes[0] ?? ''}/${whom}`);
  return lanes.includes(lane)
    ? null
    : refused(`there is no store ${lane}`, suggestion(lane, lanes));
}
