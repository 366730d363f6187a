/** How the simulated student of a guide's report types, waits and tries again. */

import { describe, expect, test } from 'vitest';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { SECOND } from '../../../../src/sim/base/kernel/time';
import { readOnlyGuide } from './support';

const block = (lines: string, mark = '') => `~~~sh ${mark}\n${lines}\n~~~\n`;
const actionBlock = (yaml: string) => `~~~yaml action\n${yaml}\n~~~\n`;
const touchAfter = (seconds: number) => block(`$ (sleep ${seconds}; touch a) &`);

/** `typed` has each command line, and the name of each other action. */
async function rehearse(text: string, cluster = 'empty-machine') {
  const { scenario } = readOnlyGuide(`---\ncluster: ${cluster}\n---\n${text}`);
  const report = await rehearseGuide(scenario);
  const typed = report.actions.map(({ action }) =>
    action.do === 'kubectl' ? action.command : action.do,
  );
  const times = report.actions.map(({ at }) => at);
  const secondsBetween = Math.round(((times.at(-1) ?? 0) - (times[0] ?? 0)) / SECOND);
  return { ...report, typed, secondsBetween, last: report.entries.at(-1) };
}

describe('a command that fails', () => {
  test.each([
    [12, 'ok', 'it works only after a wait of 15 s', 20],
    [60, 'ok', 'it works only after a wait of 75 s', 80],
    [100, 'failed', 'it exits with 1', 5],
  ])('for a file that comes after %i s is %s', async (delay, status, remark, typedAfter) => {
    const { last, typed, secondsBetween } = await rehearse(touchAfter(delay) + block('cat a'));
    expect(last).toMatchObject({ status, remark });
    // The work keeps only one of the tries.
    expect([typed.length, secondsBetween]).toEqual([2, typedAfter]);
  });

  test('is not tried again if its error is not one that time cures', async () => {
    const command = "sh -c 'test -f a || { echo wrong; exit 3; }'";
    const { last } = await rehearse(touchAfter(12) + block(command));
    expect(last).toMatchObject({ status: 'failed', remark: 'it exits with 3' });
  });

  test('is not tried again if the guide means it to fail', async () => {
    const { last, ok } = await rehearse(touchAfter(12) + block('cat a', 'fails'));
    expect(last).toMatchObject({ status: 'ok', isExpectedError: true });
    expect([last?.remark, ok]).toEqual([undefined, true]);
  });

  test('is enough for a block that is marked with "fails"', async () => {
    const { entries } = await rehearse(block('cat a\npwd', 'fails') + block('pwd\nls', 'fails'));
    expect(entries.map(({ status }) => status)).toEqual(['ok', 'ok', 'ok', 'failed']);
  });
});

