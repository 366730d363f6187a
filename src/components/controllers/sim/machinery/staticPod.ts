import type { Component, Occurrence } from '../../../../kernel/types';
import { versionOf } from '../../../../kube/release';
import { timestamp } from '../../../../kube/time';
import type { ContainerState } from '../../../../kube/types';
import { changed, type FlagChanges } from '../../../apiserver/commandLine';
import type { StaticPod } from '../../../kubelet/types';
import type { ControllersState } from '../../types';

/** The manager as the static pod that kubeadm makes of it: its file can be edited, and a kubelet may show it. */
export function asStaticPod(living: Component<ControllersState>): Component<ControllersState> {
  return {
    react(state, event) {
      const isEdited = event.body.type === 'FLAGS';
      const reaction = isEdited
        ? living.react(edited(state, event), { ...event, body: { type: 'EXIT' } })
        : living.react(state, event);
      if (state.node === '') return reaction;
      const [next, effects] = reaction;
      const hasEnded = next.status === 'stopped' && state.status !== 'stopped';
      if (!isEdited && !hasEnded && next.starts === state.starts) return reaction;
      return [
        next,
        [...effects, { kind: 'send', to: `kubelet/${state.node}`, body: podOf(next, event) }],
      ];
    },
  };
}

/** A changed manifest is a new pod to the kubelet, whatever has become of the old one. */
function edited(state: ControllersState, { body }: Occurrence): ControllersState {
  const { set } = body as typeof body & { readonly set: FlagChanges }; // of the verb `flags`
  return {
    ...state,
    line: changed(state.line, set),
    failure: null,
    status: 'running',
    formerStarts: state.starts,
  };
}

const NAME = 'kube-controller-manager';
const CONFIG = '/etc/kubernetes/controller-manager.conf';
const PKI = '/etc/kubernetes/pki';
/** What `kubeadm init` 1.34.3 writes beside the flags that have an effect here. */
const FILES = {
  'authentication-kubeconfig': CONFIG,
  'authorization-kubeconfig': CONFIG,
  'bind-address': '127.0.0.1',
  'client-ca-file': `${PKI}/ca.crt`,
  'cluster-name': 'kubernetes',
  'cluster-signing-cert-file': `${PKI}/ca.crt`,
  'cluster-signing-key-file': `${PKI}/ca.key`,
  kubeconfig: CONFIG,
  'requestheader-client-ca-file': `${PKI}/front-proxy-ca.crt`,
  'root-ca-file': `${PKI}/ca.crt`,
  'service-account-private-key-file': `${PKI}/sa.key`,
};

function podOf(state: ControllersState, event: Occurrence): StaticPod {
  const flags = Object.entries({ ...FILES, ...state.line }).sort(([a], [b]) => (a < b ? -1 : 1));
  const command = [NAME, ...flags.map(([name, value]) => `--${name}=${value}`)];
  const image = `registry.k8s.io/${NAME}:${versionOf(state.release)}`;
  const ready = state.status !== 'stopped';
  return {
    type: 'StaticPod',
    manifest: {
      metadata: {
        name: NAME,
        namespace: 'kube-system',
        labels: { component: NAME, tier: 'control-plane' },
      },
      spec: {
        containers: [{ name: NAME, image, command, resources: { requests: { cpu: '200m' } } }],
        hostNetwork: true,
        priorityClassName: 'system-node-critical',
      },
    },
    container: {
      name: NAME,
      image,
      imageID: '',
      ready,
      started: ready,
      restartCount: Math.max(0, state.starts - state.formerStarts - 1),
      state: containerOf(state, event),
      lastState: {},
    },
  };
}

function containerOf(
  { status, failure, epoch }: ControllersState,
  { at, body }: Occurrence,
): ContainerState {
  const now = timestamp(epoch, at);
  if (status !== 'stopped') return { running: { startedAt: now } };
  if (failure !== null) return { waiting: { reason: 'CrashLoopBackOff' } };
  if (body.type === 'FLAGS') return { waiting: { reason: 'ContainerCreating' } };
  return {
    terminated: { exitCode: body.type === 'STOP' ? 137 : 1, reason: 'Error', finishedAt: now },
  };
}
