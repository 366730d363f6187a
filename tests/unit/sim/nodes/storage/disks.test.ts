import { describe, expect, test } from 'vitest';
import { randomUint32 } from '../../../../../src/sim/base/kernel/random';
import {
  PROVIDER_ID,
  type ProviderState,
} from '../../../../../src/sim/control-plane/cloud-controller-manager/types';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  VolumeAttachment,
} from '../../../../../src/sim/kube/api/storage';
import type { KubeEvent, Node, Pod } from '../../../../../src/sim/kube/api/types';
import { PROVISIONERS } from '../../../../../src/sim/kube/config/storageSpec';
import type { KubeletState } from '../../../../../src/sim/nodes/host/kubeletTypes';
import { KubeCluster } from '../../../../support/kubeCluster';
import { listSeeds } from '../../../../support/seeds';

const HERE = '/api/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const MANAGER = 'controller-manager';

/** These tests run for minutes of simulated time, so leader election is off. */
function boot(driver: string, more = {}) {
  return new KubeCluster({
    cluster: {
      nodes: ['node-a', 'node-b'].map((name) => ({
        name,
        labels: { 'topology.kubernetes.io/zone': 'a' },
      })),
      etcd: { members: 1 },
      controllers: { flags: { 'leader-elect': false } },
      storage: { driver, ...more },
      ...(driver !== 'local' && { cloud: { flags: { 'leader-elect': false } } }),
    },
    ...(driver === 'in-tree' && { kubeVersion: '1.22.17' }),
    ready: 8,
  }).fork();
}

function createClaim(cluster: KubeCluster, name = 'c') {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '500Mi' } } };
  cluster.request('POST', `${HERE}/persistentvolumeclaims`, { metadata: { name }, spec });
}
const onNode = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
function createPodWithClaim(cluster: KubeCluster, name: string, where: object, claimName = 'c') {
  const containers = [
    { name: 'c', image: 'nginx:1', volumeMounts: [{ name: 'data', mountPath: '/d' }] },
  ];
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
  cluster.request('POST', `${HERE}/pods`, {
    metadata: { name },
    spec: { containers, volumes, ...where },
  });
}
const crash = (cluster: KubeCluster, target: string) =>
  cluster.runAction({ do: 'crash', target, signal: 'KILL' });
const restart = (cluster: KubeCluster, target: string) =>
  cluster.runAction({ do: 'restart', target });

const volumes = (cluster: KubeCluster) =>
  cluster.listStored<PersistentVolume>('/registry/persistentvolumes/');
const claims = (cluster: KubeCluster) =>
  cluster.listStored<PersistentVolumeClaim>('/registry/persistentvolumeclaims/');
const attachments = (cluster: KubeCluster) =>
  cluster.listStored<VolumeAttachment>('/registry/volumeattachments/');
const nodes = (cluster: KubeCluster) => cluster.listStored<Node>('/registry/minions/');
const disks = (cluster: KubeCluster) => cluster.getState<ProviderState>(PROVIDER_ID).volumes;
const getAttachedNodes = (cluster: KubeCluster) =>
  disks(cluster).map(({ attachedTo }) => attachedTo);
const running = (cluster: KubeCluster) =>
  cluster
    .listStored<Pod>('/registry/pods/')
    .flatMap(({ metadata, status }) => (status.phase === 'Running' ? metadata.name : []));
const getEventMessages = (cluster: KubeCluster, reason: RegExp) =>
  cluster
    .listStored<KubeEvent>('/registry/events/')
    .filter((item) => reason.test(item.reason ?? ''))
    .map(({ message }) => message?.replace(/pvc-[\da-f-]{36}/g, 'PV'));

const clustersByDriver = new Map<string, KubeCluster>();
/** Returns a cluster in which pod `a` runs on node-a with the claim `c`. */
function createClusterWithVolumeInUse(driver: string) {
  if (!clustersByDriver.has(driver)) {
    const cluster = boot(driver);
    createClaim(cluster);
    createPodWithClaim(cluster, 'a', onNode('node-a'));
    cluster.runFor(20);
    expect(running(cluster)).toEqual(['a']);
    clustersByDriver.set(driver, cluster);
  }
  return (clustersByDriver.get(driver) as KubeCluster).fork();
}