describe('the student', () => {
  test.each([
    ['sleep 300', 'ok', undefined, []],
    ['sleep 400', 'failed', 'it does not end', ['interrupt']],
    ['while true; do sleep 9; done', 'ok', 'it loops until it is interrupted', ['interrupt']],
    ['sleep 400 &', 'ok', undefined, []],
  ])('reports %s as %s', async (command, status, remark, later) => {
    const { last, typed } = await rehearse(block(command));
    expect([last?.status, last?.remark, typed]).toEqual([status, remark, [command, ...later]]);
  });

  test('gives an endless loop a minute, and the usual pause', async () => {
    const { secondsBetween } = await rehearse(block('while true; do sleep 9; done'));
    expect(secondsBetween).toBe(65);
  });

  test("sends a here-document as the command's input", async () => {
    const { last } = await rehearse(block("cat <<'EOF'\none\ntwo\nEOF"));
    expect(last?.output).toEqual(['one', 'two']);
  });

  test('closes an editor before the next command, and skips a placeholder', async () => {
    const { entries, typed, ok } = await rehearse(block('vi a.txt\ncat <name>\npwd'));
    expect(entries.map(({ remark }) => remark)).toEqual([
      'the student has to edit the file',
      'the student has to fill in a placeholder',
      undefined,
    ]);
    expect([typed, ok]).toEqual([['vi a.txt', 'input', 'pwd'], true]);
  });

  test('leaves a server running until the guide starts it again', async () => {
    const { typed, ok } = await rehearse(block('etcd\netcdctl put a 1\netcd --name b'));
    expect(typed).toEqual(['etcd', 'etcdctl put a 1', 'interrupt', 'etcd --name b']);
    expect(ok).toBe(true);
  });

  test("types into a container's shell until kubectl comes, and ends a watch", async () => {
    const lines = ['kubectl run a -it --image=busybox -- sh', 'echo $HOSTNAME', 'k get pods -w'];
    const { entries, actions, ok } = await rehearse(block(lines.join('\n')), 'two-nodes');
    expect(actions.map(({ action }) => action)).toEqual([
      { do: 'kubectl', command: lines[0] },
      { do: 'input', text: lines[1] },
      { do: 'input', key: 'Ctrl+D' },
      { do: 'kubectl', command: lines[2] },
      { do: 'interrupt' },
    ]);
    expect(entries[1]?.output.slice(0, 2)).toEqual([expect.stringMatching(/\$HOSTNAME$/), 'a']);
    expect(ok).toBe(true);
  });

  test('waits as a block of actions says, and takes no action on an unknown target', async () => {
    const { entries, typed, secondsBetween } = await rehearse(
      actionBlock('- pwd\n- {wait: 20s}\n- {do: crash, target: nobody}\n- ls'),
    );
    expect(entries.map(({ line, status }) => `${line} ${status}`)).toEqual([
      '5 ok',
      '7 failed',
      '8 ok',
    ]);
    expect([typed, secondsBetween]).toEqual([['pwd', 'ls'], 30]);
  });
});

describe('a check', () => {
  const CHECK = block('test -f a', 'check');
  const TOUCH = block('touch a');

  test.each([
    ['after a wait', touchAfter(60) + CHECK, 'ok', undefined],
    ['too late', touchAfter(200) + CHECK, 'failed', 'the check does not pass'],
    [
      'before its part',
      `## A\n${TOUCH}## B\n${CHECK}`,
      'ok',
      "it passes before the part's commands too",
    ],
    ['after its part', `## A\n${CHECK}## B\n${TOUCH}`, 'ok', 'it passes only after a later part'],
    [
      'only behind a setup that is not simulated',
      `## A\nText\n## B\n${block('helm list', 'setup')}${TOUCH}${CHECK}`,
      'unsimulated',
      'its setup is not simulated',
    ],
  ])('that holds %s', async (_, text, status, remark) => {
    const { entries, ok } = await rehearse(text);
    const check = entries.find(({ kind }) => kind === 'check');
    expect([check?.status, check?.remark, ok]).toEqual([status, remark, status === 'ok']);
  });
});

test('a setup in the background may run forever', async () => {
  const { last } = await rehearse(`## A\nText\n## B\n${block('sleep 1d', 'setup')}`);
  expect(last).toMatchObject({ kind: 'setup', part: 2, status: 'ok', remark: 'it does not end' });
});

test('each wrong option of a command to complete must print what its reason says', async () => {
  const { last } = await rehearse(`<!-- orrery: complete -->

Which one prints?

${block('$ ____ list')}
1. \`true\`
2. \`helm\`
3. \`echo\`

<details><summary>Answer</summary>

1. No. <!-- orrery: prints nothing -->
2. No.
3. **Right.** <!-- orrery: prints list -->

</details>`);
  expect(last).toMatchObject({
    kind: 'question',
    text: 'Which one prints?',
    status: 'failed',
    remark: 'option 1 does not print "nothing"; option 2 is not simulated',
  });
});

test.each([
  ['etcd', 'etcdctl --endpoints=$ENDPOINTS put a 1', 'OK'],
  ['empty-machine', 'pgrep etcd || echo none', 'none'],
  ['one-node', "kubectl get nodes -o jsonpath='{..nodeInfo.operatingSystem}:{..taints}'", 'linux:'],
])('on the cluster %s, %s prints %s', async (cluster, command, output) => {
  const { last } = await rehearse(block(command), cluster);
  expect([last?.output, last?.remark]).toEqual([[output], undefined]);
});
