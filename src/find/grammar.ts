/**
 * Parses goal sentences made of preset goals, paths, events and moments, and reports invalid ones.
 */

import type { LocalizedText } from '../i18n/text';
import type { Micros } from '../sim/base/kernel/types';
import { findClosestMatch, formatSuggestion } from '../sim/base/text/suggest';
import { needsKubernetes } from '../sim/cluster/assembly/entityNames';
import { parseDuration } from '../sim/kube/config/valueSchemas';
import {
  ETCD_DOMAIN,
  type FindDomain,
  KUBERNETES_DOMAIN,
  PRESET_GOALS,
  type PresetGoal,
} from './goals';

/** A parsed goal sentence. */
export interface Goal {
  /** All parts must hold at the same time. */
  readonly parts: readonly GoalPart[];
  /** How long they must hold. */
  readonly holdMicros: Micros;
  /** The preset goals among the parts. */
  readonly presets: readonly PresetGoal[];
  readonly domain: FindDomain;
}

export interface GoalPart {
  readonly text: string;
  readonly criterion: Criterion;
  /** The path, event or moment that the part refers to, which the run must have. */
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
      readonly operator: string;
      readonly expected: Literal;
    };

/**
 * A problem with a goal or its scenario. Unlike an Error, it keeps its fields when sent between
 * workers.
 */
export interface FindProblem {
  readonly problem: LocalizedText;
  readonly fix: LocalizedText;
}

export class FindRequestError extends Error {
  constructor(readonly refusal: FindProblem) {
    super(`${refusal.problem.en}; ${refusal.fix.en}`);
  }
}

export function createFindError(problem: LocalizedText, fix: LocalizedText): FindRequestError {
  return new FindRequestError({ problem, fix });
}

/** Returns the fix for a name that is not in the list. */
export function suggestName(input: string, names: readonly string[]): LocalizedText {
  const closest = findClosestMatch(input, names);
  if (names.length === 0) return { en: 'none are defined', ko: '하나도 없어요' };
  return {
    en: formatSuggestion(input, names),
    ko: closest ? `혹시 "${closest}"?` : `있는 것: ${names.join(', ')}`,
  };
}

export const COMPARISONS = ['>=', '<=', '!=', '>', '<', '=', '~'] as const;

/** One clause of a goal sentence, as written. */
export interface GoalClause {
  /** `path`, `event`, `moment`, or the name of a preset goal. */
  readonly kind: string;
  /** The path, event type or moment name. */
  readonly name: string;
  readonly operator: string;
  /** The value that a path is compared with, or the rest of an event clause. */
  readonly value: string;
}

export const createClause = (kind: string): GoalClause => ({
  kind,
  name: '',
  operator: '>=',
  value: '',
});

export const findPresetGoal = ({ kind }: GoalClause) =>
  PRESET_GOALS.find(({ name }) => name === kind);

export function formatClause({ kind, name, operator, value }: GoalClause): string {
  const words = kind !== 'path' ? [kind, name, value] : value ? [name, operator, value] : [name];
  return words.join(' ').trim();
}

/**
 * Splits `PART [and PART …] [for DURATION]`. A part is a preset goal's name, `PATH >= VALUE` with a
 * path as in expectations, `event TYPE [FIELD=VALUE …] [N times]`, or `moment NAME`. Accepts any
 * text, because it also parses input while it is typed: an incomplete part becomes a path without a
 * value. `lasts` is null if no duration is given.
 */
export function splitGoalSentence(sentence: string): {
  clauses: readonly GoalClause[];
  duration: string | null;
} {
  const words = sentence.trim().split(/\s+/);
  const lasts = words.at(-2) === 'for' ? (words.splice(-2)[1] ?? null) : null;
  return { duration: lasts, clauses: words.join(' ').split(' and ').map(parseClause) };
}

const OPERATOR_PATTERN = COMPARISONS.join('|');

function parseClause(text: string): GoalClause {
  if (PRESET_GOALS.some(({ name }) => name === text)) return createClause(text);
  const [kind = '', name = '', ...rest] = text.split(' ');
  if (kind === 'event' || kind === 'moment')
    return { ...createClause(kind), name, value: rest.join(' ') };
  // A path may contain a label with `=`, so prefer an operator between spaces, and otherwise take
  // the last one.
  const [, path = text, sign = '>=', value = ''] =
    new RegExp(`^(\\S+) (${OPERATOR_PATTERN}) (.+)$`).exec(text) ??
    new RegExp(`^(\\S*[^\\s<>!=])(${OPERATOR_PATTERN})([^\\s=]+)$`).exec(text) ??
    [];
  return { kind: 'path', name: path, operator: sign, value };
}

