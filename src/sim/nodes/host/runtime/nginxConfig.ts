/** Reads the part of nginx's configuration that decides ports and responses. */

import type { FileTree } from '../../../kube/component-base/files';

export interface NginxLocation {
  /** `=`, `^~`, `~`, `~*`, or '' for a prefix. */
  readonly modifier: string;
  readonly path: string;
  /** The arguments of each directive, including the inherited ones. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
}

export interface NginxServer {
  readonly ports: readonly number[];
  readonly names: readonly string[];
  /** The last one has the server's own settings, and matches every path. */
  readonly locations: readonly NginxLocation[];
}

interface Directive {
  readonly name: string;
  readonly args: readonly string[];
  readonly block: readonly Directive[];
  /** File and line. */
  readonly place: string;
}

/** Its message is the text after `[emerg]`. */
class ConfigError extends Error {}

const TOKEN_PATTERN = /#.*|\n|[;{}]|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(?:\$\{\w+\}|[^\s;{}])+/g;
const MAX_INCLUDES = 100;
const MAX_DEPTH = 20;
/** Inherited by the blocks within. */
const INHERITED = ['root', 'index', 'autoindex'];
/** Directives whose arguments are limited in number, which reveals a missing semicolon. */
const SINGLE_ARGUMENT = ['root', 'alias', 'proxy_pass', 'pid', 'worker_processes'];

function parseFile(files: FileTree, path: string, budget: { includes: number }): Directive[] {
  const stack: Directive[][] = [[]];
  let words: string[] = [];
  let line = 1;
  const fail = (problem: string) => new ConfigError(`${problem} in ${path}:${line}`);
  for (const [token] of (files[path]?.text ?? '').matchAll(TOKEN_PATTERN)) {
    line += token.split('\n').length - 1;
    if (token === '\n' || token.startsWith('#')) continue;
    if (token === '}') {
      if (words.length > 0 || stack.length === 1) throw fail('unexpected "}"');
      stack.pop();
    } else if (token === ';' || token === '{') {
      const [name, ...args] = words;
      if (name === undefined || stack.length > MAX_DEPTH) throw fail(`unexpected "${token}"`);
      if (SINGLE_ARGUMENT.includes(name) && args.length !== 1)
        throw fail(`invalid number of arguments in "${name}" directive`);
      const block: Directive[] = [];
      const place = `${path}:${line}`;
      if (name === 'include') stack.at(-1)?.push(...include(files, args[0] ?? '', place, budget));
      else stack.at(-1)?.push({ name, args, block, place });
      if (token === '{') stack.push(block);
      words = [];
    } else words.push(/^["']/.test(token) ? unquote(token) : token);
  }
  if (words.length > 0) throw fail('unexpected end of file, expecting ";" or "}"');
  if (stack.length > 1) throw fail('unexpected end of file, expecting "}"');
  return stack[0] ?? [];
}

function unquote(token: string): string {
  return token
    .slice(1, -1)
    .replace(/\\([n"'\\])/g, (_, char: string) => (char === 'n' ? '\n' : char));
}

function include(files: FileTree, pattern: string, place: string, budget: { includes: number }) {
  const full = pattern.startsWith('/') ? pattern : `/etc/nginx/${pattern}`;
  const [prefix = '', suffix] = full.split('*');
  const paths = Object.keys(files).filter(
    (path) =>
      files[path]?.kind === 'file' &&
      (suffix === undefined
        ? path === full
        : path.startsWith(prefix) && path.endsWith(suffix) && !path.includes('/', prefix.length)),
  );
  if (suffix === undefined && paths.length === 0)
    throw new ConfigError(
      `open() "${full}" failed (2: No such file or directory)${place && ` in ${place}`}`,
    );
  budget.includes -= paths.length;
  if (budget.includes < 0) throw new ConfigError('Orrery reads at most 100 included files');
  return paths.sort().flatMap((path) => parseFile(files, path, budget));
}

function collectSettings(block: readonly Directive[], outer: NginxLocation['settings']) {
  const inherited = Object.entries(outer).filter(([name]) => INHERITED.includes(name));
  return Object.fromEntries([
    ...inherited,
    ...block.map(({ name, args }) => [name, args] as const),
  ]);
}

function toServer({ block }: Directive, outer: NginxLocation['settings']): NginxServer {
  const settings = collectSettings(block, outer);
  const select = (wanted: string) => block.filter(({ name }) => name === wanted);
  const ports = select('listen').map(({ args }) =>
    Number(/(?:^|:)(\d+)$/.exec(args[0] ?? '')?.[1] ?? 80),
  );
  const locations = select('location').map(({ args, block: inner }) => ({
    modifier: args.length > 1 ? (args[0] ?? '') : '',
    path: args.at(-1) ?? '',
    settings: {
      ...collectSettings(inner, settings),
      ...(settings.return && { return: settings.return }),
    },
  }));
  return {
    ports: ports.length > 0 ? ports : [80],
    names: settings.server_name ?? [],
    locations: [...locations, { modifier: '', path: '', settings }],
  };
}

export interface NginxConfig {
  readonly servers: readonly NginxServer[];
  readonly isDaemon: boolean;
  /** It keeps its temporary files in the default place. */
  readonly usesCacheDirectory: boolean;
  readonly pidFile: string;
}

/** Returns the configuration, or why nginx rejects it. */
export function readNginxConfig(files: FileTree, path: string): NginxConfig | string {
  let main: Directive[];
  try {
    main = include(files, path, '', { includes: MAX_INCLUDES });
  } catch (error) {
    if (error instanceof ConfigError) return error.message;
    throw error;
  }
  const select = (block: readonly Directive[], ...names: string[]) =>
    block.filter(({ name }) => names.includes(name));
  const sections = select(main, 'http', 'stream');
  const [misplaced] = [
    ...select(main, 'server', 'location'),
    ...sections.flatMap(({ block }) =>
      select(block, 'http', 'events', 'user', 'worker_processes', 'location'),
    ),
  ];
  if (misplaced) return `"${misplaced.name}" directive is not allowed here in ${misplaced.place}`;
  if (select(main, 'events').length === 0) return 'no "events" section in configuration';
  const { daemon, pid } = collectSettings(main, {});
  return {
    servers: sections.flatMap(({ block }) =>
      select(block, 'server').map((server) => toServer(server, collectSettings(block, {}))),
    ),
    isDaemon: daemon?.[0] !== 'off',
    usesCacheDirectory: !sections.some(
      ({ block }) => select(block, 'client_body_temp_path').length > 0,
    ),
    pidFile: pid?.[0] ?? '/var/run/nginx.pid',
  };
}

/** Locations with a regular expression are not considered. */
export function findLocation({ locations }: NginxServer, path: string): NginxLocation | undefined {
  return (
    locations.find((location) => location.modifier === '=' && location.path === path) ??
    locations
      .filter(
        (location) => ['', '^~'].includes(location.modifier) && path.startsWith(location.path),
      )
      .sort((a, b) => b.path.length - a.path.length)[0]
  );
}
