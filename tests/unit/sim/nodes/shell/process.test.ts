/** What a process does with its machine: time, signals, mounts, programs, input and the network. */

import { describe, expect, test } from 'vitest';
import type { NetworkReply } from '../../../../../src/sim/kube/component-base/networkRequests';
import {
  ALPINE_TOOLS,
  BUSYBOX_TOOLS,
  DEBIAN_TOOLS,
} from '../../../../../src/sim/nodes/shell/toolSets';
import type { ShellEvent, ShellRequest } from '../../../../../src/sim/nodes/shell/types';
import { DEBIAN, runScript } from './runScript';

const TERM: ShellEvent = { kind: 'signal', signal: 'TERM' };
const type = (...lines: string[]): ShellEvent[] =>
  lines.map((line) => ({ kind: 'input', text: `${line}\n` }));

test('sleep and date use the clock of the run', () => {
  expect(runScript('date; sleep 1m 1.5; date -Iseconds')).toMatchObject({
    text: 'Tue Mar  4 05:06:07 UTC 2025\n2025-03-04T05:07:08+00:00\n',
    seconds: 61.5,
  });
  expect(runScript(['sleep', 'infinity']).steps).toMatchObject([{ wakeAt: null, exitCode: null }]);
});

test('tail -f prints what a job appends', () => {
  const script = ': > log; (for i in 1 2; do sleep 1; echo $i >> log; done) & tail -n+1 -F log';
  const { text, steps } = runScript(script);
  expect([text, steps.at(-1)?.watchesFiles]).toEqual(['1\n2\n', true]);
});

describe('signals', () => {
  test.each([
    ['sleep 30', 20, 143, 0],
    ['sleep 30', 1, 0, 30],
    ['trap "exit 3" TERM; sleep 30; sleep 30', 1, 3, 30],
    ['trap "exit 3" TERM; sleep 30 & wait', 1, 3, 0],
    ['trap "" TERM; sleep 30', 20, 0, 30],
  ])('TERM to `%s` as PID %i gives %i after %i s', (script, pid, code, seconds) => {
    expect(runScript(script, { pid, events: [TERM] })).toMatchObject({ code, seconds });
  });

  test('KILL cannot be trapped', () => {
    const events: ShellEvent[] = [{ kind: 'signal', signal: 'KILL' }];
    expect(runScript('trap "echo no" EXIT; sleep 9', { pid: 1, events })).toMatchObject({
      code: 137,
      text: '',
    });
  });

  test('kill 1 is passed to the caller', () => {
    expect(runScript('kill 1').steps[0]?.signalsToMain).toEqual(['TERM']);
  });
});

describe('the image', () => {
  test('lacks some tools, as the real one does', () => {
    expect(runScript('curl x')).toMatchObject({
      code: 127,
      text: 'sh: curl: not found\n',
      unsimulated: [],
    });
    expect(runScript('bash', { machine: { tools: ALPINE_TOOLS } }).text).toBe(
      'sh: bash: not found\n',
    );
  });

  test('has tools that are not simulated, which no redirection hides', () => {
    const text = 'Orrery: apt-get is not simulated\n';
    const script = 'apt-get update 2>/dev/null && echo next';
    expect(runScript(script, { machine: DEBIAN })).toMatchObject({
      code: 125,
      text,
      unsimulated: ['apt-get'],
    });
    expect(runScript(script, { machine: DEBIAN, assumesSuccess: true }).text).toBe(`${text}next\n`);
    expect(runScript('ls -Z').unsimulated).toEqual(['ls -Z']);
    expect(runScript('mytool', { machine: { hasUnknownTools: true } }).unsimulated).toEqual([
      'mytool',
    ]);
  });

  test.each([
    ['echo start; nginx -g "daemon off;"', true],
    ['trap : TERM; exec nginx', true],
    ['nginx; echo end', false],
    ['nginx & wait', false],
  ])('has programs that the caller runs: %s', (script, isMain) => {
    const { requests, code } = runScript(script, { machine: { programs: ['nginx'] } });
    expect([requests, code]).toMatchObject([[{ kind: 'program', isMain }], null]);
  });

  test('has read-only mounts, links and owners', () => {
    const machine = {
      files: {
        '/cfg/..data/a': { kind: 'file', text: 'A' },
        '/cfg/a': { kind: 'link', text: '..data/a' },
      },
      mounts: { '/cfg': { isReadOnly: true }, '/data': { isReadOnly: false } },
      user: { uid: 1000, gid: 3000, groups: [2000] },
    } as const;
    expect(
      runScript('cat /cfg/*; echo; echo > /cfg/a; touch /x /data/x; ls -l /data; id; whoami', {
        machine,
      }).text.split('\n'),
    ).toEqual([
      'A',
      "sh: can't create /cfg/a: Read-only file system",
      'touch: /x: Permission denied',
      'total 0',
      '-rw-r--r--    1 1000     3000             0 Mar  4 05:06 x',
      'uid=1000 gid=3000 groups=3000,2000',
      'whoami: unknown uid 1000',
      '',
    ]);
  });
});

