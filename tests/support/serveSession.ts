import type { LiveRun } from '../../src/cli/serve/liveRun';
import type { Pacer } from '../../src/cli/serve/pacer';
import { openSession, type ServeSession } from '../../src/cli/serve/session';

/**
 * Serves a cluster with one node. Time passes only until each request has its response and each
 * watch has ended, so a watch needs a short `timeoutSeconds`.
 */
export async function openFastSession(
  fields: object = {},
  options: { readonly isVerbatim?: boolean } = {},
): Promise<ServeSession> {
  const session = await openSession({
    document: {
      apiVersion: 'orrery/v1',
      kind: 'Scenario',
      metadata: { name: 'served', title: 'Served' },
      cluster: { nodes: 1 },
      ...fields,
    },
    seed: 1,
    actions: [],
    siteDir: null,
    port: 0,
    isPortStrict: false,
    createPacer,
    ...options,
  });
  if (!('live' in session)) throw new Error('port 0 is never taken');
  return session;
}

function createPacer(live: LiveRun): Pacer {
  const isIdle = () => live.pendingCount + live.watchCount === 0;
  const reschedule = () => {
    while (!isIdle()) live.advance(live.now + 1_000_000, isIdle);
  };
  return { catchUp: () => {}, reschedule, close: () => {} };
}
