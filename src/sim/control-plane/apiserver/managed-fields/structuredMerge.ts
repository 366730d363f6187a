/**
 * Compares, merges and prunes values according to their shapes (structured-merge-diff, typed).
 * undefined means absent, while null is a value.
 */

import {
  asArray,
  asFields,
  type Fields,
  getOwn,
  isJsonObject,
  isSameJson,
} from '../../../base/kernel/json';
import { formatGoSyntax, formatGoValue } from '../../../base/text/goFormat';
import { sortKeys } from '../kinds/goValues';
import {
  addChild,
  type Children,
  createSetNode,
  difference,
  type FieldPaths,
  formatStep,
  intersection,
  isEmpty,
  isMember,
  LEAF,
  union,
} from './fieldSets';
import {
  ANY_SHAPE,
  applyGoZeroValue,
  getFieldShape,
  getItemStep,
  mapFields,
  type Shape,
} from './shapes';

export interface Comparison {
  /** Fields that were added or modified. */
  readonly changed: FieldPaths;
  readonly removed: FieldPaths;
}
const NO_DIFFERENCE: Comparison = { changed: undefined, removed: undefined };
const CHANGED: Comparison = { changed: LEAF, removed: undefined };
const REMOVED: Comparison = { changed: undefined, removed: LEAF };

/** True if the value contains something that is owned separately. */
function hasOwnableChildren(shape: Shape, value: unknown): boolean {
  if (shape.isAtomic) return false;
  return (
    (shape.form === 'list' ? Array.isArray(value) : isJsonObject(value)) &&
    !isEmpty(value as object)
  );
}

/** Groups a list's items by path element. An update may write the same key twice. */
function groupByPathElement(shape: Shape, list: unknown): Map<string, unknown[]> {
  const items = new Map<string, unknown[]>();
  for (const item of asArray(list)) {
    const step = getItemStep(shape, item);
    if (items.get(step)?.push(item) === undefined) items.set(step, [item]);
  }
  return items;
}

/** Compares the values that `normalizeAsGo` would return, without building them. */
function isSameInGo(shape: Shape, a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (Array.isArray(a) && Array.isArray(b))
    return (
      a.length === b.length && a.every((item, i) => isSameInGo(shape.item ?? ANY_SHAPE, item, b[i]))
    );
  if (!isJsonObject(a) || !isJsonObject(b)) return false;
  for (const name in a)
    if (a[name] !== b[name] && !isSameFieldInGo(shape, name, a, b)) return false;
  for (const name in b)
    if (!Object.hasOwn(a, name) && !isSameFieldInGo(shape, name, a, b)) return false;
  return true;
}

function isSameFieldInGo(shape: Shape, name: string, a: Fields, b: Fields): boolean {
  const field = shape.fields.get(name);
  const x = applyGoZeroValue(field, getOwn(a, name));
  const y = applyGoZeroValue(field, getOwn(b, name));
  return isSameInGo(getFieldShape(shape, name), x, y);
}

/**
 * Runs on every write, so subtrees that both versions share are skipped. With `isTyped`, both sides
 * are taken as Go would write them; an applied value is taken as written.
 */
export function compareValues(shape: Shape, a: unknown, b: unknown, isTyped: boolean): Comparison {
  if (a === b) return NO_DIFFERENCE;
  const hasZeros = isTyped && !shape.isAtomic && shape.written.length > 0;
  if (!hasZeros && !hasOwnableChildren(shape, a) && !hasOwnableChildren(shape, b)) {
    if (a === undefined || b === undefined) return a === undefined ? CHANGED : REMOVED;
    return (isTyped ? isSameInGo(shape, a, b) : isSameJson(a, b)) ? NO_DIFFERENCE : CHANGED;
  }
  const children: ChildChanges = { changed: undefined, removed: undefined };
  if (shape.form === 'list') compareLists(shape, a, b, isTyped, children);
  else compareFields(shape, a, b, isTyped, children);
  // In an untyped field, a map can be replaced by another type.
  const isTypeChange =
    shape.form === 'any' && a != null && b != null && isJsonObject(a) !== isJsonObject(b);
  return {
    changed: createSetNode(a === undefined || isTypeChange, children.changed),
    removed: createSetNode(b === undefined, children.removed),
  };
}

