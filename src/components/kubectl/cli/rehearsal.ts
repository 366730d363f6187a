import type { KubeObject } from '../../../kube/types';
import { idOf } from '../../apiserver/apiChanges';
import { KINDS, kindOfKey, VERSIONS } from '../../apiserver/kinds';
import { type Definition, definedBy, definitionKind } from '../../apiserver/kinds/definitionKind';
import type { Schema } from '../../apiserver/kinds/schemaRules';
import { entriesOf } from '../../apiserver/objects';
import { TYPES } from '../../apiserver/sim/decoding';
import { decode } from '../../apiserver/sim/etcd';
import { LAST_APPLIED } from '../../apiserver/sim/fields/managers';
import { isFields } from '../../apiserver/sim/patching';
import type { ClusterWorld, Moment } from '../../contract';
import { membersIn, newestStore } from '../../etcd/members';
import { unmodelledOf } from '../../unmodelled';
import { type Fault, isOfConnection } from '../sim/complaints';
import type { KubectlState, Manifest, Running } from '../types';
import { asYaml } from './resources';
import { hunksOf } from './unifiedDiff';

/** What the page's editor asks of a run: what a deed would come to, the fields of all kinds, objects as YAML. */

/** The first question has the deed; with the same ticket alone it goes on. Who stops asking has cancelled it. */
export interface RehearsalAsk {
  readonly ticket: number;
  readonly deed?:
    | { readonly do: 'apply'; readonly objects: readonly Manifest[] }
    | { readonly do: 'kubectl'; readonly command: string; readonly stdin?: string };
}

/** What became of one object, or of a whole line. */
export interface Fate {
  /** Standard output. */
  readonly said: string;
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
  /** From the live object to what it becomes, as the lines of a unified diff. */
  readonly difference: readonly string[];
}

export type Rehearsed =
  | { readonly state: 'going'; readonly done: number }
  /** `took` in microseconds of the run. */
  | { readonly state: 'over'; readonly fates: readonly Fate[]; readonly took: number }
  /** The cluster has not judged it; `why` '' = it has been silent. */
  | { readonly state: 'unanswered'; readonly why: string };

let current: { readonly ticket: number; readonly going: Generator<number, Rehearsed> } | null =
  null;

/**
 * The deed is done in a world that never was. Other than `dryRun=All` for each object, that finds the namespace which
 * the document before has made, and the quota which it has used up.
 */
export async function rehearse(moment: Moment, { ticket, deed }: RehearsalAsk): Promise<Rehearsed> {
  if (deed !== undefined) {
    current = { ticket, going: played(moment, deed) };
    for (const part of new Set(Object.values(moment.history.watched.parts)))
      await part.prepare?.(deed);
  }
  if (current?.ticket !== ticket) return { state: 'unanswered', why: '' };
  try {
    const step = current.going.next();
    if (!step.done) return { state: 'going', done: step.value };
    current = null;
    return step.value;
  } catch (error) {
    current = null;
    return { state: 'unanswered', why: error instanceof Error ? error.message : String(error) };
  }
}

const KUBECTL = 'kubectl/kubectl';
/** Events for one question, and how long an object may take: longer than the server gives a write. */
const SLICE = 1_000;
const PATIENCE = 65_000_000;

function* played(
  { history, world: start, at }: Moment,
  deed: NonNullable<RehearsalAsk['deed']>,
): Generator<number, Rehearsed> {
  const action = { at: at + 1, action: deed };
  const commandsIn = (one: ClusterWorld) =>
    (one.entities.get(KUBECTL) as { state: KubectlState }).state.commands;
  const isIt = ({ since, order, line }: Running) =>
    since > at &&
    (deed.do === 'apply'
      ? order.verb === 'apply' && order.objects === deed.objects
      : line === deed.command);
  /** What it has printed, by the object that it was at. */
  const printed: string[][] = [];
  let [world, until, pause] = [start, at + PATIENCE, start.step + SLICE];
  let command: Running | undefined;
  while (command?.endedAt == null) {
    const { task = 0, output = [] } = command ?? {};
    const next = history.suppose(
      world,
      { at: until, step: pause, when: ({ to }) => to === KUBECTL },
      action,
    );
    if (next.step === world.step) return { state: 'unanswered', why: '' };
    world = next;
    command = commandsIn(world).findLast(isIt);
    printed[task] = [...(printed[task] ?? []), ...(command?.output.slice(output.length) ?? [])];
    if ((command?.task ?? 0) > task) until = world.at + PATIENCE;
    const lost = command?.errors.find(
      ({ status, text }) => status === null && isOfConnection(text),
    );
    if (lost !== undefined) return { state: 'unanswered', why: lost.text };
    if (world.step < pause) continue;
    pause += SLICE;
    yield task;
  }
  const took = command.endedAt - at;
  if (deed.do === 'kubectl') {
    const fate = fateOfLine(command);
    const why = fate.errors.find(isOfConnection);
    return why === undefined
      ? { state: 'over', fates: [fate], took }
      : { state: 'unanswered', why };
  }
  const [before, after, { errors: complaints }] = [byName(start), byName(world), command];
  const fates = deed.objects.map((manifest, i): Fate => {
    const errors = complaints.filter(({ task }) => task === i).flatMap(errorsOf);
    const lines = printed[i] ?? [];
    const said = errors.length > 0 ? '' : (lines.find((line) => !isWarning(line)) ?? '');
    const difference = said.endsWith(' configured')
      ? differenceOf(before(manifest), after(manifest))
      : [];
    const gaps =
      said === '' ? [] : unmodelledOf(after(manifest) ?? manifest, history.watched.cluster.kube);
    const remarks = gaps.map(({ message, remedy }) => `Warning: Orrery: ${message}; ${remedy}`);
    return { said, errors, warnings: [...lines.filter(isWarning), ...remarks], difference };
  });
  return { state: 'over', fates, took };
}

