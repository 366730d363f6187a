/** Builds failure tables for tests. */

import { FailureTable } from '../../src/diagnosis/failures/failureTable';
import { createTableInput } from '../../src/diagnosis/failures/tableInput';
import { CHECKS, COLUMNS } from '../../src/diagnosis/failures/types';
import { createHistory } from '../../src/player/history';

/** `count` is the number of instances of a managed control plane, or else how many stop. */
export async function createTable(own, count, now = own.endAt) {
  const input = createTableInput(own, now, count);
  const history = await createHistory(input);
  history.complete();
  const isManaged = input.scenario.cluster.kube.controlPlane === undefined;
  return {
    input,
    table: new FailureTable(history, input.scenario.poster.at, isManaged ? 1 : count),
  };
}

const SIGNS = { fails: 'no', failsAnyway: 'anyway', notStopped: 'running', notApplicable: '-' };

/** Returns a row's cells as words, such as `yes no late`. */
export async function readRow(table, check, columns = COLUMNS) {
  const words = [];
  for (const column of columns) {
    const result = await table.getResult({ check, column });
    words.push(SIGNS[result.kind] ?? (result.isDelayed ? 'late' : 'yes'));
  }
  return words.join(' ');
}

export async function readTable(table, checks = CHECKS) {
  const rows = {};
  for (const check of checks) rows[check] = await readRow(table, check);
  return rows;
}
