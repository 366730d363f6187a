/** Names and edits the fields that a transformer changes (kustomize api/filters/fieldspec). */

import { type Fields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import type { Entry } from './entries';
import { getId, type Resource, type ResourceId, revise } from './resources';

/** A group, version or kind that is missing or empty matches any. */
export interface Gvk {
  readonly group?: string;
  readonly version?: string;
  readonly kind?: string;
}

export interface FieldSpec extends Gvk {
  /** It passes through every item of a list. A name that ends in `[]` is never created. */
  readonly path: string;
  readonly create?: boolean;
}

export function matchesGvk({ group, version, kind }: Gvk, id: ResourceId): boolean {
  return (
    (!kind || kind === id.kind) &&
    (!group || group === id.group) &&
    (!version || version === id.version)
  );
}

/** Splits at each separator that has no backslash before it. */
export function splitPath(path: string, separator: '/' | '.'): string[] {
  return path
    .split(new RegExp(String.raw`(?<!\\)[${separator}]`))
    .filter((name, i) => i > 0 || name !== '')
    .map((name) => name.replaceAll(`\\${separator}`, separator));
}

export function editFields(
  resource: Resource,
  specs: readonly FieldSpec[],
  cause: Entry,
  edit: (value: unknown) => unknown,
): void {
  const id = getId(resource.manifest);
  let manifest: unknown = resource.manifest;
  for (const spec of specs)
    if (matchesGvk(spec, id))
      manifest = editPath(manifest, splitPath(spec.path, '/'), spec.create === true, edit);
  revise(resource, manifest as Fields, cause);
}

/** Returns `holder` itself if nothing changes. */
function editPath(
  holder: unknown,
  path: readonly string[],
  create: boolean,
  edit: (value: unknown) => unknown,
): unknown {
  const [first, ...rest] = path;
  if (first === undefined) return edit(holder);
  if (Array.isArray(holder)) return mapItems(holder, (item) => editPath(item, path, create, edit));
  if (!isJsonObject(holder)) return holder;
  const name = first.replace(/\[\]$/, '');
  const before = getOwn(holder, name);
  if (before == null && (!create || name !== first)) return holder;
  const after = editPath(before ?? {}, rest, create, edit);
  return after === before ? holder : { ...holder, [name]: after };
}

/** Returns `list` itself if no item changes. */
export function mapItems(
  list: readonly unknown[],
  map: (item: unknown) => unknown,
): readonly unknown[] {
  const mapped = list.map(map);
  return mapped.every((item, i) => item === list[i]) ? list : mapped;
}
