import type { SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';
import { getShortName } from '../../kube/contract/explanation';
import type { RequestRecord } from '../host/serviceTypes';

export const proxyObserver: ComponentObserver = {
  kinds: ['kube-proxy', 'traffic', 'coredns'],
  describe,
  describeMessage: describeApiMessage,
};

/** Returns the request that was sent or ended in an event. */
export function findRequest({ notes }: SimEvent): RequestRecord | undefined {
  // The note's data is the record.
  return notes.find(({ reason }) => reason === 'requestSent' || reason === 'requestEnded')?.data as
    | RequestRecord
    | undefined;
}

/** Stepping skips the served requests of a steady load. */
function describe(event: SimEvent): EventDescription {
  const record = findRequest(event);
  if (record === undefined) return { ...describeApiEvent(event, 'nodes'), visible: false };
  const { source, client, node, service, address, destination, result } = record;
  const stops = [client || node, service || (destination?.pod ? '' : address), destination?.pod];
  const route = stops.flatMap((stop) => (stop ? getShortName(stop) : [])).join('→');
  if (result === null)
    return { lane: 'nodes', shape: 'request', label: route, visible: source !== 'load' };
  const isServed = result.outcome === 'served';
  return {
    lane: 'nodes',
    shape: isServed ? 'response' : 'error',
    label: `${route}: ${result.status || result.outcome}`,
    visible: !isServed || source !== 'load',
  };
}
