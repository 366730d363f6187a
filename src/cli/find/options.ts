/** The options of `orrery find`. */

import { parse } from 'yaml';
import { MAX_SEED } from '../../api/arguments';
import { type FindSettings, PRESET_GOALS } from '../../find/goals';
import { COMPARISONS } from '../../find/grammar';
import type { FindRequest } from '../../find/request';
import { FAULT_KINDS, FIND_LIMITS, OPTIONAL_RAFT_RULES } from '../../scenario/format/schema';
import { formatSuggestion } from '../../sim/base/text/suggest';
import { parseDuration, serializeDuration } from '../../sim/kube/config/valueSchemas';
import { collect, createCommand, parseCommandLine } from '../commandLine';
import { createEncodingOption, type EncodingValues } from '../encodingOption';
import { UsageError } from '../errors';
import { type Io, processIo } from '../io';
import { checkWritable } from '../paths';
import { LOCAL_SITE } from '../startOptions';

/** A range expands to at most this many values. */
const MAX_RANGE_VALUES = 9;

export const FIND_NAME = 'orrery find';

const CONDITION_HELP = `Preset conditions:
${PRESET_GOALS.map(({ name, phrase, holdDuration }) => `  ${name.padEnd(19)}${phrase.en}${holdDuration ? ` (for ${holdDuration})` : ''}`).join('\n')}

CONDITION is PART [and PART …] [for DURATION], and a PART is one of:
  a preset condition                      'no-write for 8s'
  PATH ${COMPARISONS.join('|')} VALUE             'etcd.term >= 5'
  event TYPE [FIELD=VALUE …] [N times]    'event role to=leader 3 times'
  moment NAME                             a moment that the scenario names`;

function createFindCommand() {
  return createCommand(FIND_NAME, {
    details: CONDITION_HELP,
    examples: [
      ['orrery find two-leaders --first', 'Stop at the first match'],
      [
        'orrery find broken-promise --off oneVotePerTerm --out broken.yaml',
        'Break Raft and save the run',
      ],
      ["orrery find 'etcd.term >= 5' --scenario minority-leader --json", 'Search within a lesson'],
    ],
    footer: `Exit codes: 0 with or without a match, 1 the simulation failed with all of Raft's rules on,
  2 invalid call, 143 after SIGTERM.`,
  })
    .description('Search for a run in which a condition holds, shrink it, and print its link.')
    .argument('[CONDITION...]', 'see below')
    .usage('[options] CONDITION')
    .optionsGroup('What to search:')
    .option(
      '--scenario <SCENARIO>',
      'a file, a shipped scenario, a link with its actions, or - (default: a small cluster)',
    )
    .option(
      '--off <RULE>',
      `turn off a Raft rule: ${OPTIONAL_RAFT_RULES.join(', ')}; repeatable`,
      collect,
    )
    .option('--actions <N>', `at most N actions in a run, from 0 to ${FIND_LIMITS.actions}`)
    .option(
      '--kinds <A,B>',
      `the kinds of actions: ${FAULT_KINDS.join(', ')}; in Kubernetes, the control plane is spared unless you name it or the condition is about etcd`,
    )
    .option(
      '--vary <PATH=a,b>',
      `vary this field instead of the usual ones; a range such as 3..7 or 1ms..40ms gives up to ${MAX_RANGE_VALUES} evenly spaced values; repeatable`,
      collect,
    )
    .option('--fixed', 'vary no setting')
    .option(
      '--until <TIME>',
      "the length of each run (default: the scenario's; 10s for etcd, 60s for Kubernetes); eviction needs 8m",
    )
    .addOption(createEncodingOption())
    .option('--keep-seed', "use the scenario's seed in every run")
    .optionsGroup('How much to search:')
    .option(
      '--budget <N>',
      'the number of runs in all shards together, not counting those that shrink a match',
    )
    .option('--seed <N>', 'the seed of the search; another seed tries other runs')
    .option('--first', 'stop at the lowest batch that has a match')
    .option('--shard <I/N>', 'run only the batches whose number modulo N is I')
    .option('--workers <N>', 'the number of threads (default: one for each usable core)')
    .optionsGroup('Output:')
    .option('--json', 'print a JSON line for each match, and a last one for the shard')
    .option('--out <FILE>', 'save the best run as a scenario, in a file that only you can read')
    .option('--base <URL>', `the site that links point to (default: ${LOCAL_SITE})`);
}

/** The answer to a call without a condition. */
export const NO_CONDITION_MESSAGE = `name a condition to search for.\n\n${CONDITION_HELP}\n`;

type IntegerOption = 'budget' | 'actions' | 'seed' | 'workers';
type FindValues = EncodingValues &
  Partial<
    Record<IntegerOption | 'scenario' | 'kinds' | 'until' | 'shard' | 'out' | 'base', string> &
      Record<'off' | 'vary', readonly string[]> &
      Record<'fixed' | 'keepSeed' | 'first' | 'json', true>
  >;

