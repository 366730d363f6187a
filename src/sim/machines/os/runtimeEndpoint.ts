/**
 * Simulates the connection from the kubelet, kubeadm or crictl to the container runtime's socket.
 */

import { isRuntimeDown } from '../../nodes/host/kubeletContext';
import type { KubeletState } from '../../nodes/host/kubeletTypes';

export const CONTAINERD_SOCKET = '/run/containerd/containerd.sock';

/**
 * Returns cri-client's error for connecting to `endpoint`, or null on success. The socket may be
 * named under `/var/run`, which is a link to `/run`.
 */
export function checkRuntimeEndpoint(state: KubeletState, endpoint: string): string | null {
  const socket = endpoint.replace('unix://', '');
  const isContainerd = socket.replace(/^\/var/, '') === CONTAINERD_SOCKET;
  if (isContainerd && !isRuntimeDown(state)) return null;
  // If containerd is running although `isRuntimeDown` is true, its CRI plugin must be disabled.
  const isListening =
    isContainerd &&
    state.os?.daemons.some(({ program, hasEnded }) => program === 'containerd' && !hasEnded);
  const status = isListening
    ? 'Unimplemented desc = unknown service runtime.v1.RuntimeService'
    : `Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${socket}: connect: no such file or directory"`;
  return `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = ${status}`;
}
