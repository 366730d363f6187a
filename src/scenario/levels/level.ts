/** A level is a lab in which the student makes the decisions of one component. */

import type { LocalizedText } from '../../i18n/text';
import type { Micros, Takeover } from '../../sim/kernel/types';

/** The components that a student can play, in the order of the course. `member` is etcd's. */
export const ROLES = ['scheduler', 'controller', 'member', 'replica', 'apiserver'] as const;
export type Role = (typeof ROLES)[number];

/** A lab's `takeover` section. */
export interface Level extends Omit<Takeover, 'moves'> {
  readonly role: Role;
  /** When the level is judged. It is the same for every play. */
  readonly end: Micros;
  readonly dials: readonly LevelDial[];
}

/** Lets the student try the real component with other values of one of the lab's variables. */
export interface LevelDial {
  readonly variable: string;
  /** The value with which the level was played. */
  readonly value: string | number;
  readonly label: LocalizedText;
  readonly values: readonly (string | number)[];
  /** Follows each value, such as `CPU`. */
  readonly unit: string;
}
