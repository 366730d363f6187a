import type { Deed } from '../../src/components/dispatch';
import type { KubeCluster } from './kubeCluster';

/** Random faults for a whole cluster. */

/** Two API servers: one may know less than the other. */
export const CLUSTER = {
  nodes: 2,
  apiserver: { replicas: 2 },
  controllers: { replicas: 2 },
};
export const NODES = ['node-a', 'node-b'];
const SERVERS = ['apiserver-1', 'apiserver-2'];
export const MACHINES = [
  ...SERVERS,
  'controller-manager-1',
  'controller-manager-2',
  'scheduler',
  'e1',
  'e2',
  'e3',
  ...NODES,
];

/** What can happen to a machine, and how it is over. */
export type Kind = 'crash' | 'freeze' | 'cut' | 'deaf' | 'slow';
export const FAULTS: Readonly<
  Record<Kind, (target: string) => readonly [begins: Deed, ends: Deed]>
> = {
  crash: (target: string) => [
    { do: 'crash', target, signal: 'KILL' },
    { do: 'restart', target },
  ],
  freeze: (target: string) => [
    { do: 'pause', target },
    { do: 'resume', target },
  ],
  cut: (target: string) => [{ do: 'isolate', target }, MEND(target)],
  /** It hears nothing of one API server, which hears it. */
  deaf: (target: string) => [
    { do: 'cut', from: serverOf(target), to: target, oneWay: true },
    MEND(target),
  ],
  /** Watches and caches lag behind. */
  slow: (target: string) => [link(target, 2_500_000), link(target, 1_000)],
};

export const MEND = (from: string) => ({ do: 'mend', from, to: null, oneWay: false });
const serverOf = (target: string) => SERVERS.find((server) => server !== target) as string;
const link = (target: string, value: number) => ({
  do: 'link',
  from: target.startsWith('e') ? 'apiserver-2' : serverOf(target),
  to: target,
  oneWay: false,
  latency: { kind: 'constant', value },
});

export interface Fault {
  readonly kind: Kind;
  readonly target: string;
  /** Events since the one before: most happen within a few milliseconds. */
  readonly after: number;
  /** Milliseconds. */
  readonly lasts: number;
}

/** Some of what watches have told in the last events comes once more, late and behind what is newer. */
function repeatWatches(cluster: KubeCluster, events: number): void {
  for (const { id, kind, to, body } of cluster.events.slice(-events - 1))
    if (kind === 'message' && body.type === 'ApiWatch' && id % 3 === 0) cluster.tell(to, body);
}

/** Runs a cluster through faults, with a look after each event. */
export function ordeal(cluster: KubeCluster, look: () => void) {
  let over: { readonly at: number; readonly deed: Deed }[] = [];
  const until = (holds: () => boolean, within: number) =>
    cluster.untilTrue(() => {
      look();
      for (const { at, deed } of over) if (at <= cluster.now) cluster.act(deed);
      over = over.filter(({ at }) => at > cluster.now);
      return holds();
    }, within);
  const suffer = (faults: readonly Fault[], meanwhile = () => {}) => {
    for (const { kind, target, after, lasts } of faults) {
      const next = cluster.events.length + after;
      until(() => cluster.events.length >= next, 100);
      repeatWatches(cluster, after);
      const [begins, ends] = FAULTS[kind](target);
      cluster.act(begins);
      meanwhile();
      over.push({ at: cluster.now + lasts / 1_000, deed: ends });
    }
    until(() => over.length === 0, 100);
  };
  return { until, suffer };
}
