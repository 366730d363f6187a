/**
 * Reads and writes the link parameter `failures`, such as `1`, `1/etcd`, `3/etcd/write/answer`,
 * `1/workloads` or `1/deployment_web/users`.
 */

import {
  type Cell,
  CHECKS,
  COLUMN_GROUPS,
  type Column,
  type ColumnGroup,
  getCellKey,
  getColumnGroup,
  parseColumn,
} from '../../../diagnosis/failures/types';
import { FAILURES_PAGE } from '../../../store/appLocation';
import { HOME_PICTURES } from '../../../store/homePictures';

export interface TableAddress {
  /** The instances of a managed component, or how many of them stop on control plane machines. */
  readonly count: number;
  readonly cell: Cell | null;
  /** The column that the table is about, while no cell is open. */
  readonly column?: Column | undefined;
  /** The group of columns that is shown, while neither is chosen. The default is the control plane. */
  readonly group?: ColumnGroup | undefined;
  /** The cell plays without its question, or the column or the table shows its answers. */
  readonly isAnswered?: boolean | undefined;
}

const ANSWER = 'answer';
const MAX_MANAGED_INSTANCES = 3;

/** Returns the highest count for a cluster with so many control plane machines. */
export function countInstanceChoices(machineCount: number): number {
  return machineCount || MAX_MANAGED_INSTANCES;
}

/** A cell or a column that does not exist opens the table. */
export function parseTableAddress(text: string, maxCount = Infinity): TableAddress {
  const segments = text.split('/');
  const isAnswered = segments.at(-1) === ANSWER;
  const [count, columnName = '', checkName] = isAnswered ? segments.slice(0, -1) : segments;
  const column = parseColumn(columnName);
  const group = COLUMN_GROUPS.find((name) => name === columnName && name !== 'control-plane');
  const check = CHECKS.find((name) => name === checkName);
  return {
    count: Math.min(Number(count) || 1, maxCount),
    cell: column && check ? { column, check } : null,
    ...(column && column !== 'nothing' && checkName === undefined && { column }),
    ...(group && { group }),
    ...(isAnswered && { isAnswered }),
  };
}

export function getAddressGroup({
  cell,
  column,
  group = 'control-plane',
}: TableAddress): ColumnGroup {
  const chosen = cell?.column ?? column;
  return chosen ? getColumnGroup(chosen) : group;
}

export function formatTableAddress(address: TableAddress): string {
  const { count, cell, column, group, isAnswered } = address;
  const subject = cell ? getCellKey(cell) : (column ?? (group !== 'control-plane' && group));
  return [count, subject, isAnswered && ANSWER].filter(Boolean).join('/');
}

/**
 * Returns null unless the fragment leads to the control plane's table, or to any column or cell.
 * Which cells another group has is known only from a run.
 */
export function findLinkedAddress(fragment: string): TableAddress | null {
  const text = /[?&]failures=([\w./-]+)/.exec(fragment)?.[1];
  const address = text !== undefined && isTableAddress(text) ? parseTableAddress(text) : null;
  return address?.group ? null : address;
}

/** The game _Who is down?_ has its address in the same parameter. */
export function isTableAddress(text: string): boolean {
  return !text.includes('/who-is-down');
}

/** `fragment` must have the parameter already. */
export function withTableAddress(fragment: string, address: TableAddress): string {
  return fragment.replace(/(?<lead>[?&]failures=)[^&]*/, `$<lead>${formatTableAddress(address)}`);
}

/** Returns the fragment of a link to the table of the home page's cluster. */
export function formatShopLink(address: TableAddress): string {
  return `#/s/${HOME_PICTURES[0]}?failures=${formatTableAddress(address)}`;
}

/** Gives the table's own short address the parameter that all other links to it have. */
export function expandTableLink(fragment: string): string {
  return fragment === FAILURES_PAGE.link ? formatShopLink({ count: 1, cell: null }) : fragment;
}
