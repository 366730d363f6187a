/**
 * Replays one etcdctl session recorded against three members of etcd 3.4.23 and 3.5.16 (Debian's
 * builds). In the recording, addresses and the IDs in commands are replaced by names, and the
 * client's log lines are omitted. For 3.4 it also omits the commands that only print help, panic,
 * or lose the header (`auth status`, `alarm list` as data).
 */

import { expect, test } from 'vitest';
import { runEtcdScenario } from '../../../../support/etcdScenario';
import recorded from './recordedSession.json';

/**
 * Masks output that depends on the host, on randomness, or on the initial entries of a real log.
 */
function maskVolatileOutput(command: string, printed: string): string {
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
  // Members are listed in ID order, so sort the output.
  return command.includes('member') ? [...text.split(/[\n,{}\]"]/)].sort().join() : text;
}

test.each(Object.entries(recorded))(
  'etcdctl %s prints the same output as in the recording',
  (release, steps) => {
    const lines = steps.map(({ member, command }, i) => ({
      // The first command runs before the members have been connected for five seconds.
      at: `${i === 0 ? 3_000 : 7_000 + 60 * i}ms`,
      do: 'etcdctl',
      client: 'c1',
      member,
      command: command.replace('--name e7', '--name e4'),
    }));
    const { outputs } = runEtcdScenario({
      until: '17s',
      etcd: { preset: `etcd-${release.slice(0, 3)}` },
      timeline: lines,
    });
    const simulated = steps.map(({ command }, i) => [
      command,
      maskVolatileOutput(command, outputs[i]?.text ?? 'nothing'),
    ]);
    expect(simulated).toEqual(
      steps.map(({ command, printed }) => [
        command,
        maskVolatileOutput(command, printed.replace('"e7"', '"e4"')),
      ]),
    );
  },
);
