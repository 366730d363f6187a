/** Plays a whole guide as a patient student would, and reports what failed or is not simulated. */

import type { Action } from '../../actions/registry';
import { loadComponents } from '../../sim/cluster/registry';
import { SECOND } from '../../sim/kernel/time';
import type { Micros } from '../../sim/kernel/types';
import type { RunningCommand } from '../../sim/kubectl/types';
import { takeCommand } from '../../sim/shell/takeCommand';
import { MAX_ACTIONS } from '../actionLimit';
import { checkAction, getKnownNames } from '../checkTimeline';
import { LabChecker } from '../labs/checker';
import { listSetupActions, turnToPart } from '../labs/parts';
import { listCommands, type ReplayState } from '../labs/replay';
import { isSetupLine } from '../labs/setupLine';
import { runShellCheck } from '../labs/shellCheck';
import type { Goal, GoalResult, Lab, LabPart, Source, TimedAction } from '../labs/types';
import type { Scenario } from '../types';
import { parseGuideText } from './markdown';
import { listCodeBlocks, listQuestions, listRecoveryBlocks, toLineOfText } from './questions';
import type { CodeBlock, GuideLine, GuideQuestion, GuideReport, ReportEntry } from './types';

/** The time between two commands, and for which a watch is followed. */
const PAUSE_MICROS = 5 * SECOND;
const MAX_COMMAND_MICROS = 330 * SECOND;
/** A command or check that fails is tried again after these waits, as a student would. */
const RETRY_MICROS = [15 * SECOND, 60 * SECOND];
/** What a command prints when the cluster only needs more time. */
const MAY_PASS_LATER =
  /not ?found|refused|not ready|waiting to start|not running|does not have a host|unable to|timed? ?out|no matching|not available|unavailable|being (deleted|terminated)|no such|^$/i;

/** What a word processor makes of a flag's hyphen and of quotes. */
const TYPESET_CHARACTER = /(?<=\s)[–—](?=[a-z])|[“”‘’]/i;

const ANSWERS_NO = 'it answers no, and exits with 1';

const NO_COMMAND =
  'no command was found in this block; start each command with "$ ", or mark the block with "norun"';

type Outcome = Pick<ReportEntry, 'status' | 'output' | 'remark'>;

/** `scenario` must be a guide. `pause` is awaited often, so that the thread can do other work. */
export async function rehearseGuide(
  scenario: Scenario,
  seed = scenario.seed,
  pause?: () => Promise<void>,
): Promise<GuideReport> {
  const modules = await loadComponents(scenario.cluster, scenario);
  const checker = new LabChecker({ scenario, seed }, modules, pause);
  const lab = scenario.lab as Lab; // the checker has asserted it
  const rehearsal = new Rehearsal(
    scenario,
    lab,
    checker,
    await checker.replayer.replay([], lab.start),
  );
  await rehearsal.play();
  const { entries, actions } = rehearsal;
  const ok = entries.every(({ status }) => status === 'ok' || status === 'skipped');
  return { ok, entries, actions };
}

class Rehearsal {
  readonly entries: ReportEntry[] = [];
  actions: readonly TimedAction[] = [];
  private part = 1;
  private source: Source = { file: '', line: 1 };
  /** The notice at which a setup has stopped. No check after it means anything. */
  private brokenSetup: string | undefined;

  constructor(
    private readonly scenario: Scenario,
    private readonly lab: Lab,
    private readonly checker: LabChecker,
    private state: ReplayState,
  ) {}

  async play(): Promise<void> {
    try {
      for (const [i, part] of (this.lab.parts ?? []).entries()) await this.playPart(part, i + 1);
      await this.checkAgainAtEnd();
    } catch (error) {
      const remark = `the run stopped: ${error instanceof Error ? error.message : error}`;
      this.report('command', '', this.source, { status: 'failed', output: [], remark });
    }
  }

  private report(kind: ReportEntry['kind'], text: string, source: Source, outcome: Outcome): void {
    this.entries.push({ part: this.part, ...source, kind, text, ...outcome });
  }

  private async playPart(part: LabPart, number: number): Promise<void> {
    const { file, line } = part.source ?? { file: this.scenario.id, line: 1 };
    this.part = number;
    this.source = { file, line };
    await this.openPart(part);
    const goals = this.lab.goals.filter((goal) => (goal.part ?? this.lab.parts?.length) === number);
    const before = [];
    for (const goal of goals) before.push((await this.runCheck(goal)).status);
    const nodes = parseGuideText(part.text.en);
    const questions = listQuestions(nodes);
    const origin = { file, line: line - 1 };
    for (const block of listCodeBlocks(nodes)) {
      const question = questions.find((it) => it.block === block);
      if (question) await this.playQuestion(question, origin);
      else await this.playBlock(block, origin);
    }
    for (const [i, goal] of goals.entries()) {
      let result = await this.runCheck(goal);
      for (const wait of RETRY_MICROS) {
        if (result.status !== 'unmet') break;
        await this.wait(wait);
        result = await this.runCheck(goal);
      }
      const isVacuous = before[i] === 'met' && result.status === 'met';
      this.report('check', goal.text.en, goal.source ?? this.source, {
        ...toCheckOutcome(result),
        ...(isVacuous && { remark: "it passes before the part's commands too" }),
      });
    }
  }

