/** Compares kubectl's output in the simulation with its recorded output against a real cluster. */

import type { CaseFailure } from '../types';
import type { CommandOutput, RecordedStep, StepOutput } from './recording';

/** The alphabet of generated name suffixes. */
const RANDOM_CHAR = '[bcdfghjklmnpqrstvwxz2456789]';
const randomNamePattern = (pattern: string) =>
  new RegExp(pattern.replaceAll('V', RANDOM_CHAR), 'g');

/** Values that differ between runs, with their placeholders. Applied in this order. */
const VOLATILE_PATTERNS: readonly (readonly [RegExp, string | ((match: string) => string)])[] = [
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( [+-]\d{4}|Z)/g, 'TIME'],
  [/\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, 'TIME'],
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID'],
  [/^[EWI]\d{4} [\d:.]+ +\d+ /gm, 'KLOG '],
  [/\w{3} \w{3} +\d+ [\d:]{8} \d{4}/g, 'TIME'],
  // The patch version of the installed kubectl says nothing about the server.
  [/^(Client Version: v\d+\.\d+)\.\d+$/gm, '$1'],
  // `helm list` prints nanoseconds without trailing zeros, so one time in ten the column is
  // narrower, or one of its rows is padded.
  [/^(NAME *\tNAMESPACE *\tREVISION\tUPDATED) +/gm, '$1'],
  [/(TIME UTC) +\t/g, '$1\t'],
  [/modifiedAt=\d+/g, 'modifiedAt=N'],
  [/\b[0-9a-f]{64}\b/g, 'SHA'],
  [/(resourceVersion"?: |version to be \d+, was )"?\d+"?/g, '$1RV'],
  [/\.[0-9a-f]{16}\b/g, '.EVENT'],
  [/[^\s]*?(LIVE|MERGED)-\d+/g, '$1'],
  [/(was previously negative\))\n@@[\s\S]*/, '$1'],
  // A CronJob's Jobs are named after their scheduled minute.
  [randomNamePattern('-\\d{8}(-V{5})?\\b'), '-HASH'],
  [randomNamePattern('-V{7,10}(-V{5})?\\b'), '-HASH'],
  [randomNamePattern('(hash"?[=:] ?"?)V{7,10}\\b'), '$1HASH'],
  [randomNamePattern('-V{5}\\b'), '-RANDOM'],
  [/\b10\.(244\.\d+|96\.[1-9]\d*)\.\d+/g, 'ADDR'],
  [/(\d+[sm])+ \(x\d+ over (\d+[sm])+\)/g, 'AGE (xN)'],
  [
    /(?<=^| {2})((\d+m)?\d+s|[2-9]m)( {2,}|$)/gm,
    (match) => 'AGE'.padEnd(match.endsWith(' ') ? match.length : 0),
  ],
];

/** Differences between the recorded hosts and the simulated ones. */
const HOST_PATTERNS: readonly (readonly [RegExp, string])[] = [
  // Simulated kubelets, which play a recording with unusual pods, pull images and report on nodes.
  [/^.*\bPulling image "[^"]*".*\n/gm, ''],
  [
    /Successfully pulled image ("[^"]*")[^\n]*?bytes\./g,
    'Container image $1 already present on machine',
  ],
  [
    /^.*\b(?:Starting|NodeHas\w+|NodeAllocatableEnforced|NodeReady) .*\b(?:kubelet|node\/n?\w+).*\n/gim,
    '',
  ],
  // Node ports are allocated at random.
  [/:3[0-2]\d{3}\/(?=TCP|UDP)/g, ':PORT/'],
  [/(?<=^NodePort: +\S+ +)3[0-2]\d{3}/gm, 'PORT'],
  [/ \d+m$/gm, ' AGE'],
  [/default-scheduler-\w+/g, 'default-scheduler-HOST'],
  [/(Machine ID: +)\w+/g, '$1ID'],
  // The Nodes of simulated kubelets have other annotations than those of the script.
  [/^Annotations: +<none>\n(?=CreationTimestamp: .*\nTaints:)/gm, ''],
  [/^ +annotations:\n +node\.alpha\.kubernetes\.io\/ttl: .*\n(?= +creationTimestamp)/gm, ''],
  [
    /^ *(?:Annotations: +)?(?:node\.alpha\.kubernetes\.io\/ttl|volumes\.kubernetes\.io\/controller-managed-attach-detach): .*\n/gm,
    '',
  ],
];

/**
 * Replaces everything that may differ between runs. Column widths are compared, except in tables
 * with variable-length names.
 */
function normalizeOutput(text: string): string {
  let normalized = text;
  for (const [pattern, name] of HOST_PATTERNS) normalized = normalized.replace(pattern, name);
  for (const [pattern, name] of VOLATILE_PATTERNS)
    normalized =
      typeof name === 'string'
        ? normalized.replace(pattern, name)
        : normalized.replace(pattern, name);
  return /HASH|RANDOM|ADDR|xN/.test(normalized) ? normalized.replace(/ {3,}/g, '  ') : normalized;
}

/** How a command's lines are compared. */
type CompareMode = 'exact' | 'watch' | 'events' | 'rollout' | 'unordered' | 'release';

function getCompareMode({ run, exit }: RecordedStep): CompareMode {
  if (run.includes('rollout status')) return 'rollout';
  if (exit === null || / (-w|--watch(-only)?)\b/.test(run)) return 'watch';
  if (run.startsWith('helm status')) return 'release';
  if (/ drain | describe limit/.test(run)) return 'unordered';
  return /\b(events?|ev|describe)\b/.test(run) ? 'events' : 'exact';
}

