/**
 * Parses the multiple-choice questions of a guide. A question is written as an `<!-- orrery:
 * predict -->` or `<!-- orrery: complete -->` comment, followed by its text, a shell block, a
 * numbered list of options, and a `<details>` element (a "fold") with the answer.
 */

import { formatSuggestion } from '../../sim/base/text/suggest';
import { SOLUTION_WORD } from './outline';
import type {
  CodeBlock,
  Directive,
  GuideElement,
  GuideNode,
  GuideOption,
  GuideQuestion,
} from './types';
import { chooseDefaultTab } from './widgets';

/**
 * Matches the blank in a `complete` question's command, which the chosen option's code replaces.
 */
export const BLANK = /_{4,}/g;
const DIRECTIVES = ['predict', 'complete', 'after', 'prints'];
/** Few enough that each has a digit key, and that a phone shows them all. */
const MAX_OPTIONS = 6;
/** Matches the bold word that starts the explanation of the correct option. */
const RIGHT_MARK = /^(right|correct|정답)[.!:]?$/i;

/** Lines count from 1, at the start of the text that was parsed. */
export interface QuestionProblem {
  readonly line: number;
  readonly message: string;
  readonly fix: string;
}

/**
 * Replaces the nodes of each question with one `GuideQuestion`. An invalid question is reported in
 * `problems`, and its nodes stay ordinary text and code.
 */
export function buildQuestions(written: readonly GuideNode[]) {
  const nodes: GuideNode[] = [];
  const problems: QuestionProblem[] = [];
  for (let i = 0; i < written.length; i += 1) {
    const node = written[i] ?? '';
    if (isDirective(node) && (node.name === 'predict' || node.name === 'complete')) {
      const result = readQuestion(node, written.slice(i + 1));
      if ('message' in result) problems.push(result);
      else {
        nodes.push(result.question);
        i += result.nodeCount;
      }
    } else if (isDirective(node) && node.name === 'after') {
      if (listCodeBlocks(nodes).some(isRunnable)) nodes.push(node);
      else
        problems.push({
          line: node.line,
          message: 'there is no block to run before "after"',
          fix: 'move the comment below a shell block of the same part',
        });
    } else {
      problems.push(...findAll([node], isDirective).map(describeStrayDirective));
      if (!isDirective(node)) nodes.push(node);
    }
  }
  return { nodes, problems };
}

/** Returns the code blocks in order, using each question's correct option and each default tab. */
export function listCodeBlocks(nodes: readonly GuideNode[]): CodeBlock[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string' || node.kind === 'directive') return [];
    if (node.kind === 'question') return node.block;
    if (node.kind === 'code') return node;
    return listCodeBlocks(node.widget?.type === 'tabs' ? listDefaultTab(node) : node.children);
  });
}

/** The blocks that `listCodeBlocks` leaves out because they are in another tab than the default. */
export function listOtherTabBlocks(nodes: readonly GuideNode[]): CodeBlock[] {
  const defaults = new Set(listCodeBlocks(nodes));
  const isCode = (node: GuideNode): node is CodeBlock =>
    typeof node !== 'string' && node.kind === 'code';
  return findAll(nodes, isCode).filter((block) => !defaults.has(block));
}

export function listTabs({
  children,
}: GuideElement): { name: string; content: readonly GuideNode[] }[] {
  return children
    .filter(isElement)
    .flatMap(({ widget, children: content }) =>
      widget?.type === 'tab' ? { name: widget.name, content } : [],
    );
}

function listDefaultTab(element: GuideElement): readonly GuideNode[] {
  const tabs = listTabs(element);
  return tabs[chooseDefaultTab(tabs.map(({ name }) => name))]?.content ?? element.children;
}

export function listQuestions(nodes: readonly GuideNode[]): GuideQuestion[] {
  return nodes.filter((node) => typeof node !== 'string' && node.kind === 'question');
}

/**
 * Returns the runnable blocks in a wrong option's explanation, which undo that option's effects.
 */
export function listRecoveryBlocks({ reason }: GuideOption): CodeBlock[] {
  return listCodeBlocks(reason).filter(isRunnable);
}

/**
 * Flattens `nodes` into one line of text. Inline code keeps its backticks; code blocks are dropped.
 */
export function toLineOfText(nodes: readonly GuideNode[]): string {
  const toText = (node: GuideNode): string => {
    if (typeof node === 'string') return node;
    if (node.kind !== 'element') return '';
    const text = node.children.map(toText).join('');
    return node.tag === 'code' ? `\`${text}\`` : text;
  };
  return nodes.map(toText).join('').replace(/\s+/g, ' ').trim();
}

