/** Turns the flags and the `--config` file into what the phases of `init` and `join` work with. */

import type * as v from 'valibot';
import { isIPv4 } from '../../apiserver/flags';
import { parseIpv4Cidr } from '../../kube/addresses';
import type { Taint } from '../../kube/types';
import type { Program } from '../../kubectl/cli/program';
import { API_SERVER_PORT } from '../../node/topology';
import { UnsimulatedError } from '../../shell/limits';
import { decodeClusterConfiguration } from '../init/clusterConfiguration';
import type { FileContext, FilePhase } from '../init/filePhases';
import { KUBERNETES_DIR } from '../pki/certificateFiles';
import { getTime, SECOND, writeFiles } from '../tools/machine';
import type { ClusterConfiguration, NodeAddress } from '../types';
import { type Context, checkVersion, drawHex, fail, getList, reportStep } from './command';
import {
  type ConfigFile,
  type commonFields,
  type endpointSchema,
  requireUsualRepository,
} from './configFile';
import { parseDuration } from './token';

export const CRI_SOCKET = 'unix:///var/run/containerd/containerd.sock';

/** In seconds. */
export const DEFAULT_TIMEOUTS = {
  controlPlaneComponentHealthCheck: 240,
  discovery: 300,
  etcdAPICall: 120,
  kubeletHealthCheck: 240,
  kubernetesAPICall: 60,
  tlsBootstrap: 300,
  upgradeManifests: 300,
};
/** A command keeps every answer that it has had, so it cannot wait forever. */
const MAX_TIMEOUT_SECONDS = 1_200;

export interface NodeContext extends Context {
  readonly node: Required<NodeAddress>;
  readonly criSocket: string;
  /** Null for kubeadm's own. */
  readonly taints: readonly Taint[] | null;
  readonly kubeletArgs: Readonly<Record<string, string>>;
  readonly pullsImages: boolean;
  readonly ignoredChecks: readonly string[];
  readonly skippedPhases: readonly string[];
  readonly timeouts: typeof DEFAULT_TIMEOUTS;
}

type CommonFields = v.InferOutput<v.ObjectSchema<typeof commonFields, undefined>>;

function readAddress({ options, machine, io }: Context, configured: string): string {
  const address = options.get('apiserver-advertise-address') || configured;
  if (address === '' || address === '0.0.0.0') return machine.address;
  if (/^[\da-f]*:[\da-f]*:/i.test(address)) throw new UnsimulatedError('IPv6');
  if (!isIPv4(address))
    fail(
      `couldn't use "${address}" as "apiserver-advertise-address", must be ipv4 or ipv6 address`,
    );
  if (address.startsWith('127.')) fail('unable to select an IP from lo network interface');
  if (address !== machine.address)
    io.err(`Orrery: ${machine.name} has the address ${machine.address}, not ${address}\n`);
  return address;
}

export function readNodeSettings(
  ctx: Context,
  { nodeRegistration, skipPhases, timeouts }: CommonFields,
  { advertiseAddress, bindPort }: v.InferOutput<typeof endpointSchema>,
): NodeContext {
  const { options, machine } = ctx;
  const name = (options.get('node-name') || nodeRegistration.name || machine.name).toLowerCase();
  const portText = options.get('apiserver-bind-port') ?? `${bindPort || API_SERVER_PORT}`;
  const port = Number(portText);
  if (!/^\d+$/.test(portText) || port < 1 || port > 65_535)
    fail(`localAPIEndpoint.bindPort: Invalid value: ${portText}: port number is not valid`);
  const seconds = Object.entries(timeouts).map(([key, text]) => [
    key,
    Math.min(MAX_TIMEOUT_SECONDS, parseDuration(text, key) / 1_000 / SECOND),
  ]);
  return {
    ...ctx,
    node: { name, address: readAddress(ctx, advertiseAddress), port },
    criSocket: options.get('cri-socket') || nodeRegistration.criSocket || CRI_SOCKET,
    taints: nodeRegistration.taints as Taint[] | null,
    kubeletArgs: nodeRegistration.kubeletExtraArgs,
    pullsImages: nodeRegistration.imagePullPolicy !== 'Never',
    ignoredChecks: [
      ...getList(ctx, 'ignore-preflight-errors'),
      ...nodeRegistration.ignorePreflightErrors,
    ],
    skippedPhases: options.has('skip-phases') ? getList(ctx, 'skip-phases') : skipPhases,
    timeouts: { ...DEFAULT_TIMEOUTS, ...Object.fromEntries(seconds) },
  };
}

/** A kubelet here always has its machine's name. */
export function requireOwnName<C extends NodeContext>(ctx: C): C {
  const { node, machine } = ctx;
  if (node.name === machine.name) return ctx;
  throw new UnsimulatedError(
    `a Node named ${node.name} on ${machine.name}`,
    `name it ${machine.name}`,
  );
}

