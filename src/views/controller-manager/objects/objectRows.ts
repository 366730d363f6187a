/**
 * What the picture of the controllers shows: one family of objects at a time, in rows from owner to
 * owned. Each row has the controller that compares its objects.
 */

import type { ControllerId } from '../../../actions/controllerSwitches';
import type { SampleName } from '../../../actions/sampleObjects';
import type { Caption } from '../../../explain/captions/types';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type {
  ListedObjectView,
  PodView,
  WorkloadView,
} from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { FoldedChartId } from '../../../sim/kube/contract/foldedChart';
import { findShownCaption } from '../../../store/captions';
import type { State } from '../../../store/store';
import type { Tone } from '../../../viz/marks';
import { getReplicaSetTone } from '../../map/versionTone';
import { isControllerRunning } from './layoutController';
import { objectsTexts } from './objectsTexts';
import { findShownDeployment, findShownService, hasUsers } from './shownDeployment';

type Objects = PanelProps['instant']['objects'];

/** By family, the controller of each row. Null is the row of pods. */
export const FAMILIES = {
  shop: ['deployment', 'replicaSet', null, 'endpointSlice'],
  job: ['cronJob', 'job', null],
  statefulSet: ['statefulSet', null],
  replication: ['replication', null],
  claim: ['binder', 'protection'],
  namespace: ['namespace', 'serviceAccount'],
  node: ['node', null],
} as const satisfies Record<string, readonly (ControllerId | null)[]>;

export type Family = keyof typeof FAMILIES;

/** These make the objects of the next row. Any other controller writes those of its own. */
export const MAKERS: readonly ControllerId[] = [
  'deployment',
  'replicaSet',
  'cronJob',
  'job',
  'statefulSet',
  'replication',
];

/** What a row without objects offers to add. */
export const ROW_SAMPLES: Partial<Record<ControllerId, SampleName>> = {
  cronJob: 'cronJob',
  job: 'job',
  statefulSet: 'statefulSet',
  replication: 'replicationController',
  binder: 'claim',
  namespace: 'namespace',
};

export interface Sheet {
  /** The object's view, which a press selects. */
  readonly id: string;
  /** Each from the longest to the shortest. */
  readonly titles: readonly string[];
  readonly summaries: readonly string[];
  readonly owner: string;
  /** It is not as it should be. */
  readonly isUnhealthy: boolean;
  /** The pods that it wants and lacks. */
  readonly missing: number;
  /** The color of a Deployment's version, which its pods have too. */
  readonly podTone?: Tone;
  /** The pods to which it sends users. */
  readonly endpoints?: readonly string[];
}

const KIND_FAMILIES: Readonly<Record<string, Family>> = {
  cronjob: 'job',
  job: 'job',
  statefulset: 'statefulSet',
  replicationcontroller: 'replication',
  persistentvolumeclaim: 'claim',
  persistentvolume: 'claim',
  namespace: 'namespace',
  deployment: 'shop',
  replicaset: 'shop',
};

/** A template's hash comes before its suffix, where a CronJob's pod has a time. */
const DEPLOYMENT_POD = /^pod\/.+-(?!\d{8}-)[a-z\d]{6,10}-[a-z\d]{5}$/;
const SAMPLE_POD = /^pod\/default\/(shop-|solo)/;

export function getControllerFamily(controller: string): Family {
  const families = Object.keys(FAMILIES) as Family[];
  return families.find((name) => FAMILIES[name].some((id) => id === controller)) ?? 'shop';
}

/** The family that a sentence is about, if it says. */
export function getCaptionFamily({ details, subjects = [], actor, kind }: Caption): Family | null {
  if (typeof details?.loop === 'string') return getControllerFamily(details.loop);
  if (['awaitNotReady', 'notReady', 'awaitEviction', 'evict'].includes(kind)) return 'node';
  if (kind === 'compare') return 'shop';
  if (actor !== 'user') return null;
  const about = subjects.at(-1) ?? '';
  if (about.startsWith('node/')) return 'node';
  if (DEPLOYMENT_POD.test(about) || SAMPLE_POD.test(about)) return 'shop';
  return getObjectFamily(about);
}

/** The latest sentence that is about a family. The picture and its statechart both follow it. */
export function findFamilyCaption(state: State): Caption | null {
  return findShownCaption(state, (caption) => getCaptionFamily(caption) !== null);
}

/** Keeps the `acting` controller's statechart if it is of the family, and else takes the family's first. */
export function chooseFamilyMachine(
  told: Family | null,
  acting: FoldedChartId | null,
): FoldedChartId | null {
  if (told === null && acting === null) return null;
  const family = told ?? 'shop';
  return acting !== null && getControllerFamily(acting) === family ? acting : FAMILIES[family][0];
}

/** `id` is a view's ID, such as `job/default/report`. */
export function getObjectFamily(id: string): Family | null {
  return KIND_FAMILIES[id.split('/')[0] ?? ''] ?? null;
}

export function listUserPods(objects: Objects): PodView[] {
  return [...objects.values()]
    .filter((view) => view.kind === 'pod')
    .filter(({ namespace }) => !namespace.startsWith('kube-'));
}

