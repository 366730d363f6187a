import type { Micros } from '../../../kernel/types';
import type { Container, Probe } from '../../../kube/types';
import type { Fault, ImageSpec, Program } from '../types';
import { fullReference, repositoryOf } from './registry';

/**
 * What the software in containers does. Nobody runs it here: it is told by its command, by a scenario's table of
 * images, or by the image's name, in this order. The rules are listed in the component's README.
 */

const SECOND = 1_000_000;

/** Whatever is none of the programs below serves until it is told to stop, and then ends what it has begun. */
const SERVER: Program = {
  ends: null,
  answers: 0,
  stops: SECOND,
  ports: [],
  isWebServer: false,
  uses: { milliCpu: 0, bytes: 0, grows: 0 },
  asks: null,
  files: [],
};
/** Images whose own program is a shell, which ends at once where nobody types, or a greeting. */
const ENDING = /^(busybox|alpine|debian|ubuntu|fedora|bash|hello-world)$/;
const PORTS: Readonly<Record<string, number>> = { nginx: 80, httpd: 80, redis: 6379 };

/** What a container's program will do, from its start on. */
export function programOf(container: Container, known: ImageSpec | null): Program {
  const { command = [], args = [], image = '' } = container;
  const name = repositoryOf(image);
  const isShell = known === null && ENDING.test(name);
  const own: Program = {
    ...SERVER,
    ...(isShell && { ends: { after: 0, exitCode: 0 }, answers: null }),
    ports: portsOf(container, PORTS[name]),
    isWebServer: PORTS[name] === 80,
    ...(known !== null && {
      answers: known.ready,
      ...(known.hangs !== undefined && { hangs: known.hangs }),
      uses: known.uses,
      asks: known.asks,
      ends: known.exits === null ? null : { after: known.after, exitCode: known.exits },
    }),
  };
  if (command.length === 0 && !(isShell && args.length > 0)) return own;
  return run([...command, ...args], own);
}

/** How bad a fault is that a verb gives; in a scenario's `images` one chooses. */
const SLOW_START: Micros = 30 * SECOND;
const LEAK = 100 * 2 ** 20;
const WRITING = 2 ** 30;

/** What a program does that gets a fault `age` after its start. */
export function withFault(program: Program, fault: Fault, age: Micros): Program {
  const { answers, uses } = program;
  // Use is counted from the start, so what begins later starts below zero.
  const faster = (by: number, { bytes, grows } = { bytes: 0, grows: 0 }) => ({
    bytes: bytes - (by * age) / SECOND,
    grows: grows + by,
  });
  switch (fault) {
    case 'startSlowly':
      return { ...program, answers: answers === null ? null : answers + SLOW_START };
    case 'crash':
      return { ...program, ends: { after: age, exitCode: 1 } };
    case 'hang':
      return { ...program, hangs: age + 1, ends: null, stops: null };
    case 'leak':
      return { ...program, uses: { ...uses, ...faster(LEAK, uses) } };
    case 'fillDisk':
      return { ...program, uses: { ...uses, disk: faster(WRITING, uses.disk) } };
    case 'recover':
      return program;
  }
}

export function isHung({ hangs }: Program, age: Micros): boolean {
  return hangs !== undefined && age >= hangs;
}