describe('the provisioner', () => {
  test('creates a volume on the node the scheduler selects, and none for a pod that sets nodeName', () => {
    const cluster = createClusterWithVolumeInUse('local');
    expect(getEventMessages(cluster, /^Provisioning/)).toEqual([
      'External provisioner is provisioning volume for claim "default/c"',
      'Successfully provisioned volume PV',
    ]);
    createClaim(cluster, 'd');
    createPodWithClaim(cluster, 'b', { nodeName: 'node-b' }, 'd');
    cluster.runFor(16);
    expect(running(cluster)).toEqual(['a']);
    expect(
      volumes(cluster).map(
        ({ spec }) =>
          spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values,
      ),
    ).toEqual([['node-a']]);
    // The workaround: annotate the claim as the scheduler would have.
    const annotations = { 'volume.kubernetes.io/selected-node': 'node-b' };
    cluster.request(
      'PATCH',
      `${HERE}/persistentvolumeclaims/d`,
      { metadata: { annotations } },
      MERGE,
    );
    cluster.runFor(20);
    expect(running(cluster)).toEqual(['a', 'b']);
  });

  test('creates nothing while stopped, spreads numbered claims with Immediate binding, and keeps volumes with Retain', () => {
    const cluster = boot('local', { volumeBindingMode: 'Immediate', reclaimPolicy: 'Retain' });
    crash(cluster, 'provisioner');
    for (const name of ['data-db-0', 'data-db-1']) createClaim(cluster, name);
    cluster.runFor(2);
    expect(volumes(cluster)).toEqual([]);
    restart(cluster, 'provisioner');
    cluster.runFor(2);
    expect(
      new Set(volumes(cluster).map(({ spec }) => JSON.stringify(spec.nodeAffinity))).size,
    ).toBe(2);
    cluster.request('DELETE', `${HERE}/persistentvolumeclaims/data-db-0`);
    cluster.runFor(2);
    expect(
      volumes(cluster)
        .map(({ status }) => status?.phase)
        .sort(),
    ).toEqual(['Bound', 'Released']);
  });

  test('sends the pod back to the scheduler when it is over quota', () => {
    const cluster = boot('csi');
    cluster.runAction({ do: 'cloud', quota: { volumes: 0 } });
    createClaim(cluster);
    createPodWithClaim(cluster, 'a', {});
    cluster.runFor(6);
    expect(getEventMessages(cluster, /ProvisioningFailed/)).toEqual([
      'failed to provision volume with StorageClass "standard": rpc error: code = ResourceExhausted desc = quota exceeded: volumes (limit 0)',
    ]);
    expect(getEventMessages(cluster, /FailedScheduling/).join()).toContain(
      'provisioning failed for PVC "c"',
    );
    cluster.runAction({ do: 'cloud', quota: { volumes: 1 } });
    cluster.runFor(25);
    expect(running(cluster)).toEqual(['a']);
  });
});

describe.each(['csi', 'in-tree'])('disks with the %s driver', (driver) => {
  const isCsi = driver === 'csi';

  test('a disk follows its pods, attaches to one node at a time, and is deleted with its claim', () => {
    const cluster = createClusterWithVolumeInUse(driver);
    expect([running(cluster), getAttachedNodes(cluster)]).toEqual([['a'], ['node-a']]);
    expect(attachments(cluster)).toHaveLength(isCsi ? 1 : 0);
    expect(claims(cluster)[0]?.status?.capacity).toEqual({ storage: '1Gi' });
    // The restarted manager has to rediscover where the disk is attached.
    crash(cluster, MANAGER);
    restart(cluster, MANAGER);
    createPodWithClaim(cluster, 'b', onNode('node-b'));
    cluster.runFor(12);
    expect(running(cluster)).toEqual(['a']);
    expect(getEventMessages(cluster, /AttachVolume/)).toEqual([
      'AttachVolume.Attach succeeded for volume "PV" ',
      'Multi-Attach error for volume "PV" Volume is already used by pod(s) a',
    ]);
    cluster.request('DELETE', `${HERE}/pods/a`);
    cluster.runFor(20);
    expect([running(cluster), getAttachedNodes(cluster)]).toEqual([['b'], ['node-b']]);
    for (const what of ['pods', 'persistentvolumeclaims'])
      cluster.request('DELETE', `${HERE}/${what}`);
    cluster.runFor(32);
    expect([...volumes(cluster), ...attachments(cluster), ...disks(cluster)]).toEqual([]);
    const callers = cluster.events.filter(
      ({ to, body }) => to === PROVIDER_ID && 'call' in body && /Volume/.test(String(body.call)),
    );
    expect([...new Set(callers.map(({ from }) => from))].sort()).toEqual(
      isCsi ? ['storage/attacher', 'storage/provisioner'] : [`controllers/${MANAGER}`],
    );
  });

  test('a volume that is deleted before its claim leaks its disk, unless a finalizer protects it', () => {
    const cluster = createClusterWithVolumeInUse(driver);
    for (const path of [
      '/api/v1/persistentvolumes',
      `${HERE}/pods`,
      `${HERE}/persistentvolumeclaims`,
    ])
      cluster.request('DELETE', path);
    cluster.runFor(20);
    expect([volumes(cluster), getAttachedNodes(cluster)]).toEqual([[], isCsi ? [] : ['']]);
  });
});

