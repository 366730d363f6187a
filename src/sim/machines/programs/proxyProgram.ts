/**
 * Simulates the kube-proxy process: its configuration, startup and HTTP endpoints
 * (cmd/kube-proxy/app). The error messages were recorded from kube-proxy 1.34.3.
 */

import { isSameJson } from '../../base/kernel/json';
import { memoizeByText } from '../../base/kernel/memoize';
import { parseIpv4Cidr } from '../../base/network/addresses';
import { readYaml } from '../../base/text/yamlReader';
import { formatReleaseVersion } from '../../kube/api/release';
import { formatMicroTime } from '../../kube/api/time';
import type { ApiConnection } from '../../kube/client/apiClient';
import { decodeDocument, formatAggregate } from '../../kube/component-base/configFile';
import { loadKubeconfig } from '../../kube/component-base/kubeconfig';
import type { ProbeRequest, Program, ProgramContext } from '../../kube/component-base/program';
import type { Socket } from '../../kube/component-base/sockets';
import { ANY_ADDRESS, isTaken, LOOPBACK } from '../../kube/component-base/sockets';
import { isIPv4 } from '../../kube/config/flags';
import type { ControlPlaneSpec } from '../../kube/config/machineSpec';
import { API_SERVER_PORT } from '../../kube/config/topology';
import { connect } from '../../nodes/dial/connect';
import { answerHealthCheck } from '../../nodes/dial/rules';
import { readRules } from '../../nodes/host/serviceCache';
import type { ProxyState } from '../../nodes/host/serviceTypes';
import { getProxyConfig } from '../install/init/addonConfig';
import { validateFeatureGates } from './flags/featureGates';
import { fail, failOn, orFail, type Startup, startProgram } from './startup';

interface ProxyConfiguration {
  readonly mode?: string;
  readonly featureGates?: Readonly<Record<string, unknown>>;
  readonly clusterCIDR?: string;
  readonly healthzBindAddress?: string;
  readonly metricsBindAddress?: string;
  readonly clientConnection?: { readonly kubeconfig?: string };
}

const HEALTH_PORT = 10_256;
const METRICS_PORT = 10_249;

const FILE_TYPE = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  kind: 'KubeProxyConfiguration',
  scheme: 'pkg/proxy/apis/config/scheme/scheme.go:29',
  fields: {
    mode: 'v1alpha1.ProxyMode',
    clusterCIDR: 'string',
    featureGates: 'any',
    healthzBindAddress: 'string',
    metricsBindAddress: 'string',
    clientConnection: { $: 'ClientConnectionConfiguration', kubeconfig: 'string' },
  },
};

export const proxyProgram: Program<ProxyState> = {
  start: (launch) => startProgram({ component: 'kube-proxy', quietFlags: [], configure }, launch),
  probe: (request, context) => respond(request, context).status,
  getBody: (request, context) => respond(request, context).body,
};

function respond(
  { port, path }: ProbeRequest,
  { state, entities, machine, epoch, now }: ProgramContext<ProxyState>,
): { status: number; body?: string } {
  const check = answerHealthCheck(readRules(state, entities), machine.name, port);
  if (check !== null) return check;
  if (port === state.metricsPort)
    return path === '/proxyMode'
      ? { status: 200, body: 'iptables' }
      : { status: /^\/(healthz|metrics|configz)/.test(path) ? 200 : 404 };
  if (!/^\/(healthz|livez)$/.test(path)) return { status: 404 };
  return {
    status: 200,
    body: JSON.stringify({ currentTime: formatMicroTime(epoch, now), healthy: true }),
  };
}

const decodeFile = memoizeByText((text) => decodeDocument<ProxyConfiguration>(text, FILE_TYPE));

const SIMULATED_FIELD_PATTERN = /^(mode|clientConnection|clusterCIDR|\w+BindAddress)$/;

/**
 * Lists the fields that have no effect here and that the user has changed from kubeadm's defaults.
 */
function listIgnoredFields(text: string, defaultText: string): string[] {
  if (text === defaultText) return [];
  const readFields = (yaml: string): Record<string, unknown> => Object(readYaml(yaml)).value ?? {};
  const given = readFields(text);
  const defaults = readFields(defaultText);
  return Object.keys(given).filter(
    (key) => !SIMULATED_FIELD_PATTERN.test(key) && !isSameJson(given[key], defaults[key]),
  );
}

