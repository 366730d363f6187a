/** Which components have been started, and by what, on machines where a cluster is being built. */

import type { MachineComponentView, MachineView } from '../../sim/node/types';
import type { MapProcess } from './mapModel';

export interface ComponentStarts {
  /** The machines began without a cluster. */
  readonly wasEmpty: boolean;
  /** The entities that have never run there. */
  readonly neverStarted: ReadonlySet<string>;
  /**
   * Those of `neverStarted` whose component runs on another machine, so the map leaves them out.
   */
  readonly unneeded: ReadonlySet<string>;
  /** Adds to a component whether it has ever run, and what started it if that was no pod. */
  readonly withStart: <Process extends MapProcess>(process: Process) => Process;
}

export function findComponentStarts(machines: readonly MachineView[]): ComponentStarts {
  const wasEmpty = machines.some((machine) => machine.wasEmpty);
  const instances = machines.flatMap(({ components }) => components);
  const neverRun = wasEmpty ? instances.filter(({ state }) => state === 'never') : [];
  const neverStarted = new Set(neverRun.map(({ entity }) => entity));
  // Each machine needs a kubelet of its own.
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
