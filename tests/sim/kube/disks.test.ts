import { describe, expect, test } from 'vitest';
import { PROVIDER, type ProviderState } from '../../../src/components/cloud/types';
import type { KubeletState } from '../../../src/components/kubelet/types';
import { PROVISIONERS } from '../../../src/components/storage/types';
import { draw } from '../../../src/kernel/draw';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  VolumeAttachment,
} from '../../../src/kube/storage';
import type { KubeEvent, Node, Pod } from '../../../src/kube/types';
import { KubeCluster } from '../../support/kubeCluster';

const HERE = '/api/v1/namespaces/default';
const MERGE = { 'content-type': 'application/merge-patch+json' };
const MANAGER = 'controller-manager';

/** Minutes pass in these tests, so the managers keep no leases. */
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

function claim(cluster: KubeCluster, name = 'c') {
  const spec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '500Mi' } } };
  cluster.ask('POST', `${HERE}/persistentvolumeclaims`, { metadata: { name }, spec });
}
const on = (node: string) => ({ nodeSelector: { 'kubernetes.io/hostname': node } });
function user(cluster: KubeCluster, name: string, where: object, claimName = 'c') {
  const containers = [
    { name: 'c', image: 'nginx:1', volumeMounts: [{ name: 'data', mountPath: '/d' }] },
  ];
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
  cluster.ask('POST', `${HERE}/pods`, {
    metadata: { name },
    spec: { containers, volumes, ...where },
  });
}
const crash = (cluster: KubeCluster, target: string) =>
  cluster.act({ do: 'crash', target, signal: 'KILL' });
const restart = (cluster: KubeCluster, target: string) => cluster.act({ do: 'restart', target });

const volumes = (cluster: KubeCluster) =>
  cluster.stored<PersistentVolume>('/registry/persistentvolumes/');
const claims = (cluster: KubeCluster) =>
  cluster.stored<PersistentVolumeClaim>('/registry/persistentvolumeclaims/');
const attachments = (cluster: KubeCluster) =>
  cluster.stored<VolumeAttachment>('/registry/volumeattachments/');
const nodes = (cluster: KubeCluster) => cluster.stored<Node>('/registry/minions/');
const disks = (cluster: KubeCluster) => cluster.stateOf<ProviderState>(PROVIDER).volumes;
const holders = (cluster: KubeCluster) => disks(cluster).map(({ attachedTo }) => attachedTo);
const running = (cluster: KubeCluster) =>
  cluster
    .stored<Pod>('/registry/pods/')
    .flatMap(({ metadata, status }) => (status.phase === 'Running' ? metadata.name : []));
const said = (cluster: KubeCluster, reason: RegExp) =>
  cluster
    .stored<KubeEvent>('/registry/events/')
    .filter((one) => reason.test(one.reason ?? ''))
    .map(({ message }) => message?.replace(/pvc-[\da-f-]{36}/g, 'PV'));

const inUse = new Map<string, KubeCluster>();
/** Pod `a` runs on node-a with the claim `c`. */
function used(driver: string) {
  if (!inUse.has(driver)) {
    const cluster = boot(driver);
    claim(cluster);
    user(cluster, 'a', on('node-a'));
    cluster.for(20);
    expect(running(cluster)).toEqual(['a']);
    inUse.set(driver, cluster);
  }
  return (inUse.get(driver) as KubeCluster).fork();
}

describe('the provisioner', () => {
  test('B1-05: it makes a volume where the scheduler says, and none for a pod that names its node', () => {
    const cluster = used('local');
    expect(said(cluster, /^Provisioning/)).toEqual([
      'External provisioner is provisioning volume for claim "default/c"',
      'Successfully provisioned volume PV',
    ]);
    claim(cluster, 'd');
    user(cluster, 'b', { nodeName: 'node-b' }, 'd');
    cluster.for(16);
    expect(running(cluster)).toEqual(['a']);
    expect(
      volumes(cluster).map(
        ({ spec }) =>
          spec.nodeAffinity?.required?.nodeSelectorTerms[0]?.matchExpressions?.[0]?.values,
      ),
    ).toEqual([['node-a']]);
    // The way out: somebody writes on the claim what the scheduler would have.
    const annotations = { 'volume.kubernetes.io/selected-node': 'node-b' };
    cluster.ask('PATCH', `${HERE}/persistentvolumeclaims/d`, { metadata: { annotations } }, MERGE);
    cluster.for(20);
    expect(running(cluster)).toEqual(['a', 'b']);
  });

  test('stopped, it makes nothing; Immediate spreads numbered claims; Retain keeps', () => {
    const cluster = boot('local', { volumeBindingMode: 'Immediate', reclaimPolicy: 'Retain' });
    crash(cluster, 'provisioner');
    for (const name of ['data-db-0', 'data-db-1']) claim(cluster, name);
    cluster.for(2);
    expect(volumes(cluster)).toEqual([]);
    restart(cluster, 'provisioner');
    cluster.for(2);
    expect(
      new Set(volumes(cluster).map(({ spec }) => JSON.stringify(spec.nodeAffinity))).size,
    ).toBe(2);
    cluster.ask('DELETE', `${HERE}/persistentvolumeclaims/data-db-0`);
    cluster.for(2);
    expect(
      volumes(cluster)
        .map(({ status }) => status?.phase)
        .sort(),
    ).toEqual(['Bound', 'Released']);
  });

  test('over quota it sends the pod back to the scheduler', () => {
    const cluster = boot('csi');
    cluster.act({ do: 'cloud', quota: { volumes: 0 } });
    claim(cluster);
    user(cluster, 'a', {});
    cluster.for(6);
    expect(said(cluster, /ProvisioningFailed/)).toEqual([
      'failed to provision volume with StorageClass "standard": rpc error: code = ResourceExhausted desc = quota exceeded: volumes (limit 0)',
    ]);
    expect(said(cluster, /FailedScheduling/).join()).toContain('provisioning failed for PVC "c"');
    cluster.act({ do: 'cloud', quota: { volumes: 1 } });
    cluster.for(25);
    expect(running(cluster)).toEqual(['a']);
  });
});

