import { keyOf } from '../../../kube/api';
import type {
  Condition,
  Deployment,
  KubeEvent,
  KubeObject,
  Pod,
  PodTemplate,
  ResourceList,
} from '../../../kube/types';
import { podStatusOf } from '../../apiserver/kinds/podColumns';
import { REVISION } from '../sim/deployment/revisions';
import { controllerOf } from '../sim/machinery/caches';
import { isActive, isReady } from '../sim/machinery/pods';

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
export interface Counted extends KubeObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly parallelism?: number;
    readonly template?: PodTemplate;
    readonly jobTemplate?: object;
    readonly minReadySeconds?: number;
    readonly strategy?: Deployment['spec']['strategy'];
    readonly updateStrategy?: {
      readonly type: string;
      readonly rollingUpdate?: Deployment['spec']['strategy']['rollingUpdate'] & {
        readonly partition?: number;
      };
    };
    readonly ordinals?: { readonly start?: number };
    readonly podManagementPolicy?: string;
    readonly completions?: number;
    readonly backoffLimit?: number;
    readonly backoffLimitPerIndex?: number;
    readonly suspend?: boolean;
    readonly managedBy?: string;
    readonly schedule?: string;
    readonly scaleTargetRef?: { readonly kind: string; readonly name: string };
    readonly minReplicas?: number;
    readonly maxReplicas?: number;
    readonly hard?: ResourceList;
  };
  readonly status?: {
    readonly desiredNumberScheduled?: number;
    readonly readyReplicas?: number;
    readonly numberReady?: number;
    readonly ready?: number;
    readonly numberAvailable?: number;
    readonly updatedReplicas?: number;
    readonly updatedNumberScheduled?: number;
    readonly currentRevision?: string;
    readonly updateRevision?: string;
    readonly succeeded?: number;
    readonly failed?: number;
    readonly observedGeneration?: number;
    readonly phase?: string;
    readonly conditions?: readonly Condition[];
    readonly used?: ResourceList;
  };
}

export function makesPods({ spec }: Counted): boolean {
  return spec?.template !== undefined || spec?.jobTemplate !== undefined;
}

/** The two numbers of `kubectl get`; a Job's are completions. */
export function countOf({ kind, spec, status }: Counted) {
  return kind === 'Job'
    ? { have: status?.succeeded ?? 0, wanted: spec?.completions ?? 1 }
    : {
        have: status?.readyReplicas ?? status?.numberReady ?? 0,
        wanted: spec?.replicas ?? status?.desiredNumberScheduled ?? 0,
      };
}

/** No run gets that far, but a manifest may ask for billions. */
const ORDINALS = 10_000;

/** Names of the pods that a StatefulSet wants, in their order. */
export function ordinalsOf({ kind, metadata, spec }: Counted): string[] {
  const length = kind === 'StatefulSet' ? Math.min(ORDINALS, spec?.replicas ?? 0) : 0;
  return Array.from({ length }, (_, i) => `${metadata.name}-${(spec?.ordinals?.start ?? 0) + i}`);
}

export function idOf(object: KubeObject): string {
  return `${object.kind.toLowerCase()}/${keyOf(object)}`;
}

/** Without what its count says. */
export function plainly({ message = '' }: KubeEvent): string {
  return message.replace('(combined from similar events): ', '');
}

/** Objects by their ids, controllers and subjects; lists have the oldest first. */
export interface Family {
  readonly objects: readonly KubeObject[];
  get<O extends KubeObject = KubeObject>(id: string): O | undefined;
  childrenOf<O extends KubeObject = KubeObject>(owner: KubeObject, kind?: O['kind']): O[];
  eventsOf(object: KubeObject): KubeEvent[];
}

export function familyOf(objects: readonly KubeObject[]): Family {
  const byId = new Map(objects.map((one) => [idOf(one), one]));
  const under = new Map<string | undefined, KubeObject[]>();
  for (const one of objects) {
    const key =
      one.kind === 'Event'
        ? (one as KubeEvent).involvedObject?.uid
        : `${one.metadata.namespace}/${controllerOf(one)?.uid}`;
    if (!under.has(key)) under.set(key, []);
    under.get(key)?.push(one);
  }
  // Whoever asks has named the kind.
  return {
    objects,
    get: (id) => byId.get(id) as never,
    childrenOf: ({ metadata: { namespace, uid } }, kind) =>
      (under.get(`${namespace}/${uid}`) ?? [])
        .filter((one) => one.kind === (kind ?? one.kind))
        .sort(byAge) as never,
    eventsOf: ({ metadata }) =>
      (under.get(metadata.uid) ?? []).toSorted(
        (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
      ) as KubeEvent[],
  };
}

export function chainOf(family: Family, root: KubeObject): Chain {
  // References may run in a circle; with one controller each, it would pass the root.
  const childrenOf = (owner: KubeObject) => family.childrenOf(owner).filter((one) => one !== root);
  const under = (owner: KubeObject): KubeObject[] =>
    childrenOf(owner).flatMap((one) => [one, ...under(one)]);
  const trail = (owner?: KubeObject): KubeObject[] =>
    owner === undefined ? [] : [owner, ...trail(childrenOf(owner).findLast(makesPods))];
  return {
    owners: trail(root).map((one) => ownerOf(one, family.eventsOf(one))),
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
    quotas: family.objects
      .filter(
        ({ kind, metadata }) =>
          kind === 'ResourceQuota' && metadata.namespace === root.metadata.namespace,
      )
      .sort(byAge)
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

function ownerOf(object: Counted, own: readonly KubeEvent[]): Owner {
  const { kind, metadata, spec, status } = object;
  const last = own.at(-1);
  return {
    id: idOf(object),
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
            message: plainly(last),
            count: own
              .filter(({ reason }) => reason === last.reason)
              .reduce((sum, { count = 1 }) => sum + count, 0),
          },
  };
}
