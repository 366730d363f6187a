/**
 * Field ownership (apimachinery pkg/util/managedfields). An update takes over the fields that it
 * changes. An apply owns the fields that it specifies, gives up those that it omits, and conflicts
 * if it would change another manager's.
 *
 * Simplified:
 * - In etcd, a manager's entry is one short line instead of JSON.
 * - Mutating admission neither sees nor changes the entries that a request produces.
 * - Field paths are not converted between versions of a kind.
 * - Default roles, FlowSchemas, priority levels and APIServices are stored without managers, so
 *   updates are not tracked.
 * - Two bugs of 1.34 are not reproduced: a no-op scale splits an updater's entry in two, and an
 *   apply to the scale of a custom object can return a 500.
 */

import {
  asFields,
  canonicalJson,
  type Fields,
  isJsonObject,
  isSameJson,
} from '../../../base/kernel/json';
import { extend } from '../../../base/kernel/update';
import { formatGoValue } from '../../../base/text/goFormat';
import { formatTimestamp, parseTime } from '../../../kube/api/time';
import type { KubeObject, ManagedFieldsEntry, Status } from '../../../kube/api/types';
import type { Kind } from '../kinds/kind';
import { TOKEN_REQUEST } from '../kinds/rbacKinds';
import type { ApiServerContext } from '../server/etcdClient';
import { getWriteOptions } from '../server/requestOptions';
import { badRequestStatus, createFailureStatus, internalErrorStatus } from '../server/status';
import { ignoresMetadataOnStatus } from '../server/subresources';
import type { InFlightRequest } from '../types';
import {
  createManagedFieldsEntry,
  difference,
  excludeSubtrees,
  type FieldOwner,
  type FieldPaths,
  fieldSetFromPaths,
  intersection,
  isEmpty,
  LEAF,
  listPaths,
  parseFieldSet,
  union,
} from './fieldSets';
import { getCustomShape, getShape, normalizeAsGo, type Shape } from './shapes';
import {
  type Comparison,
  compareValues,
  mergeValues,
  pruneFields,
  rebaseOnStored,
  toFieldSet,
  validateShape,
} from './structuredMerge';

export type ManagedFields = readonly ManagedFieldsEntry[];
const NO_ENTRIES: ManagedFields = [];

/** A request as the field manager sees it. */
interface ManagedWrite {
  readonly owner: FieldOwner;
  /** The kind that the endpoint accepts. */
  readonly kind: string;
  readonly shape: Shape;
  /** Fields that the endpoint does not write, which therefore cannot be owned through it. */
  readonly ignored: FieldPaths;
  /** The workload's field that a Scale represents. */
  readonly replicas: FieldPaths;
  readonly time: string;
}

const SCALE_VERSION = 'autoscaling/v1';

function describeWrite(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  operation: FieldOwner['operation'],
): ManagedWrite {
  const kind = inFlight.kind as Kind; // routing has set the kind
  const { subresource } = inFlight.info;
  const isScale = subresource === 'scale';
  const isToken = subresource === 'token';
  const apiVersion = isScale ? SCALE_VERSION : (isToken ? TOKEN_REQUEST : kind).apiVersion;
  const manager = getWriteOptions(inFlight).fieldManager || getDefaultManagerName(ctx, inFlight);
  return {
    owner: { manager, operation, apiVersion, subresource },
    kind: isScale ? 'Scale' : kind.kind,
    shape:
      isScale || isToken
        ? getShape(isScale ? 'Scale' : 'TokenRequest')
        : kind.custom
          ? getCustomShape(kind.custom.schema)
          : getShape(kind.type),
    ignored: getResetFields(kind, subresource),
    replicas: kind.custom?.scale
      ? fieldSetFromPaths(kind.custom.scale.specReplicasPath.slice(1))
      : REPLICAS_FIELD,
    time: formatTimestamp(ctx.state.epoch, ctx.now),
  };
}

/**
 * Without a fieldManager, the name is the User-Agent up to its first slash
 * (endpoints/handlers/create.go).
 */
