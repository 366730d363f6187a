/** Checks a student's work on a lab. The page, the command line and the tests all use it. */

import type { ClusterWorld, ComponentModules, RunContext } from '../../sim/cluster/contract';
import { loadComponents } from '../../sim/cluster/registry';
import { assert } from '../../sim/kernel/assert';
import type { Micros } from '../../sim/kernel/types';
import type { KubectlState } from '../../sim/kubectl/types';
import { getOutcome } from '../outcome';
import type { RunInput } from '../types';
import { splitActions } from './allowedActions';
import { comparesWithStart } from './changes';
import { evaluateChecks, listAlternatives } from './goalChecks';
import { findAttempt, findNote } from './notes';
import { LabReplayer, type ReplayState } from './replay';
import type { Checklist, Goal, GoalResult, Lab, LabWork, TimedAction } from './types';

/**
 * Work is judged `settle` after the last action, the student's or the timeline's, or when it was
 * handed in if that is later.
 */
function getJudgingTime(
  lab: Lab,
  actions: readonly { readonly at: Micros | null }[],
  handedInAt = 0,
): Micros {
  const last = actions.reduce((latest, { at }) => Math.max(latest, at ?? 0), lab.start);
  return Math.max(last + lab.settle, handedInAt);
}

/** Checks any number of attempts at one lab with one seed, and shares what they have in common. */
export class LabChecker {
  private readonly lab: Lab;
  private readonly replayer: LabReplayer;

  constructor(
    private readonly input: Pick<RunInput, 'scenario' | 'seed'>,
    private readonly modules: ComponentModules,
    pause: () => Promise<void> = async () => {},
  ) {
    const { scenario, seed } = input;
    assert(scenario.lab !== undefined, `${scenario.id} is a lab`);
    this.lab = scenario.lab;
    const goals = this.lab.goals.filter(({ kind }) => kind === 'constraint');
    const watch = { goals, from: this.lab.start };
    this.replayer = new LabReplayer({ scenario, seed }, modules, watch, pause);
  }

  /** The final result: lets the cluster settle, reads the goals and plays the trials. */
  async judge(work: LabWork, { stopsAtUnmet = false } = {}): Promise<Checklist> {
    const { accepted, refused } = splitActions(this.lab, work.actions);
    const at = getJudgingTime(this.lab, [...this.input.scenario.timeline, ...accepted], work.at);
    return this.report({ at, refused }, async () => {
      await loadComponents(this.input.scenario.cluster, accepted);
      const state = await this.replayer.replay(accepted, at);
      requireSimulated(state.world, 0, this.lab.start);
      const attempt = findAttempt(this.lab, accepted, listCommands(state.world));
      const line = attempt?.line;
      const goals = this.readGoals(state, line);
      for (const [i, goal] of this.lab.goals.entries()) {
        if (stopsAtUnmet && goals.some(({ status }) => status === 'unmet')) break;
        if (goal.trial) goals[i] = await this.playTrial(goal, accepted, state, line);
      }
      const passed = goals.every(({ status }) => status === 'met');
      return { goals, passed, ...(attempt && { attemptedAt: attempt.at }) };
    });
  }

  /**
   * The checklist at `at`, without settling and without trials. If the caller has the state that
   * the actions lead to, a lab without constraints needs no replay.
   */
  async preview(
    actions: readonly TimedAction[],
    at: Micros,
    known?: { readonly world: ClusterWorld; readonly cuts: RunContext['cuts'] },
  ): Promise<Checklist> {
    const done = actions.filter((action) => action.at <= at);
    const { accepted, refused } = splitActions(this.lab, done);
    const needsReplay =
      refused.length > 0 || this.lab.goals.some(({ kind }) => kind === 'constraint');
    return this.report({ at, refused }, async () => {
      const state =
        known === undefined || needsReplay
          ? await this.replayer.replay(accepted, at)
          : { ...known, at, violations: {}, start: await this.findStart(accepted, at) };
      const attempt = findAttempt(this.lab, accepted, listCommands(state.world));
      const goals = this.readGoals(state);
      return { goals, passed: false, ...(attempt && { attemptedAt: attempt.at }) };
    });
  }

  /** Replays the setup only if a goal compares with it. */
  private async findStart(
    actions: readonly TimedAction[],
    at: Micros,
  ): Promise<object | undefined> {
    const { goals, start } = this.lab;
    const checks = goals.flatMap(({ expect }) => expect.flatMap(listAlternatives));
    if (at < start || !checks.some(comparesWithStart)) return undefined;
    return (await this.replayer.replay(actions, start - 1)).start;
  }

