import { getPodRequests } from '../../sim/kube/api/helpers/podRequests';
import type { Container, Pod } from '../../sim/kube/api/types';

/**
 * Returns the init container that determines the pod's request for a resource, with that request
 * and the request without init containers (millicores, bytes or units), or null if there is none. A
 * sidecar counts as a regular container.
 */
export function findDominantInitContainer(pod: Pod, resource: string) {
  const allInitContainers = pod.spec.initContainers ?? [];
  const getRequestWithOnly = (included?: Container) => {
    const initContainers = allInitContainers.filter(
      (container) => container === included || container.restartPolicy === 'Always',
    );
    return (
      getPodRequests({ ...pod, spec: { ...pod.spec, initContainers } }).requests[resource] ?? 0
    );
  };
  const [request, running] = [getPodRequests(pod).requests[resource] ?? 0, getRequestWithOnly()];
  const init =
    request > running
      ? allInitContainers.find((container) => getRequestWithOnly(container) === request)
      : undefined;
  return init ? { name: init.name, request, running } : null;
}
