/** Actions on hosts and on the programs that run on them. */

import * as v from 'valibot';
import type {
  ListedObjectView,
  PodView,
  WorkloadView,
} from '../sim/cluster/inspection/apiserver/objectViews';
import { toMilliValue } from '../sim/kube/api/quantity';
import type { Node, Pod } from '../sim/kube/api/types';
import { ZONE_LABEL } from '../sim/kube/api/wellKnownNames';
import { label, quantity } from '../sim/kube/config/objectSchemas';
import { name } from '../sim/kube/config/valueSchemas';
import {
  type KubeletView,
  type Load,
  type NodePodView,
  POD_FAULTS,
} from '../sim/nodes/host/kubeletTypes';
import { type ActionScene, type AvailableAction, defineAction } from './definition';
import { getZonePowerAction } from './powerButtons';

interface ZonePowerFields {
  readonly zone: string;
  readonly to: 'off' | 'on';
}

const powerLabels = {
  en: ({ zone, to }: ZonePowerFields) => `turn zone ${zone} ${to}`,
  past: ({ zone, to }: ZonePowerFields) => `turned zone ${zone} ${to}`,
  ko: ({ zone, to }: ZonePowerFields) => `${zone} 영역 ${to === 'on' ? '켜기' : '끄기'}`,
};

const powerAction = defineAction('power', {
  requires: 'kubernetes',
  description: 'Powers all nodes in a zone off or on.',
  example: { zone: 'a', to: 'off', powerCut: true },
  fields: {
    zone: name,
    to: v.picklist(['off', 'on'], 'write off or on'),
    powerCut: v.optional(v.boolean('write true or false')),
  },
  dispatch: ({ zone, to, powerCut }, context) => {
    const body =
      to === 'on'
        ? { type: 'START' }
        : { type: 'STOP', signal: 'KILL', ...(powerCut && { powerCut }) };
    return context.findEntities(/^kubelet\//).flatMap((id) => {
      const { metadata }: Partial<Node> = context.getStoredObject(
        id.replace('kubelet', '/registry/minions'),
      );
      return metadata?.labels?.[ZONE_LABEL] === zone ? { to: id, body } : [];
    });
  },
  phrases: powerLabels,
  getAvailable: ({ entities }) => {
    const available = new Map<string, AvailableAction>();
    const kubelets = entities.filter((item): item is KubeletView => item.kind === 'kubelet');
    for (const { zone, isOff } of kubelets.filter((item) => v.is(name, item.zone))) {
      const action = getZonePowerAction(zone, isOff);
      const id = `power/${zone}/${action.to}`;
      const paletteLabel = { en: `Turn zone ${zone} ${action.to}`, ko: powerLabels.ko(action) };
      available.set(id, { id, paletteLabel, keywords: 'power outage', action });
    }
    return [...available.values()];
  },
});

const addNodeAction = defineAction('addNode', {
  requires: 'kubernetes',
  description: 'Starts a node that has `addable: true`. Its kubelet then registers it.',
  example: { target: 'node-d' },
  fields: { target: name },
  validate: ({ target }, _consistency, kube) =>
    kube?.kubelets.some((kubelet) => kubelet.name === target && kubelet.isAddable)
      ? null
      : {
          field: 'target',
          message: `${target} is not a node that can be added`,
          fix: `list it under cluster.nodes, as { name: ${target}, addable: true }`,
        },
  dispatch: ({ target }) => [{ to: `kubelet/${target}`, body: { type: 'START' } }],
  phrases: {
    en: ({ target }) => `add the node ${target}`,
    past: ({ target }) => `added the node ${target}`,
    ko: ({ target }) => `${target} 노드 추가`,
  },
});

export const faultTexts = {
  en: {
    startSlowly: 'restart slowly',
    crash: 'crash',
    hang: 'stop answering',
    leak: 'leak memory',
    fillDisk: 'fill the disk',
    recover: 'recover',
  },
  ko: {
    startSlowly: '느린 재시작',
    crash: '비정상 종료',
    hang: '응답 멈춤',
    leak: '메모리 누수',
    fillDisk: '디스크 채우기',
    recover: '회복',
  },
};