export type FindOptions = ReturnType<typeof readFindOptions>;

/** Throws a `UsageError` that names the invalid option and says how to fix it. */
export function readFindOptions(args: readonly string[], io: Io = processIo) {
  const { values, positionals } = parseCommandLine<FindValues>(createFindCommand(), args, io);
  const parseInteger = (name: IntegerOption, min: number, max: number) => {
    const text = values[name];
    if (text === undefined) return undefined;
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new UsageError(`--${name} ${text}: write a whole number from ${min} to ${max}`);
  };
  if (values.fixed && values.vary !== undefined)
    throw new UsageError('--fixed and --vary contradict each other; remove one of them');
  const budget = parseInteger('budget', 1, FIND_LIMITS.budget);
  const maxActions = parseInteger('actions', 0, FIND_LIMITS.actions);
  const seed = parseInteger('seed', 0, MAX_SEED);
  const settings = values.fixed ? {} : values.vary && parseSettings(values.vary);
  const kinds = values.kinds
    ?.split(',')
    .map((kind) => parseChoice('--kinds', kind.trim(), FAULT_KINDS));
  const request: FindRequest = {
    goal: positionals.join(' '),
    keepsSeed: values.keepSeed === true,
    off: (values.off ?? []).map((rule) => parseChoice('--off', rule, OPTIONAL_RAFT_RULES)),
    ...(budget !== undefined && { budget }),
    ...(maxActions !== undefined && { actions: maxActions }),
    ...(seed !== undefined && { seed }),
    ...(settings !== undefined && { settings }),
    ...(values.until !== undefined && { until: values.until }),
    ...(kinds !== undefined && { kinds }),
  };
  return {
    request,
    scenario: values.scenario ?? null,
    decoder: values.encoding,
    ...parseShard(values.shard ?? '0/1'),
    workers: parseInteger('workers', 1, 1_024) ?? null,
    first: values.first === true,
    json: values.json === true,
    out: checkWritable('--out', values.out),
    base: parseBaseUrl(values.base ?? LOCAL_SITE),
  };
}

function parseChoice<T extends string>(option: string, raw: string, choices: readonly T[]): T {
  const found = choices.find((choice) => choice === raw);
  if (found === undefined)
    throw new UsageError(`${option} ${raw}: ${formatSuggestion(raw, choices)}`);
  return found;
}

function parseShard(raw: string) {
  const [, index, count] = /^(\d{1,9})\/(\d{1,9})$/.exec(raw) ?? [];
  const [shard, shards] = [Number(index), Number(count)];
  if (shard < shards) return { shard, shards };
  throw new UsageError(`--shard ${raw}: write I/N with I from 0 to N - 1, such as 0/4 … 3/4`);
}

function parseBaseUrl(raw: string): string {
  if (!/^(https?|file):\/\//.test(raw) || !URL.canParse(raw))
    throw new UsageError(`--base ${raw}: write a URL such as https://example.org/orrery/`);
  return new URL(raw).href.replace(/#.*/, '');
}

function parseSettings(raw: readonly string[]): FindSettings {
  const settings = new Map<string, unknown[]>();
  for (const assignment of raw) {
    const [, path, list] = /^([^=\s]+)=(.+)$/.exec(assignment) ?? [];
    const values = list === undefined ? [] : parseValues(list);
    if (path === undefined || values.length === 0)
      throw new UsageError(
        `--vary ${assignment}: write a path with values or a rising range, such as cluster.etcd.members=3,5 or cluster.network.latency=1ms..40ms`,
      );
    settings.set(path, [...(settings.get(path) ?? []), ...values]);
  }
  return Object.fromEntries(settings);
}

/**
 * Parses a range or a comma-separated list of YAML values. Returns an empty list if it is invalid.
 */
function parseValues(list: string): unknown[] {
  const [, from, to] = /^([\w.]+?)\.\.([\w.]+)$/.exec(list) ?? [];
  if (from === undefined || to === undefined)
    try {
      return parse(`[${list}]`, { logLevel: 'error' });
    } catch {
      return [];
    }
  if (/^\d+$/.test(from) && /^\d+$/.test(to)) return getEvenSteps(Number(from), Number(to));
  const [min, max] = [parseDuration(from), parseDuration(to)];
  // Use whole milliseconds unless an endpoint has a fraction.
  const unit = min % 1_000 === 0 && max % 1_000 === 0 ? 1_000 : 1;
  return getEvenSteps(min / unit, max / unit).map((count) => serializeDuration(count * unit));
}

/** Returns evenly spaced integers, including both ends. */
function getEvenSteps(min: number, max: number): number[] {
  if (!(min <= max)) return [];
  const getStep = (i: number) => Math.round(min + ((max - min) * i) / (MAX_RANGE_VALUES - 1));
  return [...new Set(Array.from({ length: MAX_RANGE_VALUES }, (_, i) => getStep(i)))];
}
