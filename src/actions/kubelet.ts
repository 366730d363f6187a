import * as v from 'valibot';
import type { ListedView, PodView, WorkloadView } from '../components/apiserver/objects';
import { label, quantity } from '../components/kubelet/schema';
import { FAULTS, type KubeletView, type Load, ZONE } from '../components/kubelet/types';
import { name } from '../components/values';
import { milliValueOf } from '../kube/quantity';
import type { Node } from '../kube/types';
import { type Offer, type Scene, verb } from './definition';

/** What happens to machines, and to the programs on them. */

interface Switched {
  readonly zone: string;
  readonly to: 'off' | 'on';
}

const words = {
  en: ({ zone, to }: Switched) => `turn zone ${zone} ${to}`,
  ko: ({ zone, to }: Switched) => `존 ${zone} ${to === 'on' ? '켜기' : '끄기'}`,
};

const power = verb('power', {
  on: 'kubernetes',
  about: 'All nodes with the label of a zone lose their power, or get it back.',
  example: { zone: 'a', to: 'off' },
  fields: { zone: name, to: v.picklist(['off', 'on'], 'write off or on') },
  direct: ({ zone, to }, around) => {
    const body = to === 'on' ? { type: 'START' } : { type: 'STOP', signal: 'KILL' };
    return around.entities(/^kubelet\//).flatMap((id) => {
      const stored = around.stored(id.replace('kubelet', '/registry/minions'));
      const { metadata }: Partial<Node> = JSON.parse(stored ?? '{}');
      return metadata?.labels?.[ZONE] === zone ? { to: id, body } : [];
    });
  },
  words,
  offers: ({ entities }) => {
    const offers = new Map<string, Offer>();
    const kubelets = entities.filter((one): one is KubeletView => one.kind === 'kubelet');
    for (const { zone, isOff } of kubelets.filter((one) => v.is(name, one.zone))) {
      const action = { do: 'power', zone, to: isOff ? 'on' : 'off' } as const;
      const id = `power/${zone}/${action.to}`;
      const line = { en: `Turn zone ${zone} ${action.to}`, ko: words.ko(action) };
      offers.set(id, { id, line, find: 'power outage', action });
    }
    return [...offers.values()];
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

const afflict = verb('afflict', {
  on: 'kubernetes',
  about:
    'Makes the programs of a pod, or of all that have a label now, `startSlowly`, `crash`, `hang`, `leak`, `fillDisk` or `recover`.',
  example: { pod: 'app=web', to: 'crash' },
  fields: {
    pod: v.pipe(v.string(POD_HELP), v.regex(/^([a-z0-9.-]+|[\w./-]+=[\w.-]+)$/, POD_HELP)),
    namespace: v.optional(v.string('write the name of a namespace'), 'default'),
    to: v.picklist(FAULTS, `write one of ${FAULTS.join(', ')}`),
  },
  direct: ({ pod, namespace, to }, around) => {
    const body = { type: 'AFFLICT', pod, namespace, to };
    const { spec } = JSON.parse(around.stored(`/registry/pods/${namespace}/${pod}`) ?? '{}');
    return around
      .entities(/^kubelet\//)
      .filter((id) => pod.includes('=') || id === `kubelet/${spec?.nodeName}`)
      .map((id) => ({ to: id, body }));
  },
  words: {
    en: ({ pod, to }) => `make ${pod} ${faultTexts.en[to]}`,
    ko: ({ pod, to }) => `${pod} ${faultTexts.ko[to]}`,
  },
});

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

const fill = verb('fill', {
  on: 'kubernetes',
  about:
    'Something outside of all pods takes the `disk` or `memory` of a node and `leaves` so much; `leaves: all` gives it back.',
  example: { target: 'node-a', what: 'disk' },
  fields: {
    target: name,
    what: v.picklist(['disk', 'memory'], 'write disk or memory'),
    leaves: v.optional(
      v.pipe(v.string(LEAVES_HELP), v.regex(/^(all|\d+(\.\d+)?([KMGT]i|[kMGT])?)$/, LEAVES_HELP)),
      '50Mi',
    ),
  },
  refuses: ({ target }, _lab, kube) =>
    kube === null || kube.kubelets.some((one) => one.name === target)
      ? null
      : { field: 'target', message: `${target} is no node`, remedy: 'name one of cluster.nodes' },
  direct: ({ target, what, leaves }, around) => {
    const body = { type: 'FILL', what, leaves };
    return around.processes(target).map((to) => ({ to, body }));
  },
  words: {
    en: ({ target, what, leaves }) =>
      `${fillTexts.en[leaves === 'all' ? 'free' : 'fill'][what]} of ${target}`,
    ko: ({ target, what, leaves }) =>
      `${target} ${fillTexts.ko[leaves === 'all' ? 'free' : 'fill'][what]}`,
  },
});

const load = verb('load', {
  on: 'kubernetes',
  about:
    'So much work for processors comes to the pods with a label from now on; those that are ready share it.',
  example: { label: 'app=web', cpu: '900m' },
  fields: { label, cpu: quantity, namespace: v.optional(name, 'default') },
  direct: ({ label, namespace, cpu }, around) => {
    const body: Load = { type: 'LOAD', label, namespace, milliCpu: milliValueOf(cpu) };
    return around.entities(/^kubelet\//).map((to) => ({ to, body }));
  },
  words: {
    en: ({ label, cpu }) => `set the load on ${label} to ${cpu} CPU`,
    ko: ({ label, cpu }) => `${label} 부하 CPU ${cpu}`,
  },
  offers: (scene) =>
    scene.entities.flatMap((one) => ('scales' in one ? loadOffers(one as ListedView, scene) : [])),
});

const LOAD_STEPS = [
  { name: 'load', by: 500, label: { en: 'More load', ko: '부하 늘리기' } },
  { name: 'unload', by: -500, label: { en: 'Less load', ko: '부하 줄이기' } },
];

/** An autoscaler's buttons change the load on its target. */
function loadOffers({ id, namespace, scales }: ListedView, { entities }: Scene): Offer[] {
  const target = entities.find((one): one is WorkloadView | ListedView => one.id === scales);
  const pods = entities.filter((one): one is PodView => one.id.startsWith(`pod/${namespace}/`));
  const reach = ([key, value]: [string, string]) =>
    pods.filter(({ labels }) => labels[key] === value).length;
  // A load names one label: the one that has a load already, or else the one that the fewest strangers have too.
  const own: string[] = Object.entries(target?.selector ?? {})
    .sort((a, b) => reach(a) - reach(b))
    .map((one) => one.join('='));
  const before = entities
    .find((one): one is KubeletView => one.kind === 'kubelet' && 'loads' in one)
    ?.loads?.find((one) => one.namespace === namespace && own.includes(one.label));
  const { label: on = own[0], milliCpu = 0 } = before ?? {};
  if (!v.is(label, on)) return [];
  return LOAD_STEPS.filter(({ by }) => by > 0 || milliCpu > 0).map(({ by, ...tool }) => {
    const cpu = `${Math.max(0, milliCpu + by)}m`;
    const line = { en: `Set the load on ${on} to ${cpu} CPU`, ko: `${on} 부하 CPU ${cpu}` };
    return {
      id: `${tool.name}/${id}`,
      line,
      find: `hpa autoscaler ${tool.label.en} ${tool.label.ko}`,
      action: { do: 'load', label: on, namespace, cpu },
      tool: { ...tool, entity: id, also: scales, does: line, because: null },
    };
  });
}

export const kubeletVerbs = [load, power, afflict, fill] as const;
