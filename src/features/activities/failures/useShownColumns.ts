/** Which columns the failure table shows, and so computes: one page of one group. */

import { useState } from 'react';
import {
  COLUMN_GROUPS,
  type Column,
  type ColumnGroup,
  listGroupColumns,
  type TablePlan,
} from '../../../diagnosis/failures/types';
import { getAddressGroup, type TableAddress } from './tableAddress';

export interface ShownColumns {
  /** The groups that have columns in this cluster. */
  readonly groups: readonly ColumnGroup[];
  readonly group: ColumnGroup;
  /** All of the group's columns that have an outage. */
  readonly groupColumns: readonly Column[];
  readonly pageCount: number;
  readonly page: number;
  readonly columns: readonly Column[];
  turnTo(page: number): void;
}

/** More columns leave no room for their names on a phone. */
const MAX_PAGE_COLUMNS = 5;

/** The page is that of the open cell or column, and stays when that is closed. */
export function useShownColumns(address: TableAddress, plan: TablePlan | undefined): ShownColumns {
  const groups = COLUMN_GROUPS.filter((it) => !plan || listGroupColumns(plan, it).length > 0);
  const group = groups.find((it) => it === getAddressGroup(address)) ?? 'control-plane';
  const all = listGroupColumns(plan, group);
  const pages = group === 'control-plane' ? [all] : splitIntoPages(all);
  const [turned, setTurned] = useState({ group, page: 0 });
  const chosen = address.cell?.column ?? address.column;
  const chosenPage = pages.findIndex((columns) => chosen && columns.includes(chosen));
  const page = chosenPage >= 0 ? chosenPage : turned.group === group ? turned.page : 0;
  if (turned.group !== group || turned.page !== page) setTurned({ group, page });
  return {
    ...{ groups, group, page },
    groupColumns: all.filter((column) => column !== 'nothing'),
    pageCount: pages.length,
    columns: pages[page] ?? [],
    turnTo: (next) => setTurned({ group, page: next }),
  };
}

/** The pages differ by at most one column. */
export function splitIntoPages(columns: readonly Column[]): Column[][] {
  const count = Math.ceil(columns.length / MAX_PAGE_COLUMNS);
  const getStart = (page: number) => Math.ceil((page * columns.length) / count);
  return Array.from({ length: count }, (_, page) =>
    columns.slice(getStart(page), getStart(page + 1)),
  );
}
