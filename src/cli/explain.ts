import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import {
  type Diagnosis,
  diagnose,
  findPod,
  listPods,
  releaseIn,
  searchFor,
} from '../explain/pending/diagnosis';
import { type Dump, type DumpFile, finished, readDump, releaseOf } from '../explain/pending/dump';
import { textOfBytes } from '../explain/pending/dumpText';
import { readLine } from '../explain/pending/failedLine';
import { meaningOf } from '../explain/pending/knownReasons';
import type { Change } from '../explain/pending/menders';
import {
  answerTexts,
  canEvictionHelp,
  countsReplicas,
  FULL_DUMP,
  printBetween,
  SHORT_DUMP,
  sayChange,
  sayDiagnosis,
  sayEviction,
  sayFirstStep,
  sayLine,
  sayLineNotes,
  sayNotes,
  sayRemedy,
  sayReplicas,
  sayTail,
  sayUnadvised,
  wantsFullDump,
} from '../explain/pending/pendingWords';
import { type Replicas, replicasOf } from '../explain/pending/remedies';
import { keyOf } from '../kube/api';
import { type Release, versionOf } from '../kube/release';
import type { Io } from './io';

const USAGE = `usage: npm run sim -- explain POD --cluster DUMP|- [--cluster MORE] [--release 1.33.5] [--json]
       npm run sim -- explain '0/25 nodes are available: …'|- [--json]

  POD             web, shop/web, or deployment/web for a pod of its template
  --cluster DUMP  what "${SHORT_DUMP}" prints, or JSON, or manifests; - is standard input
  --release 1.N   another release than that of the newest kubelet
  --json          one JSON object on standard output

Exit codes for a pod: 0 it has a node or fits, 1 it waits, 2 invalid input, 3 unknown (the dump lacks something).
For a message: 0 all of it is explained, 2 it is none, 3 a part is unknown or cut off.
`;

const words = answerTexts.en;

/** Says why a pod is Pending. Returns the exit code. */
export function explain(args: readonly string[], io: Io): number {
  let call: ReturnType<typeof readCall>;
  try {
    call = readCall(args, io);
  } catch (error) {
    io.err(`${error instanceof Error ? error.message : String(error)}\n\n${USAGE}`);
    return 2;
  }
  const { subject, files, json } = call;
  if (files.length === 0) return explainLine(subject, json, io);
  const dump = finished(readDump(files));
  for (const { file, line, message, text } of dump.problems)
    io.err(`${file}:${line}: ${message}: ${text}\n`);
  const pod = subject === '' ? [] : findPod(dump, subject);
  if (Array.isArray(pod)) {
    io.err(
      `${subject === '' ? 'name a pod' : `"${subject}" names no single pod`}; ${choices(dump, pod)}\n`,
    );
    return 2;
  }
  const release = call.release ?? releaseIn(dump);
  const found = diagnose(dump, pod, release);
  const replicas = finished(replicasOf(searchFor(dump, pod, release), found));
  io.out(
    `${json ? JSON.stringify(asJson(found, replicas, dump, release)) : asText(found, replicas, release)}\n`,
  );
  return exitCodeOf(found, replicas);
}

function readCall(args: readonly string[], io: Io) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      cluster: { type: 'string', multiple: true, default: [] },
      release: { type: 'string' },
      json: { type: 'boolean', default: false },
    },
  });
  const release = releaseOf(values.release ?? '');
  if (values.release !== undefined && release === null)
    throw new Error(`--release ${values.release}: write a release such as 1.33.5`);
  const read = (name: string): DumpFile => {
    const bytes = name === '-' ? io.bytes?.() : readFileSync(name);
    return { name, text: bytes === undefined ? io.input() : textOfBytes(bytes) };
  };
  const files = values.cluster.map(read);
  const written = positionals.join(' ');
  const subject = written === '-' && files.length === 0 ? read('-').text : written;
  return { subject, files, release, json: values.json };
}

function choices(dump: Dump, near: readonly string[]): string {
  if (near.length > 0) return `did you mean ${some(near)}?`;
  const pods = listPods(dump);
  const waiting = pods.filter(({ isWaiting }) => isWaiting).map(({ key }) => key);
  if (pods.length === 0) return `the dump has no pods: ${SHORT_DUMP}`;
  return waiting.length === 0
    ? `none of ${pods.length} pods waits`
    : `these wait: ${some(waiting)}`;
}

function exitCodeOf(
  { state, isCertain, isUnseen, wanted }: Diagnosis,
  { count, next }: Replicas,
): number {
  if (state === 'noNodes' || state === 'otherScheduler') return 3;
  if (state !== 'fits') return ['placed', 'starting', 'ended', 'deleted'].includes(state) ? 0 : 1;
  if (count < (wanted ?? 0)) return next === null ? 3 : 1;
  return isCertain && !isUnseen ? 0 : 3;
}

/** Names and rows of the text; the JSON has all. */
const SHOWN = 24;

function some(names: readonly string[]): string {
  const rest = names.length - SHOWN;
  return `${names.slice(0, SHOWN).join(', ')}${rest > 0 ? ` and ${rest} more` : ''}`;
}

function paragraphs(...all: readonly (readonly string[] | false | null)[]): string {
  return all.flatMap((lines) => (lines && lines.length > 0 ? lines.join('\n') : [])).join('\n\n');
}