function getDefaultManagerName({ self }: ApiServerContext, { request }: InFlightRequest): string {
  const agent = request.headers?.['user-agent']?.replace(/\/.*|\p{C}/gsu, '').slice(0, 128);
  return (agent ?? (request.client === self ? 'kube-apiserver' : request.agent)) || 'unknown';
}

const [STATUS_FIELDS, SPEC_FIELDS, METADATA_AND_SPEC_FIELDS] = [
  fieldSetFromPaths('status'),
  fieldSetFromPaths('spec'),
  fieldSetFromPaths('metadata', 'spec'),
];
const CSR_RESET_FIELDS: Readonly<Record<string, FieldPaths>> = {
  '': fieldSetFromPaths('spec', 'status'),
  approval: fieldSetFromPaths('spec', 'status.certificate'),
  status: fieldSetFromPaths('spec', 'status.conditions'),
};
const STATUS_RESET_FIELDS: Readonly<Record<string, FieldPaths>> = {
  Deployment: fieldSetFromPaths('spec', 'metadata.labels'),
  Pod: fieldSetFromPaths('spec', 'metadata.deletionTimestamp', 'metadata.ownerReferences'),
};

/** Matches GetResetFields of each strategy. */
function getResetFields(kind: Kind, subresource: string): FieldPaths {
  if (kind.type === 'CertificateSigningRequest') return CSR_RESET_FIELDS[subresource];
  if (subresource === 'status')
    return (
      STATUS_RESET_FIELDS[kind.type] ??
      (ignoresMetadataOnStatus(kind) && !kind.custom ? METADATA_AND_SPEC_FIELDS : SPEC_FIELDS)
    );
  return kind.subresources.includes('status') ? STATUS_FIELDS : undefined;
}

/** Fields that are never owned (internal/stripmeta.go). */
const STRIPPED_FIELDS = fieldSetFromPaths(
  'apiVersion',
  'kind',
  'metadata',
  ...'name namespace creationTimestamp selfLink uid generation managedFields resourceVersion'
    .split(' ')
    .map((name) => `metadata.${name}`),
);

/**
 * Returns the managed fields after a create (`before` is null), update or patch. `live` is `before`
 * as the endpoint shows it.
 */
export function updateManagedFields(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  { before, live, wanted: desired }: ExistingObject & { readonly wanted: KubeObject },
): ManagedFields {
  const write = describeWrite(ctx, inFlight, 'Update');
  // Validation lets a list pass for a string with a format, but no fields can be computed for it.
  if (
    inFlight.kind?.custom &&
    validateShape(write.shape, desired).some((error) => error.includes(': expected string'))
  )
    return NO_ENTRIES;
  const stored = getEndpointEntries(write, before);
  const provided = write.owner.subresource === '' ? desired.metadata.managedFields : undefined;
  const entries =
    provided === undefined || isSameJson(provided, stored)
      ? stored
      : (parseManagedFields(provided) ?? stored);
  // An object without managed fields is not tracked until it is applied.
  const isTracked = entries.length > 0 || before === null;
  return toStoredEntries(
    write,
    before,
    isTracked ? recordUpdate(write, entries, live, desired) : entries,
  );
}

/** Returns the fields that the creator of a built-in object owns. Its status is not among them. */
export function getCreatedFields(type: string, object: object): FieldPaths {
  const write = { shape: getShape(type), ignored: STATUS_FIELDS };
  return keepOwnable(write, compareValues(write.shape, {}, object, true)).changed;
}

interface ExistingObject {
  readonly before: KubeObject | null;
  readonly live: KubeObject | null;
}

/**
 * Clients may write the list themselves, and a single empty entry clears it. Returns null if the
 * list is invalid.
 */
