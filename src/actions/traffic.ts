/** The steady load of requests on a Service. */

import * as v from 'valibot';
import type { ListedObjectView } from '../sim/cluster/inspection/apiserver/objectViews';
import { integer, name } from '../sim/kube/config/valueSchemas';
import { type LoadBody, TRAFFIC_ID, type TrafficView } from '../sim/nodes/host/serviceTypes';
import { type AvailableAction, defineAction } from './definition';

export const DEFAULT_RATE = 5;
const NAME_HELP = 'write a name of lowercase letters, digits and hyphens, such as web';
const objectName = v.pipe(v.string(NAME_HELP), v.regex(/^[a-z0-9-]{1,63}$/, NAME_HELP));
const PATH_HELP = 'write a path such as /healthz';

type LoadPhrase = Pick<LoadBody, 'service' | 'rate'> & { readonly weight?: number | undefined };

const phrases = {
  en: ({ service, rate, weight = 1 }: LoadPhrase) =>
    rate === 0
      ? `stop the requests to ${service}`
      : `send requests to ${service} (${rate * weight}/s)`,
  past: ({ service, rate, weight = 1 }: LoadPhrase) =>
    rate === 0
      ? `stopped the requests to ${service}`
      : `sent requests to ${service} (${rate * weight}/s)`,
  ko: ({ service, rate, weight = 1 }: LoadPhrase) =>
    rate === 0 ? `${service} 요청 멈추기` : `${service}에 요청 보내기 (초당 ${rate * weight}개)`,
};

export const trafficAction = defineAction('traffic', {
  requires: 'kubernetes',
  description: 'Sends a steady load of HTTP requests to a Service.',
  example: { service: 'web', rate: 5 },
  fields: {
    service: objectName,
    namespace: v.optional(objectName, 'default'),
    rate: v.optional(integer(0, 20), DEFAULT_RATE),
    weight: v.optional(integer(1, 1_000_000)),
    port: v.optional(integer(1, 65_535)),
    path: v.optional(v.pipe(v.string(PATH_HELP), v.regex(/^\/\S{0,200}$/, PATH_HELP)), '/'),
    from: v.optional(name),
  },
  validate: ({ from }, _consistency, kube) =>
    from === undefined || kube === null || kube.kubelets.some((node) => node.name === from)
      ? null
      : {
          field: 'from',
          message: `${from} is not a node`,
          fix: 'use a name from cluster.nodes',
        },
  dispatch: ({ service, namespace, rate, weight = 1, port = 0, path, from = '' }) => {
    const key = `${namespace}/${service}`;
    const body: LoadBody = {
      type: 'SET_TRAFFIC',
      service: key,
      rate,
      ...(weight > 1 && { weight }),
      port,
      path,
      from,
    };
    return [{ to: TRAFFIC_ID, body }];
  },
  phrases,
  getAvailable: ({ entities }) => {
    const loads = entities.find((item): item is TrafficView => item.kind === 'traffic')?.loads;
    return entities
      .filter((item): item is ListedObjectView => item.kind === 'listed')
      .filter(({ type, gist }) => type === 'Service' && gist !== 'ExternalName')
      .map((view) =>
        getTrafficAction(view, loads?.[`${view.namespace}/${view.name}`] !== undefined),
      );
  },
});

function getTrafficAction(
  { id, name: service, namespace }: ListedObjectView,
  isRunning: boolean,
): AvailableAction {
  const action = {
    do: 'traffic',
    service,
    namespace,
    rate: isRunning ? 0 : DEFAULT_RATE,
    path: '/',
  };
  const phrase = phrases.en(action);
  const tooltip = { en: `S${phrase.slice(1)}`, ko: phrases.ko(action) };
  const label = isRunning
    ? { en: 'Stop requests', ko: '요청 멈추기' }
    : { en: 'Send requests', ko: '요청 보내기' };
  const [button, replaces] = isRunning ? ['stopTraffic', 'traffic'] : ['traffic', 'stopTraffic'];
  return {
    id: `${button}/${id}`,
    paletteLabel: tooltip,
    keywords: 'traffic load service',
    action,
    toolbarButton: { name: button, entity: id, label, tooltip, disabledReason: null, replaces },
  };
}