/** Returns the first difference in a step's output, or in that of its `meanwhile` commands. */
export function compareStepOutput(step: RecordedStep, output: StepOutput): CaseFailure | null {
  return (step.meanwhile ?? []).reduce(
    (failure, other, i) => failure ?? compareOutput(other, output.meanwhile[i]),
    compareOutput(step, output),
  );
}

function compareOutput(step: RecordedStep, output: CommandOutput | undefined): CaseFailure | null {
  for (const name of ['stdout', 'stderr'] as const) {
    const [expected, actual] = [step[name] ?? '', output?.[name] ?? ''];
    if (!isSameOutput(expected, actual, getCompareMode(step)))
      return {
        message: `${name} of ${step.run}`,
        expected: normalizeOutput(expected),
        actual: normalizeOutput(actual),
      };
  }
  return step.exit === output?.exit
    ? null
    : { message: `exit code of ${step.run}`, expected: step.exit, actual: output?.exit };
}

/** Whether two outputs are equal, apart from what varies between runs. */
export function isSameOutput(expected: string, actual: string, mode: CompareMode): boolean {
  const [first, second] = [toComparable(expected, mode), toComparable(actual, mode)];
  return mode === 'rollout' ? isSameProgress(first, second) : first === second;
}

/**
 * `rollout status` prints the states that it happens to see, so the number of its lines varies. Two
 * runs agree if they end alike and one has only lines of the other, in the same order.
 */
function isSameProgress(first: string, second: string): boolean {
  const [shorter = [], longer = []] = [first, second]
    .map((text) => text.trimEnd().split('\n'))
    .sort((a, b) => a.length - b.length);
  const found = longer.reduce((count, line) => count + Number(line === shorter[count]), 0);
  return found === shorter.length && shorter.at(-1) === longer.at(-1);
}

function toComparable(text: string, mode: CompareMode): string {
  switch (mode) {
    case 'watch':
      return groupWatchLines(text);
    case 'rollout':
      return normalizeOutput(text)
        .split('\n')
        .filter((line, i, lines) => line !== lines[i - 1])
        .join('\n');
    // Pods are evicted concurrently, and ties between nodes are broken at random. Limits are
    // printed in Go map order.
    case 'unordered':
      // kubectl keeps refusal reasons and warnings in maps (drain/filters.go), so their order
      // varies.
      return normalizeOutput(text)
        .replace(/(?<=^Warning: ).*/gm, (all) => all.split('; ').sort().join('; '))
        .replace(/(?<=due to error: \[).*(?=\])/g, (all) =>
          all
            .split(/, (?=cannot)/)
            .sort()
            .join(', '),
        )
        .split('\n')
        .sort()
        .join('\n');
    // helm lists its kinds in Go map order.
    case 'release':
      return normalizeOutput(text)
        .split(/^(?===> )|(?<=\n\n)/m)
        .sort()
        .join('');
    case 'events':
      return sortEvents(sortGeneratedNames(normalizeOutput(text)));
    case 'exact':
      return sortGeneratedNames(normalizeOutput(text));
  }
}

/**
 * Sorts adjacent lines with generated names, because their order depends on the random suffixes.
 */
function sortGeneratedNames(text: string): string {
  const groups: string[][] = [];
  let isOpen = false;
  for (const line of text.split('\n')) {
    const isGenerated = /-HASH|-RANDOM/.test(line);
    if (isGenerated && isOpen) groups.at(-1)?.push(line);
    else groups.push([line]);
    isOpen = isGenerated;
  }
  return groups.map((lines) => lines.sort().join('\n')).join('\n');
}

/**
 * Groups watch output by object. Lines of different objects may interleave in any order, and a line
 * may repeat.
 */
function groupWatchLines(text: string): string {
  const objects = new Map<string, string[]>();
  const lines = text.split('\n');
  // The columns EVENT and NAMESPACE come before the name.
  const nameColumn = Math.max(0, lines[0]?.split(/\s+/).indexOf('NAME') ?? 0);
  for (const line of lines) {
    const name = line.trimStart().split(/\s+/)[nameColumn] ?? '';
    const own = objects.get(name) ?? [];
    // Columns keep the widths of the first table.
    const cells = normalizeOutput(line).replace(/ {2,}/g, '  ').trimEnd();
    if (own.at(-1) !== cells) own.push(cells);
    objects.set(name, own);
  }
  return [...objects.values()]
    .map((own) => own.join('\n'))
    .sort()
    .join('\n');
}

/**
 * Sorts events, because those within one second come in any order. They are either the end of a
 * description or the whole output.
 */
function sortEvents(text: string): string {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => /^Events:|^LAST SEEN/.test(line));
  if (start < 0) return text;
  // Column widths depend on node and image events that only the simulation has.
  const rest = lines
    .slice(start)
    .map((line) => line.replace(/ {2,}/g, '  ').replace(/-{2,}/g, '--'));
  // A controller retries a failed creation many times in its first seconds, and then combines the
  // events. How far it has come depends on when the command runs.
  const events = rest
    .map((line) =>
      line.includes(' FailedCreate ')
        ? line.replace(/\(combined from similar events\): | \(xN\)/g, '')
        : line,
    )
    .filter((line, i, all) => !line.includes(' FailedCreate ') || all.indexOf(line) === i);
  return [...lines.slice(0, start), ...events.sort()].join('\n');
}
