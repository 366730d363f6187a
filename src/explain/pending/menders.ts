import type { Values } from '../../components/explanation';
import { priorityOf, withoutPod } from '../../components/scheduler/sim/nodeCache';
import type { ByPlugin } from '../../components/scheduler/sim/plugins';
import { UNSCHEDULABLE } from '../../components/scheduler/sim/plugins/nodeUnschedulable';
import { untolerated } from '../../components/scheduler/sim/plugins/taintToleration';
import { isScalar, requestsOf } from '../../components/scheduler/sim/podRequests';
import type { NodeInfo, PluginRefusal, Snapshot } from '../../components/scheduler/types';
import { nearest } from '../../components/suggest';
import { isSameJson } from '../../kernel/json';
import { keyOf } from '../../kube/api';
import { isMet, selects } from '../../kube/labelSelectors';
import { milliValueOf, unitsOf } from '../../kube/quantity';
import { isSince, type Release } from '../../kube/release';
import type { Node, Pod, PodAffinityTerm, Requirement, Resources, Taint } from '../../kube/types';
import { printAmount, shortKey } from '../refusalWords';
import { diffOf, type Edit, edited, editOf, kubectl, type Path } from './edits';
import { recognise } from './failedLine';

/** For each filter the least that answers one of its refusals. Whether it does, the filter says afterwards. */

export interface Change {
  // biome-ignore format: a row
  readonly type: 'uncordon' | 'tolerate' | 'recover' | 'label' | 'respell' | 'unselect' | 'accept' | 'port' | 'less' | 'without' | 'move' | 'honor' | 'minDomains' | 'skew' | 'anyway' | 'near' | 'apart' | 'theirs' | 'volume';
  readonly of: 'pod' | 'cluster';
  /** What its sentence names. */
  readonly values: Values;
  /** How much of a wish it gives up: a part of a request, or 1 for a whole rule. */
  readonly amount: number;
  /** It works, and few would want it: the control plane, a GPU's node for nothing, no GPU, no data. */
  readonly isLastResort: boolean;
  readonly edits: readonly Edit[];
  /** Empty = a manifest is edited. */
  readonly commands: readonly string[];
  /** Of that manifest. */
  readonly diff: readonly string[];
}

/** One refusal of one node, after the changes so far. */
export interface Refused {
  readonly pod: Pod;
  readonly node: Node;
  readonly info: NodeInfo;
  readonly snapshot: Snapshot;
  readonly release: Release;
  readonly refusal: PluginRefusal;
  /** A label on the node is wanted rather than a change to the selector. */
  readonly prefersLabel: boolean;
  /** What the same filter would say after some edits, or with other pods on the node. */
  ask(edits: readonly Edit[], info?: NodeInfo): PluginRefusal | null;
  /** What is the same for many nodes is found out once. */
  once(key: string, make: () => Change): Change;
}

/** null = nothing in the pod or the cluster would do: the scheduler's configuration refuses it. */
export const MENDERS: ByPlugin<'filter', ((refused: Refused) => Change | null) | null> = {
  NodeUnschedulable: uncordon,
  TaintToleration: tolerate,
  NodeAffinity: (refused) =>
    respell(refused) ?? (refused.prefersLabel ? label(refused) : null) ?? accept(refused),
  NodePorts: freePort,
  NodeResourcesFit: makeRoom,
  VolumeRestrictions: (refused) =>
    moveAway(refused) ?? moveHolder(refused) ?? giveUpVolume(refused),
  NodeVolumeLimits: (refused) => moveAway(refused) ?? giveUpVolume(refused),
  VolumeBinding: giveUpVolume,
  VolumeZone: giveUpVolume,
  PodTopologySpread: spreadLess,
  InterPodAffinity: soften,
  // These refuse no pod that waits.
  NodeName: null,
  DynamicResources: null,
};

