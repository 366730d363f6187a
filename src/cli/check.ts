/** The `check` command, which tests recorded histories for linearizability. */

import {
  checkHistory,
  getMaxStaleness,
  type HistoryCheckResult,
} from '../sim/databases/checker/checkHistory';
import { EdnError, readEdnForm } from '../sim/databases/checker/edn';
import { parseHistoryFile } from '../sim/databases/checker/parseHistory';
import { DEFAULT_SEARCH_BUDGET } from '../sim/databases/checker/search';
import type {
  Certificate,
  KeyCheckResult,
  Linearizability,
  LinearizationPoint,
  OperationHistory,
  RegisterValue,
} from '../sim/databases/checker/types';
import { createCommand, parseCommandLine, parseIntegerOption, reportErrors } from './commandLine';
import { createEncodingOption, type EncodingValues } from './encodingOption';
import { RefusalError, UsageError } from './errors';
import { type Io, readTextInput } from './io';
import { checkHeap, SIZE_LIMITS } from './limits';
import { createProgress, type Progress, reportFraction } from './progress';

const NAME = 'orrery check';

function createCheckCommand() {
  return createCommand(NAME, {
    examples: [
      ['orrery check history.json', 'Check a history in JSON'],
      ['orrery check history.edn --initial 0 --json', 'Check a Jepsen test of registers'],
    ],
    footer:
      'Exit codes: 0 linearizable, 1 not linearizable, 2 invalid input, 3 unknown (budget used up).',
  })
    .description('Check a recorded history of reads and writes for linearizability.')
    .argument(
      '<HISTORY>',
      "a JSON file, Jepsen's history.edn, history.txt or jepsen.log, or - for standard input",
    )
    .addOption(createEncodingOption())
    .option('--json', 'print one JSON object')
    .option(
      '--budget <N>',
      `the configurations that the search may visit for each key (default: ${DEFAULT_SEARCH_BUDGET})`,
    )
    .option(
      '--initial <VALUE>',
      `what every register holds at the start, such as nil, 0 or '""'; without it, a Jepsen register starts as nil, or as 0 or "" if the history never reads nil and reads that value before any write of it`,
    );
}

interface CheckValues extends EncodingValues {
  readonly json?: true;
  readonly budget?: string;
  readonly initial?: string;
}

interface CheckedHistory {
  readonly id: string;
  readonly history: OperationHistory;
  readonly verdict: HistoryCheckResult;
}

/** Checks every history in the file and returns one exit code for all of them. */
export function runCheckCommand(args: readonly string[], io: Io): number {
  return reportErrors(NAME, io, () => checkFile(readOptions(args, io), io));
}

function checkFile(options: ReturnType<typeof readOptions>, io: Io): number {
  const text = readTextInput(options.source, io, SIZE_LIMITS.history, options.decoder);
  const progress = createProgress(io);
  const parsed = parseHistoryFile(text, (fraction) =>
    reportFraction(progress, 'reading the history', fraction),
  );
  progress.clear();
  if ('problems' in parsed) {
    const lines = parsed.problems.map(
      ({ path, line, message, fix }) =>
        `${line === undefined ? '' : `line ${line}: `}${path === '' ? '' : `${path}: `}${message}; ${fix}`,
    );
    throw new RefusalError(lines.join('\n'));
  }
  const results = parsed.histories.map((asRead, i) => {
    const id = asRead.id ?? `history ${i + 1}`;
    const history = options.initial === undefined ? asRead : withInitial(asRead, options.initial);
    return { id, history, verdict: checkWithProgress(id, history, options.budget, progress) };
  });
  progress.clear();
  io.out(
    options.json ? `${JSON.stringify(toJson(results))}\n` : results.map(formatResult).join(''),
  );
  const answers = results.map(({ verdict }) => verdict.linearizable);
  return answers.includes(false) ? 1 : answers.includes('unknown') ? 3 : 0;
}

function withInitial(history: OperationHistory, initial: RegisterValue): OperationHistory {
  const assumptions = history.assumptions?.filter((name) => name !== 'initialValue');
  return { ...history, initial, ...(assumptions && { assumptions }) };
}

function checkWithProgress(
  id: string,
  history: OperationHistory,
  budget: number,
  progress: Progress,
): HistoryCheckResult {
  let position = '';
  const report = () => {
    checkHeap(() => position);
    progress.update((elapsedMs) => `${position}, ${Math.floor(elapsedMs / 1_000)} s`);
    return false;
  };
  const onKey = (done: number, count: number) => {
    position = `checking ${id}, key ${done + 1} of ${count}`;
    report();
  };
  return checkHistory(history, { budget, onKey, shouldStop: report });
}

