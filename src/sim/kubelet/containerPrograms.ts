/**
 * Infers what a container's software does without running it: from its command, then a scenario's
 * `images` table, then the image name. The component's README lists the rules.
 */

import type { Micros } from '../kernel/types';
import type { Container, Probe } from '../kube/types';
import { getImageBaseName, normalizeImageReference } from './imageRegistry';
import type { ContainerProgram, ImageSpec, PodFault } from './types';

const SECOND = 1_000_000;

/** Any program not listed below serves until it is stopped, and then shuts down gracefully. */
const DEFAULT_SERVER: ContainerProgram = {
  ends: null,
  respondsAfter: 0,
  sigtermExitDelay: SECOND,
  ports: [],
  isWebServer: false,
  uses: { milliCpu: 0, bytes: 0, grows: 0 },
  asks: null,
  files: [],
};
/**
 * Images whose default program is a shell, which exits immediately without input, or prints a
 * greeting.
 */
const EXITING_IMAGES = /^(busybox|alpine|debian|ubuntu|fedora|bash|hello-world)$/;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { nginx: 80, httpd: 80, redis: 6379 };

export function inferProgram(container: Container, imageSpec: ImageSpec | null): ContainerProgram {
  const { command = [], args = [], image = '' } = container;
  const name = getImageBaseName(image);
  const isShell = imageSpec === null && EXITING_IMAGES.test(name);
  const imageProgram: ContainerProgram = {
    ...DEFAULT_SERVER,
    ...(isShell && { ends: { after: 0, exitCode: 0 }, respondsAfter: null }),
    ports: inferPorts(container, DEFAULT_PORTS[name]),
    isWebServer: DEFAULT_PORTS[name] === 80,
    ...(imageSpec !== null && {
      respondsAfter: imageSpec.ready,
      ...(imageSpec.hangs !== undefined && { hangs: imageSpec.hangs }),
      uses: imageSpec.uses,
      asks: imageSpec.asks,
      ends: imageSpec.exits === null ? null : { after: imageSpec.after, exitCode: imageSpec.exits },
    }),
  };
  if (command.length === 0 && !(isShell && args.length > 0)) return imageProgram;
  return interpretCommand([...command, ...args], imageProgram);
}

/** Severity of injected faults. A scenario's `images` table can set other values. */
const SLOW_START_MICROS: Micros = 30 * SECOND;
const LEAK_BYTES_PER_SECOND = 100 * 2 ** 20;
const DISK_FILL_BYTES_PER_SECOND = 2 ** 30;

/** Returns a program's behavior when a fault is injected `age` after its start. */
export function withFault(
  program: ContainerProgram,
  fault: PodFault,
  age: Micros,
): ContainerProgram {
  const { respondsAfter, uses } = program;
  // Usage is computed from the start time, so growth that begins later needs a negative offset.
  const addGrowth = (rate: number, { bytes, grows } = { bytes: 0, grows: 0 }) => ({
    bytes: bytes - (rate * age) / SECOND,
    grows: grows + rate,
  });
  switch (fault) {
    case 'startSlowly':
      return {
        ...program,
        respondsAfter: respondsAfter === null ? null : respondsAfter + SLOW_START_MICROS,
      };
    case 'crash':
      return { ...program, ends: { after: age, exitCode: 1 } };
    case 'hang':
      return { ...program, hangs: age + 1, ends: null, sigtermExitDelay: null };
    case 'leak':
      return { ...program, uses: { ...uses, ...addGrowth(LEAK_BYTES_PER_SECOND, uses) } };
    case 'fillDisk':
      return {
        ...program,
        uses: { ...uses, disk: addGrowth(DISK_FILL_BYTES_PER_SECOND, uses.disk) },
      };
    case 'recover':
      return program;
  }
}

export function isHung({ hangs }: ContainerProgram, age: Micros): boolean {
  return hangs !== undefined && age >= hangs;
}