function configure(startup: Startup<ProxyState>): Partial<ProxyState> {
  const { getFlag, readFile, log, ignore, machine, release } = startup;
  const path = getFlag('config');
  const configText = path && orFail(readFile(path), 'failed complete: ');
  const config: ProxyConfiguration = path
    ? orFail(decodeFile(configText), 'failed complete: failed to decode: ')
    : { mode: getFlag('proxy-mode'), clientConnection: { kubeconfig: getFlag('kubeconfig') } };
  const health = parseSocket(config.healthzBindAddress || ANY_ADDRESS, HEALTH_PORT);
  const metrics = parseSocket(config.metricsBindAddress || LOOPBACK, METRICS_PORT);
  failOn(validateFeatureGates(config.featureGates ?? {}, release.minor), 'failed complete: ');
  failOn(validate(config), 'failed validate: ');
  const connection = openConnection(startup, config.clientConnection?.kubeconfig ?? '');
  ignore(...listIgnoredFields(configText, getProxyConfig(release)));
  if ((config.mode || 'iptables') !== 'iptables') ignore(`the mode ${config.mode}`);
  const nodeName = getFlag('hostname-override') || machine.name;
  if (nodeName !== machine.name) ignore('--hostname-override');
  for (const socket of [health, metrics])
    if (!isTaken(socket, startup.takenSockets)) startup.bind(socket);
  log(
    'I server_linux.go:132] "Using iptables Proxier"',
    `I server.go:527] "Version info" version="${formatReleaseVersion(release)}"`,
    'I config.go:200] "Starting service config controller"',
    'I config.go:106] "Starting endpoint slice config controller"',
  );
  const serverAddress = `${startup.cluster.kube?.controlPlane?.endpoint}:${API_SERVER_PORT}`;
  return { connection, serverAddress, metricsPort: metrics.port };
}

function parseSocket(text: string, defaultPort: number): Socket {
  const [address = '', port = defaultPort] = text.split(':');
  return { address, port: Number(port) };
}

/** Returns '' for a valid configuration. */
function validate({
  mode = '',
  clusterCIDR = '',
  healthzBindAddress,
  metricsBindAddress,
}: ProxyConfiguration): string {
  const isAddress = (text = '') => text === '' || isIPv4(text.replace(/:\d{1,5}$/, ''));
  const isIpv6 = clusterCIDR.includes(':');
  const checks = [
    {
      field: 'Mode.ProxyMode',
      value: mode,
      isValid: ['', 'iptables', 'ipvs', 'nftables'].includes(mode),
      wanted:
        'iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])',
    },
    {
      field: 'HealthzBindAddress',
      value: healthzBindAddress,
      isValid: isAddress(healthzBindAddress),
      wanted: 'IP:port',
    },
    {
      field: 'MetricsBindAddress',
      value: metricsBindAddress,
      isValid: isAddress(metricsBindAddress),
      wanted: 'IP:port',
    },
    {
      field: 'DetectLocalConfiguration.ClusterCIDRs[0]',
      value: clusterCIDR,
      isValid: clusterCIDR === '' || isIpv6 || Boolean(parseIpv4Cidr(clusterCIDR)),
      wanted: 'a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)',
    },
  ];
  const errors = checks
    .filter(({ isValid }) => !isValid)
    .map(
      ({ field, value, wanted }) =>
        `KubeProxyConfiguration.${field}: Invalid value: "${value}": must be ${wanted}`,
    );
  return formatAggregate(errors);
}

/**
 * Returns kube-proxy's connection to the API server named in the kubeconfig at `path`. In a pod, it
 * authenticates with the pod's ServiceAccount, and an empty `path` selects the in-cluster
 * configuration.
 */
function openConnection(
  { state, account, mounts, readFile, cluster, machine, entities, now }: Startup<ProxyState>,
  path: string,
): ApiConnection {
  const connection = {
    ...state.connection,
    endpoint: undefined,
    credentials: { account: account || 'default' },
  };
  const isInPod = mounts.length > 0 || account !== '';
  if (path === '')
    return isInPod
      ? connection
      : fail(
          'unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
        );
  const spec = cluster.kube?.controlPlane as ControlPlaneSpec; // only a cluster with machines starts programs
  const config = orFail(loadKubeconfig(path, readFile));
  if (!isInPod)
    return { ...connection, ...orFail(connect(config, { entities, now }, machine.name)) };
  // The default connection already leads to the cluster's own endpoint. Any other server address
  // has to be resolved with `connect`.
  if (config.server === `https://${spec.endpoint}:${API_SERVER_PORT}`) return connection;
  const { endpoint } = orFail(
    connect({ ...config, authority: '', isInsecure: true }, { entities, now }, machine.name),
  );
  return { ...connection, endpoint };
}
