import { beforeAll, describe, expect, it } from 'vitest';
import { type Action, offersOf } from '../../../src/actions/registry';
import type { ViewObject } from '../../../src/components/viewObject';
import { InProcessPlayer } from '../../../src/player/inProcess';
import type { Scenario } from '../../../src/scenario/types';
import { parseScenario } from '../../../src/scenario/yaml';
import { sceneOf } from '../../../src/store/selectors';
import { fileOf } from '../../app/support/stage';

/** What toolbar, palette and the menu at the pointer offer for a Kubernetes cluster does what it says. */
const THEN = 20_000_000;
let scenario: Scenario;
let before: Seen;

type Seen = ReadonlyMap<string, ViewObject>;

async function seenAt(at: number, action: Action | null): Promise<Seen> {
  const player = new InProcessPlayer();
  const actions = action === null ? [] : [{ at: THEN, action }];
  await player.load({ scenario, seed: 42, actions });
  const { changed } = await player.seek({ at });
  return new Map(changed.flatMap(({ key, value }) => (value == null ? [] : [[key, value]])));
}

beforeAll(async () => {
  const parsed = parseScenario(fileOf('replicas-heal'));
  if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed));
  scenario = parsed.scenario;
  before = await seenAt(THEN, null);
});

/** Does what a button for something of a kind offers, and looks ten seconds later. */
async function press(kind: string, button: string) {
  const offers = offersOf(sceneOf(before));
  const offer = offers.find(
    ({ tool }) => tool?.name === button && tool.entity.startsWith(`${kind}/`),
  );
  if (offer?.tool === undefined) throw new Error(`${button} is not offered for a ${kind}`);
  const after = await seenAt(THEN + 10_000_000, offer.action as Action);
  const id = offer.tool.entity;
  return { id, after, one: after.get(id) };
}

const pods = (seen: Seen) => [...seen.values()].filter(({ kind }) => kind === 'pod');

describe('a button for', () => {
  it('a pod deletes it, and another one comes', async () => {
    const { after, one } = await press('pod', 'delete');
    expect(one).toBeUndefined();
    expect(pods(after)).toHaveLength(pods(before).length);
  });

  it('a pod stops its containers, which start again', async () => {
    const { id, after } = await press('pod', 'stop');
    const restarts = [...after.values()].flatMap((one) =>
      one.kind === 'kubelet'
        ? one.pods.filter((pod) => pod.id === id).flatMap(({ containers }) => containers)
        : [],
    );
    expect(restarts).toMatchObject([{ isRunning: true, restarts: 1 }]);
  });

  it.each([
    ['grow', 4],
    ['shrink', 2],
  ])('a ReplicaSet makes it %s', async (button, count) => {
    const { after, one } = await press('replicaset', button);
    expect(one).toMatchObject({ wanted: count, ready: count });
    expect(pods(after)).toHaveLength(count);
  });

  it('a node cordons it, and its pods stay', async () => {
    const { after, one } = await press('node', 'cordon');
    expect(one).toMatchObject({ isCordoned: true, isReady: true });
    expect(pods(after)).toEqual(pods(before));
  });

  it('a node deletes its object, and the machine runs on', async () => {
    const { after, one, id } = await press('node', 'delete');
    expect(one).toBeUndefined();
    expect(after.get(id.replace('node/', 'kubelet/'))).toMatchObject({ status: 'running' });
  });
});
