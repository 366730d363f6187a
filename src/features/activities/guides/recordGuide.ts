/** Writes the current branch's commands and faults as a guide in Markdown. */

import type { Orrery } from '../../../hooks/useOrrery';
import { getRunCluster } from '../../../scenario/run/runCluster';
import { listRunReleases } from '../../../scenario/run/runReleases';
import { SECOND } from '../../../sim/base/kernel/time';
import { loadEarlierDocument } from '../../session/catalog/storedRevisions';
import { writeGuide } from './writeGuide';

/** The scenario's keys that are copied into the guide's front matter. */
const CLUSTER_KEYS = ['cluster', 'objects', 'featureGates', 'etcdVersion'];
/** The range that a guide's `start` setting accepts. */
const START_SECONDS = { min: 16, max: 1_800 };

export async function recordGuide({
  store,
  session,
}: Pick<Orrery, 'store' | 'session'>): Promise<string> {
  await session.waitUntilSettled();
  await session.waitUntilComputed();
  const { run, place, view, instant } = store.getState();
  if (run === null || !('route' in place)) throw new Error('there is no run');
  const { scenario, seed } = run.input;
  // Actions at time zero only select the Kubernetes release, which is written as `kubeVersion`.
  const actions = run.input.actions.filter(({ at }) => at > 0);
  const [release] = listRunReleases(getRunCluster(scenario, run.input.actions));
  const document =
    place.route.kind === 'scenario' ? await loadEarlierDocument(scenario) : place.route.document;
  const sourceFields = document === null ? { cluster: scenario.id } : Object(document);
  // If the scenario has scripted events, the guide starts at the time of the user's first action.
  const start = Math.min(Math.floor((actions[0]?.at ?? 0) / SECOND), START_SECONDS.max);
  const settings = {
    ...Object.fromEntries(
      Object.entries(sourceFields).filter(([key]) => CLUSTER_KEYS.includes(key)),
    ),
    kubeVersion: release?.version,
    // Generated names, which commands may use, depend on the seed.
    seed,
    ...(scenario.timeline.length > 0 && start >= START_SECONDS.min && { start: `${start}s` }),
  };
  const transcript = await session.query('transcript', { at: instant.end.at });
  return writeGuide({ title: scenario.title[view.lang], settings, actions, transcript }, view.lang);
}
