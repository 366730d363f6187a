import { getNodeAllocatable, getPodRequests } from '../../../kube/api/helpers/podRequests';
import { hasChange } from '../../../kube/api/release';
import type { Node, Pod } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, forbid, getCachedByKey } from './plugin';

/** Rejects a resize that could never fit the pod's node (plugin/pkg/admission/podresize). */
export const podResizeValidator: AdmissionPlugin<Pod> = {
  name: 'PodResizeValidator',
  handles: ['UPDATE pods/resize'],
  validate: (attributes) => {
    const { ctx, object, before } = attributes;
    const isChanged = object.metadata.generation !== before?.metadata.generation;
    if (!isChanged || !hasChange(ctx.state.release, 'resizeAdmission')) return ALLOWED;
    const node = getCachedByKey<Node>(attributes, `minions/${object.spec.nodeName ?? ''}`);
    if (!node) return ALLOWED;
    const { requests } = getPodRequests({ ...object, status: {} });
    const allocatable = getNodeAllocatable(node);
    const shortages = ['cpu', 'memory']
      .filter((name) => (requests[name] ?? 0) > (allocatable[name] ?? 0))
      .map(
        (name) => `${name}, requested: ${requests[name]}, allocatable: ${allocatable[name] ?? 0}`,
      );
    return shortages.length === 0
      ? ALLOWED
      : forbid(
          attributes,
          `node didn't have enough allocatable resources: ${shortages.join('; ')}`,
        );
  },
};
