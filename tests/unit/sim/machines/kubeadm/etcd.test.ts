import { expect, test } from 'vitest';
import { MANIFESTS, openCluster, PKI, TLS } from './cluster';

const MANIFEST = `${MANIFESTS}/etcd.yaml`;
const LOG = 'crictl logs $(crictl ps -a -q --name etcd | head -1)';

test('etcdctl and etcdutl read their certificates and snapshots from files', async () => {
  const { ok, fails } = await openCluster('1.34.3');
  expect(await ok('etcdctl version')).toContain('3.6.5');
  expect(await ok(`etcdctl ${TLS} member list`)).toContain('cp-1, https://10.0.0.11:2380');
  expect(await ok(`etcdctl ${TLS} endpoint health --cluster`)).toContain(
    '10.0.0.11:2379 is healthy',
  );
  await ok(`etcdctl ${TLS} snapshot save a.db`);
  for (const [line, error] of Object.entries({
    'etcdctl get a': 'error reading server preface',
    [`etcdctl --cacert ${PKI}/etcd/ca.crt get a`]: 'certificate required',
    [`etcdctl ${TLS} --cacert ${PKI}/ca.crt get a`]: 'unknown authority',
    [`etcdctl ${TLS} --key ${PKI}/ca.key get a`]: 'private key does not match',
    [`etcdctl ${TLS} --cert no.crt get a`]: 'open no.crt: no such file',
    [`etcdctl ${TLS} --endpoints 10.0.0.21:2379 get a`]: 'connection refused',
    [`etcdctl ${TLS} snapshot save /no/a.db`]: 'could not open /no/a.db.part',
    [`etcdutl snapshot status ${MANIFEST}`]: 'invalid database',
    'etcdutl snapshot restore a.db --data-dir /var/lib/etcd': 'not empty',
    'etcdutl snapshot restore a.db --name cp-1': 'couldn\'t find local name "cp-1"',
    'etcdutl snapshot restore /var/lib/etcd/member/snap/db': 'snapshot missing hash',
  }))
    expect(await fails(line)).toContain(error);
  await ok('exit');
  expect(await fails('etcdutl snapshot restore a.db')).toContain('ssh cp-1');
});

test('etcd exits for a bad flag or file', async () => {
  const { run, ok } = await openCluster();
  await ok(`mv ${MANIFESTS}/*.yaml .`);
  for (const [flag, error] of Object.entries({
    '--foo': 'flag provided but not defined: -foo',
    '--heartbeat-interval=500': 'should be at least as 5 times',
    '--cert-file=/a.crt': '"listener failed","error":"open /a.crt: no such file or directory"',
    '--listen-metrics-urls=http://10.0.0.99:2381': 'cannot assign requested address',
  })) {
    expect(
      await ok(`sed 's,--watch-.*,${flag},' etcd.yaml > ${MANIFEST}; sleep 9; ${LOG}`),
    ).toContain(error);
    expect(run.getValue('etcd.members.cp-1.status')).toBe('stopped');
  }
});

test('the directory behind the volume decides the data', async () => {
  const { run, ok } = await openCluster();
  const read = (path: string) =>
    ok(
      `sed 's,path: /var/lib/etcd,path: ${path},' etcd.yaml > ${MANIFEST}; sleep 8; etcdctl ${TLS} get a`,
    );
  await ok(
    `etcdctl ${TLS} put a 1 && mv ${MANIFESTS}/*.yaml . && sleep 5 && cp -r /var/lib/etcd /copy`,
  );
  expect(await read('/empty')).toBe('');
  expect(await read('/var/lib/etcd')).toBe('a\n1\n');
  await ok(`etcdctl ${TLS} put a 2 && etcdctl ${TLS} snapshot save a.db && etcdctl ${TLS} put a 3`);
  await ok(
    'mv a.db b.db && etcdutl snapshot restore b.db --data-dir /new --bump-revision 9000 --mark-compacted',
  );
  expect(await read('/new')).toBe('a\n2\n');
  expect(run.getValue('etcd.members.cp-1.compacted')).toBeGreaterThan(9000);
  expect(await read('/copy')).toBe('a\n1\n');
  expect(await read('/var/lib/etcd')).toBe('a\n3\n');
  expect(run.getValue('raft.violations')).toBe(0);
});

test('a member that lost its data panics until it is removed and added again', async () => {
  const { run, ok } = await openCluster('1.37.0', '3');
  await ok(
    `ssh cp-3 'mv ${MANIFEST} .; sleep 5; rm -r /var/lib/etcd; cp etcd.yaml ${MANIFEST}; sleep 8'`,
  );
  expect(await ok(`ssh cp-3 '${LOG}'`)).toContain('is out of range');
  await ok(`ssh cp-3 'rm ${MANIFEST}; sleep 2; rm -r /var/lib/etcd'`);
  await ok(`etcdctl ${TLS} member remove $(etcdctl ${TLS} member list | grep cp-3 | cut -d, -f1)`);
  await ok(`etcdctl ${TLS} member add cp-3 --peer-urls=https://10.0.0.13:2380`);
  await ok(`ssh cp-3 cp etcd.yaml ${MANIFEST}; sleep 8`);
  expect(run.getValue('etcd.members.cp-3.serving')).toBe(true);
});
