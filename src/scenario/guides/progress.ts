/**
 * How far a student is in a part of a guide: which blocks have run, and how much text may be shown. It
 * follows from the run's actions, so that typed commands, undo, a reload and a link all agree with
 * the buttons.
 */

import type { Action } from '../../actions/registry';
import { takeCommand } from '../../sim/shell/takeCommand';
import type { TimedAction } from '../labs/types';
import { listCodeBlocks, listOtherTabBlocks, listQuestions, listRecoveryBlocks } from './questions';
import type { CodeBlock, GuideLine, GuideNode, GuideQuestion } from './types';

export interface PartProgress {
  readonly ran: ReadonlySet<CodeBlock>;
  /** For each command to complete, the options that have run, oldest first. */
  readonly tried: ReadonlyMap<GuideQuestion, readonly number[]>;
  /** The number of nodes that may be shown. The others wait for a block or a question. */
  readonly shownCount: number;
  readonly answeredCount: number;
}

/** `passed` are blocks that count as run although their commands are not among the actions. */
export function findProgress(
  nodes: readonly GuideNode[],
  actions: readonly Action[],
  passed: readonly CodeBlock[] = [],
): PartProgress {
  const keys = actions.map(getActionKey);
  const ran = new Set(passed);
  const tried = new Map<GuideQuestion, readonly number[]>();
  // A part may repeat a command, so each block is looked for after the one before it.
  let cursor = 0;
  let latestRunnable: CodeBlock | undefined;
  let shownCount = nodes.length;
  const hideFrom = (index: number) => {
    shownCount = Math.min(shownCount, index);
  };
  for (const [i, node] of nodes.entries()) {
    if (typeof node === 'string') continue;
    // The directive `after` hides what follows until the block before it has run.
    if (node.kind === 'directive' && latestRunnable && !ran.has(latestRunnable)) hideFrom(i);
    const isChoice = node.kind === 'question' && node.type === 'complete';
    if (isChoice) {
      const choices = findChoices(node, keys, cursor);
      tried.set(node, choices.options);
      for (const block of choices.ranBlocks) ran.add(block);
      cursor = choices.end;
    }
    // Tabs are alternatives, so another tab's blocks start where the default tab's do.
    for (const block of listOtherTabBlocks([node]))
      if (findEnd(block, keys, cursor) >= 0) ran.add(block);
    for (const block of listCodeBlocks([node])) {
      if (block.guideLines.length > 0) latestRunnable = block;
      const end = isChoice ? -1 : findEnd(block, keys, cursor);
      if (end < 0) continue;
      ran.add(block);
      cursor = end;
    }
    if (node.kind === 'question' && !ran.has(node.block)) hideFrom(i + 1);
  }
  const answeredCount = listQuestions(nodes).filter(({ block }) => ran.has(block)).length;
  return { ran, tried, shownCount, answeredCount };
}

/** Finds the options of a command to complete that have run, from the action at `from` on. */
function findChoices(question: GuideQuestion, keys: readonly string[], from: number) {
  const runs = question.options
    .map((option, index) => ({ option, index, end: findEnd(option.block, keys, from) }))
    .filter(({ end }) => end >= 0)
    .sort((a, b) => a.end - b.end);
  const options = runs.map(({ index }) => index);
  const last = runs.at(-1);
  if (last === undefined) return { options, ranBlocks: [], end: from };
  const recoveries = listRecoveryBlocks(last.option).filter(
    (block) => findEnd(block, keys, last.end) >= 0,
  );
  // Without an answer, as in homework, any choice goes on.
  const isSettled = question.answer === null || options.includes(question.answer);
  return {
    options,
    ranBlocks: isSettled ? [...recoveries, question.block] : recoveries,
    end: last.end,
  };
}

/** The actions that were taken while a part was open. */
export function listPartActions(actions: readonly TimedAction[], part: number): Action[] {
  let open = 1;
  return actions.flatMap(({ action }) => {
    if (action.do === 'openPart') open = action.part;
    return action.do !== 'openPart' && open === part ? action : [];
  });
}

/** Returns the index after the block's last line, or -1 if its lines are not all there in order. */
function findEnd({ guideLines }: CodeBlock, keys: readonly string[], from: number): number {
  const wanted = guideLines.flatMap(getLineKey);
  let end = wanted.length === 0 ? -1 : from;
  for (const key of wanted) {
    end = keys.indexOf(key, end) + 1;
    if (end === 0) return -1;
  }
  return end;
}

/** A line and the action that it becomes have the same key. A wait leaves no action. */
function getLineKey(guideLine: GuideLine): string | [] {
  if ('wait' in guideLine) return [];
  if ('action' in guideLine) return getActionKey(guideLine.action);
  const [first = '', ...rows] = guideLine.command.split('\n');
  const { command = guideLine.command, stdin = '' } = takeCommand(first, rows) ?? {};
  return normalize(`${command} ${stdin}`);
}

function getActionKey(action: Action): string {
  if (action.do === 'kubectl') return normalize(`${action.command} ${action.stdin ?? ''}`);
  if (action.do === 'etcdctl') return normalize(`etcdctl ${action.command}`);
  if (action.do === 'input' && action.text !== undefined) return normalize(action.text);
  return `${action.do} ${'target' in action ? JSON.stringify(action.target) : ''}`;
}

/** A typed command may be on one line where the guide has several. */
function normalize(command: string): string {
  return command.replace(/(\\\n|\s)+/g, ' ').trim();
}
