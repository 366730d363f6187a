import { readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { OnRun, Report } from '../../search/expedition';
import { AskError } from '../../search/grammar';
import type { Ask } from '../../search/question';
import type { Said } from './explorer';

/** Who makes the expeditions of a search, and how they are dealt out. */

/** Makes one expedition at a time. */
export interface Explorer {
  /** Rejects with an AskError where the question is at fault. */
  explore(number: number, onRun: OnRun): Promise<Report>;
  /** Ends it, also in the midst of an expedition. */
  close(): Promise<unknown>;
}

/** An explorer in a thread of its own, so that the process still hears Ctrl+C while it computes. */
export function inThread(ask: Ask): Explorer {
  const worker = new Worker(new URL('./thread.mjs', import.meta.url), {
    execArgv: [],
    workerData: ask,
  });
  let hear = (_: Said) => {};
  const failed = new Promise<never>((_, reject) => worker.on('error', reject));
  worker.on('message', (said: Said) => hear(said));
  return {
    explore: (number, onRun) =>
      new Promise((resolve, reject) => {
        hear = (said) => {
          if ('progress' in said) onRun(said.progress);
          else if ('report' in said) resolve(said.report);
          else reject(new AskError(said));
        };
        failed.catch(reject);
        worker.postMessage(number);
      }),
    close: () => worker.terminate(),
  };
}

export interface Deal {
  /** The expeditions that are to be made, ascending. */
  readonly numbers: readonly number[];
  readonly explorers: readonly Explorer[];
  /** Nothing behind the first find is wanted. */
  readonly first: boolean;
  /** Settles when the search is to end with what there is. */
  readonly stopped: Promise<unknown>;
  readonly onRun: OnRun;
}

/**
 * Gives each explorer the next expedition as soon as it is free, and yields the reports in the order of their numbers,
 * whoever is quicker; an expedition's error is thrown in its place. Once stopped, it yields those that are finished,
 * with gaps. Closes the explorers.
 */
export async function* reportsOf(deal: Deal): AsyncGenerator<Report> {
  const { numbers, explorers, first, onRun } = deal;
  const made = new Map<number, { readonly report: Report } | { readonly error: unknown }>();
  let [dealt, wanted, isStopped] = [0, numbers.length, false];
  let wake = () => {};
  void deal.stopped.then(() => {
    isStopped = true;
    wake();
  });
  async function work(explorer: Explorer): Promise<void> {
    while (dealt < wanted && !isStopped) {
      const place = dealt;
      dealt += 1;
      const result = await explorer.explore(numbers[place] ?? 0, onRun).then(
        (report) => ({ report }),
        (error: unknown) => ({ error }),
      );
      made.set(place, result);
      if ('error' in result || (first && isFind(result.report)))
        wanted = Math.min(wanted, place + 1);
      wake();
    }
  }
  try {
    for (const explorer of explorers) void work(explorer);
    for (let place = 0; place < wanted; place += 1) {
      while (!made.has(place) && !isStopped)
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      const result = made.get(place);
      made.delete(place);
      if (result !== undefined && 'report' in result) yield result.report;
      // Ctrl+C also reaches the compiler of a thread that is still loading: that is no fault of the search.
      else if (result !== undefined && !isStopped) throw result.error;
    }
  } finally {
    isStopped = true;
    await Promise.all(explorers.map((explorer) => explorer.close()));
  }
}

export const isFind = ({ best }: Report) => best.near === 1;

/**
 * Cores that this process can keep busy. Node 20 counts those of the machine, also in a container that may use only a
 * part of their time. `read` gives a file's text, '' where there is none.
 */
export function usableCores(read = textOf, cores = availableParallelism()): number {
  const [quota, period] = (
    read('/sys/fs/cgroup/cpu.max') ||
    ['quota', 'period'].map((what) => read(`/sys/fs/cgroup/cpu/cpu.cfs_${what}_us`)).join(' ')
  ).split(/\s+/);
  // Without a limit the quota is `max`, or -1 in the first version of control groups.
  const limit = Number(quota) / Number(period);
  return limit > 0 ? Math.min(cores, Math.ceil(limit)) : cores;
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