/** Collects the comparisons of a value's fields or items. */
interface ChildChanges {
  changed: Children | undefined;
  removed: Children | undefined;
}

function addComparison(children: ChildChanges, step: string, { changed, removed }: Comparison) {
  children.changed = addChild(children.changed, step, changed);
  children.removed = addChild(children.removed, step, removed);
}

function compareLists(
  shape: Shape,
  a: unknown,
  b: unknown,
  isTyped: boolean,
  children: ChildChanges,
): void {
  const itemShape = shape.item ?? ANY_SHAPE;
  const before = asArray(a);
  const after = asArray(b);
  const steps = after.map((item) => getItemStep(shape, item));
  // Most updates keep the items in their places.
  if (
    before.every((item, i) => item === after[i] || getItemStep(shape, item) === steps[i]) &&
    new Set(steps).size === steps.length
  ) {
    steps.forEach((step, i) => {
      addComparison(children, step, compareValues(itemShape, before[i], after[i], isTyped));
    });
    return;
  }
  const old = groupByPathElement(shape, a);
  const current = groupByPathElement(shape, b);
  current.forEach((items, step) => {
    addComparison(children, step, compareItems(itemShape, old.get(step) ?? [], items, isTyped));
  });
  old.forEach((items, step) => {
    if (!current.has(step))
      addComparison(children, step, compareItems(itemShape, items, [], isTyped));
  });
}

function compareFields(
  shape: Shape,
  a: unknown,
  b: unknown,
  isTyped: boolean,
  children: ChildChanges,
): void {
  const old = asFields(a);
  const current = asFields(b);
  const sides = { shape, isTyped, hasOld: old === a, hasCurrent: current === b, children };
  for (const name in current) {
    if (old !== a) compareField(sides, name, undefined, current[name]);
    else if (current[name] !== old[name])
      compareField(sides, name, getOwn(old, name), current[name]);
  }
  for (const name in old)
    if (!Object.hasOwn(current, name)) compareField(sides, name, old[name], undefined);
  if (isTyped && !shape.isAtomic)
    for (const name of shape.written)
      if (!(name in current || name in old)) compareField(sides, name, undefined, undefined);
}

/** Two maps under comparison, either of which may be absent. */
interface ComparedMaps {
  readonly shape: Shape;
  readonly isTyped: boolean;
  readonly hasOld: boolean;
  readonly hasCurrent: boolean;
  readonly children: ChildChanges;
}

function compareField(
  { shape, isTyped, hasOld, hasCurrent, children }: ComparedMaps,
  name: string,
  before: unknown,
  after: unknown,
): void {
  const field = shape.fields.get(name);
  const x = isTyped && hasOld ? applyGoZeroValue(field, before) : before;
  const y = isTyped && hasCurrent ? applyGoZeroValue(field, after) : after;
  if (x === y) return;
  const comparison = compareValues(field?.shape ?? shape.item ?? ANY_SHAPE, x, y, isTyped);
  addComparison(children, field?.step ?? `f:${name}`, comparison);
}

/** Several items with the same key are owned together, as a whole. */
function compareItems(shape: Shape, a: unknown[], b: unknown[], isTyped: boolean): Comparison {
  if (a.length < 2 && b.length < 2) return compareValues(shape, a[0], b[0], isTyped);
  if (a.length < 2) return { ...compareValues(shape, a[0], undefined, isTyped), changed: LEAF };
  if (b.length < 2) return { ...compareValues(shape, undefined, b[0], isTyped), removed: LEAF };
  return isSameJson(a, b) ? NO_DIFFERENCE : CHANGED;
}

/**
 * Returns the fields that applying a value claims: its values, items and keys, but not the structs
 * that contain them.
 */
export function toFieldSet(shape: Shape, value: unknown, includesSelf = false): FieldPaths {
  if (!hasOwnableChildren(shape, value))
    return shape.form === 'list' && !shape.isAtomic && value !== null && !includesSelf
      ? undefined
      : LEAF;
  let children: Children | undefined;
  if (shape.form === 'list')
    for (const [step, items] of groupByPathElement(shape, value)) {
      const claims = items.length > 1 ? LEAF : toFieldSet(shape.item ?? ANY_SHAPE, items[0], true);
      children = addChild(children, step, claims);
    }
  else
    for (const [name, child] of Object.entries(asFields(value))) {
      const claims = toFieldSet(getFieldShape(shape, name), child, !shape.fields.has(name));
      children = addChild(children, `f:${name}`, claims);
    }
  return createSetNode(includesSelf, children);
}

