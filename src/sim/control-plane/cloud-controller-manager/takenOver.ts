/**
 * In a level, a student can decide in the cloud node lifecycle controller's place what becomes of a
 * Node that is not Ready. kernel/takeover.ts explains `decide`.
 */

import type { Node } from '../../kube/api/types';
import type { SyncContext, SyncTask } from '../../kube/controller-runtime/controller';
import { callCloud } from './provider';
import type { CloudCalls } from './types';

/** The student's choices. `ask` queries the cloud provider for whether the machine exists. */
export type NodeMove = 'delete' | 'ask' | 'keep';

export interface InstanceReply {
  readonly error: string;
  /** Whether the machine exists. Only valid if `error` is ''. */
  readonly body: boolean;
}

/** What the student sees before deciding. */
export interface NodeKnowledge {
  readonly node: Node;
  /** Null until the provider has been asked. */
  readonly reply: InstanceReply | null;
}

/** Fake provider replies that make the controller carry out the student's choice. */
const REPLY_FOR_MOVE = {
  delete: { error: '', body: false },
  keep: { error: 'the Node was kept without an answer', body: false },
} as const;

/** Returns the reply that the controller acts on: the provider's, unless a student overrules it. */
export function* checkInstanceExists(
  ctx: SyncContext<null>,
  node: Node,
  instance: CloudCalls['InstanceExists'][0],
): SyncTask<InstanceReply> {
  const { name, uid } = node.metadata;
  const decideMove = (
    componentChoice: NodeMove,
    options: NodeMove[],
    reply: InstanceReply | null,
  ) =>
    ctx.decide('node', componentChoice, () => ({
      subject: name,
      options,
      known: { node, reply } satisfies NodeKnowledge,
      reason: null,
      // The controller checks the Node in every pass, but the student is asked only once.
      identity: `${uid} ${componentChoice}`,
    }));

  const moveBeforeAsking = decideMove('ask', ['delete', 'keep', 'ask'], null);
  if (moveBeforeAsking !== 'ask') return REPLY_FOR_MOVE[moveBeforeAsking];
  const { error, body } = yield* callCloud('InstanceExists', instance);
  const reply = { error, body };
  const isMachineGone = error === '' && !body;
  const componentChoice = isMachineGone ? 'delete' : 'keep';
  const moveAfterReply = decideMove(componentChoice, ['delete', 'keep'], reply);
  const followsReply = moveAfterReply === componentChoice || moveAfterReply === 'ask';
  return followsReply ? reply : REPLY_FOR_MOVE[moveAfterReply];
}
