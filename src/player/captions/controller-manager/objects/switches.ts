import { CONTROLLER_IDS, nameController } from '../../../../actions/controllerSwitches';
import type { Action } from '../../../../actions/registry';
import { getParts, isControllerLeftOut, type Status } from '../../map/status';
import type { Line } from '../../story';
import { say } from './texts';

/** The line of a touch that leaves a controller out of its manager, or takes it in again. */
export function describeControllerSwitch(
  action: Action,
  before: Status,
  after: Status,
): Line | null {
  if (action.do !== 'flags') return null;
  const loop = CONTROLLER_IDS.find(
    (id) => isControllerLeftOut(before, id) !== isControllerLeftOut(after, id),
  );
  if (loop === undefined) return null;
  const key = isControllerLeftOut(after, loop) ? 'youLeaveOut' : 'youTakeIn';
  const sentence = say(key, { name: nameController(loop) });
  return { kind: 'touch', sentence, subjects: [], details: { loop }, holdSeconds: 0 };
}

/** The line of a touch that switches off a manager without a standby. 15 s is the default Lease. */
export function describeOnlyManagerStop(action: Action, before: Status): Line | null {
  const [manager, standby] = getParts(before, 'controller-manager');
  if (action.do !== 'crash' || !manager?.isOn || standby) return null;
  if (action.target !== 'controller-manager' && action.target !== manager.id) return null;
  return { kind: 'touch', sentence: say('youStopOnlyManager'), subjects: ['controller-manager'] };
}
