/** Small changes to a lab's solution. One that passes is another right answer, or a gap in the goals. */

import type { Action } from '../../actions/registry';
import type { LabChecker } from './checker';
import type { Lab, TimedAction } from './types';

const MAX_MUTANTS = 16;
/** The fields of an action that a student does not choose. */
const FIXED_FIELDS = ['do', 'line', 'client', 'timeout', 'engine', 'legacyShell'];

interface Mutant {
  /** Such as `step 1: --replicas=3 → 4`. */
  readonly name: string;
  readonly actions: readonly TimedAction[];
}

/** Finds the parts of a text that can be changed, and gives their replacements. */
type Mutation = readonly [RegExp, (found: string) => readonly (string | number)[]];

const OPPOSITES = [
  ['In', 'NotIn'],
  ['Exists', 'DoesNotExist'],
  ['Equal', 'Exists'],
  ['Gt', 'Lt'],
  ['NoSchedule', 'NoExecute'],
  ['NoSchedule', 'PreferNoSchedule'],
  ['DoNotSchedule', 'ScheduleAnyway'],
  ['podAffinity', 'podAntiAffinity'],
  ['minAvailable', 'maxUnavailable'],
  ['true', 'false'],
];

const IMAGES: Mutation = [
  /(?<=image"?[=:] ?"?|set image .{1,200}=)[\w./-]+(?::[\w.-]+)?/g,
  (image) => [image.startsWith('redis') ? 'nginx:1.27' : 'redis:7'],
];
const OPERATORS: Mutation = [
  new RegExp(`\\b(?:${OPPOSITES.flat().join('|')})\\b`, 'g'),
  (word) =>
    OPPOSITES.filter((pair) => pair.includes(word))
      .flat()
      .filter((it) => it !== word),
];
/** Of a version, only the last part. */
const NUMBERS: Mutation = [
  /(?<![\d.v]|ssh \S{1,63})\d+(?![\d.]|s\.io)|(?<=v\d\.\d+\.)\d+/g,
  (digits) => {
    const number = Number(digits);
    return number < 10 ? [number + 1, Math.abs(number - 1)] : [number * 2, Math.floor(number / 2)];
  },
];
/** Values in flags, YAML and JSON, and the arguments after a command's verb. */
const NAMES: Mutation = [
  /(?<=[=,[]"?|: |":"|- |(?:kubectl \S+|etcdctl) .{1,200}[ /]|\b(?:(?:un)?cordon|drain|renew|put|del|mv|--name) \/?)(?<!(?:apiVersion:|image:|-f) |image=)(?:[a-z]|(?<=[=,])[A-Z])[\w./-]*(?![\w./-]|"?:\s|":)/g,
  (name) => [`${name}x`],
];

/** Returns each changed copy of `value`, with a description of the change. */
function mutate(value: unknown, mutation: Mutation, field: string): [unknown, string][] {
  if (value === null || value === undefined || FIXED_FIELDS.includes(field)) return [];
  if (typeof value === 'object')
    return Object.entries(value).flatMap(([key, inner]) =>
      mutate(inner, mutation, Array.isArray(value) ? field : key).map(
        ([changed, name]): [unknown, string] => [
          Object.assign(structuredClone(value), { [key]: changed }),
          name,
        ],
      ),
    );
  const text = String(value);
  const [pattern, listReplacements] = mutation;
  return [...text.matchAll(pattern)].flatMap(({ 0: found, index }) =>
    [...new Set(listReplacements(found))].map((replacement): [unknown, string] => {
      const before = text.slice(0, index);
      const changed = before + replacement + text.slice(index + found.length);
      const context = /[^\s{,]* ?$/.exec(before.slice(-60))?.[0] ?? '';
      return [
        typeof value === 'string' ? changed : JSON.parse(changed),
        `${field === 'command' ? '' : `${field}: `}${context}${found} → ${replacement}`,
      ];
    }),
  );
}

/** The kinds of change take turns, and so do the lines, so that the limit leaves some of each. */
export function listMutants(solution: readonly TimedAction[]): Mutant[] {
  const dropped = solution.map((_, i) => ({
    name: `step ${i + 1}: dropped`,
    actions: solution.toSpliced(i, 1),
  }));
  const changed = [IMAGES, OPERATORS, NUMBERS, NAMES].map((mutation) =>
    interleave(
      solution.map(({ at, action }, i) =>
        mutate(action, mutation, '').map(([mutated, name]) => ({
          name: `step ${i + 1}: ${name}`,
          actions: solution.with(i, { at, action: mutated as Action }),
        })),
      ),
    ),
  );
  return interleave([dropped, ...changed]).slice(0, MAX_MUTANTS);
}

function interleave(lists: readonly (readonly Mutant[])[]): Mutant[] {
  return Array.from({ length: MAX_MUTANTS }, (_, i) =>
    lists.flatMap((list) => list[i] ?? []),
  ).flat();
}

export async function tryMutants(
  { solution }: Lab,
  checker: LabChecker,
): Promise<{ readonly tried: number; readonly passed: readonly string[] }> {
  const mutants = listMutants(solution);
  const passed: string[] = [];
  for (const { name, actions } of mutants)
    if ((await checker.judge({ actions }, { stopsAtUnmet: true })).passed) passed.push(name);
  return { tried: mutants.length, passed };
}
