/** Builds the view model of the workload panel. */

import type { QueryContext } from '../../contract';
import type { Micros } from '../../kernel/types';
import { getObjectKey } from '../../kube/api';
import { getRolloutLimits } from '../../kube/fenceposts';
import { toRunMicros } from '../../kube/time';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../../kube/types';
import {
  type AutoscalerStates,
  HPA_CONTROLLER_NAME,
  type MetricCalculation,
  type PodMetricSample,
  type ScaleCalculation,
} from '../autoscaling';
import { getRevisionHash } from '../controllers/controllerRevisions';
import { getDaemonUpdateLimits } from '../controllers/daemonset/planning';
import { areTemplatesEqual, splitNewAndOldReplicaSets } from '../controllers/deployment/revisions';
import {
  getAvailableReplicas,
  getDesiredReplicas,
  sumReplicas,
} from '../controllers/deployment/rollout';
import { getControllerRef } from '../runtime/caches';
import { isPodActive, isPodTerminal, isReady } from '../runtime/pods';
import {
  getObjectId,
  getReplicaCounts,
  getStatefulPodNames,
  isWorkload,
  type WorkloadObject,
} from './ownerChain';
import { getPartition } from './shortfall';
import {
  buildShortfallView,
  getObjectHeader,
  getObjectHistory,
  getRunSnapshot,
  type ObjectVersion,
  type RunSnapshot,
  type ShortfallLink,
  type ShortfallView,
} from './workloads';

/** A workload's pods over time, and the calculations that decide its controller's next step. */
export interface WorkloadHistory {
  readonly shortfall: ShortfallView;
  /** IDs of the workloads that can be selected instead. */
  readonly choices: readonly string[];
  /** Pod counts over time. Each sample holds until the next. */
  readonly levels: readonly PodCountSample[];
  readonly groups: readonly PodGroup[];
  readonly calculations: readonly Calculation[];
  /** The schedule if the workload is a CronJob. */
  readonly schedule: string | null;
  readonly scaling: ScalingView | null;
}
/** The latest calculation of the workload's autoscaler. */
export interface ScalingView extends Omit<ScaleCalculation, 'averages'> {
  readonly id: string;
  /** Sorted by proposed replicas, highest first. `pods` includes only pods that have a row. */
  readonly averages: readonly (MetricCalculation & {
    readonly tally: readonly (readonly [PodMetricSample['standing'], number])[];
  })[];
}
export interface PodCountSample extends ReplicaBounds {
  readonly at: Micros;
  readonly ready: number;
  /** Number of ready pods that have the new revision. */
  readonly renewed: number;
  readonly unready: number;
}
interface ReplicaBounds {
  readonly wanted?: number;
  readonly most?: number;
  readonly least?: number;
  readonly maxReplicas?: number;
  readonly minReplicas?: number;
}
/**
 * A pod template's revision. Present only if the workload has had pods of more than one template.
 */
export interface TemplateRevision {
  readonly age: 'old' | 'new';
  /** The images that distinguish this revision from the others. */
  readonly images: readonly string[];
}
/** The pods of one owner. */
export interface PodGroup extends Pick<ShortfallLink, 'id' | 'type' | 'name' | 'summary'> {
  /** Current number of pods per status, or `unready`. */
  readonly statusCounts: readonly (readonly [string, number])[];
  /** The most informative of all pods that the owner has had, most informative first. */
  readonly rows: readonly PodRow[];
  readonly revision: TemplateRevision | null;
  readonly deletedAt: Micros | null;
  readonly count: number;
}
export interface PodRow extends Pick<ShortfallLink, 'id' | 'name' | 'summary'> {
  readonly order: number;
  readonly note: 'held' | 'unmade' | 'removed' | null;
  /** Also null if the group shows the revision. */
  readonly revision: TemplateRevision | null;
  readonly isSelected: boolean;
  readonly hasFailed: boolean;
  /** Time when the Job's previous pod failed, if this pod was created after that. */
  readonly failureAt: Micros | null;
  readonly spans: readonly PodStateSpan[];
}
interface PodStateSpan {
  readonly at: Micros;
  readonly state: PodState;
  readonly isNew: boolean;
}
type PodState = 'unready' | 'ready' | 'ending' | 'over';