/** A `containerPort` makes nobody listen. It is believed only where the program or its configuration is unknown. */
function portsOf(container: Container, usual: number | undefined): number[] {
  const { image = '', command = [], args = [], volumeMounts = [], ports = [] } = container;
  const named = ports.map(({ containerPort }) => containerPort);
  // Controllers and agents, which are started with arguments, often have a port for their health that they do not name.
  const probed = [container.startupProbe, container.livenessProbe, container.readinessProbe]
    .map((probe) => probe?.httpGet?.port)
    .filter((port) => typeof port === 'number');
  if (usual === undefined)
    return named.length > 0 && args.length > 0 ? [...named, ...probed] : named;
  const mounts = volumeMounts.filter(({ mountPath }) => !/^\/var\/run\/secrets\//.test(mountPath));
  const isAsPublished =
    fullReference(image).startsWith('docker.io/library/') &&
    command.length + args.length + mounts.length === 0;
  return isAsPublished ? [usual] : [usual, ...named];
}

/** What a statement is only taken to do: to exist, to succeed, to run for ever, or that without using anything. */
export type Guess = 'exists' | 'succeeds' | 'runs' | 'idles';

/** The first statement of each kind; none = all of the command is followed. */
export function guessesIn(
  image: string,
  command: readonly string[],
  args: readonly string[],
): { [G in Guess]?: string } {
  const name = repositoryOf(image);
  if (command.length === 0 && !ENDING.test(name)) return {};
  const words = [...command, ...args];
  const [first = ''] = words;
  const guesses: { [G in Guess]?: string } = {};
  if (/busybox|alpine/.test(image) && /^(.*\/)?[bd]ash$/.test(first)) guesses.exists = first;
  run(words, SERVER, (guess, statement) => {
    guesses[guess] ??= statement.join(' ').replace(/\s+/g, ' ');
  });
  return guesses;
}

/** Programs that one starts for what they use. */
const GREEDY =
  /^(.*\/)?(stress(-ng)?|dd|yes|fallocate|sysbench|fio|memtester)$|^\/dev\/(zero|u?random)$/;

/** Whether its exit code hangs on files, the network or an expansion, of which nothing is known here. */
function mayFail(name: string, given: readonly string[]): boolean {
  if (given.includes('|')) return true;
  if (name === 'exit') return !/^\d+$/.test(given[0] ?? '');
  if (name === 'sleep')
    return given.length === 0 || given.some((text) => text !== '0' && secondsOf(text) === 0);
  if (/^(touch|mkdir)$/.test(name)) return given.some((word) => !/^(-|\/tmp\/[^/]+$)/.test(word));
  if (/^(cat|ls|env|id)$/.test(name)) return given.some((word) => !word.startsWith('-'));
  return /^(cp|mv|rm|chmod|test|\[|wget|curl|nslookup|perl)$/.test(name);
}

/** Commands that do their work in no time worth counting. */
const QUICK =
  /^(:|true|echo|printf|date|ls|cat|env|hostname|pwd|id|uname|mkdir|cp|mv|chmod|set|export|trap|test|\[|wget|curl|nslookup|perl|done|fi)$/;
const WORDS = /'[^']*'|"[^"]*"|&&|\|\||[;\n|]|[^\s;&|'"]+/g;

/** Follows a command, or a shell's script, statement by statement. */
function run(
  words: readonly string[],
  server: Program,
  guessed?: (guess: Guess, statement: readonly string[]) => void,
): Program {
  const isShell = /^(.*\/)?(ba|da|a)?sh$/.test(words[0] ?? '') && words[1] === '-c';
  const statements = isShell ? statementsOf(words[2] ?? '') : [{ glue: ';', words }];
  // Who is the first process of a container hears no SIGTERM unless it asks for it (pid_namespaces(7)).
  const hears = statements.some(({ words: [first] }) => first === 'trap') ? SECOND : null;
  const files = new Map<string, { from: Micros; to: Micros }>();
  let at: Micros = 0;
  let exitCode = 0;
  /** The last statement, if its success is a guess. That matters only where somebody looks at its code. */
  let doubted: readonly string[] | null = null;
  let endsOnError = false;
  const done = (change: Partial<Program>): Program => ({
    ...server,
    ends: null,
    answers: null,
    stops: hears,
    files: [...files].map(([path, span]) => ({ path, ...span })),
    ...change,
  });
  for (const [i, { glue, words: all }] of statements.entries()) {
    if (doubted && (endsOnError || glue === '&&' || glue === '||')) guessed?.('succeeds', doubted);
    if ((glue === '&&' && exitCode !== 0) || (glue === '||' && exitCode === 0)) continue;
    const [first = '', ...others] = all.filter((word) => !/^(do|then|else)$/.test(word));
    const [name = '', ...given] = first === 'exec' ? others : [first, ...others];
    if (name === 'exit' && (given[0] ?? '$?') === '$?') break;
    const program = name.replace(/^.*\//, '');
    exitCode = program === 'false' ? 1 : 0;
    doubted = mayFail(program, given) ? all : null;
    if (name === 'set' && given.some((word) => /^[-+]\w*e|^errexit$/.test(word)))
      endsOnError = given[0]?.startsWith('-') === true;
    if (endsOnError && exitCode !== 0 && !/&&|\|\|/.test(statements[i + 1]?.glue ?? '')) break;
    const made = name === 'touch' ? given : writtenTo(all);
    for (const path of made) files.set(path, { from: at, to: Number.MAX_SAFE_INTEGER });
    if (name === 'rm') {
      for (const path of given) {
        const file = files.get(path);
        if (file !== undefined) files.set(path, { ...file, to: at });
      }
    } else if (name === 'sleep') {
      at += given.reduce((sum, text) => sum + secondsOf(text), 0) * SECOND;
    } else if (name === 'exit') {
      exitCode = Number(given[0] ?? 0) & 255;
      break;
    } else if (/^(while|until)$/.test(name)) {
      const loop = statements.slice(i).flatMap((one) => one.words);
      const isBusy = !loop.includes('sleep') || loop.some((word) => GREEDY.test(word));
      if (name === 'until' || !/^(true|:|sleep)$/.test(given[0] ?? '')) guessed?.('runs', all);
      else if (isBusy) guessed?.('idles', all);
      // Loops in manifests are those that never end.
      at = Number.POSITIVE_INFINITY;
    } else if (program !== 'false' && name !== 'touch' && !QUICK.test(program)) {
      guessed?.(all.some((word) => GREEDY.test(word)) ? 'idles' : 'runs', all);
      const isFirst = first === 'exec' || statements.length === 1;
      return done({
        answers: server.answers === null ? null : at,
        ...(isFirst && { stops: server.stops }),
      });
    }
    if (at === Number.POSITIVE_INFINITY) return done({});
  }
  if (doubted) guessed?.('succeeds', doubted);
  return done({ ends: { after: at, exitCode } });
}

function statementsOf(script: string): { glue: string; words: string[] }[] {
  const statements = [{ glue: ';', words: [] as string[] }];
  for (const token of script.match(WORDS) ?? []) {
    if (/^(&&|\|\||[;\n])$/.test(token)) statements.push({ glue: token, words: [] });
    else statements.at(-1)?.words.push(token.replace(/^(['"])(.*)\1$/s, '$2'));
  }
  return statements.filter(({ words }) => words.length > 0);
}

function writtenTo(words: readonly string[]): string[] {
  return words.flatMap((word, i) => {
    const [, path] = /^>{1,2}(.*)$/.exec(word) ?? [];
    return path === undefined ? [] : [path === '' ? (words[i + 1] ?? '') : path];
  });
}

const UNITS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3_600, d: 86_400 };

function secondsOf(text: string): number {
  if (text === 'infinity' || text === 'inf') return Number.POSITIVE_INFINITY;
  const [, number = '0', unit = ''] = /^(\d*\.?\d+)([smhd]?)$/.exec(text) ?? [];
  return Number(number) * (UNITS[unit] ?? 1);
}

/** How long a hook before the end takes: what its command takes. */
export function lengthOf(words: readonly string[]): Micros {
  return run(words, SERVER).ends?.after ?? 0;
}

/**
 * What a probe finds `age` after the container's start; null = all is well, else the reason as the kubelet hears it
 * (pkg/probe). What the network answers is Go's and the server's, what a command prints is busybox's.
 */
export function findingOf(
  program: Program,
  probe: Probe,
  at: { readonly address: string; readonly age: Micros; readonly ports: Container['ports'] },
): string | null {
  const { address, age, ports = [] } = at;
  const { exec, httpGet, tcpSocket, grpc } = probe;
  const isUp = program.answers !== null && age >= program.answers;
  const isSilent = isHung(program, age);
  if (exec !== undefined)
    return findingOfCommand(program, exec.command ?? [], age, isUp && !isSilent);
  const wanted = (httpGet ?? tcpSocket ?? grpc)?.port ?? 0;
  const port =
    typeof wanted === 'number'
      ? wanted
      : (ports.find(({ name }) => name === wanted)?.containerPort ?? 0);
  const target = `${address}:${port}`;
  const refused = `dial tcp ${target}: connect: connection refused`;
  const listens = isUp && (program.ports.length === 0 || program.ports.includes(port));
  if (grpc !== undefined)
    return listens && !isSilent
      ? null
      : `timeout: failed to connect service "${target}" within ${probe.timeoutSeconds ?? 1}s: context deadline exceeded`;
  if (httpGet === undefined) return listens ? null : refused;
  const { path = '/' } = httpGet;
  if (!listens) return `Get "http://${target}${path}": ${refused}`;
  if (isSilent)
    return `Get "http://${target}${path}": context deadline exceeded (Client.Timeout exceeded while awaiting headers)`;
  return program.isWebServer && !/^\/(index\.html)?(\?|$)/.test(path)
    ? 'HTTP probe failed with statuscode: 404'
    : null;
}

function findingOfCommand(
  program: Program,
  words: readonly string[],
  age: Micros,
  isUp: boolean,
): string | null {
  const path = words.at(-1) ?? '';
  if (/^(cat|ls|test)$/.test(words[0] ?? '') && path.startsWith('/')) {
    const isThere = program.files.some((file) => file.path === path && isWithin(file, age));
    return isThere ? null : `cat: can't open '${path}': No such file or directory`;
  }
  const { ends } = run(words, SERVER);
  if (ends !== null) return ends.exitCode === 0 ? null : '';
  // Some tool that asks the program, such as pg_isready.
  return isUp ? null : '';
}

function isWithin({ from, to }: Program['files'][number], age: Micros): boolean {
  return from <= age && age < to;
}

/** When a probe may find something else than at `age`; null = never again. */
export function changeAfter({ answers, hangs = -1, files }: Program, age: Micros): Micros | null {
  const changes = [answers ?? -1, hangs, ...files.flatMap(({ from, to }) => [from, to])];
  const later = changes.filter((one) => one > age && one < Number.MAX_SAFE_INTEGER);
  return later.length === 0 ? null : Math.min(...later);
}
