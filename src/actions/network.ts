import * as v from 'valibot';
import type { Around } from '../components/dispatch';
import { FLAPPER, type FlapperBody } from '../components/network/flapper';
import type { NetworkAction } from '../components/network/types';
import { linkFields, linkQuality, span } from '../components/values';
import { withParticle } from '../i18n/korean';
import {
  ends,
  forProcesses,
  nameKo,
  needsTwoEnds,
  type Process,
  type Scene,
  target,
  the,
  verb,
} from './definition';

/** What can be done to the wires between machines. */

const partition = verb('partition', {
  on: 'network',
  about: 'Cuts every pair of machines that share no group; one in two groups is a bridge.',
  example: { groups: [['e1'], ['e2', 'e3']] },
  fields: {
    groups: v.pipe(
      v.array(v.pipe(v.array(target), v.minLength(1, 'somebody is in a group'))),
      v.minLength(2, 'a partition has at least two groups'),
    ),
  },
  machines: ({ groups }) => groups.flat(),
  takesRoles: false,
  direct: (action, around) => [toNetwork(action, around)],
  label: ({ groups }) => `cut ${sides(groups)}`,
  words: {
    en: ({ groups }) => `cut ${sides(groups)}`,
    ko: ({ groups }) => `네트워크 끊기 ${sides(groups)}`,
  },
});

const zoneWords = {
  en: ({ zones }: { readonly zones: readonly string[] }) => `cut zone ${zones.join(', ')} off`,
  ko: ({ zones }: { readonly zones: readonly string[] }) => `존 ${zones.join(', ')} 끊기`,
};

const cutZones = verb('cutZones', {
  on: 'kubernetes',
  about: 'A partition in which each of these `zones` is a group, and all other machines are one.',
  example: { zones: ['a'] },
  fields: { zones: v.pipe(v.array(target), v.minLength(1, 'name a zone')) },
  refuses: ({ zones }, _lab, kube) => {
    const unknown = zones.find((zone) => !Object.hasOwn(kube?.zones ?? {}, zone));
    return unknown === undefined
      ? null
      : { field: 'zones', message: `there is no zone ${unknown}`, remedy: 'give a node this zone' };
  },
  direct: ({ zones }, around) => {
    const groups = zones.map(around.machinesIn);
    const rest = around.machines().filter((one) => !groups.some((group) => group.includes(one)));
    return [toNetwork({ do: 'partition', groups: [...groups, rest] }, around)];
  },
  words: zoneWords,
  offers: ({ network }) =>
    Object.keys(network?.zones ?? {})
      .filter((zone, _, all) => all.length > 1 && v.is(target, zone))
      .map((zone) => {
        const action = { do: 'cutZones', zones: [zone] };
        const line = { en: `Cut zone ${zone} off`, ko: zoneWords.ko(action) };
        return { id: `cutZones/${zone}`, line, find: 'partition 분할', action };
      }),
});

const heal = verb('heal', {
  on: 'network',
  about: 'Removes every cut.',
  example: {},
  fields: {},
  // A healed network stays healed: nobody flaps any more.
  direct: (action, around) => [
    ...(around.has(FLAPPER) ? [{ to: FLAPPER, body: { type: 'REST' } }] : []),
    toNetwork(action, around),
  ],
  label: () => 'heal',
  words: { en: () => 'heal the network', ko: () => '네트워크 복구' },
  offers: ({ network }) =>
    network !== null && (network.cuts.length > 0 || network.flapping.length > 0)
      ? [
          {
            id: 'heal',
            line: { en: 'Heal', ko: '네트워크 복구' },
            find: 'heal mend 잇기 복구',
            action: { do: 'heal' },
          },
        ]
      : [],
});

const cut = verb('cut', {
  on: 'network',
  about: 'Cuts one link, in both directions or one.',
  example: { from: 'e1', to: 'e2', oneWay: true },
  fields: { from: target, to: target, oneWay: v.optional(v.boolean(), false) },
  machines: ({ from, to }) => [from, to],
  refuses: needsTwoEnds,
  direct: (action, around) => {
    const [from, to] = [around.nameOf(action.from), around.nameOf(action.to)];
    return [toNetwork({ ...action, from, to }, around)];
  },
  label: (action) => `cut ${ends(action)}`,
  words: { en: (action) => `cut ${ends(action)}`, ko: (action) => `${ends(action)} 끊기` },
});

const isolate = verb('isolate', {
  on: 'network',
  about: 'Cuts a machine off from all others.',
  example: { target: 'leader' },
  fields: { target },
  machines: (action) => [action.target],
  direct: (action, around) => [
    toNetwork({ ...action, target: around.nameOf(action.target) }, around),
  ],
  label: (action) => `isolate ${action.target}`,
  words: {
    en: (action) => `isolate ${the(action.target)}`,
    ko: (action) => `${nameKo(action.target)} 고립`,
  },
  offers: (scene) =>
    forProcesses(scene, {
      name: 'isolate',
      label: { en: 'Isolate', ko: '고립' },
      line: (name) => ({ en: `Isolate ${name} from the network`, ko: `${name} 고립` }),
      does: (name) => ({
        en: `All links between ${name} and the others are cut`,
        ko: `${withParticle(name, '와/과')} 나머지 사이의 링크를 모두 끊어요`,
      }),
      can: (one) => isLinked(one, scene) && reachOf(one.name, scene) !== 'alone',
      action: (name) => ({ do: 'isolate', target: name }),
    }),
});

