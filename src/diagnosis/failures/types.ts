/** The failure table's rows, columns and results. It needs no simulation, so the page may import it. */

import type { Action } from '../../actions/registry';
import type { UserAction } from '../../scenario/format/types';
import type { Micros } from '../../sim/base/kernel/types';
import { type AppColumn, isAppColumn, readAppColumn } from './appColumns';

export const CHECKS = [
  'users',
  'restart',
  'write',
  'new-pod',
  'scale',
  'lost-node',
  'public-ip',
] as const;

export type Check = (typeof CHECKS)[number];

/** The control plane's columns, which every cluster has. */
export const COLUMNS = [
  'nothing',
  'etcd',
  'apiserver',
  'scheduler',
  'controller-manager',
  'cloud-controller-manager',
] as const;

export type ControlPlaneColumn = (typeof COLUMNS)[number];

/** What is down. */
export type Column = ControlPlaneColumn | AppColumn;

export function parseColumn(text: string): Column | undefined {
  return isAppColumn(text) ? text : COLUMNS.find((name) => name === text);
}

export const COLUMN_GROUPS = ['control-plane', 'workloads', 'nodes'] as const;

/** The table shows one group at a time. Zones belong to the nodes. */
export type ColumnGroup = (typeof COLUMN_GROUPS)[number];

export function getColumnGroup(column: Column): ColumnGroup {
  if (!isAppColumn(column)) return 'control-plane';
  return 'namespace' in readAppColumn(column) ? 'workloads' : 'nodes';
}

export function listGroupColumns(plan: TablePlan | undefined, group: ColumnGroup): Column[] {
  if (group === 'control-plane') return [...COLUMNS];
  const planned = Object.keys(plan?.outages ?? {}).filter(isAppColumn);
  return planned.filter((column) => getColumnGroup(column) === group);
}

export interface Cell {
  readonly column: Column;
  readonly check: Check;
}

export function getCellKey({ column, check }: Cell): string {
  return `${column}/${check}`;
}

/** A check that cannot be tried, with what the cluster lacks for it. */
export interface MissingCheck {
  readonly missing:
    | 'service'
    | 'pod'
    | 'workload'
    | 'deployment'
    | 'secondNode'
    | 'cloud'
    /** The scheduler may or may not send the new pod to a node that has just lost power. */
    | 'chance'
    /** All that the check could be tried on is down. */
    | 'other';
}

export interface PlannedCheck {
  /** Empty if the check only watches. */
  readonly actions: readonly Action[];
  /** The name of the object or node that it is about. */
  readonly subject: string;
  /** The arguments of a `kubectl get` that shows what has come of it. */
  readonly shownBy?: string;
}

export interface PlannedOutage {
  readonly instanceCount: number;
  readonly stop: readonly Action[];
  readonly restart: readonly Action[];
  /** These take the place of the table's checks, whose pod or workload may be what is down. */
  readonly checks?: Readonly<Partial<Record<Check, PlannedCheck | MissingCheck>>>;
}

/** What each cell does. */
export interface TablePlan {
  readonly outageAt: Micros;
  readonly checkAt: Micros;
  readonly checks: Readonly<Record<Check, PlannedCheck | MissingCheck>>;
  /** A component that does not run in this cluster has none. */
  readonly outages: Readonly<Partial<Record<Column, PlannedOutage>>>;
}

export function getPlannedCheck(plan: TablePlan, cell: Cell): PlannedCheck | MissingCheck {
  return plan.outages[cell.column]?.checks?.[cell.check] ?? plan.checks[cell.check];
}

/** Times are whole seconds from the check's start. */
export type CellResult =
  /** `isDelayed` is set if it took clearly longer than with nothing down, or if users had to wait. */
  | { readonly kind: 'works'; readonly seconds: number; readonly isDelayed: boolean }
  | { readonly kind: 'fails'; readonly seconds: number }
  /** It also fails with nothing down, so it says nothing about the outage. */
  | { readonly kind: 'failsAnyway' }
  /** The column's pods have kept running, for example because its command was rejected. */
  | { readonly kind: 'notStopped' }
  | { readonly kind: 'notApplicable' };

/** A cell that is examined with kubectl. Without a check, only the outage has happened. */
export interface Examination {
  readonly column: Column;
  readonly check: Check | null;
  /** Lines for the terminal, which run one after another once the check is decided. */
  readonly lines: readonly string[];
}

export interface ExaminedCommand {
  readonly line: string;
  readonly output: readonly string[];
  /** False if it was still waiting at the limit. The run then goes on as if it had not been typed. */
  readonly hasEnded: boolean;
}

export interface Findings {
  /** The run that leads to the findings, and the time at which it has. */
  readonly actions: readonly UserAction[];
  readonly at: Micros;
  readonly commands: readonly ExaminedCommand[];
  /** The node on which `ssh` has left the terminal, or null on the workstation. */
  readonly node: string | null;
}
