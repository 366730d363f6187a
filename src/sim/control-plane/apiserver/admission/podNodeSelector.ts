import type { Pod } from '../../../kube/api/types';
import { forbiddenStatus, internalErrorStatus } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  getRequestNamespace,
  withSpec,
} from './plugin';

/**
 * Restricts pods to the nodes that their namespace's annotation selects
 * (plugin/pkg/admission/podnodeselector).
 */
export const podNodeSelector: AdmissionPlugin<Pod> = {
  name: 'PodNodeSelector',
  isOptional: true,
  handles: ['CREATE pods'],
  mutate: mergeNodeSelector,
  validate: (attributes) => {
    const { refused } = mergeNodeSelector(attributes);
    return refused === undefined ? ALLOWED : { refused };
  },
};

function mergeNodeSelector({
  ctx,
  inFlight,
  kind,
  name,
  object,
}: AdmissionAttributes<Pod>): AdmissionDecision {
  const annotation = getRequestNamespace(ctx, inFlight)?.metadata.annotations?.[
    'scheduler.alpha.kubernetes.io/node-selector'
  ];
  if (!annotation) return ALLOWED;
  const pairs = annotation.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
  const invalidPair = pairs.find((pair) => pair.length !== 2);
  if (invalidPair !== undefined)
    return { refused: internalErrorStatus(`invalid selector: [${invalidPair.join(' ')}]`) };
  const { nodeSelector = {} } = object.spec;
  return pairs.some(([key = '', value]) => (nodeSelector[key] ?? value) !== value)
    ? {
        refused: forbiddenStatus(
          kind,
          name,
          'pod node label selector conflicts with its namespace node label selector',
        ),
      }
    : {
        object: withSpec(object, {
          nodeSelector: { ...Object.fromEntries(pairs), ...nodeSelector },
        }),
      };
}
