/** Column definitions and formatting helpers for server-side table output. */

import { hasChange, type Version } from '../../../kube/api/release';
import type { ChangeName } from '../../../kube/api/releaseChanges';
import type { KubeObject, LabelSelector, Labels, PodTemplate } from '../../../kube/api/types';

/**
 * A table column. The server computes the cells and kubectl only aligns them
 * (pkg/printers/internalversion/printers.go). A cell is a pure function of the object and an age
 * formatter.
 */
export interface Column {
  /** The header is this name in upper case. */
  readonly name: string;
  /** Shown only with `-o wide`. */
  readonly isWide?: true;
  /** The rows of a Table have this cell, but its column definitions leave it out. */
  readonly isUndeclared?: true;
  /** Absent = string. */
  readonly type?: 'integer' | 'number' | 'boolean' | 'date';
  /** Only a custom resource's columns have these two. */
  readonly format?: string;
  readonly description?: string;
  /** Only the releases with this change have the column. */
  readonly since?: ChangeName;
  /** Only the releases without this change have the column. */
  readonly until?: ChangeName;
  /** `rows` are all objects of the table. */
  readonly cell: (
    object: KubeObject,
    formatAge: AgeFormatter,
    rows: readonly KubeObject[],
  ) => string | number | boolean | null;
}

export function selectColumns(columns: readonly Column[], release: Version): readonly Column[] {
  return columns.filter(
    ({ since, until }) =>
      (since === undefined || hasChange(release, since)) &&
      (until === undefined || !hasChange(release, until)),
  );
}

/** Formats a timestamp as an age such as `5m3s`, or `<unknown>` if it is missing. */
export type AgeFormatter = (time: string | null | undefined) => string;

/** Defines a column that only receives objects of type `O`. */
export function column<O extends KubeObject>(
  name: string,
  cell: (
    object: O,
    formatAge: AgeFormatter,
    rows: readonly KubeObject[],
  ) => ReturnType<Column['cell']>,
): Column {
  return { name, cell: cell as Column['cell'] };
}

/** Defines a column that only `-o wide` shows. */
export function wideColumn<O extends KubeObject>(
  name: string,
  cell: (object: O, formatAge: AgeFormatter) => string | number | boolean,
): Column {
  return { ...column(name, cell), isWide: true };
}

/** Defines an integer column. A missing value prints as 0, because Go omits zeros. */
export function integerColumn<O extends KubeObject>(
  name: string,
  cell: (object: O) => number | undefined,
): Column {
  return { ...column<O>(name, (object) => cell(object) ?? 0), type: 'integer' };
}

/** Formats a list as `a,b,c + 2 more...`. */
export function joinTruncated(items: readonly string[], max = 3, separator = ','): string {
  const shown = items.slice(0, max).join(separator);
  return items.length > max ? `${shown} + ${items.length - max} more...` : shown;
}

/** The name of a StorageClass or an IngressClass in a table. */
export function markDefault({ metadata }: KubeObject, isDefault: boolean): string {
  return isDefault ? `${metadata.name} (default)` : metadata.name;
}

export const NAME_COLUMN = column('Name', ({ metadata }) => metadata.name);
export const AGE_COLUMN = column('Age', ({ metadata }, formatAge) =>
  formatAge(metadata.creationTimestamp),
);
/** The default column for kinds without their own printer. */
export const CREATED_AT_COLUMN: Column = {
  ...column('Created At', ({ metadata }) => metadata.creationTimestamp ?? ''),
  type: 'date',
};

export const NONE_CELL = '<none>';

/** The containers, images and selector of a workload. */
export const TEMPLATE_COLUMNS = [
  wideColumn<Workload>('Containers', ({ spec }) =>
    joinContainerField(spec.template.spec.containers, 'name'),
  ),
  wideColumn<Workload>('Images', ({ spec }) =>
    joinContainerField(spec.template.spec.containers, 'image'),
  ),
  wideColumn<Workload>('Selector', ({ spec }) => formatLabelSelector(spec.selector)),
] as const;
type Workload = KubeObject & {
  readonly spec: { readonly template: PodTemplate; readonly selector: LabelSelector };
};

function joinContainerField(
  containers: readonly { readonly name: string; readonly image?: string }[],
  field: 'name' | 'image',
): string {
  return containers.map((container) => container[field] ?? '').join(',');
}

/** Formats a selector as `app=web,tier in (a,b)`, sorted by key (meta/v1 FormatLabelSelector). */
export function formatLabelSelector({
  matchLabels,
  matchExpressions = [],
}: LabelSelector = {}): string {
  const parts = [
    ...Object.entries(matchLabels ?? {}).map(([key, value]) => ({ key, text: `${key}=${value}` })),
    ...matchExpressions.map(({ key, operator, values = [] }) => {
      if (operator === 'Exists') return { key, text: key };
      if (operator === 'DoesNotExist') return { key, text: `!${key}` };
      const joinedValues = [...values].sort().join(',');
      return { key, text: `${key} ${operator === 'In' ? 'in' : 'notin'} (${joinedValues})` };
    }),
  ].sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return parts.length === 0 ? NONE_CELL : parts.map(({ text }) => text).join(',');
}

/** Formats labels as `app=web,tier=front`, sorted by key. */
export function formatLabels(labels: Labels | undefined): string {
  return formatLabelSelector({ matchLabels: labels ?? {} });
}
