import * as v from 'valibot';
import { loadAdmissionCel } from '../../src/components/apiserver/cel';
import { loadYamlParser } from '../../src/components/apiserver/sim/bodyText';
import { loadEtcdctl } from '../../src/components/client/sim/client';
import type { ComponentModules, RunContext } from '../../src/components/contract';
import { loadConsole } from '../../src/components/kubectl/sim/kubectl';
import { COMPONENTS } from '../../src/components/list';
import { loadCel } from '../../src/components/scheduler/sim/plugins/expression';
import {
  kubernetesFields,
  clusterSchema as schema,
  toClusterSpec,
} from '../../src/components/schema';
import type { ClusterSpec } from '../../src/components/spec';
import type { RunLimits } from '../../src/player/bounds';
import { History } from '../../src/player/history';
import { type CompiledRun, compileRun as compile } from '../../src/scenario/compile';
import type { RunInput, Scenario } from '../../src/scenario/types';

// Loads all component modules when this file is imported, so that tests can build worlds
// synchronously.
const loaded = await Promise.all(
  COMPONENTS.map(async ({ isEnabled, loadModule }) => ({
    isIn: isEnabled,
    part: await loadModule(),
  })),
);
await loadCel();
await loadAdmissionCel();
await loadYamlParser();
await loadEtcdctl();
await loadConsole();

export function getComponentModules(cluster: ClusterSpec): ComponentModules {
  const parts = loaded.flatMap(({ isIn, part }) => (isIn(cluster) ? [part] : []));
  return Object.fromEntries(parts.flatMap((part) => part.kinds.map((kind) => [kind, part])));
}

/** The cluster spec of a scenario that sets nothing. */
export const EMPTY_CLUSTER_SPEC: ClusterSpec = toClusterSpec(
  v.parse(schema, {}),
  v.parse(v.object(kubernetesFields), {}),
);

export function compileRun(input: RunInput): CompiledRun {
  return compile(input, getComponentModules(input.scenario.cluster));
}

export function createHistory(input: RunInput, bounds?: RunLimits): History {
  return new History(input, getComponentModules(input.scenario.cluster), null, bounds);
}

/** The context for observing a world without a history. It lists no network partitions. */
export function createWatched({ cluster: spec }: Pick<Scenario, 'cluster'>): RunContext {
  return { cluster: spec, modules: getComponentModules(spec), cuts: [] };
}
