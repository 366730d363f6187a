import { canonicalJson, isSameJson } from '../../../../kernel/json';
import { timestamp } from '../../../../kube/time';
import type { KubeObject, ManagedFieldsEntry, Status } from '../../../../kube/types';
import type { Kind } from '../../kinds/kind';
import type { InFlight } from '../../types';
import type { ServerTurn } from '../etcd';
import { badRequest, failure, unknownError } from '../status';
import { writesStatusAlone } from '../subresources';
import { type Comparison, claimsOf, compare, merge, misfits, prune, rebased } from './merging';
import {
  difference,
  entryOf,
  intersection,
  isEmpty,
  LEAF,
  type Owner,
  outside,
  type Paths,
  pathsIn,
  readSet,
  setOf,
  union,
} from './sets';
import { asGoWrites, customShapeOf, type Fields, fieldsIn, type Shape, shapeOf } from './shapes';

/**
 * Who owns which field (apimachinery pkg/util/managedfields). Whoever updates takes what he changes, without asking.
 * Whoever applies owns what he says, loses what he says no more, and is refused where he would change another's.
 */

export type Entries = readonly ManagedFieldsEntry[];
const NOBODY: Entries = [];

/** One request as the field manager sees it. */
interface Write {
  readonly owner: Owner;
  /** Of what its endpoint takes. */
  readonly kind: string;
  readonly shape: Shape;
  /** What its endpoint does not write, so that nobody comes to own it there. */
  readonly ignored: Paths;
  /** What a Scale stands for. */
  readonly replicas: Paths;
  readonly time: string;
}

const SCALE_VERSION = 'autoscaling/v1';

function writeOf(turn: ServerTurn, flight: InFlight, operation: Owner['operation']): Write {
  const kind = flight.kind as Kind; // routing has found it
  const { subresource, query } = flight.info;
  const isScale = subresource === 'scale';
  const apiVersion = isScale ? SCALE_VERSION : kind.apiVersion;
  const manager = query.fieldManager || programOf(turn, flight);
  return {
    owner: { manager, operation, apiVersion, subresource },
    kind: isScale ? 'Scale' : kind.kind,
    shape: isScale
      ? shapeOf('Scale')
      : kind.custom
        ? customShapeOf(kind.custom.schema)
        : shapeOf(kind.type),
    ignored: ignoredAt(kind, subresource),
    replicas: kind.custom?.scale ? setOf(kind.custom.scale.specReplicasPath.slice(1)) : REPLICAS,
    time: timestamp(turn.state.epoch, turn.now),
  };
}

/** Who gives no name is called by his User-Agent, up to its first slash (endpoints/handlers/create.go). */
function programOf({ self }: ServerTurn, { request }: InFlight): string {
  const agent = request.headers?.['user-agent']?.replace(/\/.*|\p{C}/gsu, '').slice(0, 128);
  return (agent ?? (request.client === self ? 'kube-apiserver' : request.agent)) || 'unknown';
}

const [STATUS, SPEC, ALL_BUT_STATUS] = [setOf('status'), setOf('spec'), setOf('metadata', 'spec')];
const NOT_WITH_STATUS: Readonly<Record<string, Paths>> = {
  Deployment: setOf('spec', 'metadata.labels'),
  Pod: setOf('spec', 'metadata.deletionTimestamp', 'metadata.ownerReferences'),
};

/** GetResetFields of each strategy. */
function ignoredAt(kind: Kind, subresource: string): Paths {
  if (subresource === 'status')
    return (
      NOT_WITH_STATUS[kind.type] ??
      (writesStatusAlone(kind) && !kind.custom ? ALL_BUT_STATUS : SPEC)
    );
  return kind.subresources.includes('status') ? STATUS : undefined;
}

/** internal/stripmeta.go. */
const NOBODYS = setOf(
  'apiVersion',
  'kind',
  'metadata',
  ...'name namespace creationTimestamp selfLink uid generation managedFields resourceVersion'
    .split(' ')
    .map((name) => `metadata.${name}`),
);

