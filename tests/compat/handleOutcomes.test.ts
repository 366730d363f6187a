/** The same touches, as engines 21 and 22 saved them. Each link keeps its own outcome. */

import { expect, test } from 'vitest';
import { listMembers } from '../../src/sim/control-plane/etcd/members';
import { readValue } from '../../src/sim/control-plane/etcd/server/database';
import type { UserClientState } from '../../src/sim/databases/runtime/userClient';
import { createHistory } from '../support/components';
import { openApp } from '../support/testApp';

async function playLink(link: string) {
  const { store, session } = await openApp(link, 'try-election', 'try-partition');
  const history = createHistory(store.getState().run?.input ?? expect.fail('no run'));
  session.close();
  history.complete();
  return history.worldAt(history.length);
}

test.each([
  [
    4,
    '#/s/try-election?t=9s&until=10s&e=21&a=1.dc0xDsIwFAPQu3j20BCx5CpRh1A-pSJpUPqDqCruXkUgwYJXP9neW2uOnTkQ05JjUAE3aCijKBzE4kUoenpD3Ku2doiTzK1dcwWRJJ2kvDFxkxUOTxCPEKvAwXwnuhZiKGG5_vuxH5RkPjdzKTn9in4H',
  ],
  [
    0,
    '#/s/try-election?t=9s&until=10s&e=22&a=1.XY49DsIwDIXv8mYPDRFLV44RdQjFQEXSINcBKtS7NxEgEJ4-6fn9OGet2TZmQximFLwy6An1cmJFC7ZYCIqOnCFcs1a1DwOPVZ1TBiFy3LO8ngkXngs-Ct18yFzYfCOaeoRe_HT-7ynx6c6yKx2tSuaPyb5NkcdD9Rwlxd9l3Qo',
  ],
])(
  '%i members get the write of a leader that was cut off and switched off',
  async (count, link) => {
    const members = listMembers(await playLink(link));
    expect(members.filter(({ store }) => readValue(store, 'x') === '1')).toHaveLength(count);
  },
);

test.each([
  [
    { error: 'etcdserver: leader changed' },
    '#/s/try-partition?t=14s&until=15s&e=21&a=1.dYzBCoMwEET_Zc57aJr24q-EHEJdbFA2IcZCEf_dRMlFcE4zu_PGmNfjECG6lH32QUArhhSWOKMzBqJAkCcsFa9h7UbINalGzix9hST0jO4ERv4XG5P_cEk_Ny31pRQarRv9ZTcVut3fN6P6Mnr27Q4',
  ],
  [
    { value: '11' },
    '#/s/try-partition?t=14s&until=15s&e=22&a=1.dYzBCoMwEET_Zc57aJr24q-EHEJdbFA2IcZCEf_dRMlFcE4zu_PGmNfjECG6lH32QUArhhSWOKMzBqJAkCcsFa9h7UbINalGzix9hST0jO4ERv4XG5P_cEk_Ny31pRQarRv9ZTcVut3fN6P6Mnr27Q4',
  ],
])('a read just after a heal ends with %j', async (result, link) => {
  const client = (await playLink(link)).entities.get('lab/etcd/u3')?.state as UserClientState;
  expect(client.requests).toMatchObject([result]);
});
