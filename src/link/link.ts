/** Links: what they say, and how they are written. State never travels, only what it was made from. */
export interface Link {
  readonly route: Route;
  readonly view: LinkView;
  /** Parameters that this version does not know, as they stand; absent when there are none. */
  readonly others?: Readonly<Record<string, string>>;
}
export type Route =
  | { readonly kind: 'gallery' }
  /** The tool that says why a pod is Pending; what it reads is no part of a link. */
  | { readonly kind: 'pending' }
  /** The builder; `text` = a draft that travels in the link, comments and all. */
  | { readonly kind: 'build'; readonly text?: string; readonly isNewLesson?: true }
  | { readonly kind: 'scenario'; readonly id: string }
  /** A scenario document that travels in the link itself. */
  | { readonly kind: 'custom'; readonly document: unknown }
  /** The run of the server that the page came from; it tells of it to whoever has the token. */
  | { readonly kind: 'live'; readonly token: string }
  | { readonly kind: 'unknown'; readonly path: string };

export interface LinkView {
  /** Model time in microseconds. */
  readonly t?: number;
  /** Number of events delivered; wins over `t`. */
  readonly k?: number;
  readonly seed?: number;
  /** Screen of the lesson, from 1: an answer counts as one of its own. */
  readonly step?: number;
  /** The step as the page numbers it, `4`; `4a` is the answer to its question. Wins over `step`. */
  readonly number?: string;
  /** Panels from left to right. */
  readonly panels?: readonly string[];
  /** The view in front, of a panel that has several. */
  readonly tab?: string;
  /** Id of the request in the pipeline, and the `--flag=value` that it is compared under. */
  readonly request?: string;
  readonly option?: string;
  /** Id of the workload that is drawn, where the focus does not lead to it. */
  readonly workload?: string;
  readonly focus?: string;
  readonly lang?: 'en' | 'ko';
  readonly theme?: 'light' | 'dark' | 'projector';
  /** Simulated seconds in one second; `events` = event by event. */
  readonly rate?: number | 'events';
  /** Without the lesson. */
  readonly free?: true;
  /** User actions as plain data; validated by whoever knows the verbs. */
  readonly actions?: unknown;
  /** Fingerprint at the moment, and the engine that made it. */
  readonly fingerprint?: string;
  readonly engine?: string;
  /** The way to the moment in short, by which a replay elsewhere tells where it leaves it. */
  readonly way?: string;
  /** Letter of the branch on the stage, and of the one beside it. */
  readonly branch?: string;
  readonly beside?: string;
  /** Times of bookmarks, microseconds. */
  readonly bookmarks?: readonly number[];
  /** What they are called, in the same order; '' = nothing. */
  readonly bookmarkNames?: readonly string[];
}

export interface ParsedLink {
  readonly link: Link;
  /** What could not be read; the rest of the link holds. */
  readonly problems: readonly LinkProblem[];
}

/** `#/s/minority-leader?t=4.106s&seed=42`. */
export async function formatLink({ route, view, others = {} }: Link): Promise<string> {
  const query: string[] = [];
  const add = (key: string, value: string | undefined) => {
    if (value !== undefined)
      query.push(
        `${key}=${encodeURIComponent(value).replaceAll('%2F', '/').replaceAll('%2C', ',').replace(SENTENCE, escaped)}`,
      );
  };
  add('t', view.t === undefined ? undefined : `${view.t / 1_000_000}s`);
  add('k', view.k?.toString());
  add('seed', view.seed?.toString());
  add('n', view.number);
  add('step', view.step?.toString());
  add('p', view.panels?.join(','));
  add('tab', view.tab);
  add('req', view.request);
  add('with', view.option);
  add('of', view.workload);
  add('f', view.focus);
  add('lang', view.lang);
  add('theme', view.theme);
  add('rate', view.rate?.toString());
  add('free', view.free === true ? '1' : undefined);
  add('b', view.branch);
  add('d', view.beside);
  add('m', view.bookmarks?.map((at) => `${at / 1_000_000}s`).join(','));
  add('mn', view.bookmarkNames?.map(encodeURIComponent).join(','));
  add('h', view.fingerprint);
  add('e', view.engine);
  add('w', view.way);
  add('a', isEmpty(view.actions) ? undefined : await encodePayload(view.actions));
  for (const [key, value] of Object.entries(others)) add(encodeURIComponent(key), value);
  return `#${await pathOf(route)}${query.length === 0 ? '' : `?${query.join('&')}`}`;
}

