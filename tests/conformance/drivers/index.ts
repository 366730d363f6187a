import { apiserverDriver } from './apiserver';
import { consistencyDriver } from './consistency';
import { controllersDriver } from './controllers';
import { etcdKvDriver } from './etcdKv';
import { isRecording, kubectlDriver } from './kubectl';
import { kubectlApplyDriver } from './kubectlApply';
import { raftDriver } from './raft';
import { schedulerDriver } from './scheduler';
import type { Driver } from './types';

const raft = raftDriver();

/** How an area's files are played; the area is the name of the vectors' folder. Files of one area may differ in format. */
const AREAS: Readonly<Record<string, (file: unknown) => Driver | undefined>> = {
  apiserver: apiserverDriver,
  consistency: consistencyDriver,
  controllers: controllersDriver,
  'etcd-kv': etcdKvDriver,
  'kubectl-apply': () => kubectlApplyDriver,
  raft: () => raft,
  scheduler: () => schedulerDriver,
};

/** The driver for one file of an area; undefined = there is none yet. */
export function driverFor(
  area: string,
  file: unknown,
  by?: 'kubectl' | 'console',
): Driver | undefined {
  // Recordings are known by their form, whatever their folder is called.
  if (isRecording(file)) return kubectlDriver(file, by);
  return Object.hasOwn(AREAS, area) ? AREAS[area]?.(file) : undefined;
}
