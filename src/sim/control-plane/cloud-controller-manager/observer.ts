/** Describes cloud events and messages for the timeline. */

import type { DroppedBody } from '../../base/kernel/effects';
import type { Body, SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type {
  ComponentObserver,
  EventDescription,
  MessageDescription,
} from '../../kube/contract/contract';
import type { CloudReply } from './types';

export const cloudObserver: ComponentObserver = {
  kinds: ['provider', 'cloud'],
  describe: describeCloudEvent,
  describeMessage: (body) => describeCloudMessage(body) ?? describeApiMessage(body),
};

const NOTE_LABELS: Readonly<
  Record<string, (facts: Readonly<Record<string, unknown>>, entityName: string) => string>
> = {
  elected: (_, entityName) => `${entityName} leads`,
  leaseLost: (_, entityName) => `${entityName} has lost its lease`,
  exited: ({ why }, entityName) => `${entityName}: ${why}`,
  nodeInitialized: ({ node }) => `${node} is initialized`,
  machineMissing: ({ node }) => `${node} does not exist in the cloud: it is deleted`,
  machineShutDown: ({ node }) => `${node} is shut down: it is tainted`,
  balancerEnsured: ({ service, ip }) => `${service} has ${ip}`,
  balancerDeleted: ({ service }) => `${service} has no load balancer any more`,
};

export function describeCloudMessage(body: Body): MessageDescription | null {
  if (!body.type.startsWith('Cloud')) return null;
  const { call = '', about: subject = '', said: result = '', error } = body as Partial<CloudReply>;
  const label = `${call} ${subject}`.trim() + (result ? `: ${result}` : '');
  const cloudCall = { call, subject, result };
  return { type: body.type, term: 0, label, cloudCall, reject: Boolean(error) };
}

function describeCloudEvent(event: SimEvent): EventDescription {
  const base = { lane: 'cloud', visible: true };
  for (const { reason, data, about } of event.notes) {
    const label = NOTE_LABELS[reason]?.(data, about);
    if (label) return { ...base, shape: 'decision', label };
  }
  const { kind, body } = event;
  if (body.type === 'NO_REPLY')
    return { ...base, shape: 'error', label: 'the cloud does not answer' };
  const message = describeCloudMessage(kind === 'dropped' ? (body as DroppedBody).message : body);
  if (message === null) return describeApiEvent(event, 'cloud');
  const { type, label, reject } = message;
  if (kind === 'dropped') return { ...base, shape: 'error', label: `${label} was lost` };
  const shape = reject ? 'error' : type === 'CloudCall' ? 'request' : 'response';
  return { ...base, shape, label, visible: reject || !label.startsWith('List') };
}
