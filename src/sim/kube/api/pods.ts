/** What several components read from a pod. */

import type { Container, KubeObject, Pod, PodSpec } from './types';

export const MIRROR_POD_ANNOTATION = 'kubernetes.io/config.mirror';

/** A mirror pod represents a static pod, which a kubelet runs from a file. */
export function isMirrorPod({ metadata }: Pick<KubeObject, 'metadata'>): boolean {
  return metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined;
}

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
