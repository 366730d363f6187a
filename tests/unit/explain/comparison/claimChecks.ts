/** Checks a comparison's clauses against fresh runs. It shares no code with the readers. */

import { memoizeByIdentity } from '../../../../src/sim/base/kernel/memoize';
import { viewNode } from '../../../../src/sim/databases/measure/lane';
import { getLaneProtocol } from '../../../../src/sim/databases/runtime/lanes';
import { getStoreName } from '../../../../src/sim/databases/settings';
import { createHistory } from '../../../support/components';
import type { Compared } from './comparedRuns';

/** Room for a cause on one side. */
const MAX_LENGTH = 200;

const statesOf = (world, prefix: string) =>
  [...world.entities].filter(([id]) => id.startsWith(prefix)).map(([, { state }]) => state);
const members = (world) => statesOf(world, 'etcd/');
const running = (world) => members(world).filter(({ status }) => status === 'running');
const newest = (world) => members(world).toSorted((a, b) => b.raft.applied - a.raft.applied)[0];
const readKey = (member, key: string) => {
  const found = member?.store.keys.get(key)?.newest;
  return found?.version > 0 ? found.value : undefined;
};

const parsedStores = new WeakMap();
const parsedVersions = new WeakMap();

export function objects(world, kind: string, name?: string) {
  const keys = newest(world)?.store.keys ?? [];
  if (!parsedStores.has(keys)) {
    const versions = [...keys]
      .filter(
        ([key, { newest: kv }]) =>
          /^\/registry\/(?!events|.*leases|ranges)/.test(key) && kv.version > 0,
      )
      .map(([, { newest: kv }]) => kv);
    for (const kv of versions)
      if (!parsedVersions.has(kv)) parsedVersions.set(kv, JSON.parse(kv.value));
    parsedStores.set(
      keys,
      versions.map((kv) => parsedVersions.get(kv)),
    );
  }
  return parsedStores
    .get(keys)
    .filter((it) => it.kind === kind && (name === undefined || it.metadata.name === name));
}

const isTrue = ({ status }, type: string) =>
  status?.conditions?.some((it) => it.type === type && it.status === 'True') ?? false;
const podsOf = (world, name: string) =>
  objects(world, 'Pod').filter(
    ({ metadata }) =>
      metadata.name === name ||
      metadata.generateName?.replace(/(-[bcdf4-9]{7,10}|-\d{8})?-$/, '') === name ||
      (metadata.generateName?.endsWith('-') && metadata.generateName === `${name}-`),
  );
export const livePods = (world, name: string) =>
  podsOf(world, name).filter(
    ({ metadata, status }) => !metadata.deletionTimestamp && !/Succeeded|Failed/.test(status.phase),
  );
export const readyPods = (world, name: string) =>
  livePods(world, name).filter(
    (pod) =>
      isTrue(pod, 'Ready') &&
      world.entities.get(`kubelet/${pod.spec.nodeName}`)?.state.status !== 'stopped',
  );
const isSameSet = (a: string[], b: string[]) =>
  [...new Set(a)].sort().join() === [...new Set(b)].sort().join();
const areOn = (pods, nodes) =>
  isSameSet(
    pods.flatMap(({ spec }) => spec.nodeName ?? []),
    [nodes].flat(),
  );
const countPods =
  (matches) =>
  ({ pods, count = 1 }, { world }) =>
    podsOf(world, pods.values.name).filter(matches).length === (pods.values.count ?? count);
const hasReason = (pattern: RegExp) => (pod) =>
  !pod.metadata.deletionTimestamp && pattern.test(JSON.stringify(pod.status));

