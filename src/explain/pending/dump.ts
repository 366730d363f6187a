/** Reads a cluster dump from a user's files. */

import * as v from 'valibot';
import type { Fields } from '../../sim/base/kernel/json';
import { cleanOutput } from '../../sim/base/text/cleanup';
import { findCommandNamespaces, withDefaultNamespace } from '../../sim/base/text/hereDocuments';
import { KINDS } from '../../sim/control-plane/apiserver/kinds';
import { podKind } from '../../sim/control-plane/apiserver/kinds/podKind';
import { SYSTEM_PRIORITY_CLASSES } from '../../sim/control-plane/apiserver/kinds/priorityClassKind';
import { decodeAs } from '../../sim/control-plane/apiserver/server/decoding';
import { restoreLaterFields } from '../../sim/control-plane/apiserver/server/laterFields';
import {
  EXPRESSION_PLUGIN,
  getScoreExpression,
} from '../../sim/control-plane/scheduler/schedulerConfig';
import {
  compileSchedulerSpec,
  scheduler,
  validateSchedulers,
} from '../../sim/control-plane/scheduler/schema';
import { getObjectKey } from '../../sim/kube/api/api';
import { parseVersion, type Release } from '../../sim/kube/api/release';
import {
  findDefaultClassName,
  getExplicitStorageClass,
  type PersistentVolumeClaim,
} from '../../sim/kube/api/storage';
import type { KubeObject, Node, Pod, PodTemplate, PriorityClass } from '../../sim/kube/api/types';
import type { ProfileConfig } from '../../sim/kube/config/schedulerSpec';
import {
  createFault,
  type DumpFault,
  describeCurlyQuotes,
  describeDecodeError,
  describeInvalidLabel,
  describeMisspelledKind,
  findManifestFaults,
} from './dumpFaults';
import { createFieldLocator, splitDump } from './dumpText';
import {
  type Description,
  isDescribed,
  readDescriptions,
  separateTerminalOutput,
} from './paste/describedObjects';
import type { EventRow } from './paste/eventRow';
import { splitRows, type TextSegment, uncommentOutput } from './paste/eventRows';
import { toEventRow, toStatusRows } from './paste/objectRows';
import { compareTrimmedTaints } from './paste/trimmedTaints';

/**
 * A user's cluster, as far as their files describe it. Objects are decoded by the API server's own
 * rules.
 */
export interface Dump {
  readonly objects: readonly KubeObject[];
  /**
   * One pod per workload as it would be created, named like `deployment/web`. These pods use no
   * resources.
   */
  readonly templates: readonly WorkloadTemplate[];
  /**
   * Kinds with at least one object or an empty list. Nothing can be said to be missing for other
   * kinds.
   */
  readonly kinds: ReadonlySet<string>;
  /** Profiles of every KubeSchedulerConfiguration. */
  readonly profiles: readonly ProfileConfig[];
  /** How many of the problems come from configurations, which were dropped because of them. */
  readonly configurationProblemCount: number;
  /**
   * Release of the newest kubelet, since none may be newer than the control plane. Null if no node
   * reports one.
   */
  readonly release: Release | null;
  readonly problems: readonly DumpProblem[];
  /** Whether a file with problems has a manifest. Any prose has problems as YAML. */
  readonly hasBrokenManifest: boolean;
  /** Events, pod statuses and messages, in whatever form the files have them. */
  readonly rows: readonly EventRow[];
}
export interface WorkloadTemplate {
  readonly pod: Pod;
  /**
   * Replicas that are still to be created, or null if the workload already exists in the cluster.
   */
  readonly replicasToCreate: number | null;
  readonly hasOwnClaims: boolean;
}
export interface DumpProblem {
  readonly file: string;
  readonly line: number;
  readonly message: string;
  /** The text at that position. */
  readonly text: string;
}
export interface DumpFile {
  readonly name: string;
  readonly text: string;
}

/** A task that pauses often and yields its progress from 0 to 1. */
export type ProgressTask<T> = Generator<number, T>;

export function runToCompletion<T>(task: ProgressTask<T>): T {
  for (;;) {
    const step = task.next();
    if (step.done) return step.value;
  }
}

interface DumpAccumulator {
  /**
   * Of two objects with the same name the later one wins, so an edited manifest can be appended to
   * a dump.
   */
  readonly objects: Map<string, KubeObject>;
  readonly templates: Map<string, WorkloadTemplate>;
  readonly kinds: Set<string>;
  readonly profiles: ProfileConfig[];
  configurationProblemCount: number;
  /** If the files have none, no object needs to be searched for them. */
  readonly hasCurlyQuotes: boolean;
  /** The rows of the file that is being read. */
  rows: EventRow[];
}

