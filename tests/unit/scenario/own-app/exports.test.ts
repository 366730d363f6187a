/** What `kubectl get -o yaml` prints gives the app that its manifests give. */

import { describe, expect, test } from 'vitest';
import { listStoredValues } from '../../../../src/diagnosis/clusterStatus';
import { createReport } from '../../../../src/features/pages/home/own-app/report';
import { parseStoredValue } from '../../../../src/player/writeIndex';
import { APP_LIMITS } from '../../../../src/scenario/own-app/appLimits';
import { createAppScenario } from '../../../../src/scenario/own-app/appScenario';
import { locateInApp, withAppliedObjects } from '../../../../src/scenario/own-app/chooseObjects';
import { readApp } from '../../../../src/scenario/own-app/readApp';
import { shrinkExports } from '../../../../src/scenario/own-app/shrinkExports';
import { getField, getObjectId } from '../../../../src/scenario/own-app/workloads';
import type { Manifest } from '../../../../src/sim/kube/api/types';
import { runTouches } from '../../../support/captions';
import { file, service, workload } from './testApps';

const MANIFESTS = file(
  'shop.yaml',
  workload('web', { replicas: 2 }),
  service('web', 'LoadBalancer'),
  service('db').replace('type: ClusterIP', 'clusterIP: None'),
  `${workload('db', { kind: 'StatefulSet', container: '          volumeMounts: [{ name: data, mountPath: /data }]\n' })}  serviceName: db
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`,
  workload('agent', { kind: 'DaemonSet' }).replace('  replicas: 1\n', ''),
  `apiVersion: batch/v1
kind: Job
metadata: { name: migrate }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: main, image: example.com/migrate }] } } }
`,
  `apiVersion: v1
kind: Pod
metadata: { name: tool }
spec:
  containers: [{ name: main, image: example.com/tool }]
  volumes: [{ name: files, persistentVolumeClaim: { claimName: files } }]
`,
  `apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: files }
spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`,
);

