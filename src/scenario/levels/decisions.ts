/**
 * For each component that a student can play, the decisions that the student can make in its place.
 * Each is a call of `decide` in that component; see README.md.
 */

import type { Role } from './level';

export const DECISIONS: Readonly<Record<Role, readonly string[]>> = {
  scheduler: ['schedule', 'preempt'],

  controller: ['replicas', 'expectations', 'rollout', 'node'],

  member: ['vote', 'commit', 'read'],

  replica: ['answer', 'count'],

  apiserver: ['access', 'admit', 'update'],
};
