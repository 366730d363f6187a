/** The map grays a rollout's old pods. Beside a picture that draws pods too, it takes that picture's colors. */

import type { PanelProps } from '../../../hooks/viewProps';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import type { PodItem } from '../../../viz/kit/pod';
import type { MapComponent, MapModel, MapPod } from '../mapModel';
import { getReplicaSetTone } from '../versionTone';

export function matchPodTones(
  model: MapModel,
  opened: MapComponent,
  objects: PanelProps['instant']['objects'],
): MapModel {
  if (opened === 'apiserver' || opened === 'etcd') return model;
  // Only the controllers' picture tells versions apart.
  const versions = (opened === 'controller-manager' ? [...objects.values()] : [])
    .filter((view) => view.kind === 'workload')
    .filter(({ type, owner }) => type === 'ReplicaSet' && owner !== '');
  const tones = new Map(versions.map((set) => [set.id, getReplicaSetTone(set, versions)]));
  function recolor<Pod extends PodItem & Partial<MapPod>>(pod: Pod): Pod {
    const view = objects.get(pod.id);
    const tone = view?.kind === 'pod' ? tones.get(view.owner) : undefined;
    return tone || pod.isOld ? { ...pod, tone: tone ?? getWorkloadTone(pod.workload) } : pod;
  }
  return {
    ...model,
    nodes: model.nodes.map((node) => ({ ...node, pods: node.pods.map(recolor) })),
    scheduler: { ...model.scheduler, pending: model.scheduler.pending.map(recolor) },
  };
}