function change(
  type: Change['type'],
  values: Values,
  edits: readonly Edit[],
  more: Partial<Change> = {},
): Change {
  const of = more.commands === undefined ? 'pod' : 'cluster';
  const diff =
    more.commands === undefined ? diffOf(edits.filter(({ key }) => key === edits[0]?.key)) : [];
  return { type, of, values, amount: 1, isLastResort: false, edits, diff, commands: [], ...more };
}

function untainted(node: Node, key: string): Edit[] {
  return (node.spec.taints ?? [])
    .flatMap((taint, i) => (taint.key === key ? editOf(node, ['spec', 'taints', i]) : []))
    .reverse();
}

function uncordon({ node }: Refused): Change {
  const edits = [editOf(node, ['spec', 'unschedulable']), ...untainted(node, UNSCHEDULABLE.key)];
  return change('uncordon', {}, edits, { commands: [kubectl('uncordon', node.metadata.name)] });
}

export function sortOfTaint({ key }: Taint) {
  return recognise(`node(s) had untolerated taint {${key}: }`);
}

const HARDWARE = /gpu|\btpu|nvidia|neuron|gaudi|fpga|accelerator/i;

/** The control plane, a node that is being taken away, or special hardware for a pod that asks for none. */
export function isNotMeantFor(pod: Pod, taint: Taint, { allocatable }: NodeInfo): boolean {
  const { id } = sortOfTaint(taint);
  if (id !== 'taint') return id === 'controlPlane' || id === 'leaving';
  const hasSome = (amounts: NodeInfo['allocatable']) =>
    Object.entries(amounts).some(
      ([name, amount]) => amount > 0 && (name === taint.key || HARDWARE.test(name)),
    );
  if (!hasSome(allocatable) && !HARDWARE.test(`${taint.key}=${taint.value}`)) return false;
  const wishes = JSON.stringify([pod.spec.nodeSelector, pod.spec.affinity?.nodeAffinity]);
  return !hasSome(requestsOf(pod).requests) && !HARDWARE.test(wishes);
}

function tolerate({ pod, node, info }: Refused): Change | null {
  const taint = untolerated(pod, node);
  if (taint === undefined) return null;
  const { key, value = '', effect } = taint;
  const { id } = sortOfTaint(taint);
  // A pod that tolerates a dead node is placed there, and never runs.
  if (id === 'unwell')
    return change('recover', { taint: shortKey(key) }, untainted(node, key), {
      commands: [kubectl('describe', 'node', node.metadata.name)],
      amount: 2,
    });
  const toleration = value === '' ? { key, operator: 'Exists', effect } : { key, value, effect };
  const edit = editOf(pod, ['spec', 'tolerations', pod.spec.tolerations?.length ?? 0], toleration);
  const named = shortKey(value === '' ? key : `${key}=${value}`);
  return change('tolerate', { taint: named }, [edit], {
    isLastResort: id !== 'taint' || isNotMeantFor(pod, taint, info),
    amount: id === 'taint' ? 1 : 2,
  });
}

const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution';
/** They say what a machine is and where; writing others changes neither. */
const FACT = /^(metadata\.name$|((beta|node|topology|failure-domain\.beta)\.)?kubernetes\.io\/)/;

/** An image is built for these. */
const PLATFORM = /^(beta\.)?kubernetes\.io\/(os|arch)$/;

