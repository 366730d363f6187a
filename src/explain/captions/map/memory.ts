/** What the cluster map's narrator keeps between events. */

import type { Action } from '../../../actions/registry';
import type { Status, UsersVerdict } from '../../../diagnosis/clusterStatus';
import type { LocalizedText } from '../../../i18n/text';
import type { Micros } from '../../../sim/base/kernel/types';
import type { Changes } from '../../endings/changes';
import { NO_CHANGES } from '../../endings/changes';
import type { Fact, FactOfKind } from '../../facts/types';
import type { Sentence } from '../../wording/sentences';
import type { CaptionWriter } from '../captionWriter';
import type { Ending, Line } from '../story';

export type MapCaptionWriter = CaptionWriter<MapMemory, Status>;

export interface MapMemory {
  /** The user's message to the API server, if it is still to be shown. */
  readonly request: Line | null;
  /** Why the API server has refused that message. It stays on screen. */
  readonly refusal: Ending | null;
  /** The namespace of the pod that `refusal` is about; null if it is about something else. */
  readonly refusedPodIn: string | null;
  /** The milestones that held before the action, and so are not its outcomes. */
  readonly stagesBeforeAction: readonly string[];
  /** When the story last counted down to a retry or a forced detach. */
  readonly countedAt: Micros;
  /** The story has ended before the work did. */
  readonly hasLeftWork: boolean;
  /** What the sentence at rest says about the users. */
  readonly usersAtRest: UsersVerdict;
  /** Until this time, a component of the control plane may yet be restarted. */
  readonly restartsBy: Micros;
  readonly lostPods: readonly LostPod[];
  /** The latest result that the closing sentence must not omit. */
  readonly result: LostPod['outcome'] | 'changeFailed' | null;
  /** What the actions of this story have changed. */
  readonly changes: Changes;
  /** What an opened component adds to the sentence about nodes that are marked NotReady. */
  readonly notReadyDetail: LocalizedText | null;
  readonly requests: readonly ChangeRequest[];
  /** The latest request that has failed, and has not taken effect so far. */
  readonly failedRequest: ChangeRequest | null;
  /** A reconcile that is still to be told, with the keys of the pods that existed then. */
  readonly comparison: {
    readonly fact: ReplicasFact;
    readonly pods: readonly string[];
    /** Which pod it deletes, and why. */
    readonly choice: Sentence | undefined;
  } | null;
  /** By kind of fact and controller: the pods that it has created or deleted, and its latest fact. */
  readonly changedPods: Readonly<
    Record<string, { readonly fact: Fact; readonly ids: readonly string[] }>
  >;
  /** How many of those the story has told. */
  readonly toldPodCounts: Readonly<Record<string, number>>;
  /** One entry for each time that a node's pods were evicted. */
  readonly evictedNodes: readonly string[];
  /** Whether a node has become NotReady, and the effect on the users is still to be told. */
  readonly isReroutingDue: boolean;
  readonly hasToldDeadRoute: boolean;
  /** The Services without users of which it was told that they have no Ready pod. */
  readonly unreadyBackends: readonly string[];
  /** The latest sentence about a call that still fails, or ''. */
  readonly failedCall: string;
  /** The cut-off nodes of which it was told that their deleted pods still run. */
  readonly nodesWithDeletedPods: readonly string[];
}

export const INITIAL_MEMORY: MapMemory = {
  request: null,
  refusal: null,
  refusedPodIn: null,
  stagesBeforeAction: [],
  countedAt: 0,
  hasLeftWork: false,
  usersAtRest: null,
  restartsBy: 0,
  lostPods: [],
  result: null,
  changes: NO_CHANGES,
  notReadyDetail: null,
  requests: [],
  failedRequest: null,
  comparison: null,
  changedPods: {},
  toldPodCounts: {},
  evictedNodes: [],
  isReroutingDue: false,
  hasToldDeadRoute: false,
  unreadyBackends: [],
  failedCall: '',
  nodesWithDeletedPods: [],
};

export type ReplicasFact = FactOfKind<'replicasMissing' | 'replicasDeleted'>;

/** A change that the user has asked the API server for. */
export interface ChangeRequest {
  /** The index among kubectl's commands. */
  readonly command: number;
  readonly action: Action;
  /** Of the pod or the Deployment, such as `default/web`, or the node's name. */
  readonly key: string;
  /** Of the Deployment, before the request. */
  readonly generation: number | undefined;
}

export interface LostPod {
  readonly name: string;
  readonly outcome: 'podReplaced' | 'nodeLossRepaired';
  readonly successor?: string;
}
