/** What a student sees of each on-call lab. `labProofs.test.ts` proves their grades. */

import { describe, expect, test } from 'vitest';
import { findNextStep, listOffers } from '../../../../src/features/activities/labs/guidedChoices';
import { describeHarm } from '../../../../src/features/tools/command-steps/describeHarm';
import { readSample } from '../../../../src/player/samples/sample';
import type { Checklist } from '../../../../src/scenario/format/labTypes';
import { listCommands } from '../../../../src/scenario/labs/replay';
import { sumBy } from '../../../../src/sim/base/kernel/lists';
import { observeWorld } from '../../../../src/sim/cluster/assembly/observer';
import { CHART_NAMES } from '../../../../src/sim/kube/contract/chartNames';
import { CHART_STYLES } from '../../../../src/views/metrics/chartTexts';
import { buildSeries } from '../../../../src/worker/charts/series';
import { queryProblems } from '../../../../src/worker/whyQueries';
import { createHistory } from '../../../support/components';
import { readLabText, SHIPPED_LABS } from '../../../support/labs';
import { partial } from '../../../support/partial';

const ON_CALL = SHIPPED_LABS.filter(({ id }) => id.startsWith('oncall-'));
const TOP = 'kubectl top pods';
/** What no student can repair, and what the task says can wait. Both debriefs say so. */
const OUTSIDE_TASK: Readonly<Record<string, readonly unknown[]>> = {
  'oncall-some-fail': ['node:node-a'],
  'oncall-new-team': [expect.stringMatching(/^workload:.*\/(reports|analytics|preview)$/)],
};

test('no chart names a command unless its series was read as that command reads it', () => {
  expect(Object.values(CHART_STYLES).filter(({ source }) => source.includes(' '))).toEqual([]);
});

for (const { id, text } of ON_CALL)
  test(`${id} opens on harm, is solved without it, and its charts agree with kubectl`, () => {
    const scenario = readLabText(text);
    const { start, solution, settle } = scenario.lab;
    const judgedAt = (solution.at(-1)?.at ?? start) + settle;
    const readTimes = text.includes('metrics: true') ? [start - 1e6, judgedAt + 1e6] : [];
    const reads = readTimes.map((at) => ({ at, action: { do: 'kubectl', command: TOP } as const }));
    const actions = [...solution, ...reads].sort((a, b) => a.at - b.at);
    const history = createHistory({ scenario, seed: scenario.seed, actions, now: judgedAt + 2e6 });
    history.complete();
    const getWorld = (at: number) => history.worldAt(history.getEventCountAt(at));
    const readHarm = (at: number) => {
      const objects = observeWorld(
        getWorld(at),
        at,
        (event) => history.event(event),
        history.runContext,
      );
      return describeHarm({ objects, at }, 'en');
    };
    const listCommandCharts = (at: number) => {
      const sample = readSample(getWorld(at), at);
      return buildSeries(CHART_NAMES, [sample], sample).filter(({ command }) => command);
    };

    expect(readHarm(start - 1)).toMatch(/some-fail|deploys/.test(id) ? /^Some users/ : /^No user/);
    expect(readHarm(judgedAt)).toMatch(/^All users are served/);
    const cursor = { history, at: judgedAt, eventCount: history.getEventCountAt(judgedAt) };
    const problems = queryProblems(cursor, { reveals: true });
    expect(problems?.map((problem) => problem.id)).toEqual(OUTSIDE_TASK[id] ?? []);

    expect(listCommandCharts(start)).toHaveLength(readTimes.length > 0 ? 1 : 0);
    for (const at of readTimes) {
      const printed = listCommands(getWorld(at + 500_000)).findLast(({ line }) => line === TOP);
      const rows = [...(printed?.output.join('\n').matchAll(/^shop\S+ +(\d+)m/gm) ?? [])];
      const current = sumBy(rows, (row) => Number(row[1])) / rows.length;
      expect(listCommandCharts(at)).toMatchObject([{ command: TOP, current }]);
    }
  });

test('in oncall-kubectl-hangs, only the emergency access gets an answer within 20 s', () => {
  const scenario = readLabText(ON_CALL.find(({ id }) => id === 'oncall-kubectl-hangs')?.text ?? '');
  const { start } = scenario.lab;
  const actions = ['admin', 'super-admin'].map((user) => {
    const command = `ssh cp-1 kubectl --kubeconfig /etc/kubernetes/${user}.conf get daemonsets -A`;
    return { at: start, action: { do: 'kubectl', command } as const };
  });
  const now = start + 20e6;
  const history = createHistory({ scenario, seed: scenario.seed, actions, now });
  history.complete();
  const [usual, emergency] = listCommands(history.worldAt(history.getEventCountAt(now))).slice(-2);
  expect(usual?.endedAt).toBeNull();
  expect(emergency?.endedAt).toBeLessThan(start + 1e6);
});

describe('the choices of a guided outage', () => {
  const text = ON_CALL.find(({ id }) => id === 'oncall-upgrade')?.text ?? '';
  const { lab } = readLabText(text);
  const choices = lab.outage?.choices ?? [];
  const getVerb = (label = '') => label.split(' ')[0];

  test.each([
    ['', 'served', 'Look Restart Open', 'get nodes'],
    ['Restart Look', 'served', 'Open', 'uncordon'],
    ['Open Run', 'protected', 'Protect Retry', 'create pdb'],
    ['Look Open Retry', 'served', 'Look Restart Open', 'uncordon'],
  ])('after "%s", the goal %s offers "%s", and Show me runs %s', (done, id, offered, command) => {
    const actions = done
      .split(' ')
      .flatMap((verb) => choices.filter((choice) => getVerb(choice.text.en) === verb))
      .map(({ action }) => ({ at: 0, action }));
    const work = { actions, checklist: partial<Checklist>({ goals: [{ id, status: 'unmet' }] }) };
    expect(
      listOffers(lab, work, 'en')
        .map((offer) => getVerb(offer.text))
        .join(' '),
    ).toBe(offered);
    expect(findNextStep(lab, work)?.action).toMatchObject({
      command: expect.stringContaining(command),
    });
  });

  test('must name a goal', () => {
    expect(() => readLabText(text.replace('goal: served', 'goal: up'))).toThrow(
      'there is no goal up',
    );
  });
});
