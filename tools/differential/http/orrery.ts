/** Orrery's side of the HTTP target: `orrery serve` in this process, with only etcd and the API server. */

import { openFastSession } from '../../../tests/support/serveSession';
import { ApiClient } from '../kubernetes/apiClient';
import { ADMIN, SHARED_FLAGS } from '../kubernetes/controlPlane';
import { HttpSide, SETUP } from './step';

const SETTLE_MICROS = 300_000;

export async function openOrrery(): Promise<{ side: HttpSide; close(): Promise<void> }> {
  const session = await openFastSession(
    {
      cluster: {
        nodes: 0,
        etcd: { members: 1 },
        apiserver: { flags: SHARED_FLAGS, tokens: `tok-admin,${ADMIN}` },
      },
      timeline: ['scheduler', 'controller-manager'].map((target) => ({
        at: '0s',
        do: 'crash',
        target,
      })),
    },
    { isVerbatim: true },
  );
  const { live } = session;
  const client = new ApiClient({ ...session, token: `${session.token}:tok-admin` });
  const settle = () => {
    for (const end = live.now + SETTLE_MICROS; !live.advance(end); );
  };
  await client.require(SETUP);
  settle();
  const close = () => {
    client.close();
    return session.close();
  };
  return { side: new HttpSide(client, settle), close };
}
