/** The objects that the pictures of the controllers and the cloud can add, and actions on objects. */

import type { Manifest } from '../sim/kube/api/types';
import type { Action } from './registry';

export function createApplyAction(objects: readonly Manifest[]): Action {
  return { do: 'apply', objects: [...objects] };
}

/** `object` is as kubectl takes it, such as `pod/web-1`. */
export function createDeleteAction(
  object: string,
  namespace = 'default',
  isForced = false,
): Action {
  const gracePeriod = isForced ? 0 : null;
  return { do: 'delete', object, namespace, selector: '', first: null, gracePeriod };
}

export function getManifestTarget({ kind, metadata }: Manifest): string {
  return `${String(kind).toLowerCase()}/${Object(metadata).name}`;
}

function createTemplate(app: string, container: object = {}, spec: object = {}) {
  const containers = [{ name: app, image: 'nginx', ...container }];
  return { metadata: { labels: { app } }, spec: { containers, ...spec } };
}

function createJobSpec(app: string) {
  const container = { image: 'busybox', command: ['sleep', '3'] };
  return { template: createTemplate(app, container, { restartPolicy: 'Never' }) };
}

function createStatefulSet(
  name: string,
  replicas: number,
  template = createTemplate(name),
  spec = {},
): Manifest {
  const selector = { matchLabels: { app: name } };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name },
    spec: { replicas, serviceName: name, selector, template, ...spec },
  };
}

const ONE_GIBIBYTE = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
};

export const PUBLIC_SERVICE_NAME = 'outlet';

/** A sample is shown under the name of its last manifest. */
export const SAMPLE_OBJECTS = {
  pod: [
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'solo' },
      spec: createTemplate('solo').spec,
    },
  ],
  job: [
    {
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: { name: 'report' },
      spec: createJobSpec('report'),
    },
  ],
  cronJob: [
    {
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      metadata: { name: 'backup' },
      spec: {
        schedule: '* * * * *',
        successfulJobsHistoryLimit: 1,
        jobTemplate: { spec: createJobSpec('backup') },
      },
    },
  ],
  statefulSet: [createStatefulSet('db', 2)],
  replicationController: [
    {
      apiVersion: 'v1',
      kind: 'ReplicationController',
      metadata: { name: 'legacy' },
      spec: { replicas: 2, selector: { app: 'legacy' }, template: createTemplate('legacy') },
    },
  ],
  claim: [
    {
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'spare' },
      spec: {
        accessModes: ['ReadWriteOnce'],
        capacity: { storage: '1Gi' },
        storageClassName: 'manual',
        hostPath: { path: '/mnt/spare' },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'data' },
      spec: { ...ONE_GIBIBYTE, storageClassName: 'manual' },
    },
  ],
  namespace: [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } }],
  publicService: [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: PUBLIC_SERVICE_NAME },
      spec: { type: 'LoadBalancer', selector: { app: 'shop' }, ports: [{ port: 80 }] },
    },
  ],
  podWithDisk: [
    createStatefulSet(
      'files',
      1,
      // A disk cannot leave its zone, so the pod is put in one that has two nodes.
      createTemplate(
        'files',
        { volumeMounts: [{ name: 'disk', mountPath: '/data' }] },
        { nodeSelector: { 'topology.kubernetes.io/zone': 'a' } },
      ),
      { volumeClaimTemplates: [{ metadata: { name: 'disk' }, spec: ONE_GIBIBYTE }] },
    ),
  ],
} satisfies Record<string, readonly Manifest[]>;

export type SampleName = keyof typeof SAMPLE_OBJECTS;

export function findSample(action: Action): SampleName | undefined {
  const applied = action.do === 'apply' ? action.objects.map(getManifestTarget).join() : '';
  return (Object.keys(SAMPLE_OBJECTS) as SampleName[]).find(
    (name) => SAMPLE_OBJECTS[name].map(getManifestTarget).join() === applied,
  );
}

/** An image that no registry has. */
export const BROKEN_IMAGE = 'nginx:broken';

const MERGE_PATCH = { 'content-type': 'application/merge-patch+json' };

/** Gives a pod the label `app`, or takes it off. */
export function createLabelAction(namespace: string, pod: string, app: string | null): Action {
  const path = `/api/v1/namespaces/${namespace}/pods/${pod}`;
  const body = { metadata: { labels: { app } } };
  return { do: 'request', method: 'PATCH', path, headers: MERGE_PATCH, body };
}

export function findLabelChange(action: Action): { pod: string; app: string | null } | undefined {
  if (action.do !== 'request' || action.method !== 'PATCH') return undefined;
  const [, pod] = /\/pods\/([^/?]+)$/.exec(action.path) ?? [];
  const app: unknown = Object(action.body).metadata?.labels?.app;
  return pod && (app === null || typeof app === 'string') ? { pod, app } : undefined;
}