test('an unreachable node keeps its disk for 6 minutes after its pod is deleted, or until it is tainted out-of-service', () => {
  const cluster = createClusterWithVolumeInUse('csi');
  crash(cluster, 'node-a');
  cluster.request('DELETE', `${HERE}/pods/a`);
  cluster.runFor(10);
  cluster.request('DELETE', `${HERE}/pods/a?gracePeriodSeconds=0`);
  const since = cluster.now;
  createPodWithClaim(cluster, 'b', onNode('node-b'));
  cluster.runFor(1);
  expect(getEventMessages(cluster, /FailedAttach/)).toEqual([
    `Multi-Attach error for volume "PV" Volume is already exclusively attached to one node and can't be attached to another`,
  ]);
  const tainted = cluster.fork();
  const taints = [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }];
  tainted.request('PATCH', '/api/v1/nodes/node-a', { spec: { taints } }, MERGE);
  tainted.runFor(15);
  expect(running(tainted)).toEqual(['b']);
  // Stop the scheduler: nothing is left to schedule, and its lease renewals are most of the events.
  crash(cluster, 'scheduler');
  cluster.runUntil(since + 359);
  expect(attachments(cluster).map(({ metadata }) => metadata.deletionTimestamp)).toEqual([
    undefined,
  ]);
  cluster.runFor(12);
  expect([running(cluster), getAttachedNodes(cluster)]).toEqual([['b'], ['node-b']]);
});

test('a pod gets events for a stopped attacher and for a cloud outage', () => {
  const cluster = boot('csi');
  crash(cluster, 'attacher');
  createClaim(cluster);
  createPodWithClaim(cluster, 'a', {});
  cluster.runFor(10);
  crash(cluster, 'scheduler');
  cluster.runFor(120);
  cluster.runAction({ do: 'cloud', outage: true });
  restart(cluster, 'attacher');
  cluster.runFor(2);
  expect(getEventMessages(cluster, /FailedAttach|FailedMount/)).toEqual(
    [
      `timed out waiting for external-attacher of ${PROVISIONERS.csi} CSI driver to attach volume PV`,
      'rpc error: code = Unavailable desc = the provider is unavailable',
    ].map((why) => `AttachVolume.Attach failed for volume "PV" : ${why}`),
  );
  expect(running(cluster)).toEqual([]);
  cluster.runAction({ do: 'cloud', outage: false });
  cluster.runFor(15);
  expect(running(cluster)).toEqual(['a']);
});

test('a pod created while its disk is being detached waits for the next attach', () => {
  const cluster = createClusterWithVolumeInUse('csi');
  crash(cluster, 'attacher');
  cluster.request('DELETE', `${HERE}/pods/a`);
  cluster.runFor(14);
  createPodWithClaim(cluster, 'b', onNode('node-a'));
  cluster.runFor(14);
  expect(running(cluster)).toEqual([]);
  restart(cluster, 'attacher');
  cluster.runFor(8);
  expect(running(cluster)).toEqual(['b']);
});

const SEEDS = listSeeds(1);

