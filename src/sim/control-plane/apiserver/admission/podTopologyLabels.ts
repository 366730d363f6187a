import { isFeatureEnabled } from '../../../kube/api/release';
import type { KubeObject, Node, Pod } from '../../../kube/api/types';
import { type AdmissionPlugin, ALLOWED, getCachedByKey } from './plugin';

const TOPOLOGY_LABELS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];

interface Binding extends KubeObject {
  readonly target?: { readonly kind?: string; readonly name?: string };
}

/**
 * Copies a node's zone and region to the pods that are bound to it, where the downward API can read
 * them (plugin/pkg/admission/podtopologylabels).
 */
export const podTopologyLabels: AdmissionPlugin<Pod | Binding> = {
  name: 'PodTopologyLabels',
  handles: ['CREATE pods', 'CREATE pods/binding'],
  mutate: (attributes) => {
    const { ctx, object, subresource } = attributes;
    if (!isFeatureEnabled(ctx.state.release, 'PodTopologyLabelsAdmission')) return ALLOWED;
    const { target } = object as Binding;
    const nodeName =
      subresource === '' ? (object as Pod).spec.nodeName : target?.kind === 'Node' && target.name;
    if (!nodeName) return ALLOWED;
    const node = getCachedByKey<Node>(attributes, `minions/${nodeName}`);
    const copied = Object.entries(node?.metadata.labels ?? {}).filter(([key]) =>
      TOPOLOGY_LABELS.includes(key),
    );
    if (copied.length === 0) return ALLOWED;
    const labels = { ...object.metadata?.labels, ...Object.fromEntries(copied) };
    return { object: { ...object, metadata: { ...object.metadata, labels } } };
  },
};