function isWarning(line: string): boolean {
  return line.startsWith('Warning: ');
}

function fateOfLine({ said = [], failed }: Running): Fate {
  const text = (isError: boolean) =>
    said.flatMap((one) => (one.isError === isError ? one.text : [])).join('');
  const lines = text(true)
    .split('\n')
    .filter((line) => line.trim() !== '');
  // Where causes are listed, the line above them says nothing more.
  const causes = lines.filter((line) => line.startsWith('* ')).map((line) => line.slice(2));
  const rest = causes.length > 0 ? causes : lines.filter((line) => !isWarning(line));
  return {
    said: text(false) || (failed ? '' : rest.join(' ')),
    errors: failed ? rest : [],
    warnings: lines.filter(isWarning),
    difference: [],
  };
}

/** Each cause by itself, as kubectl lists them. */
function errorsOf({ status, text }: Fault): string[] {
  const causes = status?.reason === 'Invalid' ? (status.details?.causes ?? []) : [];
  if (causes.length === 0) return [status?.message ?? text];
  return [...new Set(causes.map(({ field = '', message = '' }) => `${field}: ${message}`))];
}

interface Stored {
  /** As its card is called. */
  readonly id: string;
  readonly object: KubeObject;
}

function storedIn(world: ClusterWorld): Stored[] {
  return entriesOf(newestStore(membersIn(world))).map((entry) => {
    const [kind, whole] = [kindOfKey(entry.key), decode(entry)];
    const { managedFields: _, ...metadata } = whole.metadata;
    const id = kind
      ? idOf(kind, metadata.namespace ?? '', metadata.name)
      : entry.key.replace('/registry/', 'custom/');
    return { id, object: { ...whole, metadata } };
  });
}

function byName(world: ClusterWorld): (manifest: Manifest) => KubeObject | undefined {
  const key = ({ kind, metadata }: KubeObject, namespace = metadata.namespace) =>
    `${kind} ${namespace} ${metadata.name}`;
  const all = new Map(
    storedIn(world).map(({ object }) => [key(object, object.metadata.namespace ?? ''), object]),
  );
  return (manifest) => {
    // The server has taken it.
    const one = manifest as unknown as KubeObject;
    return all.get(key(one, one.metadata.namespace || 'default')) ?? all.get(key(one, ''));
  };
}

function differenceOf(before: KubeObject | undefined, after: KubeObject | undefined): string[] {
  if (before === undefined || after === undefined) return [];
  const lines = hunksOf(asYaml(portable(before)), asYaml(portable(after))).split('\n');
  return lines.slice(1, -1).map((line) => (line.startsWith('@@') ? ' …' : line));
}

// ---- Objects as YAML ----

/** An object by its `id`, with what it owns or without; else all, or those of a kind and a namespace. */
export interface ExportAsk {
  readonly id?: string;
  readonly withOwned?: boolean;
  readonly kind?: string;
  readonly namespace?: string;
  /** Without what the cluster fills in and makes by itself. */
  readonly isPortable: boolean;
}

export function exported(
  { world }: Moment,
  { id, withOwned, kind, namespace, isPortable }: ExportAsk,
) {
  const stored = storedIn(world);
  const all = stored.map(({ object }) => object);
  const root = stored.find((one) => one.id === id)?.object;
  const chosen = new Set(
    id !== undefined
      ? all.filter((one) => one === root)
      : all.filter(
          (one) => (!kind || one.kind === kind) && (!namespace || namespaceOf(one) === namespace),
        ),
  );
  // A set is gone through to its end, however it grows on the way.
  for (const owner of withOwned ? chosen : [])
    for (const one of all)
      if (one.metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid))
        chosen.add(one);
  const kept = [...chosen].filter(
    (one) => !isPortable || one === root || !isMadeByCluster(one, all),
  );
  const turn = (one: KubeObject) =>
    FIRST.includes(one.kind) ? FIRST.indexOf(one.kind) : FIRST.length;
  return {
    text: kept
      .toSorted((a, b) => turn(a) - turn(b))
      .map((one) => asYaml(isPortable ? portable(one) : one))
      .join('---\n'),
    count: kept.length,
    leftOut: chosen.size - kept.length,
    kinds: [...new Set(all.map((one) => one.kind))].sort(),
    namespaces: all.filter((one) => one.kind === 'Namespace').map(namespaceOf),
  };
}