/** A calculation whose last line is the result of the others. */
export interface Calculation {
  readonly lines: readonly (readonly [CalculationTerm, number, sign?: '+' | '−'])[];
  /** The spec fields behind the calculation, as written in a manifest. */
  readonly fields: string;
}
type CalculationTerm =
  | 'available'
  | 'useless'
  | 'mustStay'
  | 'mayGo'
  | 'most'
  | 'there'
  | 'mayCome'
  | 'wanted'
  | 'ready'
  | 'lacking'
  | 'held'
  | 'updated'
  | 'toUpdate'
  | 'succeeded'
  | 'toSucceed'
  | 'tolerated'
  | 'failed'
  | 'restarts'
  | 'mayFail';

/** Limits that fit a panel, so the result is as small for 2,000 pods as for 20. */
const MAX_SHOWN = { groups: 3, rows: 16, levels: 400 };

/**
 * Uses the workload of the first ID that belongs to one, or else the first workload that lacks
 * pods.
 */
export function buildWorkloadHistory(
  moment: QueryContext,
  { ids }: { readonly ids: readonly string[] },
): WorkloadHistory | null {
  const run = getRunSnapshot(moment);
  const getOwner = (item: KubeObject) => {
    const { kind = '', name } =
      getControllerRef(item) ?? (item as WorkloadObject).spec?.scaleTargetRef ?? {};
    return run.get(`${kind.toLowerCase()}/${item.metadata.namespace}/${name}`) ?? item;
  };
  const roots = run.objects.filter(
    (item) => isWorkload(item) && (getOwner(item) === item || !isWorkload(getOwner(item))),
  );
  const root =
    ids
      .flatMap((id) => run.get(id) ?? [])
      .flatMap((item) => [item, getOwner(item), getOwner(getOwner(item))])
      .find((item) => roots.includes(item)) ??
    roots.find((item) => getReplicaCounts(item).have < getReplicaCounts(item).wanted) ??
    roots[0];
  if (root === undefined) return null;
  const shortfall = buildShortfallView(run, root);
  const podOwners = getPodOwners(run, root);
  const getRevision = createRevisionLookup(run, root, podOwners);
  const getPriority = ({ owner, podHistories }: PodOwner) =>
    podHistories.some(({ last }) => ids.includes(getObjectId(last)))
      ? 2
      : Number(run.getChildren<Pod>(owner, 'Pod').some(isPodActive));
  const shown = podOwners
    .toSorted((a, b) => getPriority(a) - getPriority(b))
    .slice(-MAX_SHOWN.groups);
  const linkedIds = shortfall.links.map(({ id }) => id);
  const groups = podOwners
    .filter((item) => shown.includes(item))
    .map((item) => buildPodGroup(run, item, getRevision, { selected: ids, named: linkedIds }));
  const calculations = buildCalculations(run, root);
  const isRolling = calculations.some(({ lines }) => lines.some(([term]) => term === 'mayGo'));
  const hpa = run.objects.find(
    (item) => item.kind === 'HorizontalPodAutoscaler' && getOwner(item) === root,
  );
  return {
    shortfall,
    choices: roots.map(getObjectId),
    levels: buildPodCountSamples(
      run,
      // Show only the pair of bounds that currently applies.
      getBoundsHistory(run, root, isRolling ? undefined : hpa),
      podOwners.flatMap(({ podHistories }) =>
        podHistories.map((objectHistory) => toStateSpans(objectHistory, getRevision)),
      ),
    ),
    groups,
    calculations,
    schedule: (root as WorkloadObject).spec?.schedule ?? null,
    scaling: hpa ? buildScalingView(run, hpa, groups) : null,
  };
}

function buildScalingView(
  { leader }: RunSnapshot,
  hpa: KubeObject,
  groups: readonly PodGroup[],
): ScalingView | null {
  const memory = leader?.controllers[HPA_CONTROLLER_NAME]?.memory as AutoscalerStates | undefined;
  const last = memory?.get(getObjectKey(hpa))?.last;
  if (last === undefined) return null;
  const shownPods = new Set(groups.flatMap(({ rows }) => rows.map(({ name }) => name)));
  const averages = last.averages.map((item) => ({
    ...item,
    pods: item.pods.filter(({ name }) => shownPods.has(name)),
    tally: countOccurrences(item.pods.map(({ standing }) => standing)),
  }));
  return {
    ...last,
    id: getObjectId(hpa),
    averages: averages.sort((a, b) => b.replicas - a.replicas),
  };
}

