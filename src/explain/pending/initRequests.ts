import { requestsOf } from '../../components/scheduler/sim/podRequests';
import type { Container, Pod } from '../../kube/types';

/**
 * The init container that decides what the pod requests of a resource, with that request and what it would be
 * without init containers (millicores, bytes or pieces); null = none does. A sidecar counts as a container.
 */
export function decidingInit(pod: Pod, resource: string) {
  const all = pod.spec.initContainers ?? [];
  const withOnly = (kept?: Container) => {
    const initContainers = all.filter((one) => one === kept || one.restartPolicy === 'Always');
    return requestsOf({ ...pod, spec: { ...pod.spec, initContainers } }).requests[resource] ?? 0;
  };
  const [request, running] = [requestsOf(pod).requests[resource] ?? 0, withOnly()];
  const init = request > running ? all.find((one) => withOnly(one) === request) : undefined;
  return init ? { name: init.name, request, running } : null;
}
