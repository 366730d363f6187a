import type { Body, Note, SimEvent } from '../../kernel/types';
import { arrived, describeStream, quiet, say, sentIn } from '../client/talk';
import type { Described, FlightWords } from '../contract';
import { short } from '../explanation';
import type { DialAnswerBody, DialBody, LeaseForwardBody } from './types';

/**
 * Events of the key-value store in the words of the timeline; fetched with it. null = another part of the event
 * tells more, or the store has no part in it.
 */
export function describeKv(event: SimEvent): Described | null {
  if (event.notes.some(({ reason }) => LOUDER.has(reason))) return null;
  return fromNotes(event) ?? fromBody(event);
}

/** What a viewer wants to hear of first. */
const LOUDER: ReadonlySet<string> = new Set([
  'truncate',
  'refused',
  'config',
  'transfer',
  'exited',
  'forced',
  'joined',
]);

const seconds = (micros: unknown) => `${Number(micros) / 1_000_000} s`;

function noted(event: SimEvent, reason: string): Note | undefined {
  return event.notes.find((note) => note.reason === reason);
}

function fromNotes(event: SimEvent): Described | null {
  const role = noted(event, 'role');
  const extended = noted(event, 'leasesExtended');
  if (extended !== undefined && role !== undefined) {
    const { leases, by } = extended.data;
    const label = `${role.about} ${role.data.to}, term ${role.data.term}, ${count(leases, 'lease')} anew and ${seconds(by)} longer`;
    return { lane: 'raft', shape: 'role', label, visible: true };
  }
  if (role !== undefined) return null;
  for (const note of event.notes) {
    const said = fromNote(note);
    if (said !== null) return said;
  }
  return applied(event);
}

function fromNote({ reason, about, data }: Note): Described | null {
  switch (reason) {
    case 'leaseExpired':
      return say('log', 'timer', `${about}: lease ${data.lease} is over`);
    case 'defrag':
      return say('log', 'write', `${about} defragments for ${Number(data.micros) / 1_000} ms`);
    case 'renewed':
      return quiet('log', `${about} renews lease ${data.lease} for ${data.ttl} s`);
    default:
      return null;
  }
}

/** A commit with what came of it in the store: `e1 commit 7, revision 5`. */
function applied(event: SimEvent): Described | null {
  const parts = event.notes.flatMap((note) => partOf(note) ?? []);
  const stored = event.notes.filter(({ reason }) => reason === 'stored');
  const last = stored.at(-1);
  if (last !== undefined) parts.push(`revision ${last.data.revision}`);
  if (parts.length === 0) return null;
  const commit = noted(event, 'commit');
  const what = parts.join(', ');
  return commit === undefined
    ? say('log', 'write', `${short(event.to)} applies ${what}`)
    : say('log', 'commit', `${commit.about} commit ${commit.data.to}, ${what}`);
}

function partOf({ reason, data }: Note): string | null {
  switch (reason) {
    case 'txn':
      return `txn ${data.took}`;
    case 'compacted':
      return `compacted at ${data.revision}`;
    case 'leaseGranted':
      return `lease ${data.lease} for ${data.ttl} s`;
    case 'leaseEnded':
      return `lease ${data.lease} ${data.because}, ${count(data.keys, 'key')} deleted`;
    case 'alarm':
      return `alarm ${data.type} ${data.on === true ? 'on' : 'off'}`;
    default:
      return null;
  }
}

function fromBody(event: SimEvent): Described | null {
  const { kind, body, to } = event;
  if (kind === 'action') return null;
  if (kind === 'timer')
    return body.type === 'DEFRAGMENTED' ? say('log', 'write', `${short(to)} defragmented`) : null;
  const said = besideRaft(sentIn(event));
  if (said !== null) return arrived(event, said);
  return event.notes.some(({ reason }) => reason === 'dropped') ? null : describeStream(event);
}

/** What members ask each other about leases and connections; null = another message. */
function besideRaft(body: Body): Described | null {
  if (body.type === 'Dial')
    return quiet('net', (body as DialBody).identity === null ? 'who is a member' : 'connect');
  if (body.type === 'DialAnswer') {
    const { status, found } = body as DialAnswerBody;
    if (status !== 'OK') return say('net', 'error', status === 'Gone' ? 'you are removed' : status);
    return quiet('net', Object.keys(found?.membership.members ?? {}).join(' ') || 'connected');
  }
  if (body.type === 'LeaseAnswer') return quiet('net', 'about the lease');
  if (body.type !== 'LeaseForward') return null;
  const { kv } = body as LeaseForwardBody;
  return quiet('net', kv.op === 'leaseTTL' ? 'how long has the lease' : 'renew the lease');
}

/** The same on its way. */
export function flightBesideRaft(body: Body): FlightWords | null {
  const said = besideRaft(body);
  if (said === null) return null;
  const type = body.type.endsWith('Answer') ? 'Response' : 'Request';
  return { type, term: 0, label: said.label, reject: said.shape === 'error' };
}

function count(number: unknown, word: string): string {
  return `${Number(number)} ${word}${number === 1 ? '' : 's'}`;
}