function parseManagedFields(provided: ManagedFields): ManagedFields | null {
  if (provided.length === 1 && isEmpty(provided[0] ?? LEAF)) return NO_ENTRIES;
  const isValid = ({ operation, apiVersion, fieldsType }: ManagedFieldsEntry) =>
    ['Apply', 'Update'].includes(operation) && apiVersion && fieldsType === 'FieldsV1';
  if (!provided.every(isValid)) return null;
  try {
    return provided.reduce((result, { manager = '', ...entry }) => {
      const set = difference(parseFieldSet(entry.fieldsV1 ?? LEAF), LEAF);
      return withEntry(result, { ...entry, manager }, entry.time, set);
    }, NO_ENTRIES);
  } catch {
    return null;
  }
}

function recordUpdate(
  write: ManagedWrite,
  entries: ManagedFields,
  live: object | null,
  desired: object,
): ManagedFields {
  const { owner, time, shape } = write;
  const { changed, removed } = keepOwnable(write, compareValues(shape, live ?? {}, desired, true));
  const rest = removeFromEach(entries, (entry) =>
    isSameManager(entry, owner) ? removed : union(changed, removed),
  );
  if (changed === undefined) return rest;
  const ownFields = rest.find((entry) => isSameManager(entry, owner))?.fieldsV1;
  return capUpdateManagers(withEntry(rest, owner, time, union(ownFields, changed)));
}

function keepOwnable(
  { ignored }: Pick<ManagedWrite, 'ignored'>,
  { changed, removed }: Comparison,
): Comparison {
  return {
    changed: difference(excludeSubtrees(changed, ignored), STRIPPED_FIELDS),
    removed: excludeSubtrees(removed, ignored),
  };
}

/** An Apply manager is the same across API versions. */
function isSameManager(a: FieldOwner, b: FieldOwner): boolean {
  return (
    a.manager === b.manager &&
    a.operation === b.operation &&
    (a.subresource ?? '') === (b.subresource ?? '') &&
    (a.operation === 'Apply' || a.apiVersion === b.apiVersion)
  );
}

/** A manager that owns nothing is not listed. */
function withEntry(
  entries: ManagedFields,
  owner: FieldOwner,
  time: string | undefined,
  set: FieldPaths,
): ManagedFields {
  const others = entries.filter((entry) => !isSameManager(entry, owner));
  return set === undefined
    ? others
    : [...others, createManagedFieldsEntry(owner, time, set)].sort(compareEntries);
}

/** Returns the same list if no entry loses a field. */
function removeFromEach(
  entries: ManagedFields,
  getRemoved: (entry: ManagedFieldsEntry) => FieldPaths,
): ManagedFields {
  const rest: ManagedFieldsEntry[] = [];
  for (const entry of entries) {
    const set = difference(entry.fieldsV1, getRemoved(entry));
    if (set === entry.fieldsV1) rest.push(entry);
    else if (set !== undefined) rest.push(createManagedFieldsEntry(entry, entry.time, set));
  }
  return rest.length === entries.length && rest.every((entry, i) => entry === entries[i])
    ? entries
    : rest;
}

const ENTRY_SORT_KEYS = ['operation', 'time', 'manager', 'apiVersion', 'subresource'] as const;

function compareEntries(a: ManagedFieldsEntry, b: ManagedFieldsEntry): number {
  const sortKey = ENTRY_SORT_KEYS.find((name) => a[name] !== b[name]) ?? 'manager';
  return (a[sortKey] ?? '') < (b[sortKey] ?? '') ? -1 : 1;
}

/** DefaultMaxUpdateManagers. */
const MAX_UPDATE_MANAGERS = 10;

/** Merges the oldest update managers of a version into one (internal/capmanagers.go). */
function capUpdateManagers(entries: ManagedFields): ManagedFields {
  if (entries.length <= MAX_UPDATE_MANAGERS) return entries;
  const updaters = entries.filter(({ operation }) => operation === 'Update');
  if (updaters.length <= MAX_UPDATE_MANAGERS) return entries;
  for (const second of updaters) {
    const { apiVersion, time, fieldsV1 } = second;
    const first = updaters.find((entry) => entry.apiVersion === apiVersion);
    if (first === second) continue;
    const ancientOwner: FieldOwner = {
      manager: 'ancient-changes',
      operation: 'Update',
      apiVersion,
    };
    const other =
      updaters.find((entry) => entry !== second && isSameManager(entry, ancientOwner)) ?? first;
    const rest = entries.filter((entry) => entry !== other && entry !== second);
    return capUpdateManagers(withEntry(rest, ancientOwner, time, union(other?.fieldsV1, fieldsV1)));
  }
  return entries;
}

