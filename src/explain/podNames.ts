/** The short names that pods have in sentences and pictures. */

import { CONTROL_PLANE_NAME } from '../sim/kube/config/topology';

const MIN_SUFFIX_CHARS = 2;

export interface PodName {
  readonly workload: string;
  readonly suffix: string;
}

/**
 * Generated names end in five characters of the alphabet of apimachinery's `rand.String`. Before
 * them may be a pod template hash, a Job's completion index or a CronJob's scheduled minute.
 */
const GENERATED_NAME = /^(.+?)(?:-(?:[bcdf4-9]{7,10}|\d{8}))?-([bcdfghjklmnpqrstvwxz24-9]{5})$/;
/** A StatefulSet's pod, or a static pod of a control plane node. */
const ORDINAL_NAME = new RegExp(`^(.+?)-(${CONTROL_PLANE_NAME}|\\d+)$`);
const SYSTEM_NAME = new RegExp(
  `^((coredns|kube-dns|kube-proxy|cloud-controller-manager)(-|$)|(etcd|kube-[a-z-]+)-${CONTROL_PLANE_NAME}$)`,
);

export function splitPodName(name: string): PodName {
  const [, workload = name, suffix = ''] =
    GENERATED_NAME.exec(name) ?? ORDINAL_NAME.exec(name) ?? [];
  return { workload, suffix };
}

/** Returns the `workload` that `splitPodName` gives for the pods of a ReplicaSet, from its key. */
export function getAppOfReplicaSet(key: string): string {
  return splitPodName(`${key.slice(key.indexOf('/') + 1)}-bbbbb`).workload;
}

/** Names a pod in a sentence: `db-0` stays whole, and a generated name becomes `web-…x7`. */
export function formatPodName(name: string, shortNames: ReadonlyMap<string, PodName>): string {
  const short = GENERATED_NAME.test(name) ? shortNames.get(name) : undefined;
  return short === undefined ? name : `${short.workload}-…${short.suffix}`;
}

/**
 * Maps each name to its workload and the shortest ending that no other pod of that workload has:
 * `web-5d4f8b7c9-kbmx7` becomes `web` and `x7`. An ordinal stays whole.
 */
export function shortenPodNames(names: readonly string[]): Map<string, PodName> {
  const pods = [...new Set(names)].map((name) => ({ name, ...splitPodName(name) }));
  const counts = new Map<string, number>();
  for (const { workload, suffix } of pods)
    for (let length = MIN_SUFFIX_CHARS; length <= suffix.length; length += 1) {
      const key = `${workload} ${suffix.slice(-length)}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  return new Map(
    pods.map(({ name, workload, suffix }) => {
      let length = GENERATED_NAME.test(name) ? MIN_SUFFIX_CHARS : suffix.length;
      while (length < suffix.length && counts.get(`${workload} ${suffix.slice(-length)}`) !== 1)
        length += 1;
      return [name, { workload, suffix: suffix.slice(-length) }];
    }),
  );
}

/** Whether kubeadm or the cloud provider installs an object of this name in kube-system. */
export function isSystemName(name: string): boolean {
  return SYSTEM_NAME.test(name);
}

/** The same for an ID such as `pod/kube-system/etcd-cp-1`. */
export function isSystemId(id: string): boolean {
  return isSystemName(id.split('/kube-system/')[1] ?? '');
}
