import type { DroppedBody } from '../../kernel/effects';
import type { Body, SimEvent } from '../../kernel/types';
import type { Described, FlightWords, Seen } from '../contract';
import { describeApi, flightOfApi } from '../kubeTalk';
import type { CloudReply } from './types';

export const cloudSeen: Seen = {
  kinds: ['provider', 'cloud'],
  describe: describeCloud,
  flight: (body) => flightOfCloud(body) ?? flightOfApi(body),
};

const TOLD: Readonly<
  Record<string, (facts: Readonly<Record<string, unknown>>, who: string) => string>
> = {
  elected: (_, who) => `${who} leads`,
  leaseLost: (_, who) => `${who} has lost its lease`,
  exited: ({ why }, who) => `${who}: ${why}`,
  nodeInitialized: ({ node }) => `${node} is initialized`,
  machineMissing: ({ node }) => `${node} does not exist in the cloud: it is deleted`,
  machineShutDown: ({ node }) => `${node} is shut down: it is tainted`,
  balancerEnsured: ({ service, ip }) => `${service} has ${ip}`,
  balancerDeleted: ({ service }) => `${service} has no load balancer any more`,
};

export function flightOfCloud(body: Body): FlightWords | null {
  if (!body.type.startsWith('Cloud')) return null;
  const { call, about, said, error } = body as Partial<CloudReply>;
  const label = `${call} ${about}`.trim() + (said ? `: ${said}` : '');
  return { type: body.type, term: 0, label, reject: Boolean(error) };
}

export function describeCloud(event: SimEvent): Described {
  const told = { lane: 'cloud', visible: true };
  for (const { reason, data, about } of event.notes) {
    const label = TOLD[reason]?.(data, about);
    if (label) return { ...told, shape: 'decision', label };
  }
  const { kind, body } = event;
  if (body.type === 'NO_REPLY')
    return { ...told, shape: 'error', label: 'the cloud does not answer' };
  const words = flightOfCloud(kind === 'dropped' ? (body as DroppedBody).message : body);
  if (words === null) return describeApi(event, 'cloud');
  const { type, label, reject } = words;
  if (kind === 'dropped') return { ...told, shape: 'error', label: `${label} was lost` };
  const shape = reject ? 'error' : type === 'CloudCall' ? 'request' : 'response';
  return { ...told, shape, label, visible: reject || !label.startsWith('List') };
}
