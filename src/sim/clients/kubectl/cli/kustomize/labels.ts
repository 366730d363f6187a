/** Sets `labels`, `commonLabels` and `commonAnnotations` (kustomize api/internal/konfig). */

import { asFields } from '../../../../base/kernel/json';
import { type Entry, getChild, getItems, getText, isSet } from './entries';
import { editFields, type FieldSpec, type Gvk } from './fieldSpecs';
import type { Resource } from './resources';

const DEPLOYMENT = { group: 'apps', kind: 'Deployment' };
const STATEFUL_SET = { group: 'apps', kind: 'StatefulSet' };
const JOB = { group: 'batch', kind: 'Job' };
const CRON_JOB = { group: 'batch', kind: 'CronJob' };
const REPLICATION_CONTROLLER = { version: 'v1', kind: 'ReplicationController' };
const NETWORK_POLICY = { group: 'networking.k8s.io', kind: 'NetworkPolicy' };
const WORKLOADS: readonly Gvk[] = [
  { kind: 'Deployment' },
  { kind: 'ReplicaSet' },
  { kind: 'DaemonSet' },
  STATEFUL_SET,
];

function listTemplateFields(map: 'labels' | 'annotations'): FieldSpec[] {
  return [
    { path: `metadata/${map}` },
    ...[...WORKLOADS, REPLICATION_CONTROLLER, JOB].map((gvk) => ({
      ...gvk,
      path: `spec/template/metadata/${map}`,
    })),
    { ...CRON_JOB, path: `spec/jobTemplate/metadata/${map}` },
    { ...CRON_JOB, path: `spec/jobTemplate/spec/template/metadata/${map}` },
  ].map((spec) => ({ ...spec, create: true }));
}

const ANNOTATION_FIELDS = listTemplateFields('annotations');
const OWN_LABELS: readonly FieldSpec[] = [{ path: 'metadata/labels', create: true }];
const TEMPLATE_LABELS: readonly FieldSpec[] = [
  ...listTemplateFields('labels'),
  { ...STATEFUL_SET, path: 'spec/volumeClaimTemplates[]/metadata/labels', create: true },
];
/** The fields of a pod spec that have a `labelSelector`. */
const POD_TERMS = [
  'topologySpreadConstraints',
  ...['podAffinity', 'podAntiAffinity'].flatMap((affinity) => [
    `affinity/${affinity}/preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm`,
    `affinity/${affinity}/requiredDuringSchedulingIgnoredDuringExecution`,
  ]),
];
const ALL_LABELS: readonly FieldSpec[] = [
  ...TEMPLATE_LABELS,
  { version: 'v1', kind: 'Service', path: 'spec/selector', create: true },
  { ...REPLICATION_CONTROLLER, path: 'spec/selector', create: true },
  ...WORKLOADS.map((gvk) => ({ ...gvk, path: 'spec/selector/matchLabels', create: true })),
  ...[DEPLOYMENT, STATEFUL_SET].flatMap((gvk) =>
    POD_TERMS.map((term) => ({
      ...gvk,
      path: `spec/template/spec/${term}/labelSelector/matchLabels`,
    })),
  ),
  { ...JOB, path: 'spec/selector/matchLabels' },
  { ...CRON_JOB, path: 'spec/jobTemplate/spec/selector/matchLabels' },
  { group: 'policy', kind: 'PodDisruptionBudget', path: 'spec/selector/matchLabels' },
  ...['spec', 'spec/ingress/from', 'spec/egress/to'].map((holder) => ({
    ...NETWORK_POLICY,
    path: `${holder}/podSelector/matchLabels`,
  })),
];

export function setLabelsAndAnnotations(
  kustomization: Entry,
  resources: readonly Resource[],
): void {
  function setPairs(pairs: Entry, specs: readonly FieldSpec[]): void {
    if (Object.keys(asFields(pairs.value)).length === 0) return;
    for (const resource of resources)
      editFields(resource, specs, pairs, (map) => ({ ...asFields(map), ...asFields(pairs.value) }));
  }
  for (const entry of getItems(kustomization, 'labels'))
    setPairs(getChild(entry, 'pairs'), listLabelFields(entry));
  setPairs(getChild(kustomization, 'commonLabels'), ALL_LABELS);
  setPairs(getChild(kustomization, 'commonAnnotations'), ANNOTATION_FIELDS);
}

function listLabelFields(entry: Entry): FieldSpec[] {
  const custom = getItems(entry, 'fields').map((spec) => ({
    ...asFields(spec.value),
    path: getText(spec, 'path'),
  }));
  if (isSet(entry, 'includeSelectors')) return [...custom, ...ALL_LABELS];
  return [...custom, ...(isSet(entry, 'includeTemplates') ? TEMPLATE_LABELS : OWN_LABELS)];
}
