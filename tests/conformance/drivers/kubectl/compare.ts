/** Compares what kubectl prints here with what it printed against a real cluster (vectors/kubectl/README.md). */

/** Letters and digits of names that are drawn. */
const DRAWN = '[bcdfghjklmnpqrstvwxz2456789]';
const drawn = (pattern: string) => new RegExp(pattern.replaceAll('V', DRAWN), 'g');

/** What differs from run to run, by what it is called instead; in this order. */
const RULES: readonly (readonly [RegExp, string | ((match: string) => string)])[] = [
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?( [+-]\d{4}|Z)/g, 'TIME'],
  [/\w{3}, \d\d \w{3} \d{4} \d\d:\d\d:\d\d [+-]\d{4}/g, 'TIME'],
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID'],
  [/^[EWI]\d{4} [\d:.]+ +\d+ /gm, 'KLOG '],
  [/\w{3} \w{3} +\d+ [\d:]{8} \d{4}/g, 'TIME'],
  // Which patch of kubectl is installed says nothing of the server.
  [/^(Client Version: v\d+\.\d+)\.\d+$/gm, '$1'],
  // `helm list` prints its own clock's nanoseconds without the last zeros: one time in ten the column is narrower.
  [/^(NAME *\tNAMESPACE *\tREVISION\tUPDATED) +/gm, '$1'],
  [/modifiedAt=\d+/g, 'modifiedAt=N'],
  [/\b[0-9a-f]{64}\b/g, 'SHA'],
  [/(resourceVersion"?: |version to be \d+, was )"?\d+"?/g, '$1RV'],
  [/\.[0-9a-f]{16}\b/g, '.EVENT'],
  [/[^\s]*?(LIVE|MERGED)-\d+/g, '$1'],
  [/(was previously negative\))\n@@[\s\S]*/, '$1'],
  // A CronJob's Jobs are called after their minute.
  [drawn('-\\d{8}(-V{5})?\\b'), '-HASH'],
  [drawn('-V{7,10}(-V{5})?\\b'), '-HASH'],
  [drawn('(hash"?[=:] ?"?)V{7,10}\\b'), '$1HASH'],
  [drawn('-V{5}\\b'), '-RANDOM'],
  [/\b10\.(244\.\d+|96\.[1-9]\d*)\.\d+/g, 'ADDR'],
  [/(\d+[sm])+ \(x\d+ over (\d+[sm])+\)/g, 'AGE (xN)'],
  [
    /(?<=^| {2})((\d+m)?\d+s|[2-9]m)( {2,}|$)/gm,
    (match) => 'AGE'.padEnd(match.endsWith(' ') ? match.length : 0),
  ],
];

/**
 * What a script played in the recordings and kubelets do here: images were present, nodes said nothing of themselves,
 * and the machines had other names.
 */
const PLAYED: readonly (readonly [RegExp, string])[] = [
  [/^.*\bPulling image "[^"]*".*\n/gm, ''],
  [
    /Successfully pulled image ("[^"]*")[^\n]*?bytes\./g,
    'Container image $1 already present on machine',
  ],
  [
    /^.*\b(?:Starting|NodeHas\w+|NodeAllocatableEnforced|NodeReady) .*\b(?:kubelet|node\/n?\w+).*\n/gim,
    '',
  ],
  // Drawn from the range of node ports.
  [/:3[0-2]\d{3}\/(?=TCP|UDP)/g, ':PORT/'],
  [/ \d+m$/gm, ' AGE'],
  [/default-scheduler-\w+/g, 'default-scheduler-HOST'],
  [/(Machine ID: +)\w+/g, '$1ID'],
  // There is no ttl-controller here, so a node's annotations are not compared.
  [/^Annotations: +<none>\n(?=CreationTimestamp: .*\nTaints:)/gm, ''],
  [
    /^ *(?:Annotations: +)?(?:node\.alpha\.kubernetes\.io\/ttl|volumes\.kubernetes\.io\/controller-managed-attach-detach): .*\n/gm,
    '',
  ],
];

