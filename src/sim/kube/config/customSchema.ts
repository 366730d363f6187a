/** Scenario schema of the controllers that a scenario defines with rules. */

import * as v from 'valibot';
import { isJsonObject } from '../../base/kernel/json';
import { expressionSchema } from './scoringLimits';

const NAMESPACED_KINDS = [
  'Pod',
  'Deployment',
  'ReplicaSet',
  'StatefulSet',
  'DaemonSet',
  'Job',
  'CronJob',
  'Service',
  'ConfigMap',
  'ServiceAccount',
  'ResourceQuota',
  'PodDisruptionBudget',
  'PersistentVolumeClaim',
  'HorizontalPodAutoscaler',
] as const;
const CLUSTER_KINDS = ['Namespace', 'Node'] as const;
const MAX_CUSTOM_CONTROLLERS = 10;

const isClusterKind = (kind: string) => CLUSTER_KINDS.some((candidate) => candidate === kind);

const manifest = v.looseObject({
  kind: v.picklist(NAMESPACED_KINDS),
  metadata: v.looseObject({
    name: v.string('write the name of the object to create, in quotation marks'),
    namespace: v.optional(v.string('write the name of a namespace, in quotation marks')),
  }),
});

const rule = v.pipe(
  v.strictObject({
    name: v.pipe(
      v.string(),
      v.regex(
        /^[a-z][a-z0-9-]{0,39}-controller$/,
        'write a short lowercase name that ends in -controller, such as expose-controller',
      ),
    ),
    watch: v.picklist([...NAMESPACED_KINDS, ...CLUSTER_KINDS]),
    if: v.optional(expressionSchema),
    create: v.optional(manifest),
    patch: v.optional(
      v.pipe(
        v.unknown(),
        v.check(
          (patch) => isJsonObject(patch),
          'write the fields to set as a map, such as { spec: { replicas: 2 } }',
        ),
      ),
    ),
    delete: v.optional(v.literal(true, 'write delete: true, or remove it')),
  }),
  v.check(
    (entry) => [entry.create, entry.patch, entry.delete].filter(Boolean).length === 1,
    'write exactly one of create, patch and delete',
  ),
  v.check(
    ({ watch, create }) => !create || !isClusterKind(watch) || 'namespace' in create.metadata,
    'add create.metadata.namespace, because the watched kind has no namespace',
  ),
  v.check(
    ({ watch, create }) => !create || isClusterKind(watch) || !('namespace' in create.metadata),
    "remove create.metadata.namespace: an object is created in its owner's namespace",
  ),
);

export const customControllers = v.pipe(
  v.array(rule),
  v.maxLength(MAX_CUSTOM_CONTROLLERS),
  v.checkItems(
    ({ name }, i, all) => all.findIndex((other) => other.name === name) === i,
    'give each controller a different name',
  ),
);

/** For each object of the kind `watch` for which `if` holds: one of the three actions. */
export type ControllerRule = v.InferOutput<typeof rule>;
