/** What each sentence about etcd and Cassandra at two sites means, as a test of the world. */

import type { Claim } from '../../../../../src/player/captions/types';
import type { ClusterWorld } from '../../../../../src/sim/cluster/contract';
import type { OperationRecord } from '../../../../../src/sim/consistency/runtime/workloadTypes';
import type { MemberState } from '../../../../../src/sim/etcd/types';
import { observeWorld } from '../../../../../src/sim/inspection/observer';
import { readConsistencyObjects } from '../../../../../src/views/consistency/laneSummary';
import type { ClaimContext } from '../../../../support/claims';
import {
  areLinked,
  type Check,
  couldWinWith,
  defineChecks,
  findEntry,
  getWorldAt,
  isCommitted,
  isInNetwork,
  isLastTouch,
  listEventsSince,
  listTouches,
  repairAll,
} from '../replicaFacts';

export const STORES = ['etcd', 'cassandra'];
const NODES = ['n1', 'n2', 'n3'];
const SITES: Record<string, string[]> = { Seoul: ['n1', 'n2'], Frankfurt: ['n3'] };

const getState = (world: ClusterWorld, store: string, name: string) =>
  Object(world.entities.get(`lab/${store}/${name}`)?.state);
export const listMembers = (world: ClusterWorld): MemberState[] =>
  NODES.map((name) => getState(world, 'etcd', name).member);
export const listRequests = (world: ClusterWorld, store: string, node: string): OperationRecord[] =>
  getState(world, store, node.replace('n', 'u')).requests ?? [];
const getValue = ({ operation }: OperationRecord): string | undefined => Object(operation).value;
export const getStore = (name: unknown): string => Object(name).en.toLowerCase();
export const getClientNode = (at: unknown) => SITES[Object(at).values.site.en]?.[0] ?? '';
const listOn = (world: ClusterWorld) =>
  listMembers(world).flatMap(({ status, raft }) => (status === 'running' ? raft.id : []));
export const listMajority = (world: ClusterWorld) =>
  listOn(world).filter((a) => listOn(world).some((b) => a !== b && areLinked(world, a, b)));

/** The replicas as the picture draws them. */
export function listReplicas(
  run: Pick<ClaimContext, 'history' | 'world'>,
  store: string,
  world = run.world,
) {
  const objects = observeWorld(world, world.at, () => undefined, run.history.runContext);
  const { nodes = [] } =
    readConsistencyObjects(objects).lanes.find(({ name }) => name === store) ?? {};
  return nodes.map((node) => ({ ...node, price: Number(node.values[0]) }));
}
const areEqual = (run: ClaimContext, store: string) =>
  new Set(listReplicas(run, store).map(({ price }) => price)).size === 1;

function isAbout({ key, values }: Claim, micros: number): boolean {
  const [unit, tolerance] = key.endsWith('.seconds') ? [1e6, 50_000] : [1_000, 500];
  return Math.abs(Number(values.amount) * unit - micros) <= tolerance;
}
const tookAbout = ({ values }: Claim, { call, ret }: OperationRecord) =>
  values.time ? isAbout(values.time as Claim, ret - call) : ret === call;
const getInherited = ({ parents }: ClaimContext, name: string) =>
  parents.findLast(({ values }) => name in values)?.values[name];

/** Checks the request that the picture shows, unless the sentence speaks of an earlier one. */
const ofRequest =
  (check: Check): Check =>
  (values, run) => {
    const named = getInherited(run, 'store');
    const node = getClientNode(getInherited(run, 'at'));
    const isEarlier = run.parents.some(({ key }) => key.endsWith('.earlier'));
    return (Object(named).key ? STORES : [getStore(named)]).every((store) => {
      const all = listRequests(run.world, store, node);
      return (isEarlier ? all.slice(0, -1) : all.slice(-1)).some((request) =>
        check({ ...values, request, store, target: node }, run),
      );
    });
  };

const getNewestSaved = (run: ClaimContext, store: string, before: number) =>
  Math.max(
    ...listRequests(run.world, store, 'n1')
      .filter(({ outcome, ret }) => outcome === 'ok' && ret < before)
      .map((write) => Number(getValue(write))),
  );

const isFresh: Check = ({ request, store, value, when }, run) =>
  request.value === value &&
  tookAbout(when, request) &&
  Number(value) >= getNewestSaved(run, store, request.call);
const isStale: Check = ({ request, store, value, missed }, run) =>
  request.value === value &&
  Number(value) < Number(missed) &&
  Number(missed) === getNewestSaved(run, store, request.call);
/** In the present tense, an answer has just come, or its replica still shows that value. */
const isCurrent: Check = ({ request, store, target, value }, run) =>
  request.ret === run.at ||
  listReplicas(run, store).some(({ name, values }) => name === target && values.includes(value));

const withoutOk =
  (check: Check): Check =>
  ({ stores, values }, run) =>
    stores.map(getStore).every((store: string) =>
      values.every((value: string) => {
        const { outcome } =
          listRequests(run.world, store, 'n1').find((write) => getValue(write) === value) ?? {};
        return outcome && outcome !== 'ok' && check({ store, value }, run);
      }),
    );
