import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseScenario } from '../../../../../src/scenario/read/yaml';
import { raftTexts } from '../../../../../src/views/etcd/raftTexts';
import { readRaftWorld } from '../../../../../src/views/etcd/raftWorld';
import { layoutRingFigure } from '../../../../../src/views/etcd/ring/layoutRingFigure';
import { addZoneLayers } from '../../../../../src/views/etcd/ring/zones';
import { runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { ScenePlayback } from '../../../../../src/worker/lessons/sceneTiming';
import { getText } from '../marks';

test('the zones count stopped members toward the quorum, which a failure reveals', async () => {
  const { scenario } = parseScenario(readFileSync('public/scenarios/etc-to-etcd.yaml', 'utf8'));
  const lessonStep = scenario.lesson.findIndex(({ experiment }) => experiment);
  const input = { scenario, seed: scenario.seed, actions: [] };
  const { scene } = await runExperiment(input, { lessonStep, setting: [2, 2] });
  const film = new ScenePlayback(scene, 0);
  function read(millis: number, keys: RegExp): string[] {
    const { objects, at } = film.getFrame(millis);
    const ring = addZoneLayers({
      world: readRaftWorld(objects),
      now: at,
      show: new Set(['members', 'zones']),
      bounds: { x: 0, y: 0, width: 358, height: 280 },
      texts: raftTexts.en,
      reducedMotion: true,
    });
    return layoutRingFigure(ring)
      .marks.filter(({ key }) => keys.test(key))
      .map(getText);
  }
  expect(read(0, /^(count|note|zone.* name)/)).toEqual(['zone a', 'zone b', 'zone c']);
  expect(read(Infinity, /^(count|note|zone.* name)/)).toEqual([
    'needs 3',
    '2 of 4: no quorum',
    'zone a down',
    'zone b',
    'zone c',
  ]);
  expect(read(Infinity, /^(etcd.b1 entry|client.\w+$)/)).toEqual([
    'port=80',
    '$ web put port=443 ✕ timed out',
  ]);
});