/** A text without what may differ. Widths count, except where names of any length stand. */
export function plain(text: string): string {
  let told = text;
  for (const [pattern, name] of PLAYED) told = told.replace(pattern, name);
  for (const [pattern, name] of RULES)
    told = typeof name === 'string' ? told.replace(pattern, name) : told.replace(pattern, name);
  return /HASH|RANDOM|ADDR|xN/.test(told) ? told.replace(/ {3,}/g, '  ') : told;
}

/** How a command's lines are compared. */
export type Manner = 'exact' | 'watch' | 'events' | 'rollout' | 'unordered' | 'release';

export function mannerOf(run: string, isWatch: boolean): Manner {
  if (isWatch) return 'watch';
  if (run.includes('rollout status')) return 'rollout';
  if (run.startsWith('helm status')) return 'release';
  if (/ drain | describe limitrange/.test(run)) return 'unordered';
  return /\b(events|describe)\b/.test(run) ? 'events' : 'exact';
}

/** Whether two outputs say the same, as far as one run can say the same as another. */
export function isSame(expected: string, actual: string, manner: Manner): boolean {
  return told(expected, manner) === told(actual, manner);
}

function told(text: string, manner: Manner): string {
  switch (manner) {
    case 'watch':
      return changesOf(text);
    // How often each line comes depends on who is quicker.
    case 'rollout':
      return [...new Set(plain(text).split('\n'))].join('\n');
    // Pods are evicted side by side, and on which of several nodes one stands is drawn. Limits come out of a Go map.
    case 'unordered':
      // kubectl keeps the reasons of a refusal in a map, and its warnings too (drain/filters.go).
      return plain(text)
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
    // helm lists its kinds in the order of a map of Go.
    case 'release':
      return plain(text)
        .split(/^(?===> )|(?<=\n\n)/m)
        .sort()
        .join('');
    case 'events':
      return eventsSorted(plain(text));
    case 'exact':
      return namesSorted(plain(text));
  }
}

/** Neighbours whose names are drawn stand in the order of these. */
function namesSorted(text: string): string {
  const groups: string[][] = [];
  let isOpen = false;
  for (const line of text.split('\n')) {
    const isDrawn = /-HASH/.test(line);
    if (isDrawn && isOpen) groups.at(-1)?.push(line);
    else groups.push([line]);
    isOpen = isDrawn;
  }
  return groups.map((lines) => lines.sort().join('\n')).join('\n');
}

/** What each object went through; lines of different ones may come in another order, and a line may come twice. */
function changesOf(text: string): string {
  const objects = new Map<string, string[]>();
  for (const line of text.split('\n')) {
    const name = line.trimStart().split(/\s+/)[0] ?? '';
    const own = objects.get(name) ?? [];
    // Columns keep the widths of the first table.
    const cells = plain(line).replace(/ {2,}/g, '  ').trimEnd();
    if (own.at(-1) !== cells) own.push(cells);
    objects.set(name, own);
  }
  return [...objects.values()]
    .map((lines) => lines.join('\n'))
    .sort()
    .join('\n');
}

/** Events of one second come in any order: they stand at the end of a description, or are all that there is. */
function eventsSorted(text: string): string {
  const lines = text.split('\n');
  const start = lines.findIndex((line) => /^Events:|^LAST SEEN/.test(line));
  if (start < 0) return text;
  // Their columns are as wide as what nodes and images say here and not there.
  const rest = lines
    .slice(start)
    .map((line) => line.replace(/ {2,}/g, '  ').replace(/-{2,}/g, '--'));
  // Tries of the first second are a set: how many there have been depends on when one looks, until they are combined.
  const isEarly = !text.includes('(combined from similar events)');
  const events = rest.filter(
    (line, i) => !(isEarly && line.includes(' FailedCreate ') && rest.indexOf(line) < i),
  );
  return [...lines.slice(0, start), ...events.sort()].join('\n');
}
