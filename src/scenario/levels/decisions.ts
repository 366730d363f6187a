/** The decisions that a student can take over. Each is a call of `decide` in its component. */

import type { Role } from './level';

export const DECISIONS: Readonly<Record<Role, readonly string[]>> = {
  scheduler: ['schedule', 'preempt'],

  controller: ['replicas', 'expectations', 'rollout', 'node'],

  member: ['vote', 'commit', 'read'],

  replica: ['answer', 'count'],

  apiserver: ['access', 'admit', 'update'],
};
