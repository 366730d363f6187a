/** Computes the failure table's cells. Each continues from the same world, and keeps no events. */

import type { History } from '../../player/history';
import type { RunInput, UserAction } from '../../scenario/format/types';
import { compileRun } from '../../scenario/run/compile';
import { SECOND } from '../../sim/base/kernel/time';
import type { Micros } from '../../sim/base/kernel/types';
import { loadComponents } from '../../sim/cluster/assembly/registry';
import type { ClusterWorld } from '../../sim/kube/contract/contract';
import { readStatus } from '../clusterStatus';
import { type AppOutage, listAppOutages } from './appOutages';
import { listCellActions } from './cellActions';
import type { RunnableCheck } from './checks';
import { findUsersService, LOST_NODE_LIMIT_SECONDS, PLANNERS } from './checks';
import { planOutage } from './outages';
import { runInSlices } from './runInSlices';
import { listRunningContainers } from './runningPods';
import { NOTHING_DOWN, surveyCluster } from './survey';
import type { Column, MissingCheck, PlannedCheck, PlannedOutage, TablePlan } from './types';
import { type Cell, type CellResult, CHECKS, type Check, COLUMNS, getCellKey } from './types';
import { watchUsers } from './watchUsers';

/** A check begins this long after the outage. */
const CHECK_DELAY_MICROS = 2 * SECOND;
/**
 * How much longer than with nothing down a check may take. A Lease passes on within 20 s. On a
 * machine, an API server whose etcd member has stopped keeps its clients until it has failed its
 * liveness probe for 80 s.
 */
const EXTRA_SECONDS = { managed: 60, machines: 140 };
/** A smaller difference may be chance. */
const MIN_DELAY_SECONDS = 5;
/** These checks choose a pod, a workload or a node, which a column of the app may have stopped. */
const REPLANNED_CHECKS = ['restart', 'new-pod', 'scale', 'lost-node'] as const;
/** A StatefulSet stops its pods one by one, and each may use its whole grace period. */
const MAX_STOP_SECONDS = 600;
/** Once a workload has stopped, other pods behind its Service have this long to take over. */
const REROUTE_SECONDS = 20;

interface Outcome {
  readonly works: boolean;
  readonly seconds: number;
}

interface PlannedColumn extends Pick<AppOutage, 'down' | 'pods'> {
  readonly checks: Partial<Record<Check, RunnableCheck | MissingCheck>>;
}

export class FailureTable {
  readonly plan: TablePlan;
  private readonly checks: Record<Check, RunnableCheck | MissingCheck>;
  /** The world at the moment of the outage, from which every cell continues. */
  readonly world: ClusterWorld;
  readonly input: RunInput;
  private readonly extraSeconds: number;
  private readonly appColumns = new Map<Column, PlannedColumn>();
  private readonly results = new Map<string, Promise<CellResult>>();
  private readonly usualOutcomes = new Map<string, Promise<Outcome>>();
  private readonly stopTimes = new Map<string, Promise<number | null>>();

  /** `history` is computed up to `outageAt`. A column stops `stoppedCount` instances. */
  constructor(history: History, outageAt: Micros, stoppedCount: number) {
    const status = readStatus(history, history.getEventCountAt(outageAt - 1), outageAt);
    const checkAt = outageAt + CHECK_DELAY_MICROS;
    const { cluster } = history.runContext;
    this.extraSeconds = EXTRA_SECONDS[cluster.kube?.controlPlane ? 'machines' : 'managed'];
    this.world = status.world;
    const { scenario, seed } = history.input;
    this.input = { scenario, seed, actions: [] };
    const survey = surveyCluster(status);
    this.checks = mapChecks((check) => PLANNERS[check](survey, checkAt, NOTHING_DOWN));
    const outages: Partial<Record<Column, PlannedOutage>> = Object.fromEntries(
      COLUMNS.map((column) => [column, planOutage(status, cluster, column, stoppedCount)]),
    );
    for (const { column, stop, restart, down, pods } of listAppOutages(survey)) {
      const checks = REPLANNED_CHECKS.map(
        (name) => [name, PLANNERS[name](survey, checkAt, down)] as const,
      );
      this.appColumns.set(column, { pods, down, checks: Object.fromEntries(checks) });
      const planned = Object.fromEntries(checks.map(([name, check]) => [name, toPlanned(check)]));
      outages[column] = { instanceCount: 1, stop, restart, checks: planned };
    }
    const checks = mapChecks((name) => toPlanned(this.checks[name]));
    this.plan = { outageAt, checkAt, checks, outages };
  }

