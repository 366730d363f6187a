/** The words on a message, which are the same on the stage and in lessons. */

import type { FlightView } from '../../../sim/base/network/types';
import { shortenKey } from './entries';
import type { RingContext } from './ringContext';
import { isRoutineEntry } from './routineEntries';

/** '' for a routine message. A lesson's layers hide some words, and add others. */
export function getMessageLabel(context: RingContext, flight: FlightView): string {
  const { show, texts, fontSize, subjects } = context;
  const { type, label, term, reject } = flight;
  if (show.has('details') || subjects) return getUsualLabel(context, flight);
  if (show.has('voters') || (type.startsWith('PreVote') && !show.has('preVote'))) return '';
  if (type === 'ReadIndex') return type;
  // The terminal has the whole error.
  if (type === 'Response' && reject) return '';
  // A lesson picks its messages, so a write and its confirmation are never routine.
  if (type === 'App' && /^(?!commit=).*=/.test(label))
    return texts.messages.store(shortenKey(label, fontSize, 7 * fontSize));
  if (type === 'AppResp' && (show.has('logs') || show.has('entries')))
    return reject ? '' : texts.messages.stored;
  const isAboutTerm =
    type === 'App' ? show.has('terms') : type === 'AppResp' && show.has('ownTerms');
  return getUsualLabel(context, flight) || (isAboutTerm ? texts.figure.term(term) : '');
}

function getUsualLabel(context: RingContext, flight: FlightView): string {
  const {
    texts: { messages },
    fontSize,
  } = context;
  const { type, label, reject } = flight;
  switch (type) {
    case 'PreVote':
      return messages.preVote;
    case 'Vote':
      return messages.vote;
    case 'PreVoteResp':
      return reject ? messages.no : messages.wouldVote;
    case 'VoteResp':
      return reject ? messages.no : messages.yes;
    case 'App':
      return getAppendLabel(context, flight);
    case 'AppResp':
      return !reject && isNewsToLeader(context, flight) ? messages.stored : '';
    default:
      return /Heartbeat|Dial|.Resp/.test(type) ? '' : shortenKey(label, fontSize, 9 * fontSize);
  }
}

function getAppendLabel(context: RingContext, { from, to, label }: FlightView): string {
  const { members, texts, fontSize, subjects } = context;
  const sender = members.find(({ id }) => id === from);
  const receiver = members.find(({ id }) => id === to);
  if (receiver?.status === 'running' && `etcd/${receiver.lead}` !== from)
    return texts.messages.leads;
  if (receiver?.status === 'stopped' || label === '') return '';
  const index = /^(?:commit=|empty )(\d+)$/.exec(label)?.[1];
  if (index !== undefined && isRoutineEntry(context, sender, Number(index))) return '';
  if (label.startsWith('commit=')) return texts.messages.committed;
  // Kubernetes writes in transactions all the time, which is routine while a touch is played.
  if (label.startsWith('txn ')) return subjects ? '' : texts.messages.store('txn');
  if (label.startsWith('empty ')) return texts.messages.store(label.slice('empty '.length));
  return texts.messages.store(shortenKey(label, fontSize, 7 * fontSize));
}

/** A follower also acknowledges an append that brought it no entry. */
function isNewsToLeader(context: RingContext, { from, to }: FlightView): boolean {
  const { members } = context;
  const [sender, leader] = [from, to].map((end) => members.find(({ id }) => id === end));
  const known = leader?.progress.find(({ name }) => name === sender?.name);
  const stored = sender?.durable ?? 0;
  return known !== undefined && known.match < stored && !isRoutineEntry(context, sender, stored);
}
