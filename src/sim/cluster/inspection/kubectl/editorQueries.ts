/**
 * Queries for the page's editor: a dry run of an action, the fields of all kinds, and objects as
 * YAML.
 */

import { isJsonObject } from '../../../base/kernel/json';
import { formatDiffHunks } from '../../../base/text/unifiedDiff';
import { formatYaml } from '../../../base/text/yamlWriter';
import { isConnectionError, type KubectlError } from '../../../clients/kubectl/errors';
import type { KubectlState, RunningCommand } from '../../../clients/kubectl/types';
import { findUnmodeledFields } from '../../../clients/unmodeled/unmodeled';
import { KIND_VERSIONS, KINDS } from '../../../control-plane/apiserver/kinds';
import {
  type CustomResourceDefinition,
  crdKind,
  getCustomKinds,
} from '../../../control-plane/apiserver/kinds/crdKind';
import type { CrdSchema } from '../../../control-plane/apiserver/kinds/schemaRules';
import { LAST_APPLIED_ANNOTATION } from '../../../control-plane/apiserver/managed-fields/fieldManager';
import { decodeStoredObject } from '../../../control-plane/apiserver/server/etcdClient';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { API_TYPES } from '../../../kube/api/fieldTypes';
import type { KubeObject, Manifest } from '../../../kube/api/types';
import type { ClusterWorld, QueryContext } from '../../../kube/contract/contract';
import { getCardId } from '../apiserver/apiChanges';
import { listRegistryEntries } from '../apiserver/objectViews';

/**
 * The first request carries the action; later requests with only the same ticket continue it. To
 * cancel, stop requesting.
 */
export interface DryRunRequest {
  readonly ticket: number;
  readonly action?:
    | { readonly do: 'apply'; readonly objects: readonly Manifest[] }
    | { readonly do: 'kubectl'; readonly command: string; readonly stdin?: string };
}

/** The outcome for one object, or for a whole command line. */
export interface DryRunOutcome {
  /** Standard output. */
  readonly output: string;
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
  /** Unified diff lines from the live object to the result. */
  readonly diff: readonly string[];
}

export type DryRunResult =
  | { readonly state: 'going'; readonly done: number }
  /** `duration` is in virtual microseconds. */
  | {
      readonly state: 'over';
      readonly outcomes: readonly DryRunOutcome[];
      readonly duration: number;
    }
  /** The cluster gave no verdict. `reason` is '' if it did not respond at all. */
  | { readonly state: 'unanswered'; readonly reason: string };

let activeDryRun: {
  readonly ticket: number;
  readonly steps: Generator<number, DryRunResult>;
} | null = null;

/**
 * Runs the action in a what-if world. Unlike `dryRun=All` per object, this sees the namespace that
 * an earlier document created and the quota that it used.
 */
export async function runDryRun(
  context: QueryContext,
  { ticket, action }: DryRunRequest,
): Promise<DryRunResult> {
  if (action !== undefined) {
    activeDryRun = { ticket, steps: simulateAction(context, action) };
    for (const componentModule of new Set(Object.values(context.history.runContext.modules)))
      await componentModule.prepare?.(action);
  }
  if (activeDryRun?.ticket !== ticket) return { state: 'unanswered', reason: '' };
  try {
    const step = activeDryRun.steps.next();
    if (!step.done) return { state: 'going', done: step.value };
    activeDryRun = null;
    return step.value;
  } catch (error) {
    activeDryRun = null;
    return { state: 'unanswered', reason: error instanceof Error ? error.message : String(error) };
  }
}

const KUBECTL_ID = 'kubectl/kubectl';
/**
 * Events simulated per query. The timeout per object, below, is longer than the server's own write
 * timeout.
 */
const EVENTS_PER_QUERY = 1_000;
const OBJECT_TIMEOUT_MICROS = 65_000_000;