/** Merges the applied value into the live one. */
export function mergeValues(shape: Shape, live: unknown, applied: unknown): unknown {
  if (applied === undefined) return live;
  if (
    !hasOwnableChildren(shape, live) ||
    (shape.form === 'any' && applied !== null && !isJsonObject(applied))
  )
    return applied;
  if (shape.form === 'list') return mergeItems(shape, asArray(live), asArray(applied));
  const [a, b] = [asFields(live), asFields(applied)];
  return mapFields([...Object.keys(a), ...Object.keys(b)], (name) =>
    mergeValues(getFieldShape(shape, name), getOwn(a, name), getOwn(b, name)),
  );
}

/**
 * Applied items take their applied order. Every other item stays before the applied item that it
 * preceded.
 */
function mergeItems(
  shape: Shape,
  live: readonly unknown[],
  applied: readonly unknown[],
): unknown[] {
  const [old, appliedItems] = [groupByPathElement(shape, live), groupByPathElement(shape, applied)];
  const common = [...appliedItems.keys()].filter((step) => old.has(step));
  const merged: unknown[] = [];
  let at = 0;
  const keepOthersUpTo = (end: string | undefined) => {
    for (; at < live.length && getItemStep(shape, live[at]) !== end; at += 1)
      if (!appliedItems.has(getItemStep(shape, live[at]))) merged.push(live[at]);
  };
  for (const [step, [item]] of appliedItems) {
    keepOthersUpTo(common[0]);
    const liveItems = old.get(step) ?? [];
    merged.push(
      liveItems.length === 1 ? mergeValues(shape.item ?? ANY_SHAPE, liveItems[0], item) : item,
    );
    if (step === common[0]) common.shift();
  }
  keepOthersUpTo(undefined);
  return merged;
}

/**
 * Removes the fields that the applier had `last` time and that are not `owned` now. A struct is
 * removed entirely, including its defaults, unless something in it is owned (merge/update.go,
 * prune).
 */
export function pruneFields(
  shape: Shape,
  value: unknown,
  last: FieldPaths,
  owned: FieldPaths,
): unknown {
  if (last === undefined) return value;
  const getRemainingFields = (removedFields: FieldPaths) =>
    addParentStructs(shape, toFieldSet(shape, removeFields(shape, value, removedFields)));
  const [all, previouslyOwned] = [getRemainingFields(undefined), addParentStructs(shape, last)];
  const unowned = difference(
    all,
    union(getRemainingFields(previouslyOwned), addParentStructs(shape, owned)),
  );
  return removeFields(
    shape,
    value,
    intersection(difference(all, getRemainingFields(unowned)), previouslyOwned),
  );
}

/** Adds every declared field that leads to one of the set's paths. */
function addParentStructs(shape: Shape, set: FieldPaths, isDeclared = false): FieldPaths {
  let children: Children | undefined;
  for (const [step, inner] of Object.entries(set ?? LEAF)) {
    const name = step.slice(2);
    if (step !== '.')
      children = addChild(
        children,
        step,
        addParentStructs(getFieldShape(shape, name), inner, shape.fields.has(name)),
      );
  }
  return createSetNode(isDeclared || isMember(set), children);
}

/** A value that loses its last child becomes null. */
function removeFields(shape: Shape, value: unknown, removedFields: FieldPaths): unknown {
  if (removedFields === undefined || !hasOwnableChildren(shape, value)) return value;
  const removeFromChild = (childShape: Shape, child: unknown, step: string) =>
    isMember(removedFields[step])
      ? undefined
      : removeFields(childShape, child, removedFields[step]);
  const rest = Array.isArray(value)
    ? value
        .map((item) => removeFromChild(shape.item ?? ANY_SHAPE, item, getItemStep(shape, item)))
        .filter((item) => item !== undefined)
    : mapFields(Object.keys(asFields(value)), (name) =>
        removeFromChild(getFieldShape(shape, name), asFields(value)[name], `f:${name}`),
      );
  return isEmpty(rest) ? null : rest;
}

