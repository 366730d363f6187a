import { needsKubernetes } from '../components/names';
import { nearest, suggestion } from '../components/suggest';
import { parseDuration } from '../components/values';
import type { Micros } from '../kernel/types';
import type { Bilingual } from '../scenario/types';
import { ETCD, type Ground, KUBERNETES, READY, type Ready } from './goals';

/** Sentences made of ready questions, paths, events and moments, and what is said of one that cannot be asked. */

/** A sentence, understood. */
export interface Goal {
  /** All of them have to hold at once … */
  readonly parts: readonly Part[];
  /** … for so many microseconds. */
  readonly lasts: Micros;
  /** The ready questions among its parts. */
  readonly ready: readonly Ready[];
  readonly ground: Ground;
}

export interface Part {
  readonly text: string;
  readonly criterion: Criterion;
  /** What it names that the run must have; absent = nothing. */
  readonly path?: string;
  readonly event?: string;
  readonly moment?: string;
}

type Literal = string | number | boolean;

/** What a part of a sentence tests, as plain data. `compileProbe` turns it into a probe. */
export type Criterion =
  | { readonly kind: 'ready'; readonly name: string }
  | { readonly kind: 'moment'; readonly name: string }
  | {
      readonly kind: 'event';
      readonly type: string;
      readonly where: Readonly<Record<string, unknown>>;
      readonly times: number;
    }
  | {
      readonly kind: 'path';
      readonly path: string;
      readonly sign: string;
      readonly wanted: Literal;
    };

/** What is wrong with a sentence, or with what it is asked of. Unlike an error it keeps its fields between threads. */
export interface Refusal {
  readonly problem: Bilingual;
  readonly remedy: Bilingual;
}

export class AskError extends Error {
  constructor(readonly refusal: Refusal) {
    super(`${refusal.problem.en}; ${refusal.remedy.en}`);
  }
}

/** English, then Korean. */
type Both = readonly [string, string];

export function refused([en, ko]: Both, remedy: Both): AskError {
  return new AskError({ problem: { en, ko }, remedy: { en: remedy[0], ko: remedy[1] } });
}

/** The remedy for a name that is none of these. */
export function meant(written: string, names: readonly string[]): Both {
  const near = nearest(written, names);
  if (names.length === 0) return ['it has none at all', '하나도 없어요'];
  return [suggestion(written, names), near ? `혹시 "${near}"?` : `있는 것: ${names.join(', ')}`];
}

export const COMPARISONS = ['>=', '<=', '!=', '>', '<', '=', '~'] as const;

/** One part of a sentence, as it is written. */
export interface Piece {
  /** `path`, `event`, `moment`, or the name of a ready question. */
  readonly kind: string;
  /** Of the path, the event or the moment. */
  readonly name: string;
  readonly sign: string;
  /** What a path is compared with, or what else is said of an event. */
  readonly value: string;
}

export const pieceOf = (kind: string): Piece => ({ kind, name: '', sign: '>=', value: '' });

export const readyOf = ({ kind }: Piece) => READY.find(({ name }) => name === kind);

export function textOf({ kind, name, sign, value }: Piece): string {
  const words = kind !== 'path' ? [kind, name, value] : value ? [name, sign, value] : [name];
  return words.join(' ').trim();
}

/**
 * `PART [and PART …] [for DURATION]`. A part is the name of a ready question, `PATH >= VALUE` with a path as
 * expectations have it, `event TYPE [FIELD=VALUE …] [N times]`, or `moment NAME`. Takes any text, since it also reads
 * what is being typed: what is no part yet stands as a path without a value. `lasts`: null = it says nothing of that.
 */
export function piecesOf(sentence: string): { pieces: readonly Piece[]; lasts: string | null } {
  const words = sentence.trim().split(/\s+/);
  const lasts = words.at(-2) === 'for' ? (words.splice(-2)[1] ?? null) : null;
  return { lasts, pieces: words.join(' ').split(' and ').map(pieceIn) };
}

const SIGN = COMPARISONS.join('|');

function pieceIn(text: string): Piece {
  if (READY.some(({ name }) => name === text)) return pieceOf(text);
  const [kind = '', name = '', ...rest] = text.split(' ');
  if (kind === 'event' || kind === 'moment')
    return { ...pieceOf(kind), name, value: rest.join(' ') };
  // Labels have an equals sign within a path: a comparison between spaces comes first, else it is the last.
  const [, path = text, sign = '>=', value = ''] =
    new RegExp(`^(\\S+) (${SIGN}) (.+)$`).exec(text) ??
    new RegExp(`^(\\S*[^\\s<>!=])(${SIGN})([^\\s=]+)$`).exec(text) ??
    [];
  return { kind: 'path', name: path, sign, value };
}