function countOccurrences<T extends string>(values: readonly T[]): [T, number][] {
  return [...new Set(values)]
    .sort()
    .map((item) => [item, values.filter((other) => other === item).length]);
}

/** All versions stored under one name while it had one owner. A StatefulSet reuses pod names. */
interface ObjectHistory {
  readonly versions: readonly ObjectVersion[];
  readonly last: KubeObject;
}

function getChildHistories(run: RunSnapshot, owner: KubeObject): ObjectHistory[] {
  const { uid } = owner.metadata;
  const ids = new Set([
    ...(getObjectHistory(run.moment.history).children.get(uid) ?? []),
    ...run.getChildren(owner).map(getObjectId),
  ]);
  return [...ids].flatMap((id) => {
    const versions = run
      .getVersions(id)
      .map((item) =>
        item.object && getControllerRef(item.object)?.uid === uid
          ? item
          : { ...item, object: null },
      );
    const last = versions.findLast(({ object }) => object !== null)?.object;
    return last ? { versions, last } : [];
  });
}

interface PodOwner {
  readonly owner: WorkloadObject;
  readonly deletedAt: Micros | null;
  readonly podHistories: readonly ObjectHistory[];
}

function getPodOwners(run: RunSnapshot, root: KubeObject): PodOwner[] {
  const getPodHistories = (owner: KubeObject) =>
    getChildHistories(run, owner).filter(({ last }) => last.kind === 'Pod');
  const childOwners = getChildHistories(run, root).filter(({ last }) => isWorkload(last));
  if (childOwners.length === 0)
    return [{ owner: root, deletedAt: null, podHistories: getPodHistories(root) }];
  return childOwners.map(({ last, versions }) => {
    const present = run.get(getObjectId(last));
    // A Deployment recreates a deleted ReplicaSet with the same name.
    const versionsByUid = new Map(
      versions.flatMap(({ object }) => (object ? [[object.metadata.uid, object] as const] : [])),
    );
    return {
      owner: present ?? last,
      deletedAt: present ? null : (versions.at(-1)?.at ?? null),
      podHistories: [...versionsByUid.values()].flatMap(getPodHistories),
    };
  });
}

/** Returns the revision of a pod or of a Deployment's ReplicaSet. */
type RevisionLookup = (object: KubeObject) => TemplateRevision | null;

function createRevisionLookup(
  run: RunSnapshot,
  root: WorkloadObject,
  podOwners: readonly PodOwner[],
): RevisionLookup {
  const template = root.spec?.template;
  if (!template || !['Deployment', 'StatefulSet', 'DaemonSet'].includes(root.kind))
    return () => null;
  const hasSets = root.kind === 'Deployment';
  const getHash = (item?: KubeObject) =>
    item && (hasSets ? item.metadata.labels?.['pod-template-hash'] : getRevisionHash(item));
  const newest =
    root.status?.updateRevision ??
    getHash(
      hasSets
        ? podOwners.find(({ owner }) =>
            areTemplatesEqual(owner.spec?.template ?? template, template),
          )?.owner
        : run
            .getChildren<ControllerRevision>(root, 'ControllerRevision')
            .toSorted((a, b) => a.revision - b.revision)
            .at(-1),
    );
  const specs = new Map([[newest, template.spec]]);
  for (const { versions } of podOwners.flatMap(({ podHistories }) => podHistories))
    for (const { object } of versions) if (object) specs.set(getHash(object), (object as Pod).spec);
  const getImages = (spec?: Pod['spec']) =>
    spec?.containers.flatMap(({ image }) => image ?? []) ?? [];
  const isDistinguishing = (image: string) =>
    [...specs.values()].some((spec) => !getImages(spec).includes(image));
  const revisions = new Map(
    [...specs].map(([hash, spec]): [typeof hash, TemplateRevision] => [
      hash,
      { age: hash === newest ? 'new' : 'old', images: getImages(spec).filter(isDistinguishing) },
    ]),
  );
  return (object) =>
    revisions.size > 1 && object !== root ? (revisions.get(getHash(object)) ?? null) : null;
}

