/**
 * A slot is the name of the entity in which a member runs, and by which Raft knows it. The
 * simulation cannot create an entity during a run, so machines get idle ones in advance. A
 * machine's first slot has the machine's name, and further ones are like `etcd-2@node01`.
 */

import type { ControlPlaneSpec } from '../node/types';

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

/** Stands in for the slot of a member whose URL leads to no entity. Nothing can run in it. */
export function toUnplacedSlot(memberId: string): string {
  return `${memberId}@nowhere`;
}

export function isUnplacedSlot(slot: string): boolean {
  return slot.endsWith('@nowhere');
}
