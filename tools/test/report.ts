/** Prints the results of parallel steps in a fixed order, and adds them up. */

import { stripVTControlCharacters } from 'node:util';

export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
  /** The reason of each test that did not run. Those never count as passed. */
  readonly skipReasons?: readonly string[];
  /** The name and the start of the message of each failed test. */
  readonly failures?: readonly string[];
  /** How long each test file took, by its path. */
  readonly fileSeconds?: Readonly<Record<string, number>>;
}

export interface SectionResult extends TestCounts {
  readonly title: string;
  /** Missing if the section was skipped. */
  readonly seconds?: number | undefined;
}

/** The output and the result of one step. */
export interface Section {
  readonly title: string;
  /** Whether only failures are of interest. */
  readonly isBrief: boolean;
  print(text: string): void;
  finish(counts: TestCounts, seconds?: number): void;
  /** Finishes without a result, because another step has already failed. */
  skip(reason: string): void;
}

interface SectionState {
  readonly title: string;
  pendingOutput: string;
  /** Null while the step is running. */
  counts: TestCounts | null;
  seconds?: number | undefined;
}

const MAX_LISTED_FAILURES = 10;
const LISTED_FILES = { brief: 3, long: 20 };

/** The first unfinished section prints immediately. Later sections buffer their output. */
export class Report {
  private readonly sections: SectionState[] = [];

  /** A brief report has one line for each section, and a step's own output only if it fails. */
  constructor(
    private readonly isBrief: boolean,
    private readonly write: (text: string) => void = (text) => process.stdout.write(text),
  ) {}

  addSection(title: string): Section {
    const { isBrief } = this;
    const state: SectionState = { title, pendingOutput: '', counts: null };
    this.sections.push(state);
    let heldOutput = '';
    const show = (text: string) => {
      state.pendingOutput += text;
      this.flush();
    };
    const close = (counts: TestCounts, line: string) => {
      state.counts = counts;
      const slowest = formatSlowestFiles(counts, isBrief ? LISTED_FILES.brief : LISTED_FILES.long);
      show(`${line}\n${slowest}${counts.failed > 0 ? heldOutput : ''}`);
    };
    if (!isBrief) show(`\n— ${title}\n`);
    return {
      title,
      isBrief,
      print(text) {
        if (isBrief) heldOutput += text;
        else show(text);
      },
      finish(counts, seconds) {
        state.seconds = seconds;
        close(counts, formatResult(title, counts, seconds));
      },
      skip: (reason) => close({ passed: 0, failed: 0 }, `- ${title}: skipped, because ${reason}`),
    };
  }

  listResults(): SectionResult[] {
    return this.sections.map(({ title, counts, seconds }) => {
      if (counts === null) throw new Error(`the section "${title}" has not finished`);
      return { title, seconds, ...counts };
    });
  }

  private flush(): void {
    for (const section of this.sections) {
      this.write(section.pendingOutput);
      section.pendingOutput = '';
      if (section.counts === null) return;
    }
  }
}

/**
 * Lists what failed, and ends with `N passed, N failed`. Failures are repeated here because CI
 * systems often keep only the end of a log.
 */
export function formatTotals(results: readonly SectionResult[]): string {
  const sum = (key: 'passed' | 'failed') =>
    results.reduce((total, result) => total + (result[key] ?? 0), 0);
  const lines = [
    ...results.flatMap(({ title, failed, failures = [] }) => [
      ...(failed > 0 ? [`${title}: ${failed} failed, see above`] : []),
      ...failures.slice(0, MAX_LISTED_FAILURES).map((failure) => `  ${failure}`),
    ]),
    ...formatSkips(results.flatMap(({ skipReasons = [] }) => skipReasons)),
    `${sum('passed')} passed, ${sum('failed')} failed`,
  ];
  return `\n${lines.join('\n')}\n`;
}

/** Sections overlap, so their times add up to more than the run's. */
export function formatTimes(results: readonly SectionResult[]): string {
  const lines = results.flatMap(({ title, seconds }) =>
    seconds === undefined ? [] : `${formatDuration(seconds).padStart(12)}  ${title}\n`,
  );
  return `\n${lines.join('')}`;
}

export function formatDuration(exactSeconds: number): string {
  const seconds = Math.round(exactSeconds);
  return seconds < 60 ? `${seconds} s` : `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
}

export function hasFailed(results: readonly SectionResult[]): boolean {
  return results.some(({ failed }) => failed > 0);
}

export function formatFailure(test: string, message = ''): string {
  return `${test}: ${stripVTControlCharacters(message).replace(/\s+/g, ' ').slice(0, 400)}`;
}

/** Lists each reason with its count, the most frequent first. */
function formatSkips(reasons: readonly string[]): string[] {
  if (reasons.length === 0) return [];
  const counts = new Map<string, number>();
  for (const reason of reasons.toSorted()) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  const lines = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([reason, count]) => `${String(count).padStart(6)}  ${reason}`);
  return [`${reasons.length} skipped`, ...lines];
}

function formatSlowestFiles({ fileSeconds = {} }: TestCounts, count: number): string {
  return Object.entries(fileSeconds)
    .sort(([, a], [, b]) => b - a)
    .slice(0, count)
    .map(([file, seconds]) => `${seconds.toFixed(1).padStart(8)} s  ${file}\n`)
    .join('');
}

/** Avoids the words of the totals, so that a reader of logs finds those only once. */
function formatResult(title: string, { passed, failed }: TestCounts, seconds?: number): string {
  const total = passed + failed;
  const count = total < 2 ? '' : `: ${failed > 0 ? `${failed} of ` : ''}${total} tests`;
  const time = seconds === undefined ? '' : ` (${Math.round(seconds)} s)`;
  return `${failed > 0 ? '✕' : '✓'} ${title}${count}${time}`;
}
