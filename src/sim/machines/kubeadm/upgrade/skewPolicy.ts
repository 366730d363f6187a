/** The version skew rules of `upgrade apply` (cmd/kubeadm/app/phases/upgrade/policy.go). */

import { formatReleaseVersion, type Version } from '../../../kube/api/release';

interface Versions {
  readonly target: Version;
  readonly cluster: Version;
  readonly kubeadm: Version;
  readonly kubelets: readonly Version[];
}

const MAX_KUBELET_SKEW = 3;

/** `--force` overrides only the skippable errors. */
export function checkVersionSkew({ target, cluster, kubeadm, kubelets }: Versions) {
  const [wanted, own] = [target, kubeadm].map(formatReleaseVersion);
  const subject = `Specified version to upgrade to "${wanted}" is`;
  const tooOld = kubelets.filter(({ minor }) => target.minor > minor + MAX_KUBELET_SKEW);
  const mandatory = [
    target.minor > cluster.minor + 1 &&
      `${subject} too high; kubeadm can upgrade only 1 minor version at a time`,
    target.minor < cluster.minor - 1 &&
      `Specified version to downgrade to "${wanted}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    target.minor > kubeadm.minor &&
      `${subject} at least one minor release higher than the kubeadm minor release (${target.minor} > ${kubeadm.minor}). Such an upgrade is not supported`,
  ];
  const skippable = [
    target.minor === kubeadm.minor &&
      target.patch > kubeadm.patch &&
      `${subject} higher than the kubeadm version "${own}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    target.minor < kubeadm.minor &&
      `Kubeadm version ${own} can only be used to upgrade to Kubernetes version 1.${kubeadm.minor}`,
    tooOld.length > 0 &&
      `There are kubelets in this cluster that are too old that have these versions [${[...new Set(tooOld.map(formatReleaseVersion))].join(' ')}]`,
  ];
  return {
    mandatory: mandatory.filter((error) => error !== false),
    skippable: skippable.filter((error) => error !== false),
  };
}