/** The owners after a creation (`before` null), an update or a patch; `live` = `before` as the endpoint shows it. */
export function ownersAfter(
  turn: ServerTurn,
  flight: InFlight,
  { before, live, wanted }: Versions & { readonly wanted: KubeObject },
): Entries {
  const write = writeOf(turn, flight, 'Update');
  const stored = entriesAt(write, before);
  const given = write.owner.subresource === '' ? wanted.metadata.managedFields : undefined;
  const entries =
    given === undefined || isSameJson(given, stored) ? stored : (read(given) ?? stored);
  // Of an object without owners no track is kept until somebody applies it.
  const isTracked = entries.length > 0 || before === null;
  return storedFor(write, before, isTracked ? updated(write, entries, live, wanted) : entries);
}

interface Versions {
  readonly before: KubeObject | null;
  readonly live: KubeObject | null;
}

/** Clients may write the list themselves; one empty entry clears it. null = it makes no sense. */
function read(given: Entries): Entries | null {
  if (given.length === 1 && isEmpty(given[0] ?? LEAF)) return NOBODY;
  const isFine = ({ operation, apiVersion, fieldsType }: ManagedFieldsEntry) =>
    ['Apply', 'Update'].includes(operation) && apiVersion && fieldsType === 'FieldsV1';
  if (!given.every(isFine)) return null;
  try {
    return given.reduce((all, { manager = '', ...one }) => {
      const set = difference(readSet(one.fieldsV1 ?? LEAF), LEAF);
      return withEntry(all, { ...one, manager }, one.time, set);
    }, NOBODY);
  } catch {
    return null;
  }
}

function updated(write: Write, entries: Entries, live: object | null, wanted: object): Entries {
  const { owner, time } = write;
  const { changed, removed } = changes(write, live ?? {}, wanted, true);
  const rest = entries.flatMap((one) =>
    lessened(one, isSame(one, owner) ? removed : union(changed, removed)),
  );
  if (changed === undefined) return rest;
  const own = rest.find((one) => isSame(one, owner))?.fieldsV1;
  return capped(withEntry(rest, owner, time, union(own, changed)));
}

function changes({ shape, ignored }: Write, a: unknown, b: unknown, isTyped: boolean): Comparison {
  const { changed, removed } = compare(shape, a, b, isTyped);
  return {
    changed: difference(outside(changed, ignored), NOBODYS),
    removed: outside(removed, ignored),
  };
}

/** An applier is the same in all versions. */
function isSame(a: Owner, b: Owner): boolean {
  return (
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '') &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion)
  );
}

/** Who owns nothing is not listed. */
function withEntry(entries: Entries, owner: Owner, time: string | undefined, set: Paths): Entries {
  const others = entries.filter((one) => !isSame(one, owner));
  return set === undefined ? others : [...others, entryOf(owner, time, set)].sort(inOrder);
}

function lessened(entry: ManagedFieldsEntry, lost: Paths): Entries {
  const set = difference(entry.fieldsV1, lost);
  if (set === undefined) return NOBODY;
  return [set === entry.fieldsV1 ? entry : entryOf(entry, entry.time, set)];
}

const ORDER = ['operation', 'time', 'manager', 'apiVersion', 'subresource'] as const;

function inOrder(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  const by = ORDER.find((name) => a[name] !== b[name]) ?? 'manager';
  return (a[by] ?? '') < (b[by] ?? '') ? -1 : 1;
}

/** DefaultMaxUpdateManagers. */
const UPDATERS_MOST = 10;

/** The oldest updaters of a version become one (internal/capmanagers.go). */
function capped(entries: Entries): Entries {
  if (entries.length <= UPDATERS_MOST) return entries;
  const updaters = entries.filter(({ operation }) => operation === 'Update');
  if (updaters.length <= UPDATERS_MOST) return entries;
  for (const second of updaters) {
    const { apiVersion, time, fieldsV1 } = second;
    const first = updaters.find((one) => one.apiVersion === apiVersion);
    if (first === second) continue;
    const ancient: Owner = { manager: 'ancient-changes', operation: 'Update', apiVersion };
    const other = updaters.find((one) => one !== second && isSame(one, ancient)) ?? first;
    const rest = entries.filter((one) => one !== other && one !== second);
    return capped(withEntry(rest, ancient, time, union(other?.fieldsV1, fieldsV1)));
  }
  return entries;
}

const REPLICAS = setOf('spec.replicas');

