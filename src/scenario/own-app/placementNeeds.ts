/** Reads what a workload's pods require of nodes: their labels, and how many there must be. */

import { asFields } from '../../sim/base/kernel/json';
import { sumBy } from '../../sim/base/kernel/lists';
import { PROVIDER_NODE_LABELS } from '../../sim/control-plane/cloud-controller-manager/types';
import { checkLabelValue, checkQualifiedName } from '../../sim/kube/api/nameRules';
import { getField, toList, type Workload } from './workloads';

/** Null stands for a label that the node must not have. */
export type NodeLabels = ReadonlyMap<string, string | null>;

export interface LabelNeeds {
  readonly labels: NodeLabels;
  readonly zones: readonly string[];
  /** The values of `kubernetes.io/hostname` that it asks for. */
  readonly hosts: readonly string[];
  /** Labels that no node can be given, as `key=value` or `key`. */
  readonly refused: readonly string[];
}

interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values: readonly string[];
}

export const HOSTNAME_LABEL = 'kubernetes.io/hostname';
export const ARCH_LABEL = 'kubernetes.io/arch';
export const DEFAULT_ARCH = 'amd64';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';
const ZONE_LABELS: readonly string[] = PROVIDER_NODE_LABELS.zone;
const ZONE_NAME = /^[a-z][a-z0-9-]{0,31}$/;
export const NODE_NAME = /^node-[a-z]$/;
/** The labels that every node has, with the values that they can have here. */
const FIXED_LABELS: ReadonlyMap<string, RegExp> = new Map([
  ['kubernetes.io/os', /^linux$/],
  [HOSTNAME_LABEL, /./],
]);
/** Maps deprecated node labels to the current labels from which a node copies them. */
const SUCCESSORS: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/os', 'kubernetes.io/os'],
  ['beta.kubernetes.io/arch', ARCH_LABEL],
  ...Object.values(PROVIDER_NODE_LABELS).map(([current, old]) => [old, current] as const),
]);
/** The simulated control plane is managed, so no node can have this role. */
const CONTROL_PLANE_ROLE = /^node-role\.kubernetes\.io\/(control-plane|master)$/;

/**
 * Reads the node labels that a workload and its volumes require. It gets the labels of its first
 * volume, and the zones and hosts of all.
 */
export function readLabelNeeds({ podSpec, volumeTerms }: Workload): LabelNeeds {
  const terms = getField(podSpec, 'affinity', 'nodeAffinity', REQUIRED, 'nodeSelectorTerms');
  const own = chooseTerm(toList(terms), readLabels(podSpec.nodeSelector));
  const volumes = volumeTerms.map((choices) => chooseTerm(choices, []));
  const { nodeName } = podSpec;
  const isElsewhere = typeof nodeName === 'string' && nodeName !== '' && !NODE_NAME.test(nodeName);
  return {
    labels: new Map([...(volumes[0]?.labels ?? []), ...own.labels]),
    zones: [own, ...volumes].flatMap(({ zones }) => zones),
    hosts: [own, ...volumes].flatMap(({ hosts }) => hosts),
    refused: [...own.refused, ...(isElsewhere ? [`nodeName=${nodeName}`] : [])],
  };
}

/** Uses the first term that can be met. */
function chooseTerm(terms: readonly unknown[], selector: readonly Requirement[]): LabelNeeds {
  const choices = terms.map((term) => toNeeds([...readExpressions(term), ...selector]));
  return choices.find(({ refused }) => refused.length === 0) ?? choices[0] ?? toNeeds(selector);
}

