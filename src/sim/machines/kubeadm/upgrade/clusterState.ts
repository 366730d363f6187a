/** What an upgrade reads from the API server. */

import type { Program } from '../../../clients/kubectl/cli/program';
import { isReady } from '../../../kube/api/conditions';
import { formatReleaseVersion, parseVersion, type Version } from '../../../kube/api/release';
import type { Node, Pod } from '../../../kube/api/types';
import { CONTROL_PLANE_ROLE } from '../../../kube/config/topology';
import { getManifestPath, listComponents } from '../../install/init/manifests';
import { getImageTag } from '../../install/releases';
import type { ClusterConfiguration } from '../../install/types';
import {
  type Client,
  type Context,
  fail,
  fetchConfiguration,
  reportPreflight,
  request,
  SYSTEM_PATH,
} from '../commands/command';

export const COREDNS_PATH = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';

export function parseTarget(text: string): Version {
  return (
    (/^v?1\.\d+\.\d+$/.test(text) && parseVersion(text)) ||
    fail(
      `version "${text}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)\nOrrery: write a release such as v1.37.1; labels are not simulated`,
    )
  );
}

export const fetchUpgradeConfiguration = (ctx: Context, client: Client, phase: string) =>
  fetchConfiguration(ctx, client, phase, `[${phase}] FATAL`);

/** A component on one node, with its release as the cluster reports it. */
export interface Instance {
  readonly component: string;
  readonly node: string;
  readonly tag: string;
}

/** Checks the control plane's nodes and this node's manifests, and returns the kubelets. */
export function* checkHealth(
  ctx: Context,
  client: Client,
  config: ClusterConfiguration,
): Program<Instance[]> {
  ctx.print('[upgrade] Running cluster health checks');
  const { items } = yield* request<{ items: Node[] }>(
    client,
    "couldn't list all nodes in cluster",
    'GET',
    '/api/v1/nodes',
  );
  const notReady = items
    .filter((node) => node.metadata.labels?.[CONTROL_PLANE_ROLE] !== undefined && !isReady(node))
    .map(({ metadata }) => metadata.name);
  const missing = listComponents(config)
    .map(getManifestPath)
    .filter((path) => ctx.io.read(path) === undefined);
  reportPreflight(ctx, {
    ControlPlaneNodesReady:
      notReady.length > 0 &&
      `there are NotReady control-planes in the cluster: [${notReady.join(' ')}]`,
    StaticPodManifest: missing.length > 0 && `manifest files not found: [${missing.join(' ')}]`,
  });
  return items.map(({ metadata, status }) => ({
    component: 'kubelet',
    node: metadata.name,
    tag: status?.nodeInfo?.kubeletVersion ?? '',
  }));
}

export function* listStaticPods(client: Client): Program<Instance[]> {
  const path = `${SYSTEM_PATH}/pods?labelSelector=tier%3Dcontrol-plane`;
  const { items } = yield* request<{ items: Pod[] }>(client, "couldn't list pods", 'GET', path);
  return items.map(({ metadata, spec }) => ({
    component: metadata.labels?.component ?? '',
    node: spec.nodeName ?? '',
    tag: getImageTag(spec.containers[0]?.image),
  }));
}

/** Asks whichever API server answers. */
export function* fetchClusterVersion(
  { print, version }: Context,
  client: Client,
): Program<Version> {
  const context = 'Unable to fetch cluster version';
  const { gitVersion } = yield* request<{ gitVersion: string }>(client, context, 'GET', '/version');
  const cluster = parseVersion(gitVersion) ?? fail("Couldn't parse cluster version");
  print(
    `[upgrade/versions] Cluster version: ${formatReleaseVersion(cluster)}`,
    `[upgrade/versions] kubeadm version: ${formatReleaseVersion(version)}`,
  );
  return cluster;
}