function asText(found: Diagnosis, replicas: Replicas, release: Release): string {
  const { review, message, recorded, remedies, feasible } = found;
  const fragments = review.wording.flatMap((one) =>
    typeof one !== 'string' && one.of === 'filter' ? one : [],
  );
  const step = sayFirstStep(found, 'en');
  const printed = new Set<string>();
  // The ways of a row differ in their nodes alone: each has its own command.
  const told = (ways: readonly (readonly Change[])[]) =>
    (ways[0] ?? [])
      .flatMap((change, i) => {
        const all = ways.slice(0, SHOWN).flatMap((way) => way[i] ?? []);
        const lines = [
          ...new Set(all.map((one) => sayChange(one, 'en')[1])),
          ...change.diff,
          ...new Set(all.flatMap(({ commands }) => commands)),
        ];
        if (printed.has(lines.join())) return `(${sayChange(change, 'en')[0]}: as above)`;
        printed.add(lines.join());
        return lines;
      })
      .map((line) => `      ${line}`);
  const rows = remedies.slice(0, SHOWN).flatMap((row) => {
    const [first] = row;
    if (first === undefined) return [];
    const head = `  ${some(row.map(({ node }) => node))}: ${sayRemedy(first, 'en')}`;
    if (feasible.length > 0) return head;
    const lines = [head, ...told(row.map(({ changes }) => changes))];
    if (first.instead.length === 0) return lines;
    const titleOf = (changes: readonly Change[]) => sayRemedy({ ...first, changes }, 'en');
    const or = titleOf(first.instead);
    return [
      ...lines,
      `    or ${or}`,
      ...told(row.map(({ instead }) => instead).filter((way) => titleOf(way) === or)),
    ];
  });
  const rest = remedies.slice(SHOWN).flat().length;
  const next = replicas.count > 0 ? replicas.next : null;
  return paragraphs(
    [sayDiagnosis(found, replicas, 'en').join(' ')],
    step && [`First, ${step.title}. ${step.about}`, ...step.lines.map((line) => `      ${line}`)],
    message !== '' && [
      `In the words of ${versionOf(release)}:`,
      message,
      ...fragments.map(({ text, nodes }) => `  ${text}: ${some(nodes)}`),
    ],
    feasible.length > 0 && [
      `Feasible${found.state === 'refused' ? ' in what was checked' : ''}: ${some(feasible)}`,
    ],
    recorded && [
      words.differs[recorded.differs],
      ...(recorded.differs === 'no' ? [] : [recorded.message]),
    ],
    rows.length > 0 && [
      step && found.cause ? 'Or get around it, node by node:' : 'Smallest change for each node:',
      ...rows,
      ...(rest > 0 ? [`  ${rest} more need larger changes`] : []),
    ],
    [sayUnadvised(found, 'en')].filter(Boolean),
    countsReplicas(found) && [
      sayReplicas(replicas, 'en'),
      ...(next ? [`${words.next} ${next.message}`] : []),
      ...(next?.remedy ? [words.one(next.remedy.node, sayRemedy(next.remedy, 'en'))] : []),
    ],
    [...sayNotes(found, 'en'), ...(wantsFullDump(found) ? [`${words.fuller} ${FULL_DUMP}`] : [])],
  );
}

function asJson(found: Diagnosis, replicas: Replicas, { problems }: Dump, release: Release) {
  const { key, review, remedies, gaps, ...plain } = found;
  const { preemption, tied, wording, requests } = review;
  // A change may edit hundreds of pods and be the same for hundreds of nodes: it is written once.
  const places = new Map<Change, number>();
  const placeOf = (change: Change) =>
    places.get(change) ?? places.set(change, places.size).size - 1;
  const ranked = remedies.flat().map((one) => ({
    ...one,
    summary: sayRemedy(one, 'en'),
    changes: one.changes.map(placeOf),
    instead: one.instead.map(placeOf),
  }));
  return {
    pod: key,
    summary: sayDiagnosis(found, replicas, 'en').join(' '),
    release: versionOf(release),
    ...plain,
    firstStep: sayFirstStep(found, 'en'),
    requests,
    tied,
    preemption: preemption && { node: preemption.node, victims: preemption.victims.map(keyOf) },
    fragments: wording.filter((one) => typeof one !== 'string'),
    nodes: review.nodes.map(({ labels: _, ...node }) => node),
    remedies: ranked,
    changes: [...places.keys()].map((one) => ({ ...one, text: sayChange(one, 'en').join(': ') })),
    replicas,
    gaps: gaps.map((gap) => ({ gap, text: words.gaps[gap] })),
    problems,
  };
}

function explainLine(text: string, json: boolean, io: Io): number {
  const line = readLine(text);
  if (line === null) {
    io.err(`this is no message of the scheduler; for a pod add --cluster DUMP\n\n${USAGE}`);
    return 2;
  }
  const fragments = line.fragments.map((one) => ({
    ...one,
    ...meaningOf(one, 'en'),
    evictionCanHelp: canEvictionHelp(line, one.id),
  }));
  const tail = line.tail.map((one) => ({ ...one, ...sayTail(one, 'en') }));
  const summary = sayLine(line, 'en').join(' ');
  const notes = [...sayLineNotes(line, 'en'), ...sayEviction(line, 'en')];
  const told = (list: typeof tail) =>
    list.flatMap(({ count, reason, title, advice }) => [
      `  ${count === null ? '' : `${count} `}${reason}`,
      `      ${title}. ${advice}`,
    ]);
  const funnel = line.funnel.map((one) => `  ${printBetween(one)} ${words.hurdles[one.hurdle]}`);
  const said = paragraphs(
    [summary],
    told(fragments),
    tail.length > 0 && ['Preemption:', ...told(tail)],
    funnel.length > 0 && [`How far the ${line.nodes} came:`, ...funnel],
    notes,
  );
  io.out(`${json ? JSON.stringify({ summary, ...line, fragments, tail, notes }) : said}\n`);
  return line.isCut || [...fragments, ...tail].some(({ id }) => id === 'unknown') ? 3 : 0;
}
