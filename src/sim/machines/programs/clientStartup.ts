/** The start of the scheduler and the controller manager, which are clients of the API server. */

import type { ApiConnection } from '../../kube/client/apiClient';
import type { Hosting } from '../../kube/component-base/hosting';
import {
  type ClientConfig,
  EMPTY_CONFIG,
  EMPTY_CONFIG_ERROR,
  loadKubeconfig,
} from '../../kube/component-base/kubeconfig';
import { parseList } from '../../kube/config/flags';
import { connect } from '../../nodes/dial/connect';
import { DEFAULT_DELEGATION } from './delegatedAuth';
import { listen, readAuthorities, readServingCertificate } from './serving';
import { fail, orFail, type Startup } from './startup';

export function logSelfSignedCertificate({ getFlag, log }: Startup): void {
  if (getFlag('tls-cert-file') === '')
    log('I serving.go:386] Generated self-signed cert in-memory');
}

const TOKEN_PATH = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** Returns null for the in-cluster configuration (client-go, BuildConfigFromFlags). */
function readKubeconfig({ getFlag, readFile, log }: Startup, path: string): ClientConfig | null {
  const server = getFlag('master');
  if (path !== '') {
    const config = orFail(loadKubeconfig(path, readFile));
    return { ...config, server: server || config.server };
  }
  if (server !== '') return { ...EMPTY_CONFIG, server };
  log(
    'W client_config.go:667] Neither --kubeconfig nor --master was specified.  Using the inClusterConfig.  This might not work.',
  );
  if (typeof readFile(TOKEN_PATH) === 'string') return null;
  log(
    'W client_config.go:672] error creating inClusterConfig, falling back to default config: unable to load in-cluster configuration, KUBERNETES_SERVICE_HOST and KUBERNETES_SERVICE_PORT must be defined',
  );
  return fail(EMPTY_CONFIG_ERROR);
}

/** A token of kube-system never expires here, which stands for the kubelet's renewals. */
function connectInCluster({ account, readFile }: Startup): Partial<ApiConnection> {
  const credentials = account ? { account } : { token: orFail(readFile(TOKEN_PATH)) };
  return { endpoint: undefined, credentials };
}

/** Reads the kubeconfig, opens the port, and reads the files with which the port checks its callers. */
export function setUpClient(
  startup: Startup<{ readonly connection: ApiConnection }>,
  kubeconfigPath: string,
  defaultPort: number,
): { connection: ApiConnection; hosting: Hosting } {
  const { machine, getFlag, readFile, state } = startup;
  const open = (config: ClientConfig) => connect(config, startup, machine.name);
  /** Returns whether it has a client for such reviews. */
  const checkDelegation = (kind: 'authentication' | 'authorization') => {
    const path = getFlag(`${kind}-kubeconfig`);
    if (path === '') return typeof readFile(TOKEN_PATH) === 'string';
    const prefix = `failed to get delegated ${kind} kubeconfig: `;
    const outerPrefix = kind === 'authentication' ? prefix : '';
    orFail(open(orFail(loadKubeconfig(path, readFile), outerPrefix + prefix)), outerPrefix);
    return true;
  };
  const config = readKubeconfig(startup, kubeconfigPath);
  const hosting = listen(startup, defaultPort);
  readServingCertificate(startup);
  const reviewsTokens = checkDelegation('authentication');
  const clientAuthorities = orFail(
    readAuthorities(startup, 'client-ca-file'),
    'unable to load client CA provider: ',
  );
  orFail(
    readAuthorities(startup, 'requestheader-client-ca-file'),
    'unable to create request header authentication config: ',
  );
  const reviewsAccess = checkDelegation('authorization');
  const alwaysAllowedPaths = readAllowedPaths(startup);
  const delegation = { alwaysAllowedPaths, reviewsTokens, reviewsAccess, clientAuthorities };
  const access = config ? orFail(open(config)) : connectInCluster(startup);
  return {
    connection: { ...state.connection, ...access },
    hosting: {
      ...hosting,
      delegation,
      ...(config?.keyPairPaths && { keyPairPaths: config.keyPairPaths }),
    },
  };
}

function readAllowedPaths({ flags, getFlag }: Startup): readonly string[] {
  const flag = 'authorization-always-allow-paths';
  if (flags[flag] === undefined) return DEFAULT_DELEGATION.alwaysAllowedPaths;
  const paths = parseList(getFlag(flag));
  const invalid = paths.find((path) => path.slice(0, -1).includes('*'));
  if (invalid !== undefined)
    fail(`only trailing * allowed in ${JSON.stringify(invalid.replace(/^\//, ''))}`);
  return paths;
}

export const formatCampaignLine = (lease: string) =>
  `I leaderelection.go:257] attempting to acquire leader lease kube-system/${lease}...`;
