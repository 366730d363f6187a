/**
 * Runs a guide's code blocks in the terminal and turns its pages (parts), for the buttons and for a
 * presenter's clicker, which has only Next and Back.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Orrery } from '../../hooks/useOrrery';
import { findProgress, listPartActions } from '../../scenario/guides/progress';
import { listCodeBlocks, listQuestions, listRecoveryBlocks } from '../../scenario/guides/questions';
import type { CodeBlock, GuideLine, GuideNode, GuideQuestion } from '../../scenario/guides/types';
import { getOpenPart, turnToPart } from '../../scenario/labs/parts';
import type { Lab } from '../../scenario/labs/types';
import type { UserAction } from '../../scenario/types';
import { SECOND } from '../../sim/kernel/time';
import { getPresentTime } from '../../store/commandSteps';
import { changeView, type Store } from '../../store/store';
import { getCommandStepPlayer } from '../command-steps/useCommandStepPlayer';
import { splitCommands } from '../console/commandLines';
import {
  advanceTime,
  consoleStore,
  interruptCommand,
  performAction,
  submitLines,
  waitForConsole,
} from '../console/consoleController';
import { playNextCommandStep, showPreviousCommandStep } from '../talk/clicks';

/** Lets the cluster react to a setup or to the last command. */
const PAUSE_SECONDS = 5;
/**
 * A part's setup is waited for in these intervals. One that takes longer goes on in the background.
 */
const SETUP_WAIT_SECONDS = [1, 4, 5, 10, 20, 30, 60, 60, 140];

interface Position {
  /** From 1. */
  readonly part: number;
  /** How many of the part's lines have run or been skipped, counted over all its blocks. */
  readonly done: number;
}

const queues = new WeakMap<Store, Promise<void>>();

/** Resolves when the blocks and turns that were clicked in this store's guide have run. */
export async function waitForGuide(store: Store): Promise<void> {
  await queues.get(store);
}

export class GuidePlayer {
  readonly position: StoreApi<Position>;
  /** Blocks and turns happen in the order of their clicks. */
  private queue: Promise<void> = Promise.resolve();
  /** Where the guide was, and how many actions there were, before each press of the clicker. */
  private readonly presses: (Position & { readonly actionCount: number })[] = [];
  /** Page turns that are on screen, but not yet recorded as actions of the run. */
  private pendingTurns = 0;
  private isStopped = false;

  constructor(
    private readonly orrery: Orrery,
    private readonly lab: Lab,
    part: number,
  ) {
    this.position = createStore(() => ({ part, done: 0 }));
  }

  private get actions(): readonly UserAction[] {
    return this.orrery.store.getState().run?.input.actions ?? [];
  }

  /** Follows undo, redo and other tabs. Returns a function that stops the player. */
  start(): () => void {
    this.isStopped = false;
    const follow = (before?: readonly UserAction[]) => {
      const { run } = this.orrery.store.getState();
      if (run === null || this.actions === before || this.pendingTurns > 0) return;
      const { part } = this.position.getState();
      const recordsTurns = turnToPart(this.lab, [], 1) !== null;
      const openPart = recordsTurns ? getOpenPart(this.actions) : part;
      const hasStartedOver = this.actions.length === 0 && (before?.length ?? 0) > 0;
      if (openPart !== part || hasStartedOver) this.position.setState({ part: openPart, done: 0 });
    };
    follow();
    const unsubscribe = this.orrery.store.subscribe((_, { run }) => follow(run?.input.actions));
    return () => {
      this.isStopped = true;
      unsubscribe();
    };
  }

  /** The text changes at once, and the run records the turn after the commands before it. */
  async turnTo(part: number): Promise<void> {
    this.position.setState({ part, done: 0 });
    this.pendingTurns += 1;
    await this.enqueue(() => this.recordTurn(part));
    this.pendingTurns -= 1;
  }

  private async recordTurn(part: number): Promise<void> {
    const action = turnToPart(this.lab, this.actions, part);
    if (action?.do !== 'openPart' || getOpenPart(this.actions) === part) return;
    await this.leaveThePast(() => true);
    await performAction(this.orrery, action);
    await this.orrery.session.waitForEdits();
    getCommandStepPlayer(this.orrery).skip();
    if (action.setup) await this.waitForSetup();
  }

  private async waitForSetup(): Promise<void> {
    for (const seconds of SETUP_WAIT_SECONDS) {
      await advanceTime(this.orrery, seconds);
      if (!(await this.orrery.session.query('runsSetup', {}))) break;
    }
    await advanceTime(this.orrery, PAUSE_SECONDS);
  }

  /** `nodes` are those of the open part. */
  runBlock(nodes: readonly GuideNode[], block: CodeBlock): Promise<void> {
    this.movePast(nodes, block);
    return this.enqueue(() => this.runLines(block));
  }

  /** Runs a question's block as this option has it. A wrong command before it is undone first. */
  runOption(nodes: readonly GuideNode[], question: GuideQuestion, option: number): Promise<void> {
    const { options, answer } = question;
    const block = options[option]?.block ?? question.block;
    const { part } = this.position.getState();
    // After a wrong command, the clicker's next press runs the right one.
    this.movePast(nodes, answer === null ? question.block : block);
    return this.enqueue(async () => {
      const { tried, ran } = findProgress(nodes, listPartActions(this.actions, part));
      const previous = options[tried.get(question)?.at(-1) ?? -1];
      for (const recovery of previous ? listRecoveryBlocks(previous) : [])
        if (!ran.has(recovery)) await this.runLines(recovery);
      await this.runLines(block);
    });
  }

