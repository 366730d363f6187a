import type { Component, CurrentEvent } from '../../base/kernel/types';
import { formatReleaseVersion } from '../api/release';
import { formatTimestamp } from '../api/time';
import type { ContainerState } from '../api/types';
import { applyFlagChanges, type FlagChanges } from '../config/commandLine';
import type { StaticPod } from '../contract/podMessages';
import type { ControllersState } from './types';

/**
 * Wraps the manager as the static pod that kubeadm creates: its manifest can be edited, and a
 * kubelet may mirror it.
 */
export function asStaticPod(process: Component<ControllersState>): Component<ControllersState> {
  return {
    react(state, event) {
      const isEdited = event.body.type === 'FLAGS';
      const reaction = isEdited
        ? process.react(restartWithFlags(state, event), { ...event, body: { type: 'EXIT' } })
        : process.react(state, event);
      if (state.node === '') return reaction;
      const [next, effects] = reaction;
      const hasEnded = next.status === 'stopped' && state.status !== 'stopped';
      if (!isEdited && !hasEnded && next.starts === state.starts) return reaction;
      return [
        next,
        [
          ...effects,
          { kind: 'send', to: `kubelet/${state.node}`, body: buildStaticPod(next, event) },
        ],
      ];
    },
  };
}

/** The kubelet treats a changed manifest as a new pod, regardless of the old pod's state. */
function restartWithFlags(state: ControllersState, { body }: CurrentEvent): ControllersState {
  const { set } = body as typeof body & { readonly set: FlagChanges }; // from the `flags` action
  return {
    ...state,
    line: applyFlagChanges(state.line, set),
    ...(state.hosting && {
      hosting: { ...state.hosting, flagChanges: { ...state.hosting.flagChanges, ...set } },
    }),
    failure: null,
    status: 'running',
    startsOfEarlierPods: state.starts,
  };
}

const COMPONENT_NAME = 'kube-controller-manager';
const KUBECONFIG_PATH = '/etc/kubernetes/controller-manager.conf';
const PKI_DIR = '/etc/kubernetes/pki';
/** Flags that `kubeadm init` 1.34.3 writes but that have no effect in the simulation. */
const INERT_KUBEADM_FLAGS = {
  'authentication-kubeconfig': KUBECONFIG_PATH,
  'authorization-kubeconfig': KUBECONFIG_PATH,
  'bind-address': '127.0.0.1',
  'client-ca-file': `${PKI_DIR}/ca.crt`,
  'cluster-name': 'kubernetes',
  'cluster-signing-cert-file': `${PKI_DIR}/ca.crt`,
  'cluster-signing-key-file': `${PKI_DIR}/ca.key`,
  kubeconfig: KUBECONFIG_PATH,
  'requestheader-client-ca-file': `${PKI_DIR}/front-proxy-ca.crt`,
  'root-ca-file': `${PKI_DIR}/ca.crt`,
  'service-account-private-key-file': `${PKI_DIR}/sa.key`,
};

function buildStaticPod(state: ControllersState, event: CurrentEvent): StaticPod {
  const flags = Object.entries({ ...INERT_KUBEADM_FLAGS, ...state.line }).sort(([a], [b]) =>
    a < b ? -1 : 1,
  );
  const command = [COMPONENT_NAME, ...flags.map(([name, value]) => `--${name}=${value}`)];
  const image = `registry.k8s.io/${COMPONENT_NAME}:${formatReleaseVersion(state.release)}`;
  const ready = state.status !== 'stopped';
  return {
    type: 'StaticPod',
    manifest: {
      metadata: {
        name: COMPONENT_NAME,
        namespace: 'kube-system',
        labels: { component: COMPONENT_NAME, tier: 'control-plane' },
      },
      spec: {
        containers: [
          { name: COMPONENT_NAME, image, command, resources: { requests: { cpu: '200m' } } },
        ],
        hostNetwork: true,
        priorityClassName: 'system-node-critical',
      },
    },
    container: {
      name: COMPONENT_NAME,
      image,
      imageID: '',
      ready,
      started: ready,
      restartCount: Math.max(0, state.starts - state.startsOfEarlierPods - 1),
      state: getContainerState(state, event),
      lastState: {},
    },
  };
}

function getContainerState(
  { status, failure, epoch }: ControllersState,
  { at, body }: CurrentEvent,
): ContainerState {
  const now = formatTimestamp(epoch, at);
  if (status !== 'stopped') return { running: { startedAt: now } };
  if (failure !== null) return { waiting: { reason: 'CrashLoopBackOff' } };
  if (body.type === 'FLAGS') return { waiting: { reason: 'ContainerCreating' } };
  return {
    terminated: { exitCode: body.type === 'STOP' ? 137 : 1, reason: 'Error', finishedAt: now },
  };
}
