import { describe, expect, it } from 'vitest';
import type { FlagChanges, Flags } from '../../../src/components/apiserver/commandLine';
import { viewApiServer } from '../../../src/components/apiserver/observe';
import { handOf } from '../../../src/components/apiserver/sim/fairness';
import { optionsOf } from '../../../src/components/apiserver/sim/options';
import type { ApiResponse } from '../../../src/kube/api';
import type { KubeObject, Status } from '../../../src/kube/types';
import { viewEvent } from '../../../src/player/viewEvent';
import { KubeCluster, web } from '../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';
const MAPS = '/api/v1/namespaces/default/configmaps';
const FLOW = '/apis/flowcontrol.apiserver.k8s.io/v1';

/** API servers over one member of etcd, and nobody who would talk in between. */
function boot(apiserver: object = {}): KubeCluster {
  const cluster = new KubeCluster({
    ready: 0,
    cluster: { nodes: 0, etcd: { members: 1 }, apiserver },
  });
  for (const id of cluster.entities(/^(scheduler|controllers)\//))
    cluster.tell(id, { type: 'STOP' });
  cluster.until(3);
  return cluster;
}

let usual: KubeCluster | undefined;

function started(set?: FlagChanges, more = {}): KubeCluster {
  usual ??= boot({ tokens: 'old,alice,1' });
  const cluster = usual.fork();
  if (set !== undefined) restart(cluster, set, more);
  return cluster;
}

function restart(cluster: KubeCluster, set: FlagChanges, more = {}): void {
  cluster.act({ do: 'flags', set, ...more });
  cluster.for(1.5);
}

const viewOf = (cluster: KubeCluster) => viewApiServer('', cluster.stateOf('apiserver/apiserver'));
const said = ({ body }: ApiResponse) => (body as Status).message;
const noted = ({ events }: KubeCluster, wanted: string) =>
  events.flatMap(({ at, notes }) =>
    notes
      .filter(({ reason }) => reason === wanted)
      .map(({ data }): typeof data => ({ at, ...data })),
  );

function codeFor(cluster: KubeCluster, by: object, path = '/version') {
  cluster.act({ do: 'request', method: 'GET', path, headers: {}, by });
  cluster.for(0.1);
  return noted(cluster, 'replied').findLast((one) => one.path === path)?.code;
}

function addresses(cluster: KubeCluster) {
  type Endpoints = KubeObject & { subsets: { addresses: { ip: string }[] }[] };
  const [found] = cluster.stored<Endpoints>('/registry/services/endpoints/default/kubernetes');
  return found?.subsets[0]?.addresses.map(({ ip }) => ip.replace('192.168.0', ''));
}

describe('a server with bad flags', () => {
  // The words of kube-apiserver 1.34.3.
  it.each<[Flags, string]>([
    [
      { 'allow-privileged': 'x' },
      'invalid argument "x" for "--allow-privileged" flag: strconv.ParseBool: parsing "x": invalid syntax',
    ],
    [{ 'request-timeout': '5' }, 'time: missing unit in duration "5"'],
    [{ 'bind-address': 'x' }, 'failed to parse IP: "x"'],
    [{ 'bind-address': '10.9.9.9' }, 'bind: cannot assign requested address'],
    [
      { 'apiserver-count': '0', 'authorization-mode': 'Foo' },
      `[authorization-mode "Foo" is not a valid mode, --apiserver-count should be a positive number, but value '0' provided]`,
    ],
    [{ 'cors-allowed-origins': 'abc' }, 'does not pin to start/end of host'],
    [{ 'cors-allowed-origins': '^(a$' }, 'error parsing regexp: missing closing ): `^(a$`'],
    [{ 'tls-private-key-file': '/y' }, 'missing filename for serving cert'],
    [{ 'tls-cert-file': '/x', 'tls-private-key-file': '/y' }, 'open /x: no such file or directory'],
    [
      { 'token-auth-file': 'bad' },
      "token file 'bad' must have at least 3 columns (token, user name, user uid), found 2",
    ],
    [
      { 'max-requests-inflight': '0', 'max-mutating-requests-inflight': '0' },
      'they must add up to something positive',
    ],
    [{ 'audit-policy-file': '/x' }, 'loading audit policy file: failed to read file path "/x"'],
    [{ 'endpoint-reconciler-type': 'x' }, 'Reconciler not implemented: x'],
    [{ 'service-cluster-ip-range': '10.0.0.0/30' }, 'must be at least 8 IP addresses'],
  ])('says of %j', (flags, words) => {
    expect(optionsOf({ address: '192.168.0.11', flags, tokens: 'a,b', audit: null })).toContain(
      words,
    );
  });

  it('ends again and again, says why, and starts when they are mended', () => {
    const cluster = started({ 'enable-admission-plugins': 'No' });
    const failure = 'enable-admission-plugins plugin "No" is unknown';
    expect(viewOf(cluster)).toMatchObject({ status: 'stopped', failure });
    expect(cluster.events.map((one) => viewEvent(one).label)).toContain(
      `apiserver does not start: ${failure}`,
    );
    cluster.for(30);
    expect(noted(cluster, 'exited').map(({ at }) => at)).toEqual([4e6, 14e6, 34e6]);
    restart(cluster, { 'enable-admission-plugins': null });
    expect(viewOf(cluster)).toMatchObject({ isReady: true, failure: '' });
  });
});

const PRIVILEGED = web(0, '', {
  containers: [{ name: 'c', image: 'i', securityContext: { privileged: true } }],
});
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

describe('flags', () => {
  it('token-auth-file is read at the start alone', () => {
    const cluster = started();
    const codes = () => ['old', 'new'].map((token) => codeFor(cluster, { token }));
    cluster.act({ do: 'tokens', file: 'new,bob,2,"dev,ops"' });
    expect(codes()).toEqual([200, 401]);
    restart(cluster, {});
    expect(codes()).toEqual([401, 200]);
  });

  it.each<[FlagChanges, number, number]>([
    [{}, 200, 403],
    [{ 'anonymous-auth': 'false' }, 401, 403],
    [{ 'anonymous-auth': 'true', 'authorization-mode': null }, 401, 200],
  ])('%j: nobody gets %i, a user without rights %i', (set, nobody, alice) => {
    const cluster = started(set);
    expect(codeFor(cluster, { anonymous: true })).toBe(nobody);
    expect(codeFor(cluster, { user: 'alice' }, PODS)).toBe(alice);
  });

  it('admission plugins are switched on and off', () => {
    const cluster = started({
      'enable-admission-plugins': 'AlwaysPullImages',
      'disable-admission-plugins': 'ServiceAccount',
    });
    const pod = cluster.create(PODS, { ...web(0).spec.template, metadata: { name: 'p' } });
    expect(pod).toHaveProperty('spec.containers.0.imagePullPolicy', 'Always');
    expect(pod).not.toHaveProperty('spec.serviceAccountName');
  });

  it('cors-allowed-origins answers a preflight before anybody is asked who he is', () => {
    const cluster = started({
      'cors-allowed-origins': '//a\\.example$',
      'anonymous-auth': 'false',
    });
    for (const origin of ['https://a.example', 'https://b.example'])
      cluster.act({
        do: 'request',
        method: 'OPTIONS',
        path: PODS,
        headers: { origin },
        by: { anonymous: true },
      });
    cluster.for(0.1);
    expect(noted(cluster, 'replied').map(({ code }) => code)).toEqual([204, 401]);
  });

  const NO_PAIR = { 'tls-cert-file': null, 'tls-private-key-file': null };
  it.each<[FlagChanges, string]>([
    [{ 'bind-address': '127.0.0.1' }, 'The connection to the server apiserver:6443 was refused'],
    [{ 'bind-address': '192.168.0.11', 'cert-dir': '/empty' }, 'created'],
    [NO_PAIR, 'tls: failed to verify certificate: x509: certificate signed by unknown authority'],
    [{ ...NO_PAIR, 'cert-dir': '/etc/kubernetes/pki' }, 'created'],
    [
      { 'allow-privileged': null },
      'spec.template.spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy',
    ],
  ])('%j: kubectl prints %s', (set, words) => {
    expect(
      started(set)
        .type({ do: 'apply', objects: [PRIVILEGED] })
        .output.join(),
    ).toContain(words);
  });

  it('service-cluster-ip-range gives each address once, until none is left', () => {
    const cluster = started({ 'service-cluster-ip-range': '172.20.0.8/29' });
    const service = { metadata: { generateName: 's' }, spec: { ports: [{ port: 80 }] } };
    const path = '/api/v1/namespaces/default/services';
    const given = Array.from(
      { length: 6 },
      () =>
        cluster.create<KubeObject & { spec: { clusterIP: string } }>(path, service).spec.clusterIP,
    );
    expect(new Set(given)).toEqual(new Set([9, 10, 11, 12, 13, 14].map((n) => `172.20.0.${n}`)));
    expect(said(cluster.ask('POST', path, service))).toContain('range is full');
  });

  it.each([
    ['', 3],
    ['?timeout=1s', 1],
    ['?timeout=1m30s', 3],
  ])('request-timeout=3s ends "%s" after %i s', (query, seconds) => {
    const cluster = started({ 'request-timeout': '3s' });
    cluster.tell('etcd/e1', { type: 'PAUSE' });
    const { now } = cluster;
    expect(cluster.ask('GET', PODS + query).code).toBe(504);
    expect(cluster.now - now).toBeCloseTo(seconds, 1);
  });
});

it('is neither ready nor alive without etcd, unless that check is excluded', () => {
  const cluster = started();
  expect(cluster.ask('GET', '/readyz').body).toBe('ok');
  expect(cluster.ask('GET', '/livez?verbose').body).toMatch(
    /\[\+\]etcd ok\n.*livez check passed\n$/s,
  );
  cluster.tell('etcd/e1', { type: 'PAUSE' });
  expect(cluster.ask('GET', '/readyz')).toMatchObject({
    code: 500,
    body: expect.stringContaining('[-]etcd failed: reason withheld'),
  });
  expect(cluster.ask('GET', '/livez/etcd').code).toBe(500);
  expect(cluster.ask('GET', '/livez?exclude=etcd').body).toBe('ok');
});

describe('several servers over one etcd', () => {
  let booted: KubeCluster | undefined;
  const three = () => {
    if (booted === undefined) {
      const flagsOf = {
        'apiserver-1': { 'allow-privileged': false },
        'apiserver-3': { 'advertise-address': '203.0.113.9' },
      };
      booted = boot({ replicas: 3, flagsOf });
      booted.for(20);
    }
    return booted.fork();
  };
  const ALL = ['.11', '.12', '203.0.113.9'];

  it('judge each by its own flags', () => {
    const cluster = three();
    expect(cluster.ask('POST', DEPLOYMENTS, PRIVILEGED).code).toBe(422);
    cluster.tell('apiserver/apiserver-1', { type: 'STOP' });
    // This one finds nobody, and the balancer moves on.
    codeFor(cluster, {});
    expect(cluster.ask('POST', DEPLOYMENTS, PRIVILEGED).code).toBe(201);
  });

  it.each([
    ['lease', ['.11', '203.0.113.9']],
    ['master-count', ALL],
    ['none', ALL],
  ])('%s: of a dead one, leave %j', (type, left) => {
    const cluster = three();
    // Whatever --apiserver-count says.
    expect(addresses(cluster)).toEqual(ALL);
    restart(cluster, { 'endpoint-reconciler-type': type, 'apiserver-count': '3' });
    cluster.tell('apiserver/apiserver-2', { type: 'STOP' });
    cluster.for(21);
    expect(addresses(cluster)).toEqual(left);
    expect(cluster.stored('/registry/masterleases/')).toHaveLength(type === 'lease' ? 2 : 0);
  });

  it('push each other out for ever when the count is too small', () => {
    const cluster = three();
    restart(cluster, { 'endpoint-reconciler-type': 'master-count', 'apiserver-count': '2' });
    const before = addresses(cluster);
    cluster.for(10);
    expect(before).toHaveLength(2);
    expect(addresses(cluster)).toHaveLength(2);
    expect(addresses(cluster)).not.toEqual(before);
  });
});

describe('the audit log', () => {
  const logOf = (cluster: KubeCluster) => noted(cluster, 'audited');
  const audited = (rules: object[], path: string | null = '-') =>
    started({ 'audit-policy-file': 'p', 'audit-log-path': path }, { audit: { rules } });

  it.each([
    ['Metadata', false, false],
    ['Request', true, false],
    ['RequestResponse', true, true],
  ])('at the level %s', (level, asked, answered) => {
    const cluster = audited([
      { level: 'None', verbs: ['list'] },
      { level, resources: [{ resources: ['configmaps'] }] },
    ]);
    cluster.ask('GET', MAPS);
    cluster.ask('GET', `${PODS}/p`);
    const auditID = cluster.ask('POST', MAPS, { metadata: { name: 'm' } }).headers?.['audit-id'];
    expect(logOf(cluster)).toMatchObject([
      { auditID, stage: 'RequestReceived', verb: 'create', user: { username: 'kubernetes-admin' } },
      {
        auditID,
        stage: 'ResponseComplete',
        objectRef: { name: 'm' },
        responseStatus: { code: 201 },
      },
    ]);
    const [, last = {}] = logOf(cluster);
    expect(['requestObject' in last, 'responseObject' in last]).toEqual([asked, answered]);
  });

  it('tells of wrong tokens, impersonation, and both ends of a watch', () => {
    const cluster = audited([{ level: 'Metadata', omitStages: ['RequestReceived'] }]);
    codeFor(cluster, { token: 'wrong' });
    codeFor(cluster, { as: 'bob' }, PODS);
    cluster.ask('GET', `${PODS}?watch=true&timeoutSeconds=1`);
    cluster.for(2);
    expect(logOf(cluster)).toMatchObject([
      { stage: 'ResponseStarted', responseStatus: { code: 401 } },
      {
        user: { username: 'kubernetes-admin' },
        impersonatedUser: { username: 'bob' },
        annotations: { 'authorization.k8s.io/decision': 'forbid' },
      },
      { verb: 'watch', stage: 'ResponseStarted' },
      { verb: 'watch', stage: 'ResponseComplete' },
    ]);
  });

  it('is empty without a place to write to', () => {
    const cluster = audited([{ level: 'Metadata' }], null);
    cluster.ask('GET', MAPS);
    expect(logOf(cluster)).toEqual([]);
  });
});

describe('priority and fairness', () => {
  const TIGHT = {
    'authorization-mode': null,
    'max-requests-inflight': '2',
    'max-mutating-requests-inflight': '1',
  };
  const flood = (cluster: KubeCluster, user: string, callers: number) =>
    cluster.act({ do: 'flood', callers, rounds: 1, path: `${PODS}?${user}`, by: { user } });
  const served = (cluster: KubeCluster) =>
    noted(cluster, 'replied').flatMap(({ code, path }) =>
      code === 200 ? (String(path).split('?')[1] ?? []) : [],
    );
  const levelOf = (cluster: KubeCluster, name: string) =>
    viewOf(cluster).levels.find((one) => one.name === name);

  /** One seat, and 2 × 3 places for each user. */
  function narrow(): KubeCluster {
    const cluster = started(TIGHT);
    const limited = { limitResponse: { queuing: { handSize: 2, queueLengthLimit: 3 } } };
    cluster.ask(
      'PATCH',
      `${FLOW}/prioritylevelconfigurations/global-default`,
      { spec: { limited } },
      { 'content-type': 'application/merge-patch+json' },
    );
    cluster.for(0.1);
    return cluster;
  }

  it('shares 600 seats as apiserver_flowcontrol_nominal_limit_seats of a real server', () => {
    expect(viewOf(started()).levels.map(({ seats }) => seats)).toEqual([
      13,
      null,
      49,
      25,
      98,
      74,
      98,
      245,
    ]);
  });

  it('deals no queue twice', () => {
    const hand = handOf(
      { schema: 's', distinguisher: 'd' },
      { queues: 8, handSize: 8, queueLengthLimit: 1 },
    );
    expect(hand.sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('lets a mouse pass an elephant, who comes back when it was told to', () => {
    const cluster = narrow();
    cluster.tell('etcd/e1', { type: 'PAUSE' });
    flood(cluster, 'elephant', 10);
    flood(cluster, 'mouse', 1);
    flood(cluster, 'system:kube-scheduler', 1);
    cluster.for(0.1);
    expect(levelOf(cluster, 'global-default')).toMatchObject({
      seated: 1,
      waiting: 7,
      rejected: 3,
    });
    expect(levelOf(cluster, 'workload-high')).toMatchObject({ seated: 1, waiting: 0 });
    cluster.tell('etcd/e1', { type: 'RESUME' });
    cluster.for(0.8);
    expect(served(cluster)).toHaveLength(9);
    expect(served(cluster).slice(0, 5)).toContain('mouse');
    cluster.for(0.4);
    expect(served(cluster)).toHaveLength(12);
    expect(levelOf(cluster, 'global-default')).toMatchObject({ seated: 0, waiting: 0 });
  });

  it('lets nobody wait more than 15 s, and asks for longer pauses while it lasts', () => {
    const cluster = narrow();
    cluster.tell('etcd/e1', { type: 'PAUSE' });
    const { now } = cluster;
    flood(cluster, 'elephant', 14);
    cluster.for(16);
    const away = noted(cluster, 'turnedAway');
    expect(Number(away.find(({ why }) => why === 'time-out')?.at) / 1e6 - now).toBeCloseTo(15, 1);
    expect([...new Set(away.map(({ retryAfter }) => retryAfter))]).toEqual([1, 2, 4]);
  });

  it('puts a changed level back within a minute', () => {
    const cluster = narrow();
    cluster.for(60);
    const [level] = cluster.stored('/registry/prioritylevelconfigurations/global-default');
    expect(level).toMatchObject({
      metadata: { generation: 3 },
      spec: { limited: { limitResponse: { queuing: { handSize: 6 } } } },
    });
  });

  it('follows a new FlowSchema as soon as its level exists', () => {
    const cluster = started({ 'authorization-mode': null });
    const metadata = { name: 'jail' };
    const resourceRules = [
      { verbs: ['list'], apiGroups: [''], resources: ['pods'], namespaces: ['default'] },
    ];
    const rules = [{ subjects: [{ kind: 'User', user: { name: 'eve' } }], resourceRules }];
    const outcome = () => {
      cluster.tell('etcd/e1', { type: 'PAUSE' });
      flood(cluster, 'eve', 2);
      cluster.for(0.1);
      cluster.tell('etcd/e1', { type: 'RESUME' });
      cluster.for(0.1);
      return {
        ...cluster.stored('/registry/flowschemas/jail')[0],
        away: noted(cluster, 'turnedAway'),
      };
    };
    cluster.create(`${FLOW}/flowschemas`, {
      metadata,
      spec: { priorityLevelConfiguration: metadata, rules },
    });
    expect(outcome()).toMatchObject({ status: { conditions: [{ reason: 'NotFound' }] }, away: [] });
    const limited = { nominalConcurrencyShares: 0, limitResponse: { type: 'Reject' } };
    cluster.create(`${FLOW}/prioritylevelconfigurations`, {
      metadata,
      spec: { type: 'Limited', limited },
    });
    expect(outcome()).toMatchObject({
      status: { conditions: [{ reason: 'Found' }] },
      away: [{ why: 'concurrency-limit' }],
    });
  });

  it('refuses a hand that is larger than the deck', () => {
    const spec = {
      type: 'Limited',
      limited: { limitResponse: { type: 'Queue', queuing: { queues: 2 } } },
    };
    expect(
      said(
        started().ask('POST', `${FLOW}/prioritylevelconfigurations`, {
          metadata: { name: 'x' },
          spec,
        }),
      ),
    ).toContain('handSize: Invalid value: 8: should not be greater than queues (2)');
  });

  it('switched off, one user takes the seats of all but the administrator', () => {
    const cluster = started({ ...TIGHT, 'enable-priority-and-fairness': 'false' });
    cluster.tell('etcd/e1', { type: 'PAUSE' });
    flood(cluster, 'elephant', 2);
    const by = { user: 'mouse' };
    for (const name of ['a', 'b'])
      cluster.act({ do: 'request', method: 'POST', path: MAPS, body: { metadata: { name } }, by });
    expect(codeFor(cluster, {})).toBe(200);
    expect(cluster.type({ do: 'cordon', node: 'n', by }).output.join()).toContain(
      'Error from server (TooManyRequests)',
    );
    // Once, and ten times more.
    expect(viewOf(cluster).levels).toMatchObject([
      { seated: 2, rejected: 11 },
      { seated: 1, rejected: 1 },
    ]);
  });
});
