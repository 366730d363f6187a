/** Prints the output of parallel steps in a fixed order, and adds up their results. */

export interface TestCounts {
  readonly passed: number;
  readonly failed: number;
  /** Tests that did not run, such as those of the full run. They never count as passed. */
  readonly skipped?: number;
  /** Listed cases that ran and failed as before. They neither pass nor fail the run. */
  readonly knownFailures?: number;
  /** The name and the start of the message of each failed test. */
  readonly failures?: readonly string[];
}

/** The output and the result of one step. */
export interface Section {
  print(text: string): void;
  finish(counts: TestCounts): void;
  /** Finishes without a result, because another step has already failed. */
  skip(reason: string): void;
}

interface SectionState {
  readonly title: string;
  pendingOutput: string;
  /** Null while the step is running. */
  counts: TestCounts | null;
}

const MAX_LISTED_FAILURES = 10;

/** The first unfinished section prints immediately. Later sections buffer their output. */
export class Report {
  private readonly sections: SectionState[] = [];

  addSection(title: string): Section {
    const state: SectionState = { title, pendingOutput: `\n— ${title}\n`, counts: null };
    this.sections.push(state);
    this.flush();
    const section: Section = {
      print: (text) => {
        state.pendingOutput += text;
        this.flush();
      },
      finish: (counts) => {
        state.counts = counts;
        this.flush();
      },
      skip: (reason) => {
        section.print(`skipped: ${reason}\n`);
        section.finish({ passed: 0, failed: 0 });
      },
    };
    return section;
  }

  /**
   * Lists what failed, prints `N passed, N failed` and returns those totals. Failures are repeated
   * here because CI systems often keep only the end of a log.
   */
  printTotals(): TestCounts {
    let passed = 0;
    let failed = 0;
    let skipped = 0;
    let knownFailures = 0;
    process.stdout.write('\n');
    for (const { title, counts } of this.sections) {
      if (counts === null) throw new Error(`the section "${title}" has not finished`);
      passed += counts.passed;
      failed += counts.failed;
      skipped += counts.skipped ?? 0;
      knownFailures += counts.knownFailures ?? 0;
      if (counts.failed > 0) process.stdout.write(`${title}: ${counts.failed} failed, see above\n`);
      for (const failure of counts.failures?.slice(0, MAX_LISTED_FAILURES) ?? [])
        process.stdout.write(`  ${failure}\n`);
    }
    if (knownFailures > 0) process.stdout.write(`${knownFailures} known to fail\n`);
    if (skipped > 0) process.stdout.write(`${skipped} skipped\n`);
    process.stdout.write(`${passed} passed, ${failed} failed\n`);
    return { passed, failed };
  }

  private flush(): void {
    for (const section of this.sections) {
      process.stdout.write(section.pendingOutput);
      section.pendingOutput = '';
      if (section.counts === null) return;
    }
  }
}
