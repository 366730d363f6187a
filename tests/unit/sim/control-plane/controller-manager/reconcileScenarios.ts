/** Small runs that together take every transition of every reconcile statechart. */

import { PROVISIONERS } from '../../../../../src/sim/kube/config/storageSpec';
import { createCertificateRequest } from '../../../../support/certificateRequest';
import { batchJob, KubeCluster, webDeployment } from '../../../../support/kubeCluster';

interface ReconcileScenario {
  readonly boot?: () => KubeCluster;
  play(cluster: KubeCluster): void;
}

const CORE = '/api/v1/namespaces/default';
const APPS = '/apis/apps/v1/namespaces/default';
const BATCH = '/apis/batch/v1/namespaces/default';
const VOLUMES = '/api/v1/persistentvolumes';
const CLAIMS = `${CORE}/persistentvolumeclaims`;
const STORAGE = '/apis/storage.k8s.io/v1';
const MANAGER = 'controller-manager';
const CLOUD_MANAGER = 'cloud-controller-manager';
/** A finalizer that no controller removes, so that an object stays after its deletion. */
const HELD = { finalizers: ['example.org/hold'] };
const NO_ELECTION = { 'leader-elect': false };

export function bootCluster(cluster: object = {}, flags: object = {}, rest: object = {}) {
  const etcd = { members: 1, heartbeat: '500ms', election: '2500ms' };
  const controllers = { flags: { ...NO_ELECTION, ...flags } };
  return new KubeCluster({
    cluster: { nodes: 1, etcd, controllers, clients: [{ name: 'c1' }], ...cluster },
    ready: 10,
    ...rest,
  });
}

function send(
  cluster: KubeCluster,
  method: 'POST' | 'PATCH' | 'DELETE',
  path: string,
  body: object | undefined,
  seconds: number,
) {
  const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
  const response = cluster.request(method, path, body, headers);
  if (response.code >= 300) throw new Error(`${method} ${path}: ${JSON.stringify(response.body)}`);
  cluster.runFor(seconds);
  return response.body as { metadata: { name: string; uid: string; namespace?: string } };
}
const create = (cluster: KubeCluster, path: string, body: object, seconds = 0.5) =>
  send(cluster, 'POST', path, body, seconds);
const patch = (cluster: KubeCluster, path: string, body: object, seconds = 0.5) =>
  send(cluster, 'PATCH', path, body, seconds);
const remove = (
  cluster: KubeCluster,
  path: string,
  seconds = 0.5,
  propagationPolicy = 'Background',
) => send(cluster, 'DELETE', path, { propagationPolicy }, seconds);

/** The process gets all the changes at once, so its keys are reconciled after the last change. */
function whilePaused(cluster: KubeCluster, target: string, change: () => void, seconds = 0.5) {
  cluster.runAction({ do: 'pause', target });
  change();
  cluster.runAction({ do: 'resume', target });
  cluster.runFor(seconds);
}

/** Rejects an operation by means of a webhook that has no server. */
function reject(cluster: KubeCluster, operation: string, resource: string) {
  const rule = {
    operations: [operation],
    apiGroups: ['*'],
    apiVersions: ['*'],
    resources: [resource],
  };
  const webhook = {
    name: 'reject.example.org',
    clientConfig: { service: { namespace: 'default', name: 'none' } },
    rules: [rule],
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
  };
  create(cluster, '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
    metadata: { name: resource },
    webhooks: [webhook],
  });
}

/** Stores an object that validation rejects, as one left by an older release would be. */
function storeChanged(cluster: KubeCluster, key: string, change: object) {
  const [stored] = cluster.listStored<never>(key) as { spec: object }[];
  const value = JSON.stringify({ ...stored, spec: { ...stored?.spec, ...change } });
  cluster.runAction({ do: 'put', client: 'c1', member: 'e1', key, value, timeout: 1e6 });
  cluster.runFor(1);
}

