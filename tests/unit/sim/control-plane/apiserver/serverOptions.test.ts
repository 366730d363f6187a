import { describe, expect, it } from 'vitest';
import { toEventView } from '../../../../../src/player/eventView';
import { dealHand } from '../../../../../src/sim/control-plane/apiserver/fairness/queueChoice';
import { buildApiServerView } from '../../../../../src/sim/control-plane/apiserver/observer';
import { parseServerOptions } from '../../../../../src/sim/control-plane/apiserver/server/options';
import type { ApiResponse } from '../../../../../src/sim/kube/api/api';
import type { KubeObject, Status } from '../../../../../src/sim/kube/api/types';
import type { FlagChanges, Flags } from '../../../../../src/sim/kube/config/commandLine';
import { KubeCluster, webDeployment } from '../../../../support/kubeCluster';

const PODS = '/api/v1/namespaces/default/pods';
const MAPS = '/api/v1/namespaces/default/configmaps';
const FLOW = '/apis/flowcontrol.apiserver.k8s.io/v1';

/**
 * Creates API servers on one etcd member, with the scheduler and controllers stopped so that they
 * send no requests.
 */
function boot(apiserver: object = {}): KubeCluster {
  const cluster = new KubeCluster({
    ready: 0,
    cluster: { nodes: 0, etcd: { members: 1 }, apiserver },
  });
  for (const id of cluster.findEntityIds(/^(scheduler|controllers)\//))
    cluster.send(id, { type: 'STOP' });
  cluster.runUntil(3);
  return cluster;
}

let defaultCluster: KubeCluster | undefined;

function startWithFlags(set?: FlagChanges, more = {}): KubeCluster {
  defaultCluster ??= boot({ tokens: 'old,alice,1' });
  const cluster = defaultCluster.fork();
  if (set !== undefined) restart(cluster, set, more);
  return cluster;
}

function restart(cluster: KubeCluster, set: FlagChanges, more = {}): void {
  cluster.runAction({ do: 'flags', set, ...more });
  cluster.runFor(1.5);
}

const getServerView = (cluster: KubeCluster) =>
  buildApiServerView('', cluster.getState('apiserver/apiserver'));
const getStatusMessage = ({ body }: ApiResponse) => (body as Status).message;
const findNotes = ({ events }: KubeCluster, wantedReason: string) =>
  events.flatMap(({ at, notes }) =>
    notes
      .filter(({ reason }) => reason === wantedReason)
      .map(({ data }): typeof data => ({ at, ...data })),
  );

function getResponseCode(cluster: KubeCluster, by: object, path = '/version') {
  cluster.runAction({ do: 'request', method: 'GET', path, headers: {}, by });
  cluster.runFor(0.1);
  return findNotes(cluster, 'replied').findLast((item) => item.path === path)?.code;
}

function getEndpointAddresses(cluster: KubeCluster) {
  type Endpoints = KubeObject & { subsets: { addresses: { ip: string }[] }[] };
  const [found] = cluster.listStored<Endpoints>('/registry/services/endpoints/default/kubernetes');
  return found?.subsets[0]?.addresses.map(({ ip }) => ip.replace('192.168.0', ''));
}

describe('a server with bad flags', () => {
  // The expected messages come from kube-apiserver 1.34.3.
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
  ])('reports the error for %j', (flags, message) => {
    expect(
      parseServerOptions({ address: '192.168.0.11', flags, tokens: 'a,b', audit: null }),
    ).toContain(message);
  });

  it('crash-loops with the reason, and starts once the flags are fixed', () => {
    const cluster = startWithFlags({ 'enable-admission-plugins': 'No' });
    const failure = 'enable-admission-plugins plugin "No" is unknown';
    expect(getServerView(cluster)).toMatchObject({ status: 'stopped', failure });
    expect(cluster.events.map((item) => toEventView(item).label)).toContain(
      `apiserver does not start: ${failure}`,
    );
    cluster.runFor(30);
    expect(findNotes(cluster, 'exited').map(({ at }) => at)).toEqual([4e6, 14e6, 34e6]);
    restart(cluster, { 'enable-admission-plugins': null });
    expect(getServerView(cluster)).toMatchObject({ isReady: true, failure: '' });
  });
});

