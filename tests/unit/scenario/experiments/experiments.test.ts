// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are an experiment's placeholders.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatLessonReport } from '../../../../src/cli/lessonReport';
import { toLessonDigest } from '../../../../src/features/activities/lesson/lessonDigest';
import { createHistory } from '../../../../src/player/history';
import { listSettings } from '../../../../src/scenario/experiments/settings';
import { fillTemplate } from '../../../../src/scenario/experiments/template';
import { formatPath } from '../../../../src/scenario/read/readDocument';
import { findScenarioWarnings } from '../../../../src/scenario/read/warnings';
import { locateFindings, parseScenario } from '../../../../src/scenario/read/yaml';
import { serializeWithActions } from '../../../../src/scenario/saved-work/savedFile';
import {
  findExperimentProblems,
  playExperiments,
} from '../../../../src/worker/experiments/experimentChecks';
import {
  getExperimentProgress,
  runExperiment,
  setUpExperiment,
} from '../../../../src/worker/experiments/experimentRun';
import { listShownYaml } from '../../../../src/worker/experiments/experimentYaml';
import { renderLessonPage } from '../../../../tools/build/lessonArticle';
import { findPuzzleProblems } from '../shipped/experimentRules';

const EXAMPLE = readFileSync('tests/unit/scenario/fixtures/v1-experiment.yaml', 'utf8');
/** etcd alone starts much faster than a cluster. */
const SMALL = `
apiVersion: orrery/v1
kind: Scenario
metadata: { name: small, title: Small }
cluster: { etcd: { members: 3 }, clients: [{ name: c1 }] }
figure: ring
lesson:
  - experiment:
      question: Store the key.
      goals: [{ text: It is stored., if: { path: clients.c1.ok, equals: 1 } }]
      controls:
        - name: fault
          label: Fault
          values:
            - { name: slow, value: { at: 4s, do: network, latency: 300ms } }
            - { name: none, value: null }
          start: slow
        - { name: limit, label: Limit, values: [100, 200], start: 100 }
      showMe: { tempting: { limit: 200 }, right: { fault: none } }
      timeline:
        - \${fault}
        - { at: 5s, do: put, client: c1, member: leader, key: x, value: 1, timeout: "\${limit}ms" }
      moments: { stored: { when: { path: clients.c1.ok, equals: 1 } } }
      from: 3s
      until: 60s
      stop: 6s
      facts: { count: { path: clients.c1.ok, at: stored } }
      outcomes:
        - { if: { moment: stored }, text: "{count} write succeeds." }
        - text: It times out.
      rule: A write waits for a majority.
  - { from: 2s, stop: 3s, say: The end. }
`;

function load(text: string) {
  const parsed = parseScenario(text);
  if ('problems' in parsed) expect.fail(JSON.stringify(parsed.problems));
  return { scenario: parsed.scenario, seed: 1, actions: [] };
}

