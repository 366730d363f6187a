/**
 * Extracts users' requests and their outcomes from the simulation, for the levels in which the
 * student makes the decisions of kube-apiserver.
 */

import type { SimEvent, Turn } from '../../../sim/base/kernel/types';
import type {
  AdmissionKnowledge,
  AdmissionReason,
} from '../../../sim/control-plane/apiserver/admission/takenOver';
import type {
  AccessKnowledge,
  AccessReason,
} from '../../../sim/control-plane/apiserver/auth/takenOver';
import type { UpdateKnowledge } from '../../../sim/control-plane/apiserver/server/takenOver';
import type { ApiRequest, ApiResponse } from '../../../sim/kube/api/api';
import type { KubeObject, Pod } from '../../../sim/kube/api/types';
import type { RoleObserver } from '../types';
import { findApiRequest } from './apiRequests';

const HTTP_OK = 200;

/**
 * A board is what the student sees at a decision. A picture is the true state, shown afterwards.
 */
export type ApiServerBoard = AccessBoard | AdmissionBoard | UpdateBoard;
export type ApiServerPicture = AccessPicture | UpdatePicture;
export type ApiServerReason = AccessReason | AdmissionReason | null;

export interface ShownRequest {
  /** The bearer token, or ''. */
  readonly token: string;
  /** The RBAC verb and resource, such as `get secrets`. */
  readonly action: string;
  readonly name: string;
  readonly namespace: string;
  /** Whether the pod that the request carries is privileged. Absent if it carries no pod. */
  readonly isPrivileged?: boolean;
  /** The Pod Security level that the namespace enforces. */
  readonly securityLevel: string;
}

export interface AccessBoard extends ShownRequest {
  readonly type: 'access';
  readonly tokens: readonly {
    readonly token: string;
    readonly user: string;
    readonly groups: readonly string[];
  }[];
  readonly bindings: readonly { readonly subjects: string; readonly rights: string }[];
}

export interface AdmissionBoard extends ShownRequest {
  readonly type: 'admit';
}

export interface ShownVersion {
  readonly version: string;
  readonly data: Readonly<Record<string, string>>;
}

export interface UpdateBoard {
  readonly type: 'update';
  readonly kind: string;
  readonly name: string;
  readonly sent: ShownVersion;
  readonly stored: ShownVersion;
}

/**
 * `missed`: the student allowed a request that the real stage rejects. `overruled`: the student
 * rejected a request that the real stage allows.
 */
export type StageOutcome = 'unreached' | 'passed' | 'rejected' | 'missed' | 'overruled';

export interface AnsweredRequest extends ShownRequest {
  /** '' if the token belongs to no user. */
  readonly user: string;
  readonly code: number;
  /** The outcomes of authentication, authorization and admission, in that order. */
  readonly stages: readonly StageOutcome[];
  /** The first value of the Secret that the response carries, or ''. */
  readonly secret: string;
  /** Whether the sender has the right to make the request. */
  readonly isAllowed: boolean;
}

export interface AccessPicture {
  readonly type: 'access';
  readonly requests: readonly AnsweredRequest[];
}

export interface AnsweredUpdate {
  readonly user: string;
  /** True if a newer version had been stored before this update arrived. */
  readonly isStale: boolean;
  /** The resourceVersion that was stored when the update arrived. */
  readonly found: string;
  /** The resourceVersion after the update, or '' if the update was rejected. */
  readonly became: string;
  readonly code: number;
  /** What the user has edited, as YAML lines. */
  readonly changes: readonly string[];
  readonly sent: ShownVersion;
  /** The changes of others that this update has undone. */
  readonly undone: readonly string[];
}

export interface UpdatePicture {
  readonly type: 'update';
  readonly name: string;
  readonly stored: ShownVersion | null;
  readonly updates: readonly AnsweredUpdate[];
  /** The version that each user has read last, in the order of their first reads. */
  readonly copies: Readonly<Record<string, ShownVersion>>;
  /** The user whose read was the latest request, or '' if that was an update. */
  readonly reader: string;
}

interface Exchange {
  readonly request: ApiRequest;
  readonly response: ApiResponse;
}

export const apiServerRoleObserver: RoleObserver<ApiServerPicture> = {
  observe(world, { scenario, events }) {
    const exchanges = listExchanges(events);
    if (scenario.lab?.takeover?.kinds.includes('update')) return observeUpdates(exchanges);
    const turns = world.script.turns ?? [];
    return {
      type: 'access',
      requests: exchanges.flatMap((exchange) => toAnsweredRequest(exchange, turns)),
    };
  },
  mayChangePicture: ({ to }) => isUser(to),
  toPageData: (turn) => ({ known: toBoard(turn), reason: turn.reason }),
  listRequests(turn, later) {
    const { id, client } = getRequest(turn);
    return findApiRequest({ ...turn, entity: client }, later, (request) => request.id === id);
  },
};

function isUser(entity: string): boolean {
  return entity.startsWith('kubectl/');
}

/**
 * Returns the request that a turn is about. Every API server decision has it in `known.request`.
 */
function getRequest({ known }: Turn): ApiRequest {
  return (known as { readonly request: ApiRequest }).request;
}

function listExchanges(events: readonly SimEvent[]): Exchange[] {
  const requests = events
    .filter(({ body }) => body.type === 'ApiRequest')
    .map(({ body }) => body as ApiRequest)
    .filter(({ client }) => isUser(client));
  return events
    .filter(({ to, body }) => isUser(to) && body.type === 'ApiResponse')
    .flatMap(({ body }) => {
      const response = body as ApiResponse;
      const request = requests.find(({ id }) => id === response.id);
      return request ? { request, response } : [];
    });
}

