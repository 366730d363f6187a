import { serverProgram } from '../control-plane/apiserver/serverProgram';
import { managerProgram } from '../control-plane/managerProgram';
import { schedulerProgram } from '../control-plane/schedulerProgram';
import { etcdProgram } from '../etcd/program/etcdProgram';
import type { Program } from './program';
import type { ComponentName } from './types';

/** Runs with the scenario's settings, and is healthy for as long as it runs. */
const preconfigured: Program = { start: () => ({ settings: undefined }), probe: () => 200 };

export const PROGRAMS: Readonly<Record<ComponentName, Program>> = {
  etcd: etcdProgram,

  'kube-apiserver': serverProgram,
  'kube-controller-manager': managerProgram,
  'kube-scheduler': schedulerProgram,
  'cloud-controller-manager': preconfigured,
};
