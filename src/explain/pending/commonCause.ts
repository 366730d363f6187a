import type { Values } from '../../components/explanation';
import { filterFor } from '../../components/scheduler/sim/algorithm';
import { untolerated } from '../../components/scheduler/sim/plugins/taintToleration';
import type { NodeInfo, NodeReview, PluginRefusal, Review } from '../../components/scheduler/types';
import { nearest } from '../../components/suggest';
import { requirementsOf, selects } from '../../kube/labelSelectors';
import { milliValueOf } from '../../kube/quantity';
import {
  classOf,
  defaultClassIn,
  namedClassOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../kube/storage';
import type { Pod } from '../../kube/types';
import { printAmount, shortKey } from '../refusalWords';
import { allOf, type Dump, isListed } from './dump';
import { yamlLines } from './dumpText';
import { diffOf, editOf, kubectl } from './edits';
import { recognise } from './failedLine';
import { HURDLES, REASONS, type Recognised } from './knownReasons';
import {
  absentLabels,
  containersOf,
  isNotMeantFor,
  ownNodeOf,
  printRule,
  sortOfTaint,
} from './menders';
import type { Search } from './remedies';

/**
 * What is wrong whichever node one looks at. The smallest change for a node would only get around it: by giving up
 * the volume, the zone or the neighbour that the pod was meant to have.
 */
export interface Cause {
  // biome-ignore format: a row
  readonly type: 'noClaim' | 'noClass' | 'unbound' | 'noVolume' | 'unfit' | 'excluded' | 'unoffered' | 'tooLarge' | 'unit' | 'nobody' | 'closed' | 'classless' | 'noLabel' | 'platform' | 'podLimit' | 'nodeGone';
  /** What its sentences name. */
  readonly values: Values;
  /** To copy: a diff, a manifest or commands. */
  readonly lines: readonly string[];
  /** Their changes mend it, and so come first. */
  readonly nodes: readonly string[];
}

type Verdict = Pick<NodeReview, 'name' | 'refusals'>;

/** Of a pod that all nodes refuse; null = each has its own reasons. */
export function causeOf(dump: Dump, search: Search, review: Review): Cause | null {
  const { nodes } = review;
  if (review.refused !== null) return ofClaim(dump, search.pod, review.refused);
  if (nodes.every((one) => says(one, 'enforced'))) return cause('excluded', {});
  const own = ownNodeOf(search.pod);
  if (own !== '') return ofOwnNode(own, nodes);
  return (
    ofVolume(dump, review) ??
    ofSize(review) ??
    ofLabel(search) ??
    ofCompany(search, nodes) ??
    ofClosed(search, nodes)
  );
}

function cause(type: Cause['type'], values: Values, lines: readonly string[] = []): Cause {
  return { type, values, lines, nodes: [] };
}

function says({ refusals }: Verdict, id: Recognised['id']): boolean {
  return refusals.some(({ reasons }) => reasons.some((one) => recognise(one).id === id));
}

function operandsOf({ refusals }: Verdict, plugin: string): readonly Values[] {
  return refusals.find((one) => one.plugin === plugin)?.operands ?? [];
}

/** A headline has room for three. */
export function few(names: readonly string[]): string {
  return [...names.slice(0, 3), ...(names.length > 3 ? ['…'] : [])].join(', ');
}

function describing({ metadata }: Pod, claim: unknown): string {
  return kubectl('describe', 'pvc', '-n', metadata.namespace ?? '', String(claim));
}

function ofClaim(dump: Dump, pod: Pod, { reasons, operands }: PluginRefusal): Cause | null {
  const { id, name } = recognise(reasons.join());
  const classes = allOf<StorageClass>(dump.objects, 'StorageClass');
  const names = classes.map(({ metadata }) => metadata.name);
  const usual = defaultClassIn(classes) ?? (names.length === 1 ? names[0] : undefined);
  const { namespace = '' } = pod.metadata;
  if (id === 'noClaim') {
    const spec = {
      accessModes: ['ReadWriteOnce'],
      resources: { requests: { storage: '1Gi' } },
      ...(usual && { storageClassName: usual }),
    };
    const manifest = {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace },
      spec,
    };
    return cause('noClaim', { claim: name, namespace }, yamlLines(manifest));
  }
  if (id !== 'unbound') return null;
  const values = operands.find(({ why }) => why === 'noClass') ?? operands[0] ?? {};
  const look = [describing(pod, values.claim)];
  const claim = allOf<PersistentVolumeClaim>(dump.objects, 'PersistentVolumeClaim').find(
    ({ metadata }) => metadata.name === values.claim && metadata.namespace === namespace,
  );
  // A default class would have been written into the claim, since 1.26 also afterwards.
  if (
    claim &&
    !claim.spec.volumeName &&
    namedClassOf(claim) === undefined &&
    !defaultClassIn(classes)
  )
    return cause(
      'classless',
      { ...values, others: few(names) },
      usual
        ? diffOf([editOf(claim, ['spec', 'storageClassName'], usual)])
        : [kubectl('get', 'sc'), ...look],
    );
  // Volumes that are made by hand may share a class that is only a name.
  if (
    values.why !== 'noClass' ||
    !isListed(dump, 'StorageClass') ||
    hasVolumeOf(dump, values.class)
  )
    return cause('unbound', values, look);
  const to = nearest(String(values.class), names) ?? usual;
  const edit = {
    kind: 'PersistentVolumeClaim',
    key: `${namespace}/${values.claim}`,
    path: ['spec', 'storageClassName'],
    from: values.class,
    to,
  };
  return cause('noClass', { ...values, others: few(names) }, to ? diffOf([edit]) : look);
}