function toStateSpans({ versions }: ObjectHistory, getRevision: RevisionLookup): PodStateSpan[] {
  const getPodState = (pod: Pod | null): PodState => {
    if (pod === null || isPodTerminal(pod)) return 'over';
    return !isPodActive(pod) ? 'ending' : isReady(pod) ? 'ready' : 'unready';
  };
  return versions
    .map(({ at, object }) => ({
      at,
      state: getPodState(object as Pod | null),
      isNew: object !== null && getRevision(object)?.age === 'new',
    }))
    .filter(({ state }, i, all) => state !== all[i - 1]?.state);
}

interface HistoryChange {
  readonly at: Micros;
  readonly limits?: ReplicaBounds;
  readonly from?: PodStateSpan | undefined;
  readonly to?: PodStateSpan;
}

function getBoundsHistory(
  run: RunSnapshot,
  root: KubeObject,
  hpa: KubeObject | undefined,
): HistoryChange[] {
  const mapVersions = (item: KubeObject, read: (version: WorkloadObject) => ReplicaBounds) =>
    run
      .getVersions(getObjectId(item))
      .flatMap(({ at, object }) =>
        object?.metadata.uid === item.metadata.uid ? { at, limits: read(object) } : [],
      );
  if (hpa === undefined) return mapVersions(root, getReplicaBounds);
  const sizes = mapVersions(root, (item) => ({ wanted: getReplicaCounts(item).wanted }));
  const ranges = mapVersions(hpa, ({ spec: { minReplicas = 1, maxReplicas = 1 } = {} }) => ({
    minReplicas,
    maxReplicas,
  }));
  return [...sizes, ...ranges].map(({ at }) => ({
    at,
    limits: {
      ...sizes.findLast((item) => item.at <= at)?.limits,
      ...ranges.findLast((item) => item.at <= at)?.limits,
    },
  }));
}

function buildPodCountSamples(
  run: RunSnapshot,
  bounds: readonly HistoryChange[],
  podSpans: readonly PodStateSpan[][],
): PodCountSample[] {
  const changes = [
    ...bounds,
    ...podSpans.flatMap((spans) =>
      spans.map((to, i): HistoryChange => ({ at: to.at, from: spans[i - 1], to })),
    ),
  ].sort((a, b) => a.at - b.at);
  const counts = { ready: 0, renewed: 0, unready: 0 };
  const addToCounts = (span: PodStateSpan | undefined, delta: number) => {
    if (span?.state === 'ready' || span?.state === 'unready') counts[span.state] += delta;
    if (span?.state === 'ready' && span.isNew) counts.renewed += delta;
  };
  const start = changes[0]?.at ?? 0;
  const slices = new Map<number, PodCountSample>();
  let limits: ReplicaBounds = {};
  for (const { at, from, to, ...change } of changes) {
    limits = change.limits ?? limits;
    addToCounts(from, -1);
    addToCounts(to, 1);
    const slice = Math.floor((MAX_SHOWN.levels * (at - start)) / (run.now - start + 1));
    slices.set(slice, {
      ...limits,
      at: slices.get(slice)?.at ?? at,
      ...counts,
    });
  }
  return [...slices.values()];
}

function getReplicaBounds(owner: WorkloadObject): ReplicaBounds {
  const { kind, spec } = owner;
  const { wanted: count } = getReplicaCounts(owner);
  if (kind === 'CronJob') return {};
  if (kind === 'Job') return { most: spec?.parallelism ?? 1 };
  if (spec?.strategy?.rollingUpdate)
    return { wanted: count, ...getRolloutLimits(spec.strategy.rollingUpdate, count) };
  if (kind !== 'DaemonSet' || spec?.updateStrategy?.type === 'OnDelete') return { wanted: count };
  const { surge, unavailable } = getDaemonUpdateLimits(owner as DaemonSet, count);
  return { wanted: count, most: count + surge, least: Math.max(0, count - unavailable) };
}