/** A Scale is owned by those who own the replicas of its workload (scalehandler.go). */
function entriesAt({ owner, replicas }: Write, before: KubeObject | null): Entries {
  const entries = before?.metadata.managedFields ?? NOBODY;
  if (owner.subresource !== 'scale') return entries;
  return entries
    .filter(owning(replicas))
    .map((one) => entryOf({ ...one, apiVersion: SCALE_VERSION }, one.time, REPLICAS ?? LEAF));
}

function owning(paths: Paths) {
  return ({ fieldsV1 }: ManagedFieldsEntry) => intersection(paths, fieldsV1) !== undefined;
}

/** And back. An entry that comes from there has no time. */
function storedFor(
  { owner, replicas }: Write,
  before: KubeObject | null,
  entries: Entries,
): Entries {
  if (owner.subresource !== 'scale' || before === null) return entries;
  const { apiVersion, metadata } = before;
  const owners = entries.filter(owning(REPLICAS)).map((one) => ({ ...one, apiVersion }));
  const kept = (metadata.managedFields ?? NOBODY).flatMap((one) =>
    owners.some((other) => isSame(one, other)) ? one : lessened(one, replicas),
  );
  return owners
    .filter((one) => !kept.some((other) => isSame(one, other)))
    .reduce<Entries>((all, one) => withEntry(all, one, undefined, replicas), kept);
}

/** The object with its owners. Times alone are no reason to write it (endpoints/handlers/fieldmanager/equality.go). */
export function withOwners(object: KubeObject, entries: Entries, before: KubeObject | null) {
  const old = before?.metadata.managedFields ?? NOBODY;
  const isAsBefore = (one: ManagedFieldsEntry) =>
    old.some((other) => isSame(one, other) && isSameJson(one.fieldsV1, other.fieldsV1));
  if (before !== null && entries.length === old.length && entries.every(isAsBefore)) {
    const kept = listing(object, old);
    if (entries.every((one, i) => one.time === old[i]?.time && one.manager === old[i]?.manager))
      return kept;
    if (isSameJson(kept, before)) return kept;
  }
  return listing(object, entries);
}

