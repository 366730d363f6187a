/**
 * ID and messages of the flapper, which isolates a member and reconnects it, for half a period
 * each. Every change is an event, so its effects can be traced.
 */
export const FLAPPER_ID = 'you/flapper';

export type FlapperBody =
  | {
      readonly type: 'FLAP';
      readonly target: string;
      readonly every: number;
      readonly members: readonly string[];
    }
  | { readonly type: 'TURN'; readonly target: string }
  | { readonly type: 'REST' };