export function* readDump(files: readonly DumpFile[]): ProgressTask<Dump> {
  const acc: DumpAccumulator = {
    objects: new Map(),
    templates: new Map(),
    kinds: new Set(),
    profiles: [],
    configurationProblemCount: 0,
    hasCurlyQuotes: files.some(({ text }) => /[“”‘’]/.test(text)),
    rows: [],
  };
  const problems: DumpProblem[] = [];
  const rows: EventRow[] = [];
  const size = files.reduce((sum, { text }) => sum + text.length, 0);
  let charsDone = 0;
  for (const file of files) {
    const text = uncommentOutput(cleanOutput(file.text));
    const { documents, segments } = separateTerminalOutput(text);
    const locate = createLineLocator(documents);
    const unparsed: TextSegment[] = [];
    const namespaces = findCommandNamespaces(text);
    let hasObjects = false;
    for (const chunk of splitDump(documents)) {
      const place = locate(chunk.at);
      const errors =
        'error' in chunk
          ? [createFault(chunk.error)]
          : addValue(
              acc,
              withDefaultNamespace(chunk.value, namespaces.get(place.line)),
              chunk.listKind,
              place.line,
            );
      const locateField = errors.some(({ field }) => field) ? createFieldLocator(chunk) : null;
      const located = errors.map(({ message, field }) => ({
        message,
        at: locateField?.(field) ?? chunk.at,
      }));
      for (const { message, at } of located.sort((a, b) => a.at - b.at))
        problems.push({ file: file.name, message, ...locate(at) });
      hasObjects ||= 'value' in chunk && chunk.value != null && errors.length === 0;
      if (errors.length > 0)
        unparsed.push({ line: place.line, text: getParagraph(documents, chunk.at) });
      yield (charsDone + chunk.at) / size;
    }
    for (const description of segments.flatMap(readDescriptions))
      for (const message of addDescription(acc, description))
        problems.push({ file: file.name, message, line: description.line, text: '' });
    const rest = hasObjects
      ? [...segments, ...unparsed].sort((a, b) => a.line - b.line)
      : [{ line: 1, text }];
    const isDiagnosable =
      acc.kinds.has('Node') && acc.rows.some(({ format }) => format === 'status');
    const comparisons = isDiagnosable ? [] : compareTrimmedTaints(text);
    for (const row of [...comparisons, ...splitRows(rest), ...acc.rows.splice(0)])
      rows.push({ ...row, batch: row.batch + charsDone });
    charsDone += file.text.length;
  }
  const objects = [...acc.objects.values()];
  const admit = createAdmitter(objects);
  const templates = [...acc.templates.values()].map((template) => ({
    ...template,
    pod: admit(template.pod),
  }));
  const release = findNewestRelease(objects);
  const namespaced = [...objects, ...templates.map(({ pod }) => pod)];
  const admitted = [...objects.map(admit), ...createMissingNamespaces(namespaced, acc)];
  const { kinds, profiles, configurationProblemCount } = acc;
  return {
    kinds,
    profiles,
    configurationProblemCount,
    objects: admitted,
    templates,
    release,
    problems,
    hasBrokenManifest: files.some(
      ({ name, text }) =>
        problems.some(({ file }) => file === name) && /\bkind\b.{0,8}:/.test(text),
    ),
    rows,
  };
}

export function filterByKind<O extends KubeObject>(
  objects: readonly KubeObject[],
  kind: O['kind'],
): O[] {
  return objects.filter((object): object is O => object.kind === kind);
}

export function hasUnreadableObjects({ problems, configurationProblemCount }: Dump): boolean {
  return problems.length > configurationProblemCount;
}

/**
 * Whether an absent object of this kind really does not exist. It could also be one that failed to
 * parse.
 */
export function isKindComplete(dump: Dump, kind: string): boolean {
  return dump.kinds.has(kind) && !hasUnreadableObjects(dump);
}

export function parseRelease(text: string): Release | null {
  const version = parseVersion(text);
  return version && { ...version, featureGates: {} };
}

/** During an upgrade the scheduler is ahead of the kubelets, so the newest version counts. */
function findNewestRelease(objects: readonly KubeObject[]): Release | null {
  const versions = [
    ...filterByKind<Node>(objects, 'Node').map(({ status }) => status.nodeInfo?.kubeletVersion),
    ...filterByKind<Pod>(objects, 'Pod')
      .filter(({ metadata }) => metadata.labels?.component === 'kube-scheduler')
      .map(({ spec }) => /\/kube-scheduler:(v[^@]+)/.exec(spec.containers[0]?.image ?? '')?.[1]),
  ];
  const [newest = null] = versions
    .flatMap((version) => parseRelease(version ?? '') ?? [])
    .sort((a, b) => b.minor - a.minor || b.patch - a.patch);
  return newest;
}

