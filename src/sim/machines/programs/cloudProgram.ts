/**
 * Simulates the startup of cloud-controller-manager in a pod: its flags, credentials and log
 * (k8s.io/cloud-provider, app/controllermanager.go).
 */

import { parseCloudFlags } from '../../control-plane/cloud-controller-manager/cloudFlags';
import { CLOUD_FLAGS } from '../../control-plane/cloud-controller-manager/schema';
import { formatReleaseVersion } from '../../kube/api/release';
import { createElection } from '../../kube/client/leaderElection';
import type { Program } from '../../kube/component-base/program';
import { applyFlagChanges } from '../../kube/config/commandLine';
import type { ControllersState } from '../../kube/controller-runtime/types';
import { formatCampaignLine, logSelfSignedCertificate, setUpClient } from './clientStartup';
import { managerProgram } from './managerProgram';
import { listen, listServingLines } from './serving';
import { Exit, fail, type Startup, startProgram } from './startup';

const component = 'cloud-controller-manager';
const SECURE_PORT = 10_258;
const PANIC_EXIT_CODE = 2;
/** klog exits with this after a fatal line. */
const FATAL_EXIT_CODE = 255;
/** The only provider that is simulated. It is also the scheme of the nodes' provider IDs. */
const PROVIDER_NAME = 'orrery';

export const cloudProgram: Program<ControllersState> = {
  start: (launch) => startProgram({ component, quietFlags: CLOUD_FLAGS, configure }, launch),
  probe: managerProgram.probe,
};

function configure(startup: Startup<ControllersState>): Partial<ControllersState> {
  const { flags, getFlag, readFile, release, state, account, log } = startup;
  const flagChanges = state.hosting?.flagChanges;
  const commandLine = applyFlagChanges(flags, flagChanges ?? {});
  const values = parseCloudFlags(commandLine, release);
  // On invalid flags, `parseCloudFlags` returns the error message with which the program exits.
  if (typeof values === 'string' && values.startsWith('panic'))
    throw new Exit(values, PANIC_EXIT_CODE);
  if (typeof values === 'string') fail(values);
  logSelfSignedCertificate(startup);
  const kubeconfig = getFlag('kubeconfig');
  // Without a kubeconfig, the program logs in with its pod's ServiceAccount.
  const { connection, hosting } = kubeconfig
    ? setUpClient(startup, kubeconfig, SECURE_PORT)
    : {
        connection: {
          ...state.connection,
          endpoint: undefined,
          credentials: { account: account || 'default' },
        },
        hosting: listen(startup, SECURE_PORT),
      };
  const provider = getFlag('cloud-provider') || PROVIDER_NAME;
  if (provider !== PROVIDER_NAME)
    throw new Exit(
      `F main.go:84] Cloud provider could not be initialized: unknown cloud provider "${provider}"`,
      FATAL_EXIT_CODE,
    );
  const config = flags['cloud-config'];
  if (config && readFile(config) instanceof Error)
    throw new Exit(
      `F plugins.go:154] Couldn't open cloud provider configuration ${config}: &fs.PathError{Op:"open", Path:"${config}", Err:0x2}`,
      FATAL_EXIT_CODE,
    );
  const lease = getFlag('leader-elect-resource-name') || component;
  log(
    `I controllermanager.go:160] Version: ${formatReleaseVersion(release)}`,
    ...listServingLines(hosting.listener),
  );
  if (values['leader-elect']) log(formatCampaignLine(lease));
  return {
    connection,
    line: commandLine,
    election: createElection(state.name, lease),
    hosting: { ...hosting, flagChanges, controllerError: '' },
  };
}
