/**
 * Brings the diagnosis of the cluster into the map's model, so that the map shows what is failing.
 */

import type { PanelProps } from '../../hooks/viewProps';
import { type Diagnosis, findSymptom, findTrouble } from '../../store/diagnosis';
import type { MapModel, MapProcess } from './mapModel';

/** Marks the map's components, workloads and namespaces that a diagnosed problem affects. */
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
    // The card shows a failing workload first. Its count of ready pods would hide a stuck rollout.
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
