/**
 * The standard fault scenarios of these tests: healthy until 3 s, a fault until 9 s, healed until
 * 12 s.
 */

import type { Action } from '../../../../../src/actions/registry';
import {
  type ConsistencyOptions,
  createFlappingActions,
  healAction,
  partitionAction,
} from '../cluster';

export const FAULT_SECOND = 3;
export const HEAL_SECOND = 9;
export const END_SECOND = 12;

export const OTHER_CLIENTS = ['c2', 'c3', 'c4', 'c5'];

const partitionDuringFault = (...groups: string[][]): readonly (readonly [number, Action])[] => [
  [FAULT_SECOND, partitionAction(...groups)],
  [HEAL_SECOND, healAction],
];

/** 30 % of the one-way latency within a region. */
const JITTER = 150;

export const HEALTHY_LOCAL: Partial<ConsistencyOptions> = { until: 6, jitter: JITTER };
export const HEALTHY_CROSS_REGION: Partial<ConsistencyOptions> = { layout: 'cross', until: 6 };
export const MINORITY_PARTITION: Partial<ConsistencyOptions> = {
  until: END_SECOND,
  jitter: JITTER,
  actions: partitionDuringFault(['n1', 'n2', 'n3'], ['n4', 'n5']),
};
export const LEADER_ISOLATED: Partial<ConsistencyOptions> = {
  until: END_SECOND,
  jitter: JITTER,
  actions: partitionDuringFault(['n1'], ['n2', 'n3', 'n4', 'n5']),
};
export const EVEN_PARTITION: Partial<ConsistencyOptions> = {
  nodes: ['n1', 'n2', 'n3', 'n4'],
  until: END_SECOND,
  jitter: JITTER,
  actions: partitionDuringFault(['n1', 'n2'], ['n3', 'n4']),
};
export const FLAPPING: Partial<ConsistencyOptions> = {
  until: END_SECOND,
  jitter: JITTER,
  actions: createFlappingActions(['n1'], ['n2', 'n3', 'n4', 'n5'], FAULT_SECOND, HEAL_SECOND),
};