describe('reading an experiment', () => {
  test("leaves the lesson's run and layers where they were", () => {
    const [before, step, after] = load(EXAMPLE).scenario.lesson;
    expect(step).toMatchObject({ stop: before.stop, say: [{ text: step.experiment.question }] });
    expect(after.scene.show).toEqual(before.scene.show);
    expect(step.experiment.showMe).toEqual({ tempting: [1, 1], right: [0, 0] });
    expect(load(SMALL).scenario.lesson[0].stop).toEqual({ at: 2_000_000 });
  });

  test.each([
    [{ a: '${x}', b: null, c: {}, d: [] }, null, { b: null, c: {}, d: [] }],
    [{ a: { b: ['${x}'] }, c: ['${x}', 'n${x}'] }, null, { c: ['n'] }],
    [['${x}', '${x}s'], 0, [0, '0s']],
    [['${x}'], false, [false]],
    [['${x.a}', '${x.b}', '${x.toString}'], { a: ['${y}'] }, [[7]]],
    ['echo ${home} ${x}', '$&', 'echo ${home} $&'],
  ])('fills %j with %j', (template, value, filled) => {
    const controls = [
      { name: 'x', values: [{ value }] },
      { name: 'y', values: [{ value: 7 }] },
    ];
    expect(fillTemplate(template, controls, [0, 0])).toEqual(filled);
  });

  test.each(
    [
      [EXAMPLE, 'start: none', 'start: nope', 'not one of the values'],
      [EXAMPLE, '"${limit}"', '${limit}', 'needs quotation marks'],
      [EXAMPLE, '"${request}"', '${request}', 'needs quotation marks'],
      [SMALL, '"${limit}ms"', '${limit}ms', 'needs quotation marks'],
      [EXAMPLE, 'on: pod/web', 'on: node/node-9', 'there is no node node-9'],
      [EXAMPLE, '  - { stop: 6s', '\t- { stop: 6s', 'tab'],
      [EXAMPLE, 'rule:', 'rules:', 'unknown field "rules"'],
      [EXAMPLE, 'name: low, value: { cpu: 500m }', 'name: low', '"value"'],
      [EXAMPLE, '{ cpu: 500m }', '{ cpu: "${requst}" }', 'no control requst'],
      [EXAMPLE, '"${limit}"', '"${limit.memory}"', 'no value of limit has the key memory'],
      [EXAMPLE, '"${limit}"', '"${limit}m"', 'cannot be part of a string'],
      [EXAMPLE, '[1, 3]', '["${limit}", 3]', 'contains itself'],
      [EXAMPLE, '{ limit: low }', '{ limits: low }', 'no control limits'],
      [EXAMPLE, '{ request: 1 }', '{ request: 2 }', 'not one of the values'],
      [EXAMPLE, 'timeline.create', 'timeline.make', 'nothing at timeline.make'],
      [EXAMPLE, '[resources]', '[resource]', 'has no resource'],
      [EXAMPLE, '{ moment: bound }', '{ moment: bond }', 'no moment or action named bond'],
      [EXAMPLE, 'pods.total, equals: 1', 'pods.total', 'no comparison'],
      [EXAMPLE, 'if: { moment: bound }, text', 'text', 'can never hold'],
      [EXAMPLE, 'short: Pending', 'short: Only {fre}', 'undefined fact'],
      [EXAMPLE, 'Get `web`', 'Get {free}', 'undefined fact'],
      [EXAMPLE, 'from: create', 'from: made', 'no moment or action named made'],
      [EXAMPLE, 'verdicts, controls', 'votes', 'no layer votes'],
      [
        EXAMPLE,
        'CPUs. }',
        'CPUs., ask: { question: Q, options: [{ text: A, if: { path: a, equals: 1 } }, B] } }',
        'cannot show the answer',
      ],
      [SMALL, 'latency: 300ms', 'latency: soon', 'with fault: slow'],
      [
        SMALL.replace('start: slow', 'start: none'),
        'client: c1,',
        'clint: c1,',
        'with fault: none',
      ],
    ].map(([text, right, wrong, message]) => ({ text, right, wrong, message })),
  )('reports $wrong on its line, with a fix', ({ text, right, wrong, message }) => {
    const line = text.slice(0, text.indexOf(right)).split('\n').length;
    expect(parseScenario(text.replace(right, wrong)).problems).toContainEqual(
      expect.objectContaining({
        line,
        message: expect.stringContaining(message),
        fix: expect.stringMatching(/\w/),
      }),
    );
  });

  test.each([
    ['id: try-it', 'stop: 5s\n    say: Hello.', 'an experiment is a step of its own'],
    ['id: try-it', 'show: [nodes]', 'an experiment is a step of its own'],
    ['figure: placement', '', 'an experiment needs a lesson with a figure'],
    ['"${limit}"', '${limit}', 'inside brackets, a placeholder needs quotation marks'],
    [/showMe.*/, '', 'goals need "showMe"'],
  ])('reports %s written as %j', (right, wrong, message) => {
    expect(parseScenario(EXAMPLE.replace(right, wrong)).problems).toMatchObject([{ message }]);
  });

  function listWarnings(on: string) {
    const text = EXAMPLE.replace('pod/web', on);
    const parsed = parseScenario(text);
    return locateFindings(text, findScenarioWarnings(parsed.scenario ?? expect.fail(on)));
  }

  test('warns of a misspelled pod on its line, and still opens', () => {
    const line = EXAMPLE.slice(0, EXAMPLE.indexOf('pod/web')).split('\n').length;
    expect(listWarnings('pod/wbe')).toMatchObject([
      { line, message: 'the experiment has no pod or workload wbe', fix: 'did you mean "web"?' },
    ]);
  });

  test.each(['pod/web', 'pod/default/web', 'pod/web-0', 'pod/coredns'])(
    'has no warning for a control on %s',
    (on) => expect(listWarnings(on)).toEqual([]),
  );

  test('loses nothing in a saved file or a link', () => {
    for (const source of [EXAMPLE, JSON.parse(JSON.stringify(parse(EXAMPLE)))]) {
      const saved = serializeWithActions(source, { seed: 1, actions: [] });
      expect(load(saved).scenario.lesson).toEqual(load(EXAMPLE).scenario.lesson);
    }
  });
});

