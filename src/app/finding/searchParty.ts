import type { Scouted } from '../../player/scouting';
import type { Reply, Request } from '../../player/wire';
import type { Report } from '../../search/expedition';
import { byWorth, type Doubts, doubtsOfAll, wayOf } from '../../search/finds';
import type { Refusal } from '../../search/grammar';
import { type Ask, type Search, searchOf } from '../../search/question';

/** Deals the expeditions of a search to workers, and tells what one machine would that made them one after another. */

export type Standing =
  | { readonly is: 'searching'; readonly runs: number; readonly isShrinking: boolean }
  /** `runs` = of its own expedition and all lower ones. */
  | { readonly is: 'found'; readonly runs: number; readonly report: Report }
  /** `nearest`: null = nothing came near. */
  | ({ readonly is: 'none'; readonly runs: number; readonly nearest: Report | null } & Doubts)
  | { readonly is: 'cancelled'; readonly runs: number }
  | ({ readonly is: 'refused' } & Refusal)
  | { readonly is: 'failed'; readonly message: string };

/** The parts of a worker that are used. */
export type Scout = Pick<Worker, 'postMessage' | 'terminate' | 'onmessage' | 'onerror'>;

export class SearchParty {
  /** What it has told as found, in order. */
  readonly finds: Report[] = [];
  search: Search;
  private readonly reports = new Map<number, Report>();
  private readonly underWay = new Map<number, Scouted>();
  private scouts: Scout[] = [];
  /** Expeditions below it have been judged, and have had so many runs. */
  private judged = 0;
  private judgedRuns = 0;

  /** Throws AskError. */
  constructor(
    private ask: Ask,
    private readonly crew: { readonly size: number; readonly hire: () => Scout },
    private readonly tell: (standing: Standing) => void,
  ) {
    this.search = searchOf(ask);
  }

  private get expeditions(): readonly number[] {
    return this.search.expeditions;
  }

  /** To the next find that is not one of those before, or to the end of the budget. */
  goOn(): void {
    if (this.hasEnded()) return;
    const size = Math.min(this.crew.size, this.expeditions.length - this.reports.size);
    this.scouts = Array.from({ length: size }, () => this.hired());
    for (const scout of this.scouts) this.deal(scout);
    this.tellProgress();
  }

  /** Goes on with a larger budget. Only an expedition that the old one had cut short is made again. */
  widen(budget: number): void {
    const last = this.expeditions.length - 1;
    const before = this.expeditions[last];
    this.ask = { ...this.ask, budget };
    this.search = searchOf(this.ask);
    if (this.expeditions[last] !== before) this.reports.delete(last);
    [this.judged, this.judgedRuns] = [0, 0];
    this.goOn();
  }

  cancel(): void {
    if (this.scouts.length > 0) this.end({ is: 'cancelled', runs: this.runs() });
  }

  private hired(): Scout {
    const scout = this.crew.hire();
    scout.onerror = (event) => {
      event.preventDefault();
      this.end({ is: 'failed', message: event.message ?? '' });
    };
    return scout;
  }

  private deal(scout: Scout): void {
    let expedition = this.judged;
    for (; this.reports.has(expedition) || this.underWay.has(expedition); expedition += 1)
      // What lies behind a find is not needed before somebody asks for another.
      if (this.isNew(this.reports.get(expedition))) return;
    if (expedition >= this.expeditions.length) return;
    this.underWay.set(expedition, { runs: 0, isShrinking: false });
    scout.onmessage = ({ data }: MessageEvent<Reply>) => this.hear(scout, expedition, data);
    scout.postMessage({ id: 0, call: 'explore', ask: this.ask, expedition } satisfies Request);
  }

  private hear(scout: Scout, expedition: number, reply: Reply): void {
    // The worker answers this call with nothing else.
    const answer = 'answer' in reply ? (reply.answer as Scouted | Report | Refusal) : null;
    if (answer === null) this.end({ is: 'failed', message: 'error' in reply ? reply.error : '' });
    else if ('problem' in answer) this.end({ is: 'refused', ...answer });
    else if ('best' in answer) {
      this.underWay.delete(expedition);
      this.reports.set(expedition, answer);
      if (this.hasEnded()) return;
      this.deal(scout);
      this.tellProgress();
    } else {
      this.underWay.set(expedition, answer);
      this.tellProgress();
    }
  }

  /** Judges the reports in their order, as far as they are there. */
  private hasEnded(): boolean {
    while (this.judged < this.expeditions.length) {
      const report = this.reports.get(this.judged);
      if (report === undefined) return false;
      this.judged += 1;
      this.judgedRuns += report.runs;
      if (!this.isNew(report)) continue;
      this.finds.push(report);
      this.end({ is: 'found', runs: this.judgedRuns, report });
      return true;
    }
    const all = [...this.reports.values()].sort(
      (a, b) => byWorth(a.best, b.best) || a.expedition - b.expedition,
    );
    const [first] = all;
    this.end({
      is: 'none',
      runs: this.judgedRuns,
      nearest: first !== undefined && first.best.near > 0 && first.best.near < 1 ? first : null,
      ...doubtsOfAll(all),
    });
    return true;
  }

  /** Many expeditions find the same, a little earlier or at another machine. */
  private isNew(report: Report | undefined): boolean {
    return (
      report?.best.near === 1 && !this.finds.some(({ best }) => wayOf(best) === wayOf(report.best))
    );
  }

  private runs(): number {
    const all = [...this.reports.values(), ...this.underWay.values()];
    return all.reduce((sum, { runs }) => sum + runs, 0);
  }

  private tellProgress(): void {
    const isShrinking = [...this.underWay.values()].some((one) => one.isShrinking);
    this.tell({ is: 'searching', runs: this.runs(), isShrinking });
  }

  private end(standing: Standing): void {
    for (const scout of this.scouts) {
      scout.onmessage = null;
      scout.terminate();
    }
    this.scouts = [];
    this.underWay.clear();
    this.tell(standing);
  }
}