/** Problems nearly always arrive in text order, so lines are counted incrementally. */
function createLineLocator(text: string) {
  let [line, start] = [1, 0];
  return (at: number) => {
    if (at < start) [line, start] = [1, 0];
    for (let end = text.indexOf('\n', start); end >= 0 && end < at; end = text.indexOf('\n', start))
      [line, start] = [line + 1, end + 1];
    const from = Math.max(start, at - 80);
    return { line, text: (text.slice(from, from + 120).split('\n')[0] ?? '').trim() };
  };
}

function asRecord(value: unknown): Fields {
  // Any object can be read as a record of unknown values.
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

const WORKLOAD_KINDS = [
  'Deployment',
  'StatefulSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
];
/** Kinds that scheduling reads. Anything else that is pasted, such as a Secret, is dropped. */
const RELEVANT_KINDS = [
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

/**
 * Adds a parsed value and returns its errors. `listKind` is needed because the API's own lists name
 * the kind once for all items.
 */
function addValue(
  acc: DumpAccumulator,
  value: unknown,
  listKind: string,
  line: number,
  depth = 0,
): DumpFault[] {
  if (value == null) return [];
  const fields = asRecord(value);
  const kind = typeof fields.kind === 'string' ? fields.kind : listKind;
  const items = Array.isArray(value) ? value : fields.items;
  if (Array.isArray(items) && depth < 4) {
    const itemKind = kind.replace(/List$/, '');
    acc.kinds.add(itemKind);
    return items.flatMap((item, i) =>
      addValue(acc, item, itemKind, line, depth + 1).map(({ message, field }) =>
        createFault(message, `${items === value ? '' : 'items'}[${i}].${field}`),
      ),
    );
  }
  if (kind === '')
    return [describeCurlyQuotes(value) ?? createFault('no Kubernetes object: it has no kind')];
  if (kind === 'Event') acc.rows.push(toEventRow(fields, line));
  if (kind === 'KubeSchedulerConfiguration') {
    const errors = addConfiguration(acc, fields);
    acc.configurationProblemCount += errors.length;
    return errors.map((error) => createFault(`${kind}: ${error}`));
  }
  const { managedFields: _, ...metadata } = asRecord(fields.metadata);
  const name = metadata.name ?? metadata.generateName;
  const isWorkload = WORKLOAD_KINDS.includes(kind) && metadata.ownerReferences === undefined;
  const isRelevant = RELEVANT_KINDS.includes(kind);
  if (!isWorkload && !isRelevant)
    return [describeMisspelledKind(kind, [...RELEVANT_KINDS, ...WORKLOAD_KINDS]) ?? []].flat();
  if (typeof name !== 'string' || name === '')
    return withSubject(kind, [
      describeCurlyQuotes(fields) ?? createFault('metadata.name is missing'),
    ]);
  const subject = `${kind} ${name}`;
  const manifest = { ...fields, metadata: { ...metadata, name } };
  const template = isWorkload ? buildTemplate(kind, manifest) : null;
  const object = isRelevant ? decodeObject(kind, manifest) : null;
  const curlyQuotes = acc.hasCurlyQuotes ? describeCurlyQuotes(manifest) : null;
  const mistakes = curlyQuotes === null ? findManifestFaults(kind, manifest) : [];
  if (isFault(template)) return withSubject(subject, [template, ...mistakes]);
  if (isFault(object)) return withSubject(subject, [object, ...mistakes]);
  if (curlyQuotes !== null) return withSubject(subject, [curlyQuotes]);
  if (mistakes.length > 0) return withSubject(subject, mistakes);
  if (template !== null) acc.templates.set(getObjectKey(template.pod), template);
  if (object !== null) acc.objects.set(`${kind}/${getObjectKey(object)}`, object);
  if (object?.kind === 'Pod') acc.rows.push(...toStatusRows(object as Pod, line));
  acc.kinds.add(kind);
  return [];
}

function withSubject(subject: string, faults: readonly DumpFault[]): DumpFault[] {
  return faults.map(({ message, field }) => createFault(`${subject}: ${message}`, field));
}

function isFault(value: object | null): value is DumpFault {
  return value !== null && 'field' in value;
}

/** Adds a node or pod from `kubectl describe`, unless its YAML is known, and returns its errors. */
function addDescription(acc: DumpAccumulator, description: Description): string[] {
  const { manifest, podsOnNode, statusLine, error } = description;
  const errors = error === '' ? [] : [error];
  for (const fields of manifest === null ? [] : [manifest, ...podsOnNode]) {
    const kind = String(fields.kind);
    const object = decodeObject(kind, fields);
    if (isFault(object)) {
      errors.push(
        `${kind} ${asRecord(fields.metadata).name}: the description has ${object.message}`,
      );
      continue;
    }
    const key = `${kind}/${getObjectKey(object)}`;
    const known = acc.objects.get(key);
    if (known === undefined || (fields === manifest && isDescribed(known)))
      acc.objects.set(key, object);
    if (fields === manifest && kind === 'Pod')
      acc.rows.push(...toStatusRows(object as Pod, statusLine, description.absence));
    acc.kinds.add(kind);
  }
  return errors;
}

/** Returns the text from the line at an offset to the next blank line or object. */
function getParagraph(text: string, at: number): string {
  const before = text.slice(Math.max(0, at - MAX_PARAGRAPH_CHARS), at);
  const after = text.slice(at, at + MAX_PARAGRAPH_CHARS);
  return (
    before.slice(before.lastIndexOf('\n') + 1) +
    after.split(/\n(?:\n|---|- |apiVersion:|kind:|\{)/, 1)[0]
  );
}

const MAX_PARAGRAPH_CHARS = 4000;

function decodeObject(name: string, fields: Fields): KubeObject | DumpFault {
  const kind = KINDS.find((item) => item.kind === name) ?? podKind;
  const { namespace, ...rest } = asRecord(fields.metadata);
  const metadata = kind.isNamespaced ? { ...rest, namespace: namespace || 'default' } : rest;
  const { apiVersion } = kind;
  const manifest = {
    ...fields,
    apiVersion,
    kind: name,
    metadata,
    spec: fields.spec ?? {},
    status: fields.status ?? {},
  };
  try {
    const result = restoreLaterFields(manifest, decodeAs(name, manifest), null);
    const { value, error } = result;
    if (error !== '') return describeDecodeError(manifest, result);
    const fault = describeInvalidLabel(value as KubeObject);
    if (fault !== null) return fault;
    // It was decoded as an object of this kind.
    const object = kind.applyDefaults(value as KubeObject);
    if (name === 'Node') return withNodeDefaults(object as Node);
    return name === 'Pod' && (object as Pod).spec.containers.length === 0
      ? createFault('spec.containers: Required value')
      : object;
  } catch (error) {
    // For example, a quantity given as an object with a `toString` field.
    return createFault(String(error));
  }
}

/**
 * Adds what the API server (SetDefaults_NodeStatus) and a kubelet would add to a handwritten node.
 */
function withNodeDefaults(node: Node): Node {
  if (!isHandwritten(node)) return node;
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

export function isHandwritten({ metadata }: KubeObject): boolean {
  return metadata.uid === undefined;
}

function buildTemplate(kind: string, fields: Fields): WorkloadTemplate | DumpFault {
  const { name, namespace, uid } = asRecord(fields.metadata);
  const outer = asRecord(fields.spec);
  const spec = kind === 'CronJob' ? asRecord(asRecord(outer.jobTemplate).spec) : outer;
  const template: Partial<PodTemplate> = asRecord(spec.template);
  const metadata = {
    name: `${kind.toLowerCase()}/${name}`,
    namespace,
    labels: template.metadata?.labels,
  };
  const pod = decodeObject('Pod', { metadata, spec: template.spec });
  const path = kind === 'CronJob' ? 'spec.jobTemplate.spec.template' : 'spec.template';
  if (isFault(pod)) return createFault(pod.message, `${path}.${pod.field}`);
  const count = spec.replicas ?? spec.parallelism;
  const desiredReplicas = uid !== undefined ? null : typeof count === 'number' ? count : 1;
  return {
    pod: pod as Pod,
    replicasToCreate: desiredReplicas,
    hasOwnClaims: spec.volumeClaimTemplates != null,
  };
}

/**
 * Fields of KubeSchedulerConfiguration v1 (kube-scheduler/config/v1/types.go), which is decoded
 * strictly.
 */
// biome-ignore format: a row
const CONFIGURATION_FIELDS = ['apiVersion', 'kind', 'parallelism', 'leaderElection', 'clientConnection', 'enableProfiling', 'enableContentionProfiling', 'percentageOfNodesToScore', 'podInitialBackoffSeconds', 'podMaxBackoffSeconds', 'profiles', 'extenders', 'delayCacheUntilActive'];
const WOULD_NOT_START = 'kube-scheduler 1.34 would not start';

function formatIssue(issue: v.BaseIssue<unknown>): string {
  const path = v.getDotPath(issue) ?? '';
  if (issue.expected === 'never')
    // These two fields exist in the real configuration.
    return /\.(args\.shape|matchLabelKeys)$/.test(path)
      ? `${path}: not modelled`
      : `unknown field "${path}"; ${WOULD_NOT_START}`;
  const isPlugin = /(abled|pluginConfig)\.\d+\.name$/.test(path) && typeof issue.input === 'string';
  return `${path}: ${isPlugin ? `${issue.received} is not known here` : issue.message}`;
}

function addConfiguration(acc: DumpAccumulator, fields: Fields): string[] {
  const { apiVersion, profiles, percentageOfNodesToScore } = fields;
  if (typeof apiVersion === 'string' && apiVersion !== 'kubescheduler.config.k8s.io/v1')
    return [
      `no kind "KubeSchedulerConfiguration" is registered for version "${apiVersion}"; ${WOULD_NOT_START}`,
    ];
  const unknown = Object.keys(fields).filter((field) => !CONFIGURATION_FIELDS.includes(field));
  if (unknown.length > 0)
    return unknown.map((field) => `unknown field "${field}"; ${WOULD_NOT_START}`);
  const formatError = (path: string, message: string) => `${path}: ${message}`;
  const result = v.safeParse(scheduler, { profiles, percentageOfNodesToScore });
  if (!result.success) return result.issues.map(formatIssue);
  const errors = validateSchedulers(result.output, []);
  const [first] = Object.values(compileSchedulerSpec(result.output).configurations);
  if (first?.profiles.some((profile) => getScoreExpression(profile) !== undefined))
    return [formatError('profiles', `kube-scheduler has no plugin ${EXPRESSION_PLUGIN}`)];
  if (errors.length === 0) acc.profiles.unshift(...(first?.profiles ?? []));
  return errors.map(({ path, message }) => formatError(path.join('.'), message));
}

/**
 * Returns a function that applies admission defaults to manifests that never passed through an API
 * server.
 */
function createAdmitter(objects: readonly KubeObject[]) {
  const classes = filterByKind<PriorityClass>(objects, 'PriorityClass');
  const storageClassName = findDefaultClassName(filterByKind(objects, 'StorageClass'));
  const admitPod = (pod: Pod): Pod => {
    const { spec } = podKind.prepareForCreate(pod) as Pod;
    const name = spec.priorityClassName;
    const priorityClass: Pick<PriorityClass, 'value' | 'preemptionPolicy'> | undefined =
      classes.find((item) => (name ? item.metadata.name === name : item.globalDefault)) ??
      SYSTEM_PRIORITY_CLASSES.find((item) => item.name === name);
    if (priorityClass === undefined) return { ...pod, spec };
    const { value: priority, preemptionPolicy = 'PreemptLowerPriority' } = priorityClass;
    return { ...pod, spec: { priority, preemptionPolicy, ...spec } };
  };
  const admitClaim = (claim: PersistentVolumeClaim): PersistentVolumeClaim => {
    const { metadata, spec } = claim;
    const annotations = { 'pv.kubernetes.io/bind-completed': 'yes', ...metadata.annotations };
    if (spec.volumeName) return { ...claim, metadata: { ...metadata, annotations } };
    return storageClassName === undefined || getExplicitStorageClass(claim) !== undefined
      ? claim
      : { ...claim, spec: { ...spec, storageClassName } };
  };
  const byKind: Readonly<Record<string, (object: never) => KubeObject>> = {
    Pod: admitPod,
    PersistentVolumeClaim: admitClaim,
  };
  // Each function receives and returns its own kind.
  return <O extends KubeObject>(object: O) =>
    ((isHandwritten(object) && byKind[object.kind]?.(object as never)) || object) as O;
}

/** Even for a namespace that was not dumped, the label with its name is known. */
function createMissingNamespaces(
  objects: readonly KubeObject[],
  acc: DumpAccumulator,
): KubeObject[] {
  return [...new Set(objects.flatMap(({ metadata }) => metadata.namespace ?? []))]
    .filter((name) => !acc.objects.has(`Namespace/${name}`))
    .map((name) =>
      decodeObject('Namespace', {
        metadata: { name, labels: { 'kubernetes.io/metadata.name': name } },
      }),
    )
    .flatMap((decoded) => (isFault(decoded) ? [] : decoded));
}
