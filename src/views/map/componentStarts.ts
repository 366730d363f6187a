/**
 * Determines which components have been started, and how, in scenarios where the user builds a
 * cluster on empty machines. An entity is the ID of one instance of a component.
 */

import type { MachineComponentView, MachineView } from '../../sim/nodes/host/machineTypes';
import type { MapProcess } from './mapModel';

export interface ComponentStarts {
  /** Whether any machine began the scenario without a cluster. */
  readonly wasEmpty: boolean;
  /** The entities that have never run. Empty unless `wasEmpty` is true. */
  readonly neverStarted: ReadonlySet<string>;
  /**
   * The entities in `neverStarted` whose component has been started on another machine. The map
   * does not draw them.
   */
  readonly unneeded: ReadonlySet<string>;
  /**
   * Returns `process` with `isOutline` set if its active instance has never run, or with `origin`
   * set if that instance is running and was started by a shell or by systemd instead of as a pod.
   */
  readonly withStart: <Process extends MapProcess>(process: Process) => Process;
}

export function findComponentStarts(machines: readonly MachineView[]): ComponentStarts {
  const wasEmpty = machines.some((machine) => machine.wasEmpty);
  const instances = machines.flatMap(({ components }) => components);
  const neverRun = wasEmpty ? instances.filter(({ state }) => state === 'never') : [];
  const neverStarted = new Set(neverRun.map(({ entity }) => entity));
  // Kubelets are excluded, because a kubelet on another machine cannot replace this machine's.
  const hasRunElsewhere = ({ component }: MachineComponentView) =>
    component !== 'kubelet' &&
    instances.some((other) => other.component === component && other.state !== 'never');
  return {
    wasEmpty,
    neverStarted,
    unneeded: new Set(neverRun.filter(hasRunElsewhere).map(({ entity }) => entity)),
    withStart(process) {
      const instance = instances.find(({ entity }) => entity === process.active?.id);
      if (instance === undefined) return process;
      if (neverStarted.has(instance.entity)) return { ...process, isOutline: true };
      const { state, startedBy, port } = instance;
      return state === 'running' && (startedBy === 'shell' || startedBy === 'systemd')
        ? { ...process, origin: { startedBy, port } }
        : process;
    },
  };
}
