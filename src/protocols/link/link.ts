/**
 * Formats and parses shareable links. A link never carries simulation state, only the inputs that
 * reproduce it.
 */

import { isRetiredParameter } from '../../migrations/linkParameters';
import { CUT_SHORT, trimCutQuery } from './cutShort';
import type {
  AssignmentRoute,
  Link,
  LinkCheck,
  LinkViewState,
  ParsedLink,
  Route,
} from './linkTypes';
import { decodePayload, encodeCommands, encodePayload, type LinkProblem } from './payload';
import { formatStory, parseStory } from './story';

export type {
  AssignmentRoute,
  Link,
  LinkCheck,
  LinkViewState,
  ParsedLink,
  Route,
} from './linkTypes';
export {
  type DecodeResult,
  decodePayload,
  encodePayload,
  type LinkProblem,
  MAX_PAYLOAD_BYTES,
} from './payload';

/** The failure table of the home page's cluster has an address of its own. */
const FAILURES_PATH = /^\/failures\/?$/i;
const SHOP = 'try-cluster';

/**
 * Formats a fragment such as `#/s/minority-leader?t=4.106s&seed=42`. `isShort` spends more time and
 * code on compressing commands, for a link that is given to people.
 */
export async function formatLink(
  { route, view, others = {} }: Link,
  isShort = false,
): Promise<string> {
  const isShop = route.kind === 'scenario' && route.id === SHOP;
  if (isShop && view.failures === '1' && Object.keys({ ...view, ...others }).length === 1)
    return '#/failures';
  const query: string[] = [];
  const add = (key: string, value: string | undefined) => {
    if (value !== undefined)
      query.push(
        `${key}=${encodeURIComponent(value).replaceAll('%2F', '/').replaceAll('%2C', ',').replace(TRAILING_PUNCTUATION, percentEncode)}`,
      );
  };
  add('t', view.t === undefined ? undefined : `${view.t / 1_000_000}s`);
  add('k', view.k?.toString());
  add('notes', view.notesSection);
  add('whatif', view.stepEnd === undefined ? undefined : `${view.stepEnd / 1_000_000}s`);
  add('until', view.until === undefined ? undefined : `${view.until / 1_000_000}s`);
  add('seed', view.seed?.toString());
  add('n', view.number);
  add('step', view.step?.toString());
  add('s', view.stepId);
  add('ed', 'id' in route ? view.edition : undefined);
  add('resume', view.resumes === true ? '1' : undefined);
  add('set', view.trial);
  add('vary', view.varied);
  add('p', view.panels?.join(','));
  add('tab', view.tab);
  add('req', view.request);
  add('with', view.option);
  add('of', view.workload);
  add('seq', view.followed);
  add('failures', view.failures);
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
  add('c', view.check && formatCheck(view.check));
  const isPlayground = 'id' in route && route.id === 'playground';
  const needsEngine = isPlayground && (holdsRun(view) || view.t !== undefined);
  add('e', view.engine ?? (needsEngine ? ENGINE : undefined));
  add('r', 'id' in route ? view.revision : undefined);
  add('w', view.checksums);
  add('story', view.story && (await formatStory(view.story)));
  add(
    'a',
    hasActions(view) ? await (isShort ? encodeCommands : encodePayload)(view.actions) : undefined,
  );
  for (const [key, value] of Object.entries(others)) add(encodeURIComponent(key), value);
  return `#${await formatRoute(route)}${query.length === 0 ? '' : `?${query.join('&')}`}`;
}

/**
 * Formats a link for this browser's own address bar and history. An own app stays in the browser's
 * storage, and the address only names it.
 */
export function formatAddress(link: Link): Promise<string> {
  const storedAs = link.route.kind === 'custom' && link.route.storedAs;
  return formatLink(storedAs ? { ...link, route: { kind: 'own-app', storedAs } } : link);
}

/**
 * Characters that `encodeURIComponent` leaves, but that link detection takes for surrounding
 * punctuation.
 */
