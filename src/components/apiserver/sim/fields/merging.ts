import { isSameJson } from '../../../../kernel/json';
import type { FieldSet } from '../../../../kube/types';
import { isFields } from '../patching';
import {
  difference,
  intersection,
  isEmpty,
  isMember,
  LEAF,
  nodeOf,
  type Paths,
  stepText,
  union,
  withStep,
} from './sets';
import {
  ANY,
  asGoWrites,
  fieldsIn,
  inStruct,
  mapFields,
  type Shape,
  shapeAt,
  stepOf,
  valueAt,
} from './shapes';

/** Compares, merges and prunes values by their shapes (structured-merge-diff, typed). undefined = absent; null is a value. */

type Steps = Record<string, FieldSet> | undefined;

export interface Comparison {
  /** What is new, or has another value. */
  readonly changed: Paths;
  readonly removed: Paths;
}
const SAME: Comparison = { changed: undefined, removed: undefined };
const CHANGED: Comparison = { changed: LEAF, removed: undefined };
const REMOVED: Comparison = { changed: undefined, removed: LEAF };

/** Whether there is something in it that is owned by itself. */
function hasParts(shape: Shape, value: unknown): boolean {
  if (shape.isAtomic) return false;
  return (
    (shape.form === 'list' ? Array.isArray(value) : isFields(value)) && !isEmpty(value as object)
  );
}

