import type { KubeObject, Pod, PriorityClass } from '../../../../kube/types';
import { objectsUnder } from '../cache';
import { REGISTRY, type ServerTurn } from '../etcd';
import {
  ALLOWED,
  type Attributes,
  cached,
  type Decision,
  forbid,
  type Plugin,
  withSpec,
} from './plugin';

const CLASSES = 'priorityclasses.scheduling.k8s.io';

/** A pod's class becomes a number (plugin/pkg/admission/priority). */
export const priority: Plugin<KubeObject> = {
  name: 'Priority',
  handles: ['CREATE pods', 'UPDATE pods', `CREATE ${CLASSES}`, `UPDATE ${CLASSES}`],
  mutate: (attributes) => {
    const { object, before } = attributes;
    if (object.kind !== 'Pod') return ALLOWED;
    return before === null
      ? resolved(attributes, object as Pod)
      : kept(object as Pod, before as Pod);
  },
  validate: (attributes) => {
    const { turn, object, before } = attributes;
    if (!(object as PriorityClass).globalDefault) return ALLOWED;
    const name = defaultPriority(turn)?.metadata.name;
    return name === undefined || name === before?.metadata.name
      ? ALLOWED
      : forbid(
          attributes,
          `PriorityClass ${name} is already marked as default. Only one default can exist`,
        );
  },
};

function resolved(attributes: Attributes, pod: Pod): Decision {
  const { priorityClassName: name = '', priority: given, preemptionPolicy: asked } = pod.spec;
  const found =
    name === ''
      ? defaultPriority(attributes.turn)
      : cached<PriorityClass>(attributes, `priorityclasses/${name}`);
  if (name !== '' && found === undefined)
    return forbid(attributes, `no PriorityClass with name ${name} was found`);
  const { value = 0, preemptionPolicy = 'PreemptLowerPriority' } = found ?? {};
  const byHand = (what: string, computed: number | string) =>
    forbid(
      attributes,
      `the ${what} must not be provided in pod spec; priority admission controller computed ${computed} from the given PriorityClass name`,
    );
  if (given !== undefined && given !== value)
    return byHand(`integer value of priority (${given})`, value);
  if (asked !== undefined && asked !== preemptionPolicy)
    return byHand(`string value of PreemptionPolicy (${asked})`, preemptionPolicy);
  const named = found && { priorityClassName: found.metadata.name };
  return { object: withSpec(pod, { ...named, priority: value, preemptionPolicy }) };
}

/** Who replaces a pod by its manifest need not repeat what was computed. */
function kept(pod: Pod, { spec: { priority, preemptionPolicy } }: Pod): Decision {
  const lost = {
    ...(pod.spec.priority === undefined && priority !== undefined && { priority }),
    ...(pod.spec.preemptionPolicy === undefined && preemptionPolicy && { preemptionPolicy }),
  };
  return Object.keys(lost).length === 0 ? ALLOWED : { object: withSpec(pod, lost) };
}

/** A race may leave two: then the lower counts. */
function defaultPriority(turn: ServerTurn): PriorityClass | undefined {
  const classes = objectsUnder(turn, `${REGISTRY}priorityclasses/`) as PriorityClass[];
  const marked = classes.filter(({ globalDefault }) => globalDefault);
  return marked.sort((a, b) => a.value - b.value)[0];
}
