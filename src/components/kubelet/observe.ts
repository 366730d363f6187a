import type { Body, SimEvent } from '../../kernel/types';
import type { Described, FlightWords, Seen } from '../contract';
import { short } from '../explanation';
import { describeApi, flightOfApi } from '../kubeTalk';
import { cpuUse } from './sim/usage';
import {
  type KubeletState,
  type KubeletView,
  type NodePodView,
  type PodMessage,
  type PodWorker,
  type RuntimePod,
  ZONE,
} from './types';

/** What happens on nodes, in the words of the timeline: the kubelet's own Events, verbatim. */
export const kubeletSeen: Seen = { kinds: ['kubelet'], describe, flight };

function isOfPods(body: Body): body is PodMessage {
  return body.type === 'PodQuestion' || body.type === 'PodAnswer';
}

function wayOf({ type, pod, peer }: PodMessage): string {
  return (type === 'PodQuestion' ? [pod, peer] : [peer, pod]).map(short).join('→');
}

function flight(body: Body): FlightWords | null {
  if (!isOfPods(body)) return flightOfApi(body);
  return { type: body.type, term: 0, label: wayOf(body), reject: false };
}

function describe(event: SimEvent): Described {
  const { body, at } = event;
  if (isOfPods(body)) {
    const isAnswer = body.type === 'PodAnswer';
    const label = `${wayOf(body)}${isAnswer ? ` after ${(at - body.askedAt) / 1_000} ms` : ''}`;
    return { lane: 'nodes', shape: isAnswer ? 'response' : 'request', label, visible: isAnswer };
  }
  const said = event.notes.filter(({ reason }) => reason === 'reported').at(-1);
  if (said === undefined) return describeApi(event, 'nodes');
  const { type, message, object } = said.data as {
    readonly type: string;
    readonly message: string;
    readonly object: string;
  };
  return {
    lane: 'nodes',
    shape: type === 'Warning' ? 'error' : 'decision',
    label: `${short(event.to)} ${short(object)}: ${message}`,
    visible: true,
  };
}

const views = new WeakMap<KubeletState, { readonly at: number; readonly view: KubeletView }>();

/** `at` = the instant: containers end by themselves. */
export function viewKubelet(id: string, state: KubeletState, at: number): KubeletView {
  const known = views.get(state);
  if (known !== undefined && (known.at === at || !changes(state, known.at, at))) return known.view;
  const { spec, status, machine, workers } = state;
  const cpuOf = cpuUse(state, at);
  const view: KubeletView = {
    kind: 'kubelet',
    id,
    name: spec.name,
    status,
    isOff: machine.offSince !== null,
    zone: machine.boots === 0 ? '' : (spec.labels[ZONE] ?? ''),
    pods: [...machine.pods.values()].map((pod) => ({
      ...viewPod(
        pod,
        workers.get(pod.uid) ?? null,
        machine.offSince ?? at,
        machine.offSince !== null,
      ),
      cpu: cpuOf(pod),
      answer: pod.answer ?? null,
      ...((pod.fault || pod.containers.some(({ healthy, end }) => healthy && !end)) && {
        isAfflicted: true as const,
      }),
    })),
    images: [...machine.images.keys()],
    ...(state.loads && { loads: state.loads }),
    ...(machine.taken && {
      filled: Object.entries(machine.taken)
        .filter(([, bytes]) => bytes > 0)
        .map(([what]) => (what === 'memory' ? what : 'disk')),
    }),
  };
  views.set(state, { at, view });
  return view;
}

/** Whether a container ends between two instants. */
function changes({ machine }: KubeletState, from: number, to: number): boolean {
  const [first, last] = from < to ? [from, to] : [to, from];
  for (const { containers } of machine.pods.values())
    if (containers.some(({ end }) => end !== null && end.at > first && end.at <= last)) return true;
  return false;
}

function viewPod(
  { uid, namespace, name, sandbox, containers }: RuntimePod,
  worker: PodWorker | null,
  at: number,
  isOff: boolean,
): Omit<NodePodView, 'cpu' | 'answer'> {
  const newest = containers.filter((one, i) =>
    containers.slice(i + 1).every((later) => later.name !== one.name),
  );
  return {
    id: `pod/${namespace}/${name}`,
    uid,
    worker: worker === null ? null : (worker.chart.value as NodePodView['worker']),
    address: sandbox?.isReady === true ? sandbox.address : '',
    containers: newest.map(({ name, end, restarts }) => {
      const isRunning = !isOff && (end === null || end.at > at);
      return { name, isRunning, restarts, exitCode: isRunning ? null : (end?.exitCode ?? null) };
    }),
  };
}
