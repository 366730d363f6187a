/** The server asks its own host's components for their health (pkg/registry/core/componentstatus). */

import type { ProcessState } from '../../../kube/api/processLifecycle';
import type { Hosting } from '../../../kube/component-base/hosting';
import { parseComponentId } from '../../../kube/config/topology';
import { type ComponentStatus, componentStatusKind as kind } from '../kinds/componentStatusKind';
import type { InFlightRequest, StageResult } from '../types';
import type { ApiServerContext } from './etcdClient';
import { ETCD_CHECK_ERROR } from './health';
import { METHOD_NOT_ALLOWED_STATUS, NOT_SERVED_STATUS, notFoundStatus, rejectWith } from './status';
import { updateRequest } from './updates';
import { getObjectFilter } from './watchers';

/** On a managed cluster, any replica counts as the host's. */
function checkPort({ entities, self }: ApiServerContext, entityKind: string, port: number): string {
  const isListening = [...(entities ?? [])].some(([id, { state }]) => {
    if (
      !id.startsWith(`${entityKind}/`) ||
      parseComponentId(id)?.node !== parseComponentId(self)?.node
    )
      return false;
    const { status, hosting } = state as ProcessState & { readonly hosting?: Hosting };
    const listener = hosting?.listener ?? { address: '127.0.0.1', port };
    return status === 'running' && listener.port === port && /^(127|0)\./.test(listener.address);
  });
  const address = `127.0.0.1:${port}`;
  return isListening
    ? ''
    : `Get "https://${address}/healthz": dial tcp ${address}: connect: connection refused`;
}

export function serveComponentStatuses(
  ctx: ApiServerContext,
  inFlight: InFlightRequest,
): StageResult {
  const { info } = inFlight;
  if (info.verb !== 'get' && info.verb !== 'list') return rejectWith(METHOD_NOT_ALLOWED_STATUS);
  if (info.namespace !== '' || info.subresource !== '') return rejectWith(NOT_SERVED_STATUS);
  const items = Object.entries({
    scheduler: checkPort(ctx, 'scheduler', 10_259),
    'controller-manager': checkPort(ctx, 'controllers', 10_257),
    'etcd-0': ctx.environment.canReadEtcd(ctx.state, ctx.entities) ? '' : ETCD_CHECK_ERROR,
  }).map(
    ([name, error]): ComponentStatus => ({
      apiVersion: 'v1',
      kind: kind.kind,
      metadata: { name, uid: '' } as ComponentStatus['metadata'], // it is never stored
      conditions: [{ type: 'Healthy', status: error ? 'False' : 'True', message: error || 'ok' }],
    }),
  );
  const body =
    info.verb === 'get'
      ? items.find(({ metadata }) => metadata.name === info.name)
      : {
          apiVersion: 'v1',
          kind: `${kind.kind}List`,
          metadata: {},
          items: items.filter(getObjectFilter(kind, info)),
        };
  if (body === undefined) return rejectWith(notFoundStatus(kind, info.name));
  const warnings = [...inFlight.warnings, 'v1 ComponentStatus is deprecated in v1.19+'];
  return {
    event: 'ANSWERED',
    reply: { code: 200, body },
    flight: updateRequest(inFlight, { kind, warnings }),
  };
}
