import type { ContainerStatus, Node, Pod } from '../../kube/types';
import { isTrue, storedObjects } from '../apiserver/objects';
import type { Answers, Moment } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { type Explanation, explanation, type Reason as ReasonOf } from '../explanation';
import { lastNoted } from '../noted';
import type { KubeletState, PodWorker } from './types';

/** Why a pod that has its node is not ready. */
type Sentence =
  | 'podUntended'
  | 'podOnNoNode'
  | 'podOnBareNode'
  | 'podUnheard'
  | 'podSandbox'
  | 'podPulls'
  | 'podStarts'
  | 'podNotReady'
  | 'podBehindGate'
  | 'podDoubted'
  | 'podUntold';
type ReasonCode = 'saidLast' | 'containerWaits' | 'containerEnded' | 'probeFails' | 'probeAwaited';
type Why = Explanation<Sentence, ReasonCode>;
type Reason = ReasonOf<ReasonCode>;

export const answers = {
  kinds: ['kubelet'],
  questions: {},
  /** `ready/pod/default/web`; null = it is ready, has no node yet, or ends. */
  explain(moment, selection) {
    const key = /^ready\/pod\/([^/]+\/[^/]+)$/.exec(selection)?.[1];
    return key === undefined ? null : explainReadiness(moment, key);
  },
} satisfies Answers;

function explainReadiness(moment: Moment, key: string): Why | null {
  const { world } = moment;
  const stored = storedObjects(newestStore(membersIn(world)));
  const pod = stored.find(
    (one): one is Pod =>
      one.kind === 'Pod' && `${one.metadata.namespace}/${one.metadata.name}` === key,
  );
  const node = pod?.spec.nodeName ?? '';
  if (pod === undefined || node === '' || pod.metadata.deletionTimestamp !== undefined) return null;
  if (isTrue(pod.status?.conditions, 'Ready')) return null;
  const values = { pod: pod.metadata.name, node };
  const slot = world.entities.get(`kubelet/${node}`);
  const kubelet = slot?.state as KubeletState | undefined; // only they are founded so
  if (kubelet === undefined) {
    const isThere = stored.some(({ kind, metadata }) => kind === 'Node' && metadata.name === node);
    return explanation(isThere ? 'podOnBareNode' : 'podOnNoNode', values);
  }
  if (kubelet.status !== 'running') return explanation('podUntended', values);
  const worker = kubelet.workers.get(pod.metadata.uid);
  if (worker === undefined) return explanation('podUnheard', values);
  const host = stored.find(({ kind, metadata }) => kind === 'Node' && metadata.name === node);
  if (
    isTrue(worker.status.conditions, 'Ready') &&
    !isTrue((host as Node | undefined)?.status.conditions, 'Ready')
  )
    return explanation('podDoubted', values);
  const told = saidLast(moment, node, pod.metadata.name);
  const container = worker.round?.container ?? '';
  const image = pod.spec.containers.find(({ name }) => name === container)?.image ?? container;
  const [sentence, because] = stateOf(worker, image, container);
  const found = sentence === 'podNotReady' ? unready(worker) : [];
  return explanation(sentence, values, because, [...found, ...told]);
}

/** What its worker does now, and with what. */
function stateOf(
  { chart, status }: PodWorker,
  image: string,
  container: string,
): readonly [Sentence, string] {
  switch (chart.value) {
    case 'creatingSandbox':
      return ['podSandbox', ''];
    case 'pulling':
      return ['podPulls', image];
    case 'starting':
      return ['podStarts', container];
    default:
      if (isTrue(status.conditions, 'Ready')) return ['podUntold', ''];
      return [
        isTrue(status.conditions, 'ContainersReady') ? 'podBehindGate' : 'podNotReady',
        status.conditions?.find(({ type }) => type === 'Ready')?.message ?? '',
      ];
  }
}

/** What keeps each container that is not ready from it. */
function unready({ status, probes }: PodWorker): Reason[] {
  return (status.containerStatuses ?? [])
    .filter(({ ready }) => !ready)
    .map((one) => {
      const { name: member, state } = one;
      if (state.waiting !== undefined) {
        const { reason = '', message = '' } = state.waiting;
        return reasonOf('containerWaits', { member, reason, message });
      }
      if (state.terminated !== undefined) {
        const { exitCode, reason = '' } = state.terminated;
        return reasonOf('containerEnded', { member, exitCode, reason });
      }
      return ofProbe(one, probes);
    });
}

/** It runs, so only what it is asked can keep it from being ready. */
function ofProbe({ name: member }: ContainerStatus, probes: PodWorker['probes']): Reason {
  const own = probes.filter(
    ({ container, result }) => container === member && result !== 'success',
  );
  const probe = own.find(({ last }) => last === 'failure') ?? own[0];
  const type = probe?.type ?? '';
  return probe?.last === 'failure'
    ? reasonOf('probeFails', { member, type, count: probe.run })
    : reasonOf('probeAwaited', { member, type });
}

function reasonOf(code: ReasonCode, values: Reason['values']): Reason {
  return { code, values, holds: false, event: null, at: null };
}

/** What the kubelet said of a pod last, in its own words. */
function saidLast({ history, step }: Moment, node: string, pod: string): Reason[] {
  const isAbout = (object: unknown) => object === `pod/${pod}`;
  const id = lastNoted(history, step, 'reported', node, ({ data }) => isAbout(data.object));
  const event = id === null ? undefined : history.event(id);
  const note = event?.notes.findLast(
    ({ reason, data }) => reason === 'reported' && isAbout(data.object),
  );
  if (event === undefined || note === undefined) return [];
  const values = { member: node, message: String(note.data.message) };
  return [{ code: 'saidLast', values, holds: true, event: event.id, at: event.at }];
}
