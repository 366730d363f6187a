import type { KubeObject, Pod, PriorityClass } from '../../../kube/api/types';
import { listConfiguration } from '../server/configuration';
import { type ApiServerContext, REGISTRY_PREFIX } from '../server/etcdClient';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
  forbid,
  getCachedByKey,
  withSpec,
} from './plugin';

const PRIORITY_CLASS_RESOURCE = 'priorityclasses.scheduling.k8s.io';

/** Resolves a pod's priority class to its numeric priority (plugin/pkg/admission/priority). */
export const priorityPlugin: AdmissionPlugin<KubeObject> = {
  name: 'Priority',
  handles: [
    'CREATE pods',
    'UPDATE pods',
    `CREATE ${PRIORITY_CLASS_RESOURCE}`,
    `UPDATE ${PRIORITY_CLASS_RESOURCE}`,
  ],
  mutate: (attributes) => {
    const { object, before } = attributes;
    if (object.kind !== 'Pod') return ALLOWED;
    return before === null
      ? resolvePriority(attributes, object as Pod)
      : preservePriority(object as Pod, before as Pod);
  },
  validate: (attributes) => {
    const { ctx, object, before } = attributes;
    if (!(object as PriorityClass).globalDefault) return ALLOWED;
    const name = findDefaultClass(ctx)?.metadata.name;
    return name === undefined || name === before?.metadata.name
      ? ALLOWED
      : forbid(
          attributes,
          `PriorityClass ${name} is already marked as default. Only one default can exist`,
        );
  },
};

function resolvePriority(attributes: AdmissionAttributes, pod: Pod): AdmissionDecision {
  const {
    priorityClassName: name = '',
    priority: specPriority,
    preemptionPolicy: specPolicy,
  } = pod.spec;
  const priorityClass =
    name === ''
      ? findDefaultClass(attributes.ctx)
      : getCachedByKey<PriorityClass>(attributes, `priorityclasses/${name}`);
  if (name !== '' && priorityClass === undefined)
    return forbid(attributes, `no PriorityClass with name ${name} was found`);
  const { value = 0, preemptionPolicy = 'PreemptLowerPriority' } = priorityClass ?? {};
  const rejectExplicitValue = (fieldDescription: string, computed: number | string) =>
    forbid(
      attributes,
      `the ${fieldDescription} must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`,
    );
  if (specPriority !== undefined && specPriority !== value)
    return rejectExplicitValue(`integer value of priority (${specPriority})`, value);
  if (specPolicy !== undefined && specPolicy !== preemptionPolicy)
    return rejectExplicitValue(
      `string value of PreemptionPolicy (${specPolicy})`,
      preemptionPolicy,
    );
  const className = priorityClass && { priorityClassName: priorityClass.metadata.name };
  return { object: withSpec(pod, { ...className, priority: value, preemptionPolicy }) };
}

/** An update that replaces a pod with its manifest need not repeat the computed fields. */
function preservePriority(
  pod: Pod,
  { spec: { priority, preemptionPolicy } }: Pod,
): AdmissionDecision {
  const missingFields = {
    ...(pod.spec.priority === undefined && priority !== undefined && { priority }),
    ...(pod.spec.preemptionPolicy === undefined && preemptionPolicy && { preemptionPolicy }),
  };
  return Object.keys(missingFields).length === 0
    ? ALLOWED
    : { object: withSpec(pod, missingFields) };
}

/** A race can leave two defaults, in which case the lower value wins. */
function findDefaultClass(ctx: ApiServerContext): PriorityClass | undefined {
  const classes = listConfiguration(
    ctx.state.cache,
    `${REGISTRY_PREFIX}priorityclasses/`,
  ) as readonly PriorityClass[];
  const defaults = classes.filter(({ globalDefault }) => globalDefault);
  return defaults.sort((a, b) => a.value - b.value)[0];
}
