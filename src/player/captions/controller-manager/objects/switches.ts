import type { Action } from '../../../../actions/registry';
import { getParts, type Status } from '../../map/status';
import type { Line } from '../../story';
import { say } from './texts';

/** The line of a touch that switches off a manager without a standby. 15 s is the default Lease. */
export function describeOnlyManagerStop(action: Action, before: Status): Line | null {
  const [manager, standby] = getParts(before, 'controller-manager');
  if (action.do !== 'crash' || !manager?.isOn || standby) return null;
  if (action.target !== 'controller-manager' && action.target !== manager.id) return null;
  return { kind: 'touch', sentence: say('youStopOnlyManager'), subjects: ['controller-manager'] };
}
