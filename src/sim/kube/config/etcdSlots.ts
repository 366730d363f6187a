/**
 * Names the simulated processes in which etcd members can run. The simulation cannot create a
 * process (an entity) during a run, so each machine gets idle processes in advance, called slots.
 * Raft identifies a member by its slot. A machine's first slot has the machine's name, such as
 * `node01`, and further slots have names like `etcd-2@node01`.
 */

import type { ControlPlaneSpec } from './machineSpec';

/** One machine can run a cluster of five members. */
const EXTRA_SLOT_NUMBERS = [2, 3, 4, 5];
/** Only this many machines get extra slots, to limit the cost of idle entities. */
const MAX_MACHINES = 6;

export function listMachineSlots(machine: string): string[] {
  return [machine, ...EXTRA_SLOT_NUMBERS.map((number) => `etcd-${number}@${machine}`)];
}

/** Only machines that begin without a cluster have extra slots. */
export function listExtraSlots(spec: ControlPlaneSpec | undefined): string[] {
  const machines = spec?.isEmpty ? spec.machines.slice(0, MAX_MACHINES) : [];
  return machines.flatMap(({ name }) => listMachineSlots(name).slice(1));
}

export function getSlotMachine(slot: string): string {
  return slot.slice(slot.indexOf('@') + 1);
}

/** Returns a placeholder slot for a member whose URL matches no simulated process. */
export function toUnplacedSlot(memberId: string): string {
  return `${memberId}@nowhere`;
}

export function isUnplacedSlot(slot: string): boolean {
  return slot.endsWith('@nowhere');
}
