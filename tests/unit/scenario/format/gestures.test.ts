import { expect, test } from 'vitest';
import { parseScenarioOnce } from '../../../support/parsedScenarios';

function parse(first, second, figure = 'figure: ring') {
  return parseScenarioOnce(`apiVersion: orrery/v1
kind: Scenario
metadata: { name: mine, title: Mine }
until: 8s
cluster: { etcd: { members: 3 } }
timeline: [{ at: 5s, do: crash, target: e2 }]
${figure}
lesson:
  - { stop: 4s, say: Before. ${first && `, gesture: ${first}`} }
  - { stop: 6s, say: After., gesture: ${second} }
`);
}

const VALID = '{ do: crash, things: [etcd/e2], say: Switch it off. }';

test('a gesture is read with its step', () => {
  expect(parse('', VALID).scenario.lesson[1].gesture).toMatchObject({
    do: 'crash',
    things: ['etcd/e2'],
    say: { en: 'Switch it off.' },
  });
});

test.each([
  [[VALID, VALID], /first step cannot have a gesture/],
  [['', VALID, ''], /needs a figure/],
  [['', '{ do: heal, say: Heal. }'], /no action heal.*write one of crash/],
  [['', '{ do: crash, things: [etcd/e2], button: Go, say: Go. }'], /either things or button/],
  [['', `{ do: crash, things: ['a"]'], say: Go. }`], /such as etcd\/e1/],
])('%j is refused', (steps, message) => {
  expect(JSON.stringify(parse(...steps).problems)).toMatch(message);
});
