import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { querySteps } from '../../../../../src/explain/command-steps/commandSteps';
import { explainFact } from '../../../../../src/explain/command-steps/findAction';
import { getFeed } from '../../../../../src/explain/feed/feed';
import { diffObjects } from '../../../../../src/explain/object-changes/diffObjects';
import { buildObjectLife } from '../../../../../src/explain/object-history/objectLife';
import { formatMermaid } from '../../../../../src/features/tools/sequence-diagram/formatMermaid';
import { layoutSequence } from '../../../../../src/features/tools/sequence-diagram/layoutSequence';
import { buildSequenceRows } from '../../../../../src/features/tools/sequence-diagram/sequenceRows';
import type { Lang } from '../../../../../src/i18n/text';
import { DEFAULT_RUN_LIMITS } from '../../../../../src/player/runLimits';
import type { UserAction } from '../../../../../src/scenario/format/types';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { parseScenario } from '../../../../../src/scenario/read/yaml';
import { measureText } from '../../../../../src/viz/text';
import { createHistory } from '../../../../support/components';

const SECOND = 1_000_000;
const WEB = 'deployment/default/web';

const type = (seconds: number, command: string): UserAction => ({
  at: seconds * SECOND,
  action: { do: 'kubectl', command: `kubectl ${command}` },
});
const kill = (seconds: number, target: string): UserAction => ({
  at: seconds * SECOND,
  action: { do: 'crash', target, signal: 'KILL' },
});

