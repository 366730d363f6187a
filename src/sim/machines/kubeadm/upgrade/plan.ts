/** `kubeadm upgrade plan` (cmd/kubeadm/app/cmd/upgrade/plan.go). */

import { formatTable } from '../../../clients/kubectl/cli/resources';
import { formatReleaseVersion, type Version } from '../../../kube/api/release';
import type { Deployment } from '../../../kube/api/types';
import { getBundledEtcdVersion } from '../../install/init/manifests';
import {
  compareVersions,
  getCoreDnsImage,
  getImageTag,
  listPatchReleases,
} from '../../install/releases';
import { type Command, type Context, loadClient } from '../commands/command';
import {
  COREDNS_PATH,
  checkHealth,
  fetchClusterVersion,
  fetchUpgradeConfiguration,
  type Instance,
  listStaticPods,
  parseTarget,
} from './clusterState';

const ROW_ORDER = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'kube-proxy',
  'CoreDNS',
  'etcd',
];
const RULE = `${'_'.repeat(69)}\n`;

function printUpgrade(
  ctx: Context,
  instances: readonly Instance[],
  target: Version,
  title: string,
) {
  const name = formatReleaseVersion(target);
  const tags: Readonly<Record<string, string>> = {
    CoreDNS: getImageTag(getCoreDnsImage(ctx.version)),
    etcd: `${getBundledEtcdVersion(target)}-0`,
  };
  const toTable = (components: readonly string[]) => {
    const rows = components
      .flatMap((wanted) => instances.filter(({ component }) => component === wanted))
      .map(({ component, node, tag }) => [component, node, tag, tags[component] ?? name]);
    return formatTable([['COMPONENT', 'NODE', 'CURRENT', 'TARGET'], ...rows], 3, 10);
  };
  ctx.print(
    "Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':",
    toTable(['kubelet']),
    `Upgrade to the latest ${title}:\n`,
    toTable(ROW_ORDER),
    'You can now apply the upgrade by executing the following command:\n',
    `\tkubeadm upgrade apply ${name}\n`,
  );
  if (compareVersions(target, ctx.version) > 0)
    ctx.print(
      `Note: Before you can perform this upgrade, you have to update kubeadm to ${name}.\n`,
    );
  ctx.print(RULE);
}

export const planCommand: Command = {
  name: 'upgrade plan',
  description: 'Check the cluster, and show the releases that it can move to',
  operand: '[VERSION]',
  flags: 'kubeconfig= ignore-preflight-errors=',
  *run(ctx) {
    const { print } = ctx;
    const [wanted] = ctx.options.operands.map(parseTarget);
    const client = loadClient(ctx);
    print('[preflight] Running pre-flight checks.');
    const { config } = yield* fetchUpgradeConfiguration(ctx, client, 'upgrade/config');
    const kubelets = yield* checkHealth(ctx, client, config);
    print('[upgrade] Fetching available versions to upgrade to');
    const cluster = yield* fetchClusterVersion(ctx, client);
    const dns = (yield* client.send('GET', COREDNS_PATH)).body as Partial<Deployment> | null;
    const instances = [
      ...kubelets,
      ...(yield* listStaticPods(client)),
      { component: 'kube-proxy', node: '', tag: formatReleaseVersion(cluster).slice(1) },
      {
        component: 'CoreDNS',
        node: '',
        tag: getImageTag(dns?.spec?.template.spec.containers[0]?.image),
      },
    ];
    // kubeadm offers no minor release that is newer than itself.
    const stable = wanted ?? listPatchReleases(ctx.version.minor)[0] ?? ctx.version;
    const patch = wanted ?? listPatchReleases(cluster.minor)[0] ?? cluster;
    const series = `version in the v1.${cluster.minor} series`;
    print(
      `[upgrade/versions] Target version: ${formatReleaseVersion(stable)}`,
      `[upgrade/versions] Latest ${series}: ${formatReleaseVersion(patch)}\n`,
    );
    if (patch.minor === cluster.minor && patch.patch > cluster.patch)
      printUpgrade(ctx, instances, patch, series);
    if (stable.minor > cluster.minor) printUpgrade(ctx, instances, stable, 'stable version');
  },
};
