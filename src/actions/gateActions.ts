/** The requests that the API server's picture can send, and the rule that each of its gates can switch. */

import { PAGE_ORIGIN } from '../sim/clients/kubectl/webPage';
import type { Manifest } from '../sim/kube/api/types';
import { TOKEN_FILE_FLAGS } from '../sim/kube/config/flagNames';
import type { Action } from './registry';
import { createApplyAction, createDeleteAction, getManifestTarget } from './sampleObjects';

/** The stages of a request that the picture shows, in order. */
export const GATES = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
] as const;
export type Gate = (typeof GATES)[number];

/** A scenario gives Bob this token in its token file. */
export const BOB = { user: 'bob', token: 'bob-token' };
export const DEFAULT_CPU_REQUEST = '500m';
export const MAX_PODS = 3;

const IDENTITIES = {
  bob: { token: BOB.token },
  you: undefined,
  stranger: { token: 'guessed' },
  anonymous: { anonymous: true },
  page: { token: BOB.token },
} as const;
export type Sender = keyof typeof IDENTITIES;
export const SENDERS = Object.keys(IDENTITIES) as readonly Sender[];

const CONTAINER_FIELDS = {
  pod: {},
  privileged: { securityContext: { privileged: true } },
  invalid: { ports: [{ containerPort: 80_000 }] },
};
export const ASKS = ['pod', 'privileged', 'invalid', 'list'] as const;
export type Ask = (typeof ASKS)[number];

/** `kubectl apply` would be refused at its first read, so this is a plain create. */
export function createRequestAction(sender: Sender, ask: Ask): Action {
  const by = IDENTITIES[sender];
  const request = {
    do: 'request',
    path: '/api/v1/namespaces/default/pods',
    headers: sender === 'page' ? { origin: PAGE_ORIGIN } : {},
    ...(by && { by }),
  } as const;
  if (ask === 'list') return { ...request, method: 'GET' };
  const spec = { containers: [{ name: 'tool', image: 'nginx', ...CONTAINER_FIELDS[ask] }] };
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { generateName: 'tool-' }, spec };
  return { ...request, method: 'POST', body };
}

export function findSampleRequest(action: Action): { sender: Sender; ask: Ask } | undefined {
  const toKey = (request: Action): string => {
    const { method, path, headers, body, by } = Object(request);
    return JSON.stringify([method, path, headers?.origin, body?.spec, by?.token, by?.anonymous]);
  };
  if (action.do !== 'request' || action.by?.as || action.by?.user) return undefined;
  return SENDERS.flatMap((sender) => ASKS.map((ask) => ({ sender, ask }))).find(
    ({ sender, ask }) => toKey(createRequestAction(sender, ask)) === toKey(action),
  );
}

const RBAC_GROUP = 'rbac.authorization.k8s.io';

/** The rules that are objects. The other two are flags. */
export const RULE_OBJECTS = {
  authorization: {
    apiVersion: `${RBAC_GROUP}/v1`,
    kind: 'RoleBinding',
    metadata: { name: 'bob-edits' },
    subjects: [{ apiGroup: RBAC_GROUP, kind: 'User', name: BOB.user }],
    roleRef: { apiGroup: RBAC_GROUP, kind: 'ClusterRole', name: 'edit' },
  },
  mutation: {
    apiVersion: 'v1',
    kind: 'LimitRange',
    metadata: { name: 'default-cpu' },
    spec: { limits: [{ type: 'Container', defaultRequest: { cpu: DEFAULT_CPU_REQUEST } }] },
  },
  admission: {
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'few-pods' },
    spec: { hard: { pods: String(MAX_PODS) } },
  },
} satisfies Partial<Record<Gate, Manifest>>;

export function createRuleAction(gate: Gate, turnsOn: boolean): Action {
  if (gate === 'authentication')
    return { do: 'flags', set: turnsOn ? TOKEN_FILE_FLAGS : { 'token-auth-file': null } };
  if (gate === 'validation') return { do: 'flags', set: { 'allow-privileged': String(turnsOn) } };
  const object = RULE_OBJECTS[gate];
  return turnsOn ? createApplyAction([object]) : createDeleteAction(getManifestTarget(object));
}

export function findRuleSwitch(action: Action): { gate: Gate; turnsOn: boolean } | undefined {
  const toKey = (other: Action): string => {
    const { target, set, objects, object } = Object(other);
    return JSON.stringify([other.do, target, set, objects, object]);
  };
  return GATES.flatMap((gate) => [true, false].map((turnsOn) => ({ gate, turnsOn }))).find(
    ({ gate, turnsOn }) => toKey(createRuleAction(gate, turnsOn)) === toKey(action),
  );
}
