/** Explains where a request went and how it ended. */

import type { ConnectionFailure } from '../../kube/component-base/connection';
import type { QueryHandlers } from '../../kube/contract/contract';
import { createExplanation, type Explanation, getShortName } from '../../kube/contract/explanation';
import type { RequestReason } from '../host/serviceTypes';
import { findRequest } from './observer';

export type RequestSentence = `request/${RequestReason | 'open'}`;

/** The hosts that a sentence about the failure names. */
function describeFailure(failure: ConnectionFailure | undefined): Record<string, string> {
  if (failure?.reason === 'cut') return { from: failure.from, to: failure.to };
  return failure?.reason === 'notForwarding' ? { machine: failure.machine } : {};
}

export const queryHandlers = {
  kinds: ['kube-proxy', 'traffic', 'coredns'],
  queries: {},
  explainEvent(_history, event): Explanation<RequestSentence, never> | null {
    const record = findRequest(event);
    if (record === undefined) return null;
    const { node, service, address, destination, result } = record;
    const code: RequestSentence = `request/${result?.reason ?? 'open'}`;
    return createExplanation(code, {
      node,
      address,
      service: getShortName(service),
      target: destination ? getShortName(destination.pod) || destination.ip : '',
      targetNode: destination?.node ?? '',
      port: destination?.port ?? Number(address.split(':').at(-1)),
      status: result?.status ?? 0,
      ...describeFailure(result?.failure),
      ...(result?.failedCall && { called: result.failedCall.host }),
    });
  },
} satisfies QueryHandlers;
