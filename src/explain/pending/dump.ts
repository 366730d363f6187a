import * as v from 'valibot';
import { KINDS } from '../../components/apiserver/kinds';
import { podKind } from '../../components/apiserver/kinds/podKind';
import { SYSTEM_CLASSES } from '../../components/apiserver/kinds/priorityClassKind';
import { decodeAs } from '../../components/apiserver/sim/decoding';
import {
  EXPRESSION,
  expressionOf,
  type WrittenProfile,
} from '../../components/scheduler/schedulerConfig';
import { faultsOfScheduler, scheduler, schedulerOf } from '../../components/scheduler/schema';
import { keyOf } from '../../kube/api';
import type { Release } from '../../kube/release';
import { defaultClassIn, namedClassOf, type PersistentVolumeClaim } from '../../kube/storage';
import type { KubeObject, Node, Pod, PodTemplate, PriorityClass } from '../../kube/types';
import { piecesOf, plainText } from './dumpText';

/** Somebody's cluster, as far as their files tell. Objects are read by the API server's own rules. */
export interface Dump {
  readonly objects: readonly KubeObject[];
  /** A pod as each workload would make it, named `deployment/web`. They take no room. */
  readonly templates: readonly Template[];
  /** Kinds of which there is an object, or an empty list: of others nothing can be said to be missing. */
  readonly kinds: ReadonlySet<string>;
  /** Of every KubeSchedulerConfiguration. */
  readonly profiles: readonly WrittenProfile[];
  /** So many of the problems are those of configurations, which were dropped for them. */
  readonly configurationFaults: number;
  /** Of the newest kubelet, since none may be newer than the control plane; null = no node says it. */
  readonly release: Release | null;
  readonly problems: readonly DumpProblem[];
}
export interface Template {
  readonly pod: Pod;
  /** Replicas that are still to be made; null = the workload is in the cluster already. */
  readonly wanted: number | null;
  readonly hasOwnClaims: boolean;
}
export interface DumpProblem {
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** What stands there. */
  readonly text: string;
}
export interface DumpFile {
  readonly name: string;
  readonly text: string;
}

/** Work that pauses often and says how much of it is done, from 0 to 1. */
export type Work<T> = Generator<number, T>;

export function finished<T>(work: Work<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
  }
}

interface Pile {
  /** Of two with one name the later counts, so a changed manifest can be put behind a dump. */
  readonly objects: Map<string, KubeObject>;
  readonly templates: Map<string, Template>;
  readonly kinds: Set<string>;
  readonly profiles: WrittenProfile[];
  configurationFaults: number;
}

export function* readDump(files: readonly DumpFile[]): Work<Dump> {
  const pile: Pile = {
    objects: new Map(),
    templates: new Map(),
    kinds: new Set(),
    profiles: [],
    configurationFaults: 0,
  };
  const problems: DumpProblem[] = [];
  const size = files.reduce((sum, { text }) => sum + text.length, 0);
  let before = 0;
  for (const file of files) {
    const text = plainText(file.text);
    const placeOf = lineCounter(text);
    for (const piece of piecesOf(text)) {
      const faults = 'error' in piece ? [piece.error] : take(pile, piece.value, piece.listed);
      for (const message of faults)
        problems.push({ file: file.name, message, ...placeOf(piece.at) });
      yield (before + piece.at) / size;
    }
    before += file.text.length;
  }
  const objects = [...pile.objects.values()];
  const admit = admission(objects);
  const templates = [...pile.templates.values()].map((one) => ({ ...one, pod: admit(one.pod) }));
  const [release = null] = allOf<Node>(objects, 'Node')
    .flatMap(({ status }) => releaseOf(status.nodeInfo?.kubeletVersion ?? '') ?? [])
    .sort((a, b) => b.minor - a.minor || b.patch - a.patch);
  const named = [...objects, ...templates.map(({ pod }) => pod)];
  const all = [...objects.map(admit), ...missingNamespaces(named, pile)];
  return { ...pile, objects: all, templates, release, problems };
}

export function allOf<O extends KubeObject>(objects: readonly KubeObject[], kind: O['kind']): O[] {
  return objects.filter((one): one is O => one.kind === kind);
}

export function hasLostObjects({ problems, configurationFaults }: Dump): boolean {
  return problems.length > configurationFaults;
}

/** Whether one that is absent does not exist. What is sought may also be what could not be read. */
export function isListed(dump: Dump, kind: string): boolean {
  return dump.kinds.has(kind) && !hasLostObjects(dump);
}

/** `v1.29.3-eks-ae9a62a`; without a patch, a late one. */
export function releaseOf(version: string): Release | null {
  const [, minor, patch = 9] = /^v?1\.(\d\d)(?:\.(\d\d?))?(?:$|[-+])/.exec(version) ?? [];
  return minor === undefined
    ? null
    : { minor: Number(minor), patch: Number(patch), featureGates: {} };
}

