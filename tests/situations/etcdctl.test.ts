import { expect, test } from 'vitest';
import { operate } from '../support/operate';
import recorded from './etcdctl.json';

/**
 * One conversation with three members of the real etcd 3.4.23 and 3.5.16 (Debian's builds), played again here. In the
 * recording addresses and the ids in commands have become names; the client's log lines are left out, and of 3.4 the
 * commands at which it only prints its help, panics, or loses the header (`auth status`, `alarm list` as data).
 */

/** What depends on the machine, on chance, or on the entries with which a real log begins. */
function masked(command: string, printed: string): string {
  let text = printed
    .replace(/^Error: (rpc error: code = Unknown desc = auth:)?/, (_, raw) =>
      raw ? 'etcdserver:' : '',
    )
    .replace(/(?:(?<= ) )?\b[0-9a-f]{15,16}\b|\d{13,}/g, 'ID')
    .replace(/(raft_term":|RaftTerm" : )[1-9]\d*/g, '$1N')
    .replace(/[\d.]+(ms|µs)/g, 'TIME')
    .replace(/ +\|/g, '|')
    .replace(/\| +/g, '|')
    .replace(/-{2,}/g, '-');
  if (/ status/.test(` ${command}`) && !command.includes('auth'))
    text = text
      .replace(/\b[0-9a-f]{7,8}\b|(?<![\w.:])\d+(?![\d.])|(?<=":)\d+/g, 'N')
      .replace(/true|false/, 'LEADS');
  // Members are listed by their ids.
  return command.includes('member') ? [...text.split(/[\n,{}\]"]/)].sort().join() : text;
}

test.each(Object.entries(recorded))('etcdctl %s says what it says there', (release, steps) => {
  const lines = steps.map(({ member, command }, i) => ({
    // The first one comes before the members have been connected for five seconds.
    at: `${i === 0 ? 3_000 : 7_000 + 60 * i}ms`,
    do: 'etcdctl',
    client: 'c1',
    member,
    command: command.replace('--name e7', '--name e4'),
  }));
  const { told } = operate({
    until: '17s',
    etcd: { preset: `etcd-${release.slice(0, 3)}` },
    timeline: lines,
  });
  const here = steps.map(({ command }, i) => [
    command,
    masked(command, told[i]?.text ?? 'nothing'),
  ]);
  expect(here).toEqual(
    steps.map(({ command, printed }) => [
      command,
      masked(command, printed.replace('"e7"', '"e4"')),
    ]),
  );
});