/**
 * Parses the question after a directive. `nodeCount` is how many of the `following` nodes it uses.
 */
function readQuestion(
  { name, line }: Directive,
  following: readonly GuideNode[],
): { readonly question: GuideQuestion; readonly nodeCount: number } | QuestionProblem {
  const fail = (message: string, fix: string): QuestionProblem => ({ line, message, fix });
  const nextDirective = following.findIndex(isDirective);
  const nodes = nextDirective < 0 ? following : following.slice(0, nextDirective);
  const listIndex = nodes.findIndex(hasTag('ol'));
  const list = nodes[listIndex];
  if (!hasTag('ol')(list))
    return fail('the question has no options', 'add a numbered list after its block');
  const lead = nodes.slice(0, listIndex);
  const [written, ...others] = listCodeBlocks(lead).filter(isRunnable);
  if (written === undefined || others.length > 0 || !lead.includes(written))
    return fail(
      'a question needs exactly one block to run',
      'put one shell block between the question and its options',
    );
  const prompt = lead.filter((node) => node !== written);
  if (toLineOfText(prompt) === '')
    return fail('the question has no text', 'write it below this comment');
  const labels = list.children.filter(hasTag('li')).map(({ children }) => unwrap(children));
  if (labels.length < 2 || labels.length > MAX_OPTIONS)
    return fail(
      `a question needs 2 to ${MAX_OPTIONS} options, and this one has ${labels.length}`,
      'change its numbered list',
    );
  const [stray] = findAll([...lead, list], isDirective);
  if (stray) return describeStrayDirective(stray);

  const blocks = name === 'complete' ? completeBlocks(written, labels) : labels.map(() => written);
  if ('message' in blocks) return { line, ...blocks };
  if (name === 'predict' && hasBlank(written))
    return fail('the block of a prediction has a blank', 'write "orrery: complete"');

  // The `<details>` fold with the answer is optional here, because homework has none.
  const foldIndex = nodes.findIndex((node, i) => i > listIndex && !isSpace(node));
  const fold = nodes[foldIndex];
  const answerKey = hasTag('details')(fold) ? readAnswer(fold, labels.length) : null;
  if (answerKey !== null && 'message' in answerKey) return { line, ...answerKey };
  const options = labels.map((label, i): GuideOption => {
    const reason = answerKey?.reasons[i] ?? [];
    return {
      label,
      block: blocks[i] ?? written,
      reason: removeAll(reason, isDirective),
      prints: findAll(reason, isDirective).map(({ argument }) => argument),
    };
  });
  const misplaced = findAll(answerKey?.reasons.flat() ?? [], isDirective).find(
    (directive) => directive.name !== 'prints' || directive.argument === '',
  );
  if (misplaced) return describeStrayDirective(misplaced);
  const answer = answerKey?.answer ?? null;
  const unanswered = name === 'complete' ? withPlaceholders(written) : written;
  const question: GuideQuestion = {
    kind: 'question',
    type: name === 'complete' ? 'complete' : 'predict',
    line,
    prompt,
    written,
    options,
    answer,
    block: options[answer ?? -1]?.block ?? unanswered,
  };
  return { question, nodeCount: (answerKey === null ? listIndex : foldIndex) + 1 };
}

type Failure = Omit<QuestionProblem, 'line'>;

function readAnswer(
  { children }: GuideElement,
  optionCount: number,
): { readonly answer: number; readonly reasons: readonly GuideNode[][] } | Failure {
  // When a guide is exported as homework, only folds whose summary matches `SOLUTION_WORD` are
  // removed. With any other summary, students would see the answer.
  if (!SOLUTION_WORD.test(toLineOfText(children.filter(hasTag('summary')))))
    return {
      message: 'the fold after the options is not their answer',
      fix: 'start it with <details><summary>Answer</summary>',
    };
  const list = children.find(hasTag('ol'));
  const items = list?.children.filter(hasTag('li')) ?? [];
  if (items.length !== optionCount)
    return {
      message: `the question has ${optionCount} options, but its answer has reasons for ${items.length}`,
      fix: 'after an empty line, write a numbered list with one reason for each option',
    };
  const extra = children.find(
    (node) => node !== list && !isSpace(node) && !hasTag('summary')(node),
  );
  if (extra !== undefined)
    return {
      message: 'the answer has more than its list of reasons',
      fix: 'indent what belongs to a reason, and put </details> after the list',
    };
  const marks = items.map((item) => unwrap(item.children).find((node) => !isSpace(node)));
  const isRight = marks.map(
    (mark) => hasTag('strong')(mark) && RIGHT_MARK.test(toLineOfText(mark.children)),
  );
  if (isRight.filter(Boolean).length !== 1)
    return {
      message: 'exactly one option must be the right one',
      fix: 'start its reason, and no other, with **Right.**',
    };
  const answer = isRight.indexOf(true);
  const isMark = (node: GuideNode) => node === marks[answer];
  return { answer, reasons: items.map((item) => removeAll(item.children, isMark)) };
}

