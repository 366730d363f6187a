/** The decision that a student can take over: what becomes of a Node that is not Ready. */

import type { SyncContext, SyncTask } from '../controller-manager/runtime/controller';
import type { Node } from '../kube/types';
import { callCloud } from './provider';
import type { CloudCalls } from './types';

export type NodeMove = 'delete' | 'ask' | 'keep';

export interface InstanceReply {
  readonly error: string;
  /** Whether the machine exists. It means nothing after an error. */
  readonly body: boolean;
}

export interface NodeKnowledge {
  readonly node: Node;
  /** Null until the provider has been asked. */
  readonly reply: InstanceReply | null;
}

/** The replies that make the controller do what a student has chosen. */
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
  const decideMove = (ownChoice: NodeMove, options: NodeMove[], reply: InstanceReply | null) =>
    ctx.decide('node', ownChoice, () => ({
      subject: name,
      options,
      known: { node, reply } satisfies NodeKnowledge,
      reason: null,
      // The controller checks the Node in every pass, but the student is asked only once.
      identity: `${uid} ${ownChoice}`,
    }));

  const beforeAsking = decideMove('ask', ['delete', 'keep', 'ask'], null);
  if (beforeAsking !== 'ask') return REPLY_FOR_MOVE[beforeAsking];
  const { error, body } = yield* callCloud('InstanceExists', instance);
  const reply = { error, body };
  const ownChoice = error === '' && !body ? 'delete' : 'keep';
  const afterReply = decideMove(ownChoice, ['delete', 'keep'], reply);
  const followsReply = afterReply === ownChoice || afterReply === 'ask';
  return followsReply ? reply : REPLY_FOR_MOVE[afterReply];
}
