/** The simulated cluster of a recording: its scenario, and access to its objects. */

import type { LiveRun } from '../../../../src/cli/serve/liveRun';
import type { ApiServerState } from '../../../../src/sim/control-plane/apiserver/types';
import type { KubeObject, Node } from '../../../../src/sim/kube/api/types';
import { parsePlayed } from './prose';
import type { Recording } from './recording';

export function getApiServerState({ currentWorld }: LiveRun): ApiServerState {
  return currentWorld.entities.get('apiserver/apiserver')?.state as ApiServerState;
}

/** `prefix` is a kind's key prefix in etcd, such as `/registry/pods/`. */
export function listCachedObjects<O extends KubeObject>(live: LiveRun, prefix: string): O[] {
  const found = getApiServerState(live).cache.objects.range(prefix, `${prefix.slice(0, -1)}0`);
  return found.map(([, item]) => item as O);
}

/** Returns the highest resourceVersion of the objects whose keys do not match `ignored`. */
export function getLatestResourceVersion(live: LiveRun, ignored: RegExp): number {
  let newest = 0;
  for (const [key, { metadata }] of getApiServerState(live).cache.objects)
    if (!ignored.test(key)) newest = Math.max(newest, Number(metadata.resourceVersion));
  return newest;
}

/**
 * Whether an object still awaits its first sync by a controller that starts late: the namespace
 * controller after 5 s, and the autoscaler after 15 s.
 */
export function isAwaitingController(live: LiveRun): boolean {
  return [
    ...listCachedObjects(live, '/registry/horizontalpodautoscalers/'),
    ...listCachedObjects(live, '/registry/namespaces/').filter(
      ({ metadata }) => metadata.deletionTimestamp !== undefined,
    ),
  ].some((object) => !(object as { status?: { conditions?: unknown } }).status?.conditions);
}

/** The clauses of `played` that the node script cannot follow, such as a crash or a failed pull. */
function listUnscriptedRemarks({ played, steps }: Recording): string[] {
  return [played, ...steps.map((step) => step.played)].flatMap((text) => parsePlayed(text).others);
}

/**
 * Whether simulated kubelets run the nodes instead of the node script. They derive unusual behavior
 * from a pod's image and command, which the recording describes only in prose.
 */
export function needsKubelets(recording: Recording): boolean {
  return listUnscriptedRemarks(recording).length > 0;
}

/** Every image exists and runs as an ordinary user, unless `played` says that its pull fails. */
function describeImages(recording: Recording): Record<string, { readonly missing?: true }> {
  const failures = listUnscriptedRemarks(recording).filter((remark) =>
    /pull|exist|not found|missing/i.test(remark),
  );
  const named = JSON.stringify(recording).matchAll(
    /(?:image[\\":= ]+|\w=)([a-z][\w./-]*:[\w.-]+)/g,
  );
  return Object.fromEntries(
    [...named].map(([, image = '']) => {
      const words = [image, ...image.split(/[:/]/).slice(-1)];
      const isMissing = failures.some((remark) => words.some((word) => remark.includes(word)));
      return [image, isMissing ? { missing: true } : { user: 1000, logs: [] }];
    }),
  );
}

function describeHosts(recording: Recording) {
  const images = describeImages(recording);
  const nodes = (recording.setup ?? [])
    .filter((object): object is Node => object.kind === 'Node')
    .map(({ metadata, spec, status }) => {
      const { cpu, memory, pods } = status?.capacity ?? {};
      return {
        name: metadata.name,
        ...(cpu !== undefined && { cpu }),
        ...(memory !== undefined && { memory }),
        ...(pods !== undefined && { pods }),
        labels: metadata.labels ?? {},
        taints: spec?.taints ?? [],
      };
    });
  return { nodes: nodes.length > 0 ? nodes : 0, images };
}

/** The run starts a few minutes in the past, so that no age is negative. */
export function buildScenarioDocument(recording: Recording): object {
  const start = new Date(Date.now() - 240_000).toISOString();
  return {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'conversation', title: 'A conversation' },
    // Start on a full minute, or a CronJob would fire during a different step each time.
    start: `${start.slice(0, 16)}:00Z`,
    cluster: {
      ...(needsKubelets(recording) ? describeHosts(recording) : { nodes: 0 }),
      // The recorded control plane ran on one host.
      etcd: { members: 1 },
      network: { latency: '200us', clientLatency: '200us' },
      apiserver: {
        // The recorded server did not publish its own endpoint.
        flags: { 'endpoint-reconciler-type': 'none' },
        tokens: 'tok-admin,admin,uid-admin,system:masters',
      },
    },
  };
}