/** What others need to be there already. */
const FIRST = [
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

function namespaceOf({ kind, metadata }: KubeObject): string {
  return kind === 'Namespace' ? metadata.name : (metadata.namespace ?? '');
}

const OF_CLUSTER =
  /^((Event|Node|CSINode|VolumeAttachment|IPAddress) .*|Lease kube-.*|Namespace \/(default|kube-(system|public|node-lease))|ServiceAccount .*\/default|ConfigMap .*\/(kube-root-ca\.crt|kube-apiserver-legacy-.*|extension-apiserver-authentication)|(Service|Endpoints|EndpointSlice) default\/kubernetes|ServiceCIDR \/kubernetes|PriorityClass \/system-.*)$/;
const MARKS = [
  'kubernetes.io/bootstrapping',
  'apf.kubernetes.io/autoupdate-spec',
  'kube-aggregator.kubernetes.io/automanaged',
  'pv.kubernetes.io/provisioned-by',
];

function isMadeByCluster({ kind, metadata }: KubeObject, all: readonly KubeObject[]): boolean {
  const { namespace = '', name, ownerReferences = [], labels, annotations } = metadata;
  const isItsService = (one: KubeObject) =>
    one.kind === 'Service' &&
    one.metadata.name === name &&
    one.metadata.namespace === namespace &&
    'selector' in (one as Loose).spec;
  return (
    OF_CLUSTER.test(`${kind} ${namespace}/${name}`) ||
    ownerReferences.some(({ controller }) => controller) ||
    MARKS.some((mark) => (labels?.[mark] ?? annotations?.[mark]) !== undefined) ||
    (kind === 'Endpoints' && all.some(isItsService))
  );
}

type Loose = KubeObject & { readonly spec: Readonly<Record<string, unknown>> };

const JOB_LABELS = ['controller-uid', 'job-name'].flatMap((name) => [
  name,
  `batch.kubernetes.io/${name}`,
]);
/** By kind; a path's last part may have dots in it, so `>` parts them. */
const FILLED_IN: Readonly<Record<string, readonly string[]>> = {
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
      LAST_APPLIED,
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

/** Without what belongs to this one cluster. Defaults stay: another cluster takes them. */
function portable(object: KubeObject): unknown {
  const { kind, spec, metadata } = object as Partial<Loose>;
  const isOwnChoice =
    spec?.clusterIP === 'None' ||
    spec?.manualSelector === true ||
    (spec?.volumeName !== undefined &&
      !metadata?.annotations?.['pv.kubernetes.io/bound-by-controller'] &&
      !metadata?.annotations?.['pv.kubernetes.io/bind-completed']);
  const own = isOwnChoice || !Object.hasOwn(FILLED_IN, kind ?? '') ? [] : FILLED_IN[kind ?? ''];
  return [...(FILLED_IN[''] ?? []), ...(own ?? [])].reduce<unknown>(
    (rest, path) => without(rest, path.split('>')),
    object,
  );
}

/** A map that loses its last key goes as well. */
function without(value: unknown, [key = '', ...rest]: readonly string[]): unknown {
  if (!isFields(value) || !(key in value)) return value;
  const { [key]: inner, ...others } = value;
  const left = rest.length === 0 ? undefined : without(inner, rest);
  if (left === inner) return value;
  return left === undefined || Object.keys(left as object).length === 0
    ? others
    : { ...others, [key]: left };
}

// ---- The field table ----

export interface FieldTable {
  /** As in `fields.json`, and those that definitions have brought. */
  readonly types: typeof TYPES;
  readonly kinds: readonly {
    readonly apiVersion: string;
    readonly kind: string;
    readonly type: string;
  }[];
}

export function fieldTable({ world }: Moment): FieldTable {
  const types = { ...TYPES };
  function typeOf(schema: Schema, name: string): string {
    const { properties, required = [], items, additionalProperties: values, type = 'any' } = schema;
    if (items !== undefined) return `[]${typeOf(items, name)}`;
    if (typeof values === 'object') return `map[string]${typeOf(values, name)}`;
    if (schema.enum === undefined && properties === undefined) return type;
    const fields = Object.entries(properties ?? {}).map(([key, one]) => [
      key,
      `${typeOf(one, `${name}.${key}`)}${required.includes(key) ? '!' : ''}`,
    ]);
    types[name] = schema.enum?.map(String) ?? Object.fromEntries(fields);
    return name;
  }
  const defined = storedIn(world)
    .filter(({ id }) => id.startsWith(`${definitionKind.singular}/`))
    .flatMap(({ object }) => definedBy(object as Definition))
    .map(({ apiVersion, kind, custom }) => {
      const type = `${kind}.${apiVersion}`;
      typeOf(custom?.schema ?? {}, type);
      types[type] = {
        ...(types[type] as object),
        apiVersion: 'string',
        kind: 'string',
        metadata: 'ObjectMeta',
      };
      return { apiVersion, kind, type };
    });
  const builtIn = [...new Set([...KINDS, ...VERSIONS])].map(({ apiVersion, kind, type }) => ({
    apiVersion,
    kind,
    type,
  }));
  return { types, kinds: [...builtIn, ...defined] };
}
