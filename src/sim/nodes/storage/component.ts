/** The component module of the storage driver. */

import type { Component } from '../../base/kernel/types';
import {
  createBinderWithPlugin,
  volumeBinder,
} from '../../control-plane/controller-manager/controllers/persistentVolume';
import { volumeExpander } from '../../control-plane/controller-manager/controllers/volumeExpander';
import type { ControllerProvider } from '../../control-plane/controller-manager/manager';
import type { Addon } from '../../kube/api/api';
import { RBAC_GROUP } from '../../kube/api/rbac';
import { parseManagerFlags } from '../../kube/config/managerFlags';
import type { ClusterSpec, KubeSpec } from '../../kube/config/spec';
import type { StorageSpec } from '../../kube/config/storageSpec';
import { PROVISIONERS } from '../../kube/config/storageSpec';
import {
  createManagerProcess,
  createManagerState,
} from '../../kube/controller-runtime/managerProcess';
import type { ControllersState } from '../../kube/controller-runtime/types';
import { createAttachDetachController } from './attachDetach';
import { attacherController } from './attacher';
import { getSidecarNames } from './metadata';
import { createProvisioner, inTreePlugin } from './provisioning';
import { createResizer } from './resizer';
import type { StorageView } from './types';
import { isLocalDriver } from './types';

/** The real sidecars' defaults. */
const SIDECAR_FLAGS = { 'leader-elect': 'false', 'kube-api-qps': '5', 'kube-api-burst': '10' };
const DRIVER_ACCOUNT = 'storage-driver';

/**
 * The provisioner and attacher, plus the kube-controller-manager controllers that only clusters
 * with disks need.
 */
export const storage: ControllerProvider = {
  kinds: ['storage'],
  createResolver: (cluster) => (id) => {
    const spec = getStorageSpec(cluster);
    const controllers =
      id === 'storage/attacher'
        ? [attacherController]
        : [createProvisioner(spec), createResizer(spec.driver)];
    // Every entity that this module creates has this process's state.
    return createManagerProcess({
      controllers,
      parseFlags: parseManagerFlags,
      isEnabled: () => true,
    }) as unknown as Component;
  },
  bootstrap: (cluster, seed) =>
    getSidecarNames(cluster).map((name) => ({
      id: `storage/${name}`,
      state: createManagerState(
        { name, line: SIDECAR_FLAGS, lease: name, credentials: { account: DRIVER_ACCOUNT } },
        cluster.kube as KubeSpec,
        seed,
      ),
      autoStart: true,
    })),
  controllers(cluster, defaultControllers) {
    const { driver } = getStorageSpec(cluster);
    if (isLocalDriver(driver)) return defaultControllers;
    const isInTree = driver === 'in-tree';
    return [
      ...defaultControllers.map((definition) => {
        if (isInTree && definition === volumeExpander) return createResizer(driver);
        return isInTree && definition === volumeBinder
          ? createBinderWithPlugin(inTreePlugin)
          : definition;
      }),
      createAttachDetachController(isInTree),
    ];
  },
  addons: (kube) => buildAddons(getStorageSpec({ kube })),
  getHost: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world, runContext: { cluster } }) {
    for (const name of getSidecarNames(cluster)) {
      const id = `storage/${name}`;
      const state = world.entities.get(id)?.state as ControllersState;
      const driver = PROVISIONERS[getStorageSpec(cluster).driver];
      const view = viewCache.get(state) ?? {
        kind: 'storage',
        id,
        name,
        status: state.status,
        driver,
      };
      viewCache.set(state, view);
      yield [id, view];
    }
  },
};

const viewCache = new WeakMap<ControllersState, StorageView>();

/** This module is only loaded for runs that have a storage spec. */
function getStorageSpec({ kube }: Pick<ClusterSpec, 'kube'>): StorageSpec {
  return kube?.storage as StorageSpec;
}

const STORAGE_GROUP = 'storage.k8s.io';
/** API group, resources, and the verbs allowed besides get, list and watch. */
const DRIVER_PERMISSIONS = [
  ['', ['persistentvolumes'], ['create', 'patch', 'delete']],
  ['', ['persistentvolumeclaims'], ['update']],
  ['', ['events'], ['create', 'update', 'patch']],
  ['', ['nodes'], []],
  [STORAGE_GROUP, ['storageclasses', 'csinodes'], []],
  [STORAGE_GROUP, ['volumeattachments', 'volumeattachments/status'], ['patch']],
] as const;

function buildAddons({
  driver,
  className,
  isDefaultClass = true,
  volumeBindingMode,
  reclaimPolicy,
}: StorageSpec): Addon[] {
  const provisioner = PROVISIONERS[driver];
  const createAddon = (group: string, resource: string, kind: string, rest: object): Addon => ({
    resource,
    object: { apiVersion: `${group}/v1`, kind, metadata: { name: DRIVER_ACCOUNT }, ...rest },
  });
  const annotations = { 'storageclass.kubernetes.io/is-default-class': String(isDefaultClass) };
  const addons = [
    createAddon(STORAGE_GROUP, 'storageclasses', 'StorageClass', {
      metadata: {
        name: className ?? (driver === 'local-path' ? 'local-path' : 'standard'),
        annotations,
      },
      provisioner,
      volumeBindingMode,
      reclaimPolicy,
    }),
  ];
  if (driver === 'csi')
    addons.push(
      createAddon(STORAGE_GROUP, 'csidrivers', 'CSIDriver', {
        metadata: { name: provisioner },
        spec: {},
      }),
    );
  if (driver !== 'in-tree')
    addons.push(
      createAddon(RBAC_GROUP, 'clusterroles', 'ClusterRole', {
        rules: DRIVER_PERMISSIONS.map(([group, resources, verbs]) => ({
          apiGroups: [group],
          resources,
          verbs: ['get', 'list', 'watch', ...verbs],
        })),
      }),
      createAddon(RBAC_GROUP, 'clusterrolebindings', 'ClusterRoleBinding', {
        roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: DRIVER_ACCOUNT },
        subjects: [{ kind: 'ServiceAccount', name: DRIVER_ACCOUNT, namespace: 'kube-system' }],
      }),
    );
  return addons;
}