/** Labels that the pod cannot do without and no node has, each with the values that there are. */
export function absentLabels({ spec }: Pod, snapshot: Snapshot) {
  const terms = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
  const term = ['spec', 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms', 0];
  const wishes: { key: string; values: readonly string[]; path: Path }[] = [
    ...Object.entries(spec.nodeSelector ?? {}).map(([key, value]) => ({
      key,
      values: [value],
      path: ['spec', 'nodeSelector', key],
    })),
    // Of alternatives none is needed.
    ...((terms.length === 1 && terms[0]?.matchExpressions) || []).flatMap(
      ({ key, operator, values = [] }, i) =>
        operator === 'In'
          ? { key, values, path: [...term, 'matchExpressions', i, 'values', 0] }
          : [],
    ),
  ];
  return wishes.flatMap((wish) => {
    const { key, values } = wish;
    const there = valuesOf(snapshot, key);
    if (values.some((one) => there.includes(one))) return [];
    const isPlatform = PLATFORM.test(key);
    const isNear = (one: string) => nearest(values[0] ?? '', [one]) !== null;
    const first = isPlatform ? undefined : there.find(isNear);
    // Where several are near, as zones and hosts are, one of a series is missing: that is no slip.
    return {
      ...wish,
      there,
      isPlatform,
      near: first === there.findLast(isNear) ? first : undefined,
    };
  });
}

const labelValues = new WeakMap<Snapshot, Map<string, string[]>>();

function valuesOf(snapshot: Snapshot, key: string): readonly string[] {
  const known = labelValues.get(snapshot) ?? new Map<string, string[]>();
  const values =
    known.get(key) ??
    [
      ...new Set(
        [...snapshot.nodes.values()].flatMap(({ node }) => node?.metadata.labels?.[key] ?? []),
      ),
    ].sort();
  labelValues.set(snapshot, known.set(key, values));
  return values;
}

function respell({ pod, node, snapshot }: Refused): Change | null {
  for (const { key, near, path } of absentLabels(pod, snapshot))
    if (near !== undefined && near === node.metadata.labels?.[key])
      return change('respell', { label: shortKey(`${key}=${near}`) }, [editOf(pod, path, near)], {
        amount: 0,
      });
  return null;
}

function label({ pod, node, snapshot, refusal }: Refused): Change | null {
  const { key, operator, values, has } = refusal.operands[0] ?? {};
  if (typeof key !== 'string' || FACT.test(key) || (operator !== 'In' && operator !== 'Exists'))
    return null;
  // A slip is not written onto a node.
  if (absentLabels(pod, snapshot).some((one) => one.key === key && one.near)) return null;
  const [value = ''] = String(values).split(',');
  const words = [`${key}=${value}`, ...(has === undefined ? [] : ['--overwrite'])];
  const edit = editOf(node, ['metadata', 'labels', key], value);
  return change('label', { label: `${key}=${value}` }, [edit], {
    commands: [kubectl('label', 'node', node.metadata.name, ...words)],
  });
}

function accept(refused: Refused): Change | null {
  const { pod, node, refusal } = refused;
  if (recognise(refusal.reasons.join()).id === 'enforced') return label(refused);
  const { name, labels = {} } = node.metadata;
  const loosen = (type: Change['type'], key: string, label: string, edit: Edit) =>
    change(type, { label, ...(PLATFORM.test(key) && { platform: labels[key] ?? '?' }) }, [edit], {
      isLastResort: key === 'metadata.name' || PLATFORM.test(key),
    });
  for (const [key, value] of Object.entries(pod.spec.nodeSelector ?? {}))
    if (labels[key] !== value)
      return loosen(
        'unselect',
        key,
        shortKey(`${key}=${value}`),
        editOf(pod, ['spec', 'nodeSelector', key]),
      );
  const required = ['spec', 'affinity', 'nodeAffinity', REQUIRED];
  const terms = pod.spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
  const unmet = terms.map((term, t) => {
    const all = (['matchExpressions', 'matchFields'] as const).flatMap((list) =>
      (term[list] ?? []).map((rule, i) => ({
        rule,
        has: list === 'matchExpressions' ? labels[rule.key] : name,
        path: [...required, 'nodeSelectorTerms', t, list, i],
      })),
    );
    return all
      .filter(({ rule, has }) => !isMet(rule, has))
      .map((one) => ({ ...one, isAlone: all.length === 1 }));
  });
  const first = unmet.filter((term) => term.length > 0).sort((a, b) => a.length - b.length)[0]?.[0];
  if (first === undefined)
    return change('unselect', { label: 'nodeAffinity' }, [editOf(pod, required)]);
  const { rule, has, path, isAlone } = first;
  if (rule.operator === 'In' && has !== undefined && rule.key !== 'metadata.name') {
    const edit = editOf(pod, [...path, 'values', rule.values?.length ?? 0], has);
    return loosen('accept', rule.key, shortKey(`${rule.key}=${has}`), edit);
  }
  // An empty term is met by no node, and a term that every node meets makes its alternatives idle.
  return loosen('unselect', rule.key, printRule(rule), editOf(pod, isAlone ? required : path));
}

export function printRule({ key, operator, values = [] }: Requirement): string {
  return `${shortKey(key)} ${operator} ${values.join(', ')}`.trim();
}

export function containersOf({ spec }: Pod) {
  return (['containers', 'initContainers'] as const).flatMap((list) =>
    (spec[list] ?? []).map((container, i) => ({ container, path: ['spec', list, i] })),
  );
}

function freePort(refused: Refused): Change | null {
  const { pod, refusal } = refused;
  const port = Number(refusal.operands[0]?.port);
  const held = { port, holder: `${refusal.operands[0]?.pod} (${refused.info.name})` };
  const edits = containersOf(pod).flatMap(({ container: { ports = [] }, path }) =>
    ports.flatMap(({ hostPort }, i) =>
      hostPort === port ? editOf(pod, [...path, 'ports', i, 'hostPort']) : [],
    ),
  );
  if (pod.spec.hostNetwork !== true) return change('port', held, edits);
  // On the host's network every port is one of the host.
  const off = editOf(pod, ['spec', 'hostNetwork']);
  return (
    moveAway(refused, { port }) ?? change('port', held, [off, ...edits], { isLastResort: true })
  );
}

function makeRoom(refused: Refused): Change | null {
  const { pod, refusal } = refused;
  const smaller = refusal.operands.map((short) => askLess(pod, short));
  const isEmptied = smaller.some((one) => one?.type !== 'less');
  // What no node of this size has cannot be made free.
  const beyond = smaller.find(
    (one) => Number(one?.values.request) > Number(one?.values.allocatable),
  );
  return beyond ?? (isEmptied ? moveAway(refused) : null) ?? smaller[0] ?? null;
}

/** The largest requests are cut first, down to what is free. */
function askLess(pod: Pod, short: Values): Change | null {
  const resource = String(short.resource);
  if (resource === 'pods') return null;
  const free = Math.max(0, Number(short.allocatable) - Number(short.used));
  const read = resource === 'cpu' ? milliValueOf : unitsOf;
  const page = /^hugepages-(.*)/.exec(resource)?.[1];
  const step =
    unitsOf(page) || (/^(memory|ephemeral-storage)$/.test(resource) && free >= MIB ? MIB : 1);
  const holders: { path: Path; container: { readonly resources?: Resources } }[] = [
    ...containersOf(pod),
    { container: pod.spec, path: ['spec'] },
  ];
  const asked = holders.map(({ container }) => read(container.resources?.requests?.[resource]));
  const editsFor = (caps: readonly number[]) =>
    holders.flatMap(({ container, path }, i) => {
      const cap = (caps[i] ?? 0) * step;
      if (cap >= (asked[i] ?? 0)) return [];
      // Of what cannot be overcommitted, limit and request must be equal.
      const isBoth = isScalar(resource) && container.resources?.limits?.[resource] !== undefined;
      return (isBoth ? ['requests', 'limits'] : ['requests']).map((list) =>
        editOf(pod, [...path, 'resources', list, resource], printAmount(resource, cap)),
      );
    });
  const totalFor = (caps: readonly number[]) => {
    const next = edited(pod, editsFor(caps)) ?? pod;
    // Containers may not ask for more than their pod does.
    const ways = next.spec.resources
      ? [next, { ...next, spec: { ...next.spec, resources: {} } }]
      : [next];
    return Math.max(...ways.map((one) => requestsOf(one).requests[resource] ?? 0));
  };
  const most = Math.floor(free / step);
  const fits = (cap: number) => totalFor(asked.map(() => cap)) <= free;
  // Mostly the largest alone gives what is missing, and nothing has to be searched.
  const guess = Math.floor((Math.max(...asked) - Number(short.request) + free) / step);
  const level = guess >= 0 && fits(guess) && !fits(guess + 1) ? guess : highest(0, most, fits);
  let caps = asked.map(() => level);
  // An init container runs alone, and may keep more than those that run side by side.
  if (editsFor(caps).length > 1)
    for (const i of asked.keys())
      caps = caps.with(
        i,
        highest(level, most, (cap) => totalFor(caps.with(i, cap)) <= free),
      );
  const left = totalFor(caps);
  if (left > free) return null;
  const less = Number(short.request) - left;
  return change(left === 0 ? 'without' : 'less', { ...short, less }, editsFor(caps), {
    amount: less / Number(short.request),
    isLastResort: left === 0,
  });
}

const MIB = 1024 * 1024;

/** The highest whole number in a range of which something holds that holds of all lower ones; else the lowest. */
function highest(from: number, to: number, holds: (value: number) => boolean): number {
  if (holds(to)) return to;
  let [low, high] = [from, Math.min(to, 2 ** 50)];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (holds(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** SystemCriticalPriority (pkg/apis/scheduling/types.go). */
const CRITICAL = 2_000_000_000;

/** Static pods and those of a DaemonSet come back to the same node; the cluster needs the critical ones. */
function isMovable(pod: Pod): boolean {
  const { ownerReferences = [], annotations = {} } = pod.metadata;
  return (
    priorityOf(pod) < CRITICAL &&
    !('kubernetes.io/config.mirror' in annotations) &&
    !ownerReferences.some(({ kind }) => kind === 'DaemonSet' || kind === 'Node')
  );
}

function isOwnerless({ metadata }: Pod): boolean {
  return !metadata.ownerReferences?.some(({ controller }) => controller);
}

/** The node for which a DaemonSet has made this pod; '' = it is no such pod. */
export function ownNodeOf({ metadata, spec }: Pod): string {
  if (!metadata.ownerReferences?.some(({ kind }) => kind === 'DaemonSet')) return '';
  const [term] = spec.affinity?.nodeAffinity?.[REQUIRED]?.nodeSelectorTerms ?? [];
  return term?.matchFields?.find(({ operator }) => operator === 'In')?.values?.[0] ?? '';
}

/** All leave that can live elsewhere; then the important and the small come back while there is room. */
function moveAway({ info, refusal, ask }: Refused, held: Values = {}): Change | null {
  const resource = String(refusal.operands.at(-1)?.resource);
  const sizeOf = (one: Pod) => requestsOf(one).requests[resource] ?? 0;
  const movable = info.pods
    .filter(isMovable)
    .sort(
      (a, b) =>
        Number(isOwnerless(a)) - Number(isOwnerless(b)) ||
        priorityOf(a) - priorityOf(b) ||
        sizeOf(b) - sizeOf(a),
    );
  const isEnough = (gone: readonly Pod[]) => ask([], gone.reduce(withoutPod, info)) === null;
  const alone = movable.find((one) => isEnough([one]));
  if (alone !== undefined) return moving([alone], held);
  if (!isEnough(movable)) return null;
  let gone = movable.slice(
    0,
    1 + highest(0, movable.length, (count) => !isEnough(movable.slice(0, count))),
  );
  for (const one of gone.toReversed()) {
    const fewer = gone.filter((other) => other !== one);
    if (isEnough(fewer)) gone = fewer;
  }
  return moving(gone, held);
}

function moving(pods: readonly Pod[], held: Values = {}): Change {
  const lost = pods.filter(isOwnerless).map(({ metadata }) => metadata.name);
  const values = {
    ...held,
    lost: lost.join(', '),
    count: pods.length,
    pod: pods[0]?.metadata.name ?? '',
  };
  return change(
    'move',
    values,
    pods.map((one) => editOf(one, [])),
    {
      amount: 1 + pods.length + lost.length,
      commands: pods.map(({ metadata }) =>
        kubectl('delete', 'pod', '-n', metadata.namespace ?? '', metadata.name),
      ),
    },
  );
}

/** The claim that a volume stands for; undefined = it is of another sort. */
export function claimNameOf(
  { metadata }: Pod,
  volume: Readonly<Record<string, unknown>>,
): string | undefined {
  if (volume.ephemeral !== undefined) return `${metadata.name}-${volume.name}`;
  // It was decoded as a Volume.
  return (volume.persistentVolumeClaim as { readonly claimName: string } | undefined)?.claimName;
}

function placedIn({ nodes }: Snapshot): Pod[] {
  return [...nodes.values()].flatMap(({ pods }) => pods);
}

/** A claim for one pod alone is held by a pod on another node. */
function moveHolder({ pod, snapshot, ask }: Refused): Change | null {
  const claimsOf = (one: Pod) =>
    (one.spec.volumes ?? []).flatMap((volume) => claimNameOf(one, volume) ?? []);
  const own = claimsOf(pod);
  const holder = placedIn(snapshot).find(
    (one) =>
      one.metadata.namespace === pod.metadata.namespace &&
      isMovable(one) &&
      claimsOf(one).some((name) => own.includes(name)) &&
      ask([editOf(one, [])]) === null,
  );
  return holder === undefined ? null : moving([holder]);
}

const LOCAL = ['emptyDir', 'configMap', 'secret', 'projected', 'downwardAPI', 'hostPath'];

/** A volume does not move: on this node the pod runs without it, or not at all. */
function giveUpVolume({ pod, ask }: Refused): Change | null {
  const all = (pod.spec.volumes ?? []).flatMap((volume, i) =>
    LOCAL.some((sort) => sort in volume)
      ? []
      : { volume, edit: editOf(pod, ['spec', 'volumes', i], { name: volume.name, emptyDir: {} }) },
  );
  const found =
    all.find((one) => ask(all.filter((other) => other !== one).map(({ edit }) => edit)) !== null) ??
    all[0];
  if (found === undefined) return null;
  const claim = claimNameOf(pod, found.volume) ?? String(found.volume.name);
  return change('volume', { claim }, [found.edit], { isLastResort: true, amount: 2 });
}

function spreadLess({ pod, node, refusal, release, ask }: Refused): Change | null {
  const { missing, domain, count, least, maxSkew } = refusal.operands[0] ?? {};
  const all = pod.spec.topologySpreadConstraints ?? [];
  const own = all.find(
    (one) =>
      one.whenUnsatisfiable === 'DoNotSchedule' &&
      (missing === undefined
        ? one.maxSkew === maxSkew && node.metadata.labels?.[one.topologyKey] === domain
        : one.topologyKey === missing),
  );
  if (own === undefined) return null;
  const path = ['spec', 'topologySpreadConstraints', all.indexOf(own)];
  const set = (field: string, to?: unknown) => [editOf(pod, [...path, field], to)];
  const key = shortKey(own.topologyKey);
  if (missing !== undefined) {
    // A key may stand once with each action.
    const hasTwin = all.some((one) => one !== own && one.topologyKey === own.topologyKey);
    return change(
      'anyway',
      { key },
      hasTwin ? [editOf(pod, path)] : set('whenUnsatisfiable', 'ScheduleAnyway'),
    );
  }
  // These keep the spread as even as it was meant. The policies are on by default since 1.26.
  const policies = isSince(release, 26) ? ['nodeTaintsPolicy', 'nodeAffinityPolicy'] : [];
  const gentle = [
    ...policies.map((policy) => change('honor', { policy }, set(policy, 'Honor'), { amount: 0 })),
    change('minDomains', { key }, set('minDomains')),
  ];
  const skew = Number(count) - Number(least);
  return (
    gentle.find(({ edits }) => ask(edits)?.operands[0]?.domain !== domain) ??
    change('skew', { key, skew }, set('maxSkew', skew))
  );
}

type Rules = 'podAffinity' | 'podAntiAffinity';

function termsOf({ spec }: Pod, rules: Rules): readonly PodAffinityTerm[] {
  return spec.affinity?.[rules]?.[REQUIRED] ?? [];
}

/** What was required is preferred from then on; nothing where the pod has no such term. */
function softened(pod: Pod, rules: Rules, term: PodAffinityTerm): Edit[] {
  const at = termsOf(pod, rules).findIndex((one) => isSameJson(one, term));
  if (at < 0) return [];
  const path = ['spec', 'affinity', rules];
  const end = pod.spec.affinity?.[rules]?.[PREFERRED]?.length ?? 0;
  return [
    editOf(pod, [...path, REQUIRED, at]),
    editOf(pod, [...path, PREFERRED, end], { weight: 100, podAffinityTerm: term }),
  ];
}

function soften({ pod, snapshot, refusal, ask, once }: Refused): Change | null {
  const { missing, domain, pod: name } = refusal.operands[0] ?? {};
  const [topologyKey = ''] = String(missing ?? domain).split('=');
  const key = shortKey(topologyKey);
  const { id } = recognise(refusal.reasons.join());
  const within = (of: Pod, rules: Rules) =>
    termsOf(of, rules).filter((one) => one.topologyKey === topologyKey);
  if (id === 'seeks') {
    const ways = [...within(pod, 'podAffinity'), ...termsOf(pod, 'podAffinity')].map((term) =>
      change('near', { key: shortKey(term.topologyKey) }, softened(pod, 'podAffinity', term)),
    );
    return (
      ways.find(({ edits }) => !isSameJson(ask(edits)?.reasons, refusal.reasons)) ?? ways[0] ?? null
    );
  }
  // Anti-affinity holds both ways, so replicas that run with the same rule would still keep the pod away.
  const apart = (holder: Pod, term: PodAffinityTerm) =>
    once(JSON.stringify([holder === pod, holder.metadata.namespace, term]), () => {
      const others = placedIn(snapshot)
        .filter(
          (one) =>
            one.metadata.namespace === holder.metadata.namespace &&
            selects(term.labelSelector, pod.metadata.labels),
        )
        .map((one) => ({ one, edits: softened(one, 'podAntiAffinity', term) }))
        .filter(({ edits }) => edits.length > 0);
      const edits = others.flatMap((other) => other.edits);
      if (holder !== pod)
        return change(
          'theirs',
          { pod: keyOf(others[0]?.one ?? holder), others: others.length },
          edits,
          { of: 'cluster', amount: 2 },
        );
      const revisionOf = (one: Pod) => one.metadata.labels?.['pod-template-hash'];
      const older = others.filter(
        ({ one }) => revisionOf(pod) && revisionOf(one) !== revisionOf(pod),
      ).length;
      return change('apart', { key, others: others.length, older }, [
        ...softened(pod, 'podAntiAffinity', term),
        ...edits,
      ]);
    });
  const ways: Change[] = [];
  // The filter names the other pod without its namespace.
  for (const { pods } of snapshot.nodes.values())
    for (const other of pods) {
      if (other.metadata.name !== name) continue;
      const [holder, meant] = id === 'shuns' ? [pod, other] : [other, pod];
      for (const term of within(holder, 'podAntiAffinity'))
        if (selects(term.labelSelector, meant.metadata.labels)) ways.push(apart(holder, term));
    }
  return ways.find(({ edits }) => !isSameJson(ask(edits), refusal)) ?? ways[0] ?? null;
}
