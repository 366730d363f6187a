/** A fake player over one fixed instant, for tests of the code around the player. */

import type { RunInput } from '../../src/scenario/format/types';
import type { ViewObject } from '../../src/sim/cluster/inspection/viewObject';
import type { EventView, TimelineView } from '../../src/sim/kube/contract/contract';
import type {
  CursorMove,
  Frame,
  OpenOptions,
  OpenResult,
  Player,
  Queries,
  QueryName,
  RunView,
} from '../../src/worker/protocol/types';
import { createMemberView } from './memberView';

export const second = 1_000_000;

const stale = {
  term: 3,
  lead: 'e1',
  vote: 'e1',
  commit: 104,
  applied: 104,
  last: 105,
  lastTerm: 3,
  durable: 105,
  log: [
    { index: 104, term: 3, kind: 'write', label: 'y=1' },
    { index: 105, term: 3, kind: 'write', label: 'x=1' },
  ],
} as const;

/** t = 4.106 s: e1 leads term 3 with two members, e3 leads term 4 with three. */
export const mockInstant: readonly ViewObject[] = [
  createMemberView('e1', {
    ...stale,
    role: 'leader',
    leaderSince: 0,
    heartbeatDueAt: 4.2 * second,
    quorumCheck: {
      startedAt: 3.3 * second,
      dueAt: 4.3 * second,
      active: ['e1', 'e2'],
      needed: 3,
      passing: false,
    },
  }),
  createMemberView('e2', stale),
  createMemberView('e3', { role: 'leader', commit: 106, applied: 106, leaderSince: 3.5 * second }),
  createMemberView('e4'),
  createMemberView('e5'),
  {
    kind: 'network',
    sides: [
      { letter: 'A', members: ['e1', 'e2'], majority: false },
      { letter: 'B', members: ['e3', 'e4', 'e5'], majority: true },
    ],
    cuts: [],
    cutSince: 2.48 * second,
    sent: 151,
    dropped: 72,
    links: [],
    flapping: [],
    isRaw: false,
  },
];

export function createEvent(id: number, changes: Partial<EventView> = {}): EventView {
  return {
    id,
    at: (id + 1) * second,
    lane: 'raft',
    shape: 'role',
    entities: ['etcd/e1'],
    label: `event ${id}`,
    visible: true,
    causes: [],
    ...changes,
  };
}

/** Ten events, one per second. */
export const tenEvents: TimelineView = {
  start: 0,
  end: 10 * second,
  events: Array.from({ length: 10 }, (_, id) => createEvent(id)),
};

export const lessonAnswer: Queries['lesson']['response'] = {
  steps: [2, 5, 8].map((at) => ({ at: at * second, eventCount: at, facts: {}, reveal: null })),
  openingCursor: { at: 5 * second, eventCount: 5 },
};

export function createCompleteRun(): RunView {
  return {
    computedUntil: 10 * second,
    isComplete: true,
    end: { at: 10 * second, eventCount: 10 },
    failure: null,
    timeline: tenEvents,
    lesson: lessonAnswer,
    breakpoints: [],
  };
}

/** Records the requested moves and answers at once. Set `failNext` to make the next seek throw. */
export class FixturePlayer implements Player {
  readonly requestedMoves: CursorMove[] = [];
  isClosed = false;
  failNext: Error | null = null;
  private at = 0;

  async open(_input: RunInput, { at }: OpenOptions): Promise<OpenResult> {
    this.at = this.resolve(at);
    return { frame: this.frame(true), run: createCompleteRun(), isTargetPending: false };
  }

  async seek(to: CursorMove): Promise<Frame> {
    this.requestedMoves.push(to);
    const failure = this.failNext;
    this.failNext = null;
    if (failure !== null) throw failure;
    this.at = Math.min(10 * second, Math.max(0, this.resolve(to)));
    return this.frame(false);
  }

  async follow(): Promise<void> {}

