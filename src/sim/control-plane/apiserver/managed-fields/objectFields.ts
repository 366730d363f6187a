/** Lists an object's fields in the order of its YAML, each with its path and its field managers. */

import { asFields, canonicalJson, isJsonObject } from '../../../base/kernel/json';
import { compareYamlKeys } from '../../../base/text/yamlWriter';
import type { KubeObject, ManagedFieldsEntry } from '../../../kube/api/types';
import { type FieldPaths, formatStep, isEmpty, isMember } from './fieldSets';
import { ANY_SHAPE, getFieldShape, getItemStep, type Shape } from './shapes';

export interface ObjectField {
  /**
   * The field's path, such as `.spec.containers[name="web"].image`. It stays the same when the
   * object is updated.
   */
  readonly path: string;
  /** Null for an item of a list. */
  readonly name: string | null;
  readonly value: unknown;
  /** Whether the value has children, which follow this field in the returned list. */
  readonly isParent: boolean;
  /** The nesting depth, which is 0 for a top-level field. */
  readonly depth: number;
  readonly managers: readonly ManagedFieldsEntry[];
}

/** A field manager, and the part of its field set that lies at and below the current path. */
type Ownership = readonly [manager: ManagedFieldsEntry, paths: FieldPaths];

interface Child extends Pick<ObjectField, 'name' | 'value'> {
  /** The child's key in `managedFields`, such as `f:image`. */
  readonly step: string;
  /** The text that the child appends to its parent's path, such as `.image`. */
  readonly label: string;
  readonly shape: Shape;
}

/** Returns all fields, depth first. As in kubectl's output, `managedFields` is omitted. */
export function listObjectFields(object: Partial<KubeObject>, rootShape: Shape): ObjectField[] {
  const { managedFields = [], ...metadata } = object.metadata ?? {};
  const fields: ObjectField[] = [];
  function addChildren(
    parent: Pick<ObjectField, 'path' | 'value' | 'depth'>,
    shape: Shape,
    ownerships: readonly Ownership[],
    isInAtomic = false,
  ): void {
    for (const { name, value, step, label, shape: childShape } of listChildren(
      parent.value,
      shape,
    )) {
      // The manager of an atomic value owns all that is inside it.
      const childOwnerships = isInAtomic
        ? ownerships
        : ownerships.map(([manager, paths]): Ownership => [manager, paths?.[step]]);
      const field = {
        path: parent.path + label,
        name,
        value,
        isParent: typeof value === 'object' && value !== null && !isEmpty(value),
        depth: parent.depth + 1,
        managers: childOwnerships.flatMap(([manager, paths]) => (isMember(paths) ? manager : [])),
      };
      fields.push(field);
      const isAtomic = childShape.isAtomic || (Array.isArray(value) && childShape.form !== 'list');
      if (field.isParent) addChildren(field, childShape, childOwnerships, isInAtomic || isAtomic);
    }
  }
  // The root is not listed, so its children have the depth 0.
  const root = { path: '', value: { ...object, metadata }, depth: -1 };
  const ownerships = managedFields.map((entry): Ownership => [entry, entry.fieldsV1]);
  addChildren(root, rootShape, ownerships);
  return fields;
}

function listChildren(value: unknown, shape: Shape): Child[] {
  return Array.isArray(value) ? listItems(value, shape) : listFields(value, shape);
}

function listFields(object: unknown, shape: Shape): Child[] {
  return Object.entries(asFields(object))
    .filter(([, value]) => value !== undefined)
    .sort(([a], [b]) => compareYamlKeys(a, b))
    .map(([name, value]) => ({
      name,
      value,
      step: `f:${name}`,
      label: `.${name}`,
      shape: getFieldShape(shape, name),
    }));
}

/** Items that would get the same label are numbered, as in `#2`. */
function listItems(items: readonly unknown[], shape: Shape): Child[] {
  const counts = new Map<string, number>();
  return items.map((item) => {
    const step = getItemStep(shape, item);
    // In a list without keys, an item is labeled by its name if it has one. An index would make an
    // insertion look like a change of all later items.
    const isNamed = shape.keys.length === 0 && isJsonObject(item) && typeof item.name === 'string';
    const label = formatStep(isNamed ? `k:${canonicalJson({ name: item.name })}` : step);
    const count = (counts.get(label) ?? 0) + 1;
    counts.set(label, count);
    const uniqueLabel = count === 1 ? label : `${label}#${count}`;
    return { name: null, value: item, step, label: uniqueLabel, shape: shape.item ?? ANY_SHAPE };
  });
}
