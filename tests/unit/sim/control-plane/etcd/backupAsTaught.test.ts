/** The etcd backup and restore as the Kubernetes documentation and CKA courses write them. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withProgramName } from '../../../../../src/sim/clients/etcdctl/ctl/commandText';
import { parseCtl, validateCtlCommand } from '../../../../../src/sim/clients/etcdctl/ctl/parseCtl';
import { runEtcdScenario } from '../../../../support/etcdScenario';

const PKI = '/etc/kubernetes/pki/etcd';
const CERTIFICATES = `--cacert=${PKI}/ca.crt --cert=${PKI}/server.crt --key=${PKI}/server.key`;
const REMARK = 'Orrery: TLS is not simulated, so certificates are neither read nor checked';
const SAVED = `Snapshot saved at /opt/b.db\n${REMARK}`;

/** Runs a command or another action each second, on e2 of three members or on the only member. */
function runCommands(entries: readonly (string | object)[], members = 1) {
  const member = members === 1 ? 'e1' : 'e2';
  const timeline = entries.map((entry, i) => ({
    at: `${3 + i}s`,
    ...(typeof entry === 'string'
      ? { do: 'etcdctl', client: 'c1', member, command: entry }
      : entry),
  }));
  const run = runEtcdScenario({ until: `${entries.length + 9}s`, timeline, etcd: { members } });
  return { ...run, texts: run.outputs.map(({ text }) => text) };
}

test("a learner's scenario with https and the three certificate flags saves a backup", () => {
  const { until, cluster, timeline } = parse(
    readFileSync('tests/unit/sim/control-plane/etcd/backup-as-taught.yaml', 'utf8'),
  );
  expect(runEtcdScenario({ until, cluster, timeline }).outputs).toMatchObject([
    { outcome: 'ok', text: `Snapshot saved at backup.db\n${REMARK}` },
  ]);
});

test.each([
  `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 ${CERTIFICATES} snapshot save /opt/b.db`,
  `etcdctl snapshot save /opt/b.db --endpoints https://localhost:2379 ${CERTIFICATES.replaceAll('=', ' ')}`,
  `sudo ETCDCTL_API=3 etcdctl snapshot save --endpoints=https://[127.0.0.1]:2379 \\\n  ${CERTIFICATES} \\ \r\n  /opt/b.db\n`,
  `ETCDCTL_API=3 sudo -E /usr/local/bin/etcdctl --endpoints 127.0.0.1:2379 \\ ${CERTIFICATES} \\ snapshot save /opt/b.db`,
  `sudo -u root env ETCDCTL_CACERT="${PKI}/ca.crt" ./etcdctl snapshot save '/opt/b.db'`,
  `# Back up.\nexport ETCDCTL_API=3\n\nexport ETCDCTL_ENDPOINTS=https://e1:2379 FILE=/opt/b.db\netcdctl snapshot save $FILE`,
  `export ETCDCTL_API=3 && export DIR=/opt; etcdctl --insecure-skip-tls-verify snapshot save "\${DIR}/b.db"`,
  '--endpoints=https://[::1]:2379 --insecure-transport=false snapshot save /opt/b.db',
])('%j saves a snapshot and says that TLS is not simulated', (command) => {
  expect(runCommands([command]).texts).toEqual([SAVED]);
});

test.each([
  'etcdutl --data-dir /var/lib/restored snapshot restore /opt/b.db',
  'sudo etcdutl snapshot restore /opt/b.db --data-dir=/var/lib/restored --skip-hash-check=true',
  'etcdutl snapshot --data-dir /var/lib/restored restore /opt/b.db --initial-advertise-peer-urls https://127.0.0.1:2380',
  'etcdutl snapshot restore /opt/b.db --data-dir /var/lib/restored --name controlplane --initial-cluster controlplane=https://172.30.1.2:2380',
  `ETCDCTL_API=3 etcdctl --endpoints=https://[127.0.0.1]:2379 ${CERTIFICATES} --name=master --data-dir /var/lib/restored \\
    --initial-cluster=master=https://127.0.0.1:2380 --initial-cluster-token=etcd-cluster-1 \\
    --initial-advertise-peer-urls=https://127.0.0.1:2380 snapshot restore /opt/b.db`,
])('%j brings the saved value back', (command) => {
  const { texts } = runCommands([
    ...['put a old', 'snapshot save /opt/b.db', 'put a new', command],
    { do: 'crash', target: 'e1' },
    { do: 'startMember', target: 'e1', dataDir: '/var/lib/restored' },
    'get a --print-value-only',
  ]);
  expect(texts[3]).toMatch(/^restored snapshot/);
  expect(texts[4]).toBe('old');
});

test('the status of a snapshot is a table with each spelling of the flag', () => {
  const flags = ['--write-out=table', '--write-out table', '-w table', '-w=table', '-wtable'];
  const { texts } = runCommands([
    'snapshot save b',
    ...flags.map((flag) => `etcdutl ${flag} snapshot status b`),
  ]);
  expect(texts.slice(1)).toEqual(flags.map(() => expect.stringContaining('| REVISION |')));
});

test('a loopback endpoint is the member that the command runs on', () => {
  const health = '--endpoints=127.0.0.1:2379 endpoint health';
  const { outputs } = runCommands([health, { do: 'crash', target: 'e2' }, health], 3);
  expect(outputs).toMatchObject([
    { outcome: 'ok', text: expect.stringMatching(/^127.0.0.1:2379 is healthy/) },
    { outcome: 'failed' },
  ]);
});

