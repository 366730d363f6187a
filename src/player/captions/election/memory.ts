/** What the election's narrator keeps between events. */

import type { Micros } from '../../../sim/kernel/types';
import type { Ending } from '../story';
import type { Teller } from '../teller';
import type { Situation, Traffic } from './situation';

/** Why a member did not support a campaign. */
export type Refusal = 'ignored' | 'newerLog' | 'voted';

interface Write {
  /** Such as `x=1`. */
  readonly entry: string;
  readonly member: string;
  readonly sentAt: Micros;
  readonly givesUpAt: Micros | null;
}

export type ElectionTeller = Teller<ElectionMemory, Situation>;

export interface ElectionMemory {
  /** When a booted machine's member last started. Time limits count from then, or the touch. */
  readonly bootedAt: Micros;
  readonly traffic: Traffic | null;
  readonly campaign: {
    readonly name: string;
    readonly refusals: Readonly<Record<string, Refusal>>;
  } | null;
  /** A campaign that cannot win repeats forever, and is shown once for each touch. */
  readonly hasShownHopelessCampaign: boolean;
  readonly lastLeader: string | null;
  /** Members that were switched on, but whose machines still boot. */
  readonly booting: readonly string[];
  readonly writes: readonly Write[];
  /** The result of the user's latest action, shown once the cluster has settled. */
  readonly result: Ending | null;
}