  query<Q extends QueryName>(name: Q): Promise<Queries[Q]['response']> {
    const answers: { [Name in QueryName]?: Queries[Name]['response'] } = {
      actor: null,
      dryRun: { state: 'unanswered', reason: '' },
      exportedObjects: { text: '', count: 0, leftOut: 0, kinds: [], namespaces: [] },
      logTail: { uid: '', containers: [] },
      fieldTable: { types: {}, kinds: [] },
      feed: [],
      machineIdentities: [],
      journalTail: '',
      machineFile: {
        node: '',
        path: '',
        exists: false,
        text: null,
        children: [],
        isTruncated: false,
      },
      factCauses: [],
      problems: [],
      fieldWrites: null,
      changes: {
        from: 0,
        to: 0,
        start: 0,
        actions: [],
        changes: [],
        routineCount: 0,
        omittedCount: 0,
      },
      objectLife: {
        id: '',
        steps: [],
        podCount: 0,
        shownPodCount: 0,
        omittedWriteCount: 0,
      },
      steps: null,
      statechart: null,
      labChecklist: null,
      milestones: { rows: [], busyTimes: [] },
      missedActions: [],
      waits: [],
      attempt: null,
      dial: null as never,
      realCluster: [],
      lessonWarnings: [],
      failedCommands: [],
      transcript: [],
      commandEnd: null,
      completions: [],
      timeline: tenEvents,
      lesson: lessonAnswer,
      fingerprint: { fingerprint: 't0123abcd' },
      stateFingerprint: { fingerprint: '0123abcd' },
      proof: { found: 't0123abcd', ok: true },
      operation: null,
      reconcilePath: null as never,
      cloudReconcilePath: null as never,
      schedulingPath: null as never,
      controllerLoop: { view: null, leader: undefined },
      recorded: null,
      quorum: { consistent: [], reads: [], writes: [] },
      event: null,
      snapshot: null,
      answer: null,
      before: null,
      breaks: [],
      chain: null,
      chart: null,
      checksumMismatch: null,
      compare: null,
      difference: null,
      askSide: null,
      view: { objects: [] },
      etcd: null,
      etcdKey: null,
      kubeObject: null,
      apiResponses: [],
      pipeline: {
        requests: [],
        among: 'all',
        search: '',
        trace: null,
        variant: null,
        option: '',
        options: [],
        requestChoices: { tokens: [], namespaces: [], users: [] },
      },
      auditLog: [],
      services: { choices: [], exposable: [], service: null },
      namespace: null,
      shortfall: null,
      workloadHistory: null,
      heartbeats: {
        kind: 'heartbeats',
        since: 0,
        manager: '',
        disabled: [],
        period: 0,
        zones: [],
        hidden: [0, 0],
      },
      workloadChangeTimes: [],
      feedStops: [],
      etcdRevisionReached: null,
      explain: null,
      notes: [],
      scene: null,
      schedulingBoard: {
        pod: null,
        hasScheduler: false,
        isSchedulerWorking: false,
        isBinding: false,
        attempts: [],
        choices: { first: [], count: 0 },
        pods: 0,
        queues: [],
        unowned: { first: [], count: 0 },
      },
      schedulingMatrix: null,
      schedulingTrial: null,
      schedulingSheets: { events: [], pods: [], nodes: [] },
      schedulingTopology: null,
      schedulingProfiles: null,
      figureViews: [],
      traceChecksums: { checksums: '' },
      trace: { lines: '', next: 10, events: 10 },
      traceHash: { hash: '', events: 10 },
    };
    // It answers only the queries that the session's tests ask.
    return Promise.resolve(answers[name] as Queries[Q]['response']);
  }

  close(): void {
    this.isClosed = true;
  }

  private resolve(to: CursorMove): number {
    if (typeof to === 'object') {
      // In this run a simulated second takes one second on screen.
      if ('screenMillis' in to) return Math.min(to.until, this.at + to.screenMillis * 1_000);
      if ('at' in to) return to.at;
      return 'eventCount' in to
        ? to.eventCount * second
        : (lessonAnswer.steps[to.lessonStep]?.at ?? 0);
    }
    const moves = { here: 0, next: 1, nextRaw: 1, previous: -1, previousRaw: -1 } as const;
    if (to === 'poster') return lessonAnswer.openingCursor?.at ?? 0;
    if (to === 'start') return 0;
    if (to === 'computed') return this.at;
    if (to === 'end') return 10 * second;
    return this.at + moves[to] * second;
  }

  private frame(complete: boolean): Frame {
    const eventCount = Math.floor(this.at / second);
    const keyed = mockInstant.map((value) => ({
      key: value.kind === 'member' ? value.id : value.kind,
      value,
    }));
    return {
      at: this.at,
      eventCount,
      end: { at: 10 * second, eventCount: 10 },
      changed: complete ? keyed : [],
      isFullState: complete,
      event: tenEvents.events[eventCount - 1] ?? null,
      failure: null,
    };
  }
}