const REPLICAS_FIELD = fieldSetFromPaths('spec.replicas');

/** A Scale is owned by the managers that own its workload's replicas (scalehandler.go). */
function getEndpointEntries(
  { owner, replicas }: ManagedWrite,
  before: KubeObject | null,
): ManagedFields {
  const entries = before?.metadata.managedFields ?? NO_ENTRIES;
  if (owner.subresource !== 'scale') return entries;
  return entries
    .filter(ownsAnyOf(replicas))
    .map((entry) =>
      createManagedFieldsEntry(
        { ...entry, apiVersion: SCALE_VERSION },
        entry.time,
        REPLICAS_FIELD ?? LEAF,
      ),
    );
}

function ownsAnyOf(paths: FieldPaths) {
  return ({ fieldsV1 }: ManagedFieldsEntry) => intersection(paths, fieldsV1) !== undefined;
}

/** Converts a Scale's entries back to the workload's. An entry added this way has no time. */
function toStoredEntries(
  { owner, replicas }: ManagedWrite,
  before: KubeObject | null,
  entries: ManagedFields,
): ManagedFields {
  if (owner.subresource !== 'scale' || before === null) return entries;
  const { apiVersion, metadata } = before;
  const owners = entries
    .filter(ownsAnyOf(REPLICAS_FIELD))
    .map((entry) => ({ ...entry, apiVersion }));
  const keptEntries = removeFromEach(metadata.managedFields ?? NO_ENTRIES, (entry) =>
    owners.some((other) => isSameManager(entry, other)) ? undefined : replicas,
  );
  return owners
    .filter((entry) => !keptEntries.some((other) => isSameManager(entry, other)))
    .reduce<ManagedFields>(
      (result, entry) => withEntry(result, entry, undefined, replicas),
      keptEntries,
    );
}

/**
 * Sets the managed fields. A change of timestamps alone does not cause a write
 * (endpoints/handlers/fieldmanager/equality.go).
 */
export function withManagedFields(
  object: KubeObject,
  entries: ManagedFields,
  before: KubeObject | null,
) {
  const old = before?.metadata.managedFields ?? NO_ENTRIES;
  if (
    before !== null &&
    entries.length === old.length &&
    entries.every((entry) =>
      old.some(
        (other) => isSameManager(entry, other) && isSameJson(entry.fieldsV1, other.fieldsV1),
      ),
    )
  ) {
    const withOldEntries = setManagedFields(object, old);
    if (
      entries.every((entry, i) => entry.time === old[i]?.time && entry.manager === old[i]?.manager)
    )
      return withOldEntries;
    if (isSameJson(withOldEntries, before)) return withOldEntries;
  }
  return setManagedFields(object, entries);
}

function setManagedFields(object: KubeObject, entries: ManagedFields): KubeObject {
  if ((object.metadata.managedFields ?? NO_ENTRIES) === entries) return object;
  if (entries.length > 0)
    return { ...object, metadata: extend(object.metadata, { managedFields: entries }) };
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata };
}

// ---- Server-side apply ----

interface ApplyResult {
  /** Not decoded yet, so removed fields may be null. */
  readonly value: unknown;
  readonly owners: ManagedFields;
}

