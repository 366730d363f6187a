/** Which stopped components the results of the failure table's checks can tell apart. */

import {
  type CellResult,
  CHECKS,
  type Check,
  COLUMNS,
  type Column,
  type ControlPlaneColumn,
  getCellKey,
} from './types';

type Results = Readonly<Record<string, CellResult>>;

export type Suspect = Exclude<ControlPlaneColumn, 'nothing'>;

export const SUSPECTS = COLUMNS.filter((column): column is Suspect => column !== 'nothing');

/** An API server without etcd still answers, and says that this check fails. */
const ASK_API_SERVER = 'kubectl get --raw /readyz/etcd';
/** The scheduler and the two managers renew a Lease every two seconds. */
const LIST_LEASES =
  'kubectl get leases -n kube-system -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime';

/** Lists the suspects with which a check would have ended otherwise than with `stopped`. */
export function listRuledOut(results: Results, stopped: Suspect, check: Check): Suspect[] {
  const getKind = (column: Column) => results[getCellKey({ column, check })]?.kind;
  const opposite = { works: 'fails', fails: 'works' }[String(getKind(stopped))];
  return SUSPECTS.filter((suspect) => opposite !== undefined && getKind(suspect) === opposite);
}

/**
 * Returns a command that separates the suspects that are left after the `tried` checks. Returns
 * undefined if one is left, if another check could still rule one out, or until that is known.
 */
export function findEvidence(
  results: Results,
  suspects: readonly Suspect[],
  stopped: Suspect,
  tried: readonly Check[],
): string | undefined {
  const listLeft = (checks: readonly Check[]) => {
    const ruledOut = checks.flatMap((check) => listRuledOut(results, stopped, check));
    return suspects.filter((suspect) => !ruledOut.includes(suspect));
  };
  const left = listLeft(tried);
  const isKnown = left.every((column) =>
    CHECKS.every((check) => getCellKey({ column, check }) in results),
  );
  if (!isKnown || left.length < 2 || listLeft(CHECKS).length < left.length) return undefined;
  return chooseCommand(left);
}

/** Returns a command whose output differs between any two of the suspects that look alike. */
export function chooseCommand(suspects: readonly Suspect[]): string {
  return suspects.includes('apiserver') ? ASK_API_SERVER : LIST_LEASES;
}

/** Returns the first check that ends otherwise for a wrong guess, among those that are computed. */
export function findSeparatingCheck(
  results: Results,
  stopped: Suspect,
  guess: Suspect,
): Check | undefined {
  return CHECKS.find((check) => listRuledOut(results, stopped, check).includes(guess));
}
