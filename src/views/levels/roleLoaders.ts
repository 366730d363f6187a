/**
 * A role is the component that a student plays in a level. Its drawings and texts are loaded only
 * when one of its levels is opened.
 */

import { lazyImport } from '../../hooks/lazyModule';
import type { Role } from '../../scenario/levels/level';
import type { RoleView } from './roleView';

export const ROLE_LOADERS: Readonly<Record<Role, () => Promise<RoleView>>> = {
  scheduler: lazyImport(async () => (await import('./scheduler/schedulerView')).schedulerView),
  controller: lazyImport(async () => (await import('./controller/controllerView')).controllerView),
  member: lazyImport(async () => (await import('./member/memberView')).memberView),
  replica: lazyImport(async () => (await import('./replica/replicaView')).replicaView),
  apiserver: lazyImport(async () => (await import('./apiserver/apiServerView')).apiServerView),
};
