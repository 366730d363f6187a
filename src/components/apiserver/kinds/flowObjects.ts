import { isSameJson } from '../../../kernel/json';
import type { Condition, KubeObject } from '../../../kube/types';

/** The objects of priority and fairness, and those that every server brings along (read from 1.34.3). */

type Names = readonly string[];

export interface FlowSchema extends KubeObject {
  readonly spec: {
    readonly priorityLevelConfiguration: { readonly name: string };
    /** The lowest that matches holds. */
    readonly matchingPrecedence: number;
    readonly distinguisherMethod?: { readonly type: string };
    readonly rules?: readonly FlowRule[];
  };
  readonly status?: { readonly conditions?: readonly Condition[] };
}
export interface FlowRule {
  readonly subjects?: readonly FlowSubject[];
  readonly resourceRules?: readonly {
    readonly verbs?: Names;
    readonly apiGroups?: Names;
    readonly resources?: Names;
    readonly clusterScope?: boolean;
    readonly namespaces?: Names;
  }[];
  readonly nonResourceRules?: readonly {
    readonly verbs?: Names;
    readonly nonResourceURLs?: Names;
  }[];
}
export interface FlowSubject {
  readonly kind: string;
  readonly user?: { readonly name: string };
  readonly group?: { readonly name: string };
  readonly serviceAccount?: { readonly namespace: string; readonly name: string };
}

export interface PriorityLevel extends KubeObject {
  readonly spec: {
    readonly type: string;
    readonly exempt?: Shares;
    readonly limited?: Shares & {
      readonly borrowingLimitPercent?: number;
      readonly limitResponse?: { readonly type: string; readonly queuing?: Queuing };
    };
  };
}
interface Shares {
  readonly nominalConcurrencyShares?: number;
  readonly lendablePercent?: number;
}
export interface Queuing {
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

const AUTO_UPDATE = 'apf.kubernetes.io/autoupdate-spec';

function own<S>(kind: string, name: string, spec: S, status = {}) {
  return { kind, metadata: { name, annotations: { [AUTO_UPDATE]: 'true' } }, spec, status };
}

/** A changed one is put back, unless its annotation says that somebody has taken it over (registry/flowcontrol/ensurer). */
export function keptUp(found: KubeObject, wanted: object): KubeObject {
  const { spec } = wanted as PriorityLevel; // or a FlowSchema
  const { annotations, generation = 1 } = found.metadata;
  // The shares of the exempt level are anybody's to set.
  if (annotations?.[AUTO_UPDATE] !== 'true' || spec.exempt !== undefined) return found;
  if (isSameJson((found as PriorityLevel).spec, spec)) return found;
  const metadata = { ...found.metadata, generation: generation + 1 };
  return { ...found, metadata, spec } as KubeObject;
}

function level(name: string, shares: number, lendablePercent: number, queues = 0, handSize = 6) {
  const limitResponse =
    queues === 0
      ? { type: 'Reject' }
      : { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } };
  const limited = { nominalConcurrencyShares: shares, limitResponse, lendablePercent };
  return own('PriorityLevelConfiguration', name, { type: 'Limited', limited });
}

/** The condition of a FlowSchema (util/flowcontrol/apf_controller.go). */
export function dangling(level: string, isMissing: boolean) {
  return {
    type: 'Dangling',
    status: isMissing ? 'True' : 'False',
    reason: isMissing ? 'NotFound' : 'Found',
    message: `This FlowSchema references the PriorityLevelConfiguration object named "${level}" ${isMissing ? 'but there is no such object' : 'and it exists'}`,
  };
}

const ANY = ['*'];
const RESOURCES = {
  verbs: ANY,
  apiGroups: ANY,
  resources: ANY,
  clusterScope: true,
  namespaces: ANY,
};
const LEASES = {
  verbs: ANY,
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  namespaces: ANY,
};
const EVERYTHING = {
  resourceRules: [RESOURCES],
  nonResourceRules: [{ verbs: ANY, nonResourceURLs: ANY }],
};

function schema(
  matchingPrecedence: number,
  [name, level = name]: readonly [string, string?],
  type: string,
  rule: FlowRule,
) {
  const spec = {
    priorityLevelConfiguration: { name: level },
    matchingPrecedence,
    ...(type !== '' && { distinguisherMethod: { type } }),
    rules: [rule],
  };
  return own('FlowSchema', name, spec, { conditions: [dangling(level, false)] });
}

const allOf = (...subjects: FlowSubject[]) => ({ subjects, ...EVERYTHING });
const group = (name: string) => ({ kind: 'Group', group: { name: `system:${name}` } });
const EVERYBODY = [group('unauthenticated'), group('authenticated')];
const MANAGER = { kind: 'User', user: { name: 'system:kube-controller-manager' } };
const SCHEDULER = { kind: 'User', user: { name: 'system:kube-scheduler' } };
const SYSTEM = { kind: 'ServiceAccount', serviceAccount: { namespace: 'kube-system', name: '*' } };

export const FLOW_OBJECTS = [
  own('PriorityLevelConfiguration', 'exempt', {
    type: 'Exempt',
    exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 },
  }),
  level('leader-election', 10, 0, 16, 4),
  level('node-high', 40, 25, 64),
  level('system', 30, 33, 64),
  level('workload-high', 40, 50, 128),
  level('workload-low', 100, 90, 128),
  level('global-default', 20, 50, 128),
  level('catch-all', 5, 0),
  schema(1, ['exempt'], '', allOf(group('masters'))),
  schema(2, ['probes', 'exempt'], '', {
    subjects: EVERYBODY,
    nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
  }),
  schema(100, ['system-leader-election', 'leader-election'], 'ByUser', {
    subjects: [MANAGER, SCHEDULER, SYSTEM],
    resourceRules: [{ ...LEASES, verbs: ['get', 'create', 'update'] }],
  }),
  schema(400, ['system-node-high', 'node-high'], 'ByUser', {
    subjects: [group('nodes')],
    resourceRules: [
      { ...RESOURCES, apiGroups: [''], resources: ['nodes', 'nodes/status'] },
      LEASES,
    ],
  }),
  schema(500, ['system-nodes', 'system'], 'ByUser', allOf(group('nodes'))),
  schema(800, ['kube-controller-manager', 'workload-high'], 'ByNamespace', allOf(MANAGER)),
  schema(800, ['kube-scheduler', 'workload-high'], 'ByNamespace', allOf(SCHEDULER)),
  schema(900, ['kube-system-service-accounts', 'workload-high'], 'ByNamespace', allOf(SYSTEM)),
  schema(9000, ['service-accounts', 'workload-low'], 'ByUser', allOf(group('serviceaccounts'))),
  schema(9900, ['global-default'], 'ByUser', allOf(...EVERYBODY)),
  schema(10000, ['catch-all'], 'ByUser', allOf(...EVERYBODY)),
];

/** Nobody can change these, or be without them. */
export const MANDATORY = FLOW_OBJECTS.filter(({ metadata }) =>
  ['exempt', 'catch-all'].includes(metadata.name),
);
