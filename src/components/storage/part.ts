import type { Component } from '../../kernel/types';
import type { Addon } from '../../kube/api';
import { RBAC } from '../../kube/rbac';
import { flagsOf } from '../controllers/managerFlags';
import { managerOf, newManager } from '../controllers/sim/machinery/managing';
import type { Lender } from '../controllers/sim/manager';
import { binderWith, volumeBinder } from '../controllers/sim/persistentvolume';
import type { ControllersState } from '../controllers/types';
import type { ClusterSpec, KubeSpec } from '../spec';
import { sidecarsOf } from './names';
import { attachDetachOf } from './sim/attachDetach';
import { attacher } from './sim/attacher';
import { inTreePlugin, provisionerOf } from './sim/provisioning';
import type { StorageSpec, StorageView } from './types';
import { PROVISIONERS } from './types';

/** The sidecars' own defaults. */
const LINE = { 'leader-elect': 'false', 'kube-api-qps': '5', 'kube-api-burst': '10' };
const ACCOUNT = 'storage-driver';

/** Provisioner and attacher, and what kube-controller-manager needs only where there are disks. */
export const storage: Lender = {
  kinds: ['storage'],
  reacting: (cluster) => (id) => {
    const own =
      id === 'storage/attacher'
        ? attacher
        : provisionerOf(specOf(cluster).driver === 'csi' ? 'csi' : 'local');
    // Whoever is founded here has this process's state.
    return managerOf({
      controllers: [own],
      flagsOf,
      isSwitchedOn: () => true,
    }) as unknown as Component;
  },
  found: (cluster, seed) =>
    sidecarsOf(cluster).map((name) => ({
      id: `storage/${name}`,
      state: newManager(
        { name, line: LINE, lease: name, credentials: { account: ACCOUNT } },
        cluster.kube as KubeSpec,
        seed,
      ),
      starts: true,
    })),
  controllers(cluster, usual) {
    const { driver } = specOf(cluster);
    if (driver === 'local') return usual;
    const isOld = driver === 'in-tree';
    return [
      ...usual.map((one) => (isOld && one === volumeBinder ? binderWith(inTreePlugin) : one)),
      attachDetachOf(isOld),
    ];
  },
  addons: (kube) => addonsOf(specOf({ kube })),
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world, watched: { cluster } }) {
    for (const name of sidecarsOf(cluster)) {
      const id = `storage/${name}`;
      const state = world.entities.get(id)?.state as ControllersState;
      const driver = PROVISIONERS[specOf(cluster).driver];
      const view = views.get(state) ?? { kind: 'storage', id, name, status: state.status, driver };
      views.set(state, view);
      yield [id, view];
    }
  },
};

const views = new WeakMap<ControllersState, StorageView>();

/** Only runs that have it fetch this part. */
function specOf({ kube }: Pick<ClusterSpec, 'kube'>): StorageSpec {
  return kube?.storage as StorageSpec;
}

const STORAGE = 'storage.k8s.io';
/** Group, resources, and what it may do beside reading them. */
const RIGHTS = [
  ['', ['persistentvolumes'], ['create', 'patch', 'delete']],
  ['', ['persistentvolumeclaims'], ['update']],
  ['', ['events'], ['create', 'update', 'patch']],
  ['', ['nodes'], []],
  [STORAGE, ['storageclasses', 'csinodes'], []],
  [STORAGE, ['volumeattachments', 'volumeattachments/status'], ['patch']],
] as const;

function addonsOf({ driver, ...terms }: StorageSpec): Addon[] {
  const provisioner = PROVISIONERS[driver];
  const addon = (group: string, resource: string, kind: string, rest: object): Addon => ({
    resource,
    object: { apiVersion: `${group}/v1`, kind, metadata: { name: ACCOUNT }, ...rest },
  });
  const annotations = { 'storageclass.kubernetes.io/is-default-class': 'true' };
  const all = [
    addon(STORAGE, 'storageclasses', 'StorageClass', {
      metadata: { name: 'standard', annotations },
      provisioner,
      ...terms,
    }),
  ];
  if (driver === 'csi')
    all.push(
      addon(STORAGE, 'csidrivers', 'CSIDriver', { metadata: { name: provisioner }, spec: {} }),
    );
  if (driver !== 'in-tree')
    all.push(
      addon(RBAC, 'clusterroles', 'ClusterRole', {
        rules: RIGHTS.map(([group, resources, verbs]) => ({
          apiGroups: [group],
          resources,
          verbs: ['get', 'list', 'watch', ...verbs],
        })),
      }),
      addon(RBAC, 'clusterrolebindings', 'ClusterRoleBinding', {
        roleRef: { apiGroup: RBAC, kind: 'ClusterRole', name: ACCOUNT },
        subjects: [{ kind: 'ServiceAccount', name: ACCOUNT, namespace: 'kube-system' }],
      }),
    );
  return all;
}