/** Returns the block once for each option, with that option's code in its blanks. */
function completeBlocks(
  block: CodeBlock,
  labels: readonly (readonly GuideNode[])[],
): CodeBlock[] | Failure {
  if (!hasBlank(block))
    return { message: 'the command has no blank', fix: 'write ____ where the options go' };
  const values = labels.map((label) => findAll(label, hasTag('code'))[0]?.children.join(''));
  const missing = values.indexOf(undefined);
  if (missing >= 0)
    return {
      message: `option ${missing + 1} has nothing to put into the blank`,
      fix: 'write its part of the command in backticks',
    };
  if (new Set(values).size < values.length)
    return { message: 'two options give the same command', fix: 'remove or change one' };
  return values.map((value = '') => {
    // The replacement is a function, so that `$` in `value` is not read as a substitution pattern.
    const fill = (text: string) => text.replace(BLANK, () => value);
    const guideLines = block.guideLines.map((guideLine) =>
      'command' in guideLine ? { ...guideLine, command: fill(guideLine.command) } : guideLine,
    );
    return { ...block, text: fill(block.text), guideLines };
  });
}

const isIncomplete = (guideLine: CodeBlock['guideLines'][number]) =>
  'command' in guideLine && guideLine.command.search(BLANK) >= 0;
const hasBlank = ({ guideLines }: CodeBlock) => guideLines.some(isIncomplete);

/**
 * Flags each command that still has a blank, so that Run inserts it at the prompt instead of
 * executing it.
 */
function withPlaceholders(block: CodeBlock): CodeBlock {
  const guideLines = block.guideLines.map((guideLine) =>
    isIncomplete(guideLine) ? { ...guideLine, hasPlaceholder: true as const } : guideLine,
  );
  return { ...block, guideLines };
}

function describeStrayDirective({ name, argument, line }: Directive): QuestionProblem {
  if (!DIRECTIVES.includes(name))
    return {
      line,
      message: `"orrery: ${name}" is unknown`,
      fix: formatSuggestion(name, DIRECTIVES),
    };
  if (name !== 'prints')
    return {
      line,
      message: `"orrery: ${name}" is inside other text`,
      fix: 'put it on a line of its own, outside lists, quotations and <details>',
    };
  return argument === ''
    ? { line, message: '"prints" has no text', fix: 'write <!-- orrery: prints TEXT -->' }
    : {
        line,
        message: '"prints" is outside an answer',
        fix: "move it to the end of an option's reason",
      };
}

const isRunnable = ({ guideLines }: CodeBlock) => guideLines.length > 0;
const isSpace = (node: GuideNode) => typeof node === 'string' && node.trim() === '';
const isDirective = (node: GuideNode): node is Directive =>
  typeof node !== 'string' && node.kind === 'directive';
const isElement = (node: GuideNode | undefined): node is GuideElement =>
  typeof node === 'object' && node.kind === 'element';
const hasTag =
  (tag: string) =>
  (node: GuideNode | undefined): node is GuideElement =>
    isElement(node) && node.tag === tag;

/**
 * Removes the `<p>` wrappers that Markdown adds to list items that are separated by empty lines.
 */
function unwrap(nodes: readonly GuideNode[]): GuideNode[] {
  return nodes.flatMap((node) => (isElement(node) && node.tag === 'p' ? node.children : node));
}

function findAll<T extends GuideNode>(
  nodes: readonly GuideNode[],
  test: (node: GuideNode) => node is T,
): T[] {
  return nodes.flatMap((node): T[] => {
    if (test(node)) return [node];
    return isElement(node) ? findAll(node.children, test) : [];
  });
}

function removeAll(nodes: readonly GuideNode[], test: (node: GuideNode) => boolean): GuideNode[] {
  return nodes
    .filter((node) => !test(node))
    .map((node) =>
      isElement(node) ? { ...node, children: removeAll(node.children, test) } : node,
    );
}
