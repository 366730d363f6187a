/**
 * The shell around kubectl: pipes, redirections, variables, `$(...)`, `if` and loops. It shares its
 * parser, expansion and filters with the containers' shell, but runs one command at a time.
 */

import { expandFields, expandText, PendingSubstitution, type Scope } from '../../shell/expand';
import {
  type Charge,
  checkLength,
  LimitError,
  ShellError,
  UnsimulatedError,
} from '../../shell/limits';
import { parseScript } from '../../shell/parse';
import type { Node, Redirect, SimpleCommand } from '../../shell/syntax';
import { removeComments, removePrompt } from '../../text/commandLine';
import { isFollowedLog, isLineFilter, pipeInBatches } from './followedPipe';
import { type Program, toWellFormed } from './program';
import type { ConsoleIo } from './runKubectl';
import { isKubectl, isToolName, runTool, type ShellIo } from './shellTools';

/**
 * Delay before each further kubectl on a line starts. Without it, the command would outrun the API
 * server's caches.
 */
const KUBECTL_STARTUP_MICROS = 50_000;

/**
 * The work that one line may do, so that `cat a a > a` cannot be repeated until memory runs out. A
 * step of a pattern costs 1, and so do 4 characters that are read or printed.
 */
const MAX_LINE_STEPS = 5_000_000;
/** What a turn of a loop costs, which allows 500 turns. */
const LOOP_STEPS = 10_000;

/** Keeps the variables between lines, as `NAME=VALUE` with URL encoding. `ls` does not show it. */
const VARIABLES_FILE = '.variables';

interface Shell {
  status: number;
  hasRunCommand: boolean;
  variables: Map<string, string>;
}

interface LineIo extends ShellIo {
  /** A later stage of a pipeline, which starts together with the first. */
  readonly isPiped?: boolean;
}

/** Runs a line; returns its exit code. */
export function* runLine(line: string, io: ConsoleIo): Program<number> {
  let stepsLeft = MAX_LINE_STEPS;
  const charge: Charge = (steps) => {
    stepsLeft -= steps;
    if (stepsLeft < 0)
      throw new ShellError('the line processes too much text for Orrery; select less with kubectl');
  };
  const saved = io.read(VARIABLES_FILE) ?? '';
  const shell: Shell = {
    status: 0,
    hasRunCommand: false,
    variables: new Map(new URLSearchParams(saved)),
  };
  try {
    const code = yield* runNode(parseLine(line), shell, { ...io, charge });
    const variables = new URLSearchParams([...shell.variables]).toString();
    checkLength(variables.length);
    if (variables !== new URLSearchParams(saved).toString()) io.write(VARIABLES_FILE, variables);
    return code;
  } catch (error) {
    if (error instanceof UnsimulatedError)
      io.err(`sh: ${error.message} is not modeled; there is | > >> 2> < && || ;\n`);
    else if (error instanceof LimitError) io.err(`sh: Orrery does not allow ${error.message}\n`);
    else if (error instanceof ShellError)
      io.err(
        `sh: ${error.message.replace(/: (unbound variable|parameter not set)$/, UNSET_HINT)}\n`,
      );
    else throw error;
    return 2;
  }
}

/** A real shell would go on with an empty text, and `kubectl get pod $POD` would list all pods. */
const UNSET_HINT = ' is not set; set it with NAME=VALUE, or put the text in single quotes';

const SHELL_WORD = /^(?:if|then|elif|else|fi|for|while|until|do|done|export|unset|\w+=.*)$/;

function parseLine(line: string): Node {
  if (line.includes('\0')) throw new ShellError('a line cannot hold the character NUL');
  const text = removePrompt(toWellFormed(line)).replace(/(?<!\\)\\$/, '');
  // A command may go on in the next line without a backslash, as in a block of YAML.
  const joined =
    text.includes('<<') || !text.includes('\n')
      ? text
      : removeComments(text).replace(
          /\\.|'[^']*'|"(?:\\.|[^"\\])*"|\n(?=[^\S\n]*([^\s;]*))/gs,
          (match, word?: string) =>
            word === undefined || SHELL_WORD.test(word) || isToolName(word) ? match : ' ',
        );
  const { node, problem, hasOpenDocument } = parseScript(joined, 'bash');
  if (hasOpenDocument) throw new UnsimulatedError('<<');
  if (problem?.token === '(' || problem?.token === ')') throw new UnsimulatedError(problem.token);
  const [, redirection] = /(>>?|<)\s*$/.exec(joined) ?? [];
  if (problem && redirection) throw new ShellError(`a file's name must follow ${redirection}`);
  if (problem?.token) throw new ShellError(`syntax error near unexpected token '${problem.token}'`);
  if (problem?.expected === '}')
    throw new ShellError('bad substitution; put a text with ${ in single quotes');
  if (problem)
    throw new ShellError(
      `syntax error: the line ends ${problem.expected ? `without its closing ${problem.expected}` : 'too early'}`,
    );
  checkSupported(node);
  return node;
}