  /** Turns a run that fails or exceeds its limit into a result. */
  private async report(
    known: Pick<Checklist, 'at' | 'refused'>,
    check: () => Promise<Pick<Checklist, 'goals' | 'passed' | 'attemptedAt'>>,
  ): Promise<Checklist> {
    try {
      return { ...known, ...(await check()), failure: null };
    } catch (error) {
      const failure = error instanceof Error ? error.message : String(error);
      return { ...known, goals: this.lab.goals.map(toUnchecked), passed: false, failure };
    }
  }

  /** Each trial starts from the judged state, on a branch of its own. */
  private async playTrial(
    goal: Goal,
    accepted: readonly TimedAction[],
    judged: ReplayState,
    attempt: string | undefined,
  ): Promise<GoalResult> {
    assert(goal.trial !== null, `${goal.id} is a trial`);
    const from = judged.at + 1;
    const trialActions = goal.trial.actions.map(({ at, action }) => ({ at: from + at, action }));
    const actions = [...accepted, ...trialActions];
    // This is `judged` again, unless the trial adds a process, which must exist from the start.
    const start = await this.replayer.replay(actions, judged.at);
    const watch = { goals: goal.always.length > 0 ? [goal] : [], from };
    const end = await this.replayer.advance(start, actions, from + goal.trial.duration, watch);
    requireSimulated(end.world, from, end.at);
    const result = this.readGoal(goal, end, attempt);
    const connectionError = result.status === 'unmet' && findConnectionError(end.world, from);
    return connectionError ? { ...result, connectionError } : result;
  }

  private readGoals(state: ReplayState, attempt?: string): GoalResult[] {
    return this.lab.goals.map((goal) =>
      goal.kind === 'trial' ? toUnchecked(goal) : this.readGoal(goal, state, attempt),
    );
  }

  /** Without the line of an attempt, the result has no note. */
  private readGoal(goal: Goal, state: ReplayState, attempt?: string): GoalResult {
    const { id, kind, expect, always } = goal;
    const readsOutput = expect
      .flatMap(listAlternatives)
      .some(({ path }) => path.startsWith('kubectl.last.'));
    if (readsOutput && listCommands(state.world).at(-1)?.unsimulated) return toUnchecked(goal);
    const { cluster } = this.input.scenario;
    const runContext = { cluster, modules: this.modules, cuts: state.cuts };
    const outcome = getOutcome(state.world, runContext, state.at);
    const { start = outcome } = state;
    const violation = state.violations[id];
    const checks = violation?.checks ?? evaluateChecks([...always, ...expect], outcome, start);
    if (checks.every(({ ok }) => ok)) return { id, kind, status: 'met', checks };
    // What a trial breaks is broken only on its own branch.
    const isDeadEnd = kind !== 'trial' && (violation || checks.some((check) => check.isDeadEnd));
    return {
      id,
      kind,
      status: 'unmet',
      checks,
      ...(violation && { brokenAt: violation.at }),
      ...(isDeadEnd && { isDeadEnd: true }),
      ...(attempt !== undefined && findNote(goal, attempt, outcome, start)),
    };
  }
}

function listCommands({ entities }: ClusterWorld): KubectlState['commands'] {
  return (entities.get('kubectl/kubectl')?.state as KubectlState | undefined)?.commands ?? [];
}

/** If a line of the lab's own could not be simulated, no verdict would mean anything. */
function requireSimulated(world: ClusterWorld, from: Micros, to: Micros): void {
  for (const { since, unsimulated } of listCommands(world))
    if (unsimulated && since >= from && since < to) throw new Error(unsimulated);
}

function findConnectionError(world: ClusterWorld, from: Micros): string | undefined {
  return listCommands(world)
    .flatMap(({ since, failed, output }) => (failed && since >= from ? output.slice(-1) : []))
    .find((line) =>
      /Unable to connect|connection.* refused|x509|Unauthorized|logged in/.test(line),
    );
}

function toUnchecked({ id, kind }: Goal): GoalResult {
  return { id, kind, status: 'unchecked', checks: [] };
}

/** `scenario` must have a `lab`. `readDocument(withSeed(document, seed))` gives one. */
export async function createLabChecker(
  scenario: RunInput['scenario'],
  seed = scenario.seed,
): Promise<LabChecker> {
  return new LabChecker({ scenario, seed }, await loadComponents(scenario.cluster, scenario));
}
