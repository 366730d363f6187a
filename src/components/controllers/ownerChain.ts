import { keyOf } from '../../kube/api';
import type { KubeEvent, KubeObject, Pod, PodTemplate, ResourceList } from '../../kube/types';
import { podStatusOf } from '../apiserver/kinds/podColumns';
import { REVISION } from './sim/deployment/revisions';
import { controllerOf } from './sim/owning';
import { isActive, isReady } from './sim/pods';

/** From an owner of any kind down to its pods. It needs objects and no run: a dump would do. */
export interface Chain {
  /** Each controls the next. Where one controls several, the newest is followed. */
  readonly owners: readonly Owner[];
  /** The active ones of all that the first owner controls, the oldest first. */
  readonly pods: readonly {
    readonly id: string;
    readonly name: string;
    /** '' = it has none yet. */
    readonly node: string;
    readonly printedStatus: string;
    readonly isReady: boolean;
  }[];
  /** Those of its namespace. */
  readonly quotas: readonly {
    readonly name: string;
    readonly hard: ResourceList;
    readonly used: ResourceList;
  }[];
}

export interface Owner {
  /** `deployment/default/web`. */
  readonly id: string;
  readonly type: string;
  readonly name: string;
  readonly wanted: number;
  readonly ready: number;
  /** Of the first container in its template. */
  readonly requests: ResourceList;
  /** Its newest event, and how often it has given that reason; null = it has none. */
  readonly said:
    | (Pick<KubeEvent, 'type' | 'reason' | 'message'> & { readonly count: number })
    | null;
}

/** What the kinds that make pods, and quotas, call their numbers. */
interface Counted extends KubeObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly parallelism?: number;
    readonly template?: PodTemplate;
    readonly jobTemplate?: object;
    readonly hard?: ResourceList;
  };
  readonly status?: {
    readonly desiredNumberScheduled?: number;
    readonly readyReplicas?: number;
    readonly numberReady?: number;
    readonly ready?: number;
    readonly used?: ResourceList;
  };
}

export function makesPods({ spec }: Counted): boolean {
  return spec?.template !== undefined || spec?.jobTemplate !== undefined;
}

export function chainOf(objects: readonly KubeObject[], root: KubeObject): Chain {
  const near = objects
    .filter(({ metadata }) => metadata.namespace === root.metadata.namespace)
    .sort(byAge);
  // References may run in a circle; with one controller each, it would pass the root.
  const childrenOf = ({ metadata }: KubeObject) =>
    near.filter((one) => one !== root && controllerOf(one)?.uid === metadata.uid);
  const under = (owner: KubeObject): KubeObject[] =>
    childrenOf(owner).flatMap((one) => [one, ...under(one)]);
  const trail = (owner?: KubeObject): KubeObject[] =>
    owner === undefined ? [] : [owner, ...trail(childrenOf(owner).findLast(makesPods))];
  const events = near
    .filter((one): one is KubeEvent => one.kind === 'Event')
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion));
  return {
    owners: trail(root).map((one) => ownerOf(one, events)),
    pods: under(root)
      .filter((one): one is Pod => one.kind === 'Pod')
      .filter(isActive)
      .map((pod) => ({
        id: `pod/${keyOf(pod)}`,
        name: pod.metadata.name,
        node: pod.spec.nodeName ?? '',
        printedStatus: podStatusOf(pod),
        isReady: isReady(pod),
      })),
    quotas: near
      .filter(({ kind }) => kind === 'ResourceQuota')
      .map(({ metadata, spec, status }: Counted) => ({
        name: metadata.name,
        hard: spec?.hard ?? {},
        used: status?.used ?? {},
      })),
  };
}

/** After a rollback an old ReplicaSet is the newest. */
function byAge({ metadata: a }: KubeObject, { metadata: b }: KubeObject): number {
  return (
    Number(a.annotations?.[REVISION] ?? 0) - Number(b.annotations?.[REVISION] ?? 0) ||
    Number(a.creationTimestamp > b.creationTimestamp) -
      Number(a.creationTimestamp < b.creationTimestamp)
  );
}

function ownerOf(object: Counted, events: readonly KubeEvent[]): Owner {
  const { kind, metadata, spec, status } = object;
  const own = events.filter(({ involvedObject }) => involvedObject.uid === metadata.uid);
  const last = own.at(-1);
  return {
    id: `${kind.toLowerCase()}/${keyOf(object)}`,
    type: kind,
    name: metadata.name,
    wanted: spec?.replicas ?? spec?.parallelism ?? status?.desiredNumberScheduled ?? 0,
    ready: status?.readyReplicas ?? status?.numberReady ?? status?.ready ?? 0,
    requests: spec?.template?.spec?.containers?.[0]?.resources?.requests ?? {},
    said:
      last === undefined
        ? null
        : {
            type: last.type,
            reason: last.reason,
            // The count says that.
            message: last.message.replace('(combined from similar events): ', ''),
            count: own
              .filter(({ reason }) => reason === last.reason)
              .reduce((sum, { count = 1 }) => sum + count, 0),
          },
  };
}