export function serverSideApply(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
  { before, live, wanted: desired }: ExistingObject & { readonly wanted: Fields },
): ApplyResult | Status {
  const write = describeWrite(ctx, inFlight, 'Apply');
  const { owner, shape } = write;
  const rejection = validateApplyPatch(write, desired);
  if (rejection !== null) return rejection;
  const storedEntries = getEndpointEntries(write, before);
  const beforeFirstApply: FieldOwner = {
    ...owner,
    manager: 'before-first-apply',
    operation: 'Update',
  };
  const entries =
    storedEntries.length > 0
      ? storedEntries
      : recordUpdate({ ...write, owner: beforeFirstApply }, NO_ENTRIES, null, live ?? {});
  const lastEntry = entries.find((entry) => isSameManager(entry, owner));
  const others = entries.filter((entry) => entry !== lastEntry);

  const liveValue = normalizeAsGo(shape, live ?? {});
  const claims = excludeSubtrees(toFieldSet(shape, desired), write.ignored);
  const owned = others.reduce((result, entry) => union(result, entry.fieldsV1), claims);
  // The identity fields are kept even if the applier omits them.
  const next = pruneFields(
    shape,
    mergeValues(shape, liveValue, desired),
    lastEntry?.fieldsV1,
    union(owned, STRIPPED_FIELDS),
  );
  const { changed, removed } = keepOwnable(write, compareValues(shape, liveValue, next, false));

  const isKubectl = owner.manager === 'kubectl';
  if (!getWriteOptions(inFlight).force) {
    const contested = difference(
      changed,
      isKubectl ? getClientSideAppliedFields(write, liveValue) : undefined,
    );
    const conflicts = findConflicts(others, contested);
    if (conflicts !== null) return conflicts;
  }
  const rest = removeFromEach(others, () => union(changed, removed));
  const time = isSameJson(liveValue, next) ? lastEntry?.time : write.time;
  const value = rebaseOnStored(
    shape,
    isKubectl ? updateLastApplied(shape, next, desired) : next,
    live ?? {},
  );
  const owners = withEntry(rest, owner, time, difference(claims, STRIPPED_FIELDS));
  return { value, owners: toStoredEntries(write, before, owners) };
}

function isDecodableEntry(entry: unknown): boolean {
  const { fieldsV1: _, time, ...texts } = asFields(entry);
  return (
    isJsonObject(entry) &&
    Object.values(texts).every((text) => text === null || typeof text === 'string') &&
    (time == null || !Number.isNaN(parseTime(String(time))))
  );
}

function validateEntryFields(entry: unknown, index: number): string[] {
  const { fieldsV1 } = asFields(entry);
  return fieldsV1 == null || isJsonObject(fieldsV1)
    ? []
    : [
        `.metadata.managedFields[${index}].fieldsV1: expected map, got &{${formatGoValue(fieldsV1)}}`,
      ];
}

function validateApplyPatch({ owner, kind, shape }: ManagedWrite, desired: Fields): Status | null {
  if (desired.apiVersion !== owner.apiVersion || desired.kind !== kind)
    return badRequestStatus(`invalid object type: ${formatGroupVersionKind(desired)}`);
  const { managedFields } = asFields(desired.metadata);
  const entries = Array.isArray(managedFields) ? managedFields : null;
  // Entries that cannot be decoded count as absent (unstructured.go, GetManagedFields), so their
  // types are checked first.
  const errors =
    entries?.every(isDecodableEntry) === true
      ? []
      : [...(entries ?? []).flatMap(validateEntryFields), ...validateShape(shape, desired)];
  if (errors.length === 0) return entries && badRequestStatus('metadata.managedFields must be nil');
  const detail = (errors.length > 1 ? ['errors:', ...errors] : errors).join('\n  ');
  return internalErrorStatus(
    `failed to create typed patch object (${formatObjectIdentity(desired)}): ${detail}`,
  );
}

/** The error for a value that fits its shape but cannot be decoded, such as an invalid quantity. */
export function conversionErrorStatus(value: unknown, detail: string): Status {
  const object = asFields(value);
  return internalErrorStatus(
    `failed to convert new object (${formatObjectIdentity(object)}) to proper version: unable to convert unstructured object to ${formatGroupVersionKind(object)}: ${detail}`,
  );
}

const asString = (value: unknown) => (typeof value === 'string' ? value : '');