const mend = verb('mend', {
  on: 'network',
  about: 'Takes the cut of one link back, or all cuts of one machine.',
  example: { from: 'e1', to: 'e3' },
  fields: {
    from: target,
    to: v.optional(v.nullable(target), null),
    oneWay: v.optional(v.boolean('write true or false'), false),
  },
  machines: ({ from, to }) => (to === null ? [from] : [from, to]),
  direct: (action, around) => {
    const to = action.to === null ? null : around.nameOf(action.to);
    return [toNetwork({ ...action, from: around.nameOf(action.from), to }, around)];
  },
  label: (action) => `reconnect ${ends(action)}`,
  words: {
    en: (action) => `reconnect ${ends(action)}`,
    ko: (action) => `${ends(action)} 다시 연결`,
  },
  offers: (scene) =>
    forProcesses(scene, {
      name: 'reconnect',
      label: { en: 'Reconnect', ko: '다시 연결' },
      line: (name) => ({ en: `Reconnect ${name}`, ko: `${name} 다시 연결` }),
      does: (name) => ({
        en: `The cut links of ${name} carry messages again`,
        ko: `${name}의 끊긴 링크가 다시 메시지를 날라요`,
      }),
      instead: 'isolate',
      can: (one) => isLinked(one, scene) && reachOf(one.name, scene) !== 'whole',
      action: (name) => ({ do: 'mend', from: name, to: null, oneWay: false }),
    }),
});

const link = verb('link', {
  on: 'network',
  about: 'Changes what one link is like.',
  example: { from: 'e1', to: 'e2', oneWay: true, latency: '50ms', loss: 0.2 },
  fields: linkFields,
  machines: ({ from, to }) => [from, to],
  takesRoles: false,
  refuses: needsTwoEnds,
  direct: (action, around) => [toNetwork(action, around)],
  label: (action) => `link ${ends(action)}`,
  words: {
    en: (action) => `change the link ${ends(action)}`,
    ko: (action) => `${ends(action)} 링크 변경`,
  },
});

const network = verb('network', {
  on: 'network',
  about: 'Changes what all links are like; single links lose what they had of their own.',
  example: { latency: '20ms', jitter: '5ms', loss: 0.1, duplicate: 0, reorder: false },
  fields: linkQuality,
  direct: (action, around) => [toNetwork(action, around)],
  label: () => 'all links changed',
  words: { en: () => 'change all links', ko: () => '모든 링크 변경' },
});

const flap = verb('flap', {
  on: 'network',
  about: 'Cuts a machine off for half of every round, until the network is healed.',
  example: { target: 'e2', every: '3s' },
  fields: {
    target,
    every: v.optional(v.pipe(span, v.minValue(20_000, 'a round lasts at least 20ms')), '2s'),
  },
  machines: (action) => [action.target],
  direct: ({ target: whom, every }, around) => {
    const members = around.machines();
    const body: FlapperBody = { type: 'FLAP', target: around.nameOf(whom), every, members };
    return [{ to: FLAPPER, body }];
  },
  label: (action) => `flap ${action.target}`,
  words: {
    en: (action) => `let ${the(action.target)} flap`,
    ko: (action) => `${nameKo(action.target)} 플래핑`,
  },
});

export const networkVerbs = [
  partition,
  cutZones,
  heal,
  cut,
  isolate,
  mend,
  link,
  network,
  flap,
] as const;

type Bare = NetworkAction extends infer A
  ? A extends NetworkAction
    ? Omit<A, 'type' | 'members'>
    : never
  : never;

/** The network hears the verb itself, with the names of all machines of that moment. */
function toNetwork(action: Bare, around: Around) {
  return { to: 'network', body: { ...action, type: 'network', members: around.machines() } };
}

/** Whether a process runs on a machine that is called like it, and has links. */
function isLinked({ name, status }: Process, { network }: Scene): boolean {
  return status === 'running' && network?.links.some(({ from }) => from === name) === true;
}

/** How many of a machine's links are cut. */
export type Reach = 'whole' | 'partly' | 'alone';

export function reachOf(name: string, { network }: Pick<Scene, 'network'>): Reach {
  const own = network?.links.filter(({ from, to }) => from === name || to === name) ?? [];
  const severed = own.filter((one) => one.cut).length;
  if (severed === 0) return 'whole';
  return severed < own.length ? 'partly' : 'alone';
}

function sides(groups: readonly (readonly string[])[]): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}
