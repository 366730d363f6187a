import type { Micros } from '../../kernel/types';
import { sinceStart } from '../../kube/time';
import type { Answers, Moment } from '../contract';
import { disksAt } from '../storage/diskScenery';
import { controllerOf } from './sim/machinery/caches';
import { consequences } from './views/consequences';
import { workloadCourse } from './views/course';
import { jobsAt } from './views/jobScenery';
import { lanesAt, managersAt, queueAt } from './views/laneViews';
import { type Chain, chainOf, makesPods } from './views/ownerChain';
import { namespaceAt, servicesAt } from './views/serviceViews';
import { vigilAt } from './views/vigil';
import { runAt, whyShort, workloadTurns } from './views/workloads';

/** The chain of the first owner that has none above it, and what only a run knows of it. */
export interface OwnersView extends Chain {
  readonly kind: 'owners';
  readonly createdAt: Micros;
  /** When the last owner's controller will look at it again; null = when something changes. */
  readonly retryAt: Micros | null;
}

export const answers = {
  kinds: ['controllers'],
  questions: {
    lanes: (moment, _ask: object) => lanesAt(moment),
    /** "Why 0/3?"; null = that is no workload, or it is not there. */
    whyShort,
    /** A workload's pods over time; null = the cluster has none. */
    workloadCourse,
    workloadTurns,
    consequences,
    vigil: (moment, ask: { readonly node: string }) => vigilAt(moment, ask.node),
    services: servicesAt,
    namespace: namespaceAt,
  },
  scenery(moment, { figure }) {
    const view = SCENERY[figure]?.(moment) ?? null;
    return view === null ? [] : [[figure, view] as const];
  },
} satisfies Answers;

/** By the names of the figures. */
const SCENERY: Readonly<Record<string, (moment: Moment) => object | null>> = {
  jobs: jobsAt,
  owners: ownersAt,
  disks: disksAt,
  queue: queueAt,
  heartbeats: vigilAt,
  namespace: (moment) => namespaceAt(moment, { id: '' }),
  managers: (moment) => managersAt(moment, ownersAt(moment)),
};

function ownersAt(moment: Moment): OwnersView | null {
  const run = runAt(moment);
  const root = run.objects.find((one) => makesPods(one) && controllerOf(one) === null);
  if (root === undefined) return null;
  const chain = chainOf(run, root);
  const { retryAt } = run.workOn(run.get(chain.owners.at(-1)?.id ?? '') ?? root);
  const createdAt = sinceStart(run.epoch, root.metadata.creationTimestamp);
  return { ...chain, kind: 'owners', createdAt, retryAt };
}
