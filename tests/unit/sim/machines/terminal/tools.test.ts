import { describe, expect, test } from 'vitest';
import type { WhyQuestion } from '../../../../../src/sim/clients/kubectl/explainer';
import { GIT } from '../../../../../src/sim/machines/terminal/tools/git';
import { KILL_TOOLS } from '../../../../../src/sim/machines/terminal/tools/kill';
import { ORRERY } from '../../../../../src/sim/machines/terminal/tools/orrery';
import { SCP } from '../../../../../src/sim/machines/terminal/tools/scp';
import { SOCKET_TOOLS } from '../../../../../src/sim/machines/terminal/tools/sockets';
import { SSH_KEY_TOOLS } from '../../../../../src/sim/machines/terminal/tools/sshKeys';
import { ToolBench, toEntities } from '../../../../support/toolBench';

const TOOLS = [GIT, ORRERY, SCP, ...KILL_TOOLS, ...SOCKET_TOOLS, ...SSH_KEY_TOOLS];

/** Returns the exit code. */
function run(bench: ToolBench, line: string): number | undefined {
  const [name, ...args] = line.split(' ');
  const tool = TOOLS.find((candidate) => candidate.name === name);
  return tool && bench.run(tool.run(args, bench.io));
}

describe('pkill and killall', () => {
  const createBench = () => new ToolBench({}, { kube: { controlPlane: {} } });

  test.each([
    ['pkill etcd', ['TERM', 'etcd']],
    ['pkill -9 -f etcd', ['9', '-f', 'etcd']],
    ['pkill --signal=HUP etcd', ['HUP', 'etcd']],
    ['killall -s KILL etcd sleep', ['KILL', 'etcd', 'sleep']],
  ])('%s passes on the signal and patterns %j', (line, expected) => {
    const bench = createBench();
    run(bench, line);
    expect(bench.nextCommand?.argv.slice(-expected.length)).toEqual(expected);
  });

  test.each([
    ['pkill -9', 'no matching criteria'],
    ['pkill -c etcd', 'pkill -c'],
    ['killall -w etcd', 'killall -w'],
  ])('%s is refused', (line, message) => {
    expect(() => run(createBench(), line)).toThrow(message);
  });
});

test('git clone makes scripts executable, and refuses a folder that has files', () => {
  const repository = 'https://github.com/a/course';
  const urls = {
    [`${repository}/raw/HEAD/run.sh`]: '#!/bin/sh',
    [`${repository}/raw/HEAD/ca.conf`]: '[req]',
  };
  const bench = new ToolBench({}, { kube: { urls } });
  expect(run(bench, `git clone -q ${repository}`)).toBe(0);
  expect(bench.stderr).not.toContain('Cloning');
  expect(bench.files).toMatchObject({
    '/root/course/run.sh': { mode: 0o755 },
    '/root/course/ca.conf': { mode: 0o644 },
  });
  expect(run(bench, `git clone ${repository}`)).toBe(128);
  expect(run(bench, `git clone ${repository} copy`)).toBe(0);
  expect(run(bench, 'git clone')).toBe(129);
  expect(() => run(bench, 'git clone https://github.com/a/other')).toThrow('cloning');
});

describe('SSH keys', () => {
  test('are private, and ssh-copy-id sends only the public one', () => {
    const bench = new ToolBench();
    run(bench, 'ssh-keygen -t ed25519');
    expect(bench.files).toMatchObject({
      '/root/.ssh': { mode: 0o700 },
      '/root/.ssh/id_ed25519': { mode: 0o600 },
    });
    for (const option of ['', '-i /root/.ssh/id_ed25519 ']) {
      run(bench, `ssh-copy-id ${option}node-1`);
      expect(bench.nextCommand?.argv.join(' ')).toMatch(
        /^ssh -n node-1 .*ssh-ed25519 \S+ root@cp-1/,
      );
    }
  });

  test('are not overwritten after the answer n', () => {
    const bench = new ToolBench({ key: 'old', '-': 'n\n' });
    expect(run(bench, 'ssh-keygen -f key')).toBe(1);
    expect(bench.io.read('key')).toBe('old');
  });

  test.each([
    ['ssh-keygen -t dsa', 'unknown key type dsa'],
    ['ssh-keygen -N secret', 'a key with a passphrase'],
    ['ssh-keygen -f /missing/key', 'No such file or directory'],
    ['ssh-copy-id node-1', 'No identities found'],
  ])('%s is refused', (line, message) => {
    expect(() => run(new ToolBench(), line)).toThrow(message);
  });
});