function itemsIn(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** A list's items by their steps; nothing forbids an update to write the same key twice. */
function bySteps(shape: Shape, list: unknown): Map<string, unknown[]> {
  const items = new Map<string, unknown[]>();
  for (const item of itemsIn(list)) {
    const step = stepOf(shape, item);
    if (items.get(step)?.push(item) === undefined) items.set(step, [item]);
  }
  return items;
}

function isSameInGo(shape: Shape, a: unknown, b: unknown): boolean {
  return isSameJson(a, b) || isSameJson(asGoWrites(shape, a), asGoWrites(shape, b));
}

/**
 * Every write passes here: what two versions share is not looked into. `isTyped` = both are taken as Go would write
 * them; what is applied is taken as it is written.
 */
export function compare(shape: Shape, a: unknown, b: unknown, isTyped: boolean): Comparison {
  if (a === b) return SAME;
  const hasZeros = isTyped && !shape.isAtomic && shape.written.length > 0;
  if (!hasZeros && !hasParts(shape, a) && !hasParts(shape, b)) {
    if (a === undefined || b === undefined) return a === undefined ? CHANGED : REMOVED;
    return (isTyped ? isSameInGo(shape, a, b) : isSameJson(a, b)) ? SAME : CHANGED;
  }
  let changed: Steps;
  let removed: Steps;
  const add = (step: string, found: Comparison) => {
    changed = withStep(changed, step, found.changed);
    removed = withStep(removed, step, found.removed);
  };
  if (shape.form === 'list') {
    const [old, now, item] = [bySteps(shape, a), bySteps(shape, b), shape.item ?? ANY];
    for (const [step, items] of now)
      add(step, compareItems(item, old.get(step) ?? [], items, isTyped));
    for (const [step, items] of old)
      if (!now.has(step)) add(step, compareItems(item, items, [], isTyped));
  } else {
    const old = fieldsIn(a);
    const now = fieldsIn(b);
    const visit = (name: string) => {
      const field = shape.fields.get(name);
      const x = inStruct(isTyped && old === a ? field : undefined, valueAt(old, name));
      const y = inStruct(isTyped && now === b ? field : undefined, valueAt(now, name));
      if (x !== y)
        add(field?.step ?? `f:${name}`, compare(field?.shape ?? shape.item ?? ANY, x, y, isTyped));
    };
    for (const name in now) if (now[name] !== old[name] || old !== a) visit(name);
    for (const name in old) if (!Object.hasOwn(now, name)) visit(name);
    if (hasZeros) for (const name of shape.written) if (!(name in now || name in old)) visit(name);
  }
  // Where anything may stand, a map may give way to something else.
  const isOther = shape.form === 'any' && a != null && b != null && isFields(a) !== isFields(b);
  return {
    changed: nodeOf(a === undefined || isOther, changed),
    removed: nodeOf(b === undefined, removed),
  };
}

/** Several items under one key are owned together, as a whole. */
function compareItems(shape: Shape, a: unknown[], b: unknown[], isTyped: boolean): Comparison {
  if (a.length < 2 && b.length < 2) return compare(shape, a[0], b[0], isTyped);
  if (a.length < 2) return { ...compare(shape, a[0], undefined, isTyped), changed: LEAF };
  if (b.length < 2) return { ...compare(shape, undefined, b[0], isTyped), removed: LEAF };
  return isSameJson(a, b) ? SAME : CHANGED;
}

/** What somebody claims who applies this: values, items and keys, but not the structs on the way to them. */
export function claimsOf(shape: Shape, value: unknown, isIn = false): Paths {
  if (!hasParts(shape, value))
    return shape.form === 'list' && !shape.isAtomic && value !== null && !isIn ? undefined : LEAF;
  let below: Steps;
  if (shape.form === 'list')
    for (const [step, items] of bySteps(shape, value)) {
      const claims = items.length > 1 ? LEAF : claimsOf(shape.item ?? ANY, items[0], true);
      below = withStep(below, step, claims);
    }
  else
    for (const [name, one] of Object.entries(fieldsIn(value))) {
      const claims = claimsOf(shapeAt(shape, name), one, !shape.fields.has(name));
      below = withStep(below, `f:${name}`, claims);
    }
  return nodeOf(isIn, below);
}

/** `live` with all that `wanted` says. */
export function merge(shape: Shape, live: unknown, wanted: unknown): unknown {
  if (wanted === undefined) return live;
  if (!hasParts(shape, live) || (shape.form === 'any' && wanted !== null && !isFields(wanted)))
    return wanted;
  if (shape.form === 'list') return mergeItems(shape, itemsIn(live), itemsIn(wanted));
  const [a, b] = [fieldsIn(live), fieldsIn(wanted)];
  return mapFields([...Object.keys(a), ...Object.keys(b)], (name) =>
    merge(shapeAt(shape, name), valueAt(a, name), valueAt(b, name)),
  );
}

/** Those that are applied in their order; the others stay before the applied one that they stood before. */
function mergeItems(shape: Shape, live: readonly unknown[], wanted: readonly unknown[]): unknown[] {
  const [old, given] = [bySteps(shape, live), bySteps(shape, wanted)];
  const common = [...given.keys()].filter((step) => old.has(step));
  const all: unknown[] = [];
  let at = 0;
  const keepOthersUpTo = (end: string | undefined) => {
    for (; at < live.length && stepOf(shape, live[at]) !== end; at += 1)
      if (!given.has(stepOf(shape, live[at]))) all.push(live[at]);
  };
  for (const [step, [item]] of given) {
    keepOthersUpTo(common[0]);
    const there = old.get(step) ?? [];
    all.push(there.length === 1 ? merge(shape.item ?? ANY, there[0], item) : item);
    if (step === common[0]) common.shift();
  }
  keepOthersUpTo(undefined);
  return all;
}

/**
 * Without what an applier had `last` time and nobody has `owned` now. A struct goes with all that is in it, defaults
 * too, unless somebody owns something there (merge/update.go, prune).
 */
export function prune(shape: Shape, value: unknown, last: Paths, owned: Paths): unknown {
  if (last === undefined) return value;
  const leftBy = (gone: Paths) => withStructs(shape, claimsOf(shape, without(shape, value, gone)));
  const [all, had] = [leftBy(undefined), withStructs(shape, last)];
  const unowned = difference(all, union(leftBy(had), withStructs(shape, owned)));
  return without(shape, value, intersection(difference(all, leftBy(unowned)), had));
}

/** With every declared field that leads to one of its paths. */
function withStructs(shape: Shape, set: Paths, isDeclared = false): Paths {
  let below: Steps;
  for (const [step, inner] of Object.entries(set ?? LEAF)) {
    const name = step.slice(2);
    if (step !== '.')
      below = withStep(
        below,
        step,
        withStructs(shapeAt(shape, name), inner, shape.fields.has(name)),
      );
  }
  return nodeOf(isDeclared || isMember(set), below);
}

/** What loses its last part is null. */
function without(shape: Shape, value: unknown, gone: Paths): unknown {
  if (gone === undefined || !hasParts(shape, value)) return value;
  const kept = (own: Shape, one: unknown, step: string) =>
    isMember(gone[step]) ? undefined : without(own, one, gone[step]);
  const rest = Array.isArray(value)
    ? value
        .map((item) => kept(shape.item ?? ANY, item, stepOf(shape, item)))
        .filter((item) => item !== undefined)
    : mapFields(Object.keys(fieldsIn(value)), (name) =>
        kept(shapeAt(shape, name), fieldsIn(value)[name], `f:${name}`),
      );
  return isEmpty(rest) ? null : rest;
}

/** `next`, made of the parts of `stored` wherever Go would see no difference: a zero more must start no rollout. */
export function rebased(shape: Shape, next: unknown, stored: unknown): unknown {
  if (isSameInGo(shape, next, stored)) return stored;
  if (!hasParts(shape, next)) return next;
  if (Array.isArray(next)) {
    const old = bySteps(shape, stored);
    return next.map((item) => rebased(shape.item ?? ANY, item, old.get(stepOf(shape, item))?.[0]));
  }
  const [a, b] = [fieldsIn(next), fieldsIn(stored)];
  return mapFields([...Object.keys(b), ...Object.keys(a)], (name) => {
    const [field, own] = [shape.fields.get(name), shapeAt(shape, name)];
    const [x, y] = [valueAt(a, name), valueAt(b, name)];
    return isSameInGo(own, inStruct(field, x), inStruct(field, y)) ? y : rebased(own, x, y);
  });
}

/** Why what is applied does not have its shape, verbatim (typed/validate.go). */
export function misfits(shape: Shape, value: unknown, path = ''): string[] {
  if (value == null || shape.form === 'any') return [];
  const unless = (isFine: boolean, what: string, got = `&{${printed(value)}}`) =>
    isFine ? [] : [`${path}: expected ${what}, got ${got}`];
  switch (shape.form) {
    case 'string':
      return unless(
        typeof value === 'string',
        'string',
        `&value.valueUnstructured{Value:${spelled(value)}}`,
      );
    case 'numeric':
      return unless(typeof value === 'number', 'numeric (int or float)', typeOf(value));
    case 'boolean':
      return unless(typeof value === 'boolean', 'boolean');
    case 'scalar':
      return unless(typeof value !== 'object', 'any scalar');
    case 'list':
      return Array.isArray(value) ? itemMisfits(shape, value, path) : unless(false, 'list');
    case 'map': {
      if (!isFields(value)) return unless(false, 'map');
      const found: string[] = [];
      for (const [name, one] of Object.entries(value)) {
        if (!shape.fields.has(name) && shape.item === null)
          return [...found, `${path}.${name}: field not declared in schema`];
        found.push(...misfits(shapeAt(shape, name), one, `${path}.${name}`));
      }
      return found;
    }
  }
}

function itemMisfits(shape: Shape, items: readonly unknown[], path: string): string[] {
  const found: string[] = [];
  const seen = new Set<string>();
  for (const [i, item] of items.entries()) {
    const wrong = shape.isAtomic ? '' : keyError(shape, item);
    if (wrong !== '') return [...found, `${path}: element ${i}: associative list ${wrong}`];
    const place = shape.isAtomic ? `[${i}]` : stepText(stepOf(shape, item));
    if (seen.has(place)) found.push(`${path}: duplicate entries for key ${place}`);
    seen.add(place);
    found.push(...misfits(shape.item ?? ANY, item, path + place));
  }
  return found;
}

function keyError(shape: Shape, item: unknown): string {
  if (shape.keys.length === 0) {
    if (item === null) return "without keys has an element that's an explicit null";
    return isFields(item) ? "without keys has an element that's a map type" : '';
  }
  if (item === null) return 'with keys may not have a null element';
  if (!isFields(item)) return 'with keys may not have non-map elements';
  const names = shape.keys.map(([name]) => `"${name}"`).join(' ');
  return stepOf(shape, item) === 'k:{}'
    ? `with keys has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`
    : '';
}

/** Go's `%T`. */
function typeOf(value: unknown): string {
  if (typeof value !== 'object') return typeof value === 'boolean' ? 'bool' : typeof value;
  return `${Array.isArray(value) ? '[]' : 'map[string]'}interface {}`;
}

/** Go's `%v`. */
export function printed(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(printed).join(' ')}]`;
  if (!isFields(value)) return String(value ?? '<nil>');
  const names = Object.keys(value).sort();
  return `map[${names.map((name) => `${name}:${printed(value[name])}`).join(' ')}]`;
}

/** Go's `%#v`. */
function spelled(value: unknown): string {
  if (Array.isArray(value)) return `${typeOf(value)}{${value.map(spelled).join(', ')}}`;
  if (!isFields(value)) return value === null ? 'interface {}(nil)' : JSON.stringify(value);
  const names = Object.keys(value).sort();
  return `${typeOf(value)}{${names.map((name) => `"${name}":${spelled(value[name])}`).join(', ')}}`;
}
