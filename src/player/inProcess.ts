import type { ClusterWorld } from '../components/contract';
import { partsOf } from '../components/list';
import { observe } from '../components/observe';
import type { ViewObject } from '../components/viewObject';
import type { RunInput, UserAction } from '../scenario/types';
import type { Bounds } from './bounds';
import type { EventPace } from './eventPace';
import type { HeadStart } from './headStart';
import { Interrupted } from './history';
import type { Inquiry } from './inquiry';
import { PENDING } from './lesson';
import { nextTask } from './nextTask';
import { type Cursor, Hits, OpenRun } from './openRun';
import { changes } from './patch';
import { type Place, Runs } from './runs';
import type {
  Frame,
  Listener,
  Move,
  Opened,
  Opening,
  Player,
  Queries,
  QueryName,
  Watched,
} from './types';
import { viewEvent } from './viewEvent';

/** What is asked all the time; everything else is an inquiry. */
type Everyday = Exclude<QueryName, Inquiry>;
type Answers = {
  [Q in Everyday]: (ask: Queries[Q]['ask']) => Queries[Q]['answer'] | Promise<Queries[Q]['answer']>;
};

/** What only the whole run can answer. */
const WHOLE: ReadonlySet<QueryName> = new Set<QueryName>([
  'answer',
  'departs',
  'lesson',
  'missed',
  'timeline',
  'trace',
  'traceHash',
  'whatIf',
  'tried',
]);

/** Milliseconds. Short runs come at once and whole: nobody sees a timeline that grows for three frames. */
const WHOLE_WITHIN = 40;
/** When the moment wanted takes longer than this, the picture begins with the start. */
const WAIT_MILLIS_MAX = 250;
/** After a deed the picture stays longer: an empty cluster at time 0 would look like what the deed has done. */
const BRANCH_WAIT_MILLIS_MAX = 5_000;
const REPORT_MILLIS = 100;

let inquiry: typeof import('./inquiry') | undefined;

/** The reference player: everything happens in the caller's own thread. */
export class InProcessPlayer implements Player {
  private runs: Runs | null = null;
  private run: OpenRun | null = null;
  private cursor: Cursor = { at: 0, step: 0 };
  private shown: ReadonlyMap<string, ViewObject> = new Map();
  private world: ClusterWorld | null = null;
  private listener: Listener | null = null;
  /** The run as it is being watched; null = one has gone elsewhere since. */
  private pace: EventPace | null = null;
  /** Counts what was opened: work for a run ends with the next one. */
  private opened = 0;

  constructor(private readonly bounds?: Bounds) {}

  /** Runs an input to its end and stands at its start: for whoever looks at no picture meanwhile. */
  async load(input: RunInput): Promise<Frame> {
    const run = await this.begin(input, { at: 'start', branch: 'A', others: {}, breaks: [] });
    while (!run.isComplete) run.grow();
    return this.frameAt(run.find('start', this.cursor), true);
  }

  /** Computes as much of a run as the first two steps of its lesson need. */
  async headStart(input: RunInput): Promise<HeadStart> {
    const run = await this.begin(input, { at: 'start', branch: 'A', others: {}, breaks: [] });
    const hasScenes = input.scenario.figure !== null;
    // Beside the panels, Next plays the run itself.
    const first = hasScenes ? [0, 1] : [0];
    while (!first.every((step) => run.hasStep(step))) run.grow();
    const frame = this.frameAt(run.find({ lessonStep: 0 }, this.cursor), true);
    // How much more has been computed depends on the machine, and is left out.
    return {
      frame: { ...frame, end: { ...frame.end, step: frame.step } },
      steps: run.view.lesson.steps.map((step, i) => (first.includes(i) ? step : PENDING)),
      scenes: hasScenes
        ? await Promise.all(first.map((step) => this.query('scene', { step })))
        : [],
    };
  }

  /** Computes a run until another one is opened; if it is the same one, what there is by then is taken over. */
  async foresee(input: RunInput): Promise<void> {
    const run = await this.begin(input, { at: 'start', branch: 'A', others: {}, breaks: [] });
    while (run === this.run && !run.isComplete) {
      run.grow();
      await nextTask();
    }
  }

