/** Conformance driver for the metrics and the fairness dumps. */

import { createResponder } from '../../../src/cli/serve/requestHandler';
import { withIdentity } from '../../../src/sim/clients/kubectl/identity';
import type { ClientIdentity } from '../../../src/sim/clients/kubectl/types';
import type { ApiResponse, Method } from '../../../src/sim/kube/api/api';
import { KubeCluster } from '../../support/kubeCluster';
import { getIncrease } from '../../support/scrape';
import { openNodeShell } from '../../unit/sim/machines/os/nodeShell';
import { compareExactly } from './compare';
import { listCostDriver } from './listCost';
import type { CaseFailure, Driver } from './types';

/** One recorded request and its answer. */
interface Step {
  /** Null sends a token that the server does not know. */
  readonly user: string | null;
  readonly request: {
    readonly verb: Method;
    readonly path: string;
    readonly body?: unknown;
    readonly contentType?: string;
    /** Set if the request held its seat for a while, which a slow disk of etcd reproduces. */
    readonly lasts?: string;
  };
  readonly expect: {
    readonly code: number;
    /** How much the request added to each counter. */
    readonly increase?: Readonly<Record<string, number>>;
    readonly text?: string;
    readonly headers?: Readonly<Record<string, string | { $present: true }>>;
    readonly headersAbsent?: readonly string[];
    /** How long the answer took, such as `2.6s`. */
    readonly after?: string;
    /** The rows of a fairness dump. */
    readonly lines?: readonly string[];
  };
}

export function metricsDriver(file: unknown): Driver | undefined {
  const { topic } = file as { readonly topic: string };
  if (topic === 'list-cost') return listCostDriver;
  if (topic === 'series') return createSeriesDriver();
  if (topic === 'requests') return createRequestsDriver();
  return topic === 'overload' ? playOverload : undefined;
}

const ADMIN_TLS = '-k --cert /tmp/admin.crt --key /tmp/admin.key';
const SCRAPE_COMMANDS: Readonly<Record<string, string>> = {
  'kube-apiserver': 'kubectl get --raw /metrics',
  etcd: 'curl -s http://127.0.0.1:2381/metrics',
  'kube-scheduler': `curl -s ${ADMIN_TLS} https://127.0.0.1:10259/metrics`,
  'kube-controller-manager': `curl -s ${ADMIN_TLS} https://127.0.0.1:10257/metrics`,
};

/** Scrapes each component at its own address, after a pod was scheduled and a request rejected. */
function scrapeComponents(): Record<string, string> {
  const { cluster, sh } = openNodeShell('1.34.3');
  sh('kubectl run web --image=nginx; sleep 3');
  for (const [field, file] of Object.entries({ certificate: 'crt', key: 'key' }))
    sh(`awk '/client-${field}-data/ { print $2 }' ~/.kube/config | base64 -d > /tmp/admin.${file}`);
  const limited = { nominalConcurrencyShares: 0, limitResponse: { type: 'Reject' } };
  createPriorityLevel(cluster, 'reject', 'bob', limited);
  bindAdmin(cluster, 'bob');
  for (const name of ['a', 'b']) startRequest(cluster, 'bob', createConfigMap(name));
  cluster.runFor(1);
  return Object.fromEntries(
    Object.entries(SCRAPE_COMMANDS).map(([component, line]) => [component, sh(line)]),
  );
}

