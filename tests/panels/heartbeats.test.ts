import { expect, test } from 'vitest';
import { vigilAt } from '../../src/components/controllers/views/vigil';
import { stripLayout } from '../../src/components/kubelet/page/heartbeatsLayout';
import { texts } from '../../src/components/kubelet/page/heartbeatsTexts';
import { Runs } from '../../src/player/runs';
import { figureOf } from '../../src/scenario/figures';
import { readDocument } from '../../src/scenario/read';
import { web } from '../support/kubeCluster';
import { partsFor } from '../support/parts';

/** The strip of any cluster; that of the lesson is in scenario/sheetLessons.suite.ts. */

const FLAGS = { 'node-monitor-grace-period': '20s', 'leader-elect': 'false' };
const PAPER = { width: 1_400, height: 400, type: 14, scrolls: true };

function stripOf(count: number, timeline: readonly object[], objects: readonly object[] = []) {
  const nodes = Array.from({ length: count }, (_, i) => ({ name: `n${i + 1}` }));
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'test', title: 'Test' },
    until: '80s',
    cluster: { etcd: { members: 1 }, nodes, controllers: { flags: FLAGS } },
    objects,
    timeline,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const history = new Runs(read.scenario, 1, partsFor(read.scenario.cluster)).open([]);
  return (seconds: number, chosen = '') => {
    const at = seconds * 1e6;
    const step = history.stepAt(at);
    const view = vigilAt({ history, at, step, world: history.worldAt(step) }, chosen);
    const { marks } = stripLayout(
      view,
      at,
      new Set(figureOf('heartbeats')?.layers),
      texts.en,
      PAPER,
    );
    expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
    const words = marks.flatMap((one) => one.words ?? []).map(({ text }) => text);
    return { marks, words: words.join(' '), node: view.zones[0]?.nodes[0] };
  };
}

const crash = (target: string) => ({ at: '9s', do: 'crash', target });
const tolerating = (seconds: object) =>
  web(1, 'nginx:1', {
    nodeName: 'n1',
    tolerations: [{ operator: 'Exists', effect: 'NoExecute', ...seconds }],
  });

test('bars are as long as the flag and the toleration say, and a restarted manager counts anew', () => {
  const restart = {
    at: '50s',
    do: 'flags',
    target: 'controller-manager',
    set: { 'node-monitor-grace-period': '30s' },
  };
  const back = { at: '65s', do: 'restart', target: 'n1' };
  const at = stripOf(2, [crash('n1'), restart, back], [tolerating({ tolerationSeconds: 60 })]);
  const widthOf = (key: RegExp) => at(45).marks.find((one) => key.test(one.key))?.width ?? 0;
  expect(widthOf(/toleration .* due$/) / widthOf(/ grace /)).toBeCloseTo(3);
  expect(at(20).words).toMatch(/silent for 1\d s n1 .*20 s/);
  expect(at(20).words).not.toContain('NotReady');
  expect(at(50.5).words).toContain('No controller-manager leads');
  const waits = (seconds: number) =>
    at(seconds).node?.pods[0]?.course.filter(({ state }) => state === 'toleration');
  expect(waits(60)?.[0]?.to).toBeCloseTo(50);
  expect(waits(60)?.at(-1)).toMatchObject({ to: null, allowed: 60 });
  expect(waits(79)?.at(-1)?.to).toBeGreaterThan(65);
  expect(at(79).words).toMatch(/\d+ of 60 s/);
  expect(at(79).node).toMatchObject({
    silentSince: null,
    course: [
      { state: 'grace', allowed: 20 },
      { state: 'Unknown', to: expect.any(Number) },
    ],
  });
});

test('it says who waits for a turn, and who tolerates for ever', () => {
  const at = stripOf(3, ['n1', 'n2'].map(crash), [tolerating({})]);
  const unknown = at(60).node?.course.at(-1)?.from ?? 0;
  expect(at(unknown + 6).words).toMatch(
    /1 of 3 ready · Normal .* 0.1 nodes.s .* wait for their turn/,
  );
  expect(at(60).words).not.toContain('their turn');
  expect(at(60).words).toContain('tolerates it for ever');
});

test('of many nodes it draws the silent and the chosen, and says why their pods stay', () => {
  const at = stripOf(
    14,
    [6, 7, 8, 9, 10, 11, 12, 13, 14].map((i) => crash(`n${i}`)),
  );
  expect(at(0).words).toBe(texts.en.empty[0]);
  expect(at(50, 'n5').words).toMatch(
    /5 of 14 ready · PartialDisruption · eviction rate 0 .* small zone is down. n1 n2 n5 .* n14 .* 2 more, 0 of/,
  );
});