test('exported variables apply to later commands until they are unset', () => {
  const { texts } = runCommands([
    'export ETCDCTL_API=3',
    '--endpoints $ENDPOINT snapshot save /opt/b.db',
    'export ENDPOINT=e9:2379',
    '--endpoints $ENDPOINT snapshot save /opt/b.db',
    `export ENDPOINT=127.0.0.1:2379 ETCDCTL_CACERT=${PKI}/ca.crt`,
    '--endpoints $ENDPOINT snapshot save /opt/b.db',
    `${CERTIFICATES} snapshot save /opt/b.db`,
    'unset ETCDCTL_CACERT',
    'ETCDCTL_WRITE_OUT=json etcdctl put a 1',
    "put a '$ENDPOINT'$OTHER",
    '--cacert=ca.crt get a --print-value-only',
  ]);
  expect(texts).toEqual([
    '',
    expect.stringMatching(/^\$ENDPOINT is not set/),
    '',
    expect.stringMatching(/^e9 is not one of/),
    REMARK,
    SAVED,
    expect.stringMatching(/^conflicting environment variable .* unset ETCDCTL_CACERT$/),
    '',
    expect.stringMatching(/^\{"header"/),
    'OK',
    '$ENDPOINT$OTHER',
  ]);
});

test.each([
  ['ETCDCTL_API=2 etcdctl ls', 'only the v3 API'],
  ['export ETCDCTL_CA_FILE=ca.crt', 'unrecognized environment variable ETCDCTL_CA_FILE'],
  ['export ETCDCTL_ENDPOINTS=https://10.0.0.9:2379', 'there is no member 10.0.0.9'],
  ['--endpoints=https://127.0.0.1:2380 get a', 'no member listens at'],
  ['snapshot save b --cacert', 'flag needs an argument: --cacert'],
  ['snapshot save b && get a', '& is shell syntax'],
  ['snapshot restore b --initial-cluster=master=https://127.0.0.1:2380', 'local name "default"'],
  [`export A=12345678${'; export A=$A$A'.repeat(40)}`, 'the value of A is too long'],
])('%j is rejected with its cause', (command, cause) => {
  expect(validateCtlCommand(command, ['e1'])?.message).toContain(cause);
});

test.each(['help', 'snapshot', 'snapshot status', 'snapshot restore'])(
  'the advice for "%s" names etcdutl',
  (command) => {
    expect(parseCtl(command)).toMatchObject({ fix: expect.stringContaining('etcdutl') });
  },
);

test('a line is shown with the name of its program, once', () => {
  const typed = ['sudo etcdctl get a', 'etcdutl snapshot status b', 'export A=b'];
  expect([...typed, 'put a=b etcdctl'].map(withProgramName)).toEqual([
    ...typed,
    'etcdctl put a=b etcdctl',
  ]);
});

test.each([
  ['/opt//b.db', '/var/lib/new', '/opt/./b.db', '/var/lib/new/'],
  ['./b.db', './/new/', 'b.db', 'old/../new'],
])('%s and %s are the paths %s and %s', (saved, restored, file, dataDir) => {
  const restore = `snapshot restore ${file} --data-dir`;
  const { texts } = runCommands([
    ...['put a old', `snapshot save ${saved}`, 'put a new'],
    ...[`${restore} ${restored}`, `${restore} ${dataDir}`, `${restore} /var/lib/etcd/`],
    { do: 'crash', target: 'e1' },
    { do: 'startMember', target: 'e1', dataDir },
    'get a --print-value-only',
  ]);
  const inUse = expect.stringMatching(/^data-dir/);
  expect(texts.slice(4)).toEqual([inUse, inUse, 'old']);
});

test('a member that is started with its usual directory keeps its data', () => {
  const { texts } = runCommands([
    'put a 1',
    { do: 'crash', target: 'e1' },
    { do: 'startMember', target: 'e1', dataDir: '/var/lib/etcd/' },
    'get a --print-value-only',
  ]);
  expect(texts).toEqual(['OK', '1']);
});

test.each([
  '$ etcdctl get a',
  '# etcdctl \\\n  get a',
  'root@cp:~# etcdctl get a',
  '[root@cp ~]# sudo etcdctl get a',
  '# etcdctl del a\netcdctl get a',
  "get a # it's $(not) “run” | –here",
  'get a #comment',
])('%j is read without its prompt or comment', (command) => {
  expect(parseCtl(command)).toEqual(parseCtl('get a'));
});

test('a # in a key or a value starts no comment', () => {
  expect(parseCtl('put a#b #fff')).toEqual(parseCtl('put "a#b" "#fff"'));
});

test.each([
  ['etcdctl –endpoints=e1:2379 snapshot save b', '–endpoints has a typographic dash'],
  ['snapshot restore b —data-dir d', '—data-dir has a typographic dash'],
  ['lease grant “60”', '“ is a curly quotation mark'],
  ['--endpoints=‘e1:2379’ get a', '‘ is a curly quotation mark'],
])('the error for %j names the character', (command, cause) => {
  expect(validateCtlCommand(command, ['e1'])?.message).toContain(cause);
});