/** An image's registry and path go first, since its name and tag tell the versions apart. */
function describeWish({ wanted, image }: WorkloadView, lang: Lang): string[] {
  const { wish } = objectsTexts[lang];
  const [full = ''] = wish(wanted, image);
  return [full, ...wish(wanted, image.replace(/^.*\//, ''))];
}

/** Of several Deployments, only `workload` is listed, with what belongs to it. */
export function listSheets(
  controller: ControllerId,
  objects: Objects,
  lang: Lang,
  workload?: string,
): Sheet[] {
  const texts = objectsTexts[lang];
  const views = [...objects.values()];
  const pods = listUserPods(objects);
  const list = (type: string) =>
    views
      .filter((view) => view.kind === 'listed' || view.kind === 'workload')
      .filter((view) => view.type === type && !view.namespace.startsWith('kube-'));
  const shown = findShownDeployment(objects, workload);
  const toSheet = (view: ListedObjectView | WorkloadView): Sheet => ({
    id: view.id,
    titles: [`${view.type} ${view.name}`, view.name],
    summaries: view.kind === 'listed' ? [view.gist] : [],
    owner: view.owner ?? '',
    isUnhealthy: view.kind === 'listed' && view.isInTheWay && view.type !== 'Job',
    missing: 0,
  });
  const toCounted = (view: ListedObjectView | WorkloadView): Sheet => {
    const { id, wanted = 0 } = view;
    const has = pods.filter(({ owner, isEnding }) => owner === id && !isEnding).length;
    const missing = Math.max(0, wanted - has);
    // A difference is a controller's everyday work, and a failure only if nobody is there to do it.
    const isUnhealthy = has !== wanted && !isControllerRunning(controller, objects);
    return { ...toSheet(view), summaries: texts.counts(wanted, has), isUnhealthy, missing };
  };
  switch (controller) {
    case 'deployment':
      return shown ? [{ ...toSheet(shown), summaries: describeWish(shown, lang) }] : [];
    case 'replicaSet': {
      const sets = list('ReplicaSet')
        .filter((view) => view.kind === 'workload')
        .filter(({ owner }) => owner === shown?.id || !objects.get(owner));
      const hasWork = ({ id, wanted }: WorkloadView) =>
        wanted > 0 || pods.some(({ owner }) => owner === id);
      const sorted = sets.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0));
      // Of those that are scaled to zero, one shows that a rollback has something to return to.
      const spare = sorted.findLast((set) => !hasWork(set));
      return sorted
        .filter((set) => hasWork(set) || set === spare)
        .map((set) => ({
          ...toCounted(set),
          ...(set.owner && {
            titles: texts.version(set.revision ?? 1),
            podTone: getReplicaSetTone(set, sets),
          }),
        }));
    }
    case 'endpointSlice': {
      const service = findShownService(objects, workload);
      if (service === undefined) return [];
      const { name, endpoints = [] } = service;
      const gone = endpoints.filter((id) => !objects.get(id)).length;
      const summarize = hasUsers(service, objects) ? texts.endpoints : texts.listedPods;
      const summaries =
        gone > 0 ? texts.goneEndpoints(endpoints.length, gone) : summarize(endpoints.length);
      const titles = texts.slice(name);
      return [{ ...toSheet(service), titles, summaries, endpoints, isUnhealthy: gone > 0 }];
    }
    case 'cronJob':
      return list('CronJob').map((view) => ({ ...toSheet(view), summaries: [texts.everyMinute] }));
    case 'job':
      return list('Job').map((view) => ({
        ...toSheet(view),
        titles: [`Job ${view.name}`, `Job ${view.name.replace(/-\d+$/, '')}`, 'Job'],
        summaries: [view.kind === 'listed' && view.isInTheWay ? texts.unfinished : 'Complete'],
      }));
    case 'statefulSet':
      return list('StatefulSet').map(toCounted);
    case 'replication':
      return list('ReplicationController').map(toCounted);
    case 'binder':
      return list('PersistentVolumeClaim').map(toSheet);
    case 'protection':
      return list('PersistentVolume').map((view) => ({
        ...toSheet(view),
        titles: [`PersistentVolume ${view.name}`, `PV ${view.name}`, 'PV'],
      }));
    case 'namespace':
      return list('Namespace').map(toSheet);
    case 'serviceAccount': {
      const unlisted = objects.get('unlisted');
      return (unlisted?.kind === 'unlisted' ? unlisted.ids : [])
        .filter((id) => id.startsWith('serviceaccount/'))
        .map((id) => {
          const [, namespace, name] = id.split('/');
          const titles = [`ServiceAccount ${name}`, `${name}`];
          return {
            id,
            titles,
            summaries: [`-n ${namespace}`],
            owner: `namespace/${namespace}`,
            isUnhealthy: false,
            missing: 0,
          };
        });
    }
    default:
      return views
        .filter((view) => view.kind === 'node')
        .map(({ id, name, isReady }) => ({
          id,
          titles: [`Node ${name}`, name, name.replace(/^.*-/, '')],
          summaries: isReady ? ['Ready', '✓'] : ['NotReady', '✕'],
          owner: '',
          isUnhealthy: !isReady,
          missing: 0,
        }));
  }
}