function* simulateAction(
  { history, world: start, at }: QueryContext,
  dryRunAction: NonNullable<DryRunRequest['action']>,
): Generator<number, DryRunResult> {
  const scheduledAction = { at: at + 1, action: dryRunAction };
  const getCommands = (snapshot: ClusterWorld) =>
    (snapshot.entities.get(KUBECTL_ID) as { state: KubectlState }).state.commands;
  const isDryRunCommand = ({ since, order, line }: RunningCommand) =>
    since > at &&
    (dryRunAction.do === 'apply'
      ? order.verb === 'apply' && order.objects === dryRunAction.objects
      : line === dryRunAction.command);
  /** Printed lines, by object index. */
  const printed: string[][] = [];
  let [world, deadline, pauseAtEventCount] = [
    start,
    at + OBJECT_TIMEOUT_MICROS,
    start.eventCount + EVENTS_PER_QUERY,
  ];
  let command: RunningCommand | undefined;
  while (command?.endedAt == null) {
    const { task = 0, output = [] } = command ?? {};
    const next = history.simulateWhatIf(
      world,
      { at: deadline, eventCount: pauseAtEventCount, when: ({ to }) => to === KUBECTL_ID },
      scheduledAction,
    );
    if (next.eventCount === world.eventCount) return { state: 'unanswered', reason: '' };
    world = next;
    command = getCommands(world).findLast(isDryRunCommand);
    printed[task] = [...(printed[task] ?? []), ...(command?.output.slice(output.length) ?? [])];
    if ((command?.task ?? 0) > task) deadline = world.at + OBJECT_TIMEOUT_MICROS;
    const connectionError = command?.errors.find(
      ({ status, text }) => status === null && isConnectionError(text),
    );
    if (connectionError !== undefined) return { state: 'unanswered', reason: connectionError.text };
    if (world.eventCount < pauseAtEventCount) continue;
    pauseAtEventCount += EVENTS_PER_QUERY;
    yield task;
  }
  const duration = command.endedAt - at;
  if (dryRunAction.do === 'kubectl') {
    const outcome = getLineOutcome(command);
    const connectionMessage = outcome.errors.find(isConnectionError);
    return connectionMessage === undefined
      ? { state: 'over', outcomes: [outcome], duration }
      : { state: 'unanswered', reason: connectionMessage };
  }
  const [before, after, { errors: commandErrors }] = [
    createObjectLookup(start),
    createObjectLookup(world),
    command,
  ];
  const outcomes = dryRunAction.objects.map((manifest, i): DryRunOutcome => {
    const errors = commandErrors.filter(({ task }) => task === i).flatMap(listErrorMessages);
    const lines = printed[i] ?? [];
    const output = errors.length > 0 ? '' : (lines.find((line) => !isWarning(line)) ?? '');
    const diff = output.endsWith(' configured')
      ? diffObjects(before(manifest), after(manifest))
      : [];
    const unmodeledFields =
      output === ''
        ? []
        : findUnmodeledFields(after(manifest) ?? manifest, history.runContext.cluster.kube);
    const modelWarnings = unmodeledFields.map(
      ({ message, fix }) => `Warning: Orrery: ${message}; ${fix}`,
    );
    return {
      output,
      errors,
      warnings: [...lines.filter(isWarning), ...modelWarnings],
      diff,
    };
  });
  return { state: 'over', outcomes, duration };
}

function isWarning(line: string): boolean {
  return line.startsWith('Warning: ');
}

function getLineOutcome({ said = [], failed }: RunningCommand): DryRunOutcome {
  const joinOutput = (isError: boolean) =>
    said.flatMap((chunk) => (chunk.isError === isError ? chunk.text : [])).join('');
  const lines = joinOutput(true)
    .split('\n')
    .filter((line) => line.trim() !== '');
  // If causes are listed, the line above them adds nothing.
  const causes = lines.filter((line) => line.startsWith('* ')).map((line) => line.slice(2));
  const rest = causes.length > 0 ? causes : lines.filter((line) => !isWarning(line));
  return {
    output: joinOutput(false) || (failed ? '' : rest.join(' ')),
    errors: failed ? rest : [],
    warnings: lines.filter(isWarning),
    diff: [],
  };
}

/** Lists each cause separately, as kubectl does. */
function listErrorMessages({ status, text }: KubectlError): string[] {
  const causes = status?.reason === 'Invalid' ? (status.details?.causes ?? []) : [];
  if (causes.length === 0) return [status?.message ?? text];
  return [...new Set(causes.map(({ field = '', message = '' }) => `${field}: ${message}`))];
}

interface StoredObject {
  /** The id of the object's inspector card. */
  readonly id: string;
  readonly object: KubeObject;
}

function listStoredObjects(world: ClusterWorld): StoredObject[] {
  return listRegistryEntries(getNewestStore(listMembers(world))).map((entry) => {
    const decoded = decodeStoredObject(entry);
    const { managedFields: _, ...metadata } = decoded.metadata;
    return { id: getCardId(entry.key), object: { ...decoded, metadata } };
  });
}

function createObjectLookup(world: ClusterWorld): (manifest: Manifest) => KubeObject | undefined {
  const toKey = ({ kind, metadata }: KubeObject, namespace = metadata.namespace) =>
    `${kind} ${namespace} ${metadata.name}`;
  const objectsByKey = new Map(
    listStoredObjects(world).map(({ object }) => [
      toKey(object, object.metadata.namespace ?? ''),
      object,
    ]),
  );
  return (manifest) => {
    // The cast is safe: the server has accepted the manifest.
    const accepted = manifest as unknown as KubeObject;
    return (
      objectsByKey.get(toKey(accepted, accepted.metadata.namespace || 'default')) ??
      objectsByKey.get(toKey(accepted, ''))
    );
  };
}

