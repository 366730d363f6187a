import { isSameJson } from '../../../../kernel/json';
import type { Pod, Status, Toleration } from '../../../../kube/types';
import { decodeAs } from '../decoding';
import { unknownError } from '../status';
import {
  ALLOWED,
  type Attributes,
  containersOf,
  type Decision,
  namespaceOf,
  type Plugin,
  withSpec,
} from './plugin';

const MEMORY_PRESSURE: Toleration = {
  key: 'node.kubernetes.io/memory-pressure',
  operator: 'Exists',
  effect: 'NoSchedule',
};

/** A namespace's annotations say what its pods tolerate, and what they may (plugin/pkg/admission/podtolerationrestriction). */
export const podTolerationRestriction: Plugin<Pod> = {
  name: 'PodTolerationRestriction',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: (attributes) => {
    const { object: pod, operation } = attributes;
    const usual = operation === 'CREATE' ? listed(attributes, 'defaultTolerations') : [];
    if ('refused' in usual) return usual;
    const asksForSome = [pod.spec, ...containersOf(pod.spec)].some(({ resources }) =>
      [resources?.requests, resources?.limits].some(
        ({ cpu = '0', memory = '0' } = {}) => cpu !== '0' || memory !== '0',
      ),
    );
    const more = asksForSome ? [...usual, MEMORY_PRESSURE] : usual;
    const object = more.length === 0 ? pod : withTolerations(pod, more);
    return { object, ...validate({ ...attributes, object }) };
  },
  validate,
};

function validate(attributes: Attributes<Pod>): Decision {
  const allowed = listed(attributes, 'tolerationsWhitelist');
  if ('refused' in allowed) return allowed;
  const { tolerations = [] } = attributes.object.spec;
  return allowed.length === 0 ||
    tolerations.every((one) => allowed.some((wide) => covers(wide, one)))
    ? ALLOWED
    : {
        refused: unknownError(
          'pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist',
        ),
      };
}

function listed(
  { turn, flight }: Attributes,
  name: string,
): readonly Toleration[] | { readonly refused: Status } {
  const key = `scheduler.alpha.kubernetes.io/${name}`;
  let tolerations: unknown;
  try {
    tolerations = JSON.parse(namespaceOf(turn, flight)?.metadata.annotations?.[key] || '[]');
  } catch {
    // Go names the character; each browser would do so in words of its own.
    return { refused: unknownError(`invalid JSON in ${key}`) };
  }
  const { value, error } = decodeAs('Pod', { spec: { tolerations } });
  return error === '' ? ((value as Pod).spec.tolerations ?? []) : { refused: unknownError(error) };
}

/** Without those that another one covers (pkg/util/tolerations, MergeTolerations). */
export function withTolerations(pod: Pod, more: readonly Toleration[]): Pod {
  const all = [...(pod.spec.tolerations ?? []), ...more];
  const tolerations = all.filter(
    (one, i) => !all.some((other, j) => covers(other, one) && (j < i || !covers(one, other))),
  );
  return tolerations.length === 0 ? pod : withSpec(pod, { tolerations });
}

function covers(wide: Toleration, one: Toleration): boolean {
  const isAny = wide.operator === 'Exists';
  const seconds = ({ tolerationSeconds = Number.POSITIVE_INFINITY }: Toleration) =>
    tolerationSeconds;
  return (
    isSameJson(wide, one) ||
    ((wide.key === one.key || (!wide.key && isAny)) &&
      (!wide.effect || wide.effect === one.effect) &&
      (wide.effect !== 'NoExecute' || seconds(one) <= seconds(wide)) &&
      (isAny || (one.operator === 'Equal' && one.value === wide.value)))
  );
}