const toList = (items: readonly unknown[]) => [
  file('export.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 1)),
];
const read = (items: readonly unknown[]) => readApp(toList(items));
const listManifests = (items: readonly unknown[]) => read(items).objects.map((it) => it.manifest);
const listIds = (manifests: readonly Manifest[]) => manifests.map(getObjectId).sort();

/** Runs manifests, and returns all that etcd then has. */
function runAndExport(manifests: readonly Manifest[]) {
  const scenario = { ...createAppScenario('', manifests), until: '30s', poster: '30s' };
  const history = runTouches(JSON.stringify(scenario, null, 1), [], 30);
  expect(history.refusedInputs).toEqual([]);
  const resources =
    `namespaces minions pods services/specs services/endpoints endpointslices events leases
    deployments replicasets statefulsets daemonsets jobs controllerrevisions configmaps serviceaccounts
    persistentvolumes persistentvolumeclaims storageclasses csinodes csidrivers volumeattachments
    clusterroles clusterrolebindings roles rolebindings priorityclasses`.split(/\s+/);
  return resources
    .flatMap((resource) => listStoredValues(history.lastWorld, resource))
    .map(({ value }): Manifest => Object(parseStoredValue(value)));
}

const listPodStates = (objects: readonly Manifest[]) =>
  objects
    .filter(({ kind }) => kind === 'Pod')
    .map((pod) => `${Object(pod).spec.containers[0].image} ${getField(pod, 'status', 'phase')}`)
    .sort();

describe('the export of a simulated cluster', () => {
  const manifests = readApp([MANIFESTS]).objects.map(({ manifest }) => manifest);
  const exported = runAndExport(manifests);
  const ofKinds = (...kinds: string[]) =>
    exported.filter(({ kind }) => kinds.includes(String(kind)));
  const find = (items: readonly unknown[], kind: string) =>
    listManifests(items).find((manifest) => manifest.kind === kind);

  test('has the objects of its manifests, and runs the same pods', () => {
    const again = listManifests(exported);
    expect(listIds(again)).toEqual(listIds(manifests));
    expect(JSON.stringify(again)).not.toMatch(
      /"status"|uid"|resourceVersion|nodeName|kube-api-access|"10\.|volumeName|last-applied|not-ready|job-name/,
    );
    expect(listPodStates(runAndExport(again))).toEqual(listPodStates(exported));
    expect(listManifests(again)).toEqual(again);
  });

  test('has one note and no problem', () => {
    const { problems, notes } = createReport(read(exported), { refused: [], gaps: [] }, 'en');
    expect(problems).toEqual([]);
    expect(notes.slice(1).map(({ text }) => text)).toEqual([
      expect.stringContaining(
        `${exported.length - manifests.length} objects that the cluster made`,
      ),
    ]);
  });

  test('keeps a Service headless', () => {
    const addresses = listManifests(ofKinds('Service')).map((it) =>
      getField(it, 'spec', 'clusterIP'),
    );
    expect(addresses).toEqual(['None', undefined]);
  });

  test('gives the workloads back from their pods alone', () => {
    const parts = ofKinds('Pod', 'Service', 'PersistentVolumeClaim');
    expect(listIds(listManifests(parts))).toEqual(listIds(manifests));
    expect(read(parts).exported?.rebuilt).toHaveLength(4);
    expect(JSON.stringify(listManifests(parts))).not.toMatch(
      /-hash|pod-name|matchFields|"hostname"/,
    );
    expect(find(parts, 'StatefulSet')?.spec).toMatchObject({
      serviceName: 'db',
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
    });
    expect(listPodStates(runAndExport(listManifests(parts)))).toEqual(listPodStates(exported));
  });

  test('takes the template of the newest pod, in the middle of a rollout', () => {
    const pod = ofKinds('Pod').find((it) => getObjectId(it).includes('/web-'));
    const newer = JSON.stringify(pod).replaceAll('web:1', 'web:2').replaceAll('"2026-', '"2027-');
    expect(JSON.stringify(find([JSON.parse(newer), pod], 'Deployment'))).toContain('web:2');
  });

  test('does not count an evicted pod as a replica', () => {
    const pods = ofKinds('Pod').filter((pod) => getObjectId(pod).includes('/web-'));
    const evicted = { ...pods[0], status: { phase: 'Failed' } };
    expect(find([evicted, ...pods], 'Deployment')?.spec).toMatchObject({ replicas: 2 });
  });

  test('gives a Deployment back from its latest ReplicaSet, even if that is the older one', () => {
    const [current] = ofKinds('ReplicaSet');
    const undone = JSON.stringify(current)
      .replace(/revision":"1"/, 'revision":"0"')
      .replaceAll('web:1', 'web:undone')
      .replaceAll('"2026-', '"2027-');
    const spec = find([current, JSON.parse(undone)], 'Deployment')?.spec;
    expect(spec).toMatchObject({
      replicas: 2,
      template: { spec: { containers: [{ image: 'example.com/web:1' }] } },
    });
    expect(getField(spec, 'selector')).toEqual({ matchLabels: { app: 'web' } });
  });

  test('may be a list whose items have no kind', () => {
    const items = ofKinds('Deployment').map(({ apiVersion: _, kind: __, ...item }) => item);
    const text = JSON.stringify({ apiVersion: 'apps/v1', kind: 'DeploymentList', items });
    expect(readApp([file('a.json', text)]).objects).toMatchObject([
      { manifest: { kind: 'Deployment' } },
    ]);
  });

  test('counts toward the limits only with what is left', () => {
    const [event] = ofKinds('Event');
    const message = 'x'.repeat(APP_LIMITS.characters / APP_LIMITS.objects);
    const events = Array.from({ length: APP_LIMITS.objects + 1 }, () => ({ ...event, message }));
    const app = ofKinds('Deployment', 'Service');
    const small = toList(app);
    expect(shrinkExports(small)).toBe(small);
    const { objects } = readApp(shrinkExports(toList([...app, ...events])));
    expect(objects.map(({ manifest }) => manifest)).toEqual(listManifests(app));
  });

  test('is still located in its file if an earlier release has applied all of it', () => {
    const applied = ofKinds('Pod', 'Deployment');
    const app = withAppliedObjects(read(applied), applied);
    const place = locateInApp(app, ['timeline', 0, 'objects', applied.length - 1]);
    expect(place).toMatchObject({ file: 'export.json', title: 'Deployment web' });
  });
});

describe('of a real cluster’s objects', () => {
  const create = (id: string, fields: object = {}, metadata: object = {}) => {
    const [kind, name, namespace] = id.split(' ');
    return {
      apiVersion: 'v1',
      kind,
      metadata: { name, namespace, uid: 'a', ...metadata },
      ...fields,
    };
  };
  const ownedBy = (apiVersion: string, kind: string) => ({
    ownerReferences: [{ apiVersion, kind, name: 'main', controller: true }],
  });
  const listTitles = (items: readonly unknown[]) =>
    read(items).objects.flatMap(({ source }) => source?.title ?? []);
  const bind = (name: string, namespace: string) =>
    create(`ClusterRoleBinding ${name}`, { roleRef: { name }, subjects: [{ namespace }] });
  const hook = (name: string, namespace: string) =>
    create(`ValidatingWebhookConfiguration ${name}`, {
      webhooks: [{ clientConfig: { service: { namespace, name } } }],
    });

  test('only those of the app stay', () => {
    const kept = [
      create('Service outside shop'),
      create('Endpoints outside shop'),
      create('ClusterRole reader'),
      bind('reader', 'shop'),
      hook('outside', 'shop'),
      create('Pod broker shop', {}, ownedBy('example.com/v1', 'Broker')),
    ];
    const dropped = [
      create('Service controller ingress-nginx'),
      create('Secret release shop', { type: 'helm.sh/release.v1' }),
      create('ClusterRole proxy'),
      bind('proxy', 'kube-system'),
      hook('controller', 'ingress-nginx'),
      create('Pod static shop', {}, ownedBy('v1', 'Node')),
      create('Pod leaving shop', {}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
      create('CustomResourceDefinition unused', { spec: { group: 'example.com' } }),
    ];
    expect(listTitles([...dropped, ...kept])).toEqual(
      kept.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
    );
  });

  test('an add-on stays if nothing else was exported', () => {
    expect(listTitles([create('Service controller ingress-nginx')])).toEqual([
      'Service controller',
    ]);
  });

  test('a volume that was made by hand is free for its claim again', () => {
    const claimRef = { namespace: 'default', name: 'data' };
    const objects = [
      create('PersistentVolume disk', { spec: { claimRef: { ...claimRef, uid: 'b' } } }),
      create('PersistentVolumeClaim data', { spec: { volumeName: 'disk', storageClassName: '' } }),
      create('PersistentVolumeClaim other', { spec: { volumeName: 'gone', storageClassName: '' } }),
    ];
    expect(listManifests(objects).map(({ spec }) => spec)).toEqual([
      { claimRef },
      { volumeName: 'disk', storageClassName: '' },
      {},
    ]);
  });

  test('a manifest keeps what its author wrote', () => {
    const metadata = { name: 'dns', namespace: 'kube-system', creationTimestamp: null };
    const written = {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { clusterIP: '10.96.0.9' },
    };
    expect(listManifests([written, create('Service kubernetes default')])).toEqual([written]);
  });
});
