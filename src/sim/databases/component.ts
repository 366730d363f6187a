import { assert } from '../base/kernel/assert';
import type { ConsistencySpec } from '../kube/config/consistencySpec';
import type { ComponentModule, RunContext } from '../kube/contract/contract';
import type { LaneView } from './laneView';
import { viewLanes, viewNode } from './measure/lane';
import { getLaneOutcome } from './measure/laneOutcome';
import { findRegions, findSites } from './measure/pacelc';
import { viewSentRequests, viewWitnesses } from './measure/witnesses';
import {
  createConsistencyComponents,
  createConsistencyEntities,
  createUserClients,
  getEntityActors,
} from './runtime/lanes';
import { TransitionLog } from './runtime/transitionLog';
import { CHECK_INTERVAL_MICROS, hasWorkload, isMeasuredKey } from './settings';

/** After the user's last request, the picture returns to the workload. */
const SENT_SHOWN_MICROS = 10_000_000;

/** Component module of the consistency cluster: several stores side by side on the same hosts. */
export const consistencyCluster: ComponentModule = {
  kinds: ['lab'],
  createResolver: (cluster) => createConsistencyComponents(getConsistencySpec({ cluster })),
  bootstrap: (cluster, seed) => [
    ...createConsistencyEntities(getConsistencySpec({ cluster }), seed).map(([id, state]) => ({
      id,
      state,
      autoStart: true,
    })),
    ...createUserClients(getConsistencySpec({ cluster })),
  ],
  // Each store has a node, a sentinel and clients on `n1`. The roaming client `r1` has no fixed
  // host.
  getHost(id) {
    const name = id.slice(id.lastIndexOf('/') + 1);
    return name.startsWith('r') ? null : `n${name.slice(1)}`;
  },
  getHosts: (_world, cluster) => {
    const { nodes } = getConsistencySpec({ cluster });
    return { names: nodes, voters: nodes };
  },
  *view(context) {
    for (const lane of getLaneViews(context)) yield [lane.id, lane];
  },
  outcome: (context) => ({
    lab: Object.fromEntries(getLaneViews(context).map((lane) => [lane.name, getLaneOutcome(lane)])),
  }),
  actors: ({ world, at, runContext }, entity) =>
    getEntityActors(world, getConsistencySpec(runContext), entity, at),
  transitions: () => new TransitionLog(),
  sampleInterval: CHECK_INTERVAL_MICROS,
};

/** Returns the lanes at an instant, in scenario order. */
function getLaneViews({
  world,
  at,
  runContext,
}: Parameters<ComponentModule['view']>[0]): readonly LaneView[] {
  const consistency = getConsistencySpec(runContext);
  const regions = findRegions(world.network, consistency.nodes);
  const sites = findSites(consistency, regions);
  return viewLanes(world, consistency, at, runContext.cuts).map((lane) => {
    const sent = viewSentRequests(world, consistency, lane, at, runContext.cuts);
    const last = sent.at(-1);
    const showsSent =
      !hasWorkload(consistency) || at - (last?.heard?.sentAt ?? at) < SENT_SHOWN_MICROS;
    const key = (showsSent ? last?.key : undefined) ?? consistency.workload.keys[0] ?? 'x';
    const nodes = lane.nodes.map(({ name, side }) =>
      viewNode(world, consistency, lane, name, side, at, key),
    );
    return {
      ...lane,
      key,
      nodes,
      sent,
      showsSent,
      regions,
      sites,
      userKey: findUserKey(consistency, last?.key ?? key),
      clocks: consistency.clocks,
      witnesses: viewWitnesses(world, consistency, lane),
    };
  });
}

function findUserKey(consistency: ConsistencySpec, preferred: string): string {
  return [preferred, 'y', 'z'].find((key) => !isMeasuredKey(consistency, key)) ?? 'mine';
}

function getConsistencySpec({ cluster }: Pick<RunContext, 'cluster'>): ConsistencySpec {
  assert(cluster.lab !== null, 'only runs with a laboratory have this part');
  return cluster.lab;
}
