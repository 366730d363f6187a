/** Applies a seed's choices, a variant and the values of variables, to a lab's document. */

import { applyMergePatch, asFields, type Fields, isJsonObject } from '../../sim/base/kernel/json';
import { randomUint32 } from '../../sim/base/kernel/random';
import { formatSuggestion } from '../../sim/base/text/suggest';
import { createFinding, type DocumentPath, type Finding } from '../format/findings';
import type { Variation } from '../format/labSchema';
import { combineVariants, listPairs, scramble } from './faultPairs';
import { FIRST_HARD_SEED, isHardSeed } from './seedRanges';

export interface Choice {
  /** The index in `variants`; 0 if there are none. */
  readonly variant: number;
  /** On the hard setting, the index of a later variant that is combined with it. */
  readonly second?: number;
  /** Returns the index of a variable's value, which may exceed the length of its list. */
  readonly pick: (variable: string) => number;
}

export interface Expansion {
  /** Has no placeholders, and at most one variant, whose setup is merged into the scenario. */
  readonly document: Fields;
  readonly findings: readonly Finding[];
  /** Maps a path in `document` to the place where the author wrote that value. */
  readonly toWrittenPath: (path: DocumentPath) => DocumentPath;
}

/** Not `${name}`, which shells use and which is invalid inside YAML's braces. */
const PLACEHOLDER = /<<([a-z][A-Za-z0-9]*)>>/g;

/**
 * Consecutive seeds take the variants in turn, starting with the first at seed 1. Variants with
 * groups take their turns in a scrambled order, and so do their pairs on the hard setting.
 */
export function chooseBySeed({ variants }: Variation, seed: number): Choice {
  const pick = (variable: string) => randomUint32(seed, `lab/${variable}`, 0);
  const count = Math.max(1, variants.length);
  const turn = (seed + count - 1) % count;
  const pairs = listPairs(variants);
  if (pairs.length === 0) return { variant: turn, pick };
  const pair = isHardSeed(seed) && scramble(pairs)[(seed - FIRST_HARD_SEED) % pairs.length];
  if (pair) return { variant: pair[0], second: pair[1], pick };
  return { variant: scramble([...variants.keys()])[turn] ?? turn, pick };
}

/** Returns choices in which every variant and every value occurs, though not every combination. */
export function listCoveringChoices({ variables, variants }: Variation): Choice[] {
  const getLongest = (lists: Variation['variables']) =>
    Math.max(1, ...Object.values(lists).map(({ length }) => length));
  return (variants.length === 0 ? [{ variables: {} }] : variants).flatMap((own, variant) =>
    Array.from(
      { length: Math.max(getLongest(own.variables), variant === 0 ? getLongest(variables) : 1) },
      (_, index) => ({ variant, pick: () => index }),
    ),
  );
}

export function expandLab(written: Fields, variation: Variation, choice: Choice): Expansion {
  const lists = {
    ...variation.variables,
    ...variation.variants[choice.variant]?.variables,
    ...variation.variants[choice.second ?? choice.variant]?.variables,
  };
  const values = new Map(
    Object.entries(lists).map(([name, list]) => [name, list[choice.pick(name) % list.length]]),
  );
  const writtenLab = written.lab as Fields; // `variationSchema` has checked the casts in this file
  const variants =
    choice.second === undefined
      ? ((writtenLab.variants ?? []) as Fields[]).filter((_, i) => i === choice.variant)
      : [combineVariants(writtenLab, [choice.variant, choice.second])];
  const findings: Finding[] = [];
  const chosen = { ...written, lab: { ...writtenLab, variants } };
  // In a guide's Markdown and scripts, `<<word>>` is ordinary text.
  const isLiteral = writtenLab.parts !== undefined && values.size === 0;
  const base = isLiteral ? chosen : substitute(chosen, [], values, findings);
  const variant = ((base as Fields).lab as { variants: Fields[] }).variants[0] ?? {};
  const { document, findInVariant } = mergeVariant(base as Fields, variant);
  const variantPath = ['lab', 'variants', choice.variant];
  const renumber = (path: DocumentPath) =>
    path[0] === 'lab' && path[1] === 'variants' && path.length > 2
      ? [...variantPath, ...path.slice(3)]
      : path;
  return {
    document,
    findings: findings.map((finding) => ({ ...finding, path: renumber(finding.path) })),
    toWrittenPath(path) {
      const inner = findInVariant(path);
      return inner === null ? renumber(path) : [...variantPath, ...inner];
    },
  };
}

