import type { Link } from '../../link/link';
import type { View } from '../view';

export interface Address {
  /** Opens what the address bar says and follows it from then on. */
  start(): () => void;
  /** Resolves when what the address bar says has been opened. */
  arrived(): Promise<void>;
  /** Opens a fragment that somebody else has chosen, in place of this entry of the history. */
  open(hash: string, besides: Besides): Promise<void>;
  /** The same scenario with another seed, as a new entry of the history. */
  reseed(seed: number): void;
  /** The link of what is on the stage now, with its proof. A run that plays is paused for it. */
  linkOfMoment(): Promise<Link>;
  /** A link as a whole address. */
  urlOf(link: Link): Promise<string>;
  /** Remembers this moment as an entry of its own: Back returns to it. */
  keepMoment(): void;
  /** Whether it says what is on the stage. */
  isWritten(): boolean;
  dismissNotice(): void;
  /** Opens the address once more, after something in it could not be fetched; whether it worked. */
  followAgain(): Promise<boolean>;
}

/** What a link does not say. */
export interface Besides {
  readonly view?: Partial<View>;
  /** The lesson's step from which Explore was entered. */
  readonly cameFrom?: number | undefined;
}