/**
 * Returns `next`, reusing parts of `stored` wherever Go would see no difference, so that an added
 * zero value does not start a rollout.
 */
export function rebaseOnStored(shape: Shape, next: unknown, stored: unknown): unknown {
  if (isSameInGo(shape, next, stored)) return stored;
  if (!hasOwnableChildren(shape, next)) return next;
  if (Array.isArray(next)) {
    const old = groupByPathElement(shape, stored);
    return next.map((item) =>
      rebaseOnStored(shape.item ?? ANY_SHAPE, item, old.get(getItemStep(shape, item))?.[0]),
    );
  }
  const [a, b] = [asFields(next), asFields(stored)];
  return mapFields([...Object.keys(b), ...Object.keys(a)], (name) => {
    const [field, childShape] = [shape.fields.get(name), getFieldShape(shape, name)];
    const [x, y] = [getOwn(a, name), getOwn(b, name)];
    return isSameInGo(childShape, applyGoZeroValue(field, x), applyGoZeroValue(field, y))
      ? y
      : rebaseOnStored(childShape, x, y);
  });
}

/**
 * Returns the verbatim errors for an applied value that does not fit its shape (typed/validate.go).
 */
export function validateShape(shape: Shape, value: unknown, path = ''): string[] {
  if (value == null || shape.form === 'any') return [];
  const expectType = (isValid: boolean, expected: string, got = `&{${formatGoValue(value)}}`) =>
    isValid ? [] : [`${path}: expected ${expected}, got ${got}`];
  switch (shape.form) {
    case 'string':
      return expectType(
        typeof value === 'string',
        'string',
        `&value.valueUnstructured{Value:${formatGoSyntax(value)}}`,
      );
    case 'numeric':
      return expectType(typeof value === 'number', 'numeric (int or float)', formatGoType(value));
    case 'boolean':
      return expectType(typeof value === 'boolean', 'boolean');
    case 'scalar':
      return expectType(typeof value !== 'object', 'any scalar');
    case 'list':
      return Array.isArray(value)
        ? validateListItems(shape, value, path)
        : expectType(false, 'list');
    case 'map': {
      if (!isJsonObject(value)) return expectType(false, 'map');
      const errors: string[] = [];
      // Go's order is random, but most often starts near the first of the sorted keys.
      for (const [name, child] of Object.entries(sortKeys(value))) {
        if (!shape.fields.has(name) && shape.item === null)
          return [...errors, `${path}.${name}: field not declared in schema`];
        errors.push(...validateShape(getFieldShape(shape, name), child, `${path}.${name}`));
      }
      return errors;
    }
  }
}

function validateListItems(shape: Shape, items: readonly unknown[], path: string): string[] {
  const errors: string[] = [];
  const seen = new Set<string>();
  for (const [i, item] of items.entries()) {
    const keyProblem = shape.isAtomic ? '' : checkListKey(shape, item);
    if (keyProblem !== '')
      return [...errors, `${path}: element ${i}: associative list ${keyProblem}`];
    const itemPath = shape.isAtomic ? `[${i}]` : formatStep(getItemStep(shape, item));
    if (seen.has(itemPath)) errors.push(`${path}: duplicate entries for key ${itemPath}`);
    seen.add(itemPath);
    errors.push(...validateShape(shape.item ?? ANY_SHAPE, item, path + itemPath));
  }
  return errors;
}

function checkListKey(shape: Shape, item: unknown): string {
  if (shape.keys.length === 0) {
    if (item === null) return "without keys has an element that's an explicit null";
    return isJsonObject(item) ? "without keys has an element that's a map type" : '';
  }
  if (item === null) return 'with keys may not have a null element';
  if (!isJsonObject(item)) return 'with keys may not have non-map elements';
  const names = shape.keys.map(([name]) => `"${name}"`).join(' ');
  return getItemStep(shape, item) === 'k:{}'
    ? `with keys has an element that omits all key fields [${names}] (and doesn't have default values for any key fields)`
    : '';
}

/** Matches Go's `%T`. */
function formatGoType(value: unknown): string {
  if (typeof value !== 'object') return typeof value === 'boolean' ? 'bool' : typeof value;
  return `${Array.isArray(value) ? '[]' : 'map[string]'}interface {}`;
}
