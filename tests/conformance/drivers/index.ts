import { apiserverDriver } from './apiserver';
import { consistencyDriver } from './consistency';
import { controllersDriver } from './controllers';
import { differentialDriver } from './differential';
import { etcdctlDriver } from './etcdctl';
import { etcdKvDriver } from './etcdKv';
import { isRecording, kubectlDriver } from './kubectl';
import { kubectlApplyDriver } from './kubectlApply';
import { metricsDriver } from './metrics';
import { raftDriver } from './raft';
import { schedulerDriver } from './scheduler';
import type { Driver } from './types';

const raft = raftDriver();

/**
 * Driver factories by area (the name of the vectors' folder). Files in one area may differ in
 * format.
 */
const DRIVERS_BY_AREA: Readonly<Record<string, (file: unknown) => Driver | undefined>> = {
  apiserver: apiserverDriver,
  consistency: consistencyDriver,
  controllers: controllersDriver,
  differential: differentialDriver,
  'etcd-kv': etcdKvDriver,
  etcdctl: () => etcdctlDriver,
  'kubectl-apply': () => kubectlApplyDriver,
  metrics: metricsDriver,
  raft: () => raft,
  scheduler: () => schedulerDriver,
};

/** Returns the driver for one file of an area, or undefined if there is none. */
export function findDriver(
  area: string,
  file: unknown,
  by?: 'kubectl' | 'console',
): Driver | undefined {
  // Recorded kubectl sessions are recognized by their shape, whatever their folder is called.
  if (isRecording(file)) return kubectlDriver(file, by);
  return Object.hasOwn(DRIVERS_BY_AREA, area) ? DRIVERS_BY_AREA[area]?.(file) : undefined;
}
