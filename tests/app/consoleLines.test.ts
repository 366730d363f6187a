import { expect, test } from 'vitest';
import { completed, linesIn } from '../../src/app/console/pastedLines';
import { unpackActions } from '../../src/scenario/packedBranches';
import { endOf } from '../../src/scenario/runEnd';
import type { UserAction } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';

test('a pasted text is taken apart as a shell would', () => {
  const text = [
    '# from a manual',
    '$ kubectl get \\',
    '  pods',
    "cat <<'EOF' | kubectl apply -f -",
    "note: it's # no comment",
    'EOF',
    'etcdctl get a',
  ].join('\n');
  expect(linesIn(text, 'kubectl')).toMatchObject([
    { tool: 'kubectl', command: 'kubectl get   pods' },
    { command: 'cat | kubectl apply -f -', stdin: "note: it's # no comment\n" },
    { tool: 'etcdctl', command: 'etcdctl get a' },
  ]);
});

test.each(["echo 'a", 'ls |', 'ls \\', 'cat <<EOF\na', 'etcdctl txn\n'])(
  '%j waits for more',
  (text) => expect(linesIn(text, 'kubectl')).toBeNull(),
);

test('Tab writes what all completions share', () => {
  expect(completed('w', ['web-a', 'web-b'])).toBe('web-');
  expect(completed('w', ['web'])).toBe('web ');
  expect(completed('--i', ['--image='])).toBe('--image=');
  expect(completed('x', [])).toBe('x');
});

test('a line makes its run longer, and a link may act up to that end only', () => {
  const read = parseScenario(
    '{apiVersion: orrery/v1, kind: Scenario, metadata: {name: a, title: {en: a, ko: a}}, until: 60s, cluster: {nodes: 1}}',
  );
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  const { scenario } = read;
  const line = (at: number, command: string): UserAction => ({
    at,
    action: { do: 'kubectl', command },
  });
  expect(endOf(scenario, [])).toBe(60e6);
  expect(endOf(scenario, [line(50e6, 'sleep 300; ls'), line(55e6, 'ls')])).toBe(410e6);
  const second = (after: number) =>
    unpackActions(
      [50e6, after].map((at) => [at, 'kubectl', { command: 'ls' }]),
      scenario,
    ).actions[1]?.at;
  expect([second(60e6), second(60e6 + 1)]).toEqual([110e6, undefined]);
});
