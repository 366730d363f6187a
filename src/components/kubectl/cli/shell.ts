import { parse } from 'shell-quote';
import { base64 } from '../../etcd/ctl/printData';
import { kubectl, type Machine } from './kubectlLine';
import { type Program, wellFormed } from './program';

/** As much of a shell as one needs around kubectl: pipes into a few filters, `>`, `2>`, `<`, `$?`, `&&`, `||` and `;`. */

interface Stage {
  readonly words: string[];
  from?: string;
  to?: string;
  isAppended?: boolean;
  /** Where standard error goes: nowhere, or with standard output. */
  errors?: 'dropped' | 'joined';
}
interface Pipeline {
  /** What stands before it. */
  readonly after: string;
  readonly stages: Stage[];
}

/** Microseconds until the next kubectl of a line has started; without them it would outrun the API server's caches. */
const START = 50_000;
/** Stands for `$?`, and before a redirection of standard error. No line has it: see `pipelinesOf`. */
const MARK = '\0';

/** Runs a line; returns its exit code. */
export function* runLine(line: string, machine: Machine): Program<number> {
  const pipelines = pipelinesOf(wellFormed(line));
  if (typeof pipelines === 'string') {
    machine.err(`sh: ${pipelines}\n`);
    return 2;
  }
  let code = 0;
  for (const [i, { after, stages }] of pipelines.entries()) {
    if (after !== ';' && (after === '&&') !== (code === 0)) continue;
    const filled = stages.map((stage) => ({
      ...stage,
      words: stage.words.map((word) => word.replaceAll(`${MARK}?`, `${code}`)),
    }));
    if (i > 0 && isKubectl(filled[0]?.words[0])) yield { kind: 'pause', after: START };
    code = yield* runPipeline(filled, machine);
  }
  return code;
}

const isKubectl = (name: string | undefined) => name === 'kubectl' || name === 'k';

