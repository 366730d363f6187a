/** kube-controller-manager's start and its probes. */

import { parseIpv4Cidr } from '../../base/network/addresses';
import { SIGNERS } from '../../kube/api/certificates';
import type { ManagerKeys } from '../../kube/api/managedKeys';
import {
  type Certificate,
  formatCertificate,
  parseCertificates,
} from '../../kube/api/pki/certificates';
import { formatReleaseVersion } from '../../kube/api/release';
import type { Node } from '../../kube/api/types';
import { createElection } from '../../kube/client/leaderElection';
import { formatMetrics } from '../../kube/component-base/metrics/textFormat';
import type { Program } from '../../kube/component-base/program';
import { parseGoDuration } from '../../kube/config/flags';
import { MANAGER_FLAGS } from '../../kube/config/managerFlagNames';
import {
  isControllerEnabled,
  type ManagerFlags,
  parseManagerFlags,
} from '../../kube/config/managerFlags';
import type { ControllersState } from '../../kube/controller-runtime/types';
import { listStoredObjects } from '../../nodes/host/serviceCache';
import { toScrapeTarget } from '../../nodes/kubelet/programUsage';
import { collectManagerMetrics } from './clientMetrics';
import { formatCampaignLine, logSelfSignedCertificate, setUpClient } from './clientStartup';
import { denyCaller, getPathname, getPortBody, SERVED_PATH } from './delegatedAuth';
import { reloadClientCertificate, reloadProgram } from './reload';
import { listServingLines, NO_CERTIFICATES, readKeyPair, readPrivateKey } from './serving';
import { Exit, fail, type Startup, startProgram } from './startup';

const component = 'kube-controller-manager';

/** Flags that are checked, although they have no effect here. */
const MAX_VALUES = {
  'max-endpoints-per-slice': 1_000,
  'mirroring-concurrent-service-endpoint-syncs': 50,
  'mirroring-max-endpoints-per-subset': 1_000,
};

const SIGNER_FLAGS = {
  [SIGNERS.client]: 'kube-apiserver-client',
  [SIGNERS.kubeletClient]: 'kubelet-client',
  [SIGNERS.kubeletServing]: 'kubelet-serving',
};

export const managerProgram: Program<ControllersState> = {
  start: (launch) => startProgram({ component, quietFlags: MANAGER_FLAGS, configure }, launch),
  reload: (launch) => reloadProgram(component, launch, reloadManager),
  checksCredentials: true,
  probe(request, context) {
    const path = getPathname(request);
    const isServed = /^\/healthz\b/.test(path) || SERVED_PATH.test(path);
    return denyCaller(request, context)?.code ?? (isServed ? 200 : 404);
  },
  getBody: (request, context) =>
    getPortBody(request, context, () =>
      formatMetrics(component, collectManagerMetrics(toScrapeTarget(context))),
    ),
};

function configure(startup: Startup<ControllersState>): Partial<ControllersState> {
  const { flags, getFlag, release, cluster, machine, log } = startup;
  const custom = cluster.kube?.controllers.custom?.map(({ name }) => name);
  // The ranges are checked by their controller, and so only by a leader.
  const withoutRanges = { ...flags, 'allocate-node-cidrs': 'false' };
  const values = parseManagerFlags(withoutRanges, release, custom);
  if (typeof values === 'string' && values.startsWith('panic')) throw new Exit(values, 2);
  if (typeof values === 'string') fail(values);
  if (values['leader-elect'] && (getFlag('leader-elect-resource-lock') || 'leases') !== 'leases')
    fail('resourceLock value must be "leases"');
  for (const [name, max] of Object.entries(MAX_VALUES)) {
    const value = Number(flags[name] ?? 1);
    if (value < 1 || value > max)
      fail(
        `${name} must not be ${value < 1 ? 'less than 1' : `more than ${max}`}, but got ${value}`,
      );
  }
  const provider = getFlag('cloud-provider');
  if (provider !== '' && provider !== 'external')
    fail(
      `cloud provider "${provider}" was specified, but built-in cloud providers are disabled. Please set --cloud-provider=external and migrate to an external cloud provider`,
    );
  logSelfSignedCertificate(startup);
  const { connection, hosting } = setUpClient(startup, getFlag('kubeconfig'), 10_257);
  const lease = getFlag('leader-elect-resource-name') || component;
  log(
    `I controllermanager.go:191] "Starting" version="${formatReleaseVersion(release)}"`,
    ...listServingLines(hosting.listener),
  );
  if (values['leader-elect']) log(formatCampaignLine(lease));
  const withRanges = parseManagerFlags(flags, release, custom);
  const rangeError = typeof withRanges === 'string' ? withRanges : '';
  const line: Record<string, string> = rangeError === '' ? { ...flags } : withoutRanges;
  // Without a CA to sign with, the controller is skipped (app/certificates.go).
  if (!Object.keys(flags).some((name) => /^cluster-signing-.*key-file$/.test(name)))
    line.controllers = `-csrsigning,${values.controllers}`;
  if (getFlag('service-account-private-key-file') === '')
    line.controllers = `-serviceaccount-token,${line.controllers ?? values.controllers}`;
  return {
    connection,
    line,
    election: createElection(machine.name, lease),
    hosting: {
      ...hosting,
      keys: readKeys(startup, connection.endpoint?.authorities ?? []),
      controllerError:
        findFileError(startup, values) || rangeError || findOccupiedError(startup, withRanges),
    },
  };
}