test.each(SEEDS)(
  'under random faults (seed %i) no volume has two claims or two nodes, and everything can be deleted at the end',
  (seed) => {
    const cluster = createClusterWithVolumeInUse('csi');
    const processes = [MANAGER, 'provisioner', 'attacher', 'node-a', 'node-b'];
    let randomCount = 0;
    const pickRandom = <T>(...all: T[]) =>
      all[randomUint32(seed, 'faults', randomCount++) % all.length] as T;
    const clearFaults = () => {
      for (const target of processes) {
        cluster.runAction({ do: 'resume', target });
        restart(cluster, target);
      }
      cluster.runAction({ do: 'cloud', outage: false });
    };
    const check = () => {
      const bound = claims(cluster).filter(({ status }) => status?.phase === 'Bound');
      for (const { metadata, spec } of bound)
        expect(
          volumes(cluster).find((item) => item.metadata.name === spec.volumeName)?.spec.claimRef
            ?.uid,
        ).toBe(metadata.uid);
      // The provider attaches a disk to one instance, so no other Node may list it and no pod may
      // use it elsewhere.
      const getAttachedNode = (name = '') =>
        disks(cluster).find((item) => name.endsWith(item.name))?.attachedTo;
      for (const { metadata, status } of nodes(cluster)) {
        for (const { name } of status.volumesAttached ?? [])
          expect(getAttachedNode(name)).toBe(metadata.name);
        const { machine, disks: mounts } = cluster.getState<KubeletState>(
          `kubelet/${metadata.name}`,
        );
        for (const { uid, sandbox } of machine.pods.values())
          if (sandbox?.isReady)
            expect(getAttachedNode(mounts?.[uid]?.names[0])).toBe(metadata.name);
      }
      for (const { metadata } of [...claims(cluster), ...volumes(cluster), ...attachments(cluster)])
        if (metadata.deletionTimestamp) expect(metadata.finalizers?.length).toBeGreaterThan(0);
    };
    for (let round = 0; round < 30; round += 1) {
      const [pod, name] = [pickRandom('a', 'b', 'c'), pickRandom('c', 'd')];
      createClaim(cluster, name);
      if (pickRandom(true, false))
        createPodWithClaim(cluster, pod, onNode(pickRandom('node-a', 'node-b')), name);
      else
        cluster.request(
          'DELETE',
          `${HERE}/${pickRandom(`pods/${pod}`, `pods/${pod}?gracePeriodSeconds=0`, `persistentvolumeclaims/${name}`)}`,
        );
      cluster.runFor(pickRandom(0.01, 0.05, 1));
      const target = pickRandom(...processes);
      pickRandom(
        clearFaults,
        clearFaults,
        clearFaults,
        () => crash(cluster, target),
        () => cluster.runAction({ do: 'pause', target }),
        () => cluster.runAction({ do: 'cloud', outage: true }),
      )();
      for (let sample = 0; sample < 6; sample += 1) {
        cluster.runFor(0.5);
        check();
      }
    }
    clearFaults();
    for (const what of ['pods', 'persistentvolumeclaims'])
      cluster.request('DELETE', `${HERE}/${what}`);
    const left = () => [...claims(cluster), ...volumes(cluster), ...attachments(cluster)];
    while (left().length > 0 && cluster.now < 600) cluster.runFor(5);
    expect(left()).toEqual([]);
    expect(getAttachedNodes(cluster).filter(Boolean)).toEqual([]);
  },
);

test('a disk that was detached with its deleted instance is attached to the new one within a minute', () => {
  const cluster = createClusterWithVolumeInUse('csi');
  cluster.runAction({ do: 'machine', target: 'node-a', to: 'delete' });
  cluster.runFor(5);
  expect(getAttachedNodes(cluster)).toEqual(['']);
  cluster.runAction({ do: 'machine', target: 'node-a', to: 'start' });
  cluster.runFor(62);
  expect(getAttachedNodes(cluster)).toEqual(['node-a']);
});

test('the six-minute forced detach timer starts when the pod is deleted, not when its Node is', () => {
  const cluster = createClusterWithVolumeInUse('csi');
  crash(cluster, 'node-a');
  cluster.request('DELETE', '/api/v1/nodes/node-a');
  cluster.runUntilTrue(() => running(cluster).length === 0, 90);
  const since = cluster.now;
  crash(cluster, 'scheduler');
  cluster.runUntil(since + 358);
  expect(getAttachedNodes(cluster)).toEqual(['node-a']);
  cluster.runFor(12);
  expect(getAttachedNodes(cluster)).toEqual(['']);
});
