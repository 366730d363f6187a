/** What several components read from a pod. */

import type { Container, Pod, PodSpec } from './types';

export function isPodTerminal({ status }: Pod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed';
}

/** In the order in which they start. */
export function listContainers({ spec }: { readonly spec: PodSpec }): readonly Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers];
}

export function isSidecar({ restartPolicy }: Container): boolean {
  return restartPolicy === 'Always';
}

export function findContainer({ spec }: Pod, name: string): Container | undefined {
  return [...spec.containers, ...(spec.initContainers ?? [])].find((c) => c.name === name);
}
