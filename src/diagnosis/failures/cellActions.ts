import type { UserAction } from '../../scenario/format/types';
import { type Examination, getPlannedCheck, type TablePlan } from './types';

/** Lists a cell's outage and then its check, as if the user had pressed their buttons. */
export function listCellActions(
  plan: TablePlan,
  { column, check }: Pick<Examination, 'column' | 'check'>,
): UserAction[] {
  const planned = check && getPlannedCheck(plan, { column, check });
  const stop = plan.outages[column]?.stop ?? [];
  const tried = planned === null || 'missing' in planned ? [] : planned.actions;
  return [
    ...stop.map((action): UserAction => ({ at: plan.outageAt, action, isTouch: true })),
    ...tried.map((action): UserAction => ({ at: plan.checkAt, action, isTouch: true })),
  ];
}
