/**
 * The `Kind` interface, which describes how the API server handles one kind of object, and helpers
 * to define one.
 */

import { type Fields, isSameJson } from '../../../base/kernel/json';
import { copyFields, omitKey } from '../../../base/kernel/update';
import type { Resource } from '../../../kube/api/api';
import { checkDnsSubdomain, type NameRule } from '../../../kube/api/nameRules';
import type { Release } from '../../../kube/api/release';
import type { KubeObject } from '../../../kube/api/types';
import type { PortRange } from '../../../kube/config/flags';
import { AGE_COLUMN, type Column, NAME_COLUMN } from './columns';
import { type FieldErrors, NO_ERRORS } from './fieldErrors';
import type { CrdSchema } from './schemaRules';

/**
 * A kind's names, etcd prefix and strategy functions (pkg/registry/<kind>/strategy.go,
 * pkg/apis/<group>/v1/defaults.go, validation/validation.go). The functions are pure and return the
 * same object when they change nothing. To add a kind, add a file here and a line to `index.ts`,
 * then generate its fields with `npx tsx tools/codegen/apiFields.ts`.
 */
export interface Kind extends Resource {
  readonly kind: string;
  /**
   * The type name in `fields.json`. Test this to recognize a built-in kind, since a CRD can also
   * define a `Node`.
   */
  readonly type: string;
  /** Details from the CRD; null = built-in. */
  readonly custom: CustomKindInfo | null;
  /**
   * Converts a stored object to this version (`applyDefaults` converts back); null = no conversion.
   */
  readonly shown: ((object: KubeObject) => KubeObject) | null;
  readonly singular: string;
  readonly shortNames: readonly string[];
  /** For example `all`, which `kubectl get all` requests. */
  readonly categories: readonly string[];
  readonly isNamespaced: boolean;
  /** The etcd key prefix, such as `/registry/pods/`. The namespace and name follow it. */
  readonly prefix: string;
  readonly subresources: readonly (
    | 'status'
    | 'scale'
    | 'binding'
    | 'eviction'
    | 'finalize'
    | 'approval'
    | 'token'
    | 'ephemeralcontainers'
    | 'resize'
  )[];
  /** True for review kinds, which can only be created and are answered instead of stored. */
  readonly isQuestion?: true;
  /** The verbs that discovery lists; absent = the usual ones. */
  readonly verbs?: readonly string[];
  readonly name: NameRule;
  /** Fills in what a manifest leaves out. */
  readonly applyDefaults: (object: KubeObject, release?: Release) => KubeObject;
  /** Fills in defaults for a write to the `status` subresource. */
  readonly applyStatusDefaults?: (object: KubeObject) => KubeObject;
  /** Clears the fields that a client may not set on create, and sets the server's own. */
  readonly prepareForCreate: (object: KubeObject) => KubeObject;
  /** Records the authenticated user in a new object. */
  readonly recordCreator?: (object: KubeObject, user: Creator) => KubeObject;
  /** Restores the fields that an update through the main endpoint may not change. */
  readonly prepareForUpdate: (object: KubeObject, before: KubeObject) => KubeObject;
  /** Validates everything but the metadata, in field order. `before` is null on create. */
  readonly validate: (
    object: KubeObject,
    before: KubeObject | null,
    release?: Release,
  ) => FieldErrors;
  /** Returns the warnings for an accepted write. */
  readonly getWarnings: (
    object: KubeObject,
    before: KubeObject | null,
    release: Release,
  ) => readonly string[];
  /** Tests whether a change increments the generation; null = the kind has no generation. */
  readonly bumpsGeneration: ((object: KubeObject, before: KubeObject) => boolean) | null;
  /** Returns the selectable fields besides `metadata.name` and `metadata.namespace`. */
  readonly fields: (object: KubeObject) => Readonly<Record<string, string>>;
  /**
   * The field that most watchers select by. A change is only sent to the watchers of its value; ''
   * = none.
   */
  readonly trigger: string;
  /**
   * Returns the grace period in seconds, given the requested one; null = the kind is deleted
   * immediately.
   */
  readonly grace: ((object: KubeObject, requested: number | undefined) => number) | null;
  /**
   * Allocates unique values such as IP addresses; null = none needed. A string result is an
   * internal error, and an Error one that has no Status upstream.
   */
  readonly allocated:
    | ((object: KubeObject, allocator: Allocator) => KubeObject | FieldErrors | string | Error)
    | null;
  /** True if PUT creates a missing object. */
  readonly isCreatedByUpdate: boolean;
  /** True if an update without a resourceVersion overwrites unconditionally. */
  readonly isUnconditional: boolean;
  /** True if DELETE responds with the object instead of a success Status. */
  readonly returnsDeleted: boolean;
  /** The deprecation warning for every request; '' = none. */
  readonly deprecation: string;
  /** Table columns, from left to right. */
  readonly columns: readonly Column[];
}

