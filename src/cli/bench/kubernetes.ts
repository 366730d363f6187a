import { partsOf } from '../../components/list';
import { step } from '../../kernel/step';
import type { SimEvent } from '../../kernel/types';
import type { ApiWatch } from '../../kube/api';
import type { Deployment } from '../../kube/types';
import { boundsUpTo } from '../../player/bounds';
import { historyOf } from '../../player/history';
import { compile } from '../../scenario/compile';
import { readDocument } from '../../scenario/read';
import { cpuSeconds, type Figures, quantile, rounded } from './measure';
import { machineSpeed } from './raft';

const SECOND = 1_000_000;
/** By then 50 pods run, and nobody has anything left to do but to say that all is well. */
const SETTLED = 60;
const MEASURED = 120;
const [OLD, NEW] = ['nginx:1.29', 'nginx:1.30'];

/**
 * A whole cluster at rest, three members of etcd, 10 nodes and 50 pods, against workload W in the same run; and what an
 * event costs in one of 200 nodes against that. Then a large rollout.
 */
export async function benchCluster(): Promise<Figures> {
  const speed = await machineSpeed();
  const small = await median(10);
  const large = await median(200);
  const [raft = 0] = Object.values(speed).map(Number);
  return {
    ...speed,
    '10 nodes: model s per CPU s': rounded(MEASURED / small.seconds, 0),
    'of workload W': rounded(MEASURED / small.seconds / raft),
    '10 nodes: µs per event': rounded(small.perEvent),
    '200 nodes: µs per event': rounded(large.perEvent),
    '200 nodes against 10, per event': rounded(large.perEvent / small.perEvent),
    ...(await benchRollout(200, 2_000)),
  };
}

async function median(nodes: number) {
  const measured = [await once(nodes), await once(nodes), await once(nodes)];
  return {
    seconds: quantile(
      measured.map(({ seconds }) => seconds),
      0.5,
    ),
    perEvent: quantile(
      measured.map(({ seconds, events }) => (seconds * 1_000_000) / events),
      0.5,
    ),
  };
}

async function once(nodes: number) {
  const history = await historyOf(
    { scenario: atRest(nodes), seed: 42, actions: [] },
    boundsUpTo(2_000_000),
  );
  while (history.computedUntil < SETTLED * SECOND) history.extend(1_000);
  const before = history.length;
  const seconds = cpuSeconds(() => history.complete());
  return { seconds, events: history.length - before };
}

/** A Deployment comes up, and then gets another image. Without a history: nobody goes back here. */
export async function benchRollout(nodes: number, pods: number): Promise<Figures> {
  const isOut = (image: string) => (event: SimEvent) =>
    event.body.type === 'ApiWatch' &&
    (event.body as ApiWatch).events.some(({ type, object }) => {
      const { kind, metadata, spec, status } = object as Deployment;
      return (
        type === 'MODIFIED' &&
        kind === 'Deployment' &&
        spec.template.spec.containers[0]?.image === image &&
        status.observedGeneration === metadata.generation &&
        [status.replicas, status.updatedReplicas, status.availableReplicas].every((n) => n === pods)
      );
    });
  // A controller makes 20 pods in a second.
  const at = `${30 + Math.ceil(pods / 20)}s`;
  const timeline = [{ at, do: 'apply', objects: [web(pods, NEW)] }];
  const scenario = scenarioOf(nodes, pods, { until: '1h', timeline });
  const run = compile({ scenario, seed: 42, actions: [] }, await partsOf(scenario.cluster));
  let { world } = run;
  const until = (isOver: (event: SimEvent) => boolean) => {
    for (;;) {
      const next = step(run.system, world, scenario.until);
      if (next === null) throw new Error('the rollout does not end within an hour');
      [world] = next;
      if (isOver(next[1])) return;
    }
  };
  const rising = cpuSeconds(() => until(isOut(OLD)));
  until(({ kind }) => kind === 'action');
  const from = world;
  const seconds = cpuSeconds(() => until(isOut(NEW)));
  const events = world.step - from.step;
  return {
    rollout: `${nodes} nodes, ${pods} pods`,
    'boot and first pods: CPU s': rounded(rising),
    'rollout: model s': rounded((world.at - from.at) / SECOND, 0),
    'rollout: CPU s': rounded(seconds),
    'rollout: events': events,
    'rollout: µs per event': rounded((seconds * SECOND) / events),
  };
}

export function atRest(nodes: number) {
  return scenarioOf(nodes, 50, { until: `${SETTLED + MEASURED}s` });
}

function scenarioOf(nodes: number, pods: number, rest: object) {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'at-rest', title: 'A cluster at rest' },
    cluster: { nodes },
    objects: [web(pods, OLD)],
    ...rest,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings[0]));
  return read.scenario;
}

function web(replicas: number, image: string) {
  const labels = { app: 'web' };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [{ name: 'web', image }] } },
    },
  };
}