test.each([
  ['scp a node-1:', /chmod/, /mkdir|tar /],
  ['scp a b node-1:dir', /^ssh node-1 .*mkdir dir/, /tar/],
  ['scp node-1:a node-1:b dir', /dir: Not a directory/, /mkdir/],
  ['scp -r a node-1:~/', /tar -C a -cf/, /~/],
])('the script for %s', (line, present, absent) => {
  const bench = new ToolBench();
  run(bench, line);
  const unquoted = bench.nextCommand?.argv.at(-1)?.replace(/['\\]/g, '');
  expect(unquoted).toMatch(present);
  expect(unquoted).not.toMatch(absent);
});

describe('orrery', () => {
  function ask(line: string, env = {}): WhyQuestion | undefined {
    const bench = new ToolBench({}, { env });
    let question: WhyQuestion | undefined;
    bench.entities = toEntities({ 'kubectl/kubectl': { hasOrrery: true } });
    bench.answer = (effect) => {
      if (effect.kind === 'why') question = effect.question;
      return { body: { exitCode: 0, text: '' } };
    };
    run(bench, `orrery ${line}`);
    return question;
  }

  test.each([
    ['why', { lang: 'en' }],
    ['why pod web -n shop --prove', { name: 'pod/web', namespace: 'shop', lang: 'en' }],
    ['why --lang=ko etcd', { name: 'etcd', lang: 'ko' }],
    ['why --help', undefined],
  ])('%s asks %j', (line, question) => {
    expect(ask(line)).toEqual(question);
  });

  test('answers in the language of LANG', () => {
    expect(ask('why', { LANG: 'ko_KR.UTF-8' })?.lang).toBe('ko');
  });

  test.each([
    ['why -n', '-n needs a value'],
    ['why --lang fr', 'use en or ko'],
    ['why pod/a b', 'one thing at a time'],
    ['why a b c', 'one thing at a time'],
    ['why -x', 'unknown flag -x'],
    ['run', 'only orrery why'],
  ])('%s is refused', (line, message) => {
    expect(() => ask(line)).toThrow(message);
  });
});

test.each([
  ['ss -tlnH sport = :22', /^LISTEN +0 +4096 +0\.0\.0\.0:22 +0\.0\.0\.0:\* *\n$/],
  [
    'ss -lnpH sport = :10257',
    /^tcp +LISTEN .* \*:10257 .*\(\("kube-controller",pid=700,fd=3\)\)\n$/,
  ],
  ['ss -ulnH', /^$/],
  ['netstat -tlnp', /\ntcp6 .* :::10257 .* 700\/kube-controller\n/],
  ['netstat -tln', /:::10257 .*LISTEN *\n/],
])('%s lists the listening sockets', (line, output) => {
  const address = '10.0.0.5';
  const manager = {
    pid: 700,
    argv: ['/usr/bin/kube-controller-manager'],
    owner: { kind: 'unit' },
    entity: '',
    sockets: [{ address: '0.0.0.0', port: 10_257 }],
  };
  const bench = new ToolBench();
  bench.entities = toEntities({
    'kubelet/cp-1': {
      address,
      os: { address, daemons: [manager] },
      machine: { offSince: null, pods: new Map() },
    },
  });
  run(bench, line);
  expect(bench.stdout).toMatch(output);
});
