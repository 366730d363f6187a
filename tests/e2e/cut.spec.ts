import type { Page } from '@playwright/test';
import { encodePayload } from '../../src/protocols/link/link';
import type { ViewObject } from '../../src/sim/cluster/inspection/viewObject';
import type { MemberView } from '../../src/sim/control-plane/etcd/viewTypes';
import { expect, open, test } from './support/test';

/** Five members and an empty timeline: the test performs every action. */
const DOCUMENT = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'empty-stage', title: 'Empty stage' },
  until: '20s',
  panels: ['raft', 'network'],
  cluster: { etcd: { members: 5 }, network: { latency: { min: '10ms', max: '15ms' } } },
};
const NAMES = ['e1', 'e2', 'e3', 'e4', 'e5'];

interface AppSnapshot {
  readonly at: number;
  readonly objects: Readonly<Record<string, ViewObject>>;
}

async function getSnapshot(page: Page): Promise<AppSnapshot> {
  await page.evaluate(() => window.orrery?.settled());
  return (await page.evaluate(() => window.orrery?.snapshot())) as AppSnapshot;
}

function getMembers({ objects }: AppSnapshot): MemberView[] {
  return NAMES.flatMap((name) => {
    const member = objects[`etcd/${name}`];
    return member?.kind === 'member' ? [member] : [];
  });
}

const seek = (page: Page, at: number) => page.evaluate((to) => window.orrery?.seek({ at: to }), at);

/** Gets the positions of the members, in ring order. */
async function getMemberPositions(page: Page): Promise<{ x: number; y: number }[]> {
  return Promise.all(
    NAMES.map(async (name) => {
      const node = page.locator(`.raft-ring [data-entity="etcd/${name}"]`);
      const box = await node.locator('.body').boundingBox();
      if (box === null) throw new Error(`${name} is not drawn`);
      return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
    }),
  );
}

async function write(page: Page, value: string, member: string): Promise<void> {
  await page.keyboard.press('Alt+c');
  const form = page.locator('[data-form="write"]');
  await form.getByLabel('Key').fill('x');
  await form.getByLabel('Value').fill(value);
  await form.getByLabel('At member').selectOption(member);
  await form.getByRole('button', { name: 'Write to etcd' }).click();
  await expect(form).toHaveCount(0);
}

test('a line drawn beside the leader leaves it in a minority: its write times out and the others commit', async ({
  page,
}) => {
  await open(page, `#/x/${await encodePayload(DOCUMENT)}?t=4s&seed=7&lang=en`);
  const leader = getMembers(await getSnapshot(page)).findIndex(({ role }) => role === 'leader');
  expect(leader).toBeGreaterThanOrEqual(0);
  const at = (offset: number) => NAMES[(leader + offset + 5) % 5] ?? '';
  const minority = [at(0), at(1)].sort();

  // The line passes between the leader and its previous neighbor, and behind its next neighbor.
  const ring = await getMemberPositions(page);
  const middle = (a: number, b: number) => {
    const [p, q] = [ring[(a + 5) % 5], ring[(b + 5) % 5]];
    return { x: ((p?.x ?? 0) + (q?.x ?? 0)) / 2, y: ((p?.y ?? 0) + (q?.y ?? 0)) / 2 };
  };
  const [from, to] = [middle(leader - 1, leader), middle(leader + 1, leader + 2)];
  await page.mouse.move(from.x - (to.x - from.x) * 0.2, from.y - (to.y - from.y) * 0.2);
  await page.mouse.down();
  await page.mouse.move(to.x + (to.x - from.x) * 0.2, to.y + (to.y - from.y) * 0.2, { steps: 8 });
  await page.mouse.up();
  const sides = async () => {
    const { network } = (await getSnapshot(page)).objects;
    return network?.kind === 'network'
      ? network.sides.map(({ members }) => [...members].sort())
      : [];
  };
  const majority = NAMES.filter((name) => !minority.includes(name));
  await expect.poll(sides).toEqual(expect.arrayContaining([minority, majority]));

  // The old leader takes the write and cannot commit it; the client gives up after etcdctl's five seconds.
  const cutAt = 4_001_000;
  await seek(page, cutAt);
  await write(page, '1', at(0));
  await seek(page, cutAt + 4_000_000);
  const elected = getMembers(await getSnapshot(page)).find(
    ({ name, role }) => role === 'leader' && majority.includes(name),
  );
  expect(elected).toBeDefined();
  await write(page, '2', elected?.name ?? '');
  await seek(page, cutAt + 6_000_000);
  const later = await getSnapshot(page);
  const { 'client/you': userClient } = later.objects;
  const operations = userClient?.kind === 'client' ? userClient.operations : [];
  expect(operations.map(({ label, outcome, text }) => [label, outcome, text])).toEqual([
    ['put x=2', 'ok', 'OK'],
    ['put x=1', 'unknown', 'context deadline exceeded'],
  ]);
  const committed = (of: string) => getMembers(later).find(({ name }) => name === of)?.commit ?? 0;
  for (const name of majority) expect(committed(name)).toBeGreaterThan(committed(at(0)));
  await expect(page.getByText('context deadline exceeded').first()).toBeVisible();
});