const QUICK = { terminationGracePeriodSeconds: 1 };
const workload = (replicas: number, spec: object = {}, metadata: object = {}) => ({
  metadata: { name: 'web', ...metadata },
  spec: { ...webDeployment(replicas, 'nginx:1', QUICK).spec, ...spec },
});
const withImage = (image: string) => ({
  spec: { template: webDeployment(1, image, QUICK).spec.template },
});
const pod = (name: string, spec: object = {}, metadata: object = {}) => ({
  metadata: { name, ...metadata },
  spec: { containers: [{ name: 'c', image: 'nginx:1' }], ...QUICK, ...spec },
});
const accessModes = ['ReadWriteOnce'];
const claim = (name: string, spec: object = {}) => ({
  metadata: { name },
  spec: { accessModes, resources: { requests: { storage: '1Gi' } }, ...spec },
});
const volume = (name: string, spec: object = {}, metadata: object = {}) => ({
  metadata: { name, ...metadata },
  spec: { accessModes, capacity: { storage: '1Gi' }, hostPath: { path: '/tmp/a' }, ...spec },
});
const usesClaim = (claimName: string) => ({
  containers: [{ name: 'c', image: 'nginx:1', volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
  volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }],
});
const service = (name: string, spec: object = {}) => ({
  metadata: { name },
  spec: { ports: [{ port: 80 }], ...spec },
});
const cronJob = (name: string, spec: object = {}, metadata: object = {}) => ({
  metadata: { name, ...metadata },
  spec: { schedule: '* * * * *', jobTemplate: { spec: batchJob('j', 'sleep 600').spec }, ...spec },
});

const SHORT_GRACE = { 'node-monitor-grace-period': '12s' };
const bootCloud = (more: object = {}) =>
  bootCluster(
    {
      nodes: ['a', 'b', 'c'].map((name) => ({ name, zone: 'east' })),
      cloud: { flags: { ...NO_ELECTION, 'node-status-update-frequency': '30s' } },
      ...more,
    },
    SHORT_GRACE,
    { ready: 16 },
  );

