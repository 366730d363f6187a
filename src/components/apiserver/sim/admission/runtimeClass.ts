import { compareQuantities } from '../../../../kube/quantity';
import type { Pod, PodSpec } from '../../../../kube/types';
import type { RuntimeClass } from '../../kinds/runtimeClassKind';
import {
  ALLOWED,
  type Attributes,
  cached,
  type Decision,
  forbid,
  type Plugin,
  withSpec,
} from './plugin';
import { withTolerations } from './podTolerationRestriction';

/** A pod gets its runtime's overhead, and is kept to the nodes that have that runtime (plugin/pkg/admission/runtimeclass). */
export const runtimeClass: Plugin<Pod> = {
  name: 'RuntimeClass',
  handles: ['CREATE pods'],
  mutate: (attributes) =>
    judge(attributes, (found) => {
      if (found === undefined) return ALLOWED;
      const { spec } = attributes.object;
      const overhead = found.overhead?.podFixed;
      if (overhead && spec.overhead && differs(spec, found))
        return forbid(attributes, OTHER_OVERHEAD);
      const { nodeSelector, tolerations = [] } = found.scheduling ?? {};
      for (const [key, value] of Object.entries(nodeSelector ?? {})) {
        const own = spec.nodeSelector?.[key] ?? value;
        if (own !== value)
          return forbid(
            attributes,
            `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${own}`,
          );
      }
      const pod = withSpec(attributes.object, {
        ...(overhead && { overhead }),
        ...(nodeSelector && { nodeSelector: { ...spec.nodeSelector, ...nodeSelector } }),
      });
      return { object: found.scheduling ? withTolerations(pod, tolerations) : pod };
    }),
  validate: (attributes) =>
    judge(attributes, (found) =>
      differs(attributes.object.spec, found)
        ? forbid(attributes, found?.overhead ? OTHER_OVERHEAD : OWN_OVERHEAD)
        : ALLOWED,
    ),
};

const OTHER_OVERHEAD = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
const OWN_OVERHEAD =
  'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead';

function judge(attributes: Attributes<Pod>, by: (found?: RuntimeClass) => Decision): Decision {
  const name = attributes.object.spec.runtimeClassName;
  if (!name) return by();
  const found = cached<RuntimeClass>(attributes, `runtimeclasses/${name}`);
  return found ? by(found) : forbid(attributes, `pod rejected: RuntimeClass "${name}" not found`);
}

function differs({ overhead = {} }: PodSpec, found: RuntimeClass | undefined): boolean {
  const fixed = found?.overhead?.podFixed ?? {};
  return Object.keys({ ...overhead, ...fixed }).some(
    (name) => compareQuantities(overhead[name] ?? '-1', fixed[name] ?? '-1') !== 0,
  );
}
