import { verbOf } from '../../actions/registry';
import { ENGINE, formatLink } from '../../link/link';
import type { Report } from '../../search/expedition';
import {
  caveatsOf,
  circumstancesOf,
  type Doubts,
  linkOfShown,
  type Shown,
  secondsOf,
  storyOf,
} from '../../search/finds';
import type { Search } from '../../search/question';
import type { Options } from './options';

/** What `npm run find` prints. Nothing in it tells how long it took or who did it: the same call gives the same text. */

/** The reports of a shard, added up. */
export interface Tally extends Doubts {
  readonly expeditions: number;
  readonly runs: number;
  readonly shrinking: number;
  readonly finds: number;
  /** The simplest find, else the run that came nearest; null = no expedition has ended. */
  readonly best: Report | null;
}

export interface Teller {
  find(report: Report): Promise<string>;
  end(tally: Tally, isInterrupted: boolean): Promise<string>;
}

const linkOf = async (shown: Shown, base: string) => base + (await formatLink(linkOfShown(shown)));

export function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`;
}

const deedsOf = ({ deeds }: Shown) =>
  deeds.map(({ at, action }) => ({ at, words: verbOf(action).words.en(action) }));

export function asLines(search: Search, { base, shard, shards }: Options): Teller {
  const line = (fields: object) => `${JSON.stringify(fields)}\n`;
  async function fieldsOf({ expedition, best }: Report) {
    const { fingerprint, near, at, step, settings, document } = best;
    const [deeds, link] = [deedsOf(best), await linkOf(best, base)];
    return { expedition, fingerprint, near, at, step, seed: document.seed, settings, deeds, link };
  }
  return {
    async find(report) {
      const { runs, shrinking, deedsBefore } = report;
      return line({ kind: 'find', ...(await fieldsOf(report)), runs, shrinking, deedsBefore });
    },
    end: async ({ best, ...counts }, interrupted) =>
      line({
        kind: 'shard',
        ...{ shard, shards, condition: search.sentence, budget: search.budget, engine: ENGINE },
        ...counts,
        interrupted,
        nearest: best && (await fieldsOf(best)),
      }),
  };
}

export function inWords(search: Search, { base, shard, shards }: Options): Teller {
  async function told(shown: Shown): Promise<string> {
    // The number of an event says nothing here; the link selects it.
    const where = /^(event\/|$)/.test(shown.about) ? '' : ` (${shown.about})`;
    const asked = shown.near < 1 ? '' : `${what}: `;
    const lines = [
      ...circumstancesOf(shown, 'en'),
      ...storyOf(shown, 'en').map(
        ({ at, kind, words }) =>
          `${secondsOf(at).padStart(9)}  ${kind === 'end' ? `→ ${asked}${words}${where}` : words}`,
      ),
      await linkOf(shown, base),
    ];
    return lines.map((one) => `  ${one}\n`).join('');
  }
  const { parts, ready, lasts } = search.goal;
  const what =
    parts
      .map(({ text }) => ready.find(({ name }) => name === text)?.words.en ?? text)
      .join(' and ') + (lasts > 0 ? `, for ${lasts / 1_000_000} s` : '');
  const ofShard = shards > 1 ? ` of shard ${shard}/${shards}` : '';
  /** Expeditions often shrink to one and the same run. */
  const firstWith = new Map<string, number>();
  return {
    async find({ expedition, runs, deedsBefore, best }) {
      const head = `Expedition ${expedition} found one in ${counted(runs, 'run')}`;
      const earlier = firstWith.get(best.fingerprint);
      if (earlier !== undefined) return `${head}: the same as expedition ${earlier}.\n\n`;
      firstWith.set(best.fingerprint, expedition);
      const { length } = best.deeds;
      const shrunk = deedsBefore > length ? `, shrunk from ${deedsBefore}` : '';
      return `${head}, with ${counted(length, 'deed')}${shrunk}:\n${await told(best)}\n`;
    },
    async end({ runs, finds, best, ...doubts }, isInterrupted) {
      if (best === null)
        return isInterrupted
          ? 'Interrupted before any expedition had ended.\n'
          : `Shard ${shard}/${shards} has nothing to do: the budget makes only ${counted(search.expeditions.length, 'expedition')}.\n`;
      const start = isInterrupted ? 'Interrupted; only expeditions that had ended count.\n' : '';
      const among = `in ${counted(runs, 'run')}${ofShard}`;
      if (finds > 0) {
        const which = `, ${firstWith.size} of them different; the simplest is that of expedition ${best.expedition}`;
        return `${start}${counted(finds, 'find')} ${among}${firstWith.size > 1 ? which : ''}.\n`;
      }
      return [
        start,
        best.best.near > 0
          ? `None ${among}; here is the nearest one:\n${await told(best.best)}`
          : `None ${among}, and none came near.\n`,
        ...caveatsOf(search, doubts, 'en').map((line) => `${line}\n`),
        'That is no proof that there is none: a larger --budget, another --seed, more --deeds or a later --until may find one.\n',
      ].join('');
    },
  };
}