const MAX_DURATION_MICROS = 3_600_000_000;
const KUBERNETES_PATH =
  /^(pods|objects|machines|reallyRunning|scores|queues|kubectl|events\.reasons)\b/;

/**
 * Returns the longest default duration among the preset goals, so that adding a part never makes
 * another easier.
 */
export function getDefaultDuration(clauses: readonly GoalClause[]): string | undefined {
  const durations = clauses.flatMap((clause) => findPresetGoal(clause)?.holdDuration ?? []);
  return durations.sort((a, b) => parseDuration(b) - parseDuration(a))[0];
}

/** Compiles a sentence in the syntax of `splitGoalSentence`. Throws `FindRequestError`. */
export function parseGoal(sentence: string): Goal {
  const { clauses, duration: statedDuration } = splitGoalSentence(sentence);
  const presets = PRESET_GOALS.filter(({ name }) => clauses.some(({ kind }) => kind === name));
  const durationText = statedDuration ?? getDefaultDuration(clauses) ?? '0s';
  const lasts = parseDuration(durationText);
  if (!(lasts <= MAX_DURATION_MICROS))
    throw createFindError(
      {
        en: `"${durationText}" is not a duration of at most one hour`,
        ko: `한 시간 이하의 시간이 아니에요: "${durationText}"`,
      },
      { en: 'write a duration such as 500ms, 5s or 2m', ko: '500ms, 5s, 2m처럼 쓰세요' },
    );
  const parts = clauses.map(compileClause);
  const hasKube =
    presets.some(({ domain }) => domain === KUBERNETES_DOMAIN) ||
    parts.some(
      ({ path, event }) => KUBERNETES_PATH.test(path ?? '') || needsKubernetes(event ?? ''),
    );
  return { parts, holdMicros: lasts, presets, domain: hasKube ? KUBERNETES_DOMAIN : ETCD_DOMAIN };
}

function compileClause(clause: GoalClause): GoalPart {
  const { kind, name, operator, value } = clause;
  const [text, preset] = [formatClause(clause), findPresetGoal(clause)];
  if (preset !== undefined) return { text, criterion: { kind: 'ready', name: preset.name } };
  if (kind === 'moment' && name !== '' && value === '')
    return { text, criterion: { kind, name }, moment: name };
  if (kind === 'event' && name !== '')
    return compileEventClause(text, name, value.match(/\S+/g) ?? []);
  if (kind === 'path' && value !== '')
    return parsePathPart(text, name, operator, parseLiteral(value));
  const names = PRESET_GOALS.map((presetGoal) => presetGoal.name);
  const { en, ko } = suggestName(text, names);
  throw createFindError(
    text === ''
      ? { en: 'the question is empty', ko: '찾을 것이 비어 있어요' }
      : { en: `"${text}" is not a valid question`, ko: `질문으로 읽을 수 없어요: "${text}"` },
    {
      en: `${en}; or compare a path: etcd.term >= 5`,
      ko: `${ko} 또는 경로를 비교하세요: etcd.term >= 5`,
    },
  );
}

function parseLiteral(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text.replace(/^"(.*)"$/, '$1');
}

function compileEventClause(text: string, type: string, words: readonly string[]): GoalPart {
  const isCounted = words.at(-1) === 'times';
  const times = isCounted ? Number(words.at(-2)) : 1;
  const pairs = words
    .slice(0, isCounted ? -2 : undefined)
    .map((word) => /^([\w.]+)=(.+)$/.exec(word));
  if (!(times >= 1) || pairs.includes(null))
    throw createFindError(
      { en: `"${text}" is not a valid event condition`, ko: `이벤트로 읽을 수 없어요: "${text}"` },
      {
        en: 'write a condition such as: event role to=leader 3 times',
        ko: '이렇게 쓰세요: event role to=leader 3 times',
      },
    );
  const where = Object.fromEntries(pairs.map((pair) => [pair?.[1], parseLiteral(pair?.[2] ?? '')]));
  return { text, criterion: { kind: 'event', type, where, times }, event: type };
}

function parsePathPart(text: string, path: string, sign: string, expected: Literal): GoalPart {
  if (/[<>]/.test(sign) && typeof expected !== 'number')
    throw createFindError(
      {
        en: `${path} cannot be ${sign} "${expected}"`,
        ko: `크기를 비교할 수 없어요: ${path} ${sign} "${expected}"`,
      },
      { en: 'write a number, or use = or ~', ko: '숫자를 쓰거나 = 또는 ~ 기호를 쓰세요' },
    );
  return { text, criterion: { kind: 'path', path, operator: sign, expected }, path };
}
