/** Changes to a decoded value that need the type of each struct in it. */

import { canonicalJson, type Fields, isJsonObject } from '../../../base/kernel/json';
import { omitKey } from '../../../base/kernel/update';
import { API_TYPES } from '../../../kube/api/fieldTypes';
import type { Release } from '../../../kube/api/release';
import { TYPE_MARKERS } from '../../../kube/api/strategicMerge';
import type { Labels } from '../../../kube/api/types';
import { isFieldEnabled } from '../kinds/gatedFields';
import { getGoFieldOrder } from './goStructs';

/** Rewrites every struct in a value, inner ones first. `type` is written as in fields.json. */
function mapStructs(
  type: string,
  value: unknown,
  change: (type: string, struct: Fields) => Fields,
): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const [, container, inner = ''] = /^(\[\]|map\[string\])?([^!]*)/.exec(type) ?? [];
  if (Array.isArray(value)) return value.map((item) => mapStructs(inner, item, change));
  const fieldTypes = API_TYPES[inner] as Labels | undefined;
  if (fieldTypes === undefined) return value;
  const mapped = Object.fromEntries(
    Object.entries(value).map(([name, item]) => [
      name,
      mapStructs(container ? inner : (fieldTypes[name] ?? ''), item, change),
    ]),
  );
  return container ? mapped : change(inner, mapped);
}

export function dropGatedFields(type: string, value: unknown, release: Release): unknown {
  return mapStructs(type, value, (struct, fields) => {
    // These two are dropped by the struct that holds them.
    if (struct === 'Volume' || struct === 'Lifecycle') return fields;
    const kept = Object.fromEntries(
      Object.entries(fields).filter(([name]) => isFieldEnabled(release, struct, name)),
    );
    if (struct === 'PodSpec' && !isFieldEnabled(release, 'Volume', 'image'))
      return dropImageVolumes(kept);
    return 'lifecycle' in kept && !isFieldEnabled(release, 'Lifecycle', 'stopSignal')
      ? dropStopSignal(kept)
      : kept;
  });
}

/** A lifecycle that had only a stop signal disappears (pkg/api/pod/util.go). */
function dropStopSignal(container: Fields): Fields {
  const { stopSignal, ...hooks } = container.lifecycle as Fields;
  if (stopSignal === undefined) return container;
  return Object.keys(hooks).length > 0
    ? { ...container, lifecycle: hooks }
    : omitKey(container, 'lifecycle');
}

/** The whole volume is dropped, with its mounts. */
function dropImageVolumes(spec: Fields): Fields {
  const names = ((spec.volumes ?? []) as Fields[]).flatMap(({ name, image }) =>
    image ? [name] : [],
  );
  if (names.length === 0) return spec;
  const dropFrom = (holder: Fields, list: string) => {
    const rest = ((holder[list] ?? []) as Fields[]).filter(({ name }) => !names.includes(name));
    return rest.length > 0 ? { ...holder, [list]: rest } : omitKey(holder, list);
  };
  return mapStructs('PodSpec', dropFrom(spec, 'volumes'), (struct, fields) =>
    struct.endsWith('Container') ? dropFrom(fields, 'volumeMounts') : fields,
  ) as Fields;
}

const ZERO_VALUES: Fields = {
  string: '',
  boolean: false,
  int32: 0,
  int64: 0,
  Time: null,
  MicroTime: null,
};

/** Writes the zero values that Go writes, and omits the others. */
export function withGoZeroValues(type: string, value: unknown): unknown {
  return mapStructs(type, value, (struct, fields) => {
    const { written = [], pointers = [] } = TYPE_MARKERS[struct] ?? {};
    const result = Object.fromEntries(
      Object.entries(fields).filter(
        ([name, item]) => item || written.includes(name) || pointers.includes(name),
      ),
    );
    for (const name of written) {
      const fieldType = (API_TYPES[struct] as Labels)[name]?.replace('!', '') ?? '';
      if (name in result || pointers.includes(name)) continue;
      if (fieldType in ZERO_VALUES) result[name] = ZERO_VALUES[fieldType];
      else if (isJsonObject(API_TYPES[fieldType])) result[name] = withGoZeroValues(fieldType, {});
    }
    return result;
  });
}

/** Returns an object as Go encodes it, with the fields of structs in their order and sorted maps. */
export function toGoEncoding(type: string, object: object): unknown {
  const sorted = JSON.parse(canonicalJson(object));
  if (type === 'CustomResource') return sorted;
  return mapStructs(type, withGoZeroValues(type, sorted), (struct, fields) => {
    const names = new Set([...getGoFieldOrder(struct), ...Object.keys(fields)]);
    return Object.fromEntries(
      [...names].flatMap((name) => (name in fields ? [[name, fields[name]]] : [])),
    );
  });
}