describe('playing an experiment', () => {
  const choose = (...setting: number[]) => ({ lessonStep: 0, setting });

  test("ticks each goal, and passes on the API server's rejection", async () => {
    const input = load(EXAMPLE);
    const play = (...setting: number[]) => runExperiment(input, { lessonStep: 1, setting });
    expect(await play(0, 0)).toMatchObject({ goals: [true, true], outcome: 0, rejections: [] });
    expect(await play(0, 1)).toMatchObject({
      goals: [false, false],
      rejections: [expect.stringMatching(/^The Pod "web" is invalid: .* cpu limit of 500m$/)],
    });
    const pending = await play(1, 2);
    expect(pending).toMatchObject({ goals: [true, false], facts: { free: { value: 2 } } });
    expect(pending.scene.points.map(({ at }) => at)).toEqual([6_000_000, 7_000_000]);
    expect(pending).toEqual(await runExperiment({ ...input }, { lessonStep: 1, setting: [1, 2] }));
  });

  test('shows the YAML of a setting without a run', () => {
    const [{ lines }] = listShownYaml(load(EXAMPLE).scenario.lesson[1].experiment, [0, 2]);
    expect(lines).toEqual(['resources:', '  requests:', '    cpu: 1', '  limits:', '    cpu: 1']);
  });

  test('computes a setup only in part, and continues any setting from there', async () => {
    const input = load(SMALL);
    const setup = await setUpExperiment(input, choose(0, 0));
    expect(getExperimentProgress(input)).toBeGreaterThan(0);
    expect(getExperimentProgress(input)).toBeLessThan(1);
    for (const request of [choose(1, 0), choose(0, 1)]) {
      const result = await runExperiment(input, request);
      expect(result).toEqual(await runExperiment({ ...input }, request));
      expect(setup.scene.points).toEqual(result.scene.points.slice(0, 1));
    }
    expect(getExperimentProgress(input)).toBe(1);
  });

  test('cancels a running setting for another, but not for the same', async () => {
    const input = load(SMALL);
    await setUpExperiment(input, choose(0, 0));
    const requests = [choose(0, 0), choose(0, 1), choose(1, 0), choose(1, 0)];
    expect(await Promise.all(requests.map((it) => runExperiment(input, it)))).toMatchObject([
      { isCancelled: true },
      { isCancelled: true },
      { goals: [true] },
      { goals: [true] },
    ]);
  });

  test.each([
    ['stop: 6s', 'stop: 4s', 'showMe.right'],
    ['{ limit: 200 }', '{ fault: none }', 'showMe.tempting'],
    ['text: It times out.', 'text: Not {count}.', 'facts.count'],
    ['text: It times out.', '{ text: No., if: { moment: stored } }', 'outcomes'],
    ['from: 3s', 'from: stored', 'from'],
  ])('tells the author of %s written as %s', async (right, wrong, path) => {
    const [played] = await playExperiments(
      load(SMALL.replace('60s', '6s').replace(right, wrong)),
      0,
    );
    expect(findExperimentProblems(played).map((it) => formatPath(it.path))).toEqual([
      `lesson[0].experiment.${path}`,
    ]);
  });
});

describe('an experiment as text', () => {
  const facts = { steps: [], answers: [], summary: {}, real: [], attempts: [] };

  test('on the command line has every setting', async () => {
    const input = load(SMALL.replace('60s', '6s'));
    const experiments = await playExperiments(input, 4);
    const report = formatLessonReport(
      await createHistory(input),
      () => null,
      { ...facts, experiments },
      'en',
    );
    expect(report).toContain('✕ fault: slow, limit: 200 (tempting)  It times out.');
    expect(report).toContain('✓ fault: none, limit: 200  1 write succeeds.');
    expect(report).toContain('Rule: A write waits for a majority.');
  });

  test("has a control's misconception after its rule, and so needs a rule", () => {
    const text = EXAMPLE.replace('start: 3', 'start: 3, misconception: Usage counts.');
    expect(load(text).scenario.lesson[1].experiment.rule.en).toBe(
      'Only the request must fit. Not true: “Usage counts.”',
    );
    expect(parseScenario(text.replace(/ +rule: .*\n/, '')).problems).toMatchObject([
      { line: 18, fix: 'add "rule" to the experiment' },
    ]);
  });

  test('in an article hides the right choice and the rule', () => {
    const article = { ...load(EXAMPLE), facts, picture: { en: '', ko: '' }, sheets: [] };
    expect(renderLessonPage(article)).toMatch(
      /web has a node.*Limit: no limit \/ low \/ same.*<details>.*Request: 1 · Limit: no limit.*cpu: 1.*must fit\.<\/p><\/details>/s,
    );
  });

  test('on the summary sheet has the YAML of the right choice, and its terms', () => {
    const { scenario } = load(`${EXAMPLE}summary: { takeaway: T, terms: [request] }`);
    const { snippets, terms } = toLessonDigest(scenario, facts);
    expect(snippets[0].lines.at(-1).text).toBe('    cpu: 1');
    expect(terms).toMatchObject([{ stepId: 'try-it' }]);
  });
});

test.each([
  ['021121', undefined],
  ['021021', 'the start wins'],
  ['000120', 'more than half of the settings win'],
  ['021101', 'the tempting choice wins'],
  ['120121', 'the right choice loses'],
  ['000111', 'limit changes no outcome, and names no misconception'],
  ['022222', 'outcome 2 never happens'],
])('a puzzle with the outcomes %s has the problem: %s', (outcomes, problem) => {
  const { experiment } = load(EXAMPLE).scenario.lesson[1];
  const verdicts = listSettings(experiment).map((setting, i) => {
    const outcome = Number(outcomes[i]);
    return { setting, outcome, goals: [outcome < 2, outcome < 1] };
  });
  expect(findPuzzleProblems(experiment, verdicts)).toEqual(
    problem ? expect.arrayContaining([problem]) : [],
  );
});