  private async openPart(part: LabPart): Promise<void> {
    const turn = this.part > 1 && turnToPart(this.lab, this.actions, this.part);
    if (turn) await this.perform(turn);
    const scripts = [part.setup, part.foreground].filter((script) => script !== undefined);
    for (const [i, { command: line }] of listSetupActions(part).entries()) {
      const find = (commands: readonly RunningCommand[]) =>
        commands.findLast((it) => it.line === line);
      await this.waitUntil((commands) => find(commands)?.endedAt !== null, MAX_COMMAND_MICROS);
      const command = find(this.commands);
      this.brokenSetup ??= command?.unsimulated;
      const isEndless = command?.endedAt === null;
      const outcome = isEndless
        ? ({
            status: isSetupLine(line) ? 'ok' : 'failed',
            output: command.output,
            remark: 'it does not end',
          } as const)
        : toOutcome(command);
      this.report('setup', scripts[i]?.text ?? '', scripts[i]?.source ?? this.source, outcome);
    }
    if (scripts.length > 0 && this.part > 1) await this.wait(PAUSE_MICROS);
  }

  /** Plays the right option, and holds the answer against what the run prints. */
  private async playQuestion(question: GuideQuestion, origin: Source): Promise<void> {
    const { type, options, answer, block, prompt, line } = question;
    if (answer === null) return this.playBlock(block, origin);
    const problems = type === 'complete' ? await this.tryWrongOptions(question, origin) : [];
    const played = await this.collectEntries(block, origin);
    for (const [i, { prints }] of options.entries()) {
      const missing = findMissingText(prints, played);
      if (i === answer && missing !== undefined)
        problems.push(
          `option ${i + 1} is marked as right, but the block does not print "${missing}"`,
        );
      if (i !== answer && type === 'predict' && prints.length > 0 && missing === undefined)
        problems.push(`option ${i + 1} is marked as wrong, but the block prints "${prints[0]}"`);
    }
    const source = { file: origin.file, line: origin.line + line };
    this.report('question', toLineOfText(prompt), source, {
      status: problems.length > 0 ? 'failed' : 'ok',
      output: [],
      ...(problems.length > 0 && { remark: problems.join('; ') }),
    });
  }

  /** On a branch that is then dropped, makes every mistake before the right choice. */
  private async tryWrongOptions({ options, answer, block }: GuideQuestion, origin: Source) {
    const before = { state: this.state, actions: this.actions };
    const entryCount = this.entries.length;
    const problems: string[] = [];
    for (const [i, option] of options.entries()) {
      if (i === answer) continue;
      // As a block that must fail, it is not tried again after a wait.
      const played = await this.collectEntries({ ...option.block, mustFail: true }, origin);
      const missing = findMissingText(option.prints, played);
      if (played.some(({ status }) => status === 'unsimulated'))
        problems.push(`option ${i + 1} is not simulated`);
      else if (missing !== undefined) problems.push(`option ${i + 1} does not print "${missing}"`);
      for (const recovery of listRecoveryBlocks(option)) await this.playBlock(recovery, origin);
    }
    const recovered = await this.collectEntries(block, origin);
    const lacksOutput =
      findMissingText(options[answer ?? 0]?.prints ?? [], recovered) !== undefined;
    if (lacksOutput || recovered.some(({ status }) => status === 'failed'))
      problems.push(
        'the right option does not work after the wrong ones; add a block that undoes each to its reason',
      );
    Object.assign(this, before);
    this.entries.length = entryCount;
    return problems;
  }

  private async collectEntries(block: CodeBlock, origin: Source): Promise<ReportEntry[]> {
    const first = this.entries.length;
    await this.playBlock(block, origin);
    return this.entries.slice(first);
  }