/** Two pods on two nodes. They tolerate an unreachable node for 5 s. */
function run(members: number, until: string, actions: readonly UserAction[]) {
  const labels = { app: 'web' };
  const spec = {
    containers: [{ name: 'web', image: 'nginx' }],
    tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 }],
  };
  const deployment = {
    ...{ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' } },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec },
    },
  };
  const read = readDocument({
    ...{ apiVersion: 'orrery/v1', kind: 'Scenario', metadata: { name: 'life', title: 'life' } },
    until,
    cluster: { nodes: 2, etcd: { members } },
    timeline: [{ at: '6s', do: 'apply', objects: [deployment] }],
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  const history = createHistory({ scenario: read.scenario, seed: 1, actions }, DEFAULT_RUN_LIMITS);
  history.complete();
  return history;
}

// The etcd leader dies too, which has nothing to do with the pod.
const killed = run(3, '75s', [kill(12, 'node-a'), kill(14, 'leader')]);
const scaled = run(1, '20s', [
  type(10, `annotate deployment web 'note=a;b #c <img src=x> %%{init: {}}%% $$x$$'`),
  type(12, 'scale deployment web --replicas=9'),
  type(18, 'get pods'),
]);

function follow(history: typeof killed, id: string, lang: Lang = 'en', until = history.endAt) {
  const life = buildObjectLife(history, { id, until });
  return { life, rows: buildSequenceRows(life.steps, lang, []) };
}

function explain(history: typeof killed, kind: string) {
  const row = getFeed(history, history.length, 200, false).find((other) => other.kind === kind);
  return (
    row && explainFact(history, row).map(({ kind, values }) => values.en ?? values.command ?? kind)
  );
}

describe('the life of an object', () => {
  it('shows who wrote what to a pod, and which watch event it reacted to', () => {
    const evicted = getFeed(killed, killed.length, 200, false).find(
      ({ kind }) => kind === 'evicted',
    );
    const { rows } = follow(killed, `pod/default/${evicted?.names[0]}`);
    const lines = rows.map(({ sentence, arrows }) =>
      [sentence, ...arrows.filter(({ kind }) => kind !== 'write').map(({ text }) => text)]
        .join(' | ')
        .replaceAll('\u00a0', ' '),
    );
    expect(lines).toMatchInlineSnapshot(`
      [
        "The ReplicaSet controller created Pod web-…jv. | POST pods",
        "The scheduler picked node-a for web-…jv. | ADDED Pod web-…jv | POST pods/binding",
        "The kubelet on node-a updated the status of Pod web-…jv. | ADDED Pod web-…jv | PATCH pods/status",
        "The kubelet on node-a started a container for web-…jv.",
        "The kubelet on node-a updated the status of Pod web-…jv. | PATCH pods/status",
        "You stopped node-a.",
        "The node lifecycle controller received no heartbeat for over 50 s, so it marked node-a NotReady.",
        "The node lifecycle controller updated the status of Pod web-…jv. | PUT pods/status",
        "The node lifecycle controller tainted node-a with unreachable:NoExecute.",
        "The taint eviction controller waits 5 s before it evicts web-…jv. The toleration of the taint ends then.",
        "The taint eviction controller enforced a NoExecute taint, so it evicted web-…jv from node-a.",
        "The taint eviction controller updated the status of Pod web-…jv. | PATCH pods/status",
        "The taint eviction controller deleted Pod web-…jv. For now, it is only marked for deletion. | DELETE pods",
      ]
    `);
    expect(rows[1]?.diff.slice(0, 2)).toEqual(['  spec:', '+   nodeName: node-a']);
  });

  it('includes what a Deployment owns, each write once and without bookkeeping', () => {
    const { life, rows } = follow(killed, WEB);
    const writes = life.steps.filter((step) => step.type === 'write');
    const created = writes.filter(({ change }) => change === 'created');
    expect(created.map(({ kind }) => kind)).toEqual([
      'Deployment',
      'ReplicaSet',
      'Pod',
      'Pod',
      'Pod',
    ]);
    expect(new Set(writes.map(({ revision }) => revision)).size).toBe(writes.length);
    expect(rows.flatMap(({ diff }) => diff).join()).not.toMatch(/managedFields|resourceVersion/);
  });

  it('gives away nothing after the given time, and is empty for an unknown object', () => {
    expect(follow(killed, WEB, 'en', 11 * SECOND).life.podCount).toBe(2);
    expect(follow(killed, WEB, 'en', 11 * SECOND).rows.at(-1)?.at).toBeLessThan(11 * SECOND);
    expect(follow(killed, 'deployment/other/web').rows).toEqual([]);
  });

  it('shows only the first and the latest pods of a large workload', () => {
    expect(follow(scaled, WEB).life).toMatchObject({ podCount: 9, shownPodCount: 6 });
  });

  it('compares conditions by type, and keeps the parents of a change', () => {
    const toPod = (status: string) => ({
      status: {
        conditions: [
          { type: 'A', status: 'True' },
          { status, type: 'B' },
        ],
      },
    });
    expect(diffObjects(toPod('no-1'), toPod('no-2'))).toEqual([
      '  status:',
      '    conditions:',
      '    - type: B',
      '-     status: no-1',
      '+     status: no-2',
    ]);
  });

  it('keeps the text of users as text in Mermaid', () => {
    const text = formatMermaid('a;b', follow(scaled, WEB).rows, []);
    expect(text).toContain('a#59;b #35;c #60;img src=x#62; #37;#37;#123;init: #123;#125;#125;');
    for (const line of text.trimEnd().split('\n').slice(8))
      expect(line.replace(/#\d+;|<br\/>/g, '')).toMatch(
        /^ {2}(Note [\w ,]+|\w+--?>>\w+): [^#;<>%$`"]+$/,
      );
  });

  it.each(['en', 'ko'] as const)('fits its width in %s', (lang) => {
    const width = 1280;
    const { rows } = follow(killed, WEB, lang);
    const marks = layoutSequence(rows, { width, lang }).rows.flat();
    expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
    const ends = marks.flatMap((mark) => [
      mark.x + mark.width,
      ...(mark.texts ?? [])
        .filter(({ className }) => !/middle|right/.test(className))
        .map(({ text, x, size, className }) => mark.x + x + measureText(text, size, className)),
    ]);
    expect(Math.max(...ends)).toBeLessThanOrEqual(width);
  });
});

describe('"Why?"', () => {
  it('leads from a replaced pod to the killed node, and not to the etcd election', () => {
    expect(explain(killed, 'replicasCreated')).toEqual([
      'evicted',
      'tainted',
      'nodeSilent',
      'stop node-a',
    ]);
    expect(explain(killed, 'leaderElected')).toEqual(['campaign', 'preVote', 'stop the leader']);
  });

  it("does not put a Job's retry down to the pod of another Job", () => {
    // In this edition, a CronJob's pods run between the retries.
    const read = parseScenario(readFileSync('public/archive/editions/jobs.27fd0b6b.yaml', 'utf8'));
    if (!('scenario' in read)) throw new Error('jobs is invalid');
    const scenario = { ...read.scenario, until: 110 * SECOND };
    const history = createHistory(
      { scenario, seed: scenario.seed, actions: [] },
      DEFAULT_RUN_LIMITS,
    );
    history.complete();
    const retries = getFeed(history, history.length, 200, false)
      .filter(({ kind, values }) => kind === 'jobPodsCreated' && values.name === 'backup')
      .slice(0, -1);
    expect(retries.length).toBeGreaterThan(1);
    for (const row of retries)
      expect(explainFact(history, row)[0]).toMatchObject({
        kind: 'podsFailed',
        names: [expect.stringMatching(/^backup-/)],
      });
  });

  it('leads from a ready pod to the command that asked for it', () => {
    expect(explain(scaled, 'podsReady')).toEqual([
      'started',
      'bound',
      'replicasCreated',
      'scaled',
      'kubectl scale deployment web --replicas=9',
    ]);
    expect(explain(scaled, 'command')).toEqual([]);
  });
});

describe('settling', () => {
  const settle = async (at: number) =>
    (await querySteps({ history: scaled, eventCount: scaled.getEventCountAt(at) }, {}))?.settledAt;

  it('ends shortly after the last pod is ready, wherever the cursor is', async () => {
    const ready = getFeed(scaled, scaled.length, 200, false).find(
      ({ kind }) => kind === 'podsReady',
    );
    const delay = ((await settle(12.1 * SECOND)) ?? 0) - (ready?.at ?? 0);
    expect(delay).toBeGreaterThan(0);
    expect(delay).toBeLessThan(SECOND);
    expect(await settle(17 * SECOND)).toBe(await settle(12.1 * SECOND));
  });
});
