/** `find` with tests that must all hold, and the actions `-print` and `-exec`. */

import { getBaseName, walkTree } from '../files';
import { CommandError, UnsimulatedError } from '../limits';
import { matchesGlob } from '../patterns';
import { createCommand } from '../syntax';
import { pushNode } from '../tasks';
import { type Context, type Outcome, tryFile } from './context';

export function find(context: Context): Outcome {
  const { run, task, args } = context;
  const count = args.findIndex((arg) => /^[-!(]/.test(arg));
  const roots = count < 0 ? args : args.slice(0, count);
  const rest = args.slice(roots.length);
  const command = rest.includes('-exec') ? rest.splice(rest.indexOf('-exec')).slice(1) : null;
  const ending = command?.pop();
  if (command !== null && (command.length === 0 || (ending !== ';' && ending !== '+')))
    throw new CommandError("missing argument to `-exec'");
  const tests: ((found: ReturnType<typeof walkTree>[number]) => boolean)[] = [];
  let maxDepth = Infinity;
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '-print') continue;
    const isNegated = word === '!' || word === '-not';
    const test = isNegated ? (rest.shift() ?? word) : word;
    if (!/^-(i?name|path|type|m(ax|in)depth)$/.test(test))
      throw new UnsimulatedError(`find ${test}`);
    const value = rest.shift();
    if (value === undefined) throw new CommandError(`missing argument to \`${test}'`);
    const fold = (text: string) => (test === '-iname' ? text.toLowerCase() : text);
    if (test === '-maxdepth') maxDepth = Number(value);
    else if (test === '-mindepth') tests.push(({ depth }) => depth >= Number(value));
    else if (test === '-type') tests.push(({ kind }) => kind.startsWith(value) !== isNegated);
    else
      tests.push(({ name }) => {
        const text = test === '-path' ? name : getBaseName(name);
        return matchesGlob(fold(value), fold(text), run.charge) !== isNegated;
      });
  }
  const names: string[] = [];
  const results = (roots.length === 0 ? ['.'] : roots).map((root) =>
    tryFile(context, root, ['%', "'%'"], () => {
      for (const found of walkTree(run, task.cwd, root, maxDepth))
        if (tests.every((test) => test(found))) names.push(found.name);
    }),
  );
  if (command === null || names.length === 0) {
    context.out(names.map((name) => `${name}\n`).join(''));
    return Number(results.includes(false));
  }
  run.charge(names.length * command.join('').length);
  const commands =
    ending === '+'
      ? [[...command.slice(0, -1), ...names]]
      : [...names.map((name) => command.map((word) => word.split('{}').join(name))), ['true']];
  task.frames.pop();
  pushNode(task, { kind: 'list', items: commands.map((argv) => createCommand(argv)) }, true);
  return null;
}