const PRIVILEGED = webDeployment(0, '', {
  containers: [{ name: 'c', image: 'i', securityContext: { privileged: true } }],
});
const DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments';

describe('flags', () => {
  it('token-auth-file is read only at startup', () => {
    const cluster = startWithFlags();
    const codes = () => ['old', 'new'].map((token) => getResponseCode(cluster, { token }));
    cluster.runAction({ do: 'tokens', file: 'new,bob,2,"dev,ops"' });
    expect(codes()).toEqual([200, 401]);
    restart(cluster, {});
    expect(codes()).toEqual([401, 200]);
  });

  it.each<[FlagChanges, number, number]>([
    [{}, 200, 403],
    [{ 'anonymous-auth': 'false' }, 401, 403],
    [{ 'anonymous-auth': 'true', 'authorization-mode': null }, 401, 200],
  ])(
    '%j: an anonymous request gets %i, a user without permissions %i',
    (set, anonymousCode, userCode) => {
      const cluster = startWithFlags(set);
      expect(getResponseCode(cluster, { anonymous: true })).toBe(anonymousCode);
      expect(getResponseCode(cluster, { user: 'alice' }, PODS)).toBe(userCode);
    },
  );

  it('admission plugins can be enabled and disabled', () => {
    const cluster = startWithFlags({
      'enable-admission-plugins': 'AlwaysPullImages',
      'disable-admission-plugins': 'ServiceAccount',
    });
    const pod = cluster.create(PODS, {
      ...webDeployment(0).spec.template,
      metadata: { name: 'p' },
    });
    expect(pod).toHaveProperty('spec.containers.0.imagePullPolicy', 'Always');
    expect(pod).not.toHaveProperty('spec.serviceAccountName');
  });

  it('cors-allowed-origins answers a preflight before authentication', () => {
    const cluster = startWithFlags({
      'cors-allowed-origins': '//a\\.example$',
      'anonymous-auth': 'false',
    });
    for (const origin of ['https://a.example', 'https://b.example'])
      cluster.runAction({
        do: 'request',
        method: 'OPTIONS',
        path: PODS,
        headers: { origin },
        by: { anonymous: true },
      });
    cluster.runFor(0.1);
    expect(findNotes(cluster, 'replied').map(({ code }) => code)).toEqual([204, 401]);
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
  ])('%j: kubectl prints %s', (set, message) => {
    expect(
      startWithFlags(set)
        .runCommand({ do: 'apply', objects: [PRIVILEGED] })
        .output.join(),
    ).toContain(message);
  });

  it('service-cluster-ip-range allocates each address once, until the range is full', () => {
    const cluster = startWithFlags({ 'service-cluster-ip-range': '172.20.0.8/29' });
    const service = { metadata: { generateName: 's' }, spec: { ports: [{ port: 80 }] } };
    const path = '/api/v1/namespaces/default/services';
    const clusterIPs = Array.from(
      { length: 6 },
      () =>
        cluster.create<KubeObject & { spec: { clusterIP: string } }>(path, service).spec.clusterIP,
    );
    expect(new Set(clusterIPs)).toEqual(
      new Set([9, 10, 11, 12, 13, 14].map((n) => `172.20.0.${n}`)),
    );
    expect(getStatusMessage(cluster.request('POST', path, service))).toContain('range is full');
  });

  it.each([
    ['', 3],
    ['?timeout=1s', 1],
    ['?timeout=1m30s', 3],
  ])('request-timeout=3s ends "%s" after %i s', (query, seconds) => {
    const cluster = startWithFlags({ 'request-timeout': '3s' });
    cluster.send('etcd/e1', { type: 'PAUSE' });
    const { now } = cluster;
    expect(cluster.request('GET', PODS + query).code).toBe(504);
    expect(cluster.now - now).toBeCloseTo(seconds, 1);
  });
});

