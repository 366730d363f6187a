import type { ComponentModule, RunContext } from '../cluster/contract';
import { assert } from '../kernel/assert';
import type { LaneView } from './laneView';
import { viewLanes, viewNode } from './measure/lane';
import { getLaneOutcome } from './measure/laneOutcome';
import { findRegions } from './measure/pacelc';
import { viewSentRequests, viewWitnesses } from './measure/witnesses';
import {
  createLabComponents,
  createLabEntities,
  createUserClients,
  getEntityActors,
} from './runtime/lanes';
import { TransitionLog } from './runtime/transitionLog';
import { CHECK_INTERVAL_MICROS, hasWorkload, type LabSpec } from './types';

/** After the user's last request, the picture returns to the workload. */
const SENT_SHOWN_MICROS = 10_000_000;

/** Component module of the consistency lab: several stores side by side on the same hosts. */
export const consistencyLab: ComponentModule = {
  kinds: ['lab'],
  createResolver: (cluster) => createLabComponents(getLabSpec({ cluster })),
  bootstrap: (cluster, seed) => [
    ...createLabEntities(getLabSpec({ cluster }), seed).map(([id, state]) => ({
      id,
      state,
      autoStart: true,
    })),
    ...createUserClients(getLabSpec({ cluster })),
  ],
  // Each store has a node, a sentinel and clients on `n1`. The roaming client `r1` has no fixed
  // host.
  getHost(id) {
    const name = id.slice(id.lastIndexOf('/') + 1);
    return name.startsWith('r') ? null : `n${name.slice(1)}`;
  },
  getHosts: (_world, cluster) => {
    const { nodes } = getLabSpec({ cluster });
    return { names: nodes, voters: nodes };
  },
  *view(context) {
    for (const lane of getLaneViews(context)) yield [lane.id, lane];
  },
  outcome: (context) => ({
    lab: Object.fromEntries(getLaneViews(context).map((lane) => [lane.name, getLaneOutcome(lane)])),
  }),
  actors: ({ world, at, runContext }, entity) =>
    getEntityActors(world, getLabSpec(runContext), entity, at),
  transitions: () => new TransitionLog(),
  sampleInterval: CHECK_INTERVAL_MICROS,
};

/** Returns the lanes at an instant, in scenario order. */
function getLaneViews({
  world,
  at,
  runContext,
}: Parameters<ComponentModule['view']>[0]): readonly LaneView[] {
  const lab = getLabSpec(runContext);
  const regions = findRegions(world.network, lab.nodes);
  return viewLanes(world, lab, at, runContext.cuts).map((lane) => {
    const sent = viewSentRequests(world, lab, lane, at, runContext.cuts);
    const last = sent.at(-1);
    const showsSent = !hasWorkload(lab) || at - (last?.heard?.sentAt ?? at) < SENT_SHOWN_MICROS;
    const key = (showsSent ? last?.key : undefined) ?? lab.workload.keys[0] ?? 'x';
    const nodes = lane.nodes.map(({ name, side }) =>
      viewNode(world, lab, lane, name, side, at, key),
    );
    return {
      ...lane,
      key,
      nodes,
      sent,
      showsSent,
      regions,
      clocks: lab.clocks,
      witnesses: viewWitnesses(world, lab, lane),
    };
  });
}

function getLabSpec({ cluster }: Pick<RunContext, 'cluster'>): LabSpec {
  assert(cluster.lab !== null, 'only runs with a laboratory have this part');
  return cluster.lab;
}
