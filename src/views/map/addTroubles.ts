import type { PanelProps } from '../../hooks/viewProps';
import { type Diagnosis, findSymptom, findTrouble } from '../../store/diagnosis';
import type { MapModel, MapProcess } from './mapModel';

/** Adds what the problems say about the components and the listed objects. */
export function addTroubles(
  model: MapModel,
  problems: Diagnosis['problems'],
  objects: PanelProps['instant']['objects'],
): MapModel {
  if (!problems?.length) return model;
  const addTo = <T extends MapProcess>(process: T): T => ({
    ...process,
    instances: process.instances.map((instance) => {
      const trouble = findTrouble(problems, objects, instance.id);
      return trouble ? { ...instance, trouble } : instance;
    }),
  });
  const isFailing = ({ id }: { readonly id: string }) => findSymptom(problems, id) !== undefined;
  const manager = addTo(model['controller-manager']);
  const workload = model.workloads?.find(isFailing);
  return {
    ...model,
    // A stuck rollout has all the ready pods that it wants.
    'controller-manager': workload
      ? { ...manager, workload: { ...workload, trouble: findSymptom(problems, workload.id) } }
      : manager,
    scheduler: addTo(model.scheduler),
    apiserver: addTo(model.apiserver),
    'cloud-controller-manager': addTo(model['cloud-controller-manager']),
    failing: [...(model.workloads ?? []), ...(model.namespaces ?? [])]
      .filter(isFailing)
      .map(({ id }) => id),
  };
}
