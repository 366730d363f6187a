import { beforeAll, expect, it } from 'vitest';
import { InProcessPlayer } from '../../../src/player/inProcess';
import { parseScenario } from '../../../src/scenario/yaml';
import { texts } from '../../../src/ui/whyTexts';
import { fileOf } from '../../app/support/stage';

/** What is said of objects in a run with three pods, of which one is deleted, and a fourth one that is one too many. */
const player = new InProcessPlayer();

beforeAll(async () => {
  const parsed = parseScenario(fileOf('replicas-heal'));
  if (!('scenario' in parsed)) throw new Error(JSON.stringify(parsed));
  await player.load({ scenario: parsed.scenario, seed: 42, actions: [] });
  await player.seek('end');
});

/** The sentence, its because, and who did what; every event that is named is one of the run, and at its instant. */
async function why(at: number, selection: string): Promise<readonly string[] | null> {
  await player.seek({ at });
  const said = await player.query('explain', { selection });
  if (said === null) return null;
  for (const { event, at: then } of said.reasons) {
    if (event === null) continue;
    const found = await player.query('event', { id: event });
    expect(found?.event.at).toBeLessThanOrEqual(at);
    if (then !== null) expect(found?.event.at).toBe(then);
  }
  const tell = (lang: 'en' | 'ko') => [
    texts[lang].sentence[said.code](said.values),
    said.because,
    ...said.reasons.map(
      ({ code, values, refusal }) =>
        `${values.member} ${texts[lang].reason[code](values, refusal)}`,
    ),
  ];
  for (const line of tell('ko')) expect(line).not.toMatch(/undefined/);
  return tell('en');
}

/** Ids of what is there at an instant. */
async function there(at: number, ...kinds: readonly string[]): Promise<readonly string[]> {
  await player.seek('start');
  const { changed } = await player.seek({ at });
  const views = changed.flatMap(({ value }) => value ?? []);
  return views.flatMap((one) => (kinds.includes(one.kind) && 'id' in one ? one.id : [])).sort();
}

it('tells who has made a pod, and who has ended it, step by step', async () => {
  const [before, after] = [await there(5_000_000, 'pod'), await there(8_000_000, 'pod')];
  const gone = before.find((id) => !after.includes(id)) ?? expect.fail('no pod was deleted');
  const fresh = after.find((id) => !before.includes(id)) ?? expect.fail('no pod was made');
  const name = gone.split('/').at(-1);
  const command = 'kubectl delete $(kubectl get pod -l app=web -o name | head -1)';
  expect(await why(8_000_000, `ended/${gone}`)).toEqual([
    `kubectl has deleted ${name}. Nothing is left of it.`,
    command,
    'kubectl asked for its end',
    expect.stringMatching(/^node-\w stops its containers$/),
    expect.stringMatching(/^node-\w has stopped them$/),
    'apiserver removes it from etcd',
  ]);
  expect((await why(5_400_000, `ended/${gone}`))?.slice(0, 2)).toEqual([
    `kubectl has deleted ${name}. It still gets time to end.`,
    command,
  ]);
  expect(await why(5_000_000, `ended/${gone}`)).toBeNull();
  expect((await why(8_000_000, `made/${fresh}`))?.slice(0, 2)).toEqual([
    `controller-manager has made ${fresh.split('/').at(-1)}.`,
    'web +1 pods',
  ]);
  // The fourth one came by hand, and the controller wanted it to go.
  const mine = 'pod/default/mine';
  expect((await why(20_000_000, `made/${mine}`))?.[0]).toBe('kubectl has made mine.');
  expect((await why(20_000_000, `ended/${mine}`))?.slice(0, 2)).toEqual([
    'controller-manager has deleted mine. Nothing is left of it.',
    'web −mine',
  ]);
});

it('tells what a pod that has its node still waits for, until it is ready', async () => {
  const [pod = ''] = await there(1_000_000, 'pod');
  const ready = async (at: number) => (await why(at, `ready/${pod}`))?.slice(0, 2);
  expect(await ready(1_500_000)).toEqual([
    expect.stringMatching(/^node-\w pulls the image\.$/),
    'nginx:1.27',
  ]);
  expect(await ready(2_200_000)).toEqual([
    expect.stringMatching(/^node-\w starts the container\.$/),
    'web',
  ]);
  expect(await ready(4_000_000)).toBeUndefined();
});

it('gives an object as kubectl shows it, with its Events at their own instants', async () => {
  const [pod = ''] = await there(4_000_000, 'pod');
  const found = await player.query('kubeObject', { id: pod });
  const facts = Object.fromEntries((found?.facts ?? []).map(({ name, value }) => [name, value]));
  expect(facts).toMatchObject({ Ready: '1/1', Status: 'Running', Restarts: '0', Age: '4s' });
  const reasons = ['Scheduled', 'Pulling', 'Pulled', 'Created', 'Started'];
  expect(found?.events.map(({ reason }) => reason)).toEqual(reasons);
  for (const { event, at, reason } of found?.events ?? []) {
    const said = await player.query('event', { id: event ?? -1 });
    expect(said?.event.at, reason).toBe(at);
    expect(said?.event.entities.join(), reason).toMatch(/scheduler|kubelet/);
  }
  const all = await there(4_000_000, 'pod', 'workload', 'node');
  expect(all.length).toBe(7);
  for (const id of all)
    expect((await player.query('kubeObject', { id }))?.object, id).not.toBeNull();
  expect((await player.query('kubeObject', { id: 'pod/default/nobody' }))?.object).toBeNull();
});