/** Uses the container's finish time, from which the Job controller counts its backoff. */
function getFailureTime(run: RunSnapshot, { status }: Pod): Micros | null {
  const ends = (status.containerStatuses ?? []).flatMap(
    ({ state }) => state.terminated?.finishedAt ?? [],
  );
  return status.phase === 'Failed' && ends.length > 0
    ? Math.max(...ends.map((end) => toRunMicros(run.epoch, end)))
    : null;
}

function buildPodGroup(
  run: RunSnapshot,
  { owner, podHistories, deletedAt }: PodOwner,
  getRevision: RevisionLookup,
  { selected, named: linkedIds }: Record<'selected' | 'named', readonly string[]>,
): PodGroup {
  const ordinals = new Map(getStatefulPodNames(owner).map((name, i) => [name, i]));
  const pods = run.getChildren<Pod>(owner, 'Pod');
  const revision = getRevision(owner);
  const getRowNote = ({ last, versions }: ObjectHistory): PodRow['note'] => {
    if (versions.at(-1)?.object === null) return 'removed';
    if ((ordinals.get(last.metadata.name) ?? Number.POSITIVE_INFINITY) < getPartition(owner))
      return 'held';
    return null;
  };
  const rows = podHistories.map((objectHistory, i): PodRow => {
    const { id, name, summary } = getObjectHeader(objectHistory.last);
    const spans = toStateSpans(objectHistory, getRevision);
    const before = owner.kind === 'Job' ? podHistories[i - 1] : undefined;
    const failureAt = before ? getFailureTime(run, before.last as Pod) : null;
    const note = getRowNote(objectHistory);
    return {
      id,
      name,
      note,
      summary: note === 'removed' ? '' : summary,
      order: ordinals.get(name) ?? ordinals.size + i,
      spans,
      revision: revision === null ? getRevision(objectHistory.last) : null,
      isSelected: selected.includes(id),
      hasFailed: note !== 'removed' && (objectHistory.last as Pod).status?.phase === 'Failed',
      failureAt: failureAt !== null && failureAt < (spans[0]?.at ?? 0) ? failureAt : null,
    };
  });
  const createdNames = new Set(rows.map(({ name }) => name));
  for (const [name, order] of ordinals)
    if (!createdNames.has(name))
      rows.push({
        id: `pod/${owner.metadata.namespace}/${name}`,
        name,
        summary: '',
        order,
        note: 'unmade',
        revision: null,
        isSelected: false,
        hasFailed: false,
        failureAt: null,
        spans: [],
      });
  const rank = ({ id, isSelected, spans }: PodRow) =>
    isSelected
      ? -2
      : linkedIds.includes(id)
        ? -1
        : ['unready', 'ending', 'ready', undefined, 'over'].indexOf(spans.at(-1)?.state);
  const getLastChangeTime = ({ spans }: PodRow) => spans.at(-1)?.at ?? 0;
  rows.sort((a, b) => rank(a) - rank(b) || getLastChangeTime(b) - getLastChangeTime(a));
  return {
    ...getObjectHeader(owner),
    revision,
    deletedAt,
    statusCounts: countOccurrences(pods.map(getDisplayStatus)),
    count: rows.length,
    rows: rows.slice(0, MAX_SHOWN.rows),
  };
}

/** Reports an unready running pod as `unready`, because `Running` alone would look healthy. */
function getDisplayStatus(pod: Pod): string {
  const { summary } = getObjectHeader(pod);
  return summary === 'Running' && !isReady(pod) ? 'unready' : summary;
}

