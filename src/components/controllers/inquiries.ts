import type { Micros } from '../../kernel/types';
import { sinceStart } from '../../kube/time';
import { storedObjects } from '../apiserver/objects';
import type { Answers, Moment } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { short } from '../explanation';
import { jobsAt } from './jobScenery';
import { lanesAt, managersAt, queueAt } from './laneViews';
import { type Chain, chainOf, makesPods, type Owner } from './ownerChain';
import { controllerOf } from './sim/owning';
import type { ControllersState } from './types';

/** The chain of the first owner that has none above it, and what only a run knows of it. */
export interface OwnersView extends Chain {
  readonly kind: 'owners';
  readonly createdAt: Micros;
  /** When the last owner's controller will look at it again; null = when something changes. */
  readonly retryAt: Micros | null;
}

export const answers = {
  kinds: ['controllers'],
  questions: { lanes: (moment, _ask: object) => lanesAt(moment) },
  scenery(moment, { figure }) {
    const view = SCENERY[figure]?.(moment) ?? null;
    return view === null ? [] : [[figure, view] as const];
  },
} satisfies Answers;

/** By the names of the figures. */
const SCENERY: Readonly<Record<string, (moment: Moment) => object | null>> = {
  jobs: jobsAt,
  owners: ownersAt,
  queue: queueAt,
  managers: (moment) => managersAt(moment, ownersAt(moment)),
};

function ownersAt({ world, history }: Moment): OwnersView | null {
  const objects = storedObjects(newestStore(membersIn(world)));
  const root = objects.find((one) => makesPods(one) && controllerOf(one) === null);
  if (root === undefined) return null;
  const chain = chainOf(objects, root);
  const { id, type } = chain.owners.at(-1) as Owner; // the root, at least
  const retry = [...world.entities]
    .filter(([entity]) => entity.startsWith('controllers/'))
    .map(([, { state }]) => state as ControllersState)
    .filter(({ status }) => status === 'running')
    .flatMap(
      ({ controllers }) => controllers[`${type.toLowerCase()}-controller`]?.queue.delayed ?? [],
    )
    .find(({ key }) => key === short(id));
  const createdAt = sinceStart(
    history.watched.cluster.kube?.epoch ?? 0,
    root.metadata.creationTimestamp,
  );
  return { ...chain, kind: 'owners', createdAt, retryAt: retry?.at ?? null };
}
