/** Actions on the links between hosts. */

import * as v from 'valibot';
import { withParticle } from '../i18n/korean';
import { FLAPPER_ID, type FlapperBody } from '../sim/base/network/flapper';
import type { NetworkAction } from '../sim/base/network/types';
import { linkFields, linkQualityFields, positiveDuration } from '../sim/kube/config/valueSchemas';
import type { ActionContext } from '../sim/kube/contract/dispatch';
import {
  type ActionScene,
  buildProcessActions,
  defineAction,
  describeTarget,
  formatLinkEnds,
  type ProcessView,
  targetSchema,
  validateLinkEnds,
} from './definition';

const partition = defineAction('partition', {
  requires: 'network',
  description: 'Partitions the network: two machines can communicate only if they share a group.',
  example: { groups: [['e1'], ['e2', 'e3']] },
  fields: {
    groups: v.pipe(
      v.array(
        v.pipe(v.array(targetSchema), v.minLength(1, 'put at least one machine in each group')),
      ),
      v.minLength(2, 'write at least two groups'),
    ),
  },
  hosts: ({ groups }) => groups.flat(),
  acceptsRoleAliases: false,
  dispatch: (action, context) => [toNetworkMessage(action, context)],
  label: ({ groups }) => `cut ${formatSides(groups)}`,
  phrases: {
    en: ({ groups }) => `cut ${formatSides(groups)}`,
    past: ({ groups }) => `cut ${formatSides(groups)}`,
    ko: ({ groups }) => `네트워크 끊기 ${formatSides(groups)}`,
  },
});

const zonePhrases = {
  en: ({ zones }: { readonly zones: readonly string[] }) => `cut zone ${zones.join(', ')} off`,
  past: ({ zones }: { readonly zones: readonly string[] }) => `cut zone ${zones.join(', ')} off`,
  ko: ({ zones }: { readonly zones: readonly string[] }) => `${zones.join(', ')} 영역 끊기`,
};

const cutZones = defineAction('cutZones', {
  requires: 'kubernetes',
  description:
    'Partitions the network by zone: each of the `zones` is a group, and all other machines form one more.',
  example: { zones: ['a'] },
  fields: { zones: v.pipe(v.array(targetSchema), v.minLength(1, 'add at least one zone')) },
  validate: ({ zones }, _consistency, kube) => {
    const unknown = zones.find((zone) => !Object.hasOwn(kube?.zones ?? {}, zone));
    return unknown === undefined
      ? null
      : {
          field: 'zones',
          message: `there is no zone ${unknown}`,
          fix: 'set this zone on a node under cluster.nodes',
        };
  },
  dispatch: ({ zones }, context) => {
    const groups = zones.map(context.getHostsInZone);
    const rest = context.getHosts().filter((host) => !groups.some((group) => group.includes(host)));
    return [toNetworkMessage({ do: 'partition', groups: [...groups, rest] }, context)];
  },
  phrases: zonePhrases,
  getAvailable: ({ network }) =>
    Object.keys(network?.zones ?? {})
      .filter((zone, _, all) => all.length > 1 && v.is(targetSchema, zone))
      .map((zone) => {
        const action = { do: 'cutZones', zones: [zone] };
        const paletteLabel = { en: `Cut zone ${zone} off`, ko: zonePhrases.ko(action) };
        return { id: `cutZones/${zone}`, paletteLabel, keywords: 'partition 분할', action };
      }),
});

const heal = defineAction('heal', {
  requires: 'network',
  description: 'Ends all network partitions.',
  example: {},
  fields: {},
  // Healing also stops all flapping, so that the network stays healed.
  dispatch: (action, context) => [
    ...(context.has(FLAPPER_ID) ? [{ to: FLAPPER_ID, body: { type: 'REST' } }] : []),
    toNetworkMessage(action, context),
  ],
  label: () => 'heal',
  phrases: {
    en: () => 'heal the network',
    past: () => 'healed the network',
    ko: () => '네트워크 복구',
  },
  getAvailable: ({ network }) =>
    network !== null && (network.cuts.length > 0 || network.flapping.length > 0)
      ? [
          {
            id: 'heal',
            paletteLabel: { en: 'Heal', ko: '네트워크 복구' },
            keywords: 'heal mend 잇기 복구',
            action: { do: 'heal' },
          },
        ]
      : [],
});

const cut = defineAction('cut', {
  requires: 'network',
  description: 'Cuts one link, in both directions or in one.',
  example: { from: 'e1', to: 'e2', oneWay: true },
  fields: { from: targetSchema, to: targetSchema, oneWay: v.optional(v.boolean(), false) },
  hosts: ({ from, to }) => [from, to],
  validate: validateLinkEnds,
  dispatch: (action, context) => {
    const [from, to] = [context.resolveName(action.from), context.resolveName(action.to)];
    return [toNetworkMessage({ ...action, from, to }, context)];
  },
  label: (action) => `cut ${formatLinkEnds(action)}`,
  phrases: {
    en: (action) => `cut ${formatLinkEnds(action)}`,
    past: (action) => `cut ${formatLinkEnds(action)}`,
    ko: (action) => `${formatLinkEnds(action)} 끊기`,
  },
});