function toAnsweredRequest({ request, response }: Exchange, turns: readonly Turn[]) {
  const findTurn = (kind: string) =>
    turns.find((turn) => turn.kind === kind && getRequest(turn).id === request.id);
  const [access, admit] = [findTurn('access'), findTurn('admit')];
  if (access === undefined) return [];
  // Compares the student's move with the server's choice. `rejection` is the move that rejects a
  // request at this stage.
  const getStageOutcome = (turn: Turn | undefined, rejection: string): StageOutcome => {
    if (turn === undefined) return 'unreached';
    const isRejected = (turn.move ?? turn.componentChoice) === rejection;
    if (turn.componentChoice === rejection) return isRejected ? 'rejected' : 'missed';
    return isRejected ? 'overruled' : 'passed';
  };
  const authentication = getStageOutcome(access, 'unauthorized');
  const isUnauthenticated = authentication === 'rejected' || authentication === 'overruled';
  const answered: AnsweredRequest = {
    ...toShownRequest(access.known as AccessKnowledge),
    user: (access.reason as AccessReason).user,
    code: response.code,
    isAllowed: access.componentChoice === 'pass',
    secret: readSecret(response),
    stages: [
      authentication,
      getStageOutcome(isUnauthenticated ? undefined : access, 'forbidden'),
      getStageOutcome(admit, 'deny'),
    ],
  };
  return answered;
}

/** Follows the versions of the one ConfigMap that the level's users read and update. */
function observeUpdates(exchanges: readonly Exchange[]): UpdatePicture {
  const versions: ShownVersion[] = [];
  const updates: AnsweredUpdate[] = [];
  const copies: Record<string, ShownVersion> = {};
  let name = '';
  let reader = '';
  for (const { request, response } of exchanges) {
    const result = response.code === HTTP_OK ? (response.body as KubeObject) : null;
    const { credentials } = request;
    const user =
      credentials && 'certificate' in credentials ? credentials.certificate.commonName : '';
    reader = request.method === 'GET' ? user : '';
    if (request.method === 'PUT') {
      const sent = toShownVersion(request.body as KubeObject);
      const base = versions.find(({ version }) => version === sent.version) ?? sent;
      const changedMeanwhile = listChanges(base, versions.at(-1) ?? base);
      updates.push({
        user,
        sent,
        isStale: sent.version !== versions.at(-1)?.version,
        found: versions.at(-1)?.version ?? '',
        became: result?.metadata.resourceVersion ?? '',
        code: response.code,
        changes: listChanges(base, sent),
        undone: result ? changedMeanwhile.filter((line) => !toLines(sent).includes(line)) : [],
      });
    }
    if (result === null || !('data' in result)) continue;
    versions.push(toShownVersion(result));
    if (reader !== '') copies[reader] = toShownVersion(result);
    name = result.metadata.name;
  }
  return { type: 'update', name, stored: versions.at(-1) ?? null, updates, copies, reader };
}

function toLines({ data }: ShownVersion): string[] {
  return Object.entries(data).map(([key, value]) => `${key}: ${value}`);
}

function listChanges(before: ShownVersion, after: ShownVersion): string[] {
  return toLines(after).filter((line) => !toLines(before).includes(line));
}

function toShownVersion(object: KubeObject): ShownVersion {
  return { version: object.metadata.resourceVersion, data: Object(object).data ?? {} };
}

function toShownRequest({
  request,
  info,
  namespaceLabels,
}: Pick<AccessKnowledge, 'request' | 'info' | 'namespaceLabels'>): ShownRequest {
  const { credentials, body } = request;
  return {
    token: credentials && 'token' in credentials ? (credentials.token ?? '') : '',
    action: `${info.verb} ${info.resource}`,
    name: info.name || String(Object(body).metadata?.name ?? ''),
    namespace: info.namespace,
    securityLevel: namespaceLabels['pod-security.kubernetes.io/enforce'] ?? 'privileged',
    ...(Object(body).kind === 'Pod' && { isPrivileged: hasPrivilegedContainer(body as Pod) }),
  };
}

/**
 * Builds the board from `known`, the server's data at the decision, whose type depends on `kind`.
 */
function toBoard({ kind, known }: Turn): ApiServerBoard {
  if (kind === 'update') {
    const { sent, stored } = known as UpdateKnowledge;
    const versions = { sent: toShownVersion(sent), stored: toShownVersion(stored) };
    return { type: 'update', kind: stored.kind, name: stored.metadata.name, ...versions };
  }
  if (kind === 'admit') return { ...toShownRequest(known as AdmissionKnowledge), type: 'admit' };
  const access = known as AccessKnowledge;
  return {
    ...toShownRequest(access),
    type: 'access',
    tokens: access.tokens.map(({ token, name, groups }) => ({ token, user: name, groups })),
    bindings: access.bindings.map(({ binding, rules }) => ({
      subjects: (binding.subjects ?? []).map(({ name }) => name).join(', '),
      rights: rules.map(({ verbs, resources }) => `${verbs?.join(', ')} ${resources}`).join('; '),
    })),
  };
}

function hasPrivilegedContainer({ spec }: Pod): boolean {
  return spec.containers.some(
    (container) => Object(container).securityContext?.privileged === true,
  );
}

function readSecret({ body }: ApiResponse): string {
  const { kind, data = {} } = Object(body);
  const [value = ''] = Object.values<string>(data);
  return kind === 'Secret' ? atob(value) : '';
}