  getResult(cell: Cell): Promise<CellResult> {
    return remember(this.results, getCellKey(cell), () => this.computeResult(cell));
  }

  private async computeResult(cell: Cell): Promise<CellResult> {
    const { column } = cell;
    const appColumn = this.appColumns.get(column);
    const check = appColumn?.checks[cell.check] ?? this.checks[cell.check];
    if ('missing' in check || !this.plan.outages[column]) return { kind: 'notApplicable' };
    const usual = await this.runAlone(check);
    if (column === 'nothing') return toResult(usual, usual);
    if (!usual.works) return { kind: 'failsAnyway' };
    const actions = listCellActions(this.plan, cell);
    if (appColumn === undefined)
      return toResult(await this.run(actions, check, usual.seconds + this.extraSeconds), usual);
    const stoppedAfter = await this.findStopTime(column, appColumn);
    if (stoppedAfter === null) return { kind: 'notStopped' };
    // A pod on a lost node is replaced only after minutes.
    const losesNodes = appColumn.down.nodes.length > 0;
    if (cell.check !== 'users') {
      const limit = losesNodes ? LOST_NODE_LIMIT_SECONDS : check.limitSeconds;
      return toResult(await this.run(actions, check, limit), usual);
    }
    const limitSeconds = losesNodes ? LOST_NODE_LIMIT_SECONDS : stoppedAfter + REROUTE_SECONDS;
    const service = findUsersService(this.world) ?? '';
    return watchUsers(await this.start(actions), { service, stoppedAfter, limitSeconds });
  }

  /** Runs a check with nothing down. Columns that try the same check share the run. */
  private runAlone(check: RunnableCheck): Promise<Outcome> {
    const at = this.plan.checkAt;
    const actions = check.actions.map((action): UserAction => ({ at, action, isTouch: true }));
    return remember(this.usualOutcomes, JSON.stringify(toPlanned(check)), () =>
      this.run(actions, check, check.limitSeconds),
    );
  }

  /** Returns when the last of a column's pods has stopped, or null if one keeps running. */
  private findStopTime(column: Column, { pods }: PlannedColumn): Promise<number | null> {
    const judge = (world: ClusterWorld) =>
      pods.every((pod) => listRunningContainers(world, pod).length === 0) || null;
    return remember(this.stopTimes, column, async () => {
      const actions = listCellActions(this.plan, { column, check: null });
      const { works, seconds } = await this.run(actions, { judge }, MAX_STOP_SECONDS);
      return works ? seconds : null;
    });
  }

  private async run(
    actions: readonly UserAction[],
    { judge }: Pick<RunnableCheck, 'judge'>,
    limitSeconds: number,
  ): Promise<Outcome> {
    const getWorld = await this.start(actions);
    const start = await getWorld(0);
    for (let seconds = 1; seconds <= limitSeconds; seconds += 1) {
      const works = judge(await getWorld(seconds), start, seconds);
      if (works !== null) return { works, seconds };
    }
    return { works: false, seconds: limitSeconds };
  }

  /** Returns a function from the seconds since the check to the world. 0 is just before the check. */
  private async start(
    actions: readonly UserAction[],
  ): Promise<(seconds: number) => Promise<ClusterWorld>> {
    const { checkAt } = this.plan;
    const input = { ...this.input, actions };
    const modules = await loadComponents(input.scenario.cluster, input);
    const { system } = compileRun(input, modules, this.world);
    const runTo = runInSlices(system, this.world);
    return (seconds) => runTo(seconds === 0 ? checkAt - 1 : checkAt + seconds * SECOND);
  }
}

function toResult({ works, seconds }: Outcome, usual: Outcome): CellResult {
  const isDelayed = seconds >= usual.seconds + MIN_DELAY_SECONDS;
  return works ? { kind: 'works', seconds, isDelayed } : { kind: 'fails', seconds };
}

function toPlanned(check: RunnableCheck | MissingCheck): PlannedCheck | MissingCheck {
  if ('missing' in check) return check;
  const { limitSeconds, judge, ...planned } = check;
  return planned;
}

function remember<T>(known: Map<string, T>, key: string, compute: () => T): T {
  const value = known.get(key) ?? compute();
  known.set(key, value);
  return value;
}

function mapChecks<T>(getValue: (check: Check) => T): Record<Check, T> {
  return Object.fromEntries(CHECKS.map((check) => [check, getValue(check)])) as Record<Check, T>;
}