function substitute(
  value: unknown,
  path: DocumentPath,
  values: ReadonlyMap<string, unknown>,
  findings: Finding[],
): unknown {
  const fill = (text: string, at: DocumentPath) =>
    text.replace(PLACEHOLDER, (placeholder, name: string) => {
      if (values.has(name)) return String(values.get(name));
      const fix = formatSuggestion(name, [...values.keys()]) || 'add it under lab.variables';
      findings.push(createFinding(at, `there is no variable ${name}`, fix));
      return placeholder;
    });
  // A placeholder that is the whole value keeps the type of a number.
  if (typeof value === 'string')
    return values.get(/^<<(\w+)>>$/.exec(value)?.[1] ?? '') ?? fill(value, path);
  if (Array.isArray(value))
    return value.map((item, i) => substitute(item, [...path, i], values, findings));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]) => [
      fill(key, [...path, key]),
      substitute(inner, [...path, key], values, findings),
    ]),
  );
}

/** Also returns a function that gives the path within the variant of a value that came from it. */
function mergeVariant(base: Fields, variant: Fields) {
  const getList = (fields: Fields, key: string): unknown[] =>
    Array.isArray(fields[key]) ? fields[key] : [];
  const objects = [...getList(base, 'objects')];
  const baseCount = objects.length;
  const sources = new Map<unknown, number>();
  getList(variant, 'objects').forEach((object, i) => {
    const match = objects.findIndex((other) => getIdentity(other) === getIdentity(object));
    const index = match < 0 ? objects.length : match;
    objects[index] = match < 0 ? object : applyMergePatch(objects[index], object);
    sources.set(index, i);
  });
  const timeline = getList(base, 'timeline');
  // A value of the wrong type stays, so that the schema reports it.
  const withList = (key: string, list: unknown[]) =>
    Array.isArray(base[key] ?? []) && list.length > 0 && { [key]: list };
  const document = {
    until: '2m',
    ...base,
    ...withList('objects', objects),
    ...withList('timeline', [...timeline, ...getList(variant, 'timeline')]),
    ...(variant.cluster !== undefined && {
      cluster: applyMergePatch(base.cluster, variant.cluster),
    }),
  };
  function findInVariant(path: DocumentPath): DocumentPath | null {
    const [key, index, ...rest] = path;
    if (key === 'timeline' && Number(index) >= timeline.length)
      return [key, Number(index) - timeline.length, ...rest];
    if (key === 'cluster') return path.length > 1 && hasPath(variant, path) ? path : null;
    const source = key === 'objects' ? sources.get(index) : undefined;
    if (source === undefined) return null;
    const inner = ['objects', source, ...rest];
    return Number(index) >= baseCount || hasPath(variant, inner) ? inner : null;
  }
  return { document, findInVariant };
}

function getIdentity(object: unknown): string {
  const { kind, metadata } = asFields(object);
  const { name, namespace = 'default' } = asFields(metadata);
  return JSON.stringify([kind, namespace, name]);
}

function hasPath(value: unknown, [key, ...rest]: DocumentPath): boolean {
  if (key === undefined) return true;
  if (typeof value !== 'object' || value === null || !Object.hasOwn(value, key)) return false;
  return hasPath((value as Fields)[key], rest);
}
