/**
 * The data of the scheduling picture (BinsPicture.tsx), which draws nodes as bins that pods fill.
 * It is read from the objects on screen instead of queried from the worker, so it never lags.
 */

import { formatPodName, isSystemId, shortenPodNames } from '../../../explain/podNames';
import { formatResourceAmount } from '../../../explain/refusalTexts';
import type { Lang } from '../../../i18n/text';
import type { ObjectSource } from '../../../scenario/format/panel';
import type { Size } from '../../../scenario/format/size';
import type { PictureNode } from '../../../scenario/levels/roles/scheduler';
import type { NodeView, PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { AttemptVerdicts } from '../../../sim/cluster/inspection/scheduler/verdicts';
import { DEFAULT_SCHEDULER } from '../../../sim/control-plane/scheduler/schedulerConfig';
import type { SchedulerView } from '../../../sim/control-plane/scheduler/types';
import { toMilliValue, toWholeUnits } from '../../../sim/kube/api/quantity';
import { CONTROL_PLANE_NAME } from '../../../sim/kube/config/topology';
import { compareNames } from '../../../viz/compareNames';
import type { Tone } from '../../../viz/marks';
import { findPodTones, listWorkloads } from '../../map/clusterPods';
import { listDeletedMachines } from '../../map/deletedMachines';
import type { UsersVerdict } from '../../map/usersLine';
import { DELETE_SPACE, type PodBlock, toPodBlock } from '../node-columns/podBlock';
import { schedulerLevelTexts } from '../node-columns/schedulerTexts';
import type { DraftPod } from './draftPod';

export interface BinNode extends PictureNode {
  readonly ownLabels: readonly string[];
  readonly isCordoned: boolean;
  readonly hasPowerHandle: boolean;
  readonly softTaints: readonly string[];
  readonly memoryBytes: number;
  /** The user has added the machine, and its Node is not stored yet. */
  readonly isJoining: boolean;
}

type BinPod = PodView & { readonly tone?: Tone | undefined };

export interface BinsCluster {
  readonly nodes: readonly BinNode[];
  /** The next machine that the user can add. */
  readonly addableNode: string | null;
  /** The cluster began with machines that the user can add. */
  readonly hasSpareMachines: boolean;
  /** Oldest first. */
  readonly pods: readonly BinPod[];
  readonly scheduler: Pick<SchedulerView, 'id' | 'queue' | 'strategies'> | undefined;
  readonly reconfigureTarget: string | null;
  /** No scheduler replica is the leader, as is also the case shortly after a start. */
  readonly isSchedulerDown: boolean;
  /** Null leaves out the scheduler's power handle. */
  readonly isSchedulerOff: boolean | null;
}

/**
 * The steps in which a scheduling attempt is shown. In `draft`, the pod is still in the controls.
 */
const PHASES = ['draft', 'queue', 'filter', 'score', 'done'] as const;
export type Phase = (typeof PHASES)[number];

export interface BinsInput {
  readonly cluster: BinsCluster;
  readonly attempt: AttemptVerdicts | null;
  /** The ID of a pod that the user has just added. It may not be stored yet. */
  readonly arrivingPod?: string;
  /** A frame around the picture has the scheduler's name and power button. */
  readonly isOpened?: boolean;
  /** A pressed pod or node shows a card with its actions. */
  readonly hasCards?: boolean;
  readonly phase: Phase;
  readonly draft: DraftPod;
  /** Whether the application's users are served. If set, this status replaces the settings. */
  readonly users?: UsersVerdict | undefined;
  readonly isChoosingRule: boolean;
  /** Each plugin's points are shown below the verdicts. */
  readonly isScoreUnfolded?: boolean;
  /** A node to keep in view, if not all fit. */
  readonly nodeInView: string;
  /** The canvas size before scaling. */
  readonly size: Size;
  readonly lang: Lang;
}

/** In a narrower canvas, the controls are above the nodes. */
export const MIN_WIDTH_FOR_SIDE = 510;

/**
 * A frame brings controls of its own, so a narrow picture in one keeps only those that the tries
 * need. The cards and the options have the others.
 */
export function hasFewControls({ isOpened = false, hasCards = false, size }: BinsInput): boolean {
  return isOpened && hasCards && size.width < MIN_WIDTH_FOR_SIDE;
}

const CONTROL_PLANE_SUFFIX = new RegExp(`(^|-)(${CONTROL_PLANE_NAME})$`);

/** Control plane nodes come last, because ordinary pods go to the others. */
function getRank({ name }: BinNode): number {
  return Number(CONTROL_PLANE_SUFFIX.test(name));
}

/** A standby with the old strategy would take over, so one action must reach every replica. */
function getReconfigureTarget([first, ...others]: readonly SchedulerView[]): string | null {
  if (first === undefined) return null;
  if (CONTROL_PLANE_SUFFIX.test(first.name)) return 'scheduler';
  return others.length === 0 ? first.name : null;
}

/** With `hidesCauses`, the cluster has only what the API server knows. */
export function readCluster(objects: ObjectSource, hidesCauses: boolean): BinsCluster {
  const views = [...objects.values()];
  const kubelets = hidesCauses ? [] : views.filter((view) => view.kind === 'kubelet');
  const isOffByName = new Map(kubelets.map(({ name, isOff }) => [name, isOff]));
  const deleted = listDeletedMachines(views);
  const stored = views.filter((view) => view.kind === 'node');
  const joining = kubelets.filter(
    ({ name, addition }) => addition === 'done' && stored.every((node) => node.name !== name),
  );
  const nodes = [...stored, ...joining].map((view): BinNode => {
    const { name, zone } = view;
    const node: Partial<NodeView> = view.kind === 'node' ? view : {};
    const { taints = [], softTaints = [], ownLabels = [], allocatable = {} } = node;
    const isOff = isOffByName.get(name) === true;
    const isDeleted = isOff && deleted.includes(name);
    return {
      ...{ name, taints, softTaints, ownLabels },
      // A node gets its zone's label from the cloud, a moment after it has registered.
      zone: zone || (kubelets.find((kubelet) => kubelet.name === name)?.zone ?? ''),
      isReady: node.isReady === true,
      isCordoned: node.isCordoned === true,
      isJoining: view.kind !== 'node',
      milliCpu: toMilliValue(allocatable.cpu ?? '0'),
      memoryBytes: toWholeUnits(allocatable.memory ?? '0'),
      isOff,
      isDeleted,
      hasPowerHandle: isOffByName.has(name) && !isDeleted,
    };
  });
  const pods = views
    .filter((view) => view.kind === 'pod')
    .filter(({ phase }) => phase !== 'Succeeded' && phase !== 'Failed')
    .filter(({ id, milliCpu }) => milliCpu > 0 || !isSystemId(id));
  const tones = findPodTones(pods, hidesCauses ? [] : listWorkloads(objects));
  const schedulers = views
    .filter((view) => view.kind === 'scheduler')
    .filter(({ strategies }) => DEFAULT_SCHEDULER in strategies);
  const leader = schedulers.find(({ isLeading, status }) => isLeading && status === 'running');
  return {
    nodes: nodes.sort((a, b) => getRank(a) - getRank(b) || compareNames(a.name, b.name)),
    addableNode: kubelets.find(({ addition }) => addition === 'possible')?.name ?? null,
    hasSpareMachines: kubelets.some(
      ({ addition }) => addition === 'possible' || addition === 'done',
    ),
    pods: pods
      .map((pod) => ({ ...pod, tone: tones.get(pod.id) }))
      .sort((a, b) => compareNames(a.createdAt + a.name, b.createdAt + b.name)),
    scheduler: leader ?? schedulers[0],
    reconfigureTarget: getReconfigureTarget(schedulers),
    isSchedulerOff:
      hidesCauses || schedulers.length === 0
        ? null
        : schedulers.every(({ status }) => status === 'stopped'),
    isSchedulerDown: !hidesCauses && leader === undefined,
  };
}

/** The nodes show their memory only once a pod asks for some. */
export function showsMemory({ cluster, draft }: BinsInput): boolean {
  return Boolean(draft.gibibytes) || cluster.pods.some(({ memoryBytes }) => memoryBytes);
}

/** Whether a pod has a rule about zones. By default, a controller's pods only prefer to spread. */
export function getZoneInterest({ cluster, draft }: BinsInput): 'rule' | 'default' | 'none' {
  const { nodes, pods } = cluster;
  if (new Set(nodes.map(({ zone }) => zone)).size < 2) return 'none';
  if (draft.rules.includes('topologySpreadConstraints')) return 'rule';
  if (pods.some(({ spreadsOverZones }) => spreadsOverZones)) return 'rule';
  return pods.some(({ owner }) => owner !== '') ? 'default' : 'none';
}

export function hasReached({ phase }: BinsInput, wanted: Phase): boolean {
  return PHASES.indexOf(phase) >= PHASES.indexOf(wanted);
}

/** A pod stays in the queue until its attempt has been shown. */
export function isWaiting({ attempt, phase }: BinsInput, pod: PodView): boolean {
  return pod.node === '' || (pod.id === attempt?.podId && phase !== 'done');
}

/** Spells a generated name as the map does, such as `shop pk`. */
function getShortName({ name }: PodView): string {
  return formatPodName(name, shortenPodNames([name])).replace('-…', ' ');
}

export function toBlock(pod: BinPod, lang: Lang, message = ''): PodBlock {
  const plain = { ...pod, priority: 0, tolerates: [], message };
  const block = toPodBlock(plain, schedulerLevelTexts[lang]);
  const notes = pod.memoryBytes ? [formatResourceAmount('memory', pod.memoryBytes)] : [];
  return {
    ...block,
    notes,
    id: pod.id,
    tone: pod.tone,
    shortName: getShortName(pod),
    handleSpace: DELETE_SPACE,
  };
}