it('an API server fails readyz and livez without etcd, unless that check is excluded', () => {
  const cluster = startWithFlags();
  expect(cluster.request('GET', '/readyz').body).toBe('ok');
  expect(cluster.request('GET', '/livez?verbose').body).toMatch(
    /\[\+\]etcd ok\n.*livez check passed\n$/s,
  );
  cluster.send('etcd/e1', { type: 'PAUSE' });
  expect(cluster.request('GET', '/readyz')).toMatchObject({
    code: 500,
    body: expect.stringContaining('[-]etcd failed: reason withheld'),
  });
  expect(cluster.request('GET', '/livez/etcd').code).toBe(500);
  expect(cluster.request('GET', '/livez?exclude=etcd').body).toBe('ok');
});

describe('several API servers on one etcd', () => {
  let booted: KubeCluster | undefined;
  const createThreeServerCluster = () => {
    if (booted === undefined) {
      const flagsOf = {
        'apiserver-1': { 'allow-privileged': false },
        'apiserver-3': { 'advertise-address': '203.0.113.9' },
      };
      booted = boot({ replicas: 3, flagsOf });
      booted.runFor(20);
    }
    return booted.fork();
  };
  const ALL = ['.11', '.12', '203.0.113.9'];

  it('each validate requests by their own flags', () => {
    const cluster = createThreeServerCluster();
    expect(cluster.request('POST', DEPLOYMENTS, PRIVILEGED).code).toBe(422);
    cluster.send('apiserver/apiserver-1', { type: 'STOP' });
    // This request hits the stopped server, and the load balancer moves on to the next.
    getResponseCode(cluster, {});
    expect(cluster.request('POST', DEPLOYMENTS, PRIVILEGED).code).toBe(201);
  });

  it.each([
    ['lease', ['.11', '203.0.113.9']],
    ['master-count', ALL],
    ['none', ALL],
  ])('with the %s endpoint reconciler list %j after one server dies', (type, left) => {
    const cluster = createThreeServerCluster();
    // The default reconciler lists all servers, regardless of --apiserver-count.
    expect(getEndpointAddresses(cluster)).toEqual(ALL);
    restart(cluster, { 'endpoint-reconciler-type': type, 'apiserver-count': '3' });
    cluster.send('apiserver/apiserver-2', { type: 'STOP' });
    cluster.runFor(21);
    expect(getEndpointAddresses(cluster)).toEqual(left);
    expect(cluster.listStored('/registry/masterleases/')).toHaveLength(type === 'lease' ? 2 : 0);
  });

  it("keep replacing each other's endpoints when --apiserver-count is too small", () => {
    const cluster = createThreeServerCluster();
    restart(cluster, { 'endpoint-reconciler-type': 'master-count', 'apiserver-count': '2' });
    const before = getEndpointAddresses(cluster);
    cluster.runFor(10);
    expect(before).toHaveLength(2);
    expect(getEndpointAddresses(cluster)).toHaveLength(2);
    expect(getEndpointAddresses(cluster)).not.toEqual(before);
  });
});

