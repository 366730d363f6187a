import { pathOf, type Resource } from '../../../../kube/api';
import { ageOf, dateOf, parseTime } from '../../../../kube/time';
import type { Condition, KubeList, KubeObject, Labels, ObjectMeta } from '../../../../kube/types';
import { NONE } from '../../../apiserver/kinds/columns';
import { refusedWith } from '../../sim/complaints';
import type { Heard } from '../../types';
import { fatal, type Program, type Shell } from '../program';

/** What descriptions are made of: lines with tabs in them, and the pieces that most kinds share. */

/** Nested as it comes; `false` and `undefined` are no line. */
export type Lines = string | false | undefined | readonly Lines[];

/** All about one object but its events. One that asks the server for more is a program. */
export type Describer = (object: never, shell: Shell) => readonly Lines[] | Program<Lines>;

export const UNSET = '<unset>';

function flat(lines: Lines): string[] {
  return typeof lines === 'string' ? [lines] : (lines || []).flatMap(flat);
}

/** As Go's tabwriter sets it: a column is as wide as its widest cell in an unbroken run of lines that have one there. */
export function laidOut(lines: Lines): string {
  const rows = flat(lines)
    .flatMap((line) => line.split('\n'))
    .map((line) => line.split('\t'));
  // Neighbours share the record of a column for as long as its run lasts.
  let above: { width: number }[] = [];
  const measured = rows.map((cells) => {
    above = cells.slice(0, -1).map((cell, i) => {
      const column = above[i] ?? { width: 0 };
      column.width = Math.max(column.width, [...cell].length + 2);
      return column;
    });
    return { cells, columns: above };
  });
  const padded = (cell: string, width = 0) =>
    cell + ' '.repeat(Math.max(0, width - [...cell].length));
  return measured
    .map(({ cells, columns }) => cells.map((cell, i) => padded(cell, columns[i]?.width)).join(''))
    .map((line) => `${line}\n`)
    .join('');
}

type Value = string | number | boolean | null | undefined;

export function field(title: string, value: Value): string {
  return `${title}:\t${value ?? ''}`;
}

/** Only where there is something to say; zero and false are something. */
export function ifSet(title: string, value: Value): Lines {
  return (value ?? '') !== '' && field(title, value);
}

export function indented(lines: Lines, by = '  '): string[] {
  return flat(lines).map((line) => by + line);
}

export function section(title: string, ...lines: readonly Lines[]): Lines {
  return [`${title}:`, indented(lines)];
}

/** Without lines there is no title either, or else `empty` behind it. */
export function sectionIfAny(title: string, lines: Lines, empty?: string): Lines {
  if (flat(lines).length > 0) return section(title, lines);
  return empty !== undefined && `${title}:${empty}`;
}

/** The first behind the title, the others below it. */
export function stacked(title: string, values: readonly string[]): Lines {
  const [first = NONE, ...more] = values;
  return [field(title, first), more.map((value) => `\t${value}`)];
}

/** `heads` has tabs between them, and is underlined. */
export function table(heads: string, rows: readonly (readonly Value[])[]): Lines {
  return [heads, heads.replace(/[^\t]/g, '-'), rows.map((row) => row.join('\t'))];
}

export function sortedBy<T>(all: readonly T[], key: (one: T) => string): T[] {
  return all.toSorted((a, b) => Number(key(a) > key(b)) - Number(key(a) < key(b)));
}

export function entriesOf<T>(map: Readonly<Record<string, T>> | null | undefined): [string, T][] {
  return sortedBy(Object.entries(map ?? {}), ([key]) => key);
}

export function fieldsOf(map: Labels | undefined): Lines {
  return entriesOf(map).map(([key, value]) => field(key, value));
}

export function pairsOf(map: Labels | undefined): string[] {
  return entriesOf(map).map(([key, value]) => `${key}=${value}`);
}

/** A list as Go prints one. */
export function bracketed(all: readonly string[] | null | undefined): string {
  return `[${(all ?? []).join(' ')}]`;
}

export function capitalized(value: boolean | undefined): string {
  if (value === undefined) return UNSET;
  return value ? 'True' : 'False';
}

export function inSeconds(seconds: number | undefined): string | undefined {
  return seconds === undefined ? undefined : `${seconds}s`;
}

export const LONGEST_ANNOTATION = 140;

