/**
 * Adds the cluster's diagnosed problems to the model of the map (the cluster's overview diagram),
 * so that the map shows what is failing.
 */

import type { PanelProps } from '../../hooks/viewProps';
import { type Diagnosis, findSymptom, findTrouble } from '../../store/diagnosis';
import type { MapModel, MapProcess } from './mapModel';

/** Returns `model` with the components, workloads and namespaces that have a problem flagged. */
export function addTroubles(
  model: MapModel,
  problems: Diagnosis['problems'],
  objects: PanelProps['instant']['objects'],
): MapModel {
  if (!problems?.length) return model;
  const withTroubles = <T extends MapProcess>(process: T): T => ({
    ...process,
    instances: process.instances.map((instance) => {
      const trouble = findTrouble(problems, objects, instance.id);
      return trouble ? { ...instance, trouble } : instance;
    }),
  });
  const isFailing = ({ id }: { readonly id: string }) => findSymptom(problems, id) !== undefined;
  const manager = withTroubles(model['controller-manager']);
  const failingWorkload = model.workloads?.find(isFailing);
  return {
    ...model,
    // The controller manager's card shows one workload. Prefer a failing workload, and attach its
    // symptom, because the count of ready pods alone would not reveal a stuck rollout.
    'controller-manager': failingWorkload
      ? {
          ...manager,
          workload: { ...failingWorkload, trouble: findSymptom(problems, failingWorkload.id) },
        }
      : manager,
    scheduler: withTroubles(model.scheduler),
    apiserver: withTroubles(model.apiserver),
    'cloud-controller-manager': withTroubles(model['cloud-controller-manager']),
    failing: [...(model.workloads ?? []), ...(model.namespaces ?? [])]
      .filter(isFailing)
      .map(({ id }) => id),
  };
}