function diffObjects(before: KubeObject | undefined, after: KubeObject | undefined): string[] {
  if (before === undefined || after === undefined) return [];
  const lines = formatDiffHunks(
    formatYaml(toPortable(before)),
    formatYaml(toPortable(after)),
  ).split('\n');
  return lines.slice(1, -1).map((line) => (line.startsWith('@@') ? ' …' : line));
}

/**
 * Selects one object by `id`, optionally with the objects that it owns. Without `id`, selects all
 * objects, optionally filtered by kind and namespace.
 */
export interface ExportRequest {
  readonly id?: string;
  readonly withOwned?: boolean;
  readonly kind?: string;
  readonly namespace?: string;
  /** Omits the fields and objects that the cluster creates by itself. */
  readonly isPortable: boolean;
}

export function exportObjects(
  { world }: QueryContext,
  { id, withOwned, kind, namespace, isPortable }: ExportRequest,
) {
  const stored = listStoredObjects(world);
  const objects = stored.map(({ object }) => object);
  const root = stored.find((candidate) => candidate.id === id)?.object;
  const selected = new Set(
    id !== undefined
      ? objects.filter((candidate) => candidate === root)
      : objects.filter(
          (candidate) =>
            (!kind || candidate.kind === kind) &&
            (!namespace || getNamespace(candidate) === namespace),
        ),
  );
  // Set iteration also visits elements added along the way, so ownership is followed transitively.
  for (const owner of withOwned ? selected : [])
    for (const candidate of objects)
      if (candidate.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
        selected.add(candidate);
  const included = [...selected].filter(
    (candidate) => !isPortable || candidate === root || !isClusterManaged(candidate, objects),
  );
  const getApplyRank = (candidate: KubeObject) =>
    APPLY_ORDER.includes(candidate.kind) ? APPLY_ORDER.indexOf(candidate.kind) : APPLY_ORDER.length;
  return {
    text: included
      .toSorted((a, b) => getApplyRank(a) - getApplyRank(b))
      .map((candidate) => formatYaml(isPortable ? toPortable(candidate) : candidate))
      .join('---\n'),
    count: included.length,
    leftOut: selected.size - included.length,
    kinds: [...new Set(objects.map((candidate) => candidate.kind))].sort(),
    namespaces: objects.filter((candidate) => candidate.kind === 'Namespace').map(getNamespace),
  };
}

/** Kinds that other objects depend on, which are exported first. */
const APPLY_ORDER = [
  'Namespace',
  'CustomResourceDefinition',
  'PriorityClass',
  'RuntimeClass',
  'StorageClass',
  'ServiceAccount',
  'LimitRange',
  'ResourceQuota',
  'ConfigMap',
  'Secret',
  'PersistentVolume',
  'PersistentVolumeClaim',
];

function getNamespace({ kind, metadata }: KubeObject): string {
  return kind === 'Namespace' ? metadata.name : (metadata.namespace ?? '');
}

const CLUSTER_MANAGED_PATTERN =
  /^((Event|Node|CSINode|VolumeAttachment|IPAddress) .*|Lease kube-.*|Namespace \/(default|kube-(system|public|node-lease))|ServiceAccount .*\/default|ConfigMap .*\/(kube-root-ca\.crt|kube-apiserver-legacy-.*|extension-apiserver-authentication)|(Service|Endpoints|EndpointSlice) default\/kubernetes|ServiceCIDR \/kubernetes|PriorityClass \/system-.*)$/;
const CLUSTER_MANAGED_MARKERS = [
  'kubernetes.io/bootstrapping',
  'apf.kubernetes.io/autoupdate-spec',
  'kube-aggregator.kubernetes.io/automanaged',
  'pv.kubernetes.io/provisioned-by',
];

function isClusterManaged({ kind, metadata }: KubeObject, objects: readonly KubeObject[]): boolean {
  const { namespace = '', name, ownerReferences = [], labels, annotations } = metadata;
  const isOwningService = (candidate: KubeObject) =>
    candidate.kind === 'Service' &&
    candidate.metadata.name === name &&
    candidate.metadata.namespace === namespace &&
    'selector' in (candidate as ObjectWithSpec).spec;
  return (
    CLUSTER_MANAGED_PATTERN.test(`${kind} ${namespace}/${name}`) ||
    ownerReferences.some(({ controller }) => controller) ||
    CLUSTER_MANAGED_MARKERS.some((mark) => (labels?.[mark] ?? annotations?.[mark]) !== undefined) ||
    (kind === 'Endpoints' && objects.some(isOwningService))
  );
}

type ObjectWithSpec = KubeObject & { readonly spec: Readonly<Record<string, unknown>> };

const JOB_LABELS = ['controller-uid', 'job-name'].flatMap((name) => [
  name,
  `batch.kubernetes.io/${name}`,
]);
/** Field paths by kind. Segments are separated by `>`, because the last one may contain dots. */
const SERVER_SET_FIELDS: Readonly<Record<string, readonly string[]>> = {
  '': [
    'status',
    ...[
      'uid',
      'resourceVersion',
      'generation',
      'creationTimestamp',
      'deletionTimestamp',
      'deletionGracePeriodSeconds',
      'ownerReferences',
    ].map((field) => `metadata>${field}`),
    ...[
      LAST_APPLIED_ANNOTATION,
      'deployment.kubernetes.io/revision',
      'deprecated.daemonset.template.generation',
    ].map((key) => `metadata>annotations>${key}`),
  ],
  Pod: ['spec>nodeName', 'spec>priority'],
  Service: ['spec>clusterIP', 'spec>clusterIPs'],
  Job: [
    'spec>selector',
    ...JOB_LABELS.flatMap((key) => [
      `metadata>labels>${key}`,
      `spec>template>metadata>labels>${key}`,
    ]),
  ],
  PersistentVolume: ['spec>claimRef>uid', 'spec>claimRef>resourceVersion'],
  PersistentVolumeClaim: [
    'spec>volumeName',
    ...[
      'pv.kubernetes.io/bind-completed',
      'pv.kubernetes.io/bound-by-controller',
      'volume.kubernetes.io/selected-node',
    ].map((key) => `metadata>annotations>${key}`),
  ],
};

/**
 * Removes the fields that are specific to this cluster. Defaults stay, because another cluster
 * accepts them.
 */
function toPortable(object: KubeObject): unknown {
  const { kind, spec, metadata } = object as Partial<ObjectWithSpec>;
  const isUserSpecified =
    spec?.clusterIP === 'None' ||
    spec?.manualSelector === true ||
    (spec?.volumeName !== undefined &&
      !metadata?.annotations?.['pv.kubernetes.io/bound-by-controller'] &&
      !metadata?.annotations?.['pv.kubernetes.io/bind-completed']);
  const kindFields =
    isUserSpecified || !Object.hasOwn(SERVER_SET_FIELDS, kind ?? '')
      ? []
      : SERVER_SET_FIELDS[kind ?? ''];
  return [...(SERVER_SET_FIELDS[''] ?? []), ...(kindFields ?? [])].reduce<unknown>(
    (rest, path) => omitPath(rest, path.split('>')),
    object,
  );
}

/** Also removes a map that loses its last key. */
function omitPath(value: unknown, [key = '', ...rest]: readonly string[]): unknown {
  if (!isJsonObject(value) || !(key in value)) return value;
  const { [key]: inner, ...others } = value;
  const pruned = rest.length === 0 ? undefined : omitPath(inner, rest);
  if (pruned === inner) return value;
  return pruned === undefined || Object.keys(pruned as object).length === 0
    ? others
    : { ...others, [key]: pruned };
}

// The API types and kinds known to the cluster, for the editor.

export interface FieldTable {
  /** The types from `fields.json`, plus those defined by CRDs. */
  readonly types: typeof API_TYPES;
  readonly kinds: readonly {
    readonly apiVersion: string;
    readonly kind: string;
    readonly type: string;
  }[];
}

export function buildFieldTable({ world }: QueryContext): FieldTable {
  const types = { ...API_TYPES };
  function registerType(schema: CrdSchema, name: string): string {
    const { properties, required = [], items, additionalProperties: values, type = 'any' } = schema;
    if (items !== undefined) return `[]${registerType(items, name)}`;
    if (typeof values === 'object') return `map[string]${registerType(values, name)}`;
    if (schema.enum === undefined && properties === undefined) return type;
    const fields = Object.entries(properties ?? {}).map(([key, propertySchema]) => [
      key,
      `${registerType(propertySchema, `${name}.${key}`)}${required.includes(key) ? '!' : ''}`,
    ]);
    types[name] = schema.enum?.map(String) ?? Object.fromEntries(fields);
    return name;
  }
  const customKinds = listStoredObjects(world)
    .filter(({ id }) => id.startsWith(`${crdKind.singular}/`))
    .flatMap(({ object }) => getCustomKinds(object as CustomResourceDefinition))
    .map(({ apiVersion, kind, custom }) => {
      const type = `${kind}.${apiVersion}`;
      registerType(custom?.schema ?? {}, type);
      types[type] = {
        ...(types[type] as object),
        apiVersion: 'string',
        kind: 'string',
        metadata: 'ObjectMeta',
      };
      return { apiVersion, kind, type };
    });
  const builtInKinds = [...new Set([...KINDS, ...KIND_VERSIONS])].map(
    ({ apiVersion, kind, type }) => ({
      apiVersion,
      kind,
      type,
    }),
  );
  return { types, kinds: [...builtInKinds, ...customKinds] };
}