const TRAILING_PUNCTUATION = /[!'()*]|[.~]$/g;

function percentEncode(char: string): string {
  return `%${char.charCodeAt(0).toString(16).toUpperCase()}`;
}

export function hasActions({ actions }: LinkViewState): boolean {
  return Array.isArray(actions) ? actions.length > 0 : actions !== undefined;
}

function formatCheck({ at, eventCount, fingerprint }: LinkCheck): string {
  return [fingerprint, `${at / 1_000_000}s`, eventCount ?? []].flat().join(',');
}

async function formatRoute(route: Route): Promise<string> {
  switch (route.kind) {
    case 'home':
      return '/';
    case 'pending':
      return '/why-pending';
    case 'build':
      if (route.isNewLesson) return '/write-a-lesson';
      if (route.isNewLab) return '/write-a-lab';
      return route.text === undefined ? '/build' : `/build/${await encodePayload(route.text)}`;
    case 'review':
    case 'self-test':
      return `/${route.kind}/${route.chapter}`;
    case 'course':
      return `/course${route.topic && '/'}${route.topic}`;
    case 'notes':
      return `/notes${route.section && '/'}${encodeURIComponent(route.section)}`;
    case 'labs':
    case 'levels':
    case 'exam':
    case 'hard-way':
    case 'instructors':
    case 'stories':
      return `/${route.kind}`;
    case 'own-app':
      return `/own-app${route.storedAs ? `/${route.storedAs}` : ''}`;
    case 'talk':
    case 'assign':
    case 'assignment':
    case 'hand-in':
    case 'grade':
      return `/${route.kind}${route.payload && '/'}${route.payload}`;
    case 'lab':
      return `/lab/${route.id}`;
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

/**
 * Matches fragments that cannot have been damaged, so opening them does not wait for the repair
 * code to load.
 */
const INTACT_FRAGMENT =
  /^(?:#\/?|#(?:\/[\w.-]*[\w-])+(?:\?(?:(?!\w*clid|igsh)[a-z]+=[\w.,/-]*[\w-](?:&(?!$)|$))+)?)?$/;

/** If the repair code cannot be loaded, the link is parsed as is. */
function loadAndRepair(text: string): Promise<string> {
  return import('./repair').then(
    ({ repairLink }) => repairLink(text),
    () => text.slice(text.indexOf('#') + 1),
  );
}

/** Parses a fragment or a full URL, keeping every part that is valid. */
export async function parseLink(text: string): Promise<ParsedLink> {
  const hash = INTACT_FRAGMENT.test(text) ? text.slice(1) : await loadAndRepair(text);
  const queryIndex = hash.indexOf('?');
  const path = queryIndex < 0 ? hash : hash.slice(0, queryIndex);
  const problems: LinkProblem[] = [];
  const route = await parseRoute(path, problems);
  const query = queryIndex < 0 ? '' : hash.slice(queryIndex + 1);
  const cutQuery = trimCutQuery(route, query, KNOWN_PARAMS);
  if (cutQuery !== null) problems.push(CUT_SHORT);
  const params = parseQuery(cutQuery ?? query);
  if (FAILURES_PATH.test(path) && !params.has('failures')) params.set('failures', '1');
  const view = await parseViewState(params, problems);
  const others = listUnknownParams(params);
  const hasNoUnknownParams = Object.keys(others).length === 0;
  return { link: { route, view, ...(!hasNoUnknownParams && { others }) }, problems };
}

function listUnknownParams(params: ReadonlyMap<string, string>): Record<string, string> {
  return Object.fromEntries(
    [...params].filter(([key]) => !KNOWN_PARAMS.has(key) && !isRetiredParameter(key)),
  );
}

function parseQuery(query: string): Map<string, string> {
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

async function parseRoute(path: string, problems: LinkProblem[]): Promise<Route> {
  if (path === '' || path === '/') return { kind: 'home' };
  if (/^\/why-pending\/?$/i.test(path)) return { kind: 'pending' };
  if (FAILURES_PATH.test(path)) return { kind: 'scenario', id: SHOP };
  if (/^\/build\/?$/i.test(path)) return { kind: 'build' };
  if (/^\/write-a-lesson\/?$/i.test(path)) return { kind: 'build', isNewLesson: true };
  const [, page, payload = ''] =
    /^\/(assign|assignment|hand-in|grade|talk)(?:\/(.*))?$/s.exec(path) ?? [];
  // The pattern matches only these kinds.
  if (page !== undefined) return { kind: page as AssignmentRoute['kind'] | 'talk', payload };
  const [, kind, name] = /^\/([\w-]+)(?:\/([\w-]+))?\/?$/.exec(path.toLowerCase()) ?? [];
  if (kind === 'own-app') return { kind, ...(name && { storedAs: name }) };
  // Links to these two lists from the time when the course had them.
  if (kind === 'course' && name === 'examples') return { kind: 'stories' };
  if (kind === 'course' && name === 'terms') return { kind: 'notes', section: name };
  if (kind === 'course') return { kind, topic: name ?? '' };
  if (kind === 'notes') return { kind, section: name ?? '' };
  const oddSection = /^\/notes\/(.+)$/is.exec(path)?.[1];
  if (oddSection !== undefined) return { kind: 'notes', section: decodeText(oddSection) };
  if (name === undefined) {
    if (kind === 'labs' || kind === 'levels' || kind === 'exam' || kind === 'instructors')
      return { kind };
    if (kind === 'hard-way' || kind === 'stories') return { kind };
    if (kind === 'write-a-lab') return { kind: 'build', isNewLab: true };
  } else if (kind === 'review' || kind === 'self-test') return { kind, chapter: name };
  else if (kind === 'lab') return { kind, id: name };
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

async function parseViewState(
  params: ReadonlyMap<string, string>,
  problems: LinkProblem[],
): Promise<LinkViewState> {
  const view: Record<string, unknown> = {};
  for (const [key, field] of Object.entries(LINK_PARAMS)) {
    const text = params.get(key);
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
  const storyText = params.get('story');
  if (storyText !== undefined) {
    const { story, problem } = await parseStory(storyText);
    view.story = story;
    if (problem) problems.push(problem);
  }
  const actions = params.get('a');
  if (actions !== undefined) {
    const decoded = await decodePayload(actions, 'a');
    if ('value' in decoded) view.actions = decoded.value;
    else problems.push(decoded.problem);
  }
  return view;
}

interface LinkParam {
  readonly name: keyof LinkViewState;
  readonly read: (text: string) => unknown;
  readonly help: string;
}

const integerUpTo = (max: number) => (text: string) =>
  /^\d{1,12}$/.test(text) && Number(text) <= max ? Number(text) : null;
const createChoiceParser = (choices: readonly string[]) => (text: string) =>
  choices.includes(text) ? text : null;

const LINK_PARAMS: Readonly<Record<string, LinkParam>> = {
  t: { name: 't', read: readSeconds, help: 'write a time such as 4.106s' },
  whatif: { name: 'stepEnd', read: readSeconds, help: 'write a time such as 24s' },
  until: { name: 'until', read: readSeconds, help: 'write a time such as 400s' },
  k: { name: 'k', read: integerUpTo(10_000_000), help: 'write the number of an event' },
  seed: {
    name: 'seed',
    read: integerUpTo(4_294_967_295),
    help: 'write a whole number up to 4294967295',
  },
  n: {
    name: 'number',
    read: (text) => (/^\d{1,2}[a-z]?$/.test(text) ? text : null),
    help: 'write the number of a step, such as 4, or 4a for its answer',
  },
  step: { name: 'step', read: integerUpTo(99), help: 'write the number of a step' },
  s: {
    name: 'stepId',
    read: (text) => (/^[a-z][a-z0-9-]{0,31}$/.test(text) ? text : null),
    help: 'write the id of a step, such as two-leaders',
  },
  ed: { name: 'edition', read: readHash, help: 'copy the link again' },
  resume: { name: 'resumes', read: readFlag, help: 'write 1' },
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
  set: { name: 'trial', read: (text) => text || null, help: 'copy the link again' },
  notes: { name: 'notesSection', read: (text) => text || null, help: 'write a section' },
  vary: { name: 'varied', read: (text) => text || null, help: 'write the name of a control' },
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
  seq: {
    name: 'followed',
    read: (text) => (/^[a-z]+(?:\/[\w.-]+){2}$/.test(text) ? text : null),
    help: 'write deployment/default/web',
  },
  failures: {
    name: 'failures',
    read: (text) => (/^[1-7](?:\/[a-z][\w.-]*){0,3}$/.test(text) ? text : null),
    help: 'write 1, 1/etcd or 3/etcd/write',
  },
  f: {
    name: 'focus',
    read: (text) => (/^[a-z]+(?:\/[\w#.-]+){0,6}$/.test(text) ? text : null),
    help: 'write an entity such as etcd/e1',
  },
  lang: { name: 'lang', read: createChoiceParser(['en', 'ko']), help: 'write en or ko' },
  theme: {
    name: 'theme',
    read: createChoiceParser(['light', 'dark', 'projector']),
    help: 'write light, dark or projector',
  },
  rate: { name: 'rate', read: readRate, help: 'write a factor from 0.1 to 100, or events' },
  free: { name: 'free', read: readFlag, help: 'write 1' },
  h: {
    name: 'fingerprint',
    read: (text) => (/^t?[0-9a-f]{8}$/.test(text) ? text : null),
    help: 'write eight hex digits',
  },
  c: { name: 'check', read: readCheck, help: 'copy the link again' },
  w: {
    name: 'checksums',
    read: (text) => (/^[0-9a-z]{1,6}~[\w-]{48}$/.test(text) ? text : null),
    help: 'copy the link again',
  },
  b: { name: 'branch', read: createChoiceParser(['A', 'B', 'C', 'D']), help: 'write A, B, C or D' },
  d: {
    name: 'beside',
    // An experiment's setting is written as in `set`.
    read: (text) => (/^([A-D]|without|.+,run)$/.test(text) ? text : null),
    help: 'write A, B, C or D, or "without" for the run without its latest action',
  },
  m: { name: 'bookmarks', read: readTimes, help: 'write times such as 2.48s,4.1s' },
  mn: { name: 'bookmarkNames', read: readNames, help: 'write names separated by commas' },
  r: { name: 'revision', read: readHash, help: 'copy the link again' },
  e: {
    name: 'engine',
    read: (text) => (/^[\w.-]{1,20}$/.test(text) ? text : null),
    help: 'write an engine version',
  },
};

export const KNOWN_PARAMS: ReadonlySet<string> = new Set([
  ...Object.keys(LINK_PARAMS),
  'story',
  'a',
]);

function readFlag(text: string): true | null {
  return text === '1' ? true : null;
}

function readHash(text: string): string | null {
  return /^[0-9a-f]{8}$/.test(text) ? text : null;
}

function readSeconds(text: string): number | null {
  const match = /^(\d{1,6}(?:\.\d{1,6})?)s?$/.exec(text);
  return match === null ? null : Math.round(Number(match[1]) * 1_000_000);
}

function readCheck(text: string): LinkCheck | null {
  const [, fingerprint, time = '', count] =
    /^(t[0-9a-f]{8}),([^,]+)(?:,(\d{1,8}))?$/.exec(text) ?? [];
  const at = readSeconds(time);
  if (fingerprint === undefined || at === null) return null;
  return { at, ...(count !== undefined && { eventCount: Number(count) }), fingerprint };
}

function readTimes(text: string): number[] | null {
  const times = text.split(',').slice(0, 50).map(readSeconds);
  return times.every((time) => time !== null) ? times : null;
}

/** Each name is encoded separately, so it may contain a comma. */
function readNames(text: string): string[] {
  return text
    .split(',')
    .slice(0, 50)
    .map((name) => decodeText(name).slice(0, 60));
}

function readRate(text: string): LinkViewState['rate'] | null {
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

/**
 * Incremented whenever the same scenario, seed and actions produce a different trace. Links carry
 * it, so that a changed engine can be distinguished from a changed link.
 */
export const ENGINE = '27';

/** Returns the fingerprint of a link to a lab, if it is that of an attempt at the time `t`. */
export function getAttemptFingerprint({ actions, t, k, fingerprint }: LinkViewState) {
  return actions !== undefined && t !== undefined && k === undefined ? fingerprint : undefined;
}

/** Whether a link holds a run, and does not only open a scenario. */
export function holdsRun(view: LinkViewState): boolean {
  return hasActions(view) || view.k !== undefined || view.fingerprint !== undefined;
}
