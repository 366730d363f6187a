/**
 * The hand that pulls a cable out and plugs it in again: cuts a member off and lets it back, for half a
 * round each. Every change is an event of the run, so that one sees what it causes.
 */
export const FLAPPER = 'you/flapper';

export type FlapperBody =
  | {
      readonly type: 'FLAP';
      readonly target: string;
      readonly every: number;
      readonly members: readonly string[];
    }
  | { readonly type: 'TURN'; readonly target: string }
  | { readonly type: 'REST' };
