import type { EntityId } from '../../../base/kernel/types';
import { CLOUD_MANAGER } from '../../../kube/config/cloudSpec';
import type { KubeSpec } from '../../../kube/config/spec';

export interface ComponentHost {
  readonly entity: EntityId;
  /** For example `kube-scheduler`. */
  readonly component: string;
  readonly host: string;
  /** A static pod is named after its component and its host. */
  readonly pod: string;
}

/** Lists the processes of the control plane. `members` are the names of etcd's members. */
export function listComponentHosts(kube: KubeSpec, members: readonly string[]): ComponentHost[] {
  const components = [
    ['apiserver', 'kube-apiserver', kube.apiserver.names],
    ['controllers', 'kube-controller-manager', kube.controllers.names],
    ['scheduler', 'kube-scheduler', kube.scheduler.names],
    ['cloud', CLOUD_MANAGER, kube.cloud?.names ?? []],
    ['etcd', 'etcd', members],
  ] as const;
  return components.flatMap(([kind, component, names]) =>
    names.map((name, i) => {
      const mirror = kind === 'controllers' ? kube.controllers.mirrorOn[i] : undefined;
      const host = mirror ?? name;
      // A host that is named after its component, such as `scheduler-2`, adds only its number.
      const [, base = '', number = ''] = /^(.*?)(-\d+)?$/.exec(host) ?? [];
      const pod =
        component.endsWith(`-${base}`) || component === base
          ? component + number
          : `${component}-${host}`;
      return { entity: `${kind}/${name}`, component, host, pod };
    }),
  );
}
