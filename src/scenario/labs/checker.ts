/** Checks a student's work on a lab. The page, the command line and the tests all use it. */

import type { ClusterWorld, ComponentModules, RunContext } from '../../sim/cluster/contract';
import { loadComponents } from '../../sim/cluster/registry';
import { assert } from '../../sim/kernel/assert';
import type { Micros } from '../../sim/kernel/types';
import type { KubectlState } from '../../sim/kubectl/types';
import { getOutcome } from '../outcome';
import type { RunInput } from '../types';
import { splitActions } from './allowedActions';
import { evaluateChecks } from './goalChecks';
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
  async judge(work: LabWork): Promise<Checklist> {
    const { accepted, refused } = splitActions(this.lab, work.actions);
    const at = getJudgingTime(this.lab, [...this.input.scenario.timeline, ...accepted], work.at);
    return this.report({ at, refused }, async () => {
      await loadComponents(this.input.scenario.cluster, accepted);
      const state = await this.replayer.replay(accepted, at);
      const goals: GoalResult[] = [];
      for (const goal of this.lab.goals) goals.push(await this.judgeGoal(goal, accepted, state));
      return { goals, passed: goals.every(({ status }) => status === 'met') };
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
          : { ...known, at, violations: {} };
      const goals = this.lab.goals.map((goal) =>
        goal.kind === 'trial' ? toUnchecked(goal) : this.readGoal(goal, state),
      );
      return { goals, passed: false };
    });
  }

  /** Turns a run that fails or exceeds its limit into a result. */
  private async report(
    known: Pick<Checklist, 'at' | 'refused'>,
    check: () => Promise<Pick<Checklist, 'goals' | 'passed'>>,
  ): Promise<Checklist> {
    try {
      return { ...known, ...(await check()), failure: null };
    } catch (error) {
      const failure = error instanceof Error ? error.message : String(error);
      return { ...known, goals: this.lab.goals.map(toUnchecked), passed: false, failure };
    }
  }

  /** Each trial starts from the judged state, on a branch of its own. */
  private async judgeGoal(
    goal: Goal,
    accepted: readonly TimedAction[],
    judged: ReplayState,
  ): Promise<GoalResult> {
    if (goal.trial === null) return this.readGoal(goal, judged);
    const from = judged.at + 1;
    const trialActions = goal.trial.actions.map(({ at, action }) => ({ at: from + at, action }));
    const actions = [...accepted, ...trialActions];
    // This is `judged` again, unless the trial adds a process, which must exist from the start.
    const start = await this.replayer.replay(actions, judged.at);
    const watch = { goals: goal.always.length > 0 ? [goal] : [], from };
    const end = await this.replayer.advance(start, actions, from + goal.trial.duration, watch);
    const result = this.readGoal(goal, end);
    const connectionError = result.status === 'unmet' && findConnectionError(end.world, from);
    return connectionError ? { ...result, connectionError } : result;
  }

  private readGoal({ id, kind, expect, always }: Goal, state: ReplayState): GoalResult {
    const violation = state.violations[id];
    if (violation !== undefined)
      return { id, kind, status: 'unmet', checks: violation.checks, brokenAt: violation.at };
    const { cluster } = this.input.scenario;
    const runContext = { cluster, modules: this.modules, cuts: state.cuts };
    const checks = evaluateChecks(
      [...always, ...expect],
      getOutcome(state.world, runContext, state.at),
    );
    return { id, kind, status: checks.every(({ ok }) => ok) ? 'met' : 'unmet', checks };
  }
}

function findConnectionError({ entities }: ClusterWorld, from: Micros): string | undefined {
  const state = entities.get('kubectl/kubectl')?.state as KubectlState | undefined;
  return state?.commands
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