describe('an interactive shell', () => {
  const terminal = { hasStdin: true, hasTty: true };

  test('prompts, continues open commands and survives errors', () => {
    const events = type(
      'cd /',
      'for i in 1; do',
      'echo $i; done',
      'fi',
      'cat <<E',
      'a',
      'E',
      'exit 4',
    );
    expect(runScript(['sh'], { ...terminal, events })).toMatchObject({
      stdout: '/tmp # / # > 1\n/ # / # > > a\n/ # ',
      stderr: 'sh: syntax error: unexpected "fi"\n',
      code: 4,
    });
  });

  test('returns to its prompt on Ctrl+C, and ends on Ctrl+D', () => {
    const events: ShellEvent[] = [
      ...type('sleep 99 | cat; echo no'),
      { kind: 'signal', signal: 'INT' },
      ...type('echo $?'),
      { kind: 'endOfInput' },
    ];
    const prompt = 'root@web-0:/tmp# ';
    expect(runScript(['/bin/bash'], { ...terminal, machine: DEBIAN, events })).toMatchObject({
      text: `${prompt}${prompt}130\n${prompt}`,
      code: 0,
      seconds: 0,
    });
  });

  test('ends at once without input', () => {
    expect(runScript(['sh'])).toMatchObject({ text: '', code: 0 });
  });
});

describe('network tools', () => {
  const files = {
    '/etc/resolv.conf': { kind: 'file', text: 'search a.svc svc\nnameserver 10.96.0.10\n' },
  } as const;
  const answer = (request: ShellRequest): NetworkReply | null => {
    if (request.kind === 'resolve')
      return /^web(\.a\.svc\.)?$/.test(request.name)
        ? { kind: 'addresses', name: 'web.a.svc', addresses: ['10.96.0.7'] }
        : { kind: 'nxdomain' };
    if (request.kind === 'program' || request.port === 83) return null;
    if (request.port !== 80) return { kind: request.port === 81 ? 'refused' : 'timeout' };
    if (request.kind === 'connect') return { kind: 'connected' };
    return request.path === '/'
      ? { kind: 'response', status: 200, body: 'hi\n' }
      : { kind: 'response', status: 404, body: 'gone\n' };
  };
  const busybox = { answer, machine: { files, tools: [...BUSYBOX_TOOLS, 'curl'] } };
  const server =
    'Server:    10.96.0.10\nAddress 1: 10.96.0.10 kube-dns.kube-system.svc.cluster.local\n\n';

  test.each([
    ['wget -qO- http://web', 0, 'hi\n'],
    ['wget -q web && cat index.html', 0, 'hi\n'],
    ['wget -O- no:80', 1, "wget: bad address 'no:80'\n"],
    [
      'wget -O- web:81',
      1,
      "Connecting to web:81 (10.96.0.7:81)\nwget: can't connect to remote host (10.96.0.7): Connection refused\n",
    ],
    ['wget -q --spider --timeout=1 web:82', 1, 'wget: download timed out\n'],
    ['wget -qO- web/x', 1, 'wget: server returned error: HTTP/1.1 404 Not Found\n'],
    ['curl web/x', 0, 'gone\n'],
    ['curl -fsS web/x', 22, 'curl: (22) The requested URL returned error: 404\n'],
    ["curl -s -o /dev/null -w '%{http_code}\\n' 10.1.1.1", 0, '200\n'],
    ['curl no', 6, 'curl: (6) Could not resolve host: no\n'],
    ['curl -s web:81', 7, ''],
    ['curl -sm 2 web:82', 28, ''],
    ['nc -zv web 80', 0, 'web (10.96.0.7:80) open\n'],
    ['nc -z -w 1 web 81', 1, ''],
    ['nslookup web', 0, `${server}Name:      web\nAddress 1: 10.96.0.7 web.a.svc\n`],
    ['nslookup no', 1, `${server}nslookup: can't resolve 'no'\n`],
    ['ping -c1 web', 125, 'Orrery: ping is not simulated; test a port with nc -z or curl\n'],
  ])('%s', (script, code, text) => {
    expect(runScript(script, busybox)).toMatchObject({ code, text });
  });

  test('the nslookup of newer BusyBox reports every domain of the search list', () => {
    const { code, text } = runScript('nslookup web', {
      answer,
      machine: { files, hasNewNslookup: true },
    });
    expect(code).toBe(1);
    expect(text).toContain(
      "Name:\tweb.a.svc\nAddress: 10.96.0.7\n\n** server can't find web.svc: NXDOMAIN",
    );
  });

  test('GNU wget has its own exit codes', () => {
    const machine = { ...DEBIAN, tools: [...DEBIAN_TOOLS, 'wget'] };
    expect(runScript('wget -q no; echo $?; wget -q web/x; echo $?', { answer, machine }).text).toBe(
      '4\n8\n',
    );
  });

  test('timeout cancels an open request', () => {
    const { steps, requests, seconds } = runScript('timeout 2 wget -q web:83', busybox);
    expect([steps.at(-1)?.canceled, seconds]).toEqual([[requests.at(-1)?.id], 2]);
  });
});
