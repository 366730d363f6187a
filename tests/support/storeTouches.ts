/** The actions of the handles at `#/s/try-partition`, as a timeline has them. */

import type { runTouches } from './captions';

export type Touches = Parameters<typeof runTouches>[1];

export const CUT = { do: 'partition', groups: [['n1', 'n2'], ['n3']] };
export const HEAL = { do: 'heal' };
export const READ = { do: 'send', node: 'n3', key: 'price' };
export const write = (value: number) => ({ ...READ, node: 'n1', value: String(value) });
export const moveAway = (ms: number) => ({ do: 'distance', targets: ['n3'], delay: `${ms}ms` });