const isShown: Check = ({ store, value }, run) =>
  listReplicas(run, store).some(({ values }) => values.includes(value));

const getRepairTime = (run: ClaimContext) =>
  listTouches(run).findLast(({ action }) => ['heal', 'restart'].includes(action.do))?.at ??
  Number.NaN;

function listChanged(run: ClaimContext, store: string, from = getRepairTime(run), to = run.at) {
  const before = listReplicas(run, store, getWorldAt(run, from));
  return listReplicas(run, store, getWorldAt(run, to)).filter(
    ({ price }, i) => price !== before[i]?.price,
  );
}

/** Checks why a replica has just changed. `isNew` means that its value was written after the repair. */
const ofCatchUp =
  (check: Check): Check =>
  (_, run) => {
    const store = getStore(getInherited(run, 'store'));
    return listChanged(run, store).some(({ id, leads, price }) => {
      const write = listRequests(run.world, store, 'n1').find(
        (sent) => Number(getValue(sent)) === price,
      );
      const received = listEventsSince(run, run.at - 5_000)
        .filter(({ kind, to }) => kind === 'message' && to === id)
        .map(({ body }) => body.type);
      return check({ leads, received, isNew: (write?.call ?? 0) > getRepairTime(run) }, run);
    });
  };

/** A phrase claims nothing by itself. The check of one of these sentences must read it. */
const partOf =
  (...keys: string[]): Check =>
  (_, { parents }) =>
    keys.some((key) => parents.at(-1)?.key === `partition.${key}`);
const isTime = partOf(
  'after',
  'youMoved',
  'timesOut',
  'returnsError',
  'leaderChanged',
  'catchUpTime',
);