function hasVolumeOf({ objects }: Dump, name: unknown): boolean {
  return allOf<PersistentVolume>(objects, 'PersistentVolume').some((one) => classOf(one) === name);
}

/** An operand whose `field` each node has among its own. */
function shared(lists: readonly (readonly Values[])[], field: string): Values | undefined {
  return lists[0]?.find((first) =>
    lists.every((list) => list.some((one) => one[field] === first[field])),
  );
}

function ofVolume(dump: Dump, { pod, nodes }: Review): Cause | null {
  const unmet = nodes.map((one) =>
    operandsOf(one, 'VolumeBinding').filter(({ why }) => why === 'noVolume' || why === 'unfit'),
  );
  const values = shared(unmet, 'claim');
  if (values === undefined) return null;
  const size = printAmount('memory', Number(values.request));
  const lines = [kubectl('get', 'pv'), describing(pod, values.claim)];
  return cause(hasVolumeOf(dump, values.class) ? 'unfit' : 'noVolume', { ...values, size }, lines);
}

function ofOwnNode(node: string, nodes: readonly Verdict[]): Cause | null {
  const own = nodes.find(({ name }) => name === node);
  if (own === undefined) return cause('nodeGone', { node });
  const full = operandsOf(own, 'NodeResourcesFit').find(({ resource }) => resource === 'pods');
  return full ? cause('podLimit', { node, most: Number(full.allocatable) }) : null;
}

function ofLabel({ pod, snapshot }: Search): Cause | null {
  const [absent] = absentLabels(pod, snapshot);
  if (absent === undefined) return null;
  const { key, values, there, isPlatform, near } = absent;
  const said = {
    key: shortKey(key),
    value: values.join('|'),
    others: few(there),
    near: near ?? '',
  };
  return {
    ...cause(isPlatform && there.length > 0 ? 'platform' : 'noLabel', said),
    nodes: snapshot.order.filter(
      (name) => near && snapshot.nodes.get(name)?.node?.metadata.labels?.[key] === near,
    ),
  };
}

/** A request that none of them could meet even when empty. */
function beyondAll(nodes: readonly Verdict[]): Values | undefined {
  const beyond = nodes.map((one) =>
    operandsOf(one, 'NodeResourcesFit').filter(
      ({ request, allocatable }) => Number(request) > Number(allocatable),
    ),
  );
  const short = shared(beyond, 'resource');
  return short?.resource === 'pods' ? undefined : short;
}

function ofSize({ pod, nodes }: Review): Cause | null {
  const short = beyondAll(nodes);
  if (short === undefined) return null;
  const resource = String(short.resource);
  const most = Math.max(...nodes.map(({ allocatable }) => allocatable[resource] ?? 0));
  const values = {
    resource: resource === 'cpu' ? 'CPU' : resource,
    request: printAmount(resource, Number(short.request)),
    most: printAmount(resource, most),
  };
  if (most === 0) return cause('unoffered', values);
  const edits = containersOf(pod).flatMap(({ container, path }) => {
    const cores = milliValueOf(container.resources?.requests?.cpu) / 1_000;
    // 8 or 64 cores may well be meant; 50, 250 and 500 are how thousandths are written.
    const isSlip = resource === 'cpu' && cores % 50 === 0 && cores <= most && cores * 1_000 > most;
    return isSlip ? editOf(pod, [...path, 'resources', 'requests', 'cpu'], `${cores}m`) : [];
  });
  return edits[0]
    ? cause('unit', { ...values, meant: String(edits[0].to) }, diffOf(edits))
    : cause('tooLarge', values);
}

