import { isSameJson } from '../../../kernel/json';
import type { Resource } from '../../../kube/api';
import type { Release } from '../../../kube/release';
import type { KubeObject } from '../../../kube/types';
import { type Causes, FINE } from './causes';
import { AGE, type Column, NAME } from './columns';
import { type NameRule, subdomain } from './metadataRules';
import type { Schema } from './schemaRules';

/**
 * One kind of object as the API server knows it: names, place in etcd, and its rules, all pure (pkg/registry/*\/strategy.go,
 * pkg/apis/*\/v1/defaults.go, validation/validation.go). A new kind is a file here and a line in `index.ts`; its fields
 * come with `npx tsx scripts/apiFields.ts`. Rules give back the same object where they change nothing.
 */
export interface Kind extends Resource {
  readonly kind: string;
  /** Its name in `fields.json`. A rule for one built-in kind asks for this: anybody can define another `Node`. */
  readonly type: string;
  /** What its definition says; null = it is built in. */
  readonly custom: Custom | null;
  /** What is stored, in this version; `defaulted` leads back. null = as it is. */
  readonly shown: ((object: KubeObject) => KubeObject) | null;
  readonly singular: string;
  readonly shortNames: readonly string[];
  /** `all`: what `kubectl get all` asks for. */
  readonly categories: readonly string[];
  readonly isNamespaced: boolean;
  /** `/registry/pods/`; the namespace and the name follow. */
  readonly prefix: string;
  readonly subresources: readonly (
    | 'status'
    | 'scale'
    | 'binding'
    | 'eviction'
    | 'finalize'
    | 'token'
  )[];
  /** It can only be created, and is then answered, not stored. */
  readonly isQuestion?: true;
  readonly name: NameRule;
  /** Fills in what a manifest leaves out. */
  readonly defaulted: (object: KubeObject, release?: Release) => KubeObject;
  /** The same for what is written to its `status`. */
  readonly statusDefaulted?: (object: KubeObject) => KubeObject;
  /** What may not be set at creation goes, and what only the server knows comes. */
  readonly created: (object: KubeObject) => KubeObject;
  /** The same at an update: what is not this endpoint's stays as it was. */
  readonly updated: (object: KubeObject, before: KubeObject) => KubeObject;
  /** All that is wrong with it beside its metadata, in the order of its fields; `before` null = it is created. */
  readonly refused: (object: KubeObject, before: KubeObject | null) => Causes;
  /** What its writer is told although it is taken. */
  readonly warned: (object: KubeObject, before: KubeObject | null) => readonly string[];
  /** Whether a change makes a new generation of it; null = it counts none. */
  readonly renewed: ((object: KubeObject, before: KubeObject) => boolean) | null;
  /** What field selectors can name beside `metadata.name` and `metadata.namespace`. */
  readonly fields: (object: KubeObject) => Readonly<Record<string, string>>;
  /** The field by which most watchers choose: a change is told to those of its values alone; '' = none. */
  readonly trigger: string;
  /** Seconds that it gets to end by itself, of those that were asked for; null = it goes at once. */
  readonly grace: ((object: KubeObject, asked: number | undefined) => number) | null;
  /** Gives it what may be given only once, such as an address; null = it needs nothing. `draw` = a number below a bound; a text = nothing is left. */
  readonly allocated:
    | ((
        object: KubeObject,
        others: readonly KubeObject[],
        draw: (below: number) => number,
        range: AddressRange,
      ) => KubeObject | Causes | string)
    | null;
  /** PUT creates what does not exist. */
  readonly isCreatedByUpdate: boolean;
  /** Without a resourceVersion an update wins over everybody else's. */
  readonly isUnconditional: boolean;
  /** DELETE answers with the object, where others say that it went well. */
  readonly returnsDeleted: boolean;
  /** Whoever asks for it is warned so; '' = nobody. */
  readonly deprecation: string;
  /** Of its tables, from left to right. */
  readonly columns: readonly Column[];
}

interface Custom {
  readonly schema: Schema;
  readonly listKind: string;
  readonly scale: ScalePaths | undefined;
  readonly isServed: boolean;
  readonly isEnding: boolean;
}
export interface ScalePaths {
  readonly specReplicasPath: string;
  readonly statusReplicasPath: string;
  readonly labelSelectorPath?: string;
}

/** Of --service-cluster-ip-range, as numbers. */
export interface AddressRange {
  readonly base: number;
  readonly size: number;
}

type Given = Pick<Kind, 'apiVersion' | 'kind' | 'resource' | 'isNamespaced'> & Partial<Kind>;

/** What a kind does not say: it has a status of its own, no defaults, and nothing is refused. */
export function kind(given: Given): Kind {
  const { resource } = given;
  return {
    singular: given.kind.toLowerCase(),
    type: given.kind,
    custom: null,
    shown: null,
    shortNames: [],
    categories: [],
    prefix: `/registry/${resource}/`,
    subresources: ['status'],
    name: subdomain,
    defaulted: (object) => object,
    created: (object) => without(object, 'status'),
    updated: withStatusOf,
    refused: () => FINE,
    warned: () => [],
    renewed: null,
    fields: () => ({}),
    trigger: '',
    grace: null,
    allocated: null,
    isCreatedByUpdate: false,
    isUnconditional: true,
    returnsDeleted: false,
    deprecation: '',
    columns: [NAME, AGE],
    ...given,
  };
}

interface Rules<O> {
  readonly defaulted?: (object: O, release?: Release) => O;
  readonly created?: (object: O) => O | KubeObject;
  readonly updated?: (object: O, before: O) => O;
  readonly refused?: (object: O, before: O | null) => Causes;
  readonly warned?: (object: O, before: O | null) => readonly string[];
  readonly renewed?: (object: O, before: O) => boolean;
  readonly fields?: (object: O) => Readonly<Record<string, string>>;
}

/** The same with rules that know the type of their objects. */
export function typedKind<O extends KubeObject>(
  given: Omit<Given, keyof Rules<O>> & Rules<O>,
): Kind {
  return kind(given as unknown as Given); // they get only what was decoded as this kind
}

type Fields = Readonly<Record<string, unknown>>;

/** A field of an object that its type here does not name. */
export function fieldOf(object: KubeObject, name: string): unknown {
  return (object as unknown as Fields)[name];
}

/** An object with another value in a field; undefined = without it. */
export function withField(object: KubeObject, name: string, value: unknown): KubeObject {
  if (value === undefined) return without(object, name);
  return fieldOf(object, name) === value ? object : ({ ...object, [name]: value } as KubeObject);
}

function without(object: KubeObject, field: string): KubeObject {
  if (!(field in object)) return object;
  const rest: Record<string, unknown> = { ...object };
  delete rest[field];
  return rest as unknown as KubeObject; // all but that field
}

/** Its status is written through an endpoint of its own. */
export function withStatusOf(object: KubeObject, before: KubeObject): KubeObject {
  return withField(object, 'status', fieldOf(before, 'status'));
}

export function hasOtherSpec(object: KubeObject, before: KubeObject): boolean {
  return !isSameJson(fieldOf(object, 'spec'), fieldOf(before, 'spec'));
}

/** No status can be given at creation, and Go cannot leave it out. */
export function withEmptyStatus(object: KubeObject): KubeObject {
  return withField(object, 'status', {});
}