/** Refuses a line before any of it runs. */
function checkSupported(node: Node): void {
  for (const redirect of 'redirects' in node ? node.redirects : []) {
    const [part] = redirect.target;
    const target = `${redirect.operator}${part?.kind === 'text' ? part.text : ''}`;
    const isInput = redirect.operator.startsWith('<');
    if (
      redirect.fd !== Number(!isInput) &&
      !(redirect.fd === 2 && /^(>&1|>>?\/dev\/null)$/.test(target))
    )
      throw new ShellError(`${redirect.fd}> is modeled as 2>/dev/null and 2>&1 only`);
    if (redirect.fd === 1 && redirect.operator === '>&' && target !== '>&2')
      throw new UnsimulatedError('>&');
  }
  if (node.kind === 'background' && !isTunnel(node.body)) throw new UnsimulatedError('&');
  if (node.kind === 'unsupported') throw new UnsimulatedError(node.what);
  if (/^(case|function|test|arithmetic)$/.test(node.kind))
    throw new UnsimulatedError(
      node.kind === 'test' ? '[[' : node.kind === 'arithmetic' ? '((' : node.kind,
    );
  if (node.kind !== 'case' && 'items' in node) node.items.forEach(checkSupported);
  if ('condition' in node) checkSupported(node.condition);
  if ('body' in node) checkSupported(node.body);
  if (node.kind === 'if') checkSupported(node.otherwise);
}

/** `kubectl proxy` and `port-forward` return at once, so `&` after them changes nothing. */
function isTunnel(node: Node): boolean {
  return (
    node.kind === 'simple' &&
    node.words.some(([part]) => part?.kind === 'text' && /^(proxy|port-forward)$/.test(part.text))
  );
}

function* runNode(node: Node, shell: Shell, io: LineIo): Program<number> {
  shell.status = yield* getStatus(node, shell, io);
  return shell.status;
}

function* getStatus(node: Node, shell: Shell, io: LineIo): Program<number> {
  const run = (child: Node) => runNode(child, shell, io);
  let code = 0;
  switch (node.kind) {
    case 'simple':
      return yield* runCommand(node, shell, io);
    case 'list':
    case 'andOr':
      for (const [i, item] of node.items.entries()) {
        const operator = node.kind === 'andOr' ? node.operators[i - 1] : undefined;
        if (operator === undefined || (operator === '&&') === (code === 0)) code = yield* run(item);
      }
      return code;
    case 'pipeline':
      return yield* runPipeline(node.items, shell, io);
    case 'not':
      return Number((yield* run(node.body)) === 0);
    case 'background':
    case 'subshell':
      return yield* runSubshell(node.body, shell, io);
    case 'redirected':
      return yield* withRedirects(node.redirects, shell, io, (inner) =>
        runNode(node.body, shell, inner),
      );
    case 'if':
      return yield* run((yield* run(node.condition)) === 0 ? node.body : node.otherwise);
    case 'while':
      while ((yield* run(node.condition)) === 0) {
        chargeTurn(io);
        code = yield* run(node.body);
      }
      return code;
    case 'for':
      for (const value of yield* expand(shell, io, (scope) => expandFields(node.words, scope))) {
        chargeTurn(io);
        shell.variables.set(node.name, value);
        code = yield* run(node.body);
      }
      return code;
    default:
      throw new UnsimulatedError(node.kind);
  }
}

function chargeTurn({ charge }: LineIo): void {
  try {
    charge(LOOP_STEPS);
  } catch {
    throw new LimitError(`more than ${MAX_LINE_STEPS / LOOP_STEPS} turns of loops in one line`);
  }
}

function* runSubshell(node: Node, shell: Shell, io: LineIo): Program<number> {
  io.charge(shell.variables.size);
  const inner = { ...shell, variables: new Map(shell.variables) };
  const code = yield* runNode(node, inner, io);
  shell.hasRunCommand = inner.hasRunCommand;
  return code;
}

/** Runs `action` with its output collected, and returns its exit code and that output. */
function* capture(io: LineIo, action: (io: LineIo) => Program<number>): Program<[number, string]> {
  let printed = '';
  const out = (text: string) => {
    printed += text;
  };
  const code = yield* action({ ...io, out });
  return [code, printed];
}

const withInput = (io: LineIo, input: string | undefined): LineIo => ({
  ...io,
  read: (file) => (file === '-' ? input : io.read(file)),
});

