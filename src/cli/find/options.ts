import { accessSync, constants, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { suggestion } from '../../components/suggest';
import { parseDuration, writtenDuration } from '../../components/values';
import { KINDS, MOST, RULES } from '../../scenario/schema';
import { READY, type Settings } from '../../search/goals';
import { COMPARISONS } from '../../search/grammar';
import type { Ask } from '../../search/question';

/** The words after `npm run find`. */

/** Values that a range stands for, at the most. */
const STEPS = 9;
const BASE = 'http://localhost:4173/';

export const USAGE = `usage: npm run find -- CONDITION [--scenario FILE] [--budget N] [--shard I/N] [--json] …

Searches for a run in which CONDITION holds, shrinks it, and prints its link.

Find me a run where …
${READY.map(({ name, words, lasts }) => `  ${name.padEnd(19)}${words.en}${lasts ? ` (for ${lasts})` : ''}`).join('\n')}

CONDITION is PART [and PART …] [for DURATION], and a PART is one of
  a name from above                       'no-write for 8s'
  PATH ${COMPARISONS.join('|')} VALUE             'etcd.term >= 5'
  event TYPE [FIELD=VALUE …] [N times]    'event role to=leader 3 times'
  moment NAME                             a moment that the scenario names

Where, and what may vary
  --scenario FILE   a file, a shipped scenario, - or a link with its deeds (default: a small cluster)
  --off RULE        without ${RULES.join(', ')}; repeatable
  --deeds N         so many deeds in a run at the most (0 to ${MOST.deeds})
  --kinds A,B       deeds of these kinds: ${KINDS.join(', ')}
  --vary PATH=a,b   this field of the document varies, in place of the usual ones; repeatable;
                    also a range, 3..7 or 1ms..40ms, for up to ${STEPS} values at even distances
  --fixed           no setting varies
  --until TIME      how long each run is (default: the scenario's; 10s of etcd, 60s of Kubernetes)
  --keep-seed       the scenario's seed stays

How long, and by whom
  --budget N        runs in all shards together, without those that shrink a find
  --seed S          of the search itself: another one looks elsewhere
  --first           end with the find of the lowest expedition
  --shard I/N       only the expeditions whose number leaves I when divided by N; I counts from 0
  --workers N       threads (default: one for each core that may be used)

What comes out
  --json            a line for each find, and a last one for the shard
  --out FILE        the best run as a scenario file
  --base URL        where links lead (default: ${BASE}, as after npm start)

Exit 0 = it has searched, whether or not it has found; 2 = the call is invalid;
1 = the model has failed in runs with all of Raft's rules. More in docs/find.md.
`;

const text = { type: 'string' } as const;
const flag = { type: 'boolean', default: false } as const;
const OPTIONS = {
  scenario: text,
  off: { ...text, multiple: true },
  deeds: text,
  kinds: text,
  vary: { ...text, multiple: true },
  fixed: flag,
  until: text,
  'keep-seed': flag,
  budget: text,
  seed: text,
  first: flag,
  shard: text,
  workers: text,
  json: flag,
  out: text,
  base: text,
  help: flag,
} as const;

export type Options = ReturnType<typeof readOptions>;

/** Throws an Error that names the option and says what to write. */
export function readOptions(args: readonly string[]) {
  const names = Object.keys(OPTIONS).map((name) => `--${name}`);
  const unknown = args
    .map((word) => word.replace(/=.*/s, ''))
    .find((word) => /^--./.test(word) && !names.includes(word));
  if (unknown !== undefined)
    throw new Error(`${unknown}: there is no such option; ${suggestion(unknown, names)}`);
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: OPTIONS,
  });
  const whole = (name: 'budget' | 'deeds' | 'seed' | 'workers', least: number, most: number) => {
    const written = values[name];
    if (written === undefined) return undefined;
    if (/^\d+$/.test(written) && Number(written) >= least && Number(written) <= most)
      return Number(written);
    throw new Error(`--${name} ${written}: write a whole number from ${least} to ${most}`);
  };
  if (values.fixed && values.vary !== undefined)
    throw new Error('--fixed: no setting varies, but --vary names one; leave one of them out');
  const budget = whole('budget', 1, MOST.budget);
  const deeds = whole('deeds', 0, MOST.deeds);
  const seed = whole('seed', 0, 4_294_967_295);
  const settings = values.fixed ? {} : values.vary && settingsOf(values.vary);
  const kinds = values.kinds?.split(',').map((kind) => among('--kinds', kind.trim(), KINDS));
  const ask: Ask = {
    goal: positionals.join(' '),
    keepsSeed: values['keep-seed'],
    off: (values.off ?? []).map((rule) => among('--off', rule, RULES)),
    ...(budget !== undefined && { budget }),
    ...(deeds !== undefined && { deeds }),
    ...(seed !== undefined && { seed }),
    ...(settings !== undefined && { settings }),
    ...(values.until !== undefined && { until: values.until }),
    ...(kinds !== undefined && { kinds }),
  };
  return {
    ask,
    scenario: values.scenario ?? null,
    ...shardOf(values.shard ?? '0/1'),
    workers: whole('workers', 1, 1_024) ?? null,
    first: values.first,
    json: values.json,
    help: values.help,
    out: values.out === undefined ? null : writable(values.out),
    base: baseOf(values.base ?? BASE),
  };
}