/**
 * A `containerPort` does not make a program listen. It is trusted only if the program or its
 * configuration is unknown.
 */
function inferPorts(container: Container, defaultPort: number | undefined): number[] {
  const { image = '', command = [], args = [], volumeMounts = [], ports = [] } = container;
  const declared = ports.map(({ containerPort }) => containerPort);
  // Controllers and agents, which are started with arguments, often have an undeclared health port.
  const probed = [container.startupProbe, container.livenessProbe, container.readinessProbe]
    .map((probe) => probe?.httpGet?.port)
    .filter((port) => typeof port === 'number');
  if (defaultPort === undefined)
    return declared.length > 0 && args.length > 0 ? [...declared, ...probed] : declared;
  const mounts = volumeMounts.filter(({ mountPath }) => !/^\/var\/run\/secrets\//.test(mountPath));
  const isUnmodified =
    normalizeImageReference(image).startsWith('docker.io/library/') &&
    command.length + args.length + mounts.length === 0;
  return isUnmodified ? [defaultPort] : [defaultPort, ...declared];
}

/**
 * What is merely assumed about a statement: that it exists, succeeds, runs forever, or runs forever
 * without using resources.
 */
export type CommandAssumption = 'exists' | 'succeeds' | 'runs' | 'idles';

/**
 * Returns the first statement for each kind of assumption. Empty if the whole command is
 * understood.
 */
export function findCommandAssumptions(
  image: string,
  command: readonly string[],
  args: readonly string[],
): { [G in CommandAssumption]?: string } {
  const name = getImageBaseName(image);
  if (command.length === 0 && !EXITING_IMAGES.test(name)) return {};
  const words = [...command, ...args];
  const [first = ''] = words;
  const assumptions: { [G in CommandAssumption]?: string } = {};
  if (/busybox|alpine/.test(image) && /^(.*\/)?[bd]ash$/.test(first)) assumptions.exists = first;
  interpretCommand(words, DEFAULT_SERVER, (assumption, statement) => {
    assumptions[assumption] ??= statement.join(' ').replace(/\s+/g, ' ');
  });
  return assumptions;
}

/** Programs whose purpose is to consume resources. */
const RESOURCE_HOGS =
  /^(.*\/)?(stress(-ng)?|dd|yes|fallocate|sysbench|fio|memtester)$|^\/dev\/(zero|u?random)$/;

/**
 * Whether the exit code depends on files, the network or an expansion, none of which is simulated.
 */
function mayFail(name: string, args: readonly string[]): boolean {
  if (args.includes('|')) return true;
  if (name === 'exit') return !/^\d+$/.test(args[0] ?? '');
  if (name === 'sleep')
    return args.length === 0 || args.some((text) => text !== '0' && parseSleepSeconds(text) === 0);
  if (/^(touch|mkdir)$/.test(name)) return args.some((word) => !/^(-|\/tmp\/[^/]+$)/.test(word));
  if (/^(cat|ls|env|id)$/.test(name)) return args.some((word) => !word.startsWith('-'));
  return /^(cp|mv|rm|chmod|test|\[|wget|curl|nslookup|perl)$/.test(name);
}

/** Commands that take negligible time. */
const INSTANT_COMMANDS =
  /^(:|true|echo|printf|date|ls|cat|env|hostname|pwd|id|uname|mkdir|cp|mv|chmod|set|export|trap|test|\[|wget|curl|nslookup|perl|done|fi)$/;
const SHELL_TOKEN_PATTERN = /'[^']*'|"[^"]*"|&&|\|\||[;\n|]|[^\s;&|'"]+/g;

/** Interprets a command or shell script statement by statement. */
function interpretCommand(
  words: readonly string[],
  baseProgram: ContainerProgram,
  onAssumption?: (assumption: CommandAssumption, statement: readonly string[]) => void,
): ContainerProgram {
  const isShell = /^(.*\/)?(ba|da|a)?sh$/.test(words[0] ?? '') && words[1] === '-c';
  const statements = isShell ? splitStatements(words[2] ?? '') : [{ operator: ';', words }];
  // PID 1 of a container ignores SIGTERM unless it installs a handler (pid_namespaces(7)).
  const stopDelay = statements.some(({ words: [first] }) => first === 'trap') ? SECOND : null;
  const files = new Map<string, { from: Micros; to: Micros }>();
  let at: Micros = 0;
  let exitCode = 0;
  /**
   * The last statement, if its success is only assumed. This matters only where its exit code is
   * used.
   */
  let uncertainStatement: readonly string[] | null = null;
  let errexit = false;
  const buildProgram = (change: Partial<ContainerProgram>): ContainerProgram => ({
    ...baseProgram,
    ends: null,
    respondsAfter: null,
    sigtermExitDelay: stopDelay,
    files: [...files].map(([path, span]) => ({ path, ...span })),
    ...change,
  });
  for (const [i, { operator, words: statementWords }] of statements.entries()) {
    if (uncertainStatement && (errexit || operator === '&&' || operator === '||'))
      onAssumption?.('succeeds', uncertainStatement);
    if ((operator === '&&' && exitCode !== 0) || (operator === '||' && exitCode === 0)) continue;
    const [first = '', ...others] = statementWords.filter((word) => !/^(do|then|else)$/.test(word));
    const [name = '', ...args] = first === 'exec' ? others : [first, ...others];
    if (name === 'exit' && (args[0] ?? '$?') === '$?') break;
    const program = name.replace(/^.*\//, '');
    exitCode = program === 'false' ? 1 : 0;
    uncertainStatement = mayFail(program, args) ? statementWords : null;
    if (name === 'set' && args.some((word) => /^[-+]\w*e|^errexit$/.test(word)))
      errexit = args[0]?.startsWith('-') === true;
    if (errexit && exitCode !== 0 && !/&&|\|\|/.test(statements[i + 1]?.operator ?? '')) break;
    const createdFiles = name === 'touch' ? args : getRedirectTargets(statementWords);
    for (const path of createdFiles) files.set(path, { from: at, to: Number.MAX_SAFE_INTEGER });
    if (name === 'rm') {
      for (const path of args) {
        const file = files.get(path);
        if (file !== undefined) files.set(path, { ...file, to: at });
      }
    } else if (name === 'sleep') {
      at += args.reduce((sum, text) => sum + parseSleepSeconds(text), 0) * SECOND;
    } else if (name === 'exit') {
      exitCode = Number(args[0] ?? 0) & 255;
      break;
    } else if (/^(while|until)$/.test(name)) {
      const loop = statements.slice(i).flatMap((item) => item.words);
      const isBusy = !loop.includes('sleep') || loop.some((word) => RESOURCE_HOGS.test(word));
      if (name === 'until' || !/^(true|:|sleep)$/.test(args[0] ?? ''))
        onAssumption?.('runs', statementWords);
      else if (isBusy) onAssumption?.('idles', statementWords);
      // Loops in manifests are assumed to be infinite.
      at = Number.POSITIVE_INFINITY;
    } else if (program !== 'false' && name !== 'touch' && !INSTANT_COMMANDS.test(program)) {
      onAssumption?.(
        statementWords.some((word) => RESOURCE_HOGS.test(word)) ? 'idles' : 'runs',
        statementWords,
      );
      const isPid1 = first === 'exec' || statements.length === 1;
      return buildProgram({
        respondsAfter: baseProgram.respondsAfter === null ? null : at,
        ...(isPid1 && { sigtermExitDelay: baseProgram.sigtermExitDelay }),
      });
    }
    if (at === Number.POSITIVE_INFINITY) return buildProgram({});
  }
  if (uncertainStatement) onAssumption?.('succeeds', uncertainStatement);
  return buildProgram({ ends: { after: at, exitCode } });
}

function splitStatements(script: string): { operator: string; words: string[] }[] {
  const statements = [{ operator: ';', words: [] as string[] }];
  for (const token of script.match(SHELL_TOKEN_PATTERN) ?? []) {
    if (/^(&&|\|\||[;\n])$/.test(token)) statements.push({ operator: token, words: [] });
    else statements.at(-1)?.words.push(token.replace(/^(['"])(.*)\1$/s, '$2'));
  }
  return statements.filter(({ words }) => words.length > 0);
}

function getRedirectTargets(words: readonly string[]): string[] {
  return words.flatMap((word, i) => {
    const [, path] = /^>{1,2}(.*)$/.exec(word) ?? [];
    return path === undefined ? [] : [path === '' ? (words[i + 1] ?? '') : path];
  });
}

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = {
  '': 1,
  s: 1,
  m: 60,
  h: 3_600,
  d: 86_400,
};

function parseSleepSeconds(text: string): number {
  if (text === 'infinity' || text === 'inf') return Number.POSITIVE_INFINITY;
  const [, number = '0', unit = ''] = /^(\d*\.?\d+)([smhd]?)$/.exec(text) ?? [];
  return Number(number) * (SECONDS_PER_UNIT[unit] ?? 1);
}

/** Returns how long a command takes, such as a preStop hook. */
export function getCommandDuration(words: readonly string[]): Micros {
  return interpretCommand(words, DEFAULT_SERVER).ends?.after ?? 0;
}

/**
 * Returns null if a probe succeeds `age` after the container's start, or else the failure message
 * that the kubelet gets (pkg/probe). Network errors use Go's and the server's wording; command
 * output uses busybox's.
 */
export function simulateProbe(
  program: ContainerProgram,
  probe: Probe,
  container: { readonly address: string; readonly age: Micros; readonly ports: Container['ports'] },
): string | null {
  const { address, age, ports = [] } = container;
  const { exec, httpGet, tcpSocket, grpc } = probe;
  const isUp = program.respondsAfter !== null && age >= program.respondsAfter;
  const isSilent = isHung(program, age);
  if (exec !== undefined)
    return simulateExecProbe(program, exec.command ?? [], age, isUp && !isSilent);
  const portSpec = (httpGet ?? tcpSocket ?? grpc)?.port ?? 0;
  const port =
    typeof portSpec === 'number'
      ? portSpec
      : (ports.find(({ name }) => name === portSpec)?.containerPort ?? 0);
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

function simulateExecProbe(
  program: ContainerProgram,
  words: readonly string[],
  age: Micros,
  isUp: boolean,
): string | null {
  const path = words.at(-1) ?? '';
  if (/^(cat|ls|test)$/.test(words[0] ?? '') && path.startsWith('/')) {
    const fileExists = program.files.some((file) => file.path === path && isWithin(file, age));
    return fileExists ? null : `cat: can't open '${path}': No such file or directory`;
  }
  const { ends } = interpretCommand(words, DEFAULT_SERVER);
  if (ends !== null) return ends.exitCode === 0 ? null : '';
  // Assume a tool that queries the program, such as pg_isready.
  return isUp ? null : '';
}

function isWithin({ from, to }: ContainerProgram['files'][number], age: Micros): boolean {
  return from <= age && age < to;
}

/** Returns when a probe's result may next differ from that at `age`, or null for never. */
export function findNextProgramChange(
  { respondsAfter, hangs = -1, files }: ContainerProgram,
  age: Micros,
): Micros | null {
  const changes = [respondsAfter ?? -1, hangs, ...files.flatMap(({ from, to }) => [from, to])];
  const later = changes.filter((changeAt) => changeAt > age && changeAt < Number.MAX_SAFE_INTEGER);
  return later.length === 0 ? null : Math.min(...later);
}
