import type { Body, Note, SimEvent } from '../base/kernel/types';
import { formatRaftMessage, isRaftMessage } from '../control-plane/etcd/observer';
import type { ComponentObserver, EventView, MessageDescription } from '../kube/contract/contract';
import type { Difference } from './protocols/multiMaster/types';
import { getShortName, type LaneRequest, type LaneResponse } from './runtime/protocol';

/** Describes the consistency cluster's events for the timeline. */
export const consistencyObserver: ComponentObserver = {
  kinds: ['lab'],
  describe: describeLaneEvent,
  describeMessage: describeLaneMessage,
  isHighVolume: true,
};

/**
 * Labels an in-flight message of a node or client. Only the types that lessons show are
 * distinguished.
 */
function describeLaneMessage(body: Body): MessageDescription {
  const { type } = body;
  // Lab clients and nodes exchange these two message types.
  if (type === 'Request') {
    const { operation } = body as LaneRequest;
    const label = operation.op === 'get' ? '' : `${operation.key}=${operation.value}`;
    return { type, term: 0, label, reject: false };
  }
  if (type === 'Response') {
    const { ok, value, error } = body as LaneResponse;
    return { type, term: 0, label: ok ? (value ?? '') : error, reject: !ok };
  }
  if (type === 'Difference') return { type, term: 0, label: formatLastUpdate(body), reject: false };
  // Raft also has a `Vote`; this one belongs to two-phase commit.
  if ('yes' in body) return { type, term: 0, label: '', reject: body.yes !== true };
  if (!isRaftMessage(body))
    return { type, term: 0, label: formatReplicatedValue(body), reject: false };
  const { term = 0, reject = false, context } = body;
  // A ReadIndex message needs no label besides its type.
  const label = type.startsWith('ReadIndex') ? '' : context && getReaderName(context);
  return { type, term, label: label ?? formatRaftMessage(body), reject };
}

/**
 * Returns the client whose read a heartbeat confirms. The leader checks that it still leads before
 * the read is answered.
 */
function getReaderName(context: string): string {
  return getShortName(context.slice(0, context.indexOf('#')));
}

/** Formats the value sent to a replica as `x=475`; '' for any other message. */
function formatReplicatedValue(body: Body): string {
  const { key, versions, write, entries } = body as Body & ReplicaPayload;
  const put = write ?? entries?.find(({ op }) => op === 'put');
  const value = put?.value ?? versions?.[0]?.content;
  const name = put?.key ?? key;
  return name !== undefined && typeof value === 'string' ? `${name}=${value}` : '';
}

/** The newest value that one multi-master node sends to another; '' if it sends none. */
function formatLastUpdate(body: Body): string {
  const { key, delta } = (body as Difference).parts.at(-1)?.updates.at(-1) ?? {};
  const { winner = delta } = Object(delta);
  const value = Object(winner).content?.value;
  return typeof value === 'string' ? `${key}=${value}` : '';
}

/** Each protocol carries values in different fields. */
interface ReplicaPayload {
  readonly key?: string;
  readonly versions?: readonly { readonly content: unknown }[];
  readonly write?: PutPayload;
  readonly entries?: readonly PutPayload[];
}

type PutPayload = Readonly<Record<'op' | 'key' | 'value', string>>;

/**
 * The consistency cluster's timeline shows client responses, role changes and rollbacks. The
 * thousands of messages between nodes are hidden and serve only as causes.
 */
function describeLaneEvent(
  event: SimEvent,
): Pick<EventView, 'lane' | 'shape' | 'label' | 'visible'> {
  const lane = event.to.split('/')[1] ?? '';
  for (const note of event.notes) {
    const description = NOTE_DESCRIBERS[note.reason]?.(note);
    if (description !== undefined) return { lane, ...description, visible: true };
  }
  const summary =
    event.kind === 'dropped' ? `${getDroppedMessageType(event)} ended at the cut` : event.body.type;
  return {
    lane,
    shape: event.kind === 'timer' ? 'timer' : 'heartbeat',
    label: `${getShortName(event.from)}→${getShortName(event.to)} ${summary}`,
    visible: false,
  };
}

const NOTE_DESCRIBERS: Readonly<
  Record<string, (note: Note) => Pick<EventView, 'shape' | 'label'> | undefined>
> = {
  answer: ({ about, data }) => {
    const isOk = data.outcome === 'ok';
    const errorSuffix = isOk ? '' : `: ${String(data.text)}`;
    return {
      shape: isOk ? 'response' : 'error',
      label: `${about} ${String(data.label)}${errorSuffix}`,
    };
  },
  role: ({ about, data }) => ({
    shape: 'role',
    label: `${about} ${String(data.to)}${data.term === undefined ? '' : `, term ${String(data.term)}`}`,
  }),
  rolledBack: ({ about, data }) => ({
    shape: 'error',
    label: `${about} rolls back ${String(data.ops)}`,
  }),
};

function getDroppedMessageType(event: SimEvent): string {
  // A `dropped` event carries the message that was dropped.
  return (event.body as { message?: { type: string } }).message?.type ?? '';
}