function among<T extends string>(option: string, written: string, known: readonly T[]): T {
  const found = known.find((one) => one === written);
  if (found === undefined) throw new Error(`${option} ${written}: ${suggestion(written, known)}`);
  return found;
}

function shardOf(written: string) {
  const [, index, count] = /^(\d{1,9})\/(\d{1,9})$/.exec(written) ?? [];
  const [shard, shards] = [Number(index), Number(count)];
  if (shard < shards) return { shard, shards };
  throw new Error(`--shard ${written}: write I/N with I from 0 to N - 1, such as 0/4 … 3/4`);
}

function baseOf(written: string): string {
  if (!/^(https?|file):\/\//.test(written) || !URL.canParse(written))
    throw new Error(`--base ${written}: write an address, such as https://example.org/orrery/`);
  return new URL(written).href.replace(/#.*/, '');
}

/** Asked before the search, which may take hours. */
function writable(path: string): string {
  try {
    const found = statSync(path, { throwIfNoEntry: false });
    accessSync(found === undefined ? dirname(path) : path, constants.W_OK);
    if (path !== '' && !found?.isDirectory()) return path;
  } catch {
    // Whatever the reason, the remedy is the same.
  }
  throw new Error(`--out ${path}: it cannot be written; name a file in a folder that exists`);
}

function settingsOf(written: readonly string[]): Settings {
  const settings = new Map<string, unknown[]>();
  for (const one of written) {
    const [, path, list] = /^([^=\s]+)=(.+)$/.exec(one) ?? [];
    const values = list === undefined ? [] : valuesOf(list);
    if (path === undefined || values.length === 0)
      throw new Error(
        `--vary ${one}: write a path with values or a rising range, such as cluster.etcd.members=3,5 or cluster.network.latency=1ms..40ms`,
      );
    settings.set(path, [...(settings.get(path) ?? []), ...values]);
  }
  return Object.fromEntries(settings);
}

/** A range, or values as YAML has them between brackets; none = it cannot be read. */
function valuesOf(list: string): unknown[] {
  const [, from, to] = /^([\w.]+?)\.\.([\w.]+)$/.exec(list) ?? [];
  if (from === undefined || to === undefined)
    try {
      return parse(`[${list}]`, { logLevel: 'error' });
    } catch {
      return [];
    }
  if (/^\d+$/.test(from) && /^\d+$/.test(to)) return spread(Number(from), Number(to));
  const [least, most] = [parseDuration(from), parseDuration(to)];
  // No fractions of a millisecond where nobody has written one.
  const unit = least % 1_000 === 0 && most % 1_000 === 0 ? 1_000 : 1;
  return spread(least / unit, most / unit).map((count) => writtenDuration(count * unit));
}

/** Whole numbers at even distances, both ends among them. */
function spread(least: number, most: number): number[] {
  if (!(least <= most)) return [];
  const at = (i: number) => Math.round(least + ((most - least) * i) / (STEPS - 1));
  return [...new Set(Array.from({ length: STEPS }, (_, i) => at(i)))];
}
