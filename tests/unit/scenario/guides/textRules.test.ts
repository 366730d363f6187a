/** The rules by which a guide's text is read and its commands are reported, without a run. */

import { describe, expect, test } from 'vitest';
import type { Action } from '../../../../src/actions/registry';
import { takeTxnSession } from '../../../../src/scenario/guides/etcdSessions';
import { renderHtml } from '../../../../src/scenario/guides/html';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { toCheckOutcome, toCommandOutcome } from '../../../../src/scenario/guides/outcomes';
import { findProgress, listPartActions } from '../../../../src/scenario/guides/progress';
import { hasNoFailure, summarizeReport } from '../../../../src/scenario/guides/reportSummary';
import type { ReportEntry } from '../../../../src/scenario/guides/types';
import {
  chooseDefaultTab,
  formatWidgetTags,
  readWidget,
} from '../../../../src/scenario/guides/widgets';
import type { RunningCommand } from '../../../../src/sim/clients/kubectl/types';
import { partial } from '../../../support/partial';

test.each([
  ['## Clean up {#end}', '<h2 id="end">Clean up</h2>'],
  ['- [x] a', '<guide-task isDone="true">'],
  ['- [ ] a', '<guide-task isDone="false">'],
  ['> [!TIP] Title\n> a', '<guide-alert kind="tip" title="Title"><p>a</p>\n</guide-alert>'],
  ['> [!OTHER]\n> a', '<blockquote>'],
  ['a[^x] b[^y] c[^X]\n\n[^y]: Y\n[^x]: X', 'c<sup><a href="#fn:1">1</a></sup>'],
  ['a[^x]\n\n[^x]: one\ntwo\n\nthree', '</a>one two</li>'],
  ['a[^x]', 'a[^x]'],
  ['a <pod-name> <span>b</span> <kbd>c</kbd>', 'a &lt;pod-name&gt; b <kbd>c</kbd>'],
])('%j is rendered with %j', (markdown, html) => {
  expect(renderHtml(markdown).html).toContain(html);
});

test.each([
  ['```\nls\n```{{exec interrupt}}', { language: '', words: ['exec', 'interrupt'], line: 1 }],
  ['```sh\nls\n```{{}}', { language: 'sh', words: ['norun'] }],
  ['```{.Bash file="A b"}\nls\n```', { language: 'bash', words: ['file=A b'] }],
  ['```check\nls\n```', { language: '', words: ['check'] }],
  ['a\n`ls`{{exec}} `pwd`{{copy}}', { isInline: true, line: 1 }],
  ['Type:\n\n<pre>\nls\n</pre>', { isInline: false, lead: 'Type:' }],
])('%j has one piece of code, with %j', (markdown, snippet) => {
  expect(renderHtml(markdown).snippets).toMatchObject([{ text: 'ls', ...snippet }]);
});

describe('a widget', () => {
  test('cannot end its own tag, or the cell of a table', () => {
    expect(formatWidgetTags({ type: 'tab', name: '">|' })).toEqual([
      '<guide-tab name="&#34;&#62;&#124;">',
      '</guide-tab>',
    ]);
  });

  test.each([
    ['guide-alert', { kind: 'other' }, { type: 'alert', kind: 'note', title: '' }],
    ['guide-task', { isdone: 'false' }, { type: 'task', isDone: false }],
    ['guide-footnotes', {}, { type: 'footnotes' }],
    ['tabs', {}, null],
  ])('<%s> with %j is %j', (tag, attributes, widget) => {
    expect(readWidget(tag, attributes)).toEqual(widget);
  });

  test('with tabs opens on the one for Linux, or else on the first', () => {
    expect(chooseDefaultTab(['macOS', 'Ubuntu', 'Linux'])).toBe(1);
    expect(chooseDefaultTab(['macOS', 'Windows'])).toBe(0);
  });
});

