import * as v from 'valibot';
import { fetchAdmissionCel } from '../../src/components/apiserver/cel';
import { fetchYaml } from '../../src/components/apiserver/sim/bodyText';
import { fetchEtcdctl } from '../../src/components/client/sim/client';
import type { Parts, Watched } from '../../src/components/contract';
import { fetchConsole } from '../../src/components/kubectl/sim/kubectl';
import { COMPONENTS } from '../../src/components/list';
import { fetchCel } from '../../src/components/scheduler/sim/plugins/expression';
import { clusterOf, kubernetes, cluster as schema } from '../../src/components/schema';
import type { ClusterSpec } from '../../src/components/spec';
import type { Bounds } from '../../src/player/bounds';
import { History } from '../../src/player/history';
import { type Compiled, compile } from '../../src/scenario/compile';
import type { RunInput, Scenario } from '../../src/scenario/types';

// Tests build worlds themselves, without waiting: the components are fetched with this file.
const fetched = await Promise.all(
  COMPONENTS.map(async ({ isIn, part }) => ({ isIn, part: await part() })),
);
await fetchCel();
await fetchAdmissionCel();
await fetchYaml();
await fetchEtcdctl();
await fetchConsole();

export function partsFor(cluster: ClusterSpec): Parts {
  const parts = fetched.flatMap(({ isIn, part }) => (isIn(cluster) ? [part] : []));
  return Object.fromEntries(parts.flatMap((part) => part.kinds.map((kind) => [kind, part])));
}

/** A cluster of which a document says nothing. */
export const EMPTY: ClusterSpec = clusterOf(v.parse(schema, {}), v.parse(v.object(kubernetes), {}));

export function compiled(input: RunInput): Compiled {
  return compile(input, partsFor(input.scenario.cluster));
}

export function historyFor(input: RunInput, bounds?: Bounds): History {
  return new History(input, partsFor(input.scenario.cluster), null, bounds);
}

/** For whoever looks at a world without a history; it has not been cut. */
export function watchedOf({ cluster: spec }: Pick<Scenario, 'cluster'>): Watched {
  return { cluster: spec, parts: partsFor(spec), cuts: [] };
}