  /** `origin` is the line before the part's text. */
  private async playBlock(block: CodeBlock, origin: Source) {
    const { guideLines, mustFail, interrupts } = block;
    if (block.isShell && guideLines.length === 0) {
      const source = { file: origin.file, line: origin.line + block.line };
      this.report('block', block.text, source, {
        status: 'skipped',
        output: [],
        remark: NO_COMMAND,
      });
    }
    const first = this.entries.length;
    if (interrupts) await this.interrupt();
    for (const guideLine of guideLines) {
      this.source = { file: origin.file, line: origin.line + guideLine.line };
      if ('wait' in guideLine) await this.wait(guideLine.wait);
      else if ('action' in guideLine) await this.playAction(guideLine.action);
      else
        this.report(
          'command',
          guideLine.command,
          this.source,
          await this.playCommand(guideLine, mustFail),
        );
    }
    const played = this.entries.slice(first);
    const last = played.at(-1);
    if (!mustFail || last === undefined) return;
    const hasFailed = played.some(({ status, remark }) => status !== 'ok' || remark === ANSWERS_NO);
    const expected = played.map(
      ({ remark: _, ...entry }): ReportEntry => ({ ...entry, status: 'ok' }),
    );
    this.entries.splice(
      first,
      played.length,
      ...played.map((entry, i) => (entry.status === 'failed' && expected[i]) || entry),
    );
    if (!hasFailed)
      this.entries.splice(-1, 1, {
        ...last,
        status: 'failed',
        remark: 'it is marked with "fails", but succeeds',
      });
  }

  private async playAction(action: Action): Promise<void> {
    const earlier = [...this.scenario.timeline, ...this.actions].map((entry) => entry.action);
    const [finding] = checkAction(action, getKnownNames(this.scenario.cluster, earlier), []);
    const remark = finding && `${finding.message}; ${finding.fix}`;
    if (remark === undefined) await this.perform(action);
    const outcome: Outcome = remark
      ? { status: 'failed', output: [], remark }
      : { status: 'ok', output: [] };
    this.report('command', JSON.stringify(action), this.source, outcome);
    await this.wait(PAUSE_MICROS);
  }

  private async playCommand(
    { command, hasPlaceholder }: Extract<GuideLine, { command: string }>,
    mustFail: boolean,
  ): Promise<Outcome> {
    if (hasPlaceholder)
      return { status: 'skipped', output: [], remark: 'the student has to fill in a placeholder' };
    await this.closeEditor();
    if (this.commands.some(readsLines)) {
      // A student leaves a container's shell before going on with kubectl.
      if (!/^(k|kubectl|ssh)\s/.test(command)) return this.typeIntoSession(command);
      await this.perform({ do: 'input', key: 'Ctrl+D' });
      await this.wait(PAUSE_MICROS);
    }
    const before = { state: this.state, actions: this.actions };
    const outcome = await this.typeLine(command);
    const isWorthRetrying = !mustFail && MAY_PASS_LATER.test(outcome.output.at(-1) ?? '');
    if (outcome.status !== 'failed' || !isWorthRetrying) return outcome;
    const failed = { state: this.state, actions: this.actions };
    Object.assign(this, before);
    for (const wait of RETRY_MICROS) {
      await this.wait(wait);
      const waited = { state: this.state, actions: this.actions };
      const later = await this.typeLine(command);
      const seconds = Math.round((waited.state.at - before.state.at) / SECOND);
      if (later.status === 'ok')
        return { ...later, remark: `it works only after a wait of ${seconds} s` };
      Object.assign(this, waited);
    }
    Object.assign(this, failed);
    return outcome;
  }

  private async typeLine(text: string): Promise<Outcome> {
    const [first = '', ...rows] = text.split('\n');
    const { command = text, stdin } = takeCommand(first, rows) ?? {};
    const index = this.commands.length;
    await this.perform({ do: 'kubectl', command, ...(stdin !== undefined && { stdin }) });
    const isWaiting = (it?: RunningCommand) =>
      it?.endedAt === null && !it.isStreaming && !it.editor && !readsLines(it);
    await this.waitUntil((commands) => !isWaiting(commands[index]), MAX_COMMAND_MICROS);
    await this.wait(PAUSE_MICROS);
    const line = this.commands[index];
    if (line === undefined || line.endedAt !== null) return toOutcome(line);
    const { output, editor } = line;
    if (editor) return { status: 'skipped', output, remark: 'the student has to edit the file' };
    if (readsLines(line) || /&\s*$/.test(command)) return { status: 'ok', output };
    await this.interrupt();
    return isWaiting(line)
      ? { status: 'failed', output, remark: 'it does not end' }
      : { status: 'ok', output };
  }

  /** Types into a container's shell, which reports no exit code. */
  private async typeIntoSession(text: string): Promise<Outcome> {
    const index = this.commands.findLastIndex(readsLines);
    const printed = this.commands[index]?.output.length ?? 1;
    await this.perform({ do: 'input', text });
    await this.wait(PAUSE_MICROS);
    const isBusy = (it?: RunningCommand) => it?.endedAt === null && !readsLines(it);
    await this.waitUntil((commands) => !isBusy(commands[index]), 60 * SECOND);
    if (isBusy(this.commands[index])) await this.perform({ do: 'interrupt' });
    const output = this.commands[index]?.output.slice(printed - 1) ?? [];
    const remark = output.find((line) => /^Orrery: .*\bnot\b/.test(line));
    return remark ? { status: 'unsimulated', output, remark } : { status: 'ok', output };
  }

