/**
 * Building blocks for `describe` output: tab-separated lines, and the sections that most kinds
 * share.
 */

import { NONE_CELL } from '../../../../control-plane/apiserver/kinds/columns';
import { buildApiPath, type Resource } from '../../../../kube/api/api';
import { formatCivilDate, parseTime } from '../../../../kube/api/time';
import type {
  Condition,
  KubeList,
  KubeObject,
  Labels,
  ObjectMeta,
} from '../../../../kube/api/types';
import { createRequestError } from '../../errors';
import { requestApi } from '../../taskSteps';
import type { RequestResult } from '../../types';
import { formatAgeSince } from '../objectPrinters';
import { fatal, type Program, type Shell } from '../program';

/** Arbitrarily nested lines; `false` and `undefined` are skipped. */
export type Lines = string | false | undefined | readonly Lines[];

/**
 * Describes one object, without its events. A describer that makes further requests is a generator.
 */
export type Describer = (object: never, shell: Shell) => readonly Lines[] | Program<Lines>;

export const UNSET = '<unset>';

function flattenLines(lines: Lines): string[] {
  return typeof lines === 'string' ? [lines] : (lines || []).flatMap(flattenLines);
}

/**
 * Aligns like Go's tabwriter: a column is as wide as its widest cell within a run of consecutive
 * lines that have that column.
 */
export function renderLines(lines: Lines): string {
  const rows = flattenLines(lines)
    .flatMap((line) => line.split('\n'))
    .map((line) => line.split('\t'));
  // Consecutive lines share one width record per column.
  let previousColumns: { width: number }[] = [];
  const measured = rows.map((cells) => {
    previousColumns = cells.slice(0, -1).map((cell, i) => {
      const column = previousColumns[i] ?? { width: 0 };
      column.width = Math.max(column.width, [...cell].length + 2);
      return column;
    });
    return { cells, columns: previousColumns };
  });
  const padCell = (cell: string, width = 0) =>
    cell + ' '.repeat(Math.max(0, width - [...cell].length));
  return measured
    .map(({ cells, columns }) => cells.map((cell, i) => padCell(cell, columns[i]?.width)).join(''))
    .map((line) => `${line}\n`)
    .join('');
}

type FieldValue = string | number | boolean | null | undefined;

export function field(title: string, value: FieldValue): string {
  return `${title}:\t${value ?? ''}`;
}

/** Omits the field if the value is empty. Zero and false are printed. */
export function optionalField(title: string, value: FieldValue): Lines {
  return (value ?? '') !== '' && field(title, value);
}

export function indentLines(lines: Lines, prefix = '  '): string[] {
  return flattenLines(lines).map((line) => prefix + line);
}

export function section(title: string, ...lines: readonly Lines[]): Lines {
  return [`${title}:`, indentLines(lines)];
}

/** Without lines, omits the section or prints the title followed by `empty`. */
export function sectionIfAny(title: string, lines: Lines, empty?: string): Lines {
  if (flattenLines(lines).length > 0) return section(title, lines);
  return empty !== undefined && `${title}:${empty}`;
}

/** Prints the first value after the title and the others below it. */
export function multilineField(title: string, values: readonly string[]): Lines {
  const [first = NONE_CELL, ...rest] = values;
  return [field(title, first), rest.map((value) => `\t${value}`)];
}

/** `header` is tab-separated and gets underlined. */
export function table(header: string, rows: readonly (readonly FieldValue[])[]): Lines {
  return [header, header.replace(/[^\t]/g, '-'), rows.map((row) => row.join('\t'))];
}

