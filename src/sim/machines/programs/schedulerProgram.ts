/** kube-scheduler's start and its probes. */

import {
  DEFAULT_CONFIGURATION,
  getSchedulerName,
} from '../../control-plane/scheduler/schedulerConfig';
import type { SchedulerState } from '../../control-plane/scheduler/types';
import { formatReleaseVersion } from '../../kube/api/release';
import { hasSynced } from '../../kube/client/informer';
import { createElection, DEFAULT_LEASE_TIMES } from '../../kube/client/leaderElection';
import { createRecorder } from '../../kube/client/recorder';
import { formatMetrics } from '../../kube/component-base/metrics/textFormat';
import type { Program } from '../../kube/component-base/program';
import { parseBool, parseGoDuration } from '../../kube/config/flags';
import { validateLeaseTimes } from '../../kube/config/managerFlags';
import { toScrapeTarget } from '../../nodes/kubelet/programUsage';
import { collectSchedulerMetrics } from './clientMetrics';
import { formatCampaignLine, logSelfSignedCertificate, setUpClient } from './clientStartup';
import { denyCaller, getPathname, getPortBody, SERVED_PATH } from './delegatedAuth';
import { reloadClientCertificate, reloadProgram } from './reload';
import { parseSchedulerFile, type SchedulerFile } from './schedulerFile';
import { listServingLines } from './serving';
import { fail, failOn, orFail, type Startup, startProgram } from './startup';

const component = 'kube-scheduler';

export const schedulerProgram: Program<SchedulerState> = {
  start: (launch) => startProgram({ component, quietFlags: ['kubeconfig'], configure }, launch),
  reload: (launch) => reloadProgram(component, launch, reloadClientCertificate),
  checksCredentials: true,
  probe(request, context) {
    const path = getPathname(request);
    const denial = denyCaller(request, context);
    if (denial !== null) return denial.code;
    if (path.startsWith('/readyz') && !hasSynced(context.state)) return 500;
    const isOwnPath = /^\/(healthz|livez|readyz|metrics\/resources)\b/.test(path);
    return isOwnPath || SERVED_PATH.test(path) ? 200 : 404;
  },
  getBody: (request, context) =>
    getPortBody(request, context, () =>
      formatMetrics(component, collectSchedulerMetrics(toScrapeTarget(context))),
    ),
};

function configure(startup: Startup<SchedulerState>): Partial<SchedulerState> {
  const { getFlag, readFile, log, cluster, state, hostname, release } = startup;
  logSelfSignedCertificate(startup);
  const path = getFlag('config');
  // With a file, --kubeconfig is ignored. Without one, the scenario's settings are the defaults.
  const file: SchedulerFile = path
    ? orFail(parseSchedulerFile(orFail(readFile(path))))
    : {
        ...(cluster.kube?.scheduler.configurations[state.name] ?? DEFAULT_CONFIGURATION),
        clientConnection: { kubeconfig: getFlag('kubeconfig') },
      };
  const client = setUpClient(startup, file.clientConnection?.kubeconfig ?? '', 10_259);
  const { times, ...leaderElection } = readLeaderElection(startup, file);
  for (const field of ['extenders', 'parallelism', 'delayCacheUntilActive'])
    if (field in file) startup.ignore(`the field ${field}`);
  if ((file.leaderElection.resourceNamespace ?? 'kube-system') !== 'kube-system')
    startup.ignore('the field resourceNamespace');
  log(
    `I server.go:175] "Starting Kubernetes Scheduler" version="${formatReleaseVersion(release)}"`,
    ...listServingLines(client.hosting.listener),
  );
  if (leaderElection.leaderElect) log(formatCampaignLine(leaderElection.resourceName));
  const { profiles, podInitialBackoffSeconds, podMaxBackoffSeconds } = file;
  return {
    ...client,
    file: { profiles, podInitialBackoffSeconds, podMaxBackoffSeconds, leaderElection },
    election: createElection(hostname, leaderElection.resourceName, times),
    recorder: createRecorder({ component: getSchedulerName(profiles[0] ?? {}) }),
  };
}

/** These flags override the file (options.go, ApplyLeaderElectionTo). */
function readLeaderElection({ getFlag }: Startup, { leaderElection: file }: SchedulerFile) {
  const read = (name: string, written = '') => getFlag(`leader-elect-${name}`) || written;
  // Zero means the default in the file, but not in a flag.
  const readTime = (name: string, written: string | undefined, usual: number) =>
    orFail(parseGoDuration(read(name, written) || '0')) || (read(name) ? 0 : usual);
  const { duration, renewDeadline, retryPeriod } = DEFAULT_LEASE_TIMES;
  const times = {
    duration: readTime('lease-duration', file.leaseDuration, duration),
    renewDeadline: readTime('renew-deadline', file.renewDeadline, renewDeadline),
    retryPeriod: readTime('retry-period', file.retryPeriod, retryPeriod),
  };
  const leaderElect = orFail(
    parseBool(getFlag('leader-elect') || String(file.leaderElect ?? true)),
  );
  const lock = read('resource-lock', file.resourceLock) || 'leases';
  if (leaderElect && lock !== 'leases')
    fail(
      `couldn't create resource lock: ${/^(endpoints|configmaps)(leases)?$/.test(lock) ? `${lock} lock is removed, migrate to leases` : `Invalid lock-type ${lock}`}`,
    );
  if (leaderElect) failOn(validateLeaseTimes(times), "couldn't create leader elector: ");
  return {
    leaderElect,
    resourceName: read('resource-name', file.resourceName) || component,
    times,
  };
}
