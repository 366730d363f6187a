import type { MachineNotes } from './machineTypes';

export const MACHINE_NOTES: readonly (keyof MachineNotes)[] = [
  'filesChanged',
  'manifestSeen',
  'containerStarted',
  'containerReady',
  'containerStopped',
  'containerExited',
  'containerBackOff',
  'unitChanged',
  'processStarted',
  'processEnded',
  'powerChanged',
];