export function sortByKey<T>(items: readonly T[], key: (item: T) => string): T[] {
  return items.toSorted((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
}

export function getSortedMapEntries<T>(
  map: Readonly<Record<string, T>> | null | undefined,
): [string, T][] {
  return sortByKey(Object.entries(map ?? {}), ([key]) => key);
}

export function describeMap(map: Labels | undefined): Lines {
  return getSortedMapEntries(map).map(([key, value]) => field(key, value));
}

export function formatPairs(map: Labels | undefined): string[] {
  return getSortedMapEntries(map).map(([key, value]) => `${key}=${value}`);
}

export function formatGoList(items: readonly string[] | null | undefined): string {
  return `[${(items ?? []).join(' ')}]`;
}

export function formatBool(value: boolean | undefined): string {
  if (value === undefined) return UNSET;
  return value ? 'True' : 'False';
}

export function formatOptionalSeconds(seconds: number | undefined): string | undefined {
  return seconds === undefined ? undefined : `${seconds}s`;
}

export const MAX_ANNOTATION_CHARS = 140;

export function truncate(text: string, maxLength: number): string {
  return text.length > maxLength ? `${text.slice(0, maxLength)}...` : text;
}

export function describeAnnotations(annotations: Labels | undefined): Lines {
  const lines = getSortedMapEntries(annotations).flatMap(([key, rawValue]) => {
    if (key === 'kubectl.kubernetes.io/last-applied-configuration') return [];
    const value = rawValue.replace(/\n$/, '');
    const line = `${key}: ${value}`;
    if (line.length <= MAX_ANNOTATION_CHARS && !value.includes('\n')) return [line];
    const parts = value.split('\n').map((part) => truncate(part, MAX_ANNOTATION_CHARS - 2));
    return [`${key}:`, ...indentLines(parts)];
  });
  return multilineField('Annotations', lines);
}

export function describeLabelsAndAnnotations({
  labels,
  annotations,
}: Partial<ObjectMeta> = {}): Lines {
  return [multilineField('Labels', formatPairs(labels)), describeAnnotations(annotations)];
}

export function describeName({ name, namespace }: ObjectMeta): Lines {
  return [field('Name', name), optionalField('Namespace', namespace)];
}

export function describeCreationTime({ creationTimestamp }: ObjectMeta): Lines {
  return field('CreationTimestamp', formatTimestamp(creationTimestamp));
}

export function getControllerRef({ ownerReferences }: ObjectMeta) {
  return ownerReferences?.find(({ controller }) => controller);
}

export function describeController(metadata: ObjectMeta): Lines {
  const owner = getControllerRef(metadata);
  return optionalField('Controlled By', owner && `${owner.kind}/${owner.name}`);
}

const WEEKDAYS = 'Thu Fri Sat Sun Mon Tue Wed'.split(' ');
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/**
 * Formats as `Thu, 17 Dec 2026 18:52:05 +0000`; the console is in UTC. A missing time prints as
 * Go's zero time.
 */
export function formatTimestamp(time: string | null | undefined): string {
  const seconds = Math.floor(parseTime(time ?? '') / 1_000_000);
  if (Number.isNaN(seconds)) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  const days = Math.floor(seconds / 86_400);
  const [year, month, day] = formatCivilDate(days).split('-');
  const clock = [3600, 60, 1]
    .map((unit) => String(Math.floor((seconds - days * 86_400) / unit) % 60).padStart(2, '0'))
    .join(':');
  return `${WEEKDAYS.at(days % 7)}, ${day} ${MONTHS[Number(month) - 1]} ${year} ${clock} +0000`;
}

export function describePhase(shell: Shell, { deletionTimestamp }: ObjectMeta, phase = ''): Lines {
  const terminating =
    deletionTimestamp && `Terminating (lasts ${formatAgeSince(shell, deletionTimestamp)})`;
  return field('Status', terminating || phase);
}

/**
 * Describes node and claim conditions, which have a last-probed time. All cells but the last end in
 * a space.
 */
export function describeProbedConditions(
  probeTimeField: 'lastHeartbeatTime' | 'lastProbeTime',
  conditions: readonly (Condition & Partial<Record<typeof probeTimeField, string>>)[] = [],
): Lines {
  const rows = conditions.map((condition) => [
    ...[
      condition.type,
      condition.status,
      formatTimestamp(condition[probeTimeField]),
      formatTimestamp(condition.lastTransitionTime),
      condition.reason,
    ].map((cell = '') => `${cell} `),
    condition.message,
  ]);
  const header = `Type\tStatus\tL${probeTimeField.slice(1)}\tLastTransitionTime\tReason\tMessage`;
  return rows.length > 0 && section('Conditions', table(header, rows));
}

/**
 * Makes a follow-up GET. Its warnings repeat those of the first request, so kubectl does not print
 * them.
 */
export function* fetchRelated(path: string): Program<RequestResult> {
  return yield* requestApi({ method: 'GET', path });
}

export function listRelated(
  resource: Resource,
  namespace: string | undefined,
  selector: { readonly labelSelector?: string; readonly fieldSelector?: string } = {},
): Program<RequestResult> {
  const query = Object.entries(selector).map(([key, text]) => `${key}=${encodeURIComponent(text)}`);
  return fetchRelated([buildApiPath(resource, { namespace }), ...query].join('?'));
}

/** Returns no items if the list request failed. */
export function getListItems<O extends KubeObject>({ error, body }: RequestResult): readonly O[] {
  return error === '' ? (body as KubeList<O>).items : [];
}

/** Ends the command if a required request failed. */
export function requireSuccess(response: RequestResult): RequestResult {
  return response.error === '' ? response : fatal(createRequestError(response));
}

export function coreResource(resource: string): Resource {
  return { apiVersion: 'v1', resource };
}
