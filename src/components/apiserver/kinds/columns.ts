import type { KubeObject, LabelSelector, Labels, PodTemplate } from '../../../kube/types';

/**
 * Columns of the tables that the server prints and kubectl only lines up (pkg/printers/internalversion/printers.go). A
 * cell is a pure function of the object and of how long ago things were.
 */
export interface Column {
  /** The header is this in capitals. */
  readonly name: string;
  /** Only `-o wide` shows it. */
  readonly isWide?: true;
  /** Absent = text. */
  readonly type?: 'integer' | 'number' | 'boolean' | 'date';
  readonly cell: (object: KubeObject, since: Since) => string | number | boolean | null;
}

/** An age such as `5m3s`; without a time `<unknown>`. */
export type Since = (time: string | null | undefined) => string;

/** A column of one kind, whose objects alone it gets. */
export function column<O extends KubeObject>(
  name: string,
  cell: (object: O, since: Since) => ReturnType<Column['cell']>,
): Column {
  return { name, cell: cell as Column['cell'] };
}

/** A column that only `-o wide` shows. */
export function wide<O extends KubeObject>(
  name: string,
  cell: (object: O, since: Since) => string | number,
): Column {
  return { ...column(name, cell), isWide: true };
}

/** A column of numbers, of which Go leaves out zero. */
export function counted<O extends KubeObject>(
  name: string,
  cell: (object: O) => number | undefined,
): Column {
  return { ...column<O>(name, (object) => cell(object) ?? 0), type: 'integer' };
}

/** `a,b,c + 2 more...`. */
export function firstOf(all: readonly string[], most = 3, between = ','): string {
  const shown = all.slice(0, most).join(between);
  return all.length > most ? `${shown} + ${all.length - most} more...` : shown;
}

export const NAME = column('Name', ({ metadata }) => metadata.name);
export const AGE = column('Age', ({ metadata }, since) => since(metadata.creationTimestamp));
/** What stands beside the name of a kind that has no printer of its own. */
export const CREATED_AT: Column = {
  ...column('Created At', ({ metadata }) => metadata.creationTimestamp ?? ''),
  type: 'date',
};

export const NONE = '<none>';

/** What a workload's pods are made of. */
export const TEMPLATE = [
  wide<Workload>('Containers', ({ spec }) => listed(spec.template.spec.containers, 'name')),
  wide<Workload>('Images', ({ spec }) => listed(spec.template.spec.containers, 'image')),
  wide<Workload>('Selector', ({ spec }) => selectorText(spec.selector)),
] as const;
type Workload = KubeObject & {
  readonly spec: { readonly template: PodTemplate; readonly selector: LabelSelector };
};

function listed(
  containers: readonly { readonly name: string; readonly image?: string }[],
  field: 'name' | 'image',
): string {
  return containers.map((one) => one[field] ?? '').join(',');
}

/** `app=web,tier in (a,b)`, as meta/v1 FormatLabelSelector writes it: sorted by key. */
export function selectorText({ matchLabels, matchExpressions = [] }: LabelSelector = {}): string {
  const parts = [
    ...Object.entries(matchLabels ?? {}).map(([key, value]) => ({ key, text: `${key}=${value}` })),
    ...matchExpressions.map(({ key, operator, values = [] }) => {
      if (operator === 'Exists') return { key, text: key };
      if (operator === 'DoesNotExist') return { key, text: `!${key}` };
      const many = [...values].sort().join(',');
      return { key, text: `${key} ${operator === 'In' ? 'in' : 'notin'} (${many})` };
    }),
  ].sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0));
  return parts.length === 0 ? NONE : parts.map(({ text }) => text).join(',');
}

/** `app=web,tier=front`, sorted by key. */
export function labelsText(labels: Labels | undefined): string {
  return selectorText({ matchLabels: labels ?? {} });
}
