import { serverProgram } from '../control-plane/apiserver/serverProgram';
import { cloudProgram } from '../control-plane/cloudProgram';
import { managerProgram } from '../control-plane/managerProgram';
import { schedulerProgram } from '../control-plane/schedulerProgram';
import { etcdProgram } from '../etcd/program/etcdProgram';
import type { EntityId } from '../kernel/types';
import { coreDnsProgram } from '../kube-proxy/coredns/program';
import { proxyProgram } from '../kube-proxy/proxyProgram';
import type { Program } from './program';
import { parseProgramId } from './topology';
import type { SystemProgramName } from './types';

export const PROGRAMS: Readonly<Record<SystemProgramName, Program>> = {
  etcd: etcdProgram,

  'kube-apiserver': serverProgram,
  'kube-controller-manager': managerProgram,
  'kube-scheduler': schedulerProgram,
  'cloud-controller-manager': cloudProgram,
  'kube-proxy': proxyProgram,
  coredns: coreDnsProgram,
};

export function findProgram(entity: EntityId): Program | undefined {
  const name = parseProgramId(entity)?.component;
  return name && PROGRAMS[name];
}