export const RECONCILE_SCENARIOS: Readonly<Record<string, ReconcileScenario>> = {
  'a Deployment is rolled out, paused, scaled and deleted': {
    play(cluster) {
      const path = `${APPS}/deployments/web`;
      create(
        cluster,
        `${APPS}/deployments`,
        workload(2, { minReadySeconds: 1, revisionHistoryLimit: 0 }, HELD),
        6,
      );
      patch(cluster, path, withImage('nginx:1.28'), 12);
      patch(cluster, path, { spec: { replicas: 1 } });
      patch(cluster, path, { spec: { paused: true, replicas: 3 } });
      patch(
        cluster,
        path,
        {
          spec: {
            paused: false,
            strategy: { type: 'Recreate', rollingUpdate: null },
            ...withImage('nginx:1').spec,
          },
        },
        8,
      );
      storeChanged(cluster, '/registry/deployments/default/web', { selector: {} });
      storeChanged(cluster, '/registry/deployments/default/web', {
        selector: workload(1).spec.selector,
      });
      remove(cluster, path, 1, 'Foreground');
      patch(cluster, path, { metadata: { finalizers: null } });
    },
  },
  'a ReplicaSet and a ReplicationController get their pods': {
    play(cluster) {
      create(cluster, `${APPS}/replicasets`, workload(3));
      remove(cluster, `${APPS}/replicasets/web`, 0.5, 'Orphan');
      create(cluster, `${CORE}/replicationcontrollers`, workload(1, { selector: { app: 'web' } }));
    },
  },
  'slow workers act on objects that have changed meanwhile': {
    boot() {
      const names = ['replicaset', 'daemonset', 'job', 'cronjob'];
      const syncTime = Object.fromEntries(names.map((name) => [`${name}-controller`, '1s']));
      return bootCluster({ controllers: { flags: NO_ELECTION, syncTime } });
    },
    play(cluster) {
      create(cluster, `${APPS}/replicasets`, workload(1));
      create(cluster, `${APPS}/daemonsets`, workload(1, { replicas: undefined }));
      create(cluster, `${BATCH}/jobs`, batchJob('j', 'sleep 600'));
      const { name, uid } = create(
        cluster,
        `${BATCH}/cronjobs`,
        cronJob('yearly', { schedule: '@yearly' }),
        10,
      ).metadata;
      // The pods lose their owners before the workers delete them, so no deletion is observed.
      patch(cluster, `${APPS}/replicasets/web`, { spec: { replicas: 0 } }, 0);
      patch(
        cluster,
        `${APPS}/daemonsets/web`,
        { spec: { template: { spec: { nodeSelector: { a: 'b' } } } } },
        0,
      );
      patch(cluster, `${BATCH}/jobs/j`, { spec: { parallelism: 0 } }, 0.1);
      for (const { metadata } of cluster.listStored('/registry/pods/default/'))
        patch(
          cluster,
          `${CORE}/pods/${metadata.name}`,
          { metadata: { ownerReferences: null, labels: null } },
          0,
        );
      cluster.runFor(5);
      const ownerReferences = [
        { apiVersion: 'batch/v1', kind: 'CronJob', name, uid, controller: true },
      ];
      create(cluster, `${BATCH}/jobs`, {
        ...batchJob('j', 'true'),
        metadata: { name: 'unexpected', ownerReferences },
      });
      remove(cluster, `${BATCH}/cronjobs/yearly`, 3);
    },
  },
  'an ordered StatefulSet grows, is updated, shrinks and is deleted': {
    play(cluster) {
      const path = `${APPS}/statefulsets/web`;
      create(cluster, `${APPS}/statefulsets`, workload(2), 8);
      patch(cluster, path, withImage('nginx:1.28'), 12);
      patch(cluster, path, { spec: { replicas: 1 } }, 3);
      patch(cluster, `${CORE}/pods/web-0/status`, { status: { phase: 'Failed' } }, 6);
      reject(cluster, 'UPDATE', 'pods');
      storeChanged(cluster, '/registry/statefulsets/default/web', {
        volumeClaimTemplates: [claim('data')],
      });
      remove(cluster, path, 4, 'Orphan');
    },
  },
  'a parallel StatefulSet cannot create its third pod': {
    play(cluster) {
      create(cluster, `${APPS}/statefulsets`, workload(2, { podManagementPolicy: 'Parallel' }), 4);
      reject(cluster, 'CREATE', 'pods');
      patch(cluster, `${APPS}/statefulsets/web`, { spec: { replicas: 3 } });
      remove(cluster, `${APPS}/statefulsets/web`);
    },
  },
  'a DaemonSet is updated and deleted': {
    boot: () => bootCluster({ nodes: 3 }),
    play(cluster) {
      const path = `${APPS}/daemonsets/web`;
      create(cluster, `${APPS}/daemonsets`, workload(1, { replicas: undefined }), 4);
      patch(cluster, path, withImage('nginx:1.28'), 4);
      patch(cluster, path, { spec: { updateStrategy: { type: 'OnDelete', rollingUpdate: null } } });
      remove(cluster, path, 4, 'Foreground');
    },
  },
  'Jobs succeed, fail, shrink and are deleted': {
    play(cluster) {
      const jobs = `${BATCH}/jobs`;
      create(cluster, jobs, batchJob('succeeds', 'true'));
      create(cluster, jobs, batchJob('fails', 'false', { backoffLimit: 1 }));
      create(cluster, jobs, batchJob('foreign', 'true', { managedBy: 'example.org/queue' }));
      create(cluster, jobs, batchJob('shrinks', 'sleep 600', { parallelism: 3 }), 0);
      patch(cluster, `${jobs}/shrinks`, { spec: { parallelism: 1 } }, 22);
      remove(cluster, `${jobs}/shrinks`, 2, 'Foreground');
      remove(cluster, `${jobs}/succeeds`);
    },
  },
  'a Job fails late before 1.26': {
    boot: () => bootCluster({}, {}, { kubeVersion: '1.25.0' }),
    play: (cluster) =>
      create(cluster, `${BATCH}/jobs`, batchJob('fails', 'false', { backoffLimit: 1 }), 14),
  },
  'CronJobs run under each policy': {
    play(cluster) {
      const cronJobs = `${BATCH}/cronjobs`;
      create(cluster, cronJobs, cronJob('forbids', { concurrencyPolicy: 'Forbid' }));
      create(cluster, cronJobs, cronJob('replaces', { concurrencyPolicy: 'Replace' }));
      create(cluster, cronJobs, cronJob('never', { schedule: '0 0 30 2 *' }, HELD));
      patch(cluster, `${cronJobs}/never`, { spec: { suspend: true } });
      storeChanged(cluster, '/registry/cronjobs/default/never', { timeZone: 'Mars/Olympus' });
      remove(cluster, `${cronJobs}/never`, 120);
      reject(cluster, 'DELETE', 'jobs');
      cluster.runFor(50);
      remove(cluster, `${cronJobs}/forbids`);
    },
  },
  'a namespace is emptied': {
    play(cluster) {
      const path = '/api/v1/namespaces/shop';
      create(cluster, '/api/v1/namespaces', { metadata: { name: 'shop', ...HELD } });
      patch(cluster, path, { metadata: { labels: { a: 'b' } } });
      create(cluster, `${path}/pods`, pod('p', { terminationGracePeriodSeconds: 10 }), 3);
      remove(cluster, path, 25);
      patch(cluster, path, { metadata: { labels: { a: 'c' } } }, 0);
      patch(cluster, path, { metadata: { finalizers: null } }, 6);
    },
  },
  'a Service gains a pod, loses its selector and is deleted': {
    play(cluster) {
      const path = `${CORE}/services/web`;
      create(cluster, `${CORE}/services`, service('web', { selector: { app: 'web' } }));
      create(cluster, `${CORE}/pods`, pod('p', {}, { labels: { app: 'web' } }), 4);
      patch(cluster, path, { metadata: { annotations: { a: 'b' } } });
      patch(cluster, path, { spec: { selector: null } });
      remove(cluster, `${CORE}/endpoints/web`);
      remove(cluster, '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices', 2);
      remove(cluster, path);
    },
  },
  'an object loses its owners': {
    play(cluster) {
      const maps = `${CORE}/configmaps`;
      const ownerReferences = ['a', 'b'].map((name) => ({
        apiVersion: 'v1',
        kind: 'ConfigMap',
        name,
        uid: create(cluster, maps, { metadata: { name } }).metadata.uid,
      }));
      create(cluster, maps, { metadata: { name: 'owned', ownerReferences, ...HELD } }, 2);
      remove(cluster, `${maps}/a`);
      remove(cluster, `${maps}/b`);
    },
  },
  'two nodes fail, one returns, and then all fail': {
    boot: () =>
      bootCluster(
        { nodes: ['a', 'b', 'c'].map((name) => ({ name })) },
        { ...SHORT_GRACE, 'node-eviction-rate': 0.5 },
      ),
    play(cluster) {
      patch(cluster, '/api/v1/nodes/c', { spec: { unschedulable: true } });
      for (const target of ['a', 'b']) cluster.runAction({ do: 'crash', target, signal: 'KILL' });
      cluster.runFor(25);
      create(cluster, `${CORE}/pods`, pod('p', { nodeName: 'a' }));
      cluster.runAction({ do: 'restart', target: 'a' });
      cluster.runFor(12);
      for (const target of ['a', 'c']) cluster.runAction({ do: 'crash', target, signal: 'KILL' });
      cluster.runFor(25);
      create(cluster, '/api/v1/nodes', { metadata: { name: 'd' } }, 6);
    },
  },
  'claims wait, bind and lose their volumes': {
    play(cluster) {
      create(cluster, CLAIMS, claim('early', { accessModes: ['ReadWriteMany'] }));
      create(cluster, CLAIMS, claim('picky', { volumeName: 'named' }));
      create(cluster, VOLUMES, volume('named', { persistentVolumeReclaimPolicy: 'Delete' }));
      create(cluster, VOLUMES, volume('any', { storageClassName: 'manual' }));
      create(cluster, CLAIMS, claim('matched', { storageClassName: 'manual' }));
      create(cluster, CLAIMS, claim('dynamic', { storageClassName: 'missing' }));
      const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
      create(cluster, `${STORAGE}/storageclasses`, {
        metadata: { name: 'late', annotations },
        provisioner: 'example.org/disk',
        volumeBindingMode: 'WaitForFirstConsumer',
      });
      create(cluster, VOLUMES, volume('exact', { storageClassName: 'exact' }));
      create(
        cluster,
        CLAIMS,
        claim('exact', { volumeName: 'exact', storageClassName: 'exact' }),
        16,
      );
      remove(cluster, `${CLAIMS}/exact`);
      remove(cluster, `${CLAIMS}/picky`);
      remove(cluster, `${CLAIMS}/dynamic`);
      remove(cluster, `${VOLUMES}/any`);
      patch(cluster, `${VOLUMES}/any`, { metadata: { finalizers: null } }, 16);
    },
  },
  'three volumes refer to one claim': {
    play(cluster) {
      const { uid } = create(cluster, CLAIMS, claim('c')).metadata;
      const claimRef = { namespace: 'default', name: 'c', uid };
      const annotations = { 'pv.kubernetes.io/provisioned-by': 'example.org/disk' };
      create(cluster, VOLUMES, volume('first', { claimRef }));
      create(cluster, VOLUMES, volume('manual', { claimRef }));
      create(
        cluster,
        VOLUMES,
        volume(
          'provisioned',
          { claimRef, persistentVolumeReclaimPolicy: 'Delete' },
          { annotations },
        ),
      );
    },
  },
  'a claim loses its protection finalizer': {
    play(cluster) {
      const path = `${CLAIMS}/c`;
      const setFinalizers = (finalizers: string[]) =>
        patch(cluster, path, { metadata: { finalizers } });
      create(cluster, CLAIMS, claim('c'));
      setFinalizers([]);
      whilePaused(cluster, MANAGER, () => {
        setFinalizers([]);
        setFinalizers(['kubernetes.io/pvc-protection']);
      });
      whilePaused(cluster, MANAGER, () => {
        setFinalizers([]);
        remove(cluster, path);
      });
    },
  },
  'cloud machines stop, return and disappear': {
    boot: bootCloud,
    play(cluster) {
      const setZone = (name: string, zone: string) =>
        patch(cluster, `/api/v1/nodes/${name}`, {
          metadata: { labels: { 'topology.kubernetes.io/zone': zone } },
        });
      create(cluster, `${CORE}/services`, service('shop', { type: 'LoadBalancer' }), 3);
      setZone('a', 'west');
      whilePaused(cluster, CLOUD_MANAGER, () => {
        setZone('a', 'west');
        setZone('a', 'east');
        create(cluster, '/api/v1/nodes', {
          metadata: { name: 'brief', labels: { 'failure-domain.beta.kubernetes.io/zone': 'east' } },
        });
        remove(cluster, '/api/v1/nodes/brief');
      });
      cluster.runAction({ do: 'machine', target: 'b', to: 'stop' });
      cluster.runAction({ do: 'machine', target: 'c', to: 'delete' });
      cluster.runFor(32);
      cluster.runAction({ do: 'cloud', outage: true });
      cluster.runFor(6);
      cluster.runAction({ do: 'cloud', outage: false });
      cluster.runAction({ do: 'machine', target: 'b', to: 'start' });
      cluster.runAction({ do: 'machine', target: 'c', to: 'start' });
      cluster.runFor(20);
      whilePaused(
        cluster,
        CLOUD_MANAGER,
        () => {
          remove(cluster, '/api/v1/nodes/c');
          create(cluster, '/api/v1/nodes', { metadata: { name: 'd' } }, 10);
        },
        4,
      );
    },
  },
  'load balancers are deleted with and without notice': {
    boot: bootCloud,
    play(cluster) {
      const services = `${CORE}/services`;
      for (const name of ['shop', 'blog'])
        create(cluster, services, service(name, { type: 'LoadBalancer' }), 3);
      remove(cluster, `${services}/shop`, 4);
      whilePaused(
        cluster,
        CLOUD_MANAGER,
        () => {
          remove(cluster, `${services}/blog`);
          patch(cluster, `${services}/blog`, { metadata: { finalizers: null } });
        },
        4,
      );
      cluster.runAction({ do: 'cloud', quota: { loadBalancers: 0 } });
      create(cluster, services, service('denied', { type: 'LoadBalancer' }), 3);
      remove(cluster, `${services}/denied`, 1);
    },
  },
  'certificate requests are approved': {
    play(cluster) {
      const requests = '/apis/certificates.k8s.io/v1/certificatesigningrequests';
      const status = { conditions: [{ type: 'Approved', status: 'True' }] };
      const specs = {
        good: {},
        wrong: { usages: ['any'] },
        other: { signerName: 'example.org/a' },
      };
      for (const [name, spec] of Object.entries(specs)) {
        create(cluster, requests, createCertificateRequest(name, spec));
        patch(cluster, `${requests}/${name}/approval`, { status });
      }
      whilePaused(cluster, MANAGER, () => {
        create(cluster, requests, createCertificateRequest('brief'));
        remove(cluster, `${requests}/brief`);
      });
    },
  },
  'a disk moves to another node': {
    boot: () => bootCloud({ storage: { driver: 'csi' } }),
    play(cluster) {
      const on = (node: string) => ({
        ...usesClaim('c'),
        nodeSelector: { 'kubernetes.io/hostname': node },
      });
      create(cluster, CLAIMS, claim('c'));
      create(cluster, `${CORE}/pods`, pod('first', on('a')), 20);
      cluster.runAction({ do: 'crash', target: 'attacher', signal: 'KILL' });
      cluster.runAction({ do: 'restart', target: 'attacher' });
      create(cluster, `${CORE}/pods`, pod('second', on('b')), 25);
      remove(cluster, `${CORE}/pods/first`, 25);
      const spec = {
        attacher: 'example.org',
        nodeName: 'a',
        source: { persistentVolumeName: 'none' },
      };
      create(cluster, `${STORAGE}/volumeattachments`, { metadata: { name: 'foreign' }, spec });
      whilePaused(cluster, MANAGER, () => {
        const csi = { driver: PROVISIONERS.csi, volumeHandle: 'brief' };
        create(cluster, VOLUMES, volume('brief', { hostPath: undefined, csi }));
        patch(cluster, `${VOLUMES}/brief`, { metadata: { finalizers: null } });
        remove(cluster, `${VOLUMES}/brief`);
      });
    },
  },
};