function toNeeds(requirements: readonly Requirement[]): LabelNeeds {
  const labels = new Map<string, string | null>();
  const refused: string[] = [];
  const zones: string[] = [];
  const hosts: string[] = [];
  for (const requirement of requirements) {
    const { operator, values } = requirement;
    const key = SUCCESSORS.get(requirement.key) ?? requirement.key;
    const value = chooseValue({ ...requirement, key });
    // The API server rejects a workload with such a label, and would reject its nodes too.
    if ([...checkQualifiedName(key), ...checkLabelValue(value ?? '')].length > 0) continue;
    const isZone = ZONE_LABELS.includes(key);
    if (isZone || FIXED_LABELS.has(key)) {
      if (operator !== 'In') continue;
      const possible = values.find((it) => (isZone ? ZONE_NAME : FIXED_LABELS.get(key))?.test(it));
      if (possible === undefined) refused.push(`${requirement.key}=${value}`);
      else if (isZone) zones.push(possible);
      else if (key === HOSTNAME_LABEL) hosts.push(possible);
    } else if (CONTROL_PLANE_ROLE.test(key)) {
      if (value !== null) refused.push(key);
    } else labels.set(key, value);
  }
  return { labels, zones, hosts, refused };
}

/** Returns a value that meets the requirement, or null if the label's absence does. */
function chooseValue({ key, operator, values }: Requirement): string | null {
  const [first = ''] = values;
  if (key === ARCH_LABEL) {
    const hasDefault = values.includes(DEFAULT_ARCH);
    if (operator === 'In' && !hasDefault) return first;
    return operator === 'NotIn' && hasDefault ? 'arm64' : DEFAULT_ARCH;
  }
  if (operator === 'In') return first;
  if (operator === 'Exists') return 'true';
  if (operator === 'Gt') return String(Number(first) + 1);
  return operator === 'Lt' ? String(Number(first) - 1) : null;
}

function readLabels(labels: unknown): Requirement[] {
  return Object.entries(asFields(labels)).map(([key, value]) => ({
    key,
    operator: 'In',
    values: [String(value)],
  }));
}

function readExpressions(term: unknown): Requirement[] {
  return toList(getField(term, 'matchExpressions'))
    .map(asFields)
    .map(({ key, operator, values }) => ({
      key: String(key),
      operator: String(operator),
      values: toList(values).map(String),
    }));
}

/** How many nodes the workload's pods need, because of anti-affinity or a host port. */
export function countSeparateNodes(workload: Workload, all: readonly Workload[]): number {
  const hasHostPort = toList(workload.podSpec.containers)
    .flatMap((container) => toList(getField(container, 'ports')))
    .some((port) => getField(port, 'hostPort') || workload.podSpec.hostNetwork);
  return Math.max(
    hasHostPort ? workload.replicas : 0,
    countDomains(workload, all, [HOSTNAME_LABEL]),
  );
}

/** How many zones its pods need, because of anti-affinity or a spread's `minDomains`. */
export function countSeparateZones(workload: Workload, all: readonly Workload[]): number {
  const minDomains = toList(workload.podSpec.topologySpreadConstraints)
    .map(asFields)
    .filter(({ topologyKey }) => ZONE_LABELS.includes(String(topologyKey)))
    .map((constraint) => Number(constraint.minDomains) || 0);
  return Math.max(countDomains(workload, all, ZONE_LABELS), ...minDomains);
}

/**
 * Counts the nodes or zones that a workload's anti-affinity needs. This is an upper bound, because
 * the pods that it avoids may share one with each other.
 */
function countDomains(
  workload: Workload,
  all: readonly Workload[],
  topologyKeys: readonly string[],
): number {
  const selectors = toList(getField(workload.podSpec, 'affinity', 'podAntiAffinity', REQUIRED))
    .map(asFields)
    .filter(({ topologyKey }) => topologyKeys.includes(String(topologyKey)))
    .map(({ labelSelector }) => [
      ...readLabels(getField(labelSelector, 'matchLabels')),
      ...readExpressions(labelSelector),
    ]);
  if (selectors.length === 0) return 0;
  const avoided = all.filter(({ labels }) =>
    selectors.some((selector) => selector.every((requirement) => matches(requirement, labels))),
  );
  if (avoided.length === 0) return 0;
  return sumBy(avoided, ({ replicas }) => replicas) + (avoided.includes(workload) ? 0 : 1);
}

function matches({ key, operator, values }: Requirement, labels: Workload['labels']): boolean {
  const isFound =
    Object.hasOwn(labels, key) && (values.length === 0 || values.includes(String(labels[key])));
  return isFound === (operator === 'In' || operator === 'Exists');
}