/** The ClusterConfiguration of the file, or the one that the flags stand for. */
export function readClusterSettings(ctx: Context, file: ConfigFile): ClusterConfiguration {
  const { get } = ctx.options;
  const document = file.ClusterConfiguration ?? {
    kubernetesVersion: get('kubernetes-version'),
    controlPlaneEndpoint: get('control-plane-endpoint'),
    certificatesDir: get('cert-dir') && ctx.io.resolve(get('cert-dir') ?? ''),
    imageRepository: get('image-repository'),
    apiServer: { certSANs: getList(ctx, 'apiserver-cert-extra-sans') },
    networking: {
      podSubnet: get('pod-network-cidr'),
      serviceSubnet: get('service-cidr'),
      dnsDomain: get('service-dns-domain'),
    },
  };
  const config = decodeClusterConfiguration(document, ctx.version);
  if (config instanceof Error) fail(config.message);
  requireUsualRepository(document.imageRepository);
  const error = checkVersion(ctx, config.version) || validate(config);
  return error === '' ? config : fail(error);
}

const HOST_NAME = /^[a-z\d]([-a-z\d]*[a-z\d])?(\.[a-z\d]([-a-z\d]*[a-z\d])?)*$/;

/** apis/kubeadm/validation. Returns the first error, or ''. */
function validate(config: ClusterConfiguration): string {
  const { controlPlaneEndpoint: endpoint, podSubnet, serviceSubnet, dnsDomain, certSans } = config;
  if (`${podSubnet}${serviceSubnet}`.includes(':')) throw new UnsimulatedError('IPv6');
  const [, host = '', port = `${API_SERVER_PORT}`] = /^(.*?)(?::([^:]*))?$/s.exec(endpoint) ?? [];
  const [pods, services] = [parseIpv4Cidr(podSubnet), parseIpv4Cidr(serviceSubnet)];
  const badName = certSans.find((name) => !HOST_NAME.test(name.replace(/^\*\./, '')));
  const nodeMask = Number(
    config.extraArgs?.['kube-controller-manager']?.['node-cidr-mask-size'] ?? 24,
  );
  const invalid = (field: string, value: string | undefined, reason: string) =>
    `${field}: Invalid value: "${value}": ${reason}`;
  const podError = (reason: string) => invalid('networking.podSubnet', podSubnet, reason);
  const serviceError = (reason: string) =>
    invalid('networking.serviceSubnet', serviceSubnet, reason);
  if (endpoint !== '' && !HOST_NAME.test(host))
    return `hostport ${endpoint}: host '${host}' must be a valid IP address or a valid RFC-1123 DNS subdomain`;
  if (!/^\d+$/.test(port) || Number(port) < 1 || Number(port) > 65_535)
    return `hostport ${endpoint}: port ${port} must be a valid number between 1 and 65535, inclusive`;
  if (!HOST_NAME.test(dnsDomain))
    return invalid('networking.dnsDomain', dnsDomain, 'must be a lowercase RFC 1123 subdomain');
  if (!services) return serviceError("couldn't parse subnet");
  if (services.size < 16) return serviceError('subnet with 10 address(es) is too small');
  if (services.size > 2 ** 20)
    return serviceError(
      'specified service subnet is too large; for 32-bit addresses, the mask must be >= 12',
    );
  if (podSubnet !== '' && !pods) return podError("couldn't parse subnet");
  if (pods && pods.size < 2 ** (32 - nodeMask))
    return podError(
      `the size of pod subnet with mask ${32 - Math.log2(pods.size)} is smaller than the size of node subnet with mask ${nodeMask}`,
    );
  return badName === undefined
    ? ''
    : invalid(
        'apiServer.certSANs',
        badName,
        'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards',
      );
}

export function toFileContext(
  ctx: Context & Pick<NodeContext, 'node'>,
  config: ClusterConfiguration,
): FileContext {
  const { io, options, node, print } = ctx;
  return {
    config,
    node,
    members: [node],
    kubeconfigDir: io.resolve(options.get('kubeconfig-dir') || KUBERNETES_DIR),
    getTime: () => getTime(io),
    createKey: () => drawHex(ctx, 40),
    read: io.read,
    write: (files) => writeFiles(io, files),
    print,
  };
}

export function* runFilePhase(
  ctx: NodeContext,
  config: ClusterConfiguration,
  phase: FilePhase,
): Program {
  const paths: string[] = [];
  phase.run({
    ...toFileContext(ctx, config),
    write(files) {
      paths.push(...Object.keys(files).filter((path) => files[path]?.kind === 'file'));
      writeFiles(ctx.io, files);
    },
  });
  const step = (['certs', 'kubeconfig'] as const).find((name) => phase.name.startsWith(name));
  if (paths.length > 0) yield* reportStep(ctx, step ?? 'manifests', ...paths);
}