/** Longer than this nothing is waited for. */
const LONGEST = 3_600_000_000;
const OF_KUBERNETES =
  /^(pods|objects|machines|reallyRunning|scores|queues|kubectl|events\.reasons)\b/;

/** The longest that its ready questions ask for: a second part must not make the first one easier. */
export function usualLasts(pieces: readonly Piece[]): string | undefined {
  const all = pieces.flatMap((piece) => readyOf(piece)?.lasts ?? []);
  return all.sort((a, b) => parseDuration(b) - parseDuration(a))[0];
}

/** Understands a sentence as `piecesOf` reads it. Throws AskError. */
export function parseGoal(sentence: string): Goal {
  const { pieces, lasts: written } = piecesOf(sentence);
  const ready = READY.filter(({ name }) => pieces.some(({ kind }) => kind === name));
  const lasting = written ?? usualLasts(pieces) ?? '0s';
  const lasts = parseDuration(lasting);
  if (!(lasts <= LONGEST))
    throw refused(
      [`"${lasting}" is no duration up to an hour`, `한 시간 이하의 시간이 아니에요: "${lasting}"`],
      ['write one like 500ms, 5s or 2m', '500ms, 5s, 2m처럼 쓰세요'],
    );
  const parts = pieces.map(partOf);
  const hasKube =
    ready.some(({ ground }) => ground === KUBERNETES) ||
    parts.some(({ path, event }) => OF_KUBERNETES.test(path ?? '') || needsKubernetes(event ?? ''));
  return { parts, lasts, ready, ground: hasKube ? KUBERNETES : ETCD };
}

function partOf(piece: Piece): Part {
  const { kind, name, sign, value } = piece;
  const [text, ready] = [textOf(piece), readyOf(piece)];
  if (ready !== undefined) return { text, criterion: { kind: 'ready', name: ready.name } };
  if (kind === 'moment' && name !== '' && value === '')
    return { text, criterion: { kind, name }, moment: name };
  if (kind === 'event' && name !== '') return eventPart(text, name, value.match(/\S+/g) ?? []);
  if (kind === 'path' && value !== '') return parsePathPart(text, name, sign, literalOf(value));
  const names = READY.map((one) => one.name);
  const [en, ko] = meant(text, names);
  throw refused(
    text === ''
      ? ['nothing is asked for', '찾을 것이 비어 있어요']
      : [`"${text}" is no question`, `질문으로 읽을 수 없어요: "${text}"`],
    [`${en}; or compare a path: etcd.term >= 5`, `${ko} 또는 경로를 비교하세요: etcd.term >= 5`],
  );
}

function literalOf(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text.replace(/^"(.*)"$/, '$1');
}

function eventPart(text: string, type: string, words: readonly string[]): Part {
  const isCounted = words.at(-1) === 'times';
  const times = isCounted ? Number(words.at(-2)) : 1;
  const pairs = words
    .slice(0, isCounted ? -2 : undefined)
    .map((word) => /^([\w.]+)=(.+)$/.exec(word));
  if (!(times >= 1) || pairs.includes(null))
    throw refused(
      [`"${text}" is no event`, `이벤트로 읽을 수 없어요: "${text}"`],
      [
        'write one like: event role to=leader 3 times',
        '이렇게 쓰세요: event role to=leader 3 times',
      ],
    );
  const where = Object.fromEntries(pairs.map((pair) => [pair?.[1], literalOf(pair?.[2] ?? '')]));
  return { text, criterion: { kind: 'event', type, where, times }, event: type };
}

function parsePathPart(text: string, path: string, sign: string, wanted: Literal): Part {
  if (/[<>]/.test(sign) && typeof wanted !== 'number')
    throw refused(
      [
        `${path} cannot be ${sign} "${wanted}"`,
        `크기를 비교할 수 없어요: ${path} ${sign} "${wanted}"`,
      ],
      ['write a number, or use = or ~', '숫자를 쓰거나 = 또는 ~ 기호를 쓰세요'],
    );
  return { text, criterion: { kind: 'path', path, sign, wanted }, path };
}
