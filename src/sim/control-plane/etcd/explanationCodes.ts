/** Codes of the sentences and reasons in etcd's explanations. */

import type { Explanation, ExplanationReason } from '../../kube/contract/explanation';

/** Codes of the one-sentence explanations. */
type SentenceCode =
  | StoreSentenceCode
  | 'role'
  | 'voted'
  | 'refusedVote'
  | 'appendOwn'
  | 'appendCopy'
  | 'commitLeader'
  | 'commitFollower'
  | 'truncate'
  | 'answerOk'
  | 'answerFailed'
  | 'answerUnknown'
  | 'quorumFailed'
  | 'ballot'
  | 'message'
  | 'notCommitted'
  | 'ownTermRule'
  | 'follows'
  | 'awaits'
  | 'stopped'
  | 'empty'
  | 'exitRemoved'
  | 'exitForgetful'
  | 'exitStranger'
  | 'exitOther'
  | 'stalled'
  | 'joining'
  | 'joined'
  | 'restored'
  | 'forced'
  | 'refusedUnhealthy'
  | 'refusedOther'
  | 'autoCompaction'
  | 'paused'
  | 'leads'
  | 'noLeader';

/** Sentence codes for the key-value store. */
type StoreSentenceCode =
  | 'txnThen'
  | 'txnElse'
  | 'compacted'
  | 'leaseGranted'
  | 'leaseEnded'
  | 'leaseExpired'
  | 'renewed'
  | 'alarmOn'
  | 'alarmOff'
  | 'defrag'
  | 'watched'
  | 'watchCanceled'
  | 'rewatched';

/** Codes of the reasons listed under a sentence. */
export type ReasonCode =
  | 'ownDisk'
  | 'acknowledged'
  | 'granted'
  | 'refused'
  | 'appendCut'
  | 'appendLost'
  | 'appendUnderway'
  | 'ackCut'
  | 'ackLost'
  | 'ackUnderway'
  | 'syncing'
  | 'memberStopped'
  | 'memberPaused'
  | 'rejected'
  | 'notSent'
  | 'needsSnapshot'
  | 'waits'
  | 'asks'
  | 'noMajority'
  | 'learnerOnly';

export type EtcdExplanation = Explanation<SentenceCode, ReasonCode>;
export type Reason = ExplanationReason<ReasonCode>;
