import type { Body, SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type {
  ComponentObserver,
  EventDescription,
  MessageDescription,
} from '../../kube/contract/contract';
import { getShortName } from '../../kube/contract/explanation';
import type { PeerCall } from '../../kube/contract/podMessages';
import { MACHINE_NOTES } from '../host/machineNotes';

/** Describes node events for the timeline, using the kubelet's own Events verbatim. */
export const kubeletObserver: ComponentObserver = {
  kinds: ['kubelet', 'fleet'],
  describe,
  describeMessage: describeInFlightMessage,
};

export const machineObserver: ComponentObserver = { kinds: ['machine'], describe };

function isPeerCall(body: Body): body is Body & PeerCall {
  return (body.type === 'PodRequest' || body.type === 'PodResponse') && 'peer' in body;
}

function formatRoute({ type, pod, peer }: Body & PeerCall): string {
  return (type === 'PodRequest' ? [pod, peer] : [peer, pod]).map(getShortName).join('→');
}

function describeInFlightMessage(body: Body): MessageDescription | null {
  if (!isPeerCall(body)) return describeApiMessage(body);
  return { type: body.type, term: 0, label: formatRoute(body), reject: false };
}

function describeMachineEvent({ notes }: SimEvent): EventDescription | null {
  const note = notes.findLast(({ reason }) => MACHINE_NOTES.some((known) => known === reason));
  if (note === undefined) return null;
  const { node, container, unit, state, file, change, paths, isOn, error, exitCode } = note.data;
  const subject = container ?? unit ?? file ?? paths ?? 'power';
  const verb = note.reason.replace(/^[a-z]+/, '').toLowerCase();
  const result = isOn === undefined ? (change ?? state ?? verb) : isOn ? 'on' : 'off';
  const shape = error || exitCode ? 'error' : 'decision';
  return { lane: 'nodes', shape, label: `${node} ${subject}: ${result}`, visible: true };
}

function describe(event: SimEvent): EventDescription {
  const { body, at } = event;
  if (isPeerCall(body)) {
    const isResponse = body.type === 'PodResponse';
    const label = `${formatRoute(body)}${isResponse ? ` after ${(at - body.askedAt) / 1_000} ms` : ''}`;
    return {
      lane: 'nodes',
      shape: isResponse ? 'response' : 'request',
      label,
      visible: isResponse,
    };
  }
  const lastReport = event.notes.filter(({ reason }) => reason === 'reported').at(-1);
  if (lastReport === undefined)
    return describeMachineEvent(event) ?? describeApiEvent(event, 'nodes');
  const { type, message, object } = lastReport.data as {
    readonly type: string;
    readonly message: string;
    readonly object: string;
  };
  return {
    lane: 'nodes',
    shape: type === 'Warning' ? 'error' : 'decision',
    label: `${getShortName(event.to)} ${getShortName(object)}: ${message}`,
    visible: true,
  };
}
