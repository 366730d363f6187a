import { boardOf } from '../../src/components/scheduler/board';
import { matrixOf, ZONE } from '../../src/components/scheduler/matrixView';
import { packingOf, profilesOf, topologyOf } from '../../src/components/scheduler/nodeViews';
import { scheduler as part } from '../../src/components/scheduler/part';
import { reviewOf } from '../../src/components/scheduler/review';
import {
  NO_NODES,
  placePod,
  putNode,
  snapshotOf,
} from '../../src/components/scheduler/sim/nodeCache';
import { profileFor } from '../../src/components/scheduler/sim/profile';
import { addPod } from '../../src/components/scheduler/sim/schedulingQueue';
import type { NodeCache, SchedulerState } from '../../src/components/scheduler/types';
import { drawInteger } from '../../src/kernel/draw';
import type { Node, Pod } from '../../src/kube/types';
import { handedOver } from '../../src/player/wire';
import { readDocument } from '../../src/scenario/read';

/** 5,000 nodes with 30,000 pods; the board's questions are answered by the functions that answer them in a run. */

const NODES = 5_000;
const PODS = 30_000;

const STAMPS = { uid: '', resourceVersion: '1', creationTimestamp: '2025-01-01T00:00:00Z' };

const read = readDocument({
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'board', title: 'Board' },
  cluster: { nodes: 0 },
});
if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
const founded = part.found(read.scenario.cluster, 1, [])[0]?.state as SchedulerState; // it founds no others

let draws = 0;
function draw(max: number): number {
  draws += 1;
  return drawInteger(1, 'board', draws, { min: 0, max });
}

function nodeOf(name: string, i: number): Node {
  const labels = { [ZONE]: `zone-${i % 5}`, rack: `r${i % 100}`, 'kubernetes.io/hostname': name };
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { ...STAMPS, name, labels },
    spec: { taints: i % 7 === 0 ? [{ key: 'gpu', effect: 'NoSchedule' }] : [] },
    status: { allocatable: { cpu: '8', memory: '32Gi', pods: '110' } },
  };
}

function podOf(name: string, cpu: number, spec: Partial<Pod['spec']>): Pod {
  const resources = { requests: { cpu: `${cpu}m`, memory: `${1 + draw(4)}Gi` } };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...STAMPS, name, namespace: 'default', labels: { app: `app-${draw(9)}` } },
    status: {},
    spec: { containers: [{ name: 'app', image: 'app', resources }], ...spec },
  };
}

/** Each pod asks for something else than before. */
function replaced(cache: NodeCache, pool: string, from: number, count: number): NodeCache {
  let next = cache;
  for (let i = from; i < from + count; i += 1) {
    const nodeName = `${pool}-${(i * 37) % NODES}`;
    next = placePod(
      next,
      podOf(`${pool}-7b9f6c5d4-${i % PODS}`, 100 * (1 + draw(12)), { nodeName }),
      nodeName,
    );
  }
  return next;
}

function clusterOf(pool: string, cpu: number) {
  const nodes = Array.from({ length: NODES }, (_, i) => nodeOf(`${pool}-${i}`, i));
  const labelSelector = { matchLabels: { app: 'app-0' } };
  const pod = podOf(`${pool}-waits`, cpu, {
    topologySpreadConstraints: [
      { topologyKey: ZONE, maxSkew: 30, whenUnsatisfiable: 'DoNotSchedule', labelSelector },
    ],
  });
  const queue = addPod(founded.queue, pod, { ...founded, now: 0, event: 0 });
  const cache = replaced(nodes.reduce(putNode, NO_NODES), pool, 0, PODS);
  return { pool, pod, cache, scheduler: { ...founded, queue } };
}

// They have no node and no pod in common. In the first the pod fits nowhere: its message counts every node twice.
let [shown, other] = [clusterOf('blue', 7_900), clusterOf('green', 1_500)];
let event = 0;

const present = () => ({ ...shown, snapshot: snapshotOf(shown.cache, 0), home: '' });

const ANSWERS: Readonly<Record<string, (ask: never) => unknown>> = {
  change(share: number) {
    event += 1;
    if (share === 1) [shown, other] = [other, shown];
    else shown.cache = replaced(shown.cache, shown.pool, event * share * PODS, share * PODS);
  },
  schedulingBoard(ask) {
    const pods = [shown.pod, ...[...shown.cache.placed.values()].map(({ pod }) => pod)];
    // The worst case: the pod is tried again after each change.
    return {
      ...boardOf(pods, [shown.scheduler], () => -1, ask),
      attempts: [{ event, at: event * 100_000 }],
    };
  },
  schedulingMatrix() {
    const { scheduler, pod, snapshot } = present();
    return {
      ...matrixOf(reviewOf(profileFor(scheduler, pod), pod, snapshot)),
      was: null,
      isTried: true,
    };
  },
  schedulingPacking: () => packingOf(present()),
  schedulingTopology: (ask) => topologyOf(present(), ask),
  schedulingProfiles: () => profilesOf(present(), [], []),
};

addEventListener('message', ({ data }: MessageEvent<{ name: string; ask: never }>) => {
  const answer = ANSWERS[data.name]?.(data.ask);
  postMessage(answer, { transfer: handedOver(answer) });
});