/** Compares the type, stability, label names and buckets of one metric in each case. */
function createSeriesDriver(): Driver {
  let scrapes: Record<string, string> | undefined;
  return (testCase) => {
    const { component, name, type, stability, labels, buckets } = testCase;
    scrapes ??= scrapeComponents();
    const text = scrapes[String(component)] ?? '';
    const find = (pattern: string) => new RegExp(pattern, 'm').exec(text)?.[1];
    const labelPairs = find(`^${name}${type === 'histogram' ? '_count' : ''}(\\{.*\\}|) \\S+$`);
    const bounds = [...text.matchAll(new RegExp(`^${name}_bucket.*le="([\\d.]+)"`, 'gm'))];
    const hasBuckets = Array.isArray(buckets) && buckets[0] !== null;
    return compareExactly(
      `${name} of ${component}`,
      { type, stability, labels, buckets: hasBuckets ? buckets : undefined },
      {
        type: find(`^# TYPE ${name} (\\w+)$`),
        stability: find(`^# HELP ${name} \\[(\\w+)\\]`),
        labels: labelPairs === undefined ? 'no series' : (labelPairs.match(/\w+(?==")/g) ?? []),
        buckets: hasBuckets ? [...new Set(bounds.map(([, le]) => Number(le)))] : undefined,
      },
    );
  };
}

/** Like the recorded cluster, it has only etcd and an API server. */
function createBareCluster(flags: unknown, admins: readonly string[]): KubeCluster {
  const cluster = new KubeCluster({
    cluster: { nodes: 1, etcd: { members: 1 }, apiserver: { flags } },
    kubeVersion: '1.34.3',
    ready: 5,
  });
  for (const id of cluster.findEntityIds(/^(scheduler|controllers|kubelet)\//))
    cluster.send(id, { type: 'STOP' });
  for (const user of admins) bindAdmin(cluster, user);
  return cluster;
}

function bindAdmin(cluster: KubeCluster, user: string): void {
  const apiGroup = 'rbac.authorization.k8s.io';
  cluster.request('POST', `/apis/${apiGroup}/v1/clusterrolebindings`, {
    metadata: { name: user },
    roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ apiGroup, kind: 'User', name: user }],
  });
  cluster.runFor(0.1);
}

/** Creates a priority level, and a FlowSchema that sends all requests of the user to it. */
function createPriorityLevel(
  cluster: KubeCluster,
  name: string,
  user: string,
  limited: unknown,
): void {
  const root = '/apis/flowcontrol.apiserver.k8s.io/v1';
  const metadata = { name };
  const rule = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] };
  cluster.create(`${root}/prioritylevelconfigurations`, {
    metadata,
    spec: { type: 'Limited', limited },
  });
  cluster.create(`${root}/flowschemas`, {
    metadata,
    spec: {
      priorityLevelConfiguration: metadata,
      distinguisherMethod: { type: 'ByUser' },
      rules: [{ subjects: [{ kind: 'User', user: { name: user } }], resourceRules: [rule] }],
    },
  });
  cluster.runFor(0.1);
}

const createConfigMap = (name: string): Step['request'] => ({
  verb: 'POST',
  path: '/api/v1/namespaces/default/configmaps',
  body: { metadata: { name } },
});

function toIdentity(user: Step['user']): ClientIdentity {
  if (user === null) return { token: 'unknown' };
  return { user, groups: user === 'admin' ? ['system:masters'] : [] };
}

/** Sends a request once, and returns a function that finds its response and the seconds it took. */
function startRequest(cluster: KubeCluster, user: Step['user'], request: Step['request']) {
  const { verb: method, path, body, contentType = 'application/json' } = request;
  const options = { method, path, body, headers: { 'content-type': contentType }, retries: 0 };
  const [since, sentAt] = [cluster.events.length, cluster.now];
  cluster.send('kubectl/kubectl', {
    type: 'ASK',
    ask: withIdentity(options, toIdentity(user)),
  } as never);
  const asked = cluster.runUntilEvent(({ notes }) => notes[0]?.reason === 'asked', 1, since);
  const id = asked.notes[0]?.data.request;
  return () => {
    const event = cluster.runUntilEvent(
      ({ body }) => body.type === 'ApiResponse' && (body as ApiResponse).id === id,
      60,
      since,
    );
    return { response: event.body as ApiResponse, seconds: event.at / 1e6 - sentAt };
  };
}

const scrape = (cluster: KubeCluster) => String(cluster.request('GET', '/metrics').body);

function selectIncrease(before: string, after: string, pattern: RegExp) {
  const increase = Object.entries(getIncrease(before, after));
  return Object.fromEntries(increase.filter(([series]) => pattern.test(series)));
}

const RECORDED_SERIES =
  /^(apiserver_request|etcd_requests)_total.*resource="(configmaps|pods|deployments)"|dispatched.*"global-default"/;

/** Compares the counters that one request raises. The cases share a cluster, in their order. */
function createRequestsDriver(): Driver {
  let shared: KubeCluster | undefined;
  let latestScrape: string | undefined;
  return (testCase) => {
    const { user, request, expect } = testCase as unknown as Step;
    shared ??= createBareCluster({}, ['alice']);
    const before = latestScrape ?? scrape(shared);
    const { code } = startRequest(shared, user, request)().response;
    // A watch is counted when it ends.
    shared.runFor(request.path.includes('watch=true') ? 1.1 : 0.05);
    latestScrape = scrape(shared);
    const increase = selectIncrease(before, latestScrape, RECORDED_SERIES);
    return compareExactly(`${request.verb} ${request.path}`, expect, { code, increase });
  };
}

interface OverloadCase {
  readonly flags: unknown;
  readonly levels?: Readonly<Record<string, { readonly user: string; readonly limited: unknown }>>;
  readonly steps: readonly Step[];
  readonly finally: { readonly increase: object; readonly dump_priority_levels?: string[] };
}

const OVERLOAD_SERIES =
  /^apiserver_request(_terminations)?_total.*resource="configmaps"|_requests_total.*"(queue|reject)"/;

/** Sends all requests of a case without waiting for answers, and then compares those. */
function playOverload(testCase: Record<string, unknown>): CaseFailure | null {
  const { flags, levels = {}, steps, finally: last } = testCase as unknown as OverloadCase;
  const cluster = createBareCluster(flags, ['alice', 'bob']);
  for (const [name, { user, limited }] of Object.entries(levels))
    createPriorityLevel(cluster, name, user, limited);
  const before = scrape(cluster);
  const answers = steps.map(({ user, request }, i) => {
    const { verb, lasts } = request;
    if (lasts) cluster.runAction({ do: 'slow', target: 'e1', disk: 2_600_000 } as never);
    const answer = startRequest(
      cluster,
      user,
      verb === 'POST' ? createConfigMap(`c${i}`) : request,
    );
    cluster.runFor(0.05);
    return answer;
  });
  const failures = steps.map(({ request, expect }, i) =>
    checkAnswer(`step ${i + 1}, ${request.path}`, expect, (answers[i] as (typeof answers)[0])()),
  );
  const increase = selectIncrease(before, scrape(cluster), OVERLOAD_SERIES);
  const dump = cluster.request('GET', '/debug/api_priority_and_fairness/dump_priority_levels');
  const { dump_priority_levels: lines } = last;
  return (
    failures.find(Boolean) ??
    compareExactly('the counters', last.increase, increase) ??
    (lines ? compareExactly('the last dump', toCells(lines), readDump(dump)) : null)
  );
}

function checkAnswer(
  message: string,
  expected: Step['expect'],
  { response, seconds }: { response: ApiResponse; seconds: number },
): CaseFailure | null {
  const { text, headers, headersAbsent, after, lines } = expected;
  const sent = getHttpHeaders(response);
  const sentHeaders = Object.entries(headers ?? {}).map(([name, value]) => [
    name,
    typeof value === 'string' ? sent[name] : { $present: name in sent },
  ]);
  return compareExactly(
    message,
    { ...expected, lines: lines && toCells(lines) },
    {
      code: response.code,
      text: text && response.body,
      headers: headers && Object.fromEntries(sentHeaders),
      headersAbsent: headersAbsent?.filter((name) => !(name in sent)),
      after: after && `${Number(seconds.toFixed(1))}s`,
      lines: lines && readDump(response),
    },
  );
}

/** The headers that `orrery serve` writes for a response. */
function getHttpHeaders(response: ApiResponse): Record<string, string> {
  let written = {};
  const writeHead = (_code: number, headers: object) => {
    written = headers;
  };
  const request = { headers: {} };
  const wire = { writeHead, end() {} };
  const seal = (body: object) => body;
  createResponder(request as never, wire as never, () => {}, seal).onResponse(response);
  return written;
}

function readDump({ body }: ApiResponse): string[] {
  const lines = String(body).split('\n');
  return toCells(lines.filter((line) => /^(PriorityLevelName|queue|reject),/.test(line)));
}

/** Drops a dump's padding, masks its times and its seat-seconds (`1.5ss`), and sorts its rows. */
function toCells(lines: readonly string[]): string[] {
  return lines
    .map((line) =>
      line
        .replace(/, */g, ',')
        .replace(/2\d{3}-[\d-]+T[\d:.]+Z/g, '$time')
        .replace(/[\d.]+ss,/, 'R,'),
    )
    .sort();
}
