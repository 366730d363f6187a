/** The phases of `kubeadm init` that bring back what it once created in the API. */

import { buildApiPath } from '../../kube/api';
import { formatReleaseVersion } from '../../kube/release';
import type { KubeObject, Node } from '../../kube/types';
import type { Program } from '../../kubectl/cli/program';
import type { Manifest } from '../../kubectl/types';
import { createCoreDns, createKubeProxy } from '../../node/addons';
import { API_SERVER_PORT, CONTROL_PLANE_ROLE } from '../../node/topology';
import { UnsimulatedError } from '../../shell/limits';
import { readClusterSpec } from '../../terminal/nodeState';
import { inspect } from '../../terminal/tool';
import { formatYaml } from '../../text/yamlWriter';
import { createCoreDnsConfig, createProxyConfig } from '../init/addonConfig';
import { createKubeadmObjects } from '../init/clusterObjects';
import { toKubeadmCluster } from '../init/fromScenario';
import { POD_SUBNET, SERVICE_SUBNET } from '../init/manifests';
import { parseTarget } from '../upgrade/clusterState';
import {
  type Client,
  type Command,
  type Context,
  fail,
  isEnabled,
  loadClient,
  request,
} from './command';

/** apiclient.CreateOrUpdate. A Corefile and the number of replicas are the administrator's. */
function* createOrUpdate(client: Client, phase: string, object: Manifest): Program {
  const { apiVersion, kind, metadata } = object as unknown as KubeObject;
  const resource = { apiVersion, resource: `${kind}s`.toLowerCase() };
  const context = `error execution phase ${phase}: unable to create ${kind}`;
  const path = buildApiPath(resource, metadata);
  const { code, body } = yield* client.send('GET', path);
  if (code !== 200) {
    yield* request(
      client,
      context,
      'POST',
      buildApiPath(resource, { namespace: metadata.namespace }),
      object,
    );
  } else if (kind !== 'ConfigMap' || metadata.name !== 'coredns') {
    const { replicas } = (body as { spec?: { replicas?: number } }).spec ?? {};
    const kept = replicas === undefined ? {} : { spec: { ...Object(object.spec), replicas } };
    yield* request(client, context, 'PUT', path, { ...object, ...kept });
  }
}

/** Returns the parts of a phase that the operand names. */
function chooseParts(
  { options }: Context,
  phase: string,
  parts: readonly string[],
): readonly string[] {
  const wanted = options.operands[0] ?? fail(`subcommand is required: all, ${parts.join(', ')}`);
  if (wanted === 'all') return parts;
  return parts.includes(wanted)
    ? [wanted]
    : fail(`unknown command "${wanted}" for "kubeadm init phase ${phase}"`);
}

/** The phases work with the settings that the cluster was made with. */
function requireUsualFlags({ options }: Context): void {
  const usual = { 'pod-network-cidr': POD_SUBNET, 'service-cidr': SERVICE_SUBNET };
  for (const [flag, value] of Object.entries(usual))
    if ((options.get(flag) ?? value) !== value)
      throw new UnsimulatedError(`a --${flag} other than ${value}`);
}

const addon: Command = {
  name: 'init phase addon',
  description: 'Install CoreDNS and kube-proxy again',
  operand: 'all|coredns|kube-proxy',
  flags:
    'kubeconfig= kubernetes-version= apiserver-advertise-address= control-plane-endpoint= pod-network-cidr= service-cidr= print-manifest',
  *run(ctx) {
    const { io, options, machine, print } = ctx;
    requireUsualFlags(ctx);
    const version = parseTarget(
      options.get('kubernetes-version') ?? formatReleaseVersion(ctx.version),
    );
    const kube = { ...io.kube, release: { ...io.kube.release, ...version } };
    const host =
      options.get('control-plane-endpoint') ||
      options.get('apiserver-advertise-address') ||
      machine.address;
    const server = `https://${host.includes(':') ? host : `${host}:${API_SERVER_PORT}`}`;
    for (const name of chooseParts(ctx, 'addon', ['coredns', 'kube-proxy'])) {
      const objects =
        name === 'coredns'
          ? [...createCoreDnsConfig(), ...createCoreDns(kube)]
          : [...createProxyConfig(server), ...createKubeProxy(kube)];
      if (isEnabled(ctx, 'print-manifest')) {
        for (const object of objects) io.out(`---\n${formatYaml(object)}`);
        continue;
      }
      const client = loadClient(ctx);
      for (const object of objects) yield* createOrUpdate(client, `addon/${name}`, object);
      print(`[addons] Applied essential addon: ${name === 'coredns' ? 'CoreDNS' : name}`);
    }
  },
};

/** Creates those of kubeadm's objects whose names match. */
function* restoreObjects(ctx: Context, phase: string, names: RegExp): Program {
  const { io, topology, version } = ctx;
  const cluster = toKubeadmCluster(yield* inspect(readClusterSpec), io.kube, topology);
  const client = loadClient(ctx);
  for (const object of createKubeadmObjects({ ...cluster, version }))
    if (names.test(Object(object.metadata).name)) yield* createOrUpdate(client, phase, object);
}

const uploadConfig: Command = {
  name: 'init phase upload-config',
  description: 'Store the ConfigMaps kubeadm-config and kubelet-config again',
  operand: 'all|kubeadm|kubelet',
  flags: 'kubeconfig=',
  *run(ctx) {
    for (const name of chooseParts(ctx, 'upload-config', ['kubeadm', 'kubelet'])) {
      ctx.print(
        name === 'kubeadm'
          ? '[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace'
          : '[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster',
      );
      yield* restoreObjects(ctx, `upload-config/${name}`, new RegExp(`${name}-config$`));
    }
  },
};

const markControlPlane: Command = {
  name: 'init phase mark-control-plane',
  description: 'Give this Node the label and the taint of the control plane',
  flags: 'node-name=',
  *run(ctx) {
    const name = ctx.options.get('node-name') ?? ctx.machine.name;
    const keys = [CONTROL_PLANE_ROLE, 'node.kubernetes.io/exclude-from-external-load-balancers'];
    const client = loadClient(ctx);
    const marking = `[mark-control-plane] Marking the node ${name} as control-plane by adding the`;
    ctx.print(
      `${marking} labels: [${keys.join(' ')}]`,
      `${marking} taints [${CONTROL_PLANE_ROLE}:NoSchedule]`,
    );
    const [context, path] = [
      'error execution phase mark-control-plane',
      `/api/v1/nodes/${encodeURIComponent(name)}`,
    ];
    const { spec } = yield* request<Node>(client, context, 'GET', path);
    const others = (spec?.taints ?? []).filter(({ key }) => key !== CONTROL_PLANE_ROLE);
    yield* request(client, context, 'PATCH', path, {
      metadata: { labels: Object.fromEntries(keys.map((key) => [key, ''])) },
      spec: { taints: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }, ...others] },
    });
  },
};

export const PHASE_COMMANDS = [addon, uploadConfig, markControlPlane];