function listing(object: KubeObject, entries: Entries): KubeObject {
  if ((object.metadata.managedFields ?? NOBODY) === entries) return object;
  if (entries.length > 0)
    return { ...object, metadata: { ...object.metadata, managedFields: entries } };
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

// ---- Server-side apply ----

interface Applied {
  /** Not yet decoded: what was removed may be null in it. */
  readonly value: unknown;
  readonly owners: Entries;
}

export function applied(
  turn: ServerTurn,
  flight: InFlight,
  { before, live, wanted }: Versions & { readonly wanted: Fields },
): Applied | Status {
  const write = writeOf(turn, flight, 'Apply');
  const { owner, shape } = write;
  const refused = unfit(write, wanted);
  if (refused !== null) return refused;
  const known = entriesAt(write, before);
  const first: Owner = { ...owner, manager: 'before-first-apply', operation: 'Update' };
  const entries =
    known.length > 0 ? known : updated({ ...write, owner: first }, NOBODY, null, live ?? {});
  const last = entries.find((one) => isSame(one, owner));
  const others = entries.filter((one) => one !== last);

  const there = asGoWrites(shape, live ?? {});
  const claims = outside(claimsOf(shape, wanted), write.ignored);
  const owned = others.reduce((all, one) => union(all, one.fieldsV1), claims);
  // Whoever names no name still means this object.
  const next = prune(shape, merge(shape, there, wanted), last?.fieldsV1, union(owned, NOBODYS));
  const { changed, removed } = changes(write, there, next, false);

  const isKubectl = owner.manager === 'kubectl';
  if (!/^(?!false$|0$)/i.test(flight.info.query.force ?? 'false')) {
    const contested = difference(changed, isKubectl ? lastApplied(write, there) : undefined);
    const conflicts = conflictsOf(others, contested);
    if (conflicts !== null) return conflicts;
  }
  const rest = others.flatMap((one) => lessened(one, union(changed, removed)));
  const time = isSameJson(there, next) ? last?.time : write.time;
  const value = rebased(shape, isKubectl ? noted(shape, next, wanted) : next, live ?? {});
  const owners = withEntry(rest, owner, time, difference(claims, NOBODYS));
  return { value, owners: storedFor(write, before, owners) };
}

function unfit({ owner, kind, shape }: Write, wanted: Fields): Status | null {
  if (wanted.apiVersion !== owner.apiVersion || wanted.kind !== kind)
    return badRequest(`invalid object type: ${typeText(wanted)}`);
  if (Array.isArray(fieldsIn(wanted.metadata).managedFields))
    return badRequest('metadata.managedFields must be nil');
  const found = misfits(shape, wanted);
  if (found.length === 0) return null;
  const why = (found.length > 1 ? ['errors:', ...found] : found).join('\n  ');
  return unknownError(`failed to create typed patch object (${objectText(wanted)}): ${why}`);
}

/** What has its shape and still cannot be decoded, such as a quantity that is none. */
export function unconvertible(value: unknown, why: string): Status {
  const object = fieldsIn(value);
  return unknownError(
    `failed to convert new object (${objectText(object)}) to proper version: unable to convert unstructured object to ${typeText(object)}: ${why}`,
  );
}

const textOf = (value: unknown) => (typeof value === 'string' ? value : '');

function typeText({ apiVersion, kind }: Fields): string {
  return `${textOf(apiVersion).replace(/^[^/]*$/, '/$&')}, Kind=${textOf(kind)}`;
}

function objectText(object: Fields): string {
  const { namespace, name } = fieldsIn(object.metadata);
  return `${textOf(namespace)}/${textOf(name)}; ${typeText(object)}`;
}

/** internal/conflict.go; null = there are none. */
function conflictsOf(others: Entries, changed: Paths): Status | null {
  const found = others
    .map(({ manager, operation, apiVersion, subresource, fieldsV1 }) => ({
      // The server sorts by this text, under which it keeps a manager.
      key: JSON.stringify({ manager, operation, apiVersion, subresource }),
      who: `${JSON.stringify(manager)}${subresource ? ` with subresource "${subresource}"` : ''}${operation === 'Update' ? ` using ${apiVersion}` : ''}`,
      paths: pathsIn(intersection(fieldsV1, changed)),
    }))
    .filter(({ paths }) => paths.length > 0)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const causes = found.flatMap(({ who, paths }) =>
    paths.map((field) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${who}`,
      field,
    })),
  );
  const [only] = causes;
  if (only === undefined) return null;
  const lines = found.map(({ who, paths }) => [`conflicts with ${who}:`, ...paths].join('\n- '));
  const said =
    causes.length === 1
      ? `1 conflict: ${only.message}: ${only.field}`
      : `${causes.length} conflicts: ${lines.join('\n')}`;
  return failure(409, 'Conflict', `Apply failed with ${said}`, { causes });
}

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

function annotationsOf(object: unknown): Fields {
  return fieldsIn(fieldsIn(fieldsIn(object).metadata).annotations);
}

/** What kubectl has applied on the client's side, and is still so, it may change (internal/lastappliedmanager.go). */
function lastApplied({ shape, owner }: Write, live: unknown): Paths {
  const text = textOf(annotationsOf(live)[LAST_APPLIED]);
  let file: Fields;
  try {
    file = fieldsIn(JSON.parse(text || '{}'));
  } catch {
    return undefined;
  }
  if (file.apiVersion !== owner.apiVersion || misfits(shape, file).length > 0) return undefined;
  const { changed, removed } = compare(shape, file, live, false);
  return difference(claimsOf(shape, file), union(changed, removed));
}

/** Where that annotation is, it is kept true, so that one can go back (internal/lastappliedupdater.go). */
function noted(shape: Shape, object: unknown, wanted: Fields): unknown {
  if (!annotationsOf(object)[LAST_APPLIED]) return object;
  const { annotations: given, ...metadata } = fieldsIn(wanted.metadata);
  const { [LAST_APPLIED]: _, ...annotations } = fieldsIn(given);
  const file = { ...wanted, metadata: given ? { ...metadata, annotations } : metadata };
  return merge(shape, object, {
    metadata: { annotations: { [LAST_APPLIED]: annotationOf(file) } },
  });
}

/** A file as Go writes it in JSON. */
export function annotationOf(file: object): string {
  const escaped = (letter: string) => `\\u00${letter.charCodeAt(0).toString(16)}`;
  return `${canonicalJson(file).replace(/[<>&]/g, escaped)}\n`;
}