function readOptions(args: readonly string[], io: Io) {
  const { values, positionals } = parseCommandLine<CheckValues>(createCheckCommand(), args, io);
  return {
    source: positionals[0] ?? '',
    budget: parseIntegerOption('--budget', values.budget, 1) ?? DEFAULT_SEARCH_BUDGET,
    initial: values.initial === undefined ? undefined : parseInitial(values.initial),
    json: values.json === true,
    decoder: values.encoding,
  };
}

function parseInitial(text: string): RegisterValue {
  try {
    const value = text === 'null' ? null : readEdnForm(text, 0);
    if (value === null || typeof value === 'string' || typeof value === 'number') return value;
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
  }
  throw new UsageError(`--initial ${text}: write nil, a number, or a string in quotation marks`);
}

function toJson(results: readonly CheckedHistory[]) {
  return {
    histories: results.map(({ id, history: { initial, timeUnit, assumptions }, verdict }) => ({
      id,
      ...verdict,
      timeUnit,
      ...(assumptions && { initial, assumptions }),
    })),
  };
}

const TIME_UNITS = { ms: 'ms', entries: 'history entries', file: "in the file's unit of time" };

function formatResult({ id, history, verdict }: CheckedHistory): string {
  const { anomalies, staleness, violatingKeys } = verdict;
  const lines = [`${id}: ${formatAnswer(verdict.linearizable)}`];
  if (violatingKeys.length > 0) lines.push(`  violating keys: ${violatingKeys.join(', ')}`);
  if (verdict.linearizable === 'unknown')
    lines.push('  the search reached its limit of configurations; raise it with --budget N');
  if (history.assumptions?.includes('initialValue'))
    lines.push(
      `  registers are assumed to start at ${JSON.stringify(history.initial)}, which is read before it is written; use --initial nil if they start empty`,
    );
  if (history.assumptions?.includes('nilIsAbsent') && verdict.linearizable === false)
    lines.push(
      '  a read of nil means here that the register is empty; Knossos accepts it in any state',
    );
  if (anomalies === null)
    lines.push('  reads are not labeled, because the history has a cas or writes a value twice');
  else {
    const counts = Object.entries(anomalies).map(([name, reads]) => `${name} ${reads.length}`);
    lines.push(`  ${counts.join(', ')}`);
  }
  if (staleness !== null && staleness.length > 0) {
    const { versions, time } = getMaxStaleness(staleness);
    const unit = TIME_UNITS[history.timeUnit ?? 'file'];
    lines.push(`  at most ${versions} versions behind, stale for at most ${time} ${unit}`);
  }
  return [...lines, ...verdict.keys.map(formatKeyResult), ''].join('\n');
}

function formatKeyResult({
  key,
  engine,
  linearizable,
  configurations,
  certificate,
}: KeyCheckResult): string {
  const method = engine === 'zones' ? 'zones' : `search, ${configurations} configurations`;
  return `  key ${key}: ${formatAnswer(linearizable)} (${method})\n    ${formatCertificate(certificate)}`;
}

function formatAnswer(answer: Linearizability): string {
  return answer === 'unknown' ? 'unknown' : answer ? 'linearizable' : 'not linearizable';
}

function formatCertificate(certificate: Certificate): string {
  switch (certificate.kind) {
    case 'witness':
      return `one legal order: ${formatOrder(certificate.order)}`;
    case 'unwritten':
      return `operation ${certificate.op} saw a value that no operation can have written`;
    case 'early':
      return `read ${certificate.read} finished before its write ${certificate.write} was called`;
    case 'crossing': {
      const [first, second] = [certificate.first, certificate.second].map(({ value }) =>
        JSON.stringify(value),
      );
      const { first: a, second: b } = certificate;
      return [
        `values ${first} and ${second} would each have to come before the other:`,
        `operation ${a.endsFirst ?? 'none (initial value)'} of ${first} finished before ${b.calledLast} of ${second} was called,`,
        `and ${b.endsFirst ?? 'none (initial value)'} of ${second} before ${a.calledLast} of ${first}`,
      ].join(' ');
    }
    case 'stuck':
    case 'exhausted':
      return [
        `longest order: ${formatOrder(certificate.order)};`,
        `the register then holds ${JSON.stringify(certificate.holds)},`,
        `and operation ${certificate.blocked} ${certificate.kind === 'stuck' ? 'cannot be placed' : 'was not placed yet'}`,
      ].join(' ');
  }
}

function formatOrder(order: readonly LinearizationPoint[]): string {
  return order.length === 0 ? 'none' : order.map(({ op }) => op).join(' ');
}
