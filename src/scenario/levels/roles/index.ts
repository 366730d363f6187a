/** Loads what the worker needs for one role's pictures. */

import type { Role } from '../level';
import type { RoleObserver } from '../types';

const LOADERS: Readonly<Partial<Record<Role, () => Promise<RoleObserver>>>> = {
  scheduler: async () => (await import('./scheduler')).schedulerRoleObserver,
  member: async () => (await import('./member')).memberRoleObserver,
  replica: async () => (await import('./replica')).replicaRoleObserver,
};

export function loadRoleObserver(role: Role): Promise<RoleObserver> {
  return LOADERS[role]?.() ?? Promise.reject(new Error(`the role ${role} has no pictures`));
}
