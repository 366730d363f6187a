/** Orders the output of a build (kustomize's SortOrderTransformer). */

import { compareStrings } from '../../../../base/kernel/lists';
import { type Entry, getChild, getItems, getText } from './entries';
import { refuse } from './errors';
import { getId, type Resource } from './resources';

const FIRST_KINDS =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount PodSecurityPolicy Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget'.split(
    ' ',
  );
const LAST_KINDS = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration'];

export function sortResources(kustomization: Entry, resources: readonly Resource[]): Resource[] {
  const options = getChild(kustomization, 'sortOptions');
  const order = options.value == null ? 'legacy' : getText(options, 'order');
  const custom = getChild(options, 'legacySortOptions');
  if (order !== 'legacy' && order !== 'fifo')
    refuse(options, "the field 'sortOptions.order' must be one of [fifo, legacy]", 'field');
  if (order === 'fifo' && custom.value != null)
    refuse(custom, "the selected sort order is 'fifo', not 'legacy'", 'field');
  if (order === 'fifo') return [...resources];
  const listKinds = (key: string, standard: readonly unknown[]) =>
    custom.value == null ? standard : getItems(custom, key).map(({ value }) => value);
  const [first, last] = [listKinds('orderFirst', FIRST_KINDS), listKinds('orderLast', LAST_KINDS)];
  return resources
    .map((resource) => {
      const { group, version, kind, namespace, name } = getId(resource.manifest);
      const rank = first.includes(kind)
        ? first.indexOf(kind) - first.length
        : last.indexOf(kind) + 1;
      const key = `${group || '~G'}_${version || '~V'}_${kind} ${namespace || '~X'}|${name}`;
      return { resource, rank, key };
    })
    .sort((a, b) => a.rank - b.rank || compareStrings(a.key, b.key))
    .map(({ resource }) => resource);
}