function formatGroupVersionKind({ apiVersion, kind }: Fields): string {
  return `${asString(apiVersion).replace(/^[^/]*$/, '/$&')}, Kind=${asString(kind)}`;
}

function formatObjectIdentity(object: Fields): string {
  const { namespace, name } = asFields(object.metadata);
  return `${asString(namespace)}/${asString(name)}; ${formatGroupVersionKind(object)}`;
}

/** Returns null if there are no conflicts (internal/conflict.go). */
function findConflicts(others: ManagedFields, changed: FieldPaths): Status | null {
  const conflicting = others
    .map(({ manager, operation, apiVersion, subresource, fieldsV1 }) => ({
      // The real server sorts by this string, which is its key for a manager.
      key: JSON.stringify({ manager, operation, apiVersion, subresource }),
      managerLabel: `${JSON.stringify(manager)}${subresource ? ` with subresource "${subresource}"` : ''}${operation === 'Update' ? ` using ${apiVersion}` : ''}`,
      paths: listPaths(intersection(fieldsV1, changed)),
    }))
    .filter(({ paths }) => paths.length > 0)
    .sort((a, b) => (a.key < b.key ? -1 : 1));
  const causes = conflicting.flatMap(({ managerLabel, paths }) =>
    paths.map((field) => ({
      reason: 'FieldManagerConflict',
      message: `conflict with ${managerLabel}`,
      field,
    })),
  );
  const [firstCause] = causes;
  if (firstCause === undefined) return null;
  const lines = conflicting.map(({ managerLabel, paths }) =>
    [`conflicts with ${managerLabel}:`, ...paths].join('\n- '),
  );
  const summary =
    causes.length === 1
      ? `1 conflict: ${firstCause.message}: ${firstCause.field}`
      : `${causes.length} conflicts: ${lines.join('\n')}`;
  return createFailureStatus(409, 'Conflict', `Apply failed with ${summary}`, { causes });
}

export const LAST_APPLIED_ANNOTATION = 'kubectl.kubernetes.io/last-applied-configuration';

function getAnnotations(object: unknown): Fields {
  return asFields(asFields(asFields(object).metadata).annotations);
}

/**
 * kubectl may change the fields that it applied client-side and that still have those values
 * (internal/lastappliedmanager.go).
 */
function getClientSideAppliedFields({ shape, owner }: ManagedWrite, live: unknown): FieldPaths {
  const text = asString(getAnnotations(live)[LAST_APPLIED_ANNOTATION]);
  let manifest: Fields;
  try {
    manifest = asFields(JSON.parse(text || '{}'));
  } catch {
    return undefined;
  }
  if (manifest.apiVersion !== owner.apiVersion || validateShape(shape, manifest).length > 0)
    return undefined;
  const { changed, removed } = compareValues(shape, manifest, live, false);
  return difference(toFieldSet(shape, manifest), union(changed, removed));
}

/**
 * Keeps an existing last-applied annotation up to date, so that users can return to client-side
 * apply (internal/lastappliedupdater.go).
 */
function updateLastApplied(shape: Shape, object: unknown, desired: Fields): unknown {
  if (!getAnnotations(object)[LAST_APPLIED_ANNOTATION]) return object;
  const { annotations: provided, ...metadata } = asFields(desired.metadata);
  const { [LAST_APPLIED_ANNOTATION]: _, ...annotations } = asFields(provided);
  const manifest = { ...desired, metadata: provided ? { ...metadata, annotations } : metadata };
  return mergeValues(shape, object, {
    metadata: { annotations: { [LAST_APPLIED_ANNOTATION]: toLastAppliedJson(manifest) } },
  });
}

/** Serializes a manifest as Go's JSON encoder does. */
export function toLastAppliedJson(manifest: object): string {
  const escapeChar = (char: string) => `\\u00${char.charCodeAt(0).toString(16)}`;
  return `${canonicalJson(manifest).replace(/[<>&]/g, escapeChar)}\n`;
}