function buildCalculations(run: RunSnapshot, owner: WorkloadObject): Calculation[] {
  const { kind, spec = {}, status = {} } = owner;
  const { have, wanted: count } = getReplicaCounts(owner);
  if (kind === 'CronJob')
    return run
      .getChildren(owner, 'Job')
      .slice(-1)
      .flatMap((job) => buildCalculations(run, job));
  if (kind === 'Job') return buildJobCalculations(run, owner);
  const { most = count, least } = getReplicaBounds(owner);
  const { maxSurge = 0, maxUnavailable = 0 } =
    (spec.strategy ?? spec.updateStrategy)?.rollingUpdate ?? {};
  const lacking = buildCalculation('lacking', '', ['wanted', count], ['ready', have, '−']);
  if (kind === 'StatefulSet' && status.updateRevision !== status.currentRevision) {
    const updatableNames = new Set(getStatefulPodNames(owner).slice(getPartition(owner)));
    const updated = run
      .getChildren(owner, 'Pod')
      .filter(
        (pod) =>
          updatableNames.has(pod.metadata.name) && getRevisionHash(pod) === status.updateRevision,
      );
    return [
      buildCalculation(
        'toUpdate',
        `partition: ${getPartition(owner)}`,
        ['wanted', count],
        ['held', count - updatableNames.size, '−'],
        ['updated', updated.length, '−'],
      ),
      lacking,
    ];
  }
  if (least === undefined) return [lacking];
  const buildScaleDownCalculation = (ready: number, unavailableOld: number) =>
    buildCalculation(
      'mayGo',
      `${least} = ${count} − ${count - least} (maxUnavailable: ${maxUnavailable})`,
      ['available', ready],
      ['useless', unavailableOld, '+'],
      ['mustStay', least, '−'],
    );
  const buildScaleUpCalculation = (requested: number) =>
    buildCalculation(
      'mayCome',
      `${most} = ${count} + ${most - count} (maxSurge: ${maxSurge})`,
      ['most', most],
      ['there', requested, '−'],
    );
  if (kind === 'DaemonSet') {
    const pods = run.getChildren<Pod>(owner, 'Pod').filter(isPodActive);
    if ((status.updatedNumberScheduled ?? 0) >= pods.length) return [lacking];
    return [
      most > count
        ? buildScaleUpCalculation(pods.length)
        : buildScaleDownCalculation(status.numberAvailable ?? 0, 0),
    ];
  }
  const sets = run.getChildren<ReplicaSet>(owner, 'ReplicaSet');
  const { old } = splitNewAndOldReplicaSets(owner as Deployment, sets);
  if (sumReplicas(old, getDesiredReplicas) === 0) return [lacking];
  // Restates the scale-down budget of `planOldReplicaSetsScaleDown` in visible terms: an old pod
  // that is already scaled away does not count.
  const countStayingPods = (set: ReplicaSet) =>
    Math.min(getDesiredReplicas(set), getAvailableReplicas(set) ?? 0);
  return [
    buildScaleDownCalculation(
      sumReplicas(sets, countStayingPods),
      sumReplicas(old, getDesiredReplicas) - sumReplicas(old, countStayingPods),
    ),
    buildScaleUpCalculation(sumReplicas(sets, getDesiredReplicas)),
  ];
}

function buildJobCalculations(run: RunSnapshot, job: WorkloadObject): Calculation[] {
  const { completions, backoffLimit = 0, backoffLimitPerIndex, template } = job.spec ?? {};
  const { have, wanted: count } = getReplicaCounts(job);
  const completionCalculation = buildCalculation(
    'toSucceed',
    `completions: ${completions ?? '<unset>'}`,
    ['wanted', count],
    ['succeeded', have, '−'],
  );
  if (backoffLimitPerIndex !== undefined) return [completionCalculation];
  const restarts = run
    .getChildren<Pod>(job, 'Pod')
    .filter(isPodActive)
    .flatMap(({ status }) => [
      ...(status.initContainerStatuses ?? []),
      ...(status.containerStatuses ?? []),
    ])
    .reduce((total, { restartCount }) => total + restartCount, 0);
  const failed = job.status?.failed ?? 0;
  // Restarts and failures are each compared with the limit separately.
  const countsRestarts = template?.spec.restartPolicy === 'OnFailure' && restarts > failed;
  return [
    completionCalculation,
    buildCalculation(
      'mayFail',
      `backoffLimit: ${backoffLimit}`,
      ['tolerated', backoffLimit],
      countsRestarts ? ['restarts', restarts, '−'] : ['failed', failed, '−'],
    ),
  ];
}

function buildCalculation(
  result: CalculationTerm,
  fields: string,
  ...terms: Calculation['lines']
): Calculation {
  const value = terms.reduce(
    (total, [, number, sign]) => (sign === '−' ? total - number : total + number),
    0,
  );
  return {
    fields,
    lines: [...terms.filter(([, number, sign]) => sign !== '+' || number > 0), [result, value]],
  };
}