/** Runs the stages sequentially, each with the full output of the previous one. */
function* runPipeline(stages: readonly Node[], shell: Shell, io: LineIo): Program<number> {
  const [first, ...filters] = stages;
  if (first !== undefined && filters.length > 0 && isFollowedLog(first)) {
    if (filters.every(isLineFilter))
      return yield* pipeInBatches(
        (out) => runSubshell(first, shell, { ...io, out }),
        (text) => runPipeline(filters, shell, { ...withInput(io, text), isPiped: true }),
      );
    io.err('Warning: Orrery: this pipe gets the log only when the container ends; leave out -f\n');
  }
  let stageIo = io;
  for (const stage of stages.slice(0, -1)) {
    const [, printed] = yield* capture(stageIo, (inner) => runSubshell(stage, shell, inner));
    stageIo = { ...withInput(io, printed), isPiped: true };
  }
  const last = stages.at(-1);
  return last === undefined ? 0 : yield* runSubshell(last, shell, stageIo);
}

/** Calls `action` again after each command substitution that it needs has run. */
function* expand<T>(shell: Shell, io: LineIo, action: (scope: Scope) => T): Program<T> {
  const outputs: string[] = [];
  const { status } = shell;
  for (;;) {
    let used = 0;
    const changes = new Map<string, string>();
    try {
      const result = action({
        dialect: 'bash',
        args: [],
        rejectsUnset: true,
        charge: io.charge,
        glob: () => [],
        get: (name) =>
          name === '?' ? `${status}` : (changes.get(name) ?? shell.variables.get(name)),
        set: (name, value) => changes.set(name, value),
        substitute(body) {
          const output = outputs[used++];
          if (output === undefined) throw new PendingSubstitution(body);
          return output;
        },
      });
      for (const [name, value] of changes) shell.variables.set(name, value);
      return result;
    } catch (pending) {
      if (!(pending instanceof PendingSubstitution)) throw pending;
      checkSupported(pending.body);
      const [code, printed] = yield* capture(io, (inner) =>
        runSubshell(pending.body, shell, inner),
      );
      shell.status = code;
      outputs.push(printed);
    }
  }
}

function* withRedirects(
  redirects: readonly Redirect[],
  shell: Shell,
  io: LineIo,
  action: (io: LineIo) => Program<number>,
): Program<number> {
  let inner = io;
  let stderr: 'shown' | 'dropped' | 'joined' = 'shown';
  let output: { file: string; isAppended: boolean } | null = null;
  for (const { fd, operator, target } of redirects) {
    const text = yield* expand(shell, io, (scope) => expandText(target, scope));
    if (fd === 2) stderr = operator === '>&' ? 'joined' : 'dropped';
    else if (operator === '>&') inner = { ...inner, out: io.err };
    else if (fd === 1) {
      // `2>&1 >file` keeps errors out of the file.
      if (stderr === 'joined') stderr = 'shown';
      output = { file: text, isAppended: operator === '>>' };
    } else {
      const input = operator === '<<' ? text : io.read(text);
      if (input === undefined) {
        io.err(`sh: ${text}: No such file or directory\n`);
        return 1;
      }
      inner = withInput(inner, input);
    }
  }
  const run = (last: LineIo) =>
    action({ ...last, err: { dropped: () => {}, joined: last.out, shown: io.err }[stderr] });
  if (output === null) return yield* run(inner);
  const { file, isAppended } = output;
  const [code, printed] = yield* capture(inner, run);
  if (file !== '/dev/null') io.write(file, `${(isAppended && io.read(file)) || ''}${printed}`);
  return code;
}

function* runCommand(node: SimpleCommand, shell: Shell, io: LineIo): Program<number> {
  const { status } = shell;
  const [name, ...args] = yield* expand(shell, io, (scope) =>
    // Braces expand only in a `for` list, because unquoted JSONPath and JSON are full of them.
    expandFields(node.words, { ...scope, dialect: 'ash' }),
  );
  for (const { name: key, value } of node.assignments) {
    // No command here reads its environment.
    const text = yield* expand(shell, io, (scope) => expandText(value, scope));
    assign(name === undefined ? shell.variables : new Map(), key, text);
  }
  if (name === 'export' || name === 'unset') {
    for (const [, key = '', value] of args.map((arg) => /^([^=]*)(?:=(.*))?$/s.exec(arg) ?? []))
      if (name === 'unset') shell.variables.delete(key);
      else if (value !== undefined) assign(shell.variables, key, value);
    return 0;
  }
  const hasSubstitution = node.assignments.some(({ value }) =>
    value.some(({ kind }) => kind === 'command'),
  );
  if (isKubectl(name) && shell.hasRunCommand && !io.isPiped)
    yield { kind: 'pause', after: KUBECTL_STARTUP_MICROS };
  shell.hasRunCommand = true;
  const code = hasSubstitution ? shell.status : 0;
  shell.status = status;
  return yield* withRedirects(node.redirects, shell, io, function* (inner) {
    return name === undefined ? code : yield* runTool(name, args, inner);
  });
}

function assign(variables: Map<string, string>, name: string, value: string): void {
  if (name === 'KUBECONFIG')
    throw new ShellError('KUBECONFIG is not modeled; use kubectl config use-context');
  if (!/^[a-z_]\w*$/i.test(name)) throw new ShellError(`export: '${name}' is not a valid name`);
  variables.set(name, value);
}