export function shortened(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most)}...` : text;
}

export function annotationLines(annotations: Labels | undefined): Lines {
  const lines = entriesOf(annotations).flatMap(([key, whole]) => {
    if (key === 'kubectl.kubernetes.io/last-applied-configuration') return [];
    const value = whole.replace(/\n$/, '');
    const line = `${key}: ${value}`;
    if (line.length <= LONGEST_ANNOTATION && !value.includes('\n')) return [line];
    const parts = value.split('\n').map((part) => shortened(part, LONGEST_ANNOTATION - 2));
    return [`${key}:`, ...indented(parts)];
  });
  return stacked('Annotations', lines);
}

export function labelled({ labels, annotations }: Partial<ObjectMeta> = {}): Lines {
  return [stacked('Labels', pairsOf(labels)), annotationLines(annotations)];
}

export function named({ name, namespace }: ObjectMeta): Lines {
  return [field('Name', name), ifSet('Namespace', namespace)];
}

export function createdAt({ creationTimestamp }: ObjectMeta): Lines {
  return field('CreationTimestamp', dated(creationTimestamp));
}

export function controllerOf({ ownerReferences }: ObjectMeta) {
  return ownerReferences?.find(({ controller }) => controller);
}

export function controlledBy(metadata: ObjectMeta): Lines {
  const owner = controllerOf(metadata);
  return ifSet('Controlled By', owner && `${owner.kind}/${owner.name}`);
}

const WEEKDAYS = 'Thu Fri Sat Sun Mon Tue Wed'.split(' ');
const MONTHS = 'Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec'.split(' ');

/** `Thu, 17 Dec 2026 18:52:05 +0000`: the console's machine lives in UTC. Without a time, Go's zero. */
export function dated(time: string | null | undefined): string {
  const seconds = Math.floor(parseTime(time ?? '') / 1_000_000);
  if (Number.isNaN(seconds)) return 'Mon, 01 Jan 0001 00:00:00 +0000';
  const days = Math.floor(seconds / 86_400);
  const [year, month, day] = dateOf(days).split('-');
  const clock = [3600, 60, 1]
    .map((unit) => String(Math.floor((seconds - days * 86_400) / unit) % 60).padStart(2, '0'))
    .join(':');
  return `${WEEKDAYS.at(days % 7)}, ${day} ${MONTHS[Number(month) - 1]} ${year} ${clock} +0000`;
}

export function since(shell: Shell, time: string | null | undefined): string {
  return time ? ageOf(shell.now() * 1_000 - parseTime(time)) : '<unknown>';
}

export function phaseLine(shell: Shell, { deletionTimestamp }: ObjectMeta, phase = ''): Lines {
  const ending = deletionTimestamp && `Terminating (lasts ${since(shell, deletionTimestamp)})`;
  return field('Status', ending || phase);
}

/** Of nodes and claims, which say when they were last looked at. All cells but the last end in a space. */
export function probedConditions(
  looked: 'lastHeartbeatTime' | 'lastProbeTime',
  conditions: readonly (Condition & Partial<Record<typeof looked, string>>)[] = [],
): Lines {
  const rows = conditions.map((one) => [
    ...[one.type, one.status, dated(one[looked]), dated(one.lastTransitionTime), one.reason].map(
      (cell = '') => `${cell} `,
    ),
    one.message,
  ]);
  const heads = `Type\tStatus\tL${looked.slice(1)}\tLastTransitionTime\tReason\tMessage`;
  return rows.length > 0 && section('Conditions', table(heads, rows));
}

/** A further look. Its warnings are those of the first one, which kubectl does not repeat. */
export function* lookUp(path: string): Program<Heard> {
  return yield { kind: 'answer', ask: { method: 'GET', path } };
}

export function lookUpAll(
  resource: Resource,
  namespace: string | undefined,
  selector: { readonly labelSelector?: string; readonly fieldSelector?: string } = {},
): Program<Heard> {
  const query = Object.entries(selector).map(([key, text]) => `${key}=${encodeURIComponent(text)}`);
  return lookUp([pathOf(resource, { namespace }), ...query].join('?'));
}

/** None where the list was refused. */
export function itemsIn<O extends KubeObject>({ error, body }: Heard): readonly O[] {
  return error === '' ? (body as KubeList<O>).items : [];
}

/** For what a description cannot do without. */
export function needed(heard: Heard): Heard {
  return heard.error === '' ? heard : fatal(refusedWith(heard));
}

export function core(resource: string): Resource {
  return { apiVersion: 'v1', resource };
}
