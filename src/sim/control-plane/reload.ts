/** What the Kubernetes components do alike when a certificate's file changes while they run. */

import { isSameJson } from '../kernel/json';
import type { ApiConnection } from '../kube/client/apiClient';
import type { ProgramLaunch, ProgramStart } from '../node/program';
import { readKeyPairFiles } from './serving';
import { type KubeComponent, type Startup, startProgram } from './startup';
import type { Hosting } from './types';

/**
 * Runs `configure` on the files as they are now. Returns its log, and those of its settings that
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
  // Only changes are reported, so that an unrelated file costs no event.
  const changed = Object.entries(settings).filter(
    ([field, value]) =>
      field !== 'release' && !isSameJson(value, launch.state[field as keyof State]),
  );
  return {
    ...(log.length > 0 && { log }),
    ...(changed.length > 0 && { settings: Object.fromEntries(changed) as Partial<State> }),
  };
}

/** A program keeps what it has while the files are missing or do not fit together. */
export function orKeep<T>(loaded: T | Error | null, old: T): T {
  return loaded === null || loaded instanceof Error ? old : loaded;
}

interface ClientState {
  readonly connection: ApiConnection;
  readonly hosting?: Hosting | undefined;
}

/**
 * The kubeconfig itself is read only once, and so is a certificate that it embeds. One that it names
 * by path is read again (client-go transport, ReloadTLSFiles).
 */
export function reloadClientCertificate({ state, readFile }: Startup<ClientState>) {
  const { connection, hosting } = state;
  const certificate = hosting?.keyPairPaths && readKeyPairFiles(readFile, ...hosting.keyPairPaths);
  if (certificate === undefined || certificate instanceof Error) return {};
  const credentials = { ...connection.credentials, certificate };
  return { connection: { ...connection, credentials } };
}