/** Problems come in the order of the text, nearly always: lines are counted once. */
function lineCounter(text: string) {
  let [line, start] = [1, 0];
  return (at: number) => {
    if (at < start) [line, start] = [1, 0];
    for (let end = text.indexOf('\n', start); end >= 0 && end < at; end = text.indexOf('\n', start))
      [line, start] = [line + 1, end + 1];
    const from = Math.max(start, at - 80);
    return { line, text: (text.slice(from, from + 120).split('\n')[0] ?? '').trim() };
  };
}

type Fields = Readonly<Record<string, unknown>>;

function fieldsOf(value: unknown): Fields {
  // Any object has fields of unknown types.
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

const WORKLOADS = [
  'Deployment',
  'StatefulSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
];
/** What scheduling reads. All else that is pasted, such as a Secret, is dropped. */
const ASKED = [
  'Namespace',
  'Node',
  'PersistentVolumeClaim',
  'PersistentVolume',
  'Pod',
  'Service',
  'ReplicaSet',
  'PodDisruptionBudget',
  'CSINode',
  'StorageClass',
  'PriorityClass',
];

/** Returns what is wrong with it. `listed`: the API's own lists name the kind once for all items. */
function take(pile: Pile, value: unknown, listed: string, depth = 0): string[] {
  if (value == null) return [];
  const given = fieldsOf(value);
  const kind = typeof given.kind === 'string' ? given.kind : listed;
  const items = Array.isArray(value) ? value : given.items;
  if (Array.isArray(items) && depth < 4) {
    const inner = kind.replace(/List$/, '');
    pile.kinds.add(inner);
    return items.flatMap((one) => take(pile, one, inner, depth + 1));
  }
  if (kind === '') return ['no Kubernetes object: it has no kind'];
  if (kind === 'KubeSchedulerConfiguration') {
    const faults = takeConfiguration(pile, given);
    pile.configurationFaults += faults.length;
    return faults.map((fault) => `${kind}: ${fault}`);
  }
  const { managedFields: _, ...metadata } = fieldsOf(given.metadata);
  const name = metadata.name ?? metadata.generateName;
  const isWorkload = WORKLOADS.includes(kind) && metadata.ownerReferences === undefined;
  const isAsked = ASKED.includes(kind);
  if (!isWorkload && !isAsked) return [];
  if (typeof name !== 'string' || name === '') return [`${kind}: metadata.name is missing`];
  const whole = { ...given, metadata: { ...metadata, name } };
  const template = isWorkload ? templateOf(kind, whole) : null;
  if (typeof template === 'string') return [`${kind} ${name}: ${template}`];
  const object = isAsked ? decoded(kind, whole) : null;
  if (typeof object === 'string') return [`${kind} ${name}: ${object}`];
  if (template !== null) pile.templates.set(keyOf(template.pod), template);
  if (object !== null) pile.objects.set(`${kind}/${keyOf(object)}`, object);
  pile.kinds.add(kind);
  return [];
}

/** A text says why it cannot be read. */
function decoded(name: string, given: Fields): KubeObject | string {
  const kind = KINDS.find((one) => one.kind === name) ?? podKind;
  const { namespace, ...rest } = fieldsOf(given.metadata);
  const metadata = kind.isNamespaced ? { ...rest, namespace: namespace || 'default' } : rest;
  const { apiVersion } = kind;
  const whole = {
    ...given,
    apiVersion,
    kind: name,
    metadata,
    spec: given.spec ?? {},
    status: given.status ?? {},
  };
  try {
    const { value, error } = decodeAs(name, whole);
    if (error !== '') return error;
    // It was read as one, of this kind.
    const object = kind.defaulted(value as KubeObject);
    if (name === 'Node') return withRoom(object as Node);
    return name === 'Pod' && (object as Pod).spec.containers.length === 0
      ? 'spec.containers: Required value'
      : object;
  } catch (error) {
    // Such as a quantity that is an object with a field `toString`.
    return String(error);
  }
}

/** What the API server (SetDefaults_NodeStatus) and a kubelet would add to a node that was written by hand. */
function withRoom(node: Node): Node {
  if (!isByHand(node)) return node;
  const { metadata, status } = node;
  return {
    ...node,
    metadata: {
      ...metadata,
      labels: { 'kubernetes.io/hostname': metadata.name, ...metadata.labels },
    },
    status: { ...status, allocatable: { pods: '110', ...(status.allocatable ?? status.capacity) } },
  };
}

export function isByHand({ metadata }: KubeObject): boolean {
  return metadata.uid === undefined;
}

function templateOf(kind: string, given: Fields): Template | string {
  const { name, namespace, uid } = fieldsOf(given.metadata);
  const outer = fieldsOf(given.spec);
  const spec = kind === 'CronJob' ? fieldsOf(fieldsOf(outer.jobTemplate).spec) : outer;
  const template: Partial<PodTemplate> = fieldsOf(spec.template);
  const metadata = {
    name: `${kind.toLowerCase()}/${name}`,
    namespace,
    labels: template.metadata?.labels,
  };
  const pod = decoded('Pod', { metadata, spec: template.spec });
  if (typeof pod === 'string') return pod;
  const count = spec.replicas ?? spec.parallelism;
  const wanted = uid !== undefined ? null : typeof count === 'number' ? count : 1;
  return { pod: pod as Pod, wanted, hasOwnClaims: spec.volumeClaimTemplates != null };
}

/** Of KubeSchedulerConfiguration v1 (kube-scheduler/config/v1/types.go), which is decoded strictly. */
// biome-ignore format: a row
const SETTINGS = ['apiVersion', 'kind', 'parallelism', 'leaderElection', 'clientConnection', 'enableProfiling', 'enableContentionProfiling', 'percentageOfNodesToScore', 'podInitialBackoffSeconds', 'podMaxBackoffSeconds', 'profiles', 'extenders', 'delayCacheUntilActive'];
const NO_START = 'kube-scheduler 1.34 would not start';

function sayIssue(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue) ?? '';
  if (issue.expected === 'never')
    // These two are fields of the real one.
    return /\.(args\.shape|matchLabelKeys)$/.test(path)
      ? `${path}: not modelled`
      : `unknown field "${path}"; ${NO_START}`;
  const isPlugin = /(abled|pluginConfig)\.\d+\.name$/.test(path) && typeof issue.input === 'string';
  return `${path}: ${isPlugin ? `${issue.received} is not known here` : issue.message}`;
}

