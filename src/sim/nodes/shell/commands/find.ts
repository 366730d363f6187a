/** `find`, with its operators, the common tests, and `-print`, `-delete` and `-exec`. */

import { getOwn } from '../../../base/kernel/json';
import type { FileEntry } from '../../../kube/component-base/files';
import {
  findEntry,
  getBaseName,
  getMode,
  getSize,
  listDirectory,
  removeEntry,
  requireEntry,
  walkTree,
} from '../files';
import { CommandError, LIMITS, LimitError, UnsimulatedError } from '../limits';
import { matchesGlob } from '../patterns';
import type { Context, Outcome } from '../state';
import { createCommand } from '../syntax';
import { pushNode } from '../tasks';
import { tryFile, type Wording } from './context';

interface Found {
  readonly name: string;
  readonly path: string;
  readonly entry: FileEntry;
}

type Test = (found: Found) => boolean;

/** The command line as it is read, and what the actions collect. */
interface Expression {
  readonly context: Context;
  readonly words: string[];
  minDepth: number;
  maxDepth: number;
  hasAction: boolean;
  /** `-delete` visits a folder after its content. */
  isDepthFirst: boolean;
  /** In order: texts to print and commands to run. */
  readonly results: (string | string[])[];
}

/** In an error, BusyBox prints the file's name bare, and GNU find quotes it. */
const FILE_WORDING: Wording = ['%', "'%'"];

