/** Shared helpers for Kubernetes components that reload certificate files while running. */

import { isSameJson } from '../../base/kernel/json';
import type { ApiConnection } from '../../kube/client/apiClient';
import type { Hosting } from '../../kube/component-base/hosting';
import type { ProgramLaunch, ProgramStart } from '../../kube/component-base/program';
import { readKeyPairFiles } from './serving';
import { type KubeComponent, type Startup, startProgram } from './startup';

/**
 * Runs `configure` again on the current files. Returns the log lines, and only the settings that
 * differ from the running program's state.
 */
export function reloadProgram<State>(
  component: KubeComponent,
  launch: ProgramLaunch<State>,
  configure: (startup: Startup<State>) => Partial<State>,
): ProgramStart<Partial<State>> {
  const { settings = {}, log = [] } = startProgram(
    { component, quietFlags: [], configure },
    launch,
  );
  // Only changed settings are returned, so that editing an unrelated file causes no simulation
  // event.
  const changed = Object.entries(settings).filter(
    ([field, value]) =>
      field !== 'release' && !isSameJson(value, launch.state[field as keyof State]),
  );
  return {
    ...(log.length > 0 && { log }),
    ...(changed.length > 0 && { settings: Object.fromEntries(changed) as Partial<State> }),
  };
}

/**
 * Returns `loaded`, or `old` if loading failed. A program keeps its previous certificate while the
 * files are missing or the certificate does not match the key.
 */
export function orKeep<T>(loaded: T | Error | null, old: T): T {
  return loaded === null || loaded instanceof Error ? old : loaded;
}

interface ClientState {
  readonly connection: ApiConnection;
  readonly hosting?: Hosting | undefined;
}

/**
 * Reloads a client certificate that the kubeconfig references by path (client-go transport,
 * ReloadTLSFiles). The kubeconfig itself, including an embedded certificate, is read only at
 * startup.
 */
export function reloadClientCertificate({ state, readFile }: Startup<ClientState>) {
  const { connection, hosting } = state;
  const certificate = hosting?.keyPairPaths && readKeyPairFiles(readFile, ...hosting.keyPairPaths);
  if (certificate === undefined || certificate instanceof Error) return {};
  const credentials = { ...connection.credentials, certificate };
  return { connection: { ...connection, credentials } };
}