const cutPairs = ({ network }) =>
  new Set(
    Object.keys(network.cuts).map((key) =>
      key
        .replace(/[^>]*\//g, '')
        .split('>')
        .sort()
        .join(),
    ),
  );
function reachesMajority(world, name: string, among: string[], size: number): boolean {
  const cuts = cutPairs(world);
  return 2 * among.filter((peer) => !cuts.has([name, peer].sort().join())).length > size;
}
function hasQuorum(world, candidates = running(world)): boolean {
  const { voters } = newest(world).raft.config;
  const up = running(world)
    .map(({ raft }) => raft.id)
    .filter((id) => voters.includes(id));
  return candidates.some(({ raft }) => reachesMajority(world, raft.id, up, voters.length));
}
const etcdLeaders = (world) => running(world).filter(({ raft }) => raft.role === 'leader');
const textOf = (name) => name.en ?? name;
const COMPONENT_PREFIXES = {
  etcd: 'etcd/',
  'the API server': 'apiserver/',
  'the scheduler': 'scheduler/',
  'the controller manager': 'controllers/',
  'the cloud controller manager': 'cloud/',
};

/** The views that the picture of the stores draws, for the store with this title. */
function findLane({ history, world, at }, name) {
  const { lab } = history.runContext.cluster;
  const lane = lab.lanes.find(
    (it) => name === undefined || getStoreName(it, lab.lanes, 'en') === name.en,
  );
  const view = (node: string, key?: string) => viewNode(world, lab, lane, node, '', at, key);
  const records = (letter: string) =>
    statesOf(world, `lab/${lane.name}/${letter}`).flatMap(({ done, requests }) => [
      ...(done ?? requests ?? []),
    ]);
  return { lab, lane, view, records };
}

/** The leaders of etcd, a store or a component. */
function listLeaders(context, name = 'etcd', world = context.world): string[] {
  if (context.history.runContext.cluster.lab) {
    const { lab, view } = findLane({ ...context, world }, name);
    const up = lab.nodes.filter((node) => view(node).status === 'running');
    return up.filter(
      (node) => view(node).leads && reachesMajority(world, node, up, lab.nodes.length),
    );
  }
  if (textOf(name) === 'etcd')
    return etcdLeaders(world)
      .filter((it) => hasQuorum(world, [it]))
      .map(({ raft }) => raft.id);
  return [...world.entities]
    .filter(([id]) => id.startsWith(COMPONENT_PREFIXES[textOf(name)]))
    .filter(
      ([, { state }]) => state.status === 'running' && state.election.chart.value === 'leading',
    )
    .map(([id]) => id);
}
const hasAnotherLeader = (context, name?) => {
  const [leader] = listLeaders(context, name);
  return leader !== undefined && !listLeaders(context, name, context.start).includes(leader);
};

function acceptsChanges({ world }): boolean {
  const cuts = cutPairs(world);
  const servers = statesOf(world, 'apiserver/').filter(({ status }) => status !== 'stopped');
  const reachesEtcd = ({ name }) =>
    running(world).some(({ raft }) => !cuts.has([name, raft.id].sort().join()));
  return hasQuorum(world) && servers.some(reachesEtcd);
}

/** The ends of the users' requests, as `{ at, isServed }`. */
function listUserResults({ history }, name: string, since: number, until: number) {
  const results = [];
  for (const { at, notes } of history.iterateEvents(history.getEventCountAt(since - 1))) {
    if (at > until) break;
    for (const { reason, data } of notes)
      if (reason === 'requestEnded' && data.source === 'load' && data.service.endsWith(`/${name}`))
        results.push({ at, isServed: data.result.outcome === 'served' });
  }
  return results;
}

/** The outcomes of the requests that have ended in the last few seconds. */
function listUserOutcomes(context, name: string, seconds: number): string[] {
  return listUserResults(context, name, context.at - seconds * 1e6, context.at).map(
    ({ isServed }) => (isServed ? 'served' : 'failed'),
  );
}

/** The requests that fit a `request` claim, as `{ outcome, value, took }`. */
function listRequests({ key, values }, context) {
  const { world, history } = context;
  if (key.endsWith('apiRequest'))
    return [...history.iterateEvents(context.start.eventCount)]
      .filter(({ to, body }) => to === 'kubectl/kubectl' && body.type === 'ApiResponse')
      .map(({ body }) => ({ outcome: body.code < 400 ? 'ok' : 'failed', value: `${body.code}` }));
  if (history.runContext.cluster.lab)
    return findLane(context, values.name.values?.store)
      .records(`u${(values.name.values?.node ?? values.name).slice(1)}`)
      .filter(({ operation }) => operation.key === values.key && operation.value === values.value)
      .map(({ outcome = 'waiting', value, call, ret }) => ({ outcome, value, took: ret - call }));
  const begins = (line: string) =>
    line.replace(/\s+/g, ' ').startsWith(values.line?.replace('…', ''));
  const commands = (statesOf(world, 'kubectl/')[0]?.commands ?? [])
    .filter(({ line }) => begins(line))
    .map(({ endedAt, failed, output }) => ({
      outcome: endedAt === null ? 'waiting' : failed ? 'failed' : 'ok',
      value: output.join('\n'),
    }));
  const operations = statesOf(world, 'client/')
    .flatMap(({ done, waiting }) => [...done, ...waiting])
    .filter(({ label, operation, to }) =>
      values.line
        ? begins(label)
        : operation?.key === values.key &&
          operation.value === values.value &&
          to === `etcd/${values.name}`,
    )
    .map(({ outcome, text, sentAt, answeredAt }) => ({
      outcome,
      value: text,
      took: answeredAt - sentAt,
    }));
  return [...commands, ...operations];
}
const someRequest = (matches) => (values, context) =>
  listRequests(values.request, context).some((request) => matches(request, values));
const lacksOk = (values, context) => {
  const requests = listRequests(values.request, context);
  return requests.length === 0 || requests.some(({ outcome }) => outcome !== 'ok');
};
const hasVersion = (world, { key, value }) =>
  [...(newest(world).store.keys.get(key) ?? [])].some((version) => version.value === value);
const returns = someRequest(
  ({ outcome, value }, claimed) =>
    outcome === 'ok' && value?.includes(claimed.value.replace('…', '')),
);

/** The operations of the steady load that have ended since the runs parted. */
function listLoad(context, name) {
  const { history, start, world } = context;
  if (history.runContext.cluster.lab)
    return findLane(context, name)
      .records('c')
      .filter(({ ret }) => ret > start.at);
  return [...history.iterateEvents(start.eventCount)]
    .filter(({ id }) => id < world.eventCount)
    .flatMap(({ at, notes }) =>
      notes
        .filter(({ reason }) => reason === 'answer')
        .map(({ data }) => ({ outcome: data.outcome, call: data.sentAt, ret: at })),
    );
}
const countFailed = (context, name) =>
  listLoad(context, name).filter(({ outcome }) => outcome !== 'ok').length;
const toMicros = ({ key, values: { amount, seconds = 0 } }) =>
  amount * (key.includes('milli') ? 1e3 : key.includes('minutes') ? 60e6 : 1e6) + seconds * 1e6;
const isNear = (micros: number, time) => Math.abs(micros - toMicros(time)) <= 0.06 * micros + 100;
const isTypical =
  (kind?: string) =>
  ({ name, time }, context) => {
    const times = listLoad(context, name)
      .filter(({ outcome, f }) => outcome === 'ok' && f === kind)
      .map(({ call, ret }) => ret - call);
    const share = (factor: number) =>
      times.filter((took) => took <= toMicros(time) * factor + 100 * (factor - 1) * 10).length /
      times.length;
    return share(1.1) >= 0.5 && (toMicros(time) === 0 || share(0.9) <= 0.5);
  };
const countThrottled = ({ history, start, world }) =>
  [...history.iterateEvents(start.eventCount)].filter(
    ({ id, body }) => id < world.eventCount && body.type === 'ApiResponse' && body.code === 429,
  ).length;

function readHeld({ name, key }, context): string | undefined {
  const { world, history } = context;
  if (!history.runContext.cluster.lab)
    return readKey(name === 'etcd' ? newest(world) : world.entities.get(`etcd/${name}`).state, key);
  const { values } = findLane(context, name.values?.store).view(name.values?.node ?? name, key);
  return values.toSorted().join('|') || undefined;
}

function listStatuses({ name }, context): string[] {
  if (context.history.runContext.cluster.lab)
    return [findLane(context, name.values?.store).view(name.values?.node ?? name).status];
  const prefix = COMPONENT_PREFIXES[textOf(name)];
  return [...context.world.entities]
    .filter(([id]) => (prefix ? id.startsWith(prefix) : id.endsWith(`/${name}`)))
    .flatMap(([, { state, timers }]) => [
      ...(state.status ? [state.status] : []),
      // A process that is about to restart is switched on.
      ...(timers.get('restart') === undefined ? [] : ['restarting']),
    ]);
}

function hasMajority({ name }, context): boolean {
  const { world, history } = context;
  if (!history.runContext.cluster.lab)
    return hasQuorum(world, [world.entities.get(`etcd/${name}`).state]);
  const { lab, view } = findLane(context, name.values?.store);
  const up = lab.nodes.filter((node) => view(node).status === 'running');
  return reachesMajority(world, name.values?.node ?? name, up, lab.nodes.length);
}

const KINDS = { claim: 'PersistentVolumeClaim' };
function findObject(world, object) {
  if (typeof object === 'string') return objects(world, 'Node', object)[0];
  const { kind = 'Pod', name } = object.values;
  const [start, end = ''] = name.split('…');
  return objects(world, textOf(kind)).find(({ metadata }) =>
    end ? metadata.name.startsWith(start) && metadata.name.endsWith(end) : metadata.name === name,
  );
}
const hasLabel = ({ object, text }, { world }) =>
  Object.entries(findObject(world, object).metadata.labels ?? {}).some(
    (it) => it.join('=') === text,
  );
const hasTaint = ({ object, text }, { world }) =>
  (findObject(world, object).spec.taints ?? []).some(
    ({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}` === text,
  );
const listFieldValues = (value, field: string): string[] =>
  Object.entries(value ?? {}).flatMap(([key, inner]) => {
    if (key === 'status' || key === 'managedFields') return [];
    if (key === field.replace(/\[\d+\]$/, '') || key.endsWith(`.${field}`))
      return [inner].flat().map(String);
    return typeof inner === 'object' ? listFieldValues(inner, field) : [];
  });
const provider = (world) => statesOf(world, 'provider/')[0];
const findBalancer = (world, name: string) =>
  provider(world)?.loadBalancers.find(({ service }) => service.endsWith(`/${name}`));
const hasRoute = ({ name }, { world }) =>
  provider(world)?.routes.some(({ targetNode }) => targetNode === name) ?? false;
const findDiskNode = (world, name: string) => {
  const [{ spec }] = objects(world, 'PersistentVolumeClaim', name);
  return provider(world)?.volumes.find((disk) => disk.name === spec.volumeName)?.attachedTo ?? '';
};
const countEndpoints = (world, name: string) =>
  objects(world, 'EndpointSlice')
    .filter(({ metadata }) => metadata.labels['kubernetes.io/service-name'] === name)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .filter(({ conditions }) => conditions.ready || conditions.serving).length;
const countRestarts = (world, name: string) =>
  podsOf(world, name)
    .flatMap(({ status }) => status.containerStatuses ?? [])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
const hasRestarted = ({ name }, { world, start }) =>
  countRestarts(world, name) > countRestarts(start, name);
const listOwners = (world, name?: string) =>
  ['Deployment', 'ReplicaSet', 'Job']
    .flatMap((kind) => objects(world, kind, name))
    .filter(({ metadata }) => metadata.namespace !== 'kube-system' && !metadata.ownerReferences);
const lacksPods = (_, { world }) =>
  listOwners(world).some(({ kind, metadata: { name }, spec }) =>
    kind === 'Job'
      ? podsOf(world, name).length === 0
      : livePods(world, name).length < spec.replicas,
  );
const not = (check) => (values, context) => !check(values, context);
const hasFailures = ({ name }, context) => listUserOutcomes(context, name, 15).includes('failed');

const CHECKS = {
  served: ({ name }, context) => listUserOutcomes(context, name, 15).at(-1) === 'served',
  servedInBoth: (_, { history, start, settledAt }) =>
    [...history.iterateEvents(start.eventCount)]
      .flatMap(({ at, notes }) => (at <= settledAt ? notes : []))
      .filter(({ reason, data }) => reason === 'requestEnded' && data.source === 'load')
      .every(({ data }) => data.result.outcome === 'served'),
  someFail: hasFailures,
  requestsFail: hasFailures,
  allFail: ({ name }, context) => listUserOutcomes(context, name, 15).at(-1) === 'failed',
  endpoints: ({ name, count }, { world }) => countEndpoints(world, name) === count,
  noEndpoints: ({ name }, { world }) => countEndpoints(world, name) === 0,
  storesChanges: (_, context) => acceptsChanges(context),
  storesNothing: (_, context) => !acceptsChanges(context),
  noQuorum: (_, { world }) => !hasQuorum(world),
  noLeader: ({ name }, context) =>
    CHECKS.isOn({ name }, context) &&
    (textOf(name) === 'etcd' ? etcdLeaders(context.world) : listLeaders(context, name)).length ===
      0,
  noMajorityLeader: ({ name }, context) => listLeaders(context, name).length === 0,
  hasLeader: ({ name }, context) => listLeaders(context, name).length > 0,
  memberLeads: ({ member }, context) => listLeaders(context).includes(member),
  nodeLeads: ({ member, name }, context) => listLeaders(context, name).includes(member),
  anotherMemberLeads: (_, context) => hasAnotherLeader(context),
  anotherNodeLeads: ({ name }, context) => hasAnotherLeader(context, name),
  anotherInstanceLeads: ({ name }, context) => hasAnotherLeader(context, name),
  sameInstanceLeads: ({ name }, context) =>
    listLeaders(context, name).length > 0 && !hasAnotherLeader(context, name),
  voters: ({ count }, { world }) => newest(world).raft.config.voters.length === count,
  holds: (values, context) => readHeld(values, context)?.startsWith(values.value.replace('…', '')),
  lacksKey: (values, context) => readHeld(values, context) === undefined,
  returns,
  returnsStale: returns,
  findsNothing: someRequest(({ outcome, value }) => outcome === 'ok' && /^(|∅|null)$/.test(value)),
  succeeds: someRequest(({ outcome }) => outcome === 'ok'),
  fails: someRequest(({ outcome }) => outcome.startsWith('fail')),
  isRejected: someRequest(
    ({ outcome, value }, { reason }) => outcome === 'failed' && value.includes(reason),
  ),
  timesOut: someRequest(({ outcome, value }) => outcome === 'failed' && value.includes('Timeout')),
  within: ({ clause, time }, context) =>
    Math.abs(context.at - context.from - toMicros(time)) < 2e6 && holds(clause, context),
  after: ({ clause, time }, context) =>
    isRounded(context.at - context.from, time) &&
    holds(clause, context) &&
    !holds(clause, context.moveTo(context.at - 1)),
  for: (values, context) =>
    lastsFor(values, context) && isRounded(context.span[1] - context.span[0], values.time, 200_000),
  forTotal: lastsFor,
  briefly: ({ clause }, context) =>
    context.span[1] - context.span[0] < 200_000 && holds(clause, context),
  because: ({ clause, cause }, context) => holds(clause, context) && isCause(cause, context),
  lacksLease: (values, context) =>
    CHECKS.isOn(values, context) && listLeaders(context, values.name).length === 0,
  holdsLease: ({ name }, context) => listLeaders(context, name).length > 0,
  hangs: someRequest(({ outcome }) => outcome === 'waiting'),
  unanswered: lacksOk,
  unconfirmed: lacksOk,
  uncommitted: (values, context) =>
    lacksOk(values, context) && !hasVersion(context.world, values.request.values),
  committedWithoutOk: (values, context) =>
    lacksOk(values, context) && hasVersion(context.world, values.request.values),
  committedInBoth: (values, { history, settledAt }) =>
    hasVersion(history.worldAt(history.getEventCountAt(settledAt)), values),
  takes: someRequest(({ took }, { time }) => isNear(took, time)),
  loadFails: ({ name, count }, context) => countFailed(context, name) === count,
  loadSucceeds: ({ name }, context) => countFailed(context, name) === 0,
  loadTakes: isTypical(),
  writesTake: isTypical('write'),
  readsTake: isTypical('read'),
  staleReads: ({ name, count }, context) => countStale(context, name) >= 0.9 * count,
  noStaleReads: ({ name }, context) => countStale(context, name) === 0,
  lostWrites: ({ name, count }, context) => countLost(context, name) === count,
  noLostWrites: ({ name }, context) => countLost(context, name) === 0,
  throttles: ({ count }, context) => countThrottled(context) >= count,
  throttlesNone: (_, context) => countThrottled(context) === 0,
  noNodeTakes: countPods(hasReason(/"Unschedulable"/)),
  fitNoNode: countPods(hasReason(/"Unschedulable"/)),
  unscheduled: countPods((pod) => !pod.spec.nodeName && !hasReason(/"Unschedulable"/)(pod)),
  podsNotReady: ({ pods, count }, { world }) =>
    livePods(world, pods.values.name).length - readyPods(world, pods.values.name).length >= count,
  failed: countPods(({ status }) => status.phase === 'Failed'),
  completed: countPods(({ status }) => status.phase === 'Succeeded'),
  terminating: countPods(({ metadata }) => metadata.deletionTimestamp),
  noSuchPod: ({ name }, { world }) => objects(world, 'Pod', name).length === 0,
  noPods: ({ name }, { world }) => podsOf(world, name).length === 0,
  runsOn: ({ name, nodes }, { world }) => areOn(readyPods(world, name), nodes),
  placedOn: ({ name, nodes }, { world }) => areOn(livePods(world, name), nodes),
  notReady: ({ name }, { world, start }) =>
    readyPods(world, name).length === 0 &&
    podsOf(world, name).length + readyPods(start, name).length > 0,
  readyPods: ({ name, count }, { world }) => readyPods(world, name).length === count,
  noReadyPods: ({ name }, { world }) => readyPods(world, name).length === 0,
  lacksReadyPods: ({ name }, { world, start, moveTo, span }) => {
    const usual = Math.min(
      ...[start, moveTo(span[1]).world].map((it) => readyPods(it, name).length),
    );
    const wanted =
      listOwners(world, name)[0]?.spec.replicas ?? Math.max(1, livePods(world, name).length);
    return readyPods(world, name).length < Math.max(usual, wanted);
  },
  podsOnNode: ({ name, node, count }, { world }) =>
    livePods(world, name).filter(({ spec }) => spec.nodeName === node).length === count,
  noPodOnNode: ({ name, node }, { world }) =>
    livePods(world, name).every(({ spec }) => spec.nodeName !== node),
  runsImages: ({ name, images }, { world }) =>
    isSameSet(
      readyPods(world, name).flatMap(({ spec }) =>
        spec.containers.map(({ image }) => image.split('/').at(-1)),
      ),
      images,
    ),
  jobCompletes: ({ name }, { world }) => isTrue(objects(world, 'Job', name)[0], 'Complete'),
  jobFails: ({ name }, { world }) =>
    ['Failed', 'FailureTarget'].some((type) => isTrue(objects(world, 'Job', name)[0], type)),
  jobRuns: ({ name }, { world }) =>
    !['Complete', 'Failed'].some((type) => isTrue(objects(world, 'Job', name)[0], type)),
  podsMissing: lacksPods,
  noPodMissing: not(lacksPods),
  restarts: hasRestarted,
  noRestarts: not(hasRestarted),
  nodeReady: ({ name }, { world }) =>
    objects(world, 'Node', name).some((node) => isTrue(node, 'Ready')),
  nodeNotReady: ({ name }, { world }) =>
    objects(world, 'Node', name).some((node) => !isTrue(node, 'Ready')),
  nodeUninitialized: ({ name }, { world }) =>
    JSON.stringify(objects(world, 'Node', name)[0]?.spec ?? '').includes('/uninitialized'),
  nodeUnusable: (values, context) =>
    CHECKS.nodeNotReady(values, context) || CHECKS.nodeUninitialized(values, context),
  balancer: ({ name }, { world }) => findBalancer(world, name) !== undefined,
  noBalancer: ({ name }, { world }) => findBalancer(world, name) === undefined,
  balancerHosts: ({ name, count }, { world }) => findBalancer(world, name)?.hosts.length === count,
  route: hasRoute,
  noRoute: not(hasRoute),
  disks: ({ count }, { world }) => (provider(world)?.volumes.length ?? 0) === count,
  claimPhase: ({ name, phase }, { world }) =>
    objects(world, 'PersistentVolumeClaim', name).some(
      ({ metadata, status }) =>
        (metadata.deletionTimestamp ? 'Terminating' : status.phase) === phase,
    ),
  diskAttached: ({ name, node }, { world }) => findDiskNode(world, name) === node,
  diskDetached: ({ name }, { world }) => findDiskNode(world, name) === '',
  exists: ({ kind, name }, { world }) =>
    objects(world, textOf(kind), name).some(({ metadata }) => !metadata.deletionTimestamp),
  isMissing: ({ kind, name }, { world }) =>
    objects(world, KINDS[textOf(kind)] ?? textOf(kind), name).length === 0,
  isBeingDeleted: ({ kind, name }, { world }) =>
    objects(world, textOf(kind), name)[0]?.metadata.deletionTimestamp,
  replicaSets: ({ name, count }, { world }) =>
    objects(world, 'ReplicaSet').filter(
      ({ metadata }) => metadata.name.replace(/-[bcdf4-9]{7,10}$/, '') === name,
    ).length === count,
  hasField: ({ object, field, value }, { world }) =>
    listFieldValues(findObject(world, object), field).some((it) =>
      it.startsWith(value.replace('…', '')),
    ),
  lacksField: ({ object, field }, { world }) =>
    listFieldValues(findObject(world, object), field).length === 0,
  hasOwnField: ({ object, field }, { world }) =>
    listFieldValues(findObject(world, object), field).length > 0,
  hasLabel,
  lacksLabel: not(hasLabel),
  hasTaint,
  lacksTaint: not(hasTaint),
  cordoned: ({ name }, { world }) => findObject(world, name).spec.unschedulable,
  uncordoned: ({ name }, { world }) => !findObject(world, name).spec.unschedulable,
  isOff: (values, context) => listStatuses(values, context).includes('stopped'),
  isPaused: (values, context) => listStatuses(values, context).includes('paused'),
  isNotRunning: (values, context) => !CHECKS.isOn(values, context),
  isOn: (values, context) =>
    listStatuses(values, context).some((it) => /^(running|restarting)$/.test(it)),
  linkCut: ({ first, second }, { world }) => cutPairs(world).has(`${first},${second}`),
  linksCut: ({ count }, { world }) => cutPairs(world).size === count,
  hostCut: ({ name, count }, { world }) =>
    [...cutPairs(world)].filter((pair) => pair.split(',').includes(name)).length === count,
  reachesMajority: hasMajority,
  lacksMajority: not(hasMajority),
  noLinkCut: (_, { world }) => cutPairs(world).size === 0,
};

function holds({ key, values }, context): boolean {
  return Boolean(CHECKS[key.replace('comparison.', '')]?.(values, context));
}

/** What a pod's status or its Events show of each fault that the tests cause. */
const POD_FAULTS = {
  imageMissing: /ErrImagePull|ImagePullBackOff/,
  keepsExiting: /CrashLoopBackOff|"terminated"/,
  outOfMemory: /OOMKilled/,
  probeFails: /"ready":false.*"running"|"running".*"ready":false/,
};

function isCause({ key, values }, context): boolean {
  const kind = key.replace('cause.', '');
  const statuses = objects(context.world, 'Pod').map(({ status }) => JSON.stringify(status));
  const shows = (text: string) => statuses.some((status) => status.includes(text));
  if (kind in POD_FAULTS) return statuses.some((status) => POD_FAULTS[kind].test(status));
  if (kind === 'exited') return shows(`"exitCode":${values.code}`);
  if (kind === 'quoted') return shows(values.message.replace('…', ''));
  if (kind === 'schedulerAbsent')
    return objects(context.world, 'Pod').some(
      ({ spec }) => spec.schedulerName === values.name && !spec.nodeName,
    );
  if (kind === 'isOff') return CHECKS.isOff(values, context);
  if (kind === 'apiServerOff') return CHECKS.isOff({ name: 'the API server' }, context);
  if (kind === 'etcdOff') return running(context.world).length === 0;
  if (kind === 'etcdCut') return cutPairs(context.world).size > 0;
  return kind === 'noQuorum' && !hasQuorum(context.world);
}

/** Whether a duration, rounded to the digits that are shown, gives this time. */
function isRounded(micros: number, time, slack = 0): boolean {
  const shown = toMicros(time);
  const unit = time.key.includes('milli') ? 1e3 : shown < 10e6 ? 1e5 : 1e6;
  return Math.abs(micros - shown) <= unit / 2 + slack;
}

/** Adds up, event by event, the time for which something is true of a run. */
export function measureTime({ history, moveTo }, [since, until], isTrueOf): number {
  let [total, previousAt, wasTrue] = [0, since, isTrueOf(moveTo(since))];
  for (const { id, at, kind, notes } of history.iterateEvents(history.getEventCountAt(since))) {
    if (at >= until) break;
    if (kind === 'message' && notes.length === 0) continue;
    if (wasTrue) total += at - previousAt;
    [previousAt, wasTrue] = [at, isTrueOf(moveTo(at, id + 1))];
  }
  return total + (wasTrue ? until - previousAt : 0);
}

/** The clause holds for that time within its span, and does not reach beyond it. */
function lastsFor({ clause, time }, context): boolean {
  if (/Fail$/.test(clause.key)) return failsFor(clause, time, context);
  const { span, moveTo, from } = context;
  const [before, after] = [Math.max(from, span[0] - 200_000), span[1] + 200_000];
  const holdsIn = (moment) => holds(clause, { ...moment, span });
  const measure = (period) => measureTime(context, period, holdsIn);
  return (
    holds(clause, context) &&
    isRounded(measure(span), time) &&
    (before === from || measure([before, span[0]]) < span[0] - before) &&
    !(holdsIn(moveTo(span[1])) && holdsIn(moveTo(after)))
  );
}

/** Requests fail from one that fails until the next one after which none fails for a while. */
function failsFor({ key, values }, time, context): boolean {
  const { span } = context;
  const results = listUserResults(context, values.name, span[0], span[1]);
  // A failure that began before the runs parted counts from then on.
  if (span[0] === context.from) results.unshift({ at: context.from, isServed: false });
  const failing = results.filter(({ isServed }, i) => !isServed && i < results.length - 1);
  const sumUp = (maxGap: number) =>
    failing.reduce((total, result, i) => {
      const gap = (failing[i + 1]?.at ?? Infinity) - result.at;
      return total + (gap <= maxGap ? gap : results[results.indexOf(result) + 1].at - result.at);
    }, 0);
  const [least, most] = [
    sumUp(key.endsWith('allFail') ? 0 : 3e6),
    sumUp(key.endsWith('allFail') ? 0 : 1e9),
  ];
  const clamped = Math.min(most, Math.max(least, toMicros(time)));
  return failing.length > 0 && isRounded(clamped, time, 200_000);
}

/** Reads that return a value which a newer, acknowledged write had replaced before they were sent. */
function countStale(context, name): number {
  const all = findLane(context, name)
    .records('c')
    .filter(({ outcome }) => outcome === 'ok');
  const writes = all.filter(({ f }) => f === 'write');
  return listLoad(context, name).filter(({ f, outcome, value, call, operation }) => {
    if (f !== 'read' || outcome !== 'ok') return false;
    const rivals = writes.filter((write) => write.operation.key === operation.key);
    const source =
      value === null ? { ret: -1 } : rivals.find((write) => write.operation.value === value);
    return source && rivals.some((write) => write.call > source.ret && write.ret < call);
  }).length;
}

function countLost(context, name): number {
  const { lab, lane, records } = findLane(context, name);
  const { elements, status } = getLaneProtocol(lane);
  const held = new Set(
    lab.nodes
      .map((node) => context.world.entities.get(`lab/${lane.name}/${node}`).state)
      .flatMap((state) => (status(state) === 'stopped' ? [] : [...elements(state, 'set')])),
  );
  return records('s').filter(
    ({ outcome, operation }) => outcome === 'ok' && !held.has(operation.value),
  ).length;
}

/** Lists the clauses that are false of their run, and what else is wrong with the answer. */
export function findFalseClauses({ difference, from, ...sources }: Compared): string[] {
  const { claims, settledAt, showAt, since, until, sentence, kind } = difference;
  const problems = [
    !(from <= since && since <= showAt && showAt <= (until ?? settledAt)) && 'times out of order',
    /undefined|NaN|[{}]|-[bcdf4-9]{8,10}-|pvc-\w{8}/.test(sentence.en + sentence.ko) &&
      'internal text',
    sentence.en.length > MAX_LENGTH && 'too long',
    (kind === 'none') !== (claims.length === 0) && 'claims are missing',
  ];
  const needed = claims.some((it) => it.claim.key.endsWith('InBoth'))
    ? settledAt
    : Math.max(...claims.map((it) => it.span?.[1] ?? it.at));
  for (const side of new Set(claims.map((it) => it.side))) {
    const context = getReplay(difference, sources[side], from).extendTo(needed);
    for (const { claim, at, span } of claims.filter((it) => it.side === side))
      problems.push(
        !holds(claim, { ...context.moveTo(at), span }) &&
          `${side}: ${JSON.stringify(claim)} at ${at} in ${span}`,
      );
  }
  return problems.filter(Boolean).map((problem) => `${sentence.en} (${problem})`);
}

const getReplays = memoizeByIdentity((_difference: object) => new Map());

/** The checks of one comparison share the replay of each side. */
function getReplay(difference, source, from: number) {
  const replays = getReplays(difference);
  if (!replays.has(source))
    replays.set(source, playAgain(source, from, from, difference.settledAt));
  return replays.get(source);
}

/** Simulates a side anew from where the runs part. `moveTo` gives a check's context at a time. */
export function playAgain(source, from: number, until: number, settledAt = until) {
  const input = { ...source.input, until: settledAt + 2e6 };
  const forkAt = Math.min(from, source.computedUntil + 1);
  const history = forkAt > 1 ? source.fork(input, forkAt) : createHistory(input);
  const worlds = new Map();
  const replay = { history, moveTo, extendTo };
  function extendTo(at: number) {
    while (!history.isComplete && history.computedUntil < at + 1e6) {
      history.extend(1);
      worlds.set(history.length, history.latestWorld);
    }
    return replay;
  }
  extendTo(until);
  const start = history.worldAt(history.getEventCountAt(from - 1));
  function moveTo(at: number, eventCount = history.getEventCountAt(at)) {
    const world = worlds.get(eventCount) ?? history.worldAt(eventCount);
    return { history, at, world, start, from, settledAt, moveTo };
  }
  return replay;
}

/**
 * If the sentence gives the duration of a shortage or of failing requests, and the other run has no
 * such period, that must be all of it until the runs have settled.
 */
export function findUntoldShortage({ difference, from, ...sources }: Compared): string[] {
  const { claims, settledAt, sentence, kind } = difference;
  const [timed, ...others] = claims.filter(({ span }) => span);
  if (timed?.claim.key.endsWith('briefly')) return [];
  const { clause, time } =
    (timed?.claim.values.cause ? timed.claim.values.clause : timed?.claim)?.values ?? {};
  const isShortage = /\.(readyPods|noReadyPods|lacksReadyPods|notReady)$/.test(clause?.key);
  if (others.length > 0 || !(isShortage || (timed && kind === 'users'))) return [];
  const { name } = clause.values;
  const [own, other] = [timed.side, timed.side === 'own' ? 'other' : 'own'].map((side) =>
    getReplay(difference, sources[side], from).extendTo(settledAt),
  );
  if (kind === 'users') {
    const [ownFailures, otherFailures] = [own, other].map((run) =>
      listUserResults(run, name, from, settledAt).filter(({ isServed }) => !isServed),
    );
    const untold = ownFailures.filter(
      ({ at }) => at < timed.span[0] - 2e5 || at > timed.span[1] + 2e5,
    );
    return otherFailures.length === 0 && untold.length > 0
      ? [`${sentence.en} (also at ${untold[0].at})`]
      : [];
  }
  const usual = readyPods(other.moveTo(from).start, name).length;
  const measure = (run, matches: (count: number) => boolean) =>
    measureTime(run, [from, settledAt], ({ world }) => matches(readyPods(world, name).length));
  if (clause.values.count > usual || measure(other, (count) => count !== usual) > 0) return [];
  const whole = measure(own, (count) => count < usual);
  // An app without any ready pod outranks a shortage that is over within 15 s.
  const isDowntime = clause.key.endsWith('.noReadyPods') && whole < 15e6;
  if (
    isDowntime &&
    isRounded(
      measure(own, (count) => count === 0),
      time,
      200_000,
    )
  )
    return [];
  return isRounded(whole, time, 200_000) ? [] : [`${sentence.en} (the whole is ${whole})`];
}