const POD_HELP = 'write the name of a pod, or a label such as app=web';

const podFaultAction = defineAction('afflict', {
  requires: 'kubernetes',
  description: 'Injects a fault into a pod, or into all pods that currently have a label.',
  example: { pod: 'app=web', to: 'crash' },
  fields: {
    pod: v.pipe(v.string(POD_HELP), v.regex(/^([a-z0-9.-]+|[\w./-]+=[\w.-]+)$/, POD_HELP)),
    namespace: v.optional(v.string('write the name of a namespace'), 'default'),
    to: v.picklist(POD_FAULTS, `write one of ${POD_FAULTS.join(', ')}`),
  },
  dispatch: ({ pod, namespace, to }, context) => {
    const body = { type: 'AFFLICT', pod, namespace, to };
    const { spec }: Partial<Pod> = context.getStoredObject(`/registry/pods/${namespace}/${pod}`);
    return context
      .findEntities(/^kubelet\//)
      .filter((id) => pod.includes('=') || id === `kubelet/${spec?.nodeName}`)
      .map((id) => ({ to: id, body }));
  },
  phrases: {
    en: ({ pod, to }) => `make ${pod} ${faultTexts.en[to]}`,
    past: ({ pod, to }) => `made ${pod} ${faultTexts.en[to]}`,
    ko: ({ pod, to }) => `${pod} ${faultTexts.ko[to]}`,
  },
  getAvailable: ({ entities }) =>
    entities
      .filter((item): item is KubeletView => item.kind === 'kubelet')
      .flatMap(({ status, pods }) => (status === 'running' ? pods : []))
      .filter(({ worker }) => worker !== null && !worker.startsWith('terminat'))
      .map(getProgramAction),
});

/** Returns the action that makes a pod's program crash, or recover from an injected fault. */
function getProgramAction({ id, isAfflicted }: NodePodView): AvailableAction {
  const [, namespace, pod] = id.split('/');
  const to = isAfflicted ? 'recover' : 'crash';
  const tooltip = isAfflicted
    ? { en: `Make the program of ${pod} recover`, ko: `${pod} 프로그램 회복` }
    : { en: `Make the program of ${pod} keep crashing`, ko: `${pod} 프로그램 계속 비정상 종료` };
  const label = isAfflicted
    ? { en: 'Fix program', ko: '프로그램 고치기' }
    : { en: 'Crash program', ko: '프로그램 비정상 종료' };
  return {
    id: `afflict/${to}/${id}`,
    paletteLabel: tooltip,
    keywords: 'CrashLoopBackOff',
    action: { do: 'afflict', pod, namespace, to },
    toolbarButton: { name: `${to}Program`, entity: id, label, tooltip, disabledReason: null },
  };
}

export const fillTexts = {
  en: {
    fill: { disk: 'fill the disk', memory: 'fill the memory' },
    free: { disk: 'free the disk', memory: 'free the memory' },
  },
  ko: {
    fill: { disk: '디스크 채우기', memory: '메모리 채우기' },
    free: { disk: '디스크 비우기', memory: '메모리 비우기' },
  },
};

const LEAVES_HELP = 'write a quantity such as 50Mi, or all';

const fillAction = defineAction('fill', {
  requires: 'kubernetes',
  description: 'Fills the disk or the memory of a node from outside its pods.',
  example: { target: 'node-a', what: 'disk' },
  fields: {
    target: name,
    what: v.picklist(['disk', 'memory'], 'write disk or memory'),
    leaves: v.optional(
      v.pipe(v.string(LEAVES_HELP), v.regex(/^(all|\d+(\.\d+)?([KMGT]i|[kMGT])?)$/, LEAVES_HELP)),
      '50Mi',
    ),
  },
  validate: ({ target }, _consistency, kube) =>
    kube === null || kube.kubelets.some((kubelet) => kubelet.name === target)
      ? null
      : {
          field: 'target',
          message: `${target} is not a node`,
          fix: 'use a name from cluster.nodes',
        },
  dispatch: ({ target, what, leaves }, context) => {
    const body = { type: 'FILL', what, leaves };
    return context.findProcesses(target).map((to) => ({ to, body }));
  },
  phrases: {
    en: ({ target, what, leaves }) =>
      `${fillTexts.en[leaves === 'all' ? 'free' : 'fill'][what]} of ${target}`,
    past: ({ target, what, leaves }) =>
      `${leaves === 'all' ? 'freed' : 'filled'} the ${what} of ${target}`,
    ko: ({ target, what, leaves }) =>
      `${target} ${fillTexts.ko[leaves === 'all' ? 'free' : 'fill'][what]}`,
  },
});

const loadAction = defineAction('load', {
  requires: 'kubernetes',
  description: 'Sets the total CPU load on the pods with a label. The ready pods share it.',
  example: { label: 'app=web', cpu: '900m' },
  fields: { label, cpu: quantity, namespace: v.optional(name, 'default') },
  dispatch: ({ label, namespace, cpu }, context) => {
    const body: Load = { type: 'LOAD', label, namespace, milliCpu: toMilliValue(cpu) };
    return context.findEntities(/^kubelet\//).map((to) => ({ to, body }));
  },
  phrases: {
    en: ({ label, cpu }) => `set the load on ${label} to ${cpu} CPU`,
    past: ({ label, cpu }) => `set the load on ${label} to ${cpu} CPU`,
    ko: ({ label, cpu }) => `${label} 부하 CPU ${cpu}`,
  },
  getAvailable: (scene) =>
    scene.entities.flatMap((entity) =>
      'scales' in entity ? getLoadActions(entity as ListedObjectView, scene) : [],
    ),
});

const LOAD_STEPS = [
  { name: 'load', delta: 500, label: { en: 'More load', ko: '부하 늘리기' } },
  { name: 'unload', delta: -500, label: { en: 'Less load', ko: '부하 줄이기' } },
];

/** Returns an autoscaler's buttons, which change the load on its target. */
function getLoadActions(
  { id, namespace, scales }: ListedObjectView,
  { entities }: ActionScene,
): AvailableAction[] {
  const target = entities.find(
    (item): item is WorkloadView | ListedObjectView => item.id === scales,
  );
  const pods = entities.filter((item): item is PodView => item.id.startsWith(`pod/${namespace}/`));
  const countMatchingPods = ([key, value]: [string, string]) =>
    pods.filter(({ labels }) => labels[key] === value).length;
  // A load names one label: the one that already has a load, or else the one shared by the fewest
  // other pods.
  const selectorLabels: string[] = Object.entries(target?.selector ?? {})
    .sort((a, b) => countMatchingPods(a) - countMatchingPods(b))
    .map((item) => item.join('='));
  const currentLoad = entities
    .find((item): item is KubeletView => item.kind === 'kubelet' && 'loads' in item)
    ?.loads?.find((item) => item.namespace === namespace && selectorLabels.includes(item.label));
  const { label: targetLabel = selectorLabels[0], milliCpu = 0 } = currentLoad ?? {};
  if (!v.is(label, targetLabel)) return [];
  return LOAD_STEPS.filter(({ delta }) => delta > 0 || milliCpu > 0).map(({ delta, ...tool }) => {
    const cpu = `${Math.max(0, milliCpu + delta)}m`;
    const paletteLabel = {
      en: `Set the load on ${targetLabel} to ${cpu} CPU`,
      ko: `${targetLabel} 부하 CPU ${cpu}`,
    };
    return {
      id: `${tool.name}/${id}`,
      paletteLabel,
      keywords: `hpa autoscaler ${tool.label.en} ${tool.label.ko}`,
      action: { do: 'load', label: targetLabel, namespace, cpu },
      toolbarButton: {
        ...tool,
        entity: id,
        secondaryEntity: scales,
        tooltip: paletteLabel,
        disabledReason: null,
      },
    };
  });
}

export const kubeletActions = [
  addNodeAction,
  loadAction,
  powerAction,
  podFaultAction,
  fillAction,
] as const;