interface Creator {
  readonly name: string;
  readonly uid?: string;
  readonly groups: readonly string[];
}

interface CustomKindInfo {
  readonly schema: CrdSchema;
  readonly listKind: string;
  /** The `apiVersion` of the stored objects. */
  readonly storageVersion: string;
  readonly scale: ScalePaths | undefined;
  readonly isServed: boolean;
  readonly isEnding: boolean;
}
export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

export interface Allocator {
  /** Null on create. */
  readonly before: KubeObject | null;
  /** All objects of the kind. */
  readonly others: readonly KubeObject[];
  /** Returns a random integer below a bound. */
  readonly randomBelow: (bound: number) => number;
  readonly range: AddressRange;
  readonly nodePorts: PortRange;
  readonly isDryRun: boolean;
}

/** The range of --service-cluster-ip-range, as numbers. */
export interface AddressRange {
  readonly base: number;
  readonly size: number;
}

type KindOptions = Pick<Kind, 'apiVersion' | 'kind' | 'resource' | 'isNamespaced'> & Partial<Kind>;

/** Defines a kind. By default it has a status subresource, no defaults and no validation. */
export function defineKind(options: KindOptions): Kind {
  const { resource } = options;
  return {
    singular: options.kind.toLowerCase(),
    type: options.kind,
    custom: null,
    shown: null,
    shortNames: [],
    categories: [],
    prefix: `/registry/${resource}/`,
    subresources: ['status'],
    name: checkDnsSubdomain,
    applyDefaults: (object) => object,
    prepareForCreate: (object) => omitField(object, 'status'),
    prepareForUpdate: preserveStatus,
    validate: () => NO_ERRORS,
    getWarnings: () => [],
    bumpsGeneration: null,
    fields: () => ({}),
    trigger: '',
    grace: null,
    allocated: null,
    isCreatedByUpdate: false,
    isUnconditional: true,
    returnsDeleted: false,
    deprecation: '',
    columns: [NAME_COLUMN, AGE_COLUMN],
    ...options,
  };
}

interface TypedStrategy<O> {
  readonly applyDefaults?: (object: O, release?: Release) => O;
  readonly prepareForCreate?: (object: O) => O | KubeObject;
  readonly prepareForUpdate?: (object: O, before: O) => O;
  readonly validate?: (object: O, before: O | null, release?: Release) => FieldErrors;
  readonly getWarnings?: (object: O, before: O | null) => readonly string[];
  readonly bumpsGeneration?: (object: O, before: O) => boolean;
  readonly fields?: (object: O) => Readonly<Record<string, string>>;
}

/** Like `defineKind`, with strategy functions that are typed for the kind's objects. */
export function defineTypedKind<O extends KubeObject>(
  options: Omit<KindOptions, keyof TypedStrategy<O>> & TypedStrategy<O>,
): Kind {
  return defineKind(options as unknown as KindOptions); // the functions only receive objects decoded as this kind
}

/** Reads a field that the object's type does not declare. */
export function getField(object: KubeObject, name: string): unknown {
  return (object as unknown as Fields)[name];
}

/** Returns the object with a field set, or removed if the value is undefined. */
export function withField(object: KubeObject, name: string, value: unknown): KubeObject {
  if (value === undefined) return omitField(object, name);
  return getField(object, name) === value
    ? object
    : Object.assign(copyFields(object), { [name]: value });
}

function omitField(object: KubeObject, field: string): KubeObject {
  return field in object ? (omitKey(object, field as never) as KubeObject) : object;
}

/** Keeps the old status, which is written through its own subresource. */
export function preserveStatus(object: KubeObject, before: KubeObject): KubeObject {
  return withField(object, 'status', getField(before, 'status'));
}

export function hasSpecChanged(object: KubeObject, before: KubeObject): boolean {
  return !isSameJson(getField(object, 'spec'), getField(before, 'spec'));
}

/** Resets the status to `{}`: it cannot be set on create, and Go never omits it. */
export function withEmptyStatus(object: KubeObject): KubeObject {
  return withField(object, 'status', {});
}