  /** Counts the lines up to this block's end as done. A wrong option's block changes nothing. */
  private movePast(nodes: readonly GuideNode[], block: CodeBlock): void {
    const blocks = listCodeBlocks(nodes);
    const before = blocks.slice(0, blocks.indexOf(block) + 1);
    if (before.length > 0)
      this.position.setState({ done: before.flatMap(({ guideLines }) => guideLines).length });
  }

  /**
   * Plays the next step of the command on screen, or else the next command, or else opens the next
   * part. `reveal` scrolls toward a block or the text's end, and returns false once that is in view.
   */
  async forward(
    nodes: readonly GuideNode[],
    reveal: (block: CodeBlock | undefined) => boolean,
  ): Promise<boolean> {
    await this.waitUntilIdle();
    const { part, done } = this.position.getState();
    const next = listCodeBlocks(nodes).flatMap((block) =>
      block.guideLines.map((_, lineIndex) => ({ block, lineIndex })),
    )[done];
    const hasMore = next !== undefined || part < (this.lab.parts?.length ?? 0);
    if (playNextCommandStep(this.orrery, hasMore) || reveal(next?.block)) return true;
    if (!hasMore) return false;
    this.presses.push({ part, done, actionCount: this.actions.length });
    const question = listQuestions(nodes).find(({ block }) => block === next?.block);
    if (next === undefined) await this.turnTo(part + 1);
    else if (question) await this.runOption(nodes, question, question.answer ?? -1);
    else {
      this.position.setState({ done: done + 1 });
      await this.enqueue(() => this.runLines(next.block, next.lineIndex, next.lineIndex + 1));
    }
    return true;
  }

  /** Shows the previous step, or else takes the last press back. Returns false at the start. */
  async backward(): Promise<boolean> {
    await this.waitUntilIdle();
    const { part, done } = this.position.getState();
    if (done > 0 && showPreviousCommandStep(this.orrery)) return true;
    const press = this.presses.pop();
    if (press === undefined) {
      if (part > 1) await this.turnTo(part - 1);
      return part > 1;
    }
    const { session } = this.orrery;
    for (let left = this.actions.length - press.actionCount; left > 0; left -= 1)
      await session.undo();
    await session.waitUntilSettled();
    this.position.setState({ part: press.part, done: press.done });
    if (press.done > 0) await getCommandStepPlayer(this.orrery).rewind('last');
    return true;
  }

  private async waitUntilIdle(): Promise<void> {
    await this.queue;
    await this.orrery.session.waitUntilSettled();
  }

  private enqueue(work: () => Promise<void>): Promise<void> {
    const run = async () => {
      await waitForConsole();
      await this.orrery.session.waitUntilSettled();
      if (!this.isStopped) await work();
    };
    // A crashed run shows its own error.
    this.queue = this.queue.then(run).catch(() => undefined);
    queues.set(this.orrery.store, this.queue);
    return this.queue;
  }

  /**
   * If the user has rewound the run, a new action would replace the later ones. So if one of those
   * `matters`, this first goes forward to the last of them.
   */
  private async leaveThePast(matters: (later: UserAction) => boolean): Promise<void> {
    const { store, session } = this.orrery;
    const later = this.actions.filter(({ at }) => at > getPresentTime(store.getState()));
    if (!later.some(matters)) return;
    session.pauseAndSeek({ at: later.at(-1)?.at ?? 0 });
    await advanceTime(this.orrery, PAUSE_SECONDS);
  }

  /** Each command waits for the one before it to settle, as if it were typed. */
  private async runLines({ guideLines, interrupts }: CodeBlock, from = 0, to = guideLines.length) {
    const { orrery } = this;
    changeView(orrery.store, { dock: 'terminal', maximized: false });
    await this.leaveThePast(({ action }) => action.do === 'openPart');
    const running = consoleStore.getState().transcript?.findLast(({ isRunning }) => isRunning);
    if (interrupts && from === 0 && running) await interruptCommand(orrery, running);
    for (const [i, guideLine] of [...guideLines.entries()].slice(from, to)) {
      if (this.isStopped) return;
      if ('hasPlaceholder' in guideLine) {
        // The student completes this command, and the rest of the block waits with it at the prompt.
        const rest = guideLines
          .slice(i, to)
          .flatMap((later) => ('command' in later ? later.command : []));
        return changeView(orrery.store, { consoleLine: rest.join('\n') });
      }
      await this.runLine(guideLine, guideLines[i + 1]);
      await orrery.session.waitForEdits();
      if ('command' in guideLine && consoleStore.getState().rejectedLine !== null) return;
    }
  }

  private async runLine(guideLine: GuideLine, next: GuideLine | undefined): Promise<unknown> {
    if ('wait' in guideLine) return advanceTime(this.orrery, guideLine.wait / SECOND);
    if ('action' in guideLine) return performAction(this.orrery, guideLine.action);
    const { command } = guideLine;
    // The next line saves the file, so the editor need not open.
    if (next !== undefined && 'action' in next && 'edits' in next.action)
      return performAction(this.orrery, { do: 'kubectl', command });
    const asWritten = { tool: 'kubectl', command, source: command } as const;
    await submitLines(this.orrery, splitCommands(command, 'kubectl') ?? [asWritten]);
    await waitForConsole();
  }
}