function pipelinesOf(line: string): Pipeline[] | string {
  if (line.includes(MARK)) return 'a line cannot hold the character NUL';
  // The parser tells neither `2>` from `2 >` nor `$?` from `'$?'`.
  const marked = line
    .replaceAll('\\\n', '')
    .replace(
      /\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?<=^|\s)(?:2>\s*(?:&1|\/dev\/null)(?![^\s;|&])|\d>)|\$\?/gs,
      (text) => {
        if (text === '1>') return '>';
        if (/^\d/.test(text)) return `${MARK}${text.replace(/\W/g, '')} `;
        return /^["$]/.test(text) ? text.replaceAll('$?', `${MARK}?`) : text;
      },
    );
  // Outside of single quotes a shell would put something in their place.
  if (/\$[({\w]|`/.test(line.replace(/'[^']*'|\\./g, '')))
    return 'variables and $(…) are not modelled; write the value, or put the text in single quotes';
  let stage: Stage = { words: [] };
  const pipelines: Pipeline[] = [{ after: ';', stages: [stage] }];
  const tokens = parse(marked, (name) => `$${name}`);
  for (let token = tokens.shift(); token !== undefined; token = tokens.shift()) {
    const word = wordOf(token);
    if (word === `${MARK}2devnull`) stage.errors = 'dropped';
    else if (word === `${MARK}21`) stage.errors = 'joined';
    else if (word?.[0] === MARK && word[1] !== '?')
      return `${word[1]}> is modelled as 2>/dev/null and 2>&1 only`;
    else if (word !== null) stage.words.push(word);
    if (typeof token === 'string' || !('op' in token) || word !== null) continue;
    const { op } = token;
    if (op === '>' || op === '>>' || op === '<') {
      const file = wordOf(tokens.shift() ?? { comment: '' });
      if (file === null) return `a file's name must follow ${op}`;
      // `2>&1 >file` leaves the errors where standard output was.
      if (op !== '<' && stage.errors === 'joined') delete stage.errors;
      Object.assign(stage, op === '<' ? { from: file } : { to: file, isAppended: op === '>>' });
      continue;
    }
    if (!['|', '&&', '||', ';'].includes(op))
      return `${op} is not modelled; there is | > >> 2> < && || ;`;
    if (stage.words.length === 0) return `syntax error near unexpected token '${op}'`;
    stage = { words: [] };
    if (op === '|') pipelines.at(-1)?.stages.push(stage);
    else pipelines.push({ after: op, stages: [stage] });
  }
  return pipelines;
}

/** Nothing is expanded: a pattern stays as it was written. */
function wordOf(token: ReturnType<typeof parse>[number]): string | null {
  return typeof token === 'string' ? token : 'pattern' in token ? token.pattern : null;
}

/** One stage after the other, each with all that the one before has printed. */
function* runPipeline(stages: readonly Stage[], machine: Machine): Program<number> {
  let [input, code] = [machine.read('-'), 0];
  for (const [i, { words, from, to, isAppended, errors }] of stages.entries()) {
    const stdin = from === undefined ? input : machine.read(from);
    if (stdin === undefined && from !== undefined) {
      machine.err(`sh: ${from}: No such file or directory\n`);
      return 1;
    }
    let printed = '';
    const isShown = i === stages.length - 1 && to === undefined;
    const out = (text: string) => {
      printed += text;
    };
    const read = (file: string) => (file === '-' ? stdin : machine.read(file));
    const piped = { ...machine, read, ...(!isShown && { out }) };
    const err = { dropped: () => {}, joined: piped.out, shown: machine.err }[errors ?? 'shown'];
    code = yield* runWords(words, { ...piped, err });
    if (to !== undefined && to !== '/dev/null')
      machine.write(to, `${(isAppended && machine.read(to)) || ''}${printed}`);
    input = to === undefined ? printed : '';
  }
  return code;
}

function* runWords([name, ...words]: readonly string[], machine: Machine): Program<number> {
  if (name === undefined) return 0;
  if (isKubectl(name)) return yield* kubectl(words, machine);
  if (name === 'xargs' && isKubectl(words[0])) {
    const more = machine.read('-')?.match(/\S+/g) ?? [];
    return (yield* kubectl([...words.slice(1), ...more], machine)) === 0 ? 0 : 123;
  }
  if (name === 'sleep' && /^\d{1,5}(\.\d+)?$/.test(words.join(' '))) {
    yield { kind: 'pause', after: Math.round(Number(words[0]) * 1e6) };
    return 0;
  }
  const tool = Object.hasOwn(TOOLS, name) ? TOOLS[name] : undefined;
  if (tool === undefined) {
    machine.err(
      `sh: ${name}: command not found; there is kubectl, xargs kubectl, sleep, ${Object.keys(TOOLS).join(', ')}${name === 'jq' ? '; kubectl itself picks fields with -o jsonpath' : ''}\n`,
    );
    return 127;
  }
  const options = words.filter((word) => /^-./.test(word));
  const stray = options.find((option) => !tool.options.test(option));
  if (stray !== undefined) {
    machine.err(`${name}: ${stray} is not modelled\n`);
    return 2;
  }
  try {
    const text = tool.run(
      words.filter((word) => !options.includes(word)),
      options.join(''),
      machine,
    );
    machine.out(text);
    return name === 'grep' && text === '' ? 1 : 0;
  } catch (error) {
    // A file that is not there, a pattern or a text that cannot be read.
    machine.err(`${name}: ${(error as Error).message}\n`);
    return 2;
  }
}

interface Tool {
  readonly options: RegExp;
  /** `options` are joined: `-i-v`. */
  run(args: readonly string[], options: string, machine: Machine): string;
}

function textOf(files: readonly string[], { read }: Machine): string {
  const missing = files.find((file) => read(file) === undefined);
  if (missing !== undefined) throw new Error(`${missing}: No such file or directory`);
  return (files.length === 0 ? ['-'] : files).map((file) => read(file) ?? '').join('');
}

const linesOf = (files: readonly string[], machine: Machine) =>
  textOf(files, machine).match(/.*\n|.+/g) ?? [];
const ended = (lines: readonly string[]) =>
  lines.map((line) => line.replace(/\n?$/, '\n')).join('');

/** `-3`, `-n3` and `-n 3`. */
function cutting(cut: (lines: string[], count: number) => string[]): Tool {
  return {
    options: /^-(n|n?\d+)$/,
    run(args, options, machine) {
      const [count = '10', ...files] =
        options === '-n' ? args : [/\d+/.exec(options)?.[0] ?? '10', ...args];
      return cut(linesOf(files, machine), Number(count)).join('');
    },
  };
}

const NONE = /^$/;

const TOOLS: Readonly<Record<string, Tool>> = {
  cat: { options: NONE, run: (files, _, machine) => textOf(files, machine) },
  echo: {
    options: /^-n$/,
    run: (words, options) => words.join(' ') + (options === '' ? '\n' : ''),
  },
  ls: {
    options: NONE,
    run: (_, __, { files }) => ended(files().filter((name) => !name.startsWith('.'))),
  },
  grep: {
    options: /^-([ivcEPF]+|[AB]\d*)$/,
    run(args, options, machine) {
      const given = [...args];
      const around = (letter: string) => {
        const count = new RegExp(`-${letter}(\\d*)`).exec(options)?.[1] ?? '0';
        return Number(count === '' ? given.shift() : count);
      };
      const [after, before] = [around('A'), around('B')];
      const [pattern = '', ...files] = given;
      const form = patternOf(pattern, options);
      const lines = linesOf(files, machine);
      const hits = lines.map(
        (line) => form.test(line.trimEnd().slice(0, 2_000)) !== options.includes('v'),
      );
      if (options.includes('c')) return `${hits.filter(Boolean).length}\n`;
      return ended(
        lines.filter((_, i) => hits.slice(Math.max(0, i - after), i + before + 1).includes(true)),
      );
    },
  },
  awk: {
    options: NONE,
    run([program = '', ...files], _, machine) {
      const [, skipped = '0', columns] =
        /^\s*(?:NR\s*>\s*(\d+)\s*)?\{\s*print ([$\dNF, ]+)\}\s*$/.exec(program) ?? [];
      const wanted = columns?.split(',').map((one) => /^ *\$(\d+|NF) *$/.exec(one)?.[1]);
      if (wanted === undefined || wanted.includes(undefined))
        throw new Error("only columns are modelled: 'NR>1 {print $1, $NF}'");
      const print = (line: string) => {
        const fields = [line.replace(/\n$/, ''), ...line.trim().split(/\s+/)];
        return `${wanted.map((one) => fields.at(one === 'NF' ? -1 : Number(one)) ?? '').join(' ')}\n`;
      };
      return linesOf(files, machine).slice(Number(skipped)).map(print).join('');
    },
  },
  head: cutting((lines, count) => lines.slice(0, count)),
  tail: cutting((lines, count) => lines.slice(Math.max(0, lines.length - count))),
  sort: { options: NONE, run: (files, _, machine) => ended(linesOf(files, machine).sort()) },
  wc: {
    options: /^-l$/,
    run(files, options, machine) {
      if (options === '') throw new Error('only -l is modelled');
      return `${textOf(files, machine).split('\n').length - 1}\n`;
    },
  },
  base64: {
    options: /^(-d|--decode)$/,
    run: (files, options, machine) =>
      options === ''
        ? `${base64(textOf(files, machine))}\n`
        : new TextDecoder().decode(
            Uint8Array.from(atob(textOf(files, machine)), (one) => one.charCodeAt(0)),
          ),
  },
};

/** A line may come with a link, so a pattern whose search could last for ever is refused. */
function patternOf(pattern: string, options: string): RegExp {
  const swap = (text: string) => (text.length === 2 ? text.slice(1) : `\\${text}`);
  const source = options.includes('F')
    ? pattern.replace(/[^\w\s]/g, '\\$&')
    : /[EP]/.test(options)
      ? pattern
      : pattern.replace(/\\?[|+?(){}]/g, swap);
  const bare = source.replace(/\\./g, 'x');
  if (/\)[*+{]/.test(bare) || (bare.match(/[*+?{]/g) ?? []).length > 2)
    throw new Error('a repeated group, or more than two repetitions, is not modelled');
  return new RegExp(source, options.includes('i') ? 'i' : '');
}
