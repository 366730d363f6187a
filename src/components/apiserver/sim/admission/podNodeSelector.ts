import type { Pod } from '../../../../kube/types';
import { forbidden, unknownError } from '../status';
import {
  ALLOWED,
  type Attributes,
  type Decision,
  namespaceOf,
  type Plugin,
  withSpec,
} from './plugin';

/** A namespace's annotation keeps its pods to some nodes (plugin/pkg/admission/podnodeselector). */
export const podNodeSelector: Plugin<Pod> = {
  name: 'PodNodeSelector',
  isOptional: true,
  handles: ['CREATE pods'],
  mutate,
  validate: (attributes) => {
    const { refused } = mutate(attributes);
    return refused === undefined ? ALLOWED : { refused };
  },
};

function mutate({ turn, flight, kind, name, object }: Attributes<Pod>): Decision {
  const written = namespaceOf(turn, flight)?.metadata.annotations?.[
    'scheduler.alpha.kubernetes.io/node-selector'
  ];
  if (!written) return ALLOWED;
  const pairs = written.split(',').map((pair) => pair.split('=').map((part) => part.trim()));
  const broken = pairs.find((pair) => pair.length !== 2);
  if (broken !== undefined)
    return { refused: unknownError(`invalid selector: [${broken.join(' ')}]`) };
  const { nodeSelector = {} } = object.spec;
  return pairs.some(([key = '', value]) => (nodeSelector[key] ?? value) !== value)
    ? {
        refused: forbidden(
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