/** What `encodeURIComponent` leaves and a reader takes for the end of a sentence or bracket around the link. */
const SENTENCE = /[!'()*]|[.~]$/g;

function escaped(mark: string): string {
  return `%${mark.charCodeAt(0).toString(16).toUpperCase()}`;
}

function isEmpty(actions: unknown): boolean {
  return actions === undefined || (Array.isArray(actions) && actions.length === 0);
}

async function pathOf(route: Route): Promise<string> {
  switch (route.kind) {
    case 'gallery':
      return '/';
    case 'pending':
      return '/why-pending';
    case 'build':
      if (route.isNewLesson) return '/write-a-lesson';
      return route.text === undefined ? '/build' : `/build/${await encodePayload(route.text)}`;
    case 'scenario':
      return `/s/${encodeURIComponent(route.id)}`;
    case 'custom':
      return `/x/${await encodePayload(route.document)}`;
    case 'live':
      return `/live/${route.token}`;
    case 'unknown':
      return route.path;
  }
}

/** A fragment to which nothing can have happened: whoever opens one does not wait for the code that repairs. */
const WHOLE =
  /^(?:#\/?|#(?:\/[\w.-]*[\w-])+(?:\?(?:(?!\w*clid|igsh)[a-z]+=[\w.,/-]*[\w-](?:&(?!$)|$))+)?)?$/;

/** Where that code cannot be fetched, the link is read as it is. */
function repaired(text: string): Promise<string> {
  return import('./repair').then(
    ({ repairLink }) => repairLink(text),
    () => text.slice(text.indexOf('#') + 1),
  );
}

/** Reads a link's fragment, or a whole address; keeps whatever can be read. */
export async function parseLink(text: string): Promise<ParsedLink> {
  const hash = WHOLE.test(text) ? text.slice(1) : await repaired(text);
  const cut = hash.indexOf('?');
  const path = cut < 0 ? hash : hash.slice(0, cut);
  const problems: LinkProblem[] = [];
  const route = await routeOf(path, problems);
  const given = parametersOf(cut < 0 ? '' : hash.slice(cut + 1));
  const view = await viewOf(given, problems);
  const others = Object.fromEntries([...given].filter(([key]) => !KNOWN.has(key)));
  const isPlain = Object.keys(others).length === 0;
  return { link: { route, view, ...(!isPlain && { others }) }, problems };
}

function parametersOf(query: string): Map<string, string> {
  return new Map(
    query
      .split('&')
      .filter((pair) => pair.includes('='))
      .map((pair): [string, string] => [
        decodeText(pair.slice(0, pair.indexOf('='))),
        decodeText(pair.slice(pair.indexOf('=') + 1)),
      ]),
  );
}

async function routeOf(path: string, problems: LinkProblem[]): Promise<Route> {
  if (path === '' || path === '/') return { kind: 'gallery' };
  if (/^\/why-pending\/?$/i.test(path)) return { kind: 'pending' };
  if (/^\/build\/?$/i.test(path)) return { kind: 'build' };
  if (/^\/write-a-lesson\/?$/i.test(path)) return { kind: 'build', isNewLesson: true };
  const scenario = /^\/s\/([^/]+)\/?$/i.exec(path);
  if (scenario !== null) return { kind: 'scenario', id: decodeText(scenario[1] ?? '') };
  const live = /^\/live\/([\w-]{1,100})$/.exec(path);
  if (live !== null) return { kind: 'live', token: live[1] ?? '' };
  const custom = /^\/(?:x|(build))\/(.*)$/is.exec(path);
  if (custom === null) return { kind: 'unknown', path };
  const decoded = await decodePayload(decodeText(custom[2] ?? ''), 'scenario');
  if (!('value' in decoded)) problems.push(decoded.problem);
  else if (custom[1] === undefined) return { kind: 'custom', document: decoded.value };
  else if (typeof decoded.value === 'string') return { kind: 'build', text: decoded.value };
  return { kind: 'unknown', path };
}

async function viewOf(
  given: ReadonlyMap<string, string>,
  problems: LinkProblem[],
): Promise<LinkView> {
  const view: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(FIELDS)) {
    const text = given.get(key);
    if (text === undefined) continue;
    const value = field.read(text);
    if (value === null)
      problems.push({
        kind: 'invalid',
        part: key,
        message: `${key}=${text.slice(0, 40)} cannot be read; ${field.help}`,
      });
    else view[field.name] = value;
  }
  const actions = given.get('a');
  if (actions !== undefined) {
    const decoded = await decodePayload(actions, 'a');
    if ('value' in decoded) view.actions = decoded.value;
    else problems.push(decoded.problem);
  }
  return view;
}

interface Field {
  readonly name: keyof LinkView;
  readonly read: (text: string) => unknown;
  readonly help: string;
}

const whole = (most: number) => (text: string) =>
  /^\d{1,12}$/.test(text) && Number(text) <= most ? Number(text) : null;
const oneOf = (choices: readonly string[]) => (text: string) =>
  choices.includes(text) ? text : null;

const FIELDS: Readonly<Record<string, Field>> = {
  t: { name: 't', read: readSeconds, help: 'write a time such as 4.106s' },
  k: { name: 'k', read: whole(10_000_000), help: 'write the number of an event' },
  seed: { name: 'seed', read: whole(4_294_967_295), help: 'write a whole number up to 4294967295' },
  n: {
    name: 'number',
    read: (text) => (/^\d{1,2}[a-z]?$/.test(text) ? text : null),
    help: 'write the number of a step, such as 4, or 4a for its answer',
  },
  step: { name: 'step', read: whole(99), help: 'write the number of a step' },
  p: {
    name: 'panels',
    read: (text) => (/^[a-z-]+(,[a-z-]+)*$/.test(text) ? text.split(',') : null),
    help: 'write panels such as raft',
  },
  tab: {
    name: 'tab',
    read: (text) => (/^[a-z]+$/.test(text) ? text : null),
    help: 'write a tab such as queue',
  },
  req: { name: 'request', read: (text) => text || null, help: 'copy the link again' },
  with: {
    name: 'option',
    read: (text) => (text.startsWith('--') ? text : null),
    help: 'write --flag=value',
  },
  of: {
    name: 'workload',
    read: (text) => (/^[a-z]+(?:\/[\w.-]+){2}$/.test(text) ? text : null),
    help: 'write deployment/default/web',
  },
  f: {
    name: 'focus',
    read: (text) => (/^[a-z]+(?:\/[\w#.-]+){0,6}$/.test(text) ? text : null),
    help: 'write an entity such as etcd/e1',
  },
  lang: { name: 'lang', read: oneOf(['en', 'ko']), help: 'write en or ko' },
  theme: {
    name: 'theme',
    read: oneOf(['light', 'dark', 'projector']),
    help: 'write light, dark or projector',
  },
  rate: { name: 'rate', read: readRate, help: 'write a factor from 0.1 to 100, or events' },
  free: { name: 'free', read: (text) => (text === '1' ? true : null), help: 'write 1' },
  h: {
    name: 'fingerprint',
    read: (text) => (/^t?[0-9a-f]{8}$/.test(text) ? text : null),
    help: 'write eight hex digits',
  },
  w: {
    name: 'way',
    read: (text) => (/^[0-9a-z]{1,6}~[\w-]{48}$/.test(text) ? text : null),
    help: 'copy the link again',
  },
  b: { name: 'branch', read: oneOf(['A', 'B', 'C', 'D']), help: 'write A, B, C or D' },
  d: { name: 'beside', read: oneOf(['A', 'B', 'C', 'D']), help: 'write A, B, C or D' },
  m: { name: 'bookmarks', read: readTimes, help: 'write times such as 2.48s,4.1s' },
  mn: { name: 'bookmarkNames', read: readNames, help: 'write names, parted by commas' },
  e: {
    name: 'engine',
    read: (text) => (/^[\w.-]{1,20}$/.test(text) ? text : null),
    help: 'write an engine version',
  },
};

export const KNOWN: ReadonlySet<string> = new Set([...Object.keys(FIELDS), 'a']);

function readSeconds(text: string): number | null {
  const match = /^(\d{1,6}(?:\.\d{1,6})?)s?$/.exec(text);
  return match === null ? null : Math.round(Number(match[1]) * 1_000_000);
}

function readTimes(text: string): number[] | null {
  const times = text.split(',').slice(0, 50).map(readSeconds);
  return times.every((time) => time !== null) ? times : null;
}

/** Each name is encoded for itself: a comma in it parts nothing. */
function readNames(text: string): string[] {
  return text
    .split(',')
    .slice(0, 50)
    .map((name) => decodeText(name).slice(0, 60));
}

function readRate(text: string): LinkView['rate'] | null {
  if (text === 'events') return text;
  const rate = /^\d{1,3}(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  return rate >= 0.1 && rate <= 100 ? rate : null;
}

function decodeText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Number of the payload format. */
const VERSION = 1;
/** Decompression stops here; a link that is larger was not made by us. */
const MOST_BYTES = 5 * 1024 * 1024;

export type Decoded = { readonly value: unknown } | { readonly problem: LinkProblem };

/** Why a part of a link could not be read. */
export interface LinkProblem {
  readonly kind: 'truncated' | 'tampered' | 'oversized' | 'newer' | 'invalid';
  /** The part of the link: `payload`, `a`, `t`, … */
  readonly part: string;
  readonly message: string;
}

/**
 * A payload is JSON, deflated, in base64url, behind the number of its format. Browsers and Node both have
 * the compression streams. Keys keep their order: a manifest's is stored in etcd, so sorted ones would be another run.
 */
export async function encodePayload(value: unknown): Promise<string> {
  const bytes = new TextEncoder().encode(JSON.stringify(value));
  const packed = await collect(
    new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate-raw')),
    Number.POSITIVE_INFINITY,
  );
  return `${VERSION}.${toBase64Url(packed ?? new Uint8Array())}`;
}

/** Never throws; `part` names the place in the problem. */
export async function decodePayload(text: string, part: string): Promise<Decoded> {
  // Whatever broke the link into lines has left spaces; no payload has one.
  const match = /^(\d{1,6})\.(.*)$/s.exec(text.replace(/\s+/g, ''));
  if (match === null)
    return problem('truncated', part, 'the link is cut off or was never complete');
  if (Number(match[1]) !== VERSION)
    return problem('newer', part, `the link was made with a newer version (format ${match[1]})`);
  const packed = fromBase64Url(match[2] ?? '');
  if (packed === null)
    return problem('tampered', part, 'the link holds characters that no link has');
  let bytes: Uint8Array | null;
  try {
    bytes = await collect(
      new Blob([packed]).stream().pipeThrough(new DecompressionStream('deflate-raw')),
      MOST_BYTES,
    );
  } catch {
    return problem('truncated', part, 'the link is cut off or was changed on its way');
  }
  if (bytes === null) return problem('oversized', part, 'the link holds more than 5 MB');
  try {
    const json = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return isSafe(json)
      ? { value: JSON.parse(json) }
      : problem('tampered', part, 'the link holds a key that no link has');
  } catch {
    return problem('tampered', part, 'the link was changed on its way');
  }
}

/** A key that could reach an object's prototype is none of ours. */
function isSafe(json: string): boolean {
  let safe = true;
  JSON.parse(json, (key, inner: unknown) => {
    if (key === '__proto__') safe = false;
    return inner;
  });
  return safe;
}

function problem(kind: LinkProblem['kind'], part: string, message: string): Decoded {
  return { problem: { kind, part, message } };
}

/** Reads a stream to its end; null when it is longer than `most` bytes. */
async function collect(
  stream: ReadableStream<Uint8Array>,
  most: number,
): Promise<Uint8Array<ArrayBuffer> | null> {
  const reader = stream.getReader();
  const chunks: Uint8Array[] = [];
  let length = 0;
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    length += next.value.length;
    if (length > most) {
      await reader.cancel();
      return null;
    }
    chunks.push(next.value);
  }
  const all = new Uint8Array(length);
  let position = 0;
  for (const chunk of chunks) {
    all.set(chunk, position);
    position += chunk.length;
  }
  return all;
}

function toBase64Url(bytes: Uint8Array): string {
  let text = '';
  for (const byte of bytes) text += String.fromCharCode(byte);
  return btoa(text).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(text: string): Uint8Array<ArrayBuffer> | null {
  if (!/^[A-Za-z0-9_-]*$/.test(text)) return null;
  try {
    const plain = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
    return Uint8Array.from(plain, (char) => char.charCodeAt(0));
  } catch {
    return null;
  }
}

/**
 * Number of the engine: raised whenever the same scenario, seed and actions give another trace than before.
 * Links carry it, so that a reader can tell a changed engine from a changed link.
 */
export const ENGINE = '8';
