/**
 * The power buttons in the Machines view, for control plane machines and their static pods. A slot
 * is the bar that shows one component. A "parked" manifest was moved out of the manifests folder.
 */

import { getPowerAction } from '../../actions/powerButtons';
import { getParkedPath } from '../../sim/kube/config/topology';
import type { AnyAction } from '../../sim/kube/contract/dispatch';
import { createRoundHandle } from '../../viz/kit/handle';
import type { Mark } from '../../viz/marks';
import { layoutNodePower } from '../map/layoutHandles';
import type { MachinesContext } from './layoutMachine';
import type { ComponentSlot, ControlPlaneMachine } from './machinesModel';

const HANDLE_FONT_SIZE = 9.5;
const MIN_SLOT_HEIGHT = 22;

interface Switch {
  readonly isOff: boolean;
  readonly action: AnyAction;
}

export function layoutMachineHandles(context: MachinesContext, marks: readonly Mark[]): Mark[] {
  const findMark = (id: string) => marks.find(({ key }) => key === id);
  const layoutSlotPower = (slot: ComponentSlot, power: Switch | null): Mark[] => {
    const capsule = findMark(slot.id);
    const isConcealed = slot.role === 'unchecked' || slot.role === 'inQuestion';
    if (!capsule || !power || isConcealed || capsule.height < MIN_SLOT_HEIGHT) return [];
    const name = `${slot.component}-${slot.node}`;
    const kind = power.isOff ? 'switchOn' : 'switchOff';
    const label = context.texts.handles[kind](name);
    const item = { id: `power/${name}`, label, action: power.action, layer: capsule.layer };
    const center = { x: capsule.x + capsule.width - 5, y: capsule.y + 7 };
    return [createRoundHandle(kind, item, center, HANDLE_FONT_SIZE)];
  };
  return [
    ...context.machines.flatMap((machine) => {
      const box = findMark(machine.node.id);
      return [
        ...(box ? layoutNodePower(context, machine.node, box) : []),
        ...machine.slots.flatMap((slot) => layoutSlotPower(slot, findSwitch(machine, slot))),
      ];
    }),
    ...context.externalEtcd.flatMap((slot) => {
      const isOff = slot.state === null;
      return layoutSlotPower(slot, { isOff, action: getPowerAction(slot.node, isOff) });
    }),
  ];
}

/** The kubelet restarts a killed static pod, so it is switched off by moving its manifest away. */
function findSwitch(
  machine: ControlPlaneMachine,
  { component, node }: ComponentSlot,
): Switch | null {
  const { files, folder, parked } = machine;
  if (files === null || machine.node.kubelet === 'off') return null;
  const move = (path: string, moveTo: string) => ({ do: 'editFile', node, path, moveTo });
  const file = files.find((manifest) => manifest.component === component);
  if (file) return { isOff: false, action: move(file.path, getParkedPath(component)) };
  if (!parked?.includes(component)) return null;
  return { isOff: true, action: move(getParkedPath(component), `${folder}/${component}.yaml`) };
}