const isolate = defineAction('isolate', {
  requires: 'network',
  description: 'Cuts a machine off from all others.',
  example: { target: 'leader' },
  fields: { target: targetSchema },
  hosts: (action) => [action.target],
  dispatch: (action, context) => [
    toNetworkMessage({ ...action, target: context.resolveName(action.target) }, context),
  ],
  label: (action) => `isolate ${action.target}`,
  phrases: {
    en: (action) => `isolate ${describeTarget(action.target).en}`,
    past: (action) => `isolated ${describeTarget(action.target).en}`,
    ko: (action) => `${describeTarget(action.target).ko} 고립`,
  },
  getAvailable: (scene) =>
    buildProcessActions(scene, {
      hosted: 'never',
      name: 'isolate',
      label: { en: 'Isolate', ko: '고립' },
      paletteLabel: (name) => ({ en: `Isolate ${name} from the network`, ko: `${name} 고립` }),
      tooltip: (name) => ({
        en: `Cuts all links between ${name} and the other machines`,
        ko: `${withParticle(name, '와/과')} 나머지 사이의 링크를 모두 끊어요`,
      }),
      getAvailability: (view) =>
        hasLinks(view, scene) && getConnectivity(view.name, scene) !== 'alone',
      action: (name) => ({ do: 'isolate', target: name }),
    }),
});

const reconnect = defineAction('reconnect', {
  requires: 'network',
  description: 'Reconnects one link, or all links of one machine.',
  example: { from: 'e1', to: 'e3' },
  fields: {
    from: targetSchema,
    to: v.optional(v.nullable(targetSchema), null),
    oneWay: v.optional(v.boolean('write true or false'), false),
  },
  hosts: ({ from, to }) => (to === null ? [from] : [from, to]),
  dispatch: (action, context) => {
    const to = action.to === null ? null : context.resolveName(action.to);
    return [toNetworkMessage({ ...action, from: context.resolveName(action.from), to }, context)];
  },
  label: (action) => `reconnect ${formatLinkEnds(action)}`,
  phrases: {
    en: (action) => `reconnect ${formatLinkEnds(action)}`,
    past: (action) => `reconnected ${formatLinkEnds(action)}`,
    ko: (action) => `${formatLinkEnds(action)} 다시 연결`,
  },
  getAvailable: (scene) =>
    buildProcessActions(scene, {
      hosted: 'never',
      name: 'reconnect',
      label: { en: 'Reconnect', ko: '다시 연결' },
      paletteLabel: (name) => ({ en: `Reconnect ${name}`, ko: `${name} 다시 연결` }),
      tooltip: (name) => ({
        en: `Restores all links of ${name}`,
        ko: `${name}의 끊긴 링크를 모두 복구해요`,
      }),
      replaces: 'isolate',
      getAvailability: (view) =>
        hasLinks(view, scene) && getConnectivity(view.name, scene) !== 'whole',
      action: (name) => ({ do: 'reconnect', from: name, to: null, oneWay: false }),
    }),
});

const link = defineAction('link', {
  requires: 'network',
  description: 'Changes the settings of one link.',
  example: { from: 'e1', to: 'e2', oneWay: true, latency: '50ms', loss: 0.2 },
  fields: linkFields,
  hosts: ({ from, to }) => [from, to],
  acceptsRoleAliases: false,
  validate: validateLinkEnds,
  dispatch: (action, context) => [toNetworkMessage(action, context)],
  label: (action) => `link ${formatLinkEnds(action)}`,
  phrases: {
    en: (action) => `change the link ${formatLinkEnds(action)}`,
    past: (action) => `changed the link ${formatLinkEnds(action)}`,
    ko: (action) => `${formatLinkEnds(action)} 링크 변경`,
  },
});

const relocate = defineAction('relocate', {
  requires: 'lab',
  description: 'Moves a machine of the consistency lab into the region of the machine `beside`.',
  example: { target: 'n3', beside: 'n1' },
  fields: { target: targetSchema, beside: targetSchema },
  hosts: ({ target, beside }) => [target, beside],
  acceptsRoleAliases: false,
  dispatch: (action, context) => [toNetworkMessage(action, context)],
  phrases: {
    en: ({ target, beside }) => `move ${target} to the region of ${beside}`,
    past: ({ target, beside }) => `moved ${target} to the region of ${beside}`,
    ko: ({ target, beside }) => `${withParticle(target, '을/를')} ${beside}의 리전으로 이동`,
  },
});