describe.each(['csi', 'in-tree'])('disks by %s', (driver) => {
  const isCsi = driver === 'csi';

  test('one follows its pods, one node at a time, and goes with its claim', () => {
    const cluster = used(driver);
    expect([running(cluster), holders(cluster)]).toEqual([['a'], ['node-a']]);
    expect(attachments(cluster)).toHaveLength(isCsi ? 1 : 0);
    expect(claims(cluster)[0]?.status?.capacity).toEqual({ storage: '1Gi' });
    // The next one has to find out where the disk is.
    crash(cluster, MANAGER);
    restart(cluster, MANAGER);
    user(cluster, 'b', on('node-b'));
    cluster.for(12);
    expect(running(cluster)).toEqual(['a']);
    expect(said(cluster, /AttachVolume/)).toEqual([
      'AttachVolume.Attach succeeded for volume "PV" ',
      'Multi-Attach error for volume "PV" Volume is already used by pod(s) a',
    ]);
    cluster.ask('DELETE', `${HERE}/pods/a`);
    cluster.for(20);
    expect([running(cluster), holders(cluster)]).toEqual([['b'], ['node-b']]);
    for (const what of ['pods', 'persistentvolumeclaims']) cluster.ask('DELETE', `${HERE}/${what}`);
    cluster.for(32);
    expect([...volumes(cluster), ...attachments(cluster), ...disks(cluster)]).toEqual([]);
    const callers = cluster.events.filter(
      ({ to, body }) => to === PROVIDER && 'call' in body && /Volume/.test(String(body.call)),
    );
    expect([...new Set(callers.map(({ from }) => from))].sort()).toEqual(
      isCsi ? ['storage/attacher', 'storage/provisioner'] : [`controllers/${MANAGER}`],
    );
  });

  test('a volume that is deleted before its claim leaves its disk behind, unless a finalizer guards it', () => {
    const cluster = used(driver);
    for (const path of [
      '/api/v1/persistentvolumes',
      `${HERE}/pods`,
      `${HERE}/persistentvolumeclaims`,
    ])
      cluster.ask('DELETE', path);
    cluster.for(20);
    expect([volumes(cluster), holders(cluster)]).toEqual([[], isCsi ? [] : ['']]);
  });
});

test('a silent node keeps its disk for 6 minutes after its pod has gone, or until it is out of service', () => {
  const cluster = used('csi');
  crash(cluster, 'node-a');
  cluster.ask('DELETE', `${HERE}/pods/a`);
  cluster.for(10);
  cluster.ask('DELETE', `${HERE}/pods/a?gracePeriodSeconds=0`);
  const since = cluster.now;
  user(cluster, 'b', on('node-b'));
  cluster.for(1);
  expect(said(cluster, /FailedAttach/)).toEqual([
    `Multi-Attach error for volume "PV" Volume is already exclusively attached to one node and can't be attached to another`,
  ]);
  const tainted = cluster.fork();
  const taints = [{ key: 'node.kubernetes.io/out-of-service', effect: 'NoExecute' }];
  tainted.ask('PATCH', '/api/v1/nodes/node-a', { spec: { taints } }, MERGE);
  tainted.for(15);
  expect(running(tainted)).toEqual(['b']);
  // Nothing more is to be scheduled, and its lease is most of what happens.
  crash(cluster, 'scheduler');
  cluster.until(since + 359);
  expect(attachments(cluster).map(({ metadata }) => metadata.deletionTimestamp)).toEqual([
    undefined,
  ]);
  cluster.for(12);
  expect([running(cluster), holders(cluster)]).toEqual([['b'], ['node-b']]);
});

test("the pod hears of an attacher that is away, and of the cloud's outage", () => {
  const cluster = boot('csi');
  crash(cluster, 'attacher');
  claim(cluster);
  user(cluster, 'a', {});
  cluster.for(10);
  crash(cluster, 'scheduler');
  cluster.for(120);
  cluster.act({ do: 'cloud', outage: true });
  restart(cluster, 'attacher');
  cluster.for(2);
  expect(said(cluster, /FailedAttach|FailedMount/)).toEqual(
    [
      `timed out waiting for external-attacher of ${PROVISIONERS.csi} CSI driver to attach volume PV`,
      'rpc error: code = Unavailable desc = the provider is unavailable',
    ].map((why) => `AttachVolume.Attach failed for volume "PV" : ${why}`),
  );
  expect(running(cluster)).toEqual([]);
  cluster.act({ do: 'cloud', outage: false });
  cluster.for(15);
  expect(running(cluster)).toEqual(['a']);
});