function takeConfiguration(pile: Pile, given: Fields): string[] {
  const { apiVersion, profiles, percentageOfNodesToScore } = given;
  if (typeof apiVersion === 'string' && apiVersion !== 'kubescheduler.config.k8s.io/v1')
    return [
      `no kind "KubeSchedulerConfiguration" is registered for version "${apiVersion}"; ${NO_START}`,
    ];
  const unknown = Object.keys(given).filter((field) => !SETTINGS.includes(field));
  if (unknown.length > 0) return unknown.map((field) => `unknown field "${field}"; ${NO_START}`);
  const say = (path: string, message: string) => `${path}: ${message}`;
  const read = v.safeParse(scheduler, { profiles, percentageOfNodesToScore });
  if (!read.success) return read.issues.map(sayIssue);
  const faults = faultsOfScheduler(read.output, []);
  const [first] = Object.values(schedulerOf(read.output).configurations);
  if (first?.profiles.some((one) => expressionOf(one) !== undefined))
    return [say('profiles', `kube-scheduler has no plugin ${EXPRESSION}`)];
  if (faults.length === 0) pile.profiles.unshift(...(first?.profiles ?? []));
  return faults.map(({ path, message }) => say(path.join('.'), message));
}

/** What creation would make of manifests that have never met an API server. */
function admission(objects: readonly KubeObject[]) {
  const classes = allOf<PriorityClass>(objects, 'PriorityClass');
  const storageClassName = defaultClassIn(allOf(objects, 'StorageClass'));
  const ofPod = (pod: Pod): Pod => {
    const { spec } = podKind.created(pod) as Pod;
    const name = spec.priorityClassName;
    const found: Pick<PriorityClass, 'value' | 'preemptionPolicy'> | undefined =
      classes.find((one) => (name ? one.metadata.name === name : one.globalDefault)) ??
      SYSTEM_CLASSES.find((one) => one.name === name);
    if (found === undefined) return { ...pod, spec };
    const { value: priority, preemptionPolicy = 'PreemptLowerPriority' } = found;
    return { ...pod, spec: { priority, preemptionPolicy, ...spec } };
  };
  const ofClaim = (claim: PersistentVolumeClaim): PersistentVolumeClaim => {
    const { metadata, spec } = claim;
    const annotations = { 'pv.kubernetes.io/bind-completed': 'yes', ...metadata.annotations };
    if (spec.volumeName) return { ...claim, metadata: { ...metadata, annotations } };
    return storageClassName === undefined || namedClassOf(claim) !== undefined
      ? claim
      : { ...claim, spec: { ...spec, storageClassName } };
  };
  const byKind: Readonly<Record<string, (object: never) => KubeObject>> = {
    Pod: ofPod,
    PersistentVolumeClaim: ofClaim,
  };
  // Each is given its own kind, and gives the same back.
  return <O extends KubeObject>(object: O) =>
    ((isByHand(object) && byKind[object.kind]?.(object as never)) || object) as O;
}

/** Of a namespace that was not dumped one label is known all the same: that of its name. */
function missingNamespaces(objects: readonly KubeObject[], pile: Pile): KubeObject[] {
  return [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))]
    .filter((name) => !pile.objects.has(`Namespace/${name}`))
    .map((name) =>
      decoded('Namespace', { metadata: { name, labels: { 'kubernetes.io/metadata.name': name } } }),
    )
    .filter((one) => typeof one !== 'string');
}
