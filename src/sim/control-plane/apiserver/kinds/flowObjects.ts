/**
 * Types of the API Priority and Fairness objects, and the bootstrap objects that every server
 * creates (read from 1.34.3).
 */

import { isSameJson } from '../../../base/kernel/json';
import type { Condition, KubeObject } from '../../../kube/api/types';

type Names = readonly string[];

export interface FlowSchema extends KubeObject {
  readonly spec: {
    readonly priorityLevelConfiguration: { readonly name: string };
    /** The matching schema with the lowest value wins. */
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

const AUTO_UPDATE_ANNOTATION = 'apf.kubernetes.io/autoupdate-spec';

function createBootstrapObject<S>(kind: string, name: string, spec: S, status = {}) {
  return {
    kind,
    metadata: { name, annotations: { [AUTO_UPDATE_ANNOTATION]: 'true' } },
    spec,
    status,
  };
}

/**
 * Resets a changed bootstrap object unless its annotation turns off automatic updates
 * (registry/flowcontrol/ensurer).
 */
export function reconcileFlowObject(existing: KubeObject, desired: object): KubeObject {
  const { spec } = desired as PriorityLevel; // A FlowSchema is handled the same way.
  const { annotations, generation = 1 } = existing.metadata;
  // Users may change the shares of the exempt level.
  if (annotations?.[AUTO_UPDATE_ANNOTATION] !== 'true' || spec.exempt !== undefined)
    return existing;
  if (isSameJson((existing as PriorityLevel).spec, spec)) return existing;
  const metadata = { ...existing.metadata, generation: generation + 1 };
  return { ...existing, metadata, spec } as KubeObject;
}

function createPriorityLevel(
  name: string,
  shares: number,
  lendablePercent: number,
  queues = 0,
  handSize = 6,
) {
  const limitResponse =
    queues === 0
      ? { type: 'Reject' }
      : { type: 'Queue', queuing: { queues, handSize, queueLengthLimit: 50 } };
  const limited = { nominalConcurrencyShares: shares, limitResponse, lendablePercent };
  return createBootstrapObject('PriorityLevelConfiguration', name, { type: 'Limited', limited });
}

/** The field managers of the default objects and of a FlowSchema's status. */
export const FLOW_PRODUCER = 'api-priority-and-fairness-config-producer-v1';
export const FLOW_CONSUMER = 'api-priority-and-fairness-config-consumer-v1';

/** Builds a FlowSchema's Dangling condition (util/flowcontrol/apf_controller.go). */
export function createDanglingCondition(level: string, isMissing: boolean) {
  return {
    type: 'Dangling',
    status: isMissing ? 'True' : 'False',
    reason: isMissing ? 'NotFound' : 'Found',
    message: `This FlowSchema references the PriorityLevelConfiguration object named "${level}" ${isMissing ? 'but there is no such object' : 'and it exists'}`,
  };
}

const ANY = ['*'];
const ALL_RESOURCES = {
  verbs: ANY,
  apiGroups: ANY,
  resources: ANY,
  clusterScope: true,
  namespaces: ANY,
};
const LEASE_RULE = {
  verbs: ANY,
  apiGroups: ['coordination.k8s.io'],
  resources: ['leases'],
  namespaces: ANY,
};
const ALL_RULES = {
  resourceRules: [ALL_RESOURCES],
  nonResourceRules: [{ verbs: ANY, nonResourceURLs: ANY }],
};

function createFlowSchema(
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
  return createBootstrapObject('FlowSchema', name, spec, {
    conditions: [createDanglingCondition(level, false)],
  });
}

const matchAllRequests = (...subjects: FlowSubject[]) => ({ subjects, ...ALL_RULES });
const systemGroup = (name: string) => ({ kind: 'Group', group: { name: `system:${name}` } });
const ALL_USERS = [systemGroup('unauthenticated'), systemGroup('authenticated')];
const CONTROLLER_MANAGER_USER = { kind: 'User', user: { name: 'system:kube-controller-manager' } };
const SCHEDULER_USER = { kind: 'User', user: { name: 'system:kube-scheduler' } };
const SYSTEM_ACCOUNTS = {
  kind: 'ServiceAccount',
  serviceAccount: { namespace: 'kube-system', name: '*' },
};

export const FLOW_OBJECTS = [
  createBootstrapObject('PriorityLevelConfiguration', 'exempt', {
    type: 'Exempt',
    exempt: { nominalConcurrencyShares: 0, lendablePercent: 0 },
  }),
  createPriorityLevel('leader-election', 10, 0, 16, 4),
  createPriorityLevel('node-high', 40, 25, 64),
  createPriorityLevel('system', 30, 33, 64),
  createPriorityLevel('workload-high', 40, 50, 128),
  createPriorityLevel('workload-low', 100, 90, 128),
  createPriorityLevel('global-default', 20, 50, 128),
  createPriorityLevel('catch-all', 5, 0),
  createFlowSchema(1, ['exempt'], '', matchAllRequests(systemGroup('masters'))),
  createFlowSchema(2, ['probes', 'exempt'], '', {
    subjects: ALL_USERS,
    nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/healthz', '/readyz', '/livez'] }],
  }),
  createFlowSchema(100, ['system-leader-election', 'leader-election'], 'ByUser', {
    subjects: [CONTROLLER_MANAGER_USER, SCHEDULER_USER, SYSTEM_ACCOUNTS],
    resourceRules: [{ ...LEASE_RULE, verbs: ['get', 'create', 'update'] }],
  }),
  createFlowSchema(400, ['system-node-high', 'node-high'], 'ByUser', {
    subjects: [systemGroup('nodes')],
    resourceRules: [
      { ...ALL_RESOURCES, apiGroups: [''], resources: ['nodes', 'nodes/status'] },
      LEASE_RULE,
    ],
  }),
  createFlowSchema(
    500,
    ['system-nodes', 'system'],
    'ByUser',
    matchAllRequests(systemGroup('nodes')),
  ),
  createFlowSchema(
    800,
    ['kube-controller-manager', 'workload-high'],
    'ByNamespace',
    matchAllRequests(CONTROLLER_MANAGER_USER),
  ),
  createFlowSchema(
    800,
    ['kube-scheduler', 'workload-high'],
    'ByNamespace',
    matchAllRequests(SCHEDULER_USER),
  ),
  createFlowSchema(
    900,
    ['kube-system-service-accounts', 'workload-high'],
    'ByNamespace',
    matchAllRequests(SYSTEM_ACCOUNTS),
  ),
  createFlowSchema(
    9000,
    ['service-accounts', 'workload-low'],
    'ByUser',
    matchAllRequests(systemGroup('serviceaccounts')),
  ),
  createFlowSchema(9900, ['global-default'], 'ByUser', matchAllRequests(...ALL_USERS)),
  createFlowSchema(10000, ['catch-all'], 'ByUser', matchAllRequests(...ALL_USERS)),
];

/** These objects always exist, and their specs cannot be changed. */
export const MANDATORY_FLOW_OBJECTS = FLOW_OBJECTS.filter(({ metadata }) =>
  ['exempt', 'catch-all'].includes(metadata.name),
);
