/** Creates a pod's sandbox, which holds the network that its containers share. */

import { SECOND } from '../../base/kernel/time';
import type { Micros } from '../../base/kernel/types';
import { formatIpv4 } from '../../base/network/addresses';
import type { Pod } from '../../kube/api/types';
import { withSandbox } from '../host/containerd';
import { type KubeletContext, recordKubeletEvent, setHostState } from '../host/kubeletContext';
import { getPodCidr, NETWORK_NOT_READY_MESSAGE } from './nodeStatus';
import { createPodContents } from './podVolumes';
import { findSandboxError, getSandboxId } from './refusals/sandboxErrors';

/** Returns whether the pod now has a sandbox. */
export function finishSandboxCreation(ctx: KubeletContext, pod: Pod): boolean {
  const range = ctx.state.os && pod.spec.hostNetwork ? null : getPodCidr(ctx.state);
  if (range === null && !pod.spec.hostNetwork) return false;
  const podError = findSandboxError(ctx, pod);
  if (podError !== null) {
    const message = `Failed to create pod sandbox: ${podError}`;
    recordKubeletEvent(ctx, pod, 'Warning', 'FailedCreatePodSandBox', message);
    return false;
  }
  const pluginError = range !== null && ctx.state.os?.pluginError;
  // containerd sets up the network before it starts the sandbox's process.
  const runtimeError = !pluginError && ctx.state.os?.runtimeError;
  if (runtimeError) {
    const message = `Failed to create pod sandbox: rpc error: code = Unknown desc = ${runtimeError}`;
    recordKubeletEvent(ctx, pod, 'Warning', 'FailedCreatePodSandBox', message);
    return false;
  }
  const host = pluginError
    ? null
    : withSandbox(ctx.state.machine, pod, range ?? ctx.state.address, ctx.now);
  if (host !== null) {
    setHostState(ctx, host);
    createPodContents(ctx, pod);
  } else if (range !== null) {
    const id = getSandboxId(pod);
    const error =
      pluginError ||
      `plugin type="ptp" failed (add): failed to allocate for range 0: no IP addresses available in range set: ${formatIpv4(range.first + 1)}-${formatIpv4(range.first + range.size - 2)}`;
    const message = `Failed to create pod sandbox: rpc error: code = Unknown desc = failed to setup network for sandbox "${id}": ${error}`;
    recordKubeletEvent(ctx, pod, 'Warning', 'FailedCreatePodSandBox', message);
  }
  return host !== null;
}

/**
 * Returns the time of the next attempt, or null if the network is ready (pod_workers.go,
 * backOffOnTransientErrorPeriod).
 */
export function waitForNetwork(ctx: KubeletContext, pod: Pod): Micros | null {
  if (pod.spec.hostNetwork || getPodCidr(ctx.state) !== null) return null;
  recordKubeletEvent(
    ctx,
    pod,
    'Warning',
    'NetworkNotReady',
    `network is not ready: ${NETWORK_NOT_READY_MESSAGE}`,
  );
  return ctx.now + SECOND;
}
