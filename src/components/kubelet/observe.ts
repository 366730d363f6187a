import type { Body, SimEvent } from '../../kernel/types';
import type { Described, FlightWords, Seen } from '../contract';
import { short } from '../explanation';
import { describeApi, flightOfApi } from '../kubeTalk';
import type { PodMessage } from './types';

/** What happens on nodes, in the words of the timeline: the kubelet's own Events, verbatim. */
export const kubeletSeen: Seen = { kinds: ['kubelet', 'fleet'], describe, flight };

function isOfPods(body: Body): body is PodMessage {
  return body.type === 'PodQuestion' || body.type === 'PodAnswer';
}

function wayOf({ type, pod, peer }: PodMessage): string {
  return (type === 'PodQuestion' ? [pod, peer] : [peer, pod]).map(short).join('→');
}

function flight(body: Body): FlightWords | null {
  if (!isOfPods(body)) return flightOfApi(body);
  return { type: body.type, term: 0, label: wayOf(body), reject: false };
}

function describe(event: SimEvent): Described {
  const { body, at } = event;
  if (isOfPods(body)) {
    const isAnswer = body.type === 'PodAnswer';
    const label = `${wayOf(body)}${isAnswer ? ` after ${(at - body.askedAt) / 1_000} ms` : ''}`;
    return { lane: 'nodes', shape: isAnswer ? 'response' : 'request', label, visible: isAnswer };
  }
  const said = event.notes.filter(({ reason }) => reason === 'reported').at(-1);
  if (said === undefined) return describeApi(event, 'nodes');
  const { type, message, object } = said.data as {
    readonly type: string;
    readonly message: string;
    readonly object: string;
  };
  return {
    lane: 'nodes',
    shape: type === 'Warning' ? 'error' : 'decision',
    label: `${short(event.to)} ${short(object)}: ${message}`,
    visible: true,
  };
}
