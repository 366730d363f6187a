import type { UserAction } from '../../scenario/types';
import type { ChartName } from '../../sim/inspection/chartNames';
import type { Micros } from '../../sim/kernel/types';

/** What the Users band and the charts ask the player for. */
export interface ChartsRequest {
  /** Nothing later is sampled. */
  readonly until: Micros;
  /** Among the events at `until`, the position of the last sample. */
  readonly eventCount?: number;
  /** The cursor. The default is `until`. */
  readonly at?: Micros;
  /** The charts to build. The default is the four that vary most. The Users band asks for none. */
  readonly names?: readonly ChartName[] | undefined;
  /** The actions of the branch to sample, if it is not the active one. */
  readonly actions?: readonly UserAction[];
  /** The student has solved the lab or given up. */
  readonly reveals?: boolean;
  /** Asks for the same run without the trigger of the lab's outage. It needs `reveals`. */
  readonly withoutTrigger?: boolean;
}
