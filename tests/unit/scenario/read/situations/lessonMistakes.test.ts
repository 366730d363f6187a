/** Tests the warnings for mistakes that leave a lesson valid, but change what it says. */

import { describe, expect, test } from 'vitest';
import { runSimCommand } from '../../../../../src/cli/sim';
import type { Lang } from '../../../../../src/i18n/text';

const HEADER = 'apiVersion: orrery/v1\nkind: Scenario\nmetadata: { name: mine, title: Mine }\n';

async function report(body: string, lang: Lang = 'en') {
  const printed = { out: '', err: '' };
  const status = await runSimCommand(['-', '--lesson', lang], {
    out: (chunk) => {
      printed.out += chunk;
    },
    err: (chunk) => {
      printed.err += chunk;
    },
    readStdin: () => HEADER + body,
  });
  expect(status, printed.err + printed.out).toBe(0);
  return printed;
}

describe('equals with a value of another type', () => {
  const askIf = (condition: string) => `cluster: { clients: [{ name: c1 }] }
until: 4s
timeline: [{ at: 3s, do: put, client: c1, member: e1, key: x, value: 2 }]
lesson:
  - stop: 1s
    clauses: [One.]
    ask:
      question: Which?
      facts: { x: { path: etcd.members.e1.keys.x, at: 4s } }
      options: [{ text: First, if: ${condition} }, Second]
  - { stop: 4s, clauses: [Two.] }
`;

  test.each([
    ['{ path: etcd.members.e1.keys.x, equals: 2 }', '"2"'],
    ['{ all: [{ path: etcd.members.*.keys.x, equals: 1 }, { fact: x, above: 0 }] }', '"1"'],
    ['{ fact: x, equals: 2 }', '"2"'],
    ['{ path: etcd.leaderCount, equals: "1" }', '1'],
  ])('%s gets a warning, and the answer stays', async (condition, value) => {
    const { out, err } = await report(askIf(condition));
    expect(err).toMatch(new RegExp(`^.*:13:.*never equals.*; write equals: ${value}\n$`));
    expect(out).toContain('✓ Second');
  });

  test('the warning is in the language of the report', async () => {
    expect((await report(askIf('{ fact: x, equals: 2 }'), 'ko')).err).toContain('문자열');
  });

  test('another value of the same type gets no warning', async () => {
    expect((await report(askIf('{ path: etcd.members.e1.keys.x, equals: "1" }'))).err).toBe('');
  });
});

describe('a command that fails', () => {
  const run = (command: string, real = '[]', timing = 'at: 5s') => `cluster: { nodes: 1 }
until: 6s
timeline:
  - { at: 4s, name: made, do: kubectl, command: kubectl create deployment web --image=nginx }
  - { ${timing}, name: it, do: kubectl, command: ${command} }
lesson: [{ stop: 6s, clauses: [One.], real: ${real} }]
`;

  test.each([
    ['kubectl set image deployment/web web=nginx:2', 'unable to find container'],
    ['kubectl delete deployment wbe', 'NotFound'],
    ['kubectl scale deployment web --replica=2', 'unknown flag'],
    ['kubctl get pods', 'did you mean kubectl'],
  ])('%s gets a warning with its error', async (command, error) => {
    expect((await report(run(command))).err).toMatch(
      new RegExp(`^.*:8:.*this command fails .*${error}.*\n$`),
    );
  });

  test('an entry with a condition gets the warning too, here in Korean', async () => {
    const text = run('kubectl get pod wbe', '[]', 'when: { path: pods.total, equals: 1 }');
    expect((await report(text, 'ko')).err).toContain('이 명령은 실패해요');
  });

  test.each([
    ['the cluster refuses it', run('kubectl create deployment db --image=nginx --as=ann')],
    ['a step shows it', run('kubectl get pod wbe', '[{ action: it }]')],
    [
      'the lesson expects it',
      `${run('kubectl get pod wbe')}expect: [{ path: kubectl.failed, equals: 1 }]`,
    ],
  ])('gets no warning if %s', async (_, text) => {
    expect((await report(text)).err).toBe('');
  });
});

const say = (clauses: string) => `until: 1s\nlesson:\n  - stop: 1s\n    clauses: ${clauses}\n`;

test('an unquoted comma in a clause gets a warning in each language', async () => {
  const text = say('[All five, as you see, agree.]');
  expect((await report(text)).err).toMatch(/^.*:7:15: .*the comma after "All five".*\n$/);
  expect((await report(text, 'ko')).err).toContain('"All five" 뒤의 쉼표');
});

test.each([
  '["One, two."]',
  '[One., Two.]',
  '["One", "two."]',
  '\n      - One, two\n      - three',
])('the clauses %j get no warning', async (clauses) => {
  expect((await report(say(clauses))).err).toBe('');
});

test('the report of a lesson without a summary has its title once', async () => {
  expect((await report(say('[One.]'))).out).toMatch(/^Mine\n\n1\./);
});
