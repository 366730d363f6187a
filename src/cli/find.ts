import { writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { parse, stringify } from 'yaml';
import { withActions } from '../scenario/savedFile';
import type { Report } from '../search/expedition';
import { byWorth, doubtsOfAll } from '../search/finds';
import { AskError } from '../search/grammar';
import { type Ask, type Search, searchOf } from '../search/question';
import { type Explorer, inThread, isFind, reportsOf, usableCores } from './find/crew';
import { type Options, readOptions, USAGE } from './find/options';
import { asLines, counted, inWords, type Tally } from './find/telling';
import { loadInput } from './input';
import type { Io } from './io';

/**
 * `npm run find -- CONDITION …`: searches for a run in which something holds. Exit 0 whether or not there is one, for a
 * Job must not try again; 2 = invalid; 1 = the model has failed; 143 = ended by SIGTERM, so that an evicted pod does
 * not pass for a finished shard.
 */
export async function find(
  args: readonly string[],
  io: Io,
  hire: (ask: Ask) => Explorer = inThread,
): Promise<number> {
  const refuse = (text: string) => {
    io.err(`${text}\n`);
    return 2;
  };
  let options: Options;
  try {
    options = readOptions(args);
  } catch (error) {
    return refuse(error instanceof Error ? error.message : String(error));
  }
  if (options.help) {
    io.out(USAGE);
    return 0;
  }
  if (options.ask.goal === '') return refuse(USAGE.trimEnd());
  let { ask } = options;
  if (options.scenario !== null) {
    const loaded = await loadInput(options.scenario, { seed: null, until: null }, io);
    if ('errors' in loaded) return refuse(loaded.errors.join('\n'));
    const { seed, actions } = loaded.input;
    // What was done on the page becomes part of the timeline, which every run of the search keeps.
    const document =
      actions.length === 0
        ? { ...loaded.document, seed }
        : parse(withActions(loaded.document, { seed, actions, comment: '' }));
    ask = { ...ask, document };
  }
  try {
    return await searched(searchOf(ask), () => hire(ask), options, io);
  } catch (error) {
    if (!(error instanceof AskError)) throw error;
    return refuse(`asking for "${ask.goal}": ${error.message}`);
  }
}

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

async function searched(
  search: Search,
  hire: () => Explorer,
  options: Options,
  io: Io,
): Promise<number> {
  const { shard, shards, first, out } = options;
  const numbers = [...search.expeditions.keys()].filter((number) => number % shards === shard);
  const workers = Math.min(options.workers ?? usableCores(), numbers.length);
  const teller = (options.json ? asLines : inWords)(search, options);
  const progress = progressOn(
    io,
    numbers.reduce((sum, number) => sum + (search.expeditions[number] ?? 0), 0),
  );
  let tally: Tally = {
    expeditions: 0,
    runs: 0,
    shrinking: 0,
    finds: 0,
    best: null,
    ...doubtsOfAll([]),
  };
  const heard: string[] = [];
  let stop = (_signal: string) => {};
  const stopped = new Promise<void>((resolve) => {
    stop = (signal) => {
      heard.push(signal);
      resolve();
    };
  });
  // Ctrl+C comes twice, from the terminal and from npm: the second must not end the telling.
  for (const signal of SIGNALS) process.on(signal, stop);
  try {
    const explorers = Array.from({ length: workers }, hire);
    const { onRun } = progress;
    for await (const report of reportsOf({ numbers, explorers, first, stopped, onRun })) {
      tally = added(tally, report);
      if (!isFind(report)) continue;
      const text = await teller.find(report);
      progress.clear();
      io.out(text);
    }
    progress.clear();
    io.out(await teller.end(tally, heard.length > 0));
    if (out !== null && tally.best !== null) {
      writeFileSync(out, stringify(tally.best.best.document, { aliasDuplicateObjects: false }));
      const which = tally.finds > 0 ? 'simplest find' : 'nearest run, which is no find,';
      io.err(`The ${which} is saved as ${out}; "npm run sim -- ${out}" plays it again.\n`);
    }
    if (heard.includes('SIGTERM')) return 128 + constants.signals.SIGTERM;
    // Without one of its rules Raft trips its own assertions, as it should.
    if (
      !tally.failed?.isOfModel ||
      Object.values(search.scenario.cluster.etcd.rules).includes(false)
    )
      return 0;
    io.err(
      `The model has failed in ${counted(tally.failed.runs, 'run')}: ${tally.failed.message}\n`,
    );
    return 1;
  } finally {
    progress.clear();
    for (const signal of SIGNALS) process.off(signal, stop);
  }
}

function added({ best, ...tally }: Tally, report: Report): Tally {
  return {
    expeditions: tally.expeditions + 1,
    runs: tally.runs + report.runs,
    shrinking: tally.shrinking + report.shrinking,
    finds: tally.finds + (isFind(report) ? 1 : 0),
    best: best === null || byWorth(report.best, best.best) < 0 ? report : best,
    ...doubtsOfAll(best === null ? [report] : [tally, report]),
  };
}

/** Milliseconds between two lines of progress. */
const REFRESH = 100;

/** One line that is written over and over; in a file or a pod's log it would only be litter. */
function progressOn(io: Io, budget: number) {
  let [runs, shrinking, shownAt] = [0, 0, Number.NEGATIVE_INFINITY];
  const show = (text: string) => io.isTerminal && io.err(`\r\x1b[K${text}`);
  return {
    clear: () => show(''),
    onRun({ isShrinking }: { readonly isShrinking: boolean }) {
      if (isShrinking) shrinking += 1;
      else runs += 1;
      if (performance.now() - shownAt < REFRESH) return;
      shownAt = performance.now();
      const more = shrinking > 0 ? `, ${shrinking.toLocaleString('en-US')} to shrink` : '';
      show(`${counted(runs, 'run')} of ${budget.toLocaleString('en-US')}${more} · Ctrl+C ends`);
    },
  };
}