describe('a shown session of etcdctl txn', () => {
  const SESSION = [
    'compares:',
    'value("a") = "1"',
    '',
    'success requests (get, put, del):',
    '# a comment',
    'put a 2',
    '',
    'failure requests (get, put, del):',
    'get a',
    'SUCCESS',
  ];

  test('becomes the input of its command', () => {
    const rows = [...SESSION];
    expect(takeTxnSession('etcdctl txn -i', rows)).toBe(
      `etcdctl txn -i <<'EOF'\nvalue("a") = "1"\n\nput a 2\n\nget a\n\nEOF`,
    );
    expect(rows).toEqual(['SUCCESS']);
  });

  test.each([
    ['etcdctl txn', SESSION],
    ['etcdctl txn -i < file', SESSION],
    ['etcdctl txn -i', ['ls', ...SESSION]],
    ['etcdctl txn -i', SESSION.slice(0, 6)],
  ])('is not taken by %s before %j', (command, rows) => {
    expect(takeTxnSession(command, [...rows])).toBe(command);
  });
});

describe('progress', () => {
  const typed = (command: string): Action => ({ do: 'kubectl', command });

  test.each([
    [['pwd', 'ls  -l'], 1],
    [['ls -l', 'pwd'], 1],
    [['ls -l', 'pwd', 'ls -l'], 2],
    [['pwd'], 0],
  ])('after %j, %i blocks count as run', (commands, count) => {
    const nodes = parseGuideText('```sh\nls -l\npwd\n```\n\n```sh\nls -l\n```');
    expect(findProgress(nodes, commands.map(typed)).ran.size).toBe(count);
  });

  test('in a part comes from the actions that were taken while it was open', () => {
    const turnTo = (part: number): Action => ({ do: 'openPart', part });
    const actions = [typed('a'), turnTo(2), typed('b'), turnTo(1), typed('c')];
    const timed = actions.map((action, at) => ({ at, action }));
    expect(listPartActions(timed, 1)).toEqual([typed('a'), typed('c')]);
  });
});

describe('a report', () => {
  const DIFFERENCE = ['@@ -1 +1 @@'];

  test.each<[Partial<RunningCommand>, ReportEntry['status'], string]>([
    [{ exit: 0, output: ['Warning: Orrery: a'] }, 'ok', 'Warning: Orrery: a'],
    [{ exit: 0, unsimulated: 'a notice' }, 'unsimulated', 'a notice'],
    [{ exit: 1, line: 'kubectl auth can-i get pods', output: ['no'] }, 'ok', 'answers no'],
    [{ exit: 1, line: 'kubectl auth can-i', output: ['error'] }, 'failed', 'exits with 1'],
    [{ exit: 1, line: 'kubectl diff -f a', output: DIFFERENCE }, 'ok', 'finds differences'],
    [{ exit: 2, line: 'kubectl diff -f a', output: DIFFERENCE }, 'failed', 'exits with 2'],
    [{ exit: 1, line: 'kubectl diff -f a; false', output: DIFFERENCE }, 'failed', 'exits with 1'],
    [{ exit: 1, line: 'kubectl get –o yaml' }, 'failed', 'because of –'],
  ])('calls the command %j %s', (command, status, remark) => {
    expect(toCommandOutcome(command as RunningCommand)).toMatchObject({
      status,
      remark: expect.stringContaining(remark),
    });
  });

  test('tells a failed check from one that is not simulated', () => {
    expect(toCheckOutcome({ status: 'met' }).status).toBe('ok');
    expect(toCheckOutcome({ status: 'unmet' }).status).toBe('failed');
    expect(toCheckOutcome({ status: 'unchecked', unsimulated: 'a' }).status).toBe('unsimulated');
  });

  test('counts each kind apart, and takes a skipped command for no failure', () => {
    const summary = summarizeReport(
      partial<ReportEntry[]>([
        { kind: 'check', status: 'ok', passesWithoutWork: true },
        { kind: 'check', status: 'failed' },
        { kind: 'command', status: 'skipped' },
        { kind: 'setup', status: 'unsimulated' },
        { kind: 'block', status: 'skipped' },
      ]),
    );
    expect(summary).toMatchObject({
      checks: { total: 2, ok: 1, failed: 1, unsimulated: 0, skipped: 0 },
      questions: { total: 0 },
      checksWithoutWork: 1,
      blocksWithoutCommand: 1,
    });
    const { checks, commands, setups } = summary;
    expect([checks, commands, setups].map(hasNoFailure)).toEqual([false, true, false]);
  });
});
