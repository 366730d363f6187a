/** Writes a recording: the first stop's picture whole, and each later one as its changes. */

import { groups } from 'd3-array';
import type { Thing } from './readThings';

export interface Stop {
  readonly title: string;
  readonly sentences: readonly string[];
  /** Absent if the stop has no picture of its own. */
  readonly things?: readonly Thing[];
  readonly remarks?: readonly string[];
}

export function formatStops(title: string, stops: readonly Stop[]): string {
  const lines = [`# ${title}`];
  let previous: readonly Thing[] | null = null;
  for (const { title, sentences, things, remarks = [] } of stops) {
    lines.push('', `## ${title}`, ...sentences);
    if (things === undefined) continue;
    const picture = previous ? formatChanges(previous, things, '') : formatAll(things, ' ', '');
    if (picture.length + remarks.length > 0) lines.push('----', ...picture, ...remarks);
    previous = things;
  }
  return `${lines.map((line) => line.replaceAll('\u00a0', ' ').trimEnd()).join('\n')}\n`;
}

function formatAll(things: readonly Thing[], sign: string, indent: string): string[] {
  return countRepeats(things.map((thing) => formatThing(thing, sign, indent)));
}

function formatThing({ line, children }: Thing, sign: string, indent: string): string[] {
  return [`${sign} ${indent}${line}`, ...formatAll(children, sign, `${indent}  `)];
}

function formatChanges(
  before: readonly Thing[],
  after: readonly Thing[],
  indent: string,
): string[] {
  const earlier = pairThings(before, after);
  const kept = new Set(earlier.values());
  /** A name is enough, unless it could mean another thing. */
  const identify = ({ name, line }: Thing) =>
    before.some((other) => other.name === name && other.line !== line) ? line : name;
  const removed = before
    .filter((thing) => !kept.has(thing))
    .map((thing) => [`- ${indent}${identify(thing)}`]);
  const others = after.map((thing) => {
    const old = earlier.get(thing);
    if (old === undefined) return formatThing(thing, '+', indent);
    const inner = formatChanges(old.children, thing.children, `${indent}  `);
    if (old.line !== thing.line) return [`~ ${indent}${formatChangedLine(old, thing)}`, ...inner];
    return inner.length === 0 ? [] : [`  ${indent}${identify(old)}`, ...inner];
  });
  return countRepeats([...removed, ...others]);
}

/** Repeats what a screen reader says only if that has changed, or is all that names the thing. */
function formatChangedLine(old: Thing, { line, spoken, labels }: Thing): string {
  if (spoken !== old.spoken) return spoken === '' ? `${line} —` : line;
  return labels.length === 0 ? line : line.slice(0, line.length - spoken.length);
}

/** Finds each thing's earlier self: one with the same line, or else with the same name. */
function pairThings(before: readonly Thing[], after: readonly Thing[]): Map<Thing, Thing> {
  const pairs = new Map<Thing, Thing>();
  const unpaired = new Set(before);
  const hasSameLine = (a: Thing, b: Thing) => a.line === b.line;
  const hasSameName = (a: Thing, b: Thing) =>
    a.name === b.name && before.every(({ name, line }) => name !== a.name || line === a.line);
  const areBothPictures = (a: Thing, b: Thing) => a.name === 'picture' && b.name === 'picture';
  for (const isSame of [hasSameLine, hasSameName, areBothPictures])
    for (const thing of after.filter((other) => !pairs.has(other))) {
      const old = [...unpaired].find((other) => isSame(other, thing));
      if (old === undefined) continue;
      pairs.set(thing, old);
      unpaired.delete(old);
    }
  return pairs;
}

function countRepeats(blocks: readonly string[][]): string[] {
  return groups(blocks, (lines) => lines.join('\n')).flatMap(([, same]) =>
    (same[0] ?? []).map((line, i) =>
      i === 0 && same.length > 1 ? `${line} ×${same.length}` : line,
    ),
  );
}
