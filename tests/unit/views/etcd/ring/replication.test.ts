import { expect, test } from 'vitest';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { getLeaders, readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { layoutEtcdRing } from '../../../../../src/views/etcd/ring/layoutEtcdRing';
import { area } from '../../../../../src/viz/geometry';
import { openApp } from '../../../../support/testApp';
import { getText } from '../marks';

test('at a commit, the ring marks the two of three members that have the entry on disk', async () => {
  const { store, session } = await openApp('#/s/log-replication?t=3s&free=1', 'log-replication');
  const getWorld = () => readRaftWorld(store.getState().instant.objects);
  const getCommit = () => getLeaders(getWorld())[0]?.commit;
  const read = (key: RegExp) =>
    layoutEtcdRing({
      world: getWorld(),
      bounds: area(0, 0, 890, 480),
      texts: raftTexts.en,
      now: store.getState().instant.at,
      reducedMotion: false,
    })
      .marks.filter((mark) => key.test(mark.key))
      .map(getText);
  const move = (by: number) => {
    session.pauseAndSeek({ eventCount: store.getState().instant.eventCount + by });
    return session.waitUntilSettled();
  };
  expect(read(/^count/)).toEqual(['3 of 3: quorum']);
  const index = getCommit() ?? expect.fail('no leader');
  while (getCommit() === index) await move(-1);
  expect(read(/^count/)).toEqual([`Entry ${index} confirmed on 1 of 3 disks`]);
  await move(1);
  expect(read(/^count/)).toEqual([`Entry ${index} confirmed on 2 of 3 disks`]);
  expect(read(/activity$/).filter((text) => text === `✓ ${index} is on disk`)).toHaveLength(2);
  expect(read(/^legend .* text/)).toHaveLength(3);
  session.close();
});