const distance = defineAction('distance', {
  requires: 'lab',
  description:
    'Replaces the links between the `targets` and all other machines of the consistency lab by links with this one-way `delay`.',
  example: { targets: ['n3'], delay: '120ms' },
  fields: {
    targets: v.pipe(v.array(targetSchema), v.minLength(1, 'add at least one machine')),
    delay: v.pipe(positiveDuration, v.maxValue(10_000_000, 'write a delay of at most 10s')),
  },
  hosts: ({ targets }) => targets,
  acceptsRoleAliases: false,
  validate: ({ targets }, lab) =>
    lab?.nodes.every((node) => targets.includes(node))
      ? {
          field: 'targets',
          message: 'no machine is left to move away from',
          fix: 'list only the machines of the distant site',
        }
      : null,
  dispatch: ({ targets, delay }, context) => {
    const others = context.getHosts().filter((host) => !targets.includes(host));
    const latency = { kind: 'constant', value: delay } as const;
    return targets.flatMap((from) =>
      others.map((to) =>
        toNetworkMessage({ do: 'link', from, to, oneWay: false, latency }, context),
      ),
    );
  },
  phrases: {
    en: ({ targets, delay }) => `move ${targets.join(', ')} to a distance of ${delay / 1_000} ms`,
    past: ({ targets, delay }) =>
      `moved ${targets.join(', ')} to a distance of ${delay / 1_000} ms`,
    ko: ({ targets, delay }) => `${targets.join(', ')}까지의 거리를 ${delay / 1_000} ms로 변경`,
  },
});

const network = defineAction('network', {
  requires: 'network',
  description: 'Changes the settings of all links, and discards the settings of individual links.',
  example: { latency: '20ms', jitter: '5ms', loss: 0.1, duplicate: 0, reorder: false },
  fields: {
    ...linkQualityFields,
    between: v.optional(
      v.pipe(v.array(targetSchema), v.minLength(2, 'list at least two machines')),
    ),
  },
  hosts: ({ between = [] }) => between,
  acceptsRoleAliases: false,
  dispatch: ({ between, ...action }, context) =>
    between === undefined
      ? [toNetworkMessage(action, context)]
      : between.flatMap((from, i) =>
          between
            .slice(i + 1)
            .filter((to) => to !== from)
            .map((to) =>
              toNetworkMessage({ ...action, do: 'link', from, to, oneWay: false }, context),
            ),
        ),
  label: ({ between }) => `${describeLinks(between)} changed`,
  phrases: {
    en: ({ between }) => `change ${describeLinks(between)}`,
    past: ({ between }) => `changed ${describeLinks(between)}`,
    ko: ({ between }) => (between ? `${between.join(', ')} 사이의 링크 변경` : '모든 링크 변경'),
  },
});

const flap = defineAction('flap', {
  requires: 'network',
  description: 'Disconnects a machine for half of every period, until `heal`.',
  example: { target: 'e2', every: '3s' },
  fields: {
    target: targetSchema,
    every: v.optional(
      v.pipe(positiveDuration, v.minValue(20_000, 'write a period of at least 20ms')),
      '2s',
    ),
  },
  hosts: (action) => [action.target],
  dispatch: ({ target: targetName, every }, context) => {
    const hosts = context.getHosts();
    const body: FlapperBody = {
      type: 'FLAP',
      target: context.resolveName(targetName),
      every,
      members: hosts,
    };
    return [{ to: FLAPPER_ID, body }];
  },
  label: (action) => `flap ${action.target}`,
  phrases: {
    en: (action) => `let ${describeTarget(action.target).en} flap`,
    past: (action) => `let ${describeTarget(action.target).en} flap`,
    ko: (action) => `${describeTarget(action.target).ko} 플래핑`,
  },
});

export const networkActions = [
  partition,
  cutZones,
  heal,
  cut,
  isolate,
  reconnect,
  link,
  relocate,
  distance,
  network,
  flap,
] as const;

type NetworkActionFields = NetworkAction extends infer A
  ? A extends NetworkAction
    ? Omit<A, 'type' | 'members'>
    : never
  : never;

/** The network receives the action itself, with the names of all current hosts. */
function toNetworkMessage(action: NetworkActionFields, context: ActionContext) {
  return { to: 'network', body: { ...action, type: 'network', members: context.getHosts() } };
}

/** Whether the process is running on a host of the same name that has links. */
function hasLinks({ name, status }: ProcessView, { network }: ActionScene): boolean {
  return status === 'running' && network?.links.some(({ from }) => from === name) === true;
}

/** Whether none, some or all of a host's links are cut. */
export type Connectivity = 'whole' | 'partly' | 'alone';

export function getConnectivity(
  name: string,
  { network }: Pick<ActionScene, 'network'>,
): Connectivity {
  const hostLinks = network?.links.filter(({ from, to }) => from === name || to === name) ?? [];
  const cutCount = hostLinks.filter((hostLink) => hostLink.cut).length;
  if (cutCount === 0) return 'whole';
  return cutCount < hostLinks.length ? 'partly' : 'alone';
}

function describeLinks(between: readonly string[] | undefined): string {
  return between ? `the links between ${between.join(', ')}` : 'all links';
}

function formatSides(groups: readonly (readonly string[])[]): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}
