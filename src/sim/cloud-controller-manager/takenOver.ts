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
  const decideFate = (own: NodeMove, options: NodeMove[], reply: InstanceReply | null) =>
    ctx.decide('node', own, () => ({
      subject: name,
      options,
      known: { node, reply } satisfies NodeKnowledge,
      reason: null,
      // Every pass meets the Node again.
      identity: `${uid} ${own}`,
    }));

  const first = decideFate('ask', ['delete', 'keep', 'ask'], null);
  if (first !== 'ask') return REPLY_FOR_MOVE[first];
  const { error, body } = yield* callCloud('InstanceExists', instance);
  const reply = { error, body };
  const ownChoice = error === '' && !body ? 'delete' : 'keep';
  const second = decideFate(ownChoice, ['delete', 'keep'], reply);
  return second === ownChoice || second === 'ask' ? reply : REPLY_FOR_MOVE[second];
}