describe('the audit log', () => {
  const getAuditLog = (cluster: KubeCluster) => findNotes(cluster, 'audited');
  const startWithAuditPolicy = (rules: object[], path: string | null = '-') =>
    startWithFlags({ 'audit-policy-file': 'p', 'audit-log-path': path }, { audit: { rules } });

  it.each([
    ['Metadata', false, false],
    ['Request', true, false],
    ['RequestResponse', true, true],
  ])('records the expected bodies at level %s', (level, hasRequestObject, hasResponseObject) => {
    const cluster = startWithAuditPolicy([
      { level: 'None', verbs: ['list'] },
      { level, resources: [{ resources: ['configmaps'] }] },
    ]);
    cluster.request('GET', MAPS);
    cluster.request('GET', `${PODS}/p`);
    const auditID = cluster.request('POST', MAPS, { metadata: { name: 'm' } }).headers?.[
      'audit-id'
    ];
    expect(getAuditLog(cluster)).toMatchObject([
      { auditID, stage: 'RequestReceived', verb: 'create', user: { username: 'kubernetes-admin' } },
      {
        auditID,
        stage: 'ResponseComplete',
        objectRef: { name: 'm' },
        responseStatus: { code: 201 },
      },
    ]);
    const [, last = {}] = getAuditLog(cluster);
    expect(['requestObject' in last, 'responseObject' in last]).toEqual([
      hasRequestObject,
      hasResponseObject,
    ]);
  });

  it('records invalid tokens, impersonation, and the start and end of a watch', () => {
    const cluster = startWithAuditPolicy([{ level: 'Metadata', omitStages: ['RequestReceived'] }]);
    getResponseCode(cluster, { token: 'wrong' });
    getResponseCode(cluster, { as: 'bob' }, PODS);
    cluster.request('GET', `${PODS}?watch=true&timeoutSeconds=1`);
    cluster.runFor(2);
    expect(getAuditLog(cluster)).toMatchObject([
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

  it('is empty without --audit-log-path', () => {
    const cluster = startWithAuditPolicy([{ level: 'Metadata' }], null);
    cluster.request('GET', MAPS);
    expect(getAuditLog(cluster)).toEqual([]);
  });
});

describe('priority and fairness', () => {
  const TIGHT = {
    'authorization-mode': null,
    'max-requests-inflight': '2',
    'max-mutating-requests-inflight': '1',
  };
  const flood = (cluster: KubeCluster, user: string, callers: number) =>
    cluster.runAction({ do: 'flood', callers, rounds: 1, path: `${PODS}?${user}`, by: { user } });
  const served = (cluster: KubeCluster) =>
    findNotes(cluster, 'replied').flatMap(({ code, path }) =>
      code === 200 ? (String(path).split('?')[1] ?? []) : [],
    );
  const getPriorityLevel = (cluster: KubeCluster, name: string) =>
    getServerView(cluster).levels.find((item) => item.name === name);

  /** Configures the default level with one seat and 2 queues of 3 requests for each user. */
  function createNarrowLevelCluster(): KubeCluster {
    const cluster = startWithFlags(TIGHT);
    const limited = { limitResponse: { queuing: { handSize: 2, queueLengthLimit: 3 } } };
    cluster.request(
      'PATCH',
      `${FLOW}/prioritylevelconfigurations/global-default`,
      { spec: { limited } },
      { 'content-type': 'application/merge-patch+json' },
    );
    cluster.runFor(0.1);
    return cluster;
  }

  it('divides 600 seats as in apiserver_flowcontrol_nominal_limit_seats of a real server', () => {
    expect(getServerView(startWithFlags()).levels.map(({ nominalSeats }) => nominalSeats)).toEqual([
      13, 0, 49, 25, 98, 74, 98, 245,
    ]);
  });

  it('never deals the same queue twice in a hand', () => {
    const hand = dealHand(
      { schema: 's', distinguisher: 'd' },
      { queues: 8, handSize: 8, queueLengthLimit: 1 },
    );
    expect(hand.sort()).toEqual([0, 1, 2, 3, 4, 5, 6, 7]);
  });

  it('serves a light user ahead of a heavy one, who retries after Retry-After', () => {
    const cluster = createNarrowLevelCluster();
    cluster.send('etcd/e1', { type: 'PAUSE' });
    flood(cluster, 'elephant', 10);
    flood(cluster, 'mouse', 1);
    flood(cluster, 'system:kube-scheduler', 1);
    cluster.runFor(0.1);
    expect(getPriorityLevel(cluster, 'global-default')).toMatchObject({
      seated: 1,
      waiting: 7,
      rejected: 3,
    });
    expect(getPriorityLevel(cluster, 'workload-high')).toMatchObject({ seated: 1, waiting: 0 });
    cluster.send('etcd/e1', { type: 'RESUME' });
    cluster.runFor(0.8);
    expect(served(cluster)).toHaveLength(9);
    expect(served(cluster).slice(0, 5)).toContain('mouse');
    cluster.runFor(0.4);
    expect(served(cluster)).toHaveLength(12);
    expect(getPriorityLevel(cluster, 'global-default')).toMatchObject({ seated: 0, waiting: 0 });
  });

  it('rejects requests after 15 s in the queue, and raises Retry-After while the overload lasts', () => {
    const cluster = createNarrowLevelCluster();
    cluster.send('etcd/e1', { type: 'PAUSE' });
    const { now } = cluster;
    flood(cluster, 'elephant', 14);
    cluster.runFor(16);
    const away = findNotes(cluster, 'turnedAway');
    expect(Number(away.find(({ why }) => why === 'time-out')?.at) / 1e6 - now).toBeCloseTo(15, 1);
    expect([...new Set(away.map(({ retryAfter }) => retryAfter))]).toEqual([1, 2, 4]);
  });

  it('restores a modified built-in level within a minute', () => {
    const cluster = createNarrowLevelCluster();
    cluster.runFor(60);
    const [level] = cluster.listStored('/registry/prioritylevelconfigurations/global-default');
    expect(level).toMatchObject({
      metadata: { generation: 3 },
      spec: { limited: { limitResponse: { queuing: { handSize: 6 } } } },
    });
  });

  it('applies a new FlowSchema as soon as its level exists', () => {
    const cluster = startWithFlags({ 'authorization-mode': null });
    const metadata = { name: 'jail' };
    const resourceRules = [
      { verbs: ['list'], apiGroups: [''], resources: ['pods'], namespaces: ['default'] },
    ];
    const rules = [{ subjects: [{ kind: 'User', user: { name: 'eve' } }], resourceRules }];
    const outcome = () => {
      cluster.send('etcd/e1', { type: 'PAUSE' });
      flood(cluster, 'eve', 2);
      cluster.runFor(0.1);
      cluster.send('etcd/e1', { type: 'RESUME' });
      cluster.runFor(0.1);
      return {
        ...cluster.listStored('/registry/flowschemas/jail')[0],
        away: findNotes(cluster, 'turnedAway'),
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

  it('rejects a handSize larger than the number of queues', () => {
    const spec = {
      type: 'Limited',
      limited: { limitResponse: { type: 'Queue', queuing: { queues: 2 } } },
    };
    expect(
      getStatusMessage(
        startWithFlags().request('POST', `${FLOW}/prioritylevelconfigurations`, {
          metadata: { name: 'x' },
          spec,
        }),
      ),
    ).toContain('handSize: Invalid value: 8: should not be greater than queues (2)');
  });

  it('when disabled, lets one user starve everyone but the administrator', () => {
    const cluster = startWithFlags({ ...TIGHT, 'enable-priority-and-fairness': 'false' });
    cluster.send('etcd/e1', { type: 'PAUSE' });
    flood(cluster, 'elephant', 2);
    const by = { user: 'mouse' };
    for (const name of ['a', 'b'])
      cluster.runAction({
        do: 'request',
        method: 'POST',
        path: MAPS,
        body: { metadata: { name } },
        by,
      });
    expect(getResponseCode(cluster, {})).toBe(200);
    expect(cluster.runCommand({ do: 'cordon', node: 'n', by }).output.join()).toContain(
      'Error from server (TooManyRequests)',
    );
    // One try and ten retries.
    expect(getServerView(cluster).levels).toMatchObject([
      { seated: 2, rejected: 11 },
      { seated: 1, rejected: 1 },
    ]);
  });
});