  async open(input: RunInput, opening: Opening, listener: Listener): Promise<Opened> {
    const isBranch = this.listener !== null && this.runs?.holds(input) === true;
    const run = await this.begin(input, opening);
    this.listener = listener;
    const since = performance.now();
    const wait = isBranch ? BRANCH_WAIT_MILLIS_MAX : WAIT_MILLIS_MAX;
    const patience = opening.isPatient ? Number.POSITIVE_INFINITY : wait;
    let place = run.find(opening.at, this.cursor);
    while (!run.isComplete) {
      if (performance.now() - since > (place === null ? patience : WHOLE_WITHIN)) break;
      run.grow();
      place ??= run.find(opening.at, this.cursor);
      await nextTask();
      this.expect(run);
    }
    const frame = this.frameAt(place ?? run.find('start', this.cursor), true);
    if (!run.isComplete) void this.goOn(run, listener);
    return { frame, run: run.view, isEarly: place === null };
  }

  async seek(to: Move, within = Number.POSITIVE_INFINITY): Promise<Frame> {
    const run = this.now();
    if (typeof to === 'object' && 'watch' in to) return this.watch(run, to);
    this.pace = null;
    const found = run.find(to, this.cursor) ?? run.frontier;
    return this.frameAt(found.at <= within ? found : run.find({ at: within }, found), false);
  }

  async query<Q extends QueryName>(name: Q, ask: Queries[Q]['ask']): Promise<Queries[Q]['answer']> {
    const run = this.now();
    if (name === 'diverge') await this.parted(run, ask as Queries['diverge']['ask']);
    if (WHOLE.has(name)) {
      await run.whole;
      this.expect(run);
    }
    if (name === 'scene') {
      const { step } = ask as Queries['scene']['ask'];
      while (!run.hasScene(step)) {
        await nextTask();
        this.expect(run);
      }
    }
    const everyday = this.answers[name as Everyday] as
      | ((ask: Queries[Q]['ask']) => Queries[Q]['answer'])
      | undefined;
    if (everyday !== undefined) return everyday(ask);
    const place = this.place();
    inquiry ??= await import('./inquiry');
    for (;;) {
      try {
        // Whatever is not asked every day is an inquiry.
        return (await inquiry.inquire(place, name as Inquiry, ask)) as Queries[Q]['answer'];
      } catch (error) {
        if (!(error instanceof Interrupted)) throw error;
      }
      await nextTask();
      this.expect(run);
    }
  }

  async follow(done: readonly UserAction[], now: number): Promise<void> {
    const history = this.runs?.follow(done, now) ?? null;
    const { run, listener } = this;
    if (history === null || run === null || listener === null) return;
    const isIdle = run.isComplete;
    run.goOn(history);
    if (isIdle) void this.goOn(run, listener);
  }

  close(): void {
    this.run?.leave();
    this.run = null;
    this.runs = null;
    this.opened += 1;
    this.shown = new Map();
  }

  /** Until two branches are seen to differ, which nothing later changes: the rest of a long run is not waited for. */
  private async parted(run: OpenRun, ask: Queries['diverge']['ask']): Promise<void> {
    inquiry ??= await import('./inquiry');
    for (let due = 0; !run.isComplete; await nextTask()) {
      this.expect(run);
      if (run.history.length < due) continue;
      // Each look reads the run from its start.
      due = 2 * run.history.length;
      const found = (await inquiry.inquire(
        this.place(),
        'diverge',
        ask,
      )) as Queries['diverge']['answer'];
      if (found?.here?.visible && found.there?.visible) break;
    }
    this.expect(run);
  }

  /** A run that is played event by event. Where it stops, everything stands where it truly is. */
  private async watch(run: OpenRun, { watch, until }: Watched): Promise<Frame> {
    const { EventPace } = await import('./eventPace');
    this.expect(run);
    this.pace ??= new EventPace(run.history, this.cursor);
    const { pace } = this;
    pace.pass(watch);
    const { cursor } = pace;
    if (cursor.at < until) return this.frameAt(cursor, false, (objects) => pace.move(objects));
    this.pace = null;
    return this.frameAt(run.find({ at: until }, this.cursor), false);
  }

