/** Decides whether a manager has been told to run without one of its controllers. */

import { CONTROLLERS, type ControllerId, isLeftOut } from '../../actions/controllerSwitches';
import { parseList } from '../../sim/kube/config/flags';
import { isControllerEnabled } from '../../sim/kube/config/managerFlags';
import type { ControllersState } from '../../sim/kube/controller-runtime/types';
import { getInstances, type Status } from '../clusterStatus';
import { getInstanceState } from '../instances';

/** Whether every instance lacks it. Reads the command lines, which a stopped manager has too. */
export function isControllerLeftOut(status: Status, id: ControllerId | 'daemonSet'): boolean {
  const manager = id === 'daemonSet' ? 'controller-manager' : CONTROLLERS[id].manager;
  const managers = getInstances(status, manager).map((instance) =>
    getInstanceState<ControllersState>(status.world, instance),
  );
  return managers.length > 0 && managers.every((state) => lacksController(state, id));
}

function lacksController(
  { line, release }: ControllersState,
  id: ControllerId | 'daemonSet',
): boolean {
  // The cloud's flag parser is loaded only with a cloud, so only the full names count there.
  if (id !== 'daemonSet' && CONTROLLERS[id].manager === 'cloud-controller-manager')
    return isLeftOut(id, line.controllers);
  const name = id === 'daemonSet' ? 'daemonset-controller' : CONTROLLERS[id].names[0];
  return !isControllerEnabled(name, { controllers: parseList(line.controllers ?? '*') }, release);
}