function ofCompany({ pod, snapshot }: Search, nodes: readonly Verdict[]): Cause | null {
  if (!nodes.every((one) => says(one, 'seeks'))) return null;
  const placed = [...snapshot.nodes.values()].flatMap(({ pods }) => pods);
  const terms =
    pod.spec.affinity?.podAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  for (const { labelSelector, namespaces = [], namespaceSelector } of terms) {
    // A pod that seeks its own sort may be the first: then something else is amiss.
    if (labelSelector === undefined || selects(labelSelector, pod.metadata.labels)) continue;
    const within = namespaces.length > 0 ? namespaces : [pod.metadata.namespace ?? ''];
    const found = placed.filter(({ metadata }) => selects(labelSelector, metadata.labels));
    if (
      found.some(({ metadata }) => namespaceSelector || within.includes(metadata.namespace ?? ''))
    )
      continue;
    const label = requirementsOf(labelSelector).map((rule) =>
      rule.operator === 'In' && rule.values?.length === 1
        ? `${rule.key}=${rule.values[0]}`
        : printRule(rule),
    );
    if (label.length > 0)
      return cause('nobody', { label: few(label), namespace: found.length > 0 ? few(within) : '' });
  }
  return null;
}

function taintAgainst({ pod, snapshot }: Search, { name, refusals }: Verdict) {
  const info = snapshot.nodes.get(name);
  const taint =
    refusals.some(({ plugin }) => plugin === 'TaintToleration') &&
    info?.node &&
    untolerated(pod, info.node);
  return taint
    ? { key: taint.key, sort: sortOfTaint(taint), isForOthers: isNotMeantFor(pod, taint, info) }
    : null;
}

/** All nodes that its selector and its volumes leave are out of service. */
function ofClosed(search: Search, nodes: readonly Verdict[]): Cause | null {
  const accepted = nodes.filter(
    ({ refusals }) =>
      !refusals.some(({ plugin }) => /^(NodeAffinity|VolumeBinding|VolumeZone)$/.test(plugin)),
  );
  const told: string[] = [];
  for (const one of accepted) {
    const taint = taintAgainst(search, one);
    if (taint?.sort.id === 'unwell') told.push(`${one.name} (${shortKey(taint.key)})`);
    else if (says(one, 'cordoned')) told.push(`${one.name} (cordoned)`);
    else return null;
  }
  if (told.length === 0) return null;
  return {
    ...cause('closed', { count: told.length, nodes: few(told) }),
    nodes: accepted.map(({ name }) => name),
  };
}

/** What the nodes say that come nearest to taking it. For a list of pods: remedies would take too long. */
export function glance(search: Search): { reason: Recognised | null; isTooLarge: boolean } {
  const { profile, pod, snapshot } = search;
  const filters = profile
    .filter(({ plugin }) => plugin.preFilter ?? plugin.filter)
    .map((one) => filterFor([one], pod, snapshot));
  const nodes = snapshot.order.map((name) => ({
    name,
    refusals: filters.flatMap((ask) => ask(snapshot.nodes.get(name) as NodeInfo) ?? []), // the order names no others
  }));
  const own = ownNodeOf(pod);
  return {
    reason: nearestReason(
      search,
      nodes.filter(({ name }) => own === '' || name === own),
    ),
    isTooLarge: Number(beyondAll(nodes)?.allocatable) > 0,
  };
}

function nearestReason(search: Search, nodes: readonly Verdict[]): Recognised | null {
  const closed = ofClosed(search, nodes)?.nodes;
  const distances = nodes.map((one) => {
    if (closed?.includes(one.name)) return 0;
    const hasNone = operandsOf(one, 'NodeResourcesFit').some(
      ({ allocatable }) => allocatable === 0,
    );
    const losesData = one.refusals.some(({ plugin }) => /^Volume(Binding|Zone)$/.test(plugin));
    const resorts = [hasNone, losesData, taintAgainst(search, one)?.isForOthers].filter(Boolean);
    return resorts.length * search.profile.length + one.refusals.length;
  });
  const least = Math.min(...distances);
  const near = nodes.filter((_, i) => distances[i] === least);
  const all = near.flatMap(({ refusals }) => refusals[0]?.reasons ?? []);
  // Of nodes that are as near: what is said most often by those of the right kind, else by those that come furthest.
  const weight = (text: string) => {
    const { hurdle, yields } = REASONS[recognise(text).id];
    return yields
      ? HURDLES.length + all.filter((one) => one === text).length
      : HURDLES.indexOf(hurdle ?? 'pod');
  };
  const [text] = [...new Set(all)].sort((a, b) => weight(b) - weight(a));
  const speaker = near.find(({ refusals }) => refusals[0]?.reasons[0] === text);
  const taint = speaker && taintAgainst(search, speaker);
  // Newer releases do not say which taint it is.
  if (taint && taint.sort.id !== 'taint') return taint.sort;
  return text === undefined ? null : recognise(text);
}
