import type { Action } from '../../actions/registry';
import type { Deed } from '../../components/dispatch';
import type { BreakSpec, Player, ProofClaim, SeekTarget } from '../../player/types';
import type { RunInput, UserAction } from '../../scenario/types';
import type { Forest } from '../branches';
import type { Bookmark } from '../marks';
import type { Selection } from '../selection';

export interface Session extends LessonSteps, Branching {
  open(opening: Opening): Promise<void>;
  /** The same run anew after it broke, at the moment last shown. */
  restore(): Promise<void>;
  play(): void;
  /** Plays up to a time, or jumps there where motion is reduced. */
  playTo(at: number): void;
  pause(): void;
  toggle(): void;
  seek(target: SeekTarget): void;
  /** A seek by hand that stops playing: whoever steps wants to look. */
  step(target: SeekTarget): void;
  /** Gives up a seek that waits for the run to be computed so far. */
  cancelSeek(): void;
  scrubStart(): void;
  scrubEnd(): void;
  /** The run on the stage goes on elsewhere: what has been done to it since, and how far it has come. */
  follow(done: readonly UserAction[], now: number): void;
  readonly query: Player['query'];
  /** Resolves when no frame is on its way. */
  settled(): Promise<void>;
  /** Resolves when the run has been computed to its end. */
  computed(): Promise<void>;
  close(): void;
}

export interface Opening {
  /** The one that is drawn; absent = the selection says it. */
  readonly workload?: string | undefined;
  readonly input: RunInput;
  readonly forest: Forest;
  readonly bookmarks: readonly Bookmark[];
  /** Letter of the branch beside the one on the stage. */
  readonly beside: string | null;
  /** What the link says that the moment looks like; null = it says nothing. */
  readonly proof: Proof | null;
  readonly moment: SeekTarget;
  readonly selection: Selection;
}

export interface Proof extends ProofClaim {
  readonly engine: string;
}

export interface LessonSteps {
  nextLessonStep(): void;
  previousLessonStep(): void;
  goToLessonStep(index: number): void;
}

export interface Branching {
  /**
   * Does something now, at the instant on screen; nothing where `obstacleToActing` names an obstacle. `carriesOn`: what has
   * been seen beyond it is no future to be kept.
   */
  act(actions: readonly (Action | Deed)[], carriesOn?: boolean): Promise<void>;
  /** Does something at the beginning of the run and stays at the instant on screen. */
  actAtStart(actions: readonly Action[]): Promise<void>;
  undo(): Promise<void>;
  redo(): Promise<void>;
  switchBranch(name: string): Promise<void>;
  /** Back to the run itself, where the viewer left it. The branch stays. */
  leaveOwnRun(): Promise<void>;
  dropBranch(name: string): Promise<void>;
  renameBranch(name: string, label: string): void;
  /** Shows a branch beside the one on the stage; null = only one. */
  compareWith(name: string | null): Promise<void>;
  /** Brings the branch beside to the instant on screen. */
  followBeside(): Promise<void>;
  toggleBreak(spec: BreakSpec): Promise<void>;
  /** Resolves when nothing is being done to the run any more. */
  done(): Promise<void>;
}
