import { isSameJson } from '../../../base/kernel/json';
import type { Pod, Status, Toleration } from '../../../kube/api/types';
import { decodeAs } from '../server/decoding';
import { internalErrorStatus } from '../server/status';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  getAllContainers,
  getRequestNamespace,
  withSpec,
} from './plugin';

const MEMORY_PRESSURE_TOLERATION: Toleration = {
  key: 'node.kubernetes.io/memory-pressure',
  operator: 'Exists',
  effect: 'NoSchedule',
};

/**
 * Applies a namespace's default tolerations and enforces its whitelist, both from annotations
 * (plugin/pkg/admission/podtolerationrestriction).
 */
export const podTolerationRestriction: AdmissionPlugin<Pod> = {
  name: 'PodTolerationRestriction',
  isOptional: true,
  handles: ['CREATE pods', 'UPDATE pods'],
  mutate: (attributes) => {
    const { object: pod, operation } = attributes;
    const defaults =
      operation === 'CREATE' ? readNamespaceTolerations(attributes, 'defaultTolerations') : [];
    if ('refused' in defaults) return defaults;
    const hasRequestsOrLimits = [pod.spec, ...getAllContainers(pod.spec)].some(({ resources }) =>
      [resources?.requests, resources?.limits].some(
        ({ cpu = '0', memory = '0' } = {}) => cpu !== '0' || memory !== '0',
      ),
    );
    const additions = hasRequestsOrLimits ? [...defaults, MEMORY_PRESSURE_TOLERATION] : defaults;
    const object = additions.length === 0 ? pod : mergeTolerations(pod, additions);
    return { object, ...validate({ ...attributes, object }) };
  },
  validate,
};

function validate(attributes: AdmissionAttributes<Pod>): AdmissionDecision {
  const allowed = readNamespaceTolerations(attributes, 'tolerationsWhitelist');
  if ('refused' in allowed) return allowed;
  const { tolerations = [] } = attributes.object.spec;
  return allowed.length === 0 ||
    tolerations.every((toleration) => allowed.some((broader) => isSuperset(broader, toleration)))
    ? ALLOWED
    : {
        refused: internalErrorStatus(
          'pod tolerations (possibly merged with namespace default tolerations) conflict with its namespace whitelist',
        ),
      };
}

function readNamespaceTolerations(
  { ctx, inFlight }: AdmissionAttributes,
  name: string,
): readonly Toleration[] | { readonly refused: Status } {
  const key = `scheduler.alpha.kubernetes.io/${name}`;
  let tolerations: unknown;
  try {
    tolerations = JSON.parse(
      getRequestNamespace(ctx, inFlight)?.metadata.annotations?.[key] || '[]',
    );
  } catch {
    // Go names the offending character, but each browser would word that differently.
    return { refused: internalErrorStatus(`invalid JSON in ${key}`) };
  }
  const { value, error } = decodeAs('Pod', { spec: { tolerations } });
  return error === ''
    ? ((value as Pod).spec.tolerations ?? [])
    : { refused: internalErrorStatus(error) };
}

/**
 * Adds tolerations and drops those that another one covers (pkg/util/tolerations,
 * MergeTolerations).
 */
export function mergeTolerations(pod: Pod, additions: readonly Toleration[]): Pod {
  const combined = [...(pod.spec.tolerations ?? []), ...additions];
  const tolerations = combined.filter(
    (toleration, i) =>
      !combined.some(
        (other, j) => isSuperset(other, toleration) && (j < i || !isSuperset(toleration, other)),
      ),
  );
  return tolerations.length === 0 ? pod : withSpec(pod, { tolerations });
}

function isSuperset(broader: Toleration, toleration: Toleration): boolean {
  const isAny = broader.operator === 'Exists';
  const getSeconds = ({ tolerationSeconds = Number.POSITIVE_INFINITY }: Toleration) =>
    tolerationSeconds;
  return (
    isSameJson(broader, toleration) ||
    ((broader.key === toleration.key || (!broader.key && isAny)) &&
      (!broader.effect || broader.effect === toleration.effect) &&
      (broader.effect !== 'NoExecute' || getSeconds(toleration) <= getSeconds(broader)) &&
      (isAny || (toleration.operator === 'Equal' && toleration.value === broader.value)))
  );
}