/** The signers watch their CA's files (signer/ca_provider.go). The token key and the root CA stay. */
function reloadManager(startup: Startup<ControllersState>): Partial<ControllersState> {
  const { hosting } = startup.state;
  if (hosting?.keys === undefined) return {};
  const signers = { ...hosting.keys.signers, ...readKeys(startup, []).signers };
  return {
    ...reloadClientCertificate(startup),
    hosting: { ...hosting, keys: { ...hosting.keys, signers } },
  };
}

/** A file that cannot be read is reported by `findFileError`. Without --root-ca-file, pods get the CA of the kubeconfig. */
function readKeys(startup: Startup, authorities: readonly Certificate[]): ManagerKeys {
  const { getFlag, readFile } = startup;
  const read = (prefix: string) =>
    readKeyPair(startup, `${prefix}-cert-file`, `${prefix}-key-file`);
  const signers = Object.entries(SIGNER_FLAGS).flatMap(([signer, infix]) => {
    const authority = read(`cluster-signing-${infix}`) ?? read('cluster-signing');
    return authority === null || authority instanceof Error ? [] : [[signer, authority]];
  });
  const duration = parseGoDuration(getFlag('cluster-signing-duration') || '8760h');
  const root = readFile(getFlag('root-ca-file'));
  return {
    signers: Object.fromEntries(signers),
    maxDuration: duration instanceof Error ? 0 : duration,
    tokenKey: String(readPrivateKey(startup, getFlag('service-account-private-key-file'))),
    rootCa: (root instanceof Error ? authorities : parseCertificates(root))
      .map(formatCertificate)
      .join(''),
  };
}

function findFileError(startup: Startup, values: ManagerFlags): string {
  const { getFlag, readFile, release } = startup;
  const [keyPath, rootPath] = [
    getFlag('service-account-private-key-file'),
    getFlag('root-ca-file'),
  ];
  const signer = readKeyPair(startup, 'cluster-signing-cert-file', 'cluster-signing-key-file');
  const key = keyPath && readPrivateKey(startup, keyPath);
  if (key instanceof Error)
    return `error reading key for service account token controller: ${key.message}`;
  const root = readFile(rootPath);
  if (rootPath !== '' && (root instanceof Error || parseCertificates(root).length === 0))
    return `error parsing root-ca-file at ${rootPath}: ${root instanceof Error ? root.message : NO_CERTIFICATES}`;
  return signer instanceof Error &&
    isControllerEnabled('certificatesigningrequest-signing-controller', values, release)
    ? `failed to start kubernetes.io/kubelet-serving certificate controller: error reading CA cert file "${getFlag('cluster-signing-cert-file')}": ${signer.message}`
    : '';
}

/** The allocator first reserves the ranges that nodes have (nodeipam/ipam/range_allocator.go). */
function findOccupiedError({ entities, release }: Startup, values: ManagerFlags | string): string {
  if (typeof values === 'string' || !values['allocate-node-cidrs']) return '';
  const cluster = parseIpv4Cidr(values['cluster-cidr']);
  if (!cluster || !isControllerEnabled('node-ipam-controller', values, release)) return '';
  for (const { metadata, spec } of listStoredObjects<Node>(entities, 'minions')) {
    const cidr = spec?.podCIDR ?? '';
    const own = parseIpv4Cidr(cidr);
    if (own && (own.first >= cluster.first + cluster.size || own.first + own.size <= cluster.first))
      return `failed to mark cidr[${cidr}] at idx [0] as occupied for node: ${metadata.name}: cidr ${cidr} is out the range of cluster cidr ${values['cluster-cidr']}`;
  }
  return '';
}