export function find(context: Context): Outcome {
  const { run, task, args } = context;
  const count = args.findIndex((arg) => /^[-!(]/.test(arg));
  const roots = count < 0 ? args : args.slice(0, count);
  if (args.length - roots.length > 4 * LIMITS.nesting)
    throw new LimitError('so long an expression');
  const expression: Expression = {
    ...{ context, words: args.slice(roots.length), minDepth: 0, maxDepth: Infinity },
    ...{ hasAction: false, isDepthFirst: false, results: [] },
  };
  const test = expression.words.length === 0 ? () => true : parseAlternatives(expression);
  if (expression.words.length > 0) throw new CommandError("you have too many ')'");
  let status = 0;
  const visit = (name: string, action: () => void) => {
    if (!tryFile(context, name, FILE_WORDING, action)) status = 1;
  };
  for (const root of roots.length === 0 ? ['.'] : roots)
    visit(root, () => {
      const all = walkTree(run, task.cwd, root, expression.maxDepth);
      for (const { name, depth } of expression.isDepthFirst ? listContentFirst(all) : all)
        visit(name, () => {
          run.charge(args.length);
          const path = context.resolve(name, false);
          const found = { name, path, entry: requireEntry(run, path) };
          if (depth >= expression.minDepth && test(found) && !expression.hasAction)
            expression.results.push(`${name}\n`);
        });
    });
  if (expression.results.every((result) => typeof result === 'string')) {
    context.out(expression.results.join(''));
    return status;
  }
  const commands = expression.results.map((result) =>
    typeof result === 'string' ? ['printf', '%s', result] : result,
  );
  // With `-exec … ;` find succeeds even if the command fails, so the list ends with `true`.
  if (!args.includes('+')) commands.push(['true']);
  // The shell runs the list in place of find's own frame, and takes its status from it.
  task.frames.pop();
  pushNode(task, { kind: 'list', items: commands.map((argv) => createCommand(argv)) }, true);
  return null;
}

function listContentFirst<T extends { readonly depth: number }>(all: readonly T[]): T[] {
  const [done, open]: [T[], T[]] = [[], []];
  for (const item of all) {
    done.push(...open.splice(item.depth).reverse());
    open.push(item);
  }
  return done.concat(open.reverse());
}

function parseAlternatives(expression: Expression): Test {
  const { words } = expression;
  const groups: Test[][] = [[]];
  do {
    if (/^-or?$/.test(words[0] ?? '')) groups.push([]);
    if (/^-(or?|a|and)$/.test(words[0] ?? '')) words.shift();
    groups.at(-1)?.push(parseTerm(expression));
  } while (words.length > 0 && words[0] !== ')');
  return (found) => groups.some((tests) => tests.every((test) => test(found)));
}

function parseTerm(expression: Expression): Test {
  const { words, context, results } = expression;
  const word = words.shift();
  if (word === undefined) throw new CommandError('expected an expression');
  if (word === '!' || word === '-not') {
    const test = parseTerm(expression);
    return (found) => !test(found);
  }
  if (word === '(') {
    const test = parseAlternatives(expression);
    if (words.shift() !== ')') throw new CommandError("invalid expression; expected a ')'");
    return test;
  }
  if (word === '-empty')
    return ({ path, entry }) =>
      entry.kind === 'directory' ? listDirectory(context.run, path).length === 0 : !entry.text;
  expression.hasAction ||= /^-(print0?|delete|exec)$/.test(word);
  if (word === '-exec') return parseCommand(expression);
  if (word === '-print' || word === '-print0')
    return ({ name }) => results.push(name + (word === '-print' ? '\n' : '\0')) > 0;
  if (word === '-delete') {
    expression.isDepthFirst = true;
    return ({ name, path }) => {
      if (name !== '.') removeEntry(context.run, path);
      return true;
    };
  }
  if (!word.startsWith('-')) {
    const isFile = findEntry(context.run, context.task.cwd, word) !== undefined;
    const hint = `\nfind: possible unquoted pattern after predicate \`${context.args.at(-words.length - 3)}'?`;
    throw new CommandError(`paths must precede expression: \`${word}'${isFile ? hint : ''}`);
  }
  const create = getOwn(TESTS, word);
  if (create === undefined) throw new UnsimulatedError(`find ${word}`);
  const value = words.shift();
  if (value === undefined) throw new CommandError(`missing argument to \`${word}'`);
  return create(value, expression);
}

function parseCommand({ words, results, context }: Expression): Test {
  const end = words.findIndex((word, i) => word === ';' || (word === '+' && words[i - 1] === '{}'));
  if (end < 1) throw new CommandError("missing argument to `-exec'");
  const command = words.splice(0, end);
  const batch = words.shift() === '+' ? command.slice(0, -1) : null;
  // The commands run after the search, so nothing can depend on their status.
  if (words.length > 0) throw new UnsimulatedError(`find ${words[0]} after -exec`);
  return ({ name }) => {
    context.run.charge(command.join('').length);
    if (batch === null) results.push(command.map((word) => word.split('{}').join(name)));
    else if (batch.push(name) === command.length) results.push(batch);
    return true;
  };
}

/** `+N` is more than N, and `-N` less. */
function parseComparison(text: string): (value: number) => boolean {
  if (!/^[-+]?\d+$/.test(text)) throw new UnsimulatedError(`the number '${text}' in find`);
  const sign = { '+': 1, '-': -1 }[text.charAt(0)] ?? 0;
  return (value) => Math.sign(value - Math.abs(Number(text))) === sign;
}

type TestFactory = (value: string, expression: Expression) => Test;

const defineNameTest =
  (getText: (name: string) => string, fold = (text: string) => text): TestFactory =>
  (pattern, { context }) =>
  ({ name }) =>
    matchesGlob(fold(pattern), fold(getText(name)), context.run.charge);

const defineAgeTest =
  (toUnits: (seconds: number) => number): TestFactory =>
  (value, { context }) => {
    const { now, startedAt } = context.run.machine;
    const matches = parseComparison(value);
    // A file that was written at this very instant is already a moment old.
    return ({ entry }) => matches(toUnits((now + 1 - (entry.modifiedAt ?? startedAt)) / 1e6));
  };

const defineOwnerTest =
  (field: 'uid' | 'gid'): TestFactory =>
  (value) => {
    if (!/^(\d+|root)$/.test(value)) throw new UnsimulatedError('an owner other than root in find');
    return ({ entry }) => (entry[field] ?? 0) === (Number(value) || 0);
  };

const defineDepth =
  (field: 'minDepth' | 'maxDepth'): TestFactory =>
  (value, expression) => {
    expression[field] = Number(value);
    return () => true;
  };

const TESTS: Readonly<Record<string, TestFactory>> = {
  '-name': defineNameTest(getBaseName),
  '-iname': defineNameTest(getBaseName, (text) => text.toLowerCase()),
  '-path': defineNameTest((name) => name),
  '-maxdepth': defineDepth('maxDepth'),
  '-mindepth': defineDepth('minDepth'),
  '-user': defineOwnerTest('uid'),
  '-group': defineOwnerTest('gid'),
  '-mtime': defineAgeTest((seconds) => Math.floor(seconds / 86_400)),
  '-mmin': (value, expression) =>
    defineAgeTest((seconds) => (value[0] === '-' ? Math.floor : Math.ceil)(seconds / 60))(
      value,
      expression,
    ),
  '-type': (letters) => (found) => letters.split(',').includes(found.entry.kind.charAt(0)),
  '-newer'(file, { context }) {
    const getTime = ({ modifiedAt = context.run.machine.startedAt }: FileEntry) => modifiedAt;
    const time = getTime(requireEntry(context.run, context.resolve(file)));
    return ({ entry }) => getTime(entry) > time;
  },
  '-size'(value) {
    const unit = { c: 1, k: 2 ** 10, M: 2 ** 20, G: 2 ** 30 }[value.slice(-1)];
    const matches = parseComparison(unit ? value.slice(0, -1) : value);
    return ({ entry }) => matches(Math.ceil(getSize(entry) / (unit ?? 512)));
  },
  '-perm'(value) {
    const [, rule, digits] = /^([-/]?)([0-7]{1,4})$/.exec(value) ?? [];
    if (digits === undefined)
      throw new UnsimulatedError(`find -perm ${value}`, 'write it in octal');
    const bits = Number.parseInt(digits, 8);
    return ({ entry }) => {
      const mode = rule === '' ? getMode(entry) : getMode(entry) & bits;
      return mode === bits || (rule === '/' && mode !== 0);
    };
  },
};
