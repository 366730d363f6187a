/**
 * ID and messages of the flapper, which isolates a member and reconnects it, for half a period
 * each. Every change is an event, so its effects can be traced.
 */
export const FLAPPER_ID = 'you/flapper';

export type FlapperBody =
  /** Isolates `target` and starts flapping it. */
  | {
      readonly type: 'FLAP';
      readonly target: string;
      /** The period in microseconds: one isolated phase plus one connected phase. */
      readonly every: number;
      readonly members: readonly string[];
    }
  /** Timer that switches `target` between isolated and connected. */
  | { readonly type: 'TURN'; readonly target: string }
  /** Stops all flapping. It does not change any link. */
  | { readonly type: 'REST' };
