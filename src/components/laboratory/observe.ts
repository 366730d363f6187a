import type { Body, Note, SimEvent } from '../../kernel/types';
import type { EventView, FlightWords, Seen } from '../contract';
import { isRaftMessage, labelOfMessage } from '../etcd/observe';
import { type LabRequest, type LabResponse, shortName } from './sim/replication';

/** What happens in a laboratory. */
export const laboratorySeen: Seen = {
  kinds: ['lab'],
  describe: describeLab,
  flight,
  isCrowded: true,
};

/** A message between nodes, or of a client, in a few words. Only those that lessons follow are told apart. */
function flight(body: Body): FlightWords {
  const { type } = body;
  // Clients and nodes of the laboratory talk in these two.
  if (type === 'Request') {
    const { operation } = body as LabRequest;
    const label = operation.op === 'get' ? '' : `${operation.key}=${operation.value}`;
    return { type, term: 0, label, reject: false };
  }
  if (type === 'Response') {
    const { ok, value, error } = body as LabResponse;
    return { type, term: 0, label: ok ? (value ?? '') : error, reject: !ok };
  }
  // Raft has a `Vote`, too; this one is of a two-phase commit.
  if ('yes' in body) return { type, term: 0, label: '', reject: body.yes !== true };
  if (!isRaftMessage(body)) return { type, term: 0, label: copyIn(body), reject: false };
  const { term = 0, reject = false, context } = body;
  // Of a read the type says it all.
  const label = type.startsWith('ReadIndex') ? '' : context && readerIn(context);
  return { type, term, label: label ?? labelOfMessage(body), reject };
}

/** A leader asks with its heartbeat whether it still leads before it lets a read be answered: whose read it is. */
function readerIn(context: string): string {
  return shortName(context.slice(0, context.indexOf('#')));
}

/** What a replica is sent: `x=475`; '' = something else. */
function copyIn(body: Body): string {
  const { key, versions, write, entries } = body as Body & Copy;
  const put = write ?? entries?.find(({ op }) => op === 'put');
  const value = put?.value ?? versions?.[0]?.content;
  const name = put?.key ?? key;
  return name !== undefined && typeof value === 'string' ? `${name}=${value}` : '';
}

/** Each protocol has its own way to carry a value. */
interface Copy {
  readonly key?: string;
  readonly versions?: readonly { readonly content: unknown }[];
  readonly write?: Put;
  readonly entries?: readonly Put[];
}

type Put = Readonly<Record<'op' | 'key' | 'value', string>>;

/**
 * An event of the laboratory. Its timeline is about what clients heard and who leads; thousands of messages
 * between nodes are there for causes only.
 */
function describeLab(event: SimEvent): Pick<EventView, 'lane' | 'shape' | 'label' | 'visible'> {
  const lane = event.to.split('/')[1] ?? '';
  for (const note of event.notes) {
    const told = TELLING[note.reason]?.(note);
    if (told !== undefined) return { lane, ...told, visible: true };
  }
  const what = event.kind === 'dropped' ? `${innerType(event)} ended at the cut` : event.body.type;
  return {
    lane,
    shape: event.kind === 'timer' ? 'timer' : 'heartbeat',
    label: `${shortName(event.from)}→${shortName(event.to)} ${what}`,
    visible: false,
  };
}

const TELLING: Readonly<
  Record<string, (note: Note) => Pick<EventView, 'shape' | 'label'> | undefined>
> = {
  answer: ({ about, data }) => {
    const isOk = data.outcome === 'ok';
    const said = isOk ? '' : `: ${String(data.text)}`;
    return {
      shape: isOk ? 'response' : 'error',
      label: `${about} ${String(data.label)}${said}`,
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

function innerType(event: SimEvent): string {
  // What a `dropped` event carries is the message that ended.
  return (event.body as { message?: { type: string } }).message?.type ?? '';
}