export const PARTITION_CHECKS = defineChecks('partition', {
  opening: ({ stores, sites }, run) =>
    stores.map(getStore).join() === STORES.join() &&
    sites.map(getStore).join() === 'seoul,frankfurt' &&
    listTouches(run).length === 0,
  seconds: isTime,
  milliseconds: isTime,
  inSite: partOf('youRead', 'youWrote', 'answers'),
  machines: partOf('missedWrite'),
  eachStore: partOf('answer'),
  answer: partOf('answers'),
  immediately: partOf('saves', 'says', 'said'),
  after: partOf('saves', 'says', 'said'),
  several: ({ sentences }) => new Set(sentences.map(JSON.stringify)).size === sentences.length,
  // This picture has sites, a first price, no workload, and a sentence for every handle.
  atNode: () => false,
  notFound: () => false,
  tryRequests: () => false,
  acted: () => false,

  youRead: ({ at }, run) =>
    isLastTouch(run, { do: 'send', node: getClientNode(at), value: undefined }),
  youWrote: ({ at, value }, run) =>
    isLastTouch(run, { do: 'send', node: getClientNode(at), value }),
  youCut: ({ sides: [a, b] }, { world }) =>
    SITES[a.en]?.every((from) => SITES[b.en]?.every((to) => !areLinked(world, from, to))),
  youHealed: (_, { world }) => NODES.every((node) => areLinked(world, node, 'n3')),
  youMoved: ({ site, time }, run) =>
    isLastTouch(run, { do: 'distance', targets: SITES[site.en] }) &&
    isAbout(time, Object(listTouches(run).at(-1)?.action).delay),
  switchedOff: ({ node }, run) =>
    isLastTouch(run, { target: node }) && !listOn(run.world).includes(node),
  switchedOn: ({ node }, run) =>
    isLastTouch(run, { target: node }) && listOn(run.world).includes(node),
  allOff: (_, { world }) => listOn(world).length === 0,
  noMajority: ({ store }, { world }) =>
    getStore(store) === 'etcd' && listMajority(world).length === 0,
  majorityLeft: ({ store, nodes }, { world }) =>
    getStore(store) === 'etcd' && nodes.length === 2 && listMajority(world).join() === nodes.join(),
  agree: (_, run) => STORES.every((store) => areEqual(run, store)),

  answers: ({ answers }) => answers.length === (answers[0].values.store.key ? 1 : STORES.length),
  earlier: (_, { world }) =>
    listRequests(world, 'etcd', 'n1').length > 2 || listRequests(world, 'etcd', 'n3').length > 1,
  repeated: ({ answers, count }, { world }) => {
    const [etcd = [], cassandra = []] = STORES.map((store) =>
      listRequests(world, store, getClientNode(answers.values.at)),
    );
    const results = etcd.map((request, i) =>
      [request, cassandra[i]].map((each) => [each?.outcome, each?.value]).join(),
    );
    return count > 1 && results.some((a) => results.filter((b) => a === b).length >= count);
  },
  silent: ofRequest(
    ({ request, node, target }, run) =>
      node === target &&
      request.outcome !== 'ok' &&
      [run.world, getWorldAt(run, request.call)].every((world) => !listOn(world).includes(node)),
  ),
  awaitsReplicas: ofRequest(
    ({ request, store, target }, { world }) =>
      !request.outcome && getState(world, store, target).member.waiting.length > 0,
  ),
  unanswered: ofRequest(({ request }) => !request.outcome),
  rejects: ofRequest(({ request }) => request.outcome === 'fail'),
  returnsError: ofRequest(
    ({ request, time }) =>
      request.error &&
      !/deadline|leader changed/.test(request.error) &&
      isAbout(time, request.ret - request.call),
  ),
  leaderChanged: ofRequest(
    ({ request, time }) =>
      /leader changed/.test(request.error) && isAbout(time, request.ret - request.call),
  ),
  timesOut: ofRequest(
    ({ request, time }) =>
      /deadline/.test(request.error) && isAbout(time, request.ret - request.call),
  ),
  saves: ofRequest(
    ({ request, value, when }) =>
      request.outcome === 'ok' && getValue(request) === value && tookAbout(when, request),
  ),
  says: ofRequest((read, run) => isFresh(read, run) && isCurrent(read, run)),
  said: ofRequest((read, run) => isFresh(read, run) && read.request.ret < run.at),
  stale: ofRequest((read, run) => isStale(read, run) && isCurrent(read, run)),
  wasStale: ofRequest((read, run) => isStale(read, run) && read.request.ret < run.at),

  committed: withoutOk(
    ({ store, value }, { world }) => store === 'etcd' && isCommitted(listMembers(world), value),
  ),
  open: withoutOk(
    ({ store, value }, { world }) =>
      store === 'etcd' &&
      !isCommitted(listMembers(world), value) &&
      (couldWinWith(listMembers(world), value) || isInNetwork(world, value)),
  ),
  lost: withoutOk(({ store, value }, run) => {
    const world = repairAll(run, listMembers(run.world));
    if (store !== 'etcd')
      return !isShown({ store, value }, run) && !isShown({ store, value }, { ...run, world });
    return (
      !couldWinWith(listMembers(run.world), value) &&
      !listMembers(world).some((member) => findEntry(member, value))
    );
  }),
  kept: withoutOk(isShown),
  absent: withoutOk((values, run) => !isShown(values, run)),

  missedWrite: ({ value, group }, run) =>
    STORES.every(
      (store) =>
        getNewestSaved(run, store, Infinity) === Number(value) &&
        listReplicas(run, store).every(
          ({ name, price }) =>
            !(SITES[group.en] ?? group.values.nodes).includes(name) || price < Number(value),
        ),
    ),
  mustElect: ({ store }, run) =>
    listMajority(run.world).length > 0 &&
    !listReplicas(run, getStore(store)).some(
      ({ name, leads }) => leads && listMajority(run.world).includes(name),
    ),
  elected: ({ store, leader }, run) =>
    listMajority(run.world).includes(leader) &&
    listReplicas(run, getStore(store)).some(({ name, leads }) => leads && name === leader),
  keepsHint: ({ store }, run) => {
    const replicas = listReplicas(run, getStore(store)).filter(
      ({ status }) => status === 'running',
    );
    return replicas.some(({ hinted }) =>
      hinted?.some((value) => replicas.some(({ price }) => price < Number(value))),
    );
  },
  divergent: ({ store }, run) => !areEqual(run, getStore(store)),
  caughtUp: ({ store }, run) =>
    areEqual(run, getStore(store)) && listChanged(run, getStore(store)).length > 0,
  partlyCaughtUp: ({ store, nodes }, run) => {
    const newest = Math.max(...listReplicas(run, getStore(store)).map(({ price }) => price));
    return (
      nodes.length > 0 &&
      nodes.every((node: string) =>
        listChanged(run, getStore(store)).some(
          ({ name, price }) => name === node && price === newest,
        ),
      )
    );
  },
  byNewerWrite: ofCatchUp(({ isNew }) => isNew),
  byCommit: ofCatchUp(({ isNew, leads }) => !isNew && leads),
  byLeader: ofCatchUp(({ isNew, leads, received }) => !isNew && !leads && received.length > 0),
  byHint: ofCatchUp(({ isNew, received }) => !isNew && received.includes('HINT')),
  byWrite: ofCatchUp(({ isNew, received }) => !isNew && /PUT|REPAIR/.test(received.join())),
  allCaughtUp: (_, run) => STORES.every((store) => areEqual(run, store)),
  reachableCaughtUp: (_, run) => !STORES.every((store) => areEqual(run, store)),
  catchUpTime: ({ store, time }, run) => {
    const { at = 0 } =
      run.captions.findLast(
        ({ at, kind, claim }) =>
          at <= run.at &&
          kind === 'caughtUp' &&
          claim &&
          getStore(claim.values.store) === getStore(store),
      ) ?? {};
    return (
      isAbout(time, at - getRepairTime(run)) &&
      listChanged(run, getStore(store), at - 1, at).length > 0
    );
  },
});
