/** The `grade` command, which replays the hand-ins of an assignment and writes a table. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { findRevision, type Origin } from '../migrations/findRevision';
import { findAssignment } from '../protocols/assignment/findInText';
import { chooseRows, getName, listReasonsAndNotes } from '../scenario/grading/chooseRows';
import { formatGradeBook, GRADE_BOOKS, reviewGradeBook } from '../scenario/grading/gradeBook';
import { type GradeRow, loadAssignedLabs } from '../scenario/grading/grades';
import { formatGradesCsv, formatGradesJson } from '../scenario/grading/gradeTable';
import { listMissedGoals } from '../scenario/grading/missedGoals';
import { describeDamage } from '../scenario/grading/reasons';
import { acceptSeen } from '../scenario/grading/setAside';
import { readCollection } from '../scenario/grading/submissions';
import { parseScenario } from '../scenario/read/yaml';
import { toStoredRevision } from '../scenario/saved-work/revisions';
import type { Decoder } from '../sim/base/text/decode';
import {
  DEFAULT_TIMEOUT_SECONDS,
  type GradingWorker,
  gradeSubmissions,
} from '../worker/client/gradingPool';
import { createCommand, parseCommandLine, parseIntegerOption, reportErrors } from './commandLine';
import { createEncodingOption, type EncodingValues } from './encodingOption';
import { RefusalError, UsageError } from './errors';
import { countUsableCores } from './find/workerPool';
import { collectFiles, FILE_LIMIT } from './grade/collectFiles';
import { createGradingThread } from './grade/threadWorker';
import { type Io, readTextInput } from './io';
import { LABS_DIR, listBundledIds, listShippedGuides, readStoredRevisions } from './packageFiles';
import { checkWritable } from './paths';
import { createProgress, formatRoughDuration } from './progress';
import { LOCAL_SITE } from './startOptions';

const NAME = 'orrery grade';
const MAX_PRINTED_ROWS = 20;
const MAX_PRINTED_GOALS = 3;

function createGradeCommand() {
  return createCommand(NAME, {
    details: 'To make an assignment, run "orrery --open" and search for "Set an assignment".',
    examples: [
      ['orrery grade week-3.assignment.json hand-ins --out grades.csv', 'Grade a folder'],
      ['orrery grade week-3.assignment.json responses.csv --json', "Grade a form's export"],
      [
        'orrery grade a.json all.zip sheet.csv --out g --gradebook moodle',
        "Fill in Moodle's sheet",
      ],
    ],
    footer:
      'Exit codes: 0 every row was graded, whatever its result; 1 the table is written, but a row has a\nreason to look at; 2 invalid arguments or assignment, or no hand-in was found.',
  })
    .description('Replay the hand-ins of an assignment, and write a table of the goals they meet.')
    .argument('<ASSIGNMENT>', "your own copy of the assignment's file or link")
    .argument(
      '<HAND-INS...>',
      'folders, .zip, .xlsx or CSV files, hand-ins, or - for standard input',
    )
    .option('--out <FILE>', 'write the table to a .csv file and a .json file of this name')
    .option('--gradebook <SITE>', 'with --out, also write points for moodle, canvas or classroom')
    .option('--replace-grades', 'replace the grades that the worksheet or export already has')
    .option(
      '--accept-seen',
      'give labs that are set aside the result that their students saw, which is the claim of the hand-in and can be forged',
    )
    .option('--json', 'print the table as one JSON object (default: CSV, unless --out is given)')
    .addOption(createEncodingOption())
    .option('--base <URL>', "the site that links point to (default: the assignment's)")
    .option('--workers <N>', 'the number of threads (default: one for each core)')
    .option(
      '--timeout <SECONDS>',
      `the time that one lab of one hand-in may take (default: ${DEFAULT_TIMEOUT_SECONDS})`,
    );
}

type GradeValues = EncodingValues &
  Partial<
    Record<'out' | 'base' | 'gradebook' | 'workers' | 'timeout', string> &
      Record<'json' | 'replaceGrades' | 'acceptSeen', true>
  >;

export async function runGradeCommand(
  args: readonly string[],
  io: Io,
  createWorker = createGradingThread,
): Promise<number> {
  return reportErrors(NAME, io, () => runGrade(readOptions(args, io), io, createWorker));
}

function readOptions(args: readonly string[], io: Io) {
  const { values, positionals } = parseCommandLine<GradeValues>(createGradeCommand(), args, io);
  const [assignment = '', ...sources] = positionals;
  const stem = checkWritable('--out', values.out)?.replace(/\.(?:csv|json)$/i, '');
  const out = stem === undefined ? null : { csv: `${stem}.csv`, json: `${stem}.json` };
  const book = GRADE_BOOKS.find((name) => name === values.gradebook?.toLowerCase());
  if (values.gradebook !== undefined && book === undefined)
    throw new UsageError(`--gradebook ${values.gradebook}: write moodle, canvas or classroom`);
  if (book !== undefined && out === null)
    throw new UsageError('--gradebook writes a file; add --out grades.csv');
  if (values.replaceGrades && book === undefined)
    throw new UsageError('--replace-grades changes a grade book; add --gradebook moodle');
  const gradeBook = book && { book, path: `${stem}.${book}.csv` };
  for (const path of [...Object.values(out ?? {}), ...(gradeBook ? [gradeBook.path] : [])]) {
    checkWritable('--out', path);
    if (positionals.some((input) => resolve(input) === resolve(path)))
      throw new UsageError(`--out ${values.out}: it would overwrite ${path}; choose another name`);
  }
  if (values.base !== undefined && !isWebAddress(values.base))
    throw new UsageError(`--base ${values.base}: write a URL such as https://example.org/orrery/`);
  return {
    assignment,
    sources,
    out,
    gradeBook,
    base: values.base,
    decoder: values.encoding,
    json: values.json === true,
    replacesGrades: values.replaceGrades === true,
    acceptsSeen: values.acceptSeen === true,
    size: parseIntegerOption('--workers', values.workers, 1, 256) ?? countUsableCores(),
    timeoutSeconds:
      parseIntegerOption('--timeout', values.timeout, 1, 86_400) ?? DEFAULT_TIMEOUT_SECONDS,
  };
}

function isWebAddress(text: string): boolean {
  return /^https?:\/\/[^\s#]+$/.test(text) && URL.canParse(text);
}

async function runGrade(
  options: ReturnType<typeof readOptions>,
  io: Io,
  createWorker: () => GradingWorker,
): Promise<number> {
  const { out, gradeBook, sources, replacesGrades } = options;
  const { assignment, labs } = await loadAssignment(options.assignment, io, options.decoder);
  const excluded = [options.assignment, ...(gradeBook ? [gradeBook.path] : [])];
  const { submissions, worksheet, canvasExport } = await readCollection(
    collectFiles(sources, excluded, io),
    options.decoder,
  );
  if (submissions.every((item) => 'status' in item && item.status === 'missing')) {
    const details = submissions
      .slice(0, MAX_PRINTED_ROWS)
      .map((item) =>
        'reason' in item ? `\n  ${toPrintable(item.source)}: ${item.reason.en}` : '',
      );
    throw new RefusalError(
      `no hand-in was found in ${sources.join(', ')}; a hand-in is a link that contains #/hand-in/, or a .hand-in.json file${details.join('')}`,
    );
  }
  const progress = createProgress(io);
  const replayed = await gradeSubmissions(
    assignment,
    labs,
    submissions,
    {
      size: options.size,
      timeoutSeconds: options.timeoutSeconds,
      createWorker,
      onProgress: (done, total) =>
        progress.update((elapsedMs) => {
          const left = done === 0 ? '' : formatRoughDuration((elapsedMs / done) * (total - done));
          return `replayed ${done} of ${total} attempts${left && `, about ${left} left`}`;
        }),
    },
    worksheet,
  );
  progress.clear();
  const rows = options.acceptsSeen
    ? replayed.map((row) => ({ ...row, labs: row.labs.map(acceptSeen) }))
    : replayed;
  const site = [options.base, assignment.site].find((url) => url && isWebAddress(url));
  const table = {
    assignment,
    labs,
    rows,
    worksheet,
    canvasExport,
    replacesGrades,
    site: site ?? LOCAL_SITE,
  };
  if (out !== null) {
    writeFileSync(out.csv, formatGradesCsv(table));
    writeFileSync(out.json, formatGradesJson(table));
  }
  if (options.json) io.out(formatGradesJson(table));
  else if (out === null) io.out(formatGradesCsv(table));
  const flagged = rows.filter((row) => listReasonsAndNotes(row, 'en').length > 0);
  for (const { lab, goal, missed, tried } of listMissedGoals(labs, rows).slice(
    0,
    MAX_PRINTED_GOALS,
  ))
    io.err(`${lab.id}: ${missed} of ${tried} missed the goal ${goal.id}\n`);
  io.err(formatSummary(rows, flagged));
  if (out !== null) io.err(`wrote ${out.csv} and ${out.json}\n`);
  if (gradeBook !== undefined) {
    writeFileSync(gradeBook.path, formatGradeBook(gradeBook.book, table));
    const report = reviewGradeBook(gradeBook.book, table);
    const leftOut = [...chooseRows(rows).undecided, ...report.leftOut];
    const names = leftOut.map(({ row }) => getName(row)).join(', ');
    const existingTitle = replacesGrades
      ? 'replaced these grades:'
      : 'kept these grades, which --replace-grades replaces:';
    const lines = [
      `wrote ${gradeBook.path}${names && `; left out, for you to decide: ${names}`}`,
      ...leftOut.map(({ row, reason }) => `  ${getName(row)}: ${reason.en}`),
      ...(report.existing.length > 0 ? [existingTitle] : []),
      ...report.existing.map(({ name, text }) => `  ${name}: ${text.en}`),
      ...report.notes.map(({ en }) => en),
    ];
    io.err(`${lines.map(toPrintable).join('\n')}\n`);
    if (leftOut.length > 0 || (report.existing.length > 0 && !replacesGrades)) return 1;
  }
  return flagged.length > 0 ? 1 : 0;
}

async function loadAssignment(source: string, io: Io, decoder: Decoder | undefined) {
  const isLink = !existsSync(source) && /#|:\/\//.test(source);
  const name = isLink ? 'the link' : source;
  const found = await findAssignment(
    isLink ? source : readTextInput(source, io, FILE_LIMIT, decoder),
  );
  if (found === null)
    throw new UsageError(
      `${name} is not an assignment; the first argument is the .assignment.json file, or a link that contains #/assignment/`,
    );
  if ('damage' in found)
    throw new RefusalError(`${name}: ${describeDamage(found).en}; use the original file or link`);
  const loaded = await loadAssignedLabs(found.value, loadShippedLab);
  if ('problem' in loaded) throw new RefusalError(`${name}: ${loaded.problem.en}`);
  return { assignment: found.value, labs: loaded.labs };
}

export async function loadShippedLab(id: string, origin: Origin = {}): Promise<object | null> {
  const isGuide = listShippedGuides().includes(id);
  if (!isGuide && !listBundledIds(LABS_DIR).includes(id)) return null;
  const parsed = isGuide
    ? { document: (await import('./shippedGuides')).readShippedGuide(id) }
    : parseScenario(readFileSync(new URL(`${id}.yaml`, LABS_DIR), 'utf8'));
  if (!('document' in parsed)) return null;
  const current = toStoredRevision(Object(parsed.document));
  const found = await findRevision(current, origin, async () => readStoredRevisions(id));
  return found?.document ?? null;
}

function formatSummary(rows: readonly GradeRow[], flagged: readonly GradeRow[]): string {
  const graded = rows.filter(({ status }) => status === 'graded');
  const passed = graded.filter(({ labs }) => labs.every(({ result }) => result === 'passed'));
  const lines = flagged
    .slice(0, MAX_PRINTED_ROWS)
    .map((row) =>
      toPrintable(`${row.source}: ${row.status}: ${listReasonsAndNotes(row, 'en').join('; ')}`),
    );
  if (flagged.length > lines.length) lines.push(`and ${flagged.length - lines.length} more`);
  const setAside = rows.flatMap(({ labs }) => labs.filter((grade) => grade.setAside));
  const seenCount = setAside.filter(({ seen }) => seen).length;
  if (seenCount > 0)
    lines.push(`labs set aside: ${seenCount}; --accept-seen gives them what their students saw`);
  if (setAside.length > seenCount)
    lines.push(
      `labs set aside without the student's result: ${setAside.length - seenCount}; enter their points on the page #/grade`,
    );
  lines.push(`graded ${graded.length} of ${rows.length}; ${passed.length} passed every lab`);
  return `${lines.join('\n')}\n`;
}

/** Students choose file names, which could hold a terminal's escape sequences. */
function toPrintable(text: string): string {
  return text.replace(/\p{Cc}/gu, ' ');
}
