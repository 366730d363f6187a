/** The calls between pods that the scenario assumes, and which of them fail. */

import { getCalledService } from '../../../sim/kube/config/workloadCalls';
import type { TrafficView } from '../../../sim/nodes/host/serviceTypes';
import type { MapCall, MapService } from '../mapModel';

const getName = (key: string): string => key.slice(key.indexOf('/') + 1);

export function buildCalls(traffic: TrafficView, services: readonly MapService[]): MapCall[] {
  const failed = listFailedCalls(traffic);
  const byId = new Map(services.map((service) => [service.id, service]));
  return Object.entries(traffic.calls ?? {}).flatMap(([from, calls]) =>
    calls.map(({ host, port, isOptional }): MapCall => {
      const key = getCalledService(host, from);
      const service = byId.get(`service/${key}`);
      const lacksEndpoints = key !== '' && !service?.endpointCount;
      return {
        id: `call/${from} ${host}:${port}`,
        from: getName(from),
        to: getName(key) || host,
        service: service?.id ?? '',
        isOptional,
        isFailing: lacksEndpoints || failed.includes(`${from} ${host}`),
      };
    }),
  );
}

/** Follows the latest failed request of each Service whose users are not all served. */
function listFailedCalls({ statuses, services }: TrafficView): string[] {
  const failed: string[] = [];
  for (const [key, { verdict }] of Object.entries(statuses)) {
    if (verdict === 'allServed') continue;
    let call = services[key]?.users?.lastFailure?.result?.failedCall;
    for (; call !== undefined; call = call.failedCall) failed.push(`${call.workload} ${call.host}`);
  }
  return failed;
}