test('a pod that comes while its disk is being detached waits for the next attaching', () => {
  const cluster = used('csi');
  crash(cluster, 'attacher');
  cluster.ask('DELETE', `${HERE}/pods/a`);
  cluster.for(14);
  user(cluster, 'b', on('node-a'));
  cluster.for(14);
  expect(running(cluster)).toEqual([]);
  restart(cluster, 'attacher');
  cluster.for(8);
  expect(running(cluster)).toEqual(['b']);
});

const SEEDS = Array.from({ length: process.env.ORRERY_FULL ? 40 : 1 }, (_, i) => i + 1);

test.each(SEEDS)(
  'under random faults (seed %i) no volume has two claims or two nodes, and in the end all goes',
  (seed) => {
    const cluster = used('csi');
    const processes = [MANAGER, 'provisioner', 'attacher', 'node-a', 'node-b'];
    let draws = 0;
    const any = <T>(...all: T[]) => all[draw(seed, 'faults', draws++) % all.length] as T;
    const mend = () => {
      for (const target of processes) {
        cluster.act({ do: 'resume', target });
        restart(cluster, target);
      }
      cluster.act({ do: 'cloud', outage: false });
    };
    const check = () => {
      const bound = claims(cluster).filter(({ status }) => status?.phase === 'Bound');
      for (const { metadata, spec } of bound)
        expect(
          volumes(cluster).find((one) => one.metadata.name === spec.volumeName)?.spec.claimRef?.uid,
        ).toBe(metadata.uid);
      // The provider lets a disk be on one machine: so no Node may be told of it, and no pod run on it, elsewhere.
      const holderOf = (name = '') =>
        disks(cluster).find((one) => name.endsWith(one.name))?.attachedTo;
      for (const { metadata, status } of nodes(cluster)) {
        for (const { name } of status.volumesAttached ?? [])
          expect(holderOf(name)).toBe(metadata.name);
        const { machine, disks: mounts } = cluster.stateOf<KubeletState>(
          `kubelet/${metadata.name}`,
        );
        for (const { uid, sandbox } of machine.pods.values())
          if (sandbox?.isReady) expect(holderOf(mounts?.[uid]?.names[0])).toBe(metadata.name);
      }
      for (const { metadata } of [...claims(cluster), ...volumes(cluster), ...attachments(cluster)])
        if (metadata.deletionTimestamp) expect(metadata.finalizers?.length).toBeGreaterThan(0);
    };
    for (let round = 0; round < 30; round += 1) {
      const [pod, name] = [any('a', 'b', 'c'), any('c', 'd')];
      claim(cluster, name);
      if (any(true, false)) user(cluster, pod, on(any('node-a', 'node-b')), name);
      else
        cluster.ask(
          'DELETE',
          `${HERE}/${any(`pods/${pod}`, `pods/${pod}?gracePeriodSeconds=0`, `persistentvolumeclaims/${name}`)}`,
        );
      cluster.for(any(0.01, 0.05, 1));
      const target = any(...processes);
      any(
        mend,
        mend,
        mend,
        () => crash(cluster, target),
        () => cluster.act({ do: 'pause', target }),
        () => cluster.act({ do: 'cloud', outage: true }),
      )();
      for (let look = 0; look < 6; look += 1) {
        cluster.for(0.5);
        check();
      }
    }
    mend();
    for (const what of ['pods', 'persistentvolumeclaims']) cluster.ask('DELETE', `${HERE}/${what}`);
    const left = () => [...claims(cluster), ...volumes(cluster), ...attachments(cluster)];
    while (left().length > 0 && cluster.now < 600) cluster.for(5);
    expect(left()).toEqual([]);
    expect(holders(cluster).filter(Boolean)).toEqual([]);
  },
);

test('a disk that has come off with its machine is attached to the new one within a minute', () => {
  const cluster = used('csi');
  cluster.act({ do: 'machine', target: 'node-a', to: 'delete' });
  cluster.for(5);
  expect(holders(cluster)).toEqual(['']);
  cluster.act({ do: 'machine', target: 'node-a', to: 'start' });
  cluster.for(62);
  expect(holders(cluster)).toEqual(['node-a']);
});

test('the six minutes begin when the pod has gone, not with its Node', () => {
  const cluster = used('csi');
  crash(cluster, 'node-a');
  cluster.ask('DELETE', '/api/v1/nodes/node-a');
  cluster.untilTrue(() => running(cluster).length === 0, 90);
  const since = cluster.now;
  crash(cluster, 'scheduler');
  cluster.until(since + 358);
  expect(holders(cluster)).toEqual(['node-a']);
  cluster.for(12);
  expect(holders(cluster)).toEqual(['']);
});
