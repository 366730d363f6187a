/** The working copy of one pod while the runtime changes it, and the helpers that edit it. */

import type { Micros } from '../../../base/kernel/types';
import { computeNaturalEnd, createContainerEnd, isRunning } from '../../host/containerd';
import type { KubeletEnvironment, RuntimeContext } from '../../host/kubeletContext';
import type {
  HostState,
  KubeletState,
  RuntimeContainer,
  RuntimePod,
} from '../../host/kubeletTypes';
import type {
  ContainerExit,
  ContainerInstance,
  PodContents,
  PodProcess,
  TemplateOutput,
} from '../../host/runtime/types';
import {
  copyContainer,
  copyContents,
  copyHost,
  copyInstance,
  copyKubelet,
  copyRuntimePod,
} from '../../host/updates';
import type { OutputLine } from '../../shell/types';
import { withLines, withTemplates } from './storedLog';

export interface PodRun {
  /** The kubelet as it was when the run was opened. */
  readonly state: KubeletState;
  readonly now: Micros;
  readonly environment: KubeletEnvironment;
  /** The run looks ahead and is then discarded. */
  readonly isForecast: boolean;
  pod: RuntimePod;
  contents: PodContents;
  volumeData: HostState['volumeData'];
  /** Something happened that is visible outside the pod, so it must happen in an event. */
  needsEvent: boolean;
}

/** Returns null if the pod has never had a sandbox. */
export function openPodRun(
  { state, now, environment }: RuntimeContext,
  uid: string,
): PodRun | null {
  const pod = state.machine.pods.get(uid);
  if (pod?.contents === undefined) return null;
  const { volumeData } = state.machine;
  const { contents } = pod;
  return {
    state,
    now,
    environment,
    isForecast: false,
    pod,
    contents,
    volumeData,
    needsEvent: false,
  };
}

export function closePodRun({ state, pod, contents, volumeData }: PodRun): KubeletState {
  const { machine } = state;
  if (
    pod === machine.pods.get(pod.uid) &&
    contents === pod.contents &&
    volumeData === machine.volumeData
  )
    return state;
  const pods = machine.pods.with(pod.uid, copyRuntimePod(pod, { contents }));
  return copyKubelet(state, {
    machine: copyHost(machine, volumeData ? { pods, volumeData } : { pods }),
  });
}

export function findContainerById({ pod }: PodRun, id: string): RuntimeContainer | undefined {
  return pod.containers.find((container) => container.id === id);
}

export function updateContainer(
  run: PodRun,
  id: string,
  update: (container: RuntimeContainer) => RuntimeContainer,
): void {
  const containers = run.pod.containers.map((item) => (item.id === id ? update(item) : item));
  run.pod = copyRuntimePod(run.pod, { containers });
}

export function updateInstance(run: PodRun, id: string, change: Partial<ContainerInstance>): void {
  updateContainer(run, id, (item) =>
    copyContainer(item, { instance: copyInstance(item.instance, change) }),
  );
}

export function updateContents(run: PodRun, change: Partial<PodContents>): void {
  run.contents = copyContents(run.contents, change);
}

export function findProcess({ contents }: PodRun, id: string): PodProcess | undefined {
  return contents.processes.find((process) => process.id === id);
}

export function updateProcess(run: PodRun, id: string, change: Partial<PodProcess>): void {
  const { processes } = run.contents;
  updateContents(run, {
    processes: processes.map((item) => (item.id === id ? { ...item, ...change } : item)),
  });
}

/** Records a container's own exit or the limit of its stop, and derives its end from both. */
export function settleEnd(
  run: PodRun,
  id: string,
  change: Pick<ContainerInstance, 'exit' | 'stop'>,
): void {
  updateInstance(run, id, change);
  updateContainer(run, id, (container) => withEnd(container, container.instance, run.now));
}

/** An end that has already passed is final. */
export function withEnd(
  container: RuntimeContainer,
  { exit, stop }: Pick<ContainerInstance, 'exit' | 'stop'>,
  now: Micros,
): RuntimeContainer {
  if (!isRunning(container, now)) return container;
  const { startedAt, cgroup, programWithoutFault } = container;
  const ends = exit ? { after: exit.at - startedAt, exitCode: exit.exitCode } : null;
  const isFrozen = programWithoutFault && programWithoutFault.hangs !== container.program.hangs;
  const program = isFrozen ? container.program : { ...container.program, ends };
  const natural = computeNaturalEnd(program, cgroup, startedAt);
  const end =
    stop && (natural === null || stop.at < natural.at)
      ? createContainerEnd(stop.at, stop.exitCode)
      : natural && { ...natural, ...(exit?.message && { message: exit.message }) };
  if (stop) return copyContainer(container, { end });
  return {
    ...container,
    program,
    end,
    ...(programWithoutFault && { programWithoutFault: { ...programWithoutFault, ends } }),
  };
}

/** A later request to stop can only bring the end forward. */
export function limitEnd(run: PodRun, id: string, stop: ContainerExit): void {
  const before = findContainerById(run, id)?.instance.stop;
  if (before === undefined || stop.at < before.at) settleEnd(run, id, { stop });
}

export function appendLog(
  run: PodRun,
  id: string,
  at: Micros,
  output: readonly OutputLine[],
): void {
  const log = findContainerById(run, id)?.instance.log;
  if (log === undefined || output.length === 0 || run.isForecast) return;
  updateInstance(run, id, { log: withLines(log, at, output) });
}

export function appendTemplates(run: PodRun, id: string, output: TemplateOutput): void {
  const log = findContainerById(run, id)?.instance.log;
  if (log === undefined || output.templates.length === 0 || run.isForecast) return;
  updateInstance(run, id, { log: withTemplates(log, output) });
}

export function toOutput(stream: OutputLine['stream'], lines: readonly string[]): OutputLine[] {
  return lines.map((line) => ({ stream, text: `${line}\n` }));
}
