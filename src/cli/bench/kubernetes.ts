import { boundsUpTo } from '../../player/bounds';
import { historyOf } from '../../player/history';
import { readDocument } from '../../scenario/read';
import { cpuSeconds, type Figures, quantile, rounded } from './measure';
import { machineSpeed } from './raft';

const SECOND = 1_000_000;
/** By then 50 pods run, and nobody has anything left to do but to say that all is well. */
const SETTLED = 60;
const MEASURED = 120;

/**
 * A whole cluster at rest, three members of etcd, 10 nodes and 50 pods, against workload W in the same run; and what an
 * event costs in one of 200 nodes against that.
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

export function atRest(nodes: number) {
  const labels = { app: 'web' };
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'at-rest', title: 'A cluster at rest' },
    until: `${SETTLED + MEASURED}s`,
    cluster: { nodes },
    objects: [
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name: 'web' },
        spec: {
          replicas: 50,
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: { containers: [{ name: 'web', image: 'nginx:1.29' }] },
          },
        },
      },
    ],
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings[0]));
  return read.scenario;
}
