/** Keeps two apps of one run from getting the same color, which their names alone may give them. */

import { useLayoutEffect, useMemo } from 'react';
import { splitPodName } from '../../explain/podNames';
import type { ObjectSource } from '../../scenario/format/panel';
import { addWorkloadTone, removeWorkloadTone } from '../../viz/kit/describePods';

/**
 * Call it before the objects are laid out. The older app keeps its name's color, and an app keeps
 * its color until the picture closes or `runKey` changes.
 */
export function useDistinctTones(objects: ObjectSource, runKey: unknown): void {
  // biome-ignore lint/correctness/useExhaustiveDependencies: another run begins with no colors
  const added = useMemo(() => new Set<string>(), [runKey]);
  const apps = useMemo(() => listApps(objects), [objects]);
  function addTones(): void {
    for (const app of apps) if (addWorkloadTone(app)) added.add(app);
  }
  addTones();
  useLayoutEffect(() => () => added.forEach(removeWorkloadTone), [added]);
  // The picture that this one replaces takes its colors back only after this render.
  useLayoutEffect(addTones);
}

/** The names of the user's Deployments and other owners of pods, the oldest first. */
function listApps(objects: ObjectSource): string[] {
  const byOwner = new Map<string, { readonly name: string; readonly createdAt: string }>();
  for (const view of objects.values()) {
    if (view.kind === 'workload' && view.type === 'Deployment') {
      if (view.namespace !== 'kube-system') byOwner.set(view.id, view);
    } else if (view.kind === 'pod' && view.owner !== '' && !byOwner.has(view.owner)) {
      if (view.namespace === 'kube-system') continue;
      const { workload } = splitPodName(view.name);
      byOwner.set(view.owner, { name: workload, createdAt: view.createdAt ?? '' });
    }
  }
  return [...byOwner.values()]
    .sort((a, b) => Date.parse(a.createdAt) - Date.parse(b.createdAt))
    .map(({ name }) => name);
}