  /** An action block may have saved the file already. */
  private async closeEditor(): Promise<void> {
    if (!this.commands.some(({ editor }) => editor)) return;
    await this.perform({ do: 'input', edits: [] });
    await this.wait(SECOND);
  }

  private async interrupt(): Promise<void> {
    if (this.commands.some(({ endedAt }) => endedAt === null))
      await this.perform({ do: 'interrupt' });
  }

  private async runCheck(
    goal: Goal,
  ): Promise<Pick<GoalResult, 'status' | 'output' | 'unsimulated'>> {
    if (this.brokenSetup !== undefined)
      return { status: 'unchecked', unsimulated: 'its setup is not simulated' };
    if (goal.check !== undefined && goal.expect.length === 0)
      return runShellCheck(this.checker.replayer, goal.check, this.actions, this.state);
    const { goals } = await this.checker.judge({ actions: this.actions, at: this.state.at });
    return goals[this.lab.goals.indexOf(goal)] ?? { status: 'unchecked' };
  }

  /** A goal also counts if a later part meets it. */
  private async checkAgainAtEnd(): Promise<void> {
    const checks = this.entries.filter(({ kind }) => kind === 'check');
    const goals = this.lab.goals.toSorted(
      (a, b) => (a.part ?? Infinity) - (b.part ?? Infinity) || 0,
    );
    for (const [i, entry] of checks.entries()) {
      const goal = goals[i];
      if (entry.status !== 'failed' || entry.part === this.part || goal === undefined) continue;
      const result = await this.runCheck(goal);
      const passed = {
        ...entry,
        ...toCheckOutcome(result),
        remark: 'it passes only after a later part',
      };
      if (result.status === 'met') this.entries[this.entries.indexOf(entry)] = passed;
    }
  }

  private get commands(): readonly RunningCommand[] {
    return listCommands(this.state.world);
  }

  /** Links keep times in milliseconds. */
  private async perform(action: Action): Promise<void> {
    if (this.actions.length >= MAX_ACTIONS)
      throw new Error(`a student's work holds at most ${MAX_ACTIONS} actions; split the guide`);
    const at = (Math.floor(this.state.at / 1_000) + 1) * 1_000;
    this.actions = [...this.actions, { at, action }];
    await this.wait(at - this.state.at);
  }

  private wait(micros: Micros): Promise<void> {
    return this.waitUntil(() => false, micros);
  }

  private async waitUntil(isDone: (commands: readonly RunningCommand[]) => boolean, limit: Micros) {
    if (isDone(this.commands)) return;
    const { state, actions } = this;
    this.state = await this.checker.replayer.advanceUntil(state, actions, state.at + limit, isDone);
  }
}

/** Ignores the widths of a table's columns. */
function findMissingText(texts: readonly string[], entries: readonly ReportEntry[]) {
  const squeeze = (text: string) => text.replace(/\s+/g, ' ');
  const printed = squeeze(entries.flatMap(({ output }) => output).join(' '));
  return texts.find((text) => !printed.includes(squeeze(text)));
}

function readsLines({ job }: RunningCommand): boolean {
  return job?.calls.some(({ awaits }) => awaits === 'lines') === true;
}

function toOutcome(command: RunningCommand | undefined): Outcome {
  const { line = '', output = [], exit, unsimulated } = command ?? {};
  if (unsimulated !== undefined) return { status: 'unsimulated', output, remark: unsimulated };
  const remark = output.find((text) => text.startsWith('Warning: Orrery: '));
  if (exit === 0) return { status: 'ok', output, ...(remark && { remark }) };
  if (/\bauth can-i\b/.test(line) && /^no\b/.test(output.at(-1) ?? ''))
    return { status: 'ok', output, remark: ANSWERS_NO };
  const typeset = TYPESET_CHARACTER.exec(line)?.[0];
  const hint = typeset ? `, perhaps because of ${typeset}, which a shell reads as a letter` : '';
  return { status: 'failed', output, remark: `it exits with ${exit}${hint}` };
}

function toCheckOutcome({
  status,
  output = [],
  unsimulated,
}: Pick<GoalResult, 'status' | 'output' | 'unsimulated'>): Outcome {
  if (status === 'met') return { status: 'ok', output };
  return unsimulated === undefined
    ? { status: 'failed', output, remark: 'the check does not pass' }
    : { status: 'unsimulated', output, remark: unsimulated };
}