  private async begin(input: RunInput, opening: Opening): Promise<OpenRun> {
    this.opened += 1;
    const ticket = this.opened;
    const parts = await partsOf(input.scenario.cluster, [input, opening.others]);
    if (ticket !== this.opened) throw new Superseded();
    // Branches of one scenario share their past, so they are kept together.
    if (this.runs?.holds(input) !== true)
      this.runs = new Runs(input.scenario, input.seed, parts, this.bounds, liveOf(input, opening));
    this.run?.leave();
    this.run = new OpenRun(this.runs, input, opening);
    this.cursor = { at: 0, step: 0 };
    this.world = null;
    this.pace = null;
    return this.run;
  }

  /** Computes the rest, a slice at a time, so that questions are answered in between. */
  private async goOn(run: OpenRun, { onGrown }: Listener): Promise<void> {
    const since = performance.now();
    let due = since + REPORT_MILLIS;
    while (!run.isComplete) {
      await nextTask();
      if (run !== this.run) return;
      run.grow();
      const from = performance.now();
      if (from < due && !run.isComplete) continue;
      onGrown(run.view);
      // The more there is, the longer it takes to tell and to draw: that must not become most of the work.
      due = from + Math.max(REPORT_MILLIS, (from - since) / 4);
    }
  }

  private now(): OpenRun {
    if (this.run === null) throw new Error('open a run first');
    return this.run;
  }

  private expect(run: OpenRun): void {
    if (run !== this.run) throw new Superseded();
  }

  private frameAt(
    cursor: Cursor | null,
    isComplete: boolean,
    move: (objects: Map<string, ViewObject>) => void = () => {},
  ): Frame {
    const run = this.now();
    const { history, failure } = run;
    this.cursor = cursor ?? this.cursor;
    const { at, step } = this.cursor;
    // Whoever opens a run gets it with the answer.
    if (history.lookAt(step) && !isComplete) this.listener?.onGrown(run.view);
    this.world = history.worldAt(step);
    const before = isComplete ? new Map<string, ViewObject>() : this.shown;
    const objects = observe(this.world, at, (id) => history.event(id), history.watched);
    move(objects);
    this.shown = objects;
    const event = history.event(step - 1);
    return {
      at,
      step,
      end: { at: history.endAt, step: history.length },
      changed: changes(before, this.shown),
      complete: isComplete,
      event: event === undefined ? null : viewEvent(event),
      failure,
    };
  }

  private place(): Place {
    const run = this.now();
    const { history } = run;
    return {
      history,
      world: this.world ?? history.worldAt(this.cursor.step),
      at: this.cursor.at,
      step: this.cursor.step,
      branchOf: run.branchOf,
      branch: (actions) => run.branch(actions),
    };
  }

  private readonly answers: Answers = {
    timeline: ({ actions }) => this.now().branch(actions).timeline,
    view: ({ actions, at }) => {
      const history = this.now().branch(actions);
      const step = history.stepAt(at);
      const objects = observe(
        history.worldAt(step),
        at,
        (id) => history.event(id),
        history.watched,
      );
      const event = history.event(step - 1);
      return { at, step, event: event ? viewEvent(event) : null, objects: [...objects] };
    },
    before: ({ entity }) => {
      const { history } = this.now();
      const step = Math.max(0, this.cursor.step - 1);
      const world = history.worldAt(step);
      const seen = observe(world, history.timeOf(step), (id) => history.event(id), history.watched);
      return seen.get(entity) ?? null;
    },
    lesson: () => this.now().view.lesson,
    breaks: async ({ specs, isSet }) => {
      const run = this.now();
      const hits = new Hits(specs);
      if (isSet) run.hits = hits;
      while (!hits.read(run.history)) {
        await nextTask();
        this.expect(run);
      }
      return [...hits.found];
    },
    event: ({ id }) => {
      const { history } = this.now();
      const event = history.event(id);
      if (event === undefined) return null;
      const causes = event.causes.flatMap((cause) => history.event(cause) ?? []).map(viewEvent);
      return { event: viewEvent(event), causes, body: event.body, notes: event.notes };
    },
  };
}

/** The run itself, where it goes on elsewhere: what was done in it, and how far it has come. */
function liveOf({ now, actions }: RunInput, { branch, others }: Opening) {
  if (now === undefined) return null;
  return { now, actions: branch === 'A' ? actions : (others.A ?? []) };
}

/** Another run was opened before this one could answer. */
class Superseded extends Error {
  constructor() {
    super('another run was opened');
  }
}
