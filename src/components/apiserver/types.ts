import type { AppendList } from '../../kernel/appendList';
import type { SortedMap } from '../../kernel/sortedMap';
import type { EntityId, Micros } from '../../kernel/types';
import type { Addon, ApiRequest } from '../../kube/api';
import type { Scraped } from '../../kube/autoscalers';
import type { ProcessState } from '../../kube/daemon';
import type { Release } from '../../kube/release';
import type { KubeObject, Status } from '../../kube/types';
import type { KvRequest, LocalRequest } from '../etcd/kv/types';
import type { AuditPolicy, AuditRule, Flags } from './commandLine';
import type { FlagValues } from './flags';
import type { FlowSchema, Queuing } from './kinds/flowObjects';
import type { AddressRange, Kind } from './kinds/kind';

/** An API server: the only one that talks to etcd, and the only one that everybody else talks to. */

export interface ApiServerSpec {
  /** Short names; all of them work at once. */
  readonly names: readonly string[];
  /** In the same order. */
  readonly machines: readonly Machine[];
}

/** What a server finds when it starts. */
export interface Machine {
  readonly address: string;
  readonly flags: Flags;
  /** The file that --token-auth-file names, wherever that is; null = there is none. */
  readonly tokens: string | null;
  /** The same for --audit-policy-file. */
  readonly audit: AuditPolicy | null;
}

/** What it has made of that: flags under their real names, and the files that it has read. */
export interface Options extends FlagValues {
  readonly tokens: readonly TokenUser[];
  /** null = nothing is recorded. */
  readonly audit: AuditPolicy | null;
  readonly services: AddressRange;
  /** Why no client gets a connection; null = they do. */
  readonly barred: 'loopback' | 'self-signed' | null;
}
export interface TokenUser {
  readonly token: string;
  readonly name: string;
  readonly uid: string;
  readonly groups: readonly string[];
}

export interface ApiServerState extends ProcessState {
  readonly name: string;
  readonly release: Release;
  readonly machine: Machine;
  /** The same object from one start to the next. */
  readonly options: Options;
  /** Its last words, and how often in a row it has not started; null = it has. */
  readonly failure: { readonly why: string; readonly times: number } | null;
  readonly etcd: EtcdConnection;
  /** Machines that there really are: a Node may be written for one that is not. */
  readonly nodes: readonly string[];
  /** Rules of the accounts that have been installed with the cluster, by their names. */
  readonly addOns?: Readonly<Record<string, readonly string[]>>;
  /** What each node said last of its use; absent = the cluster has no metrics. */
  readonly metrics?: Readonly<Record<string, Scraped>>;
  readonly cache: WatchCache;
  /** In the order in which they came. */
  readonly inFlight: readonly InFlight[];
  /** The same by priority level, so that nobody has to count thousands. `setFlight` writes both. */
  readonly seating: Readonly<Record<string, Seating>>;
  /** By what they watch, so that a change is told only to those whom it may concern: see `topicOf`. */
  readonly watchers: SortedMap<readonly Watcher[]>;
  /** Names, uids and addresses that it has drawn: the counter of those draws. */
  readonly draws: number;
  /** The lease in etcd that events are attached to; null = none yet (storage/etcd3/lease_manager.go). */
  readonly eventLease: EventLease | null;
  readonly compactor: Compactor;
  /** The lease in etcd under which its address lies; 0 = none yet. */
  readonly masterLease: number;
  readonly fairness: Fairness;
  /** What it has given addresses to and stored lately: its cache may not know yet. */
  readonly unseen: readonly KubeObject[];
  /** How many of the objects that it looks after itself it has seen to. */
  readonly founded: number;
  /** What other components have it found beside its own. */
  readonly addons?: readonly Addon[];
  /** It looks over the objects of `stock.ts` as soon as its cache has this revision. */
  readonly stocking: number | 'paused' | 'done';
  /** It has seen to all of them once: clients are let in. */
  readonly isServing: boolean;
}

export interface Fairness {
  /** Those whose level exists, in the order in which they are tried. */
  readonly schemas: readonly (Pick<FlowSchema, 'spec'> & {
    readonly name: string;
    readonly headers: Readonly<Record<string, string>>;
  })[];
  /** Without priority and fairness: `readOnly` and `mutating`. */
  readonly levels: readonly Level[];
  /** Somebody may be waiting for a seat. */
  readonly isQueuing: boolean;
}
export interface Level {
  readonly name: string;
  /** null = no limit. */
  readonly seats: number | null;
  /** null = whoever finds no seat is turned away. */
  readonly queuing: Queuing | null;
  /** The queue whose turn it was last. */
  readonly served: number;
  readonly rejected: number;
  /** What it tells those whom it turns away, when it has raised that, and how many they were lately; all in seconds. */
  readonly retryAfter: number;
  readonly raisedAt: number;
  readonly drops: readonly { readonly second: number; readonly count: number }[];
}
export interface Flow {
  /** '' = priority and fairness is off. */
  readonly schema: string;
  readonly level: string;
  /** The user or the namespace. */
  readonly distinguisher: string;
  /** -1 = it has not waited. */
  readonly queue: number;
}

/** A line of the audit log (audit.k8s.io/v1), as far as somebody here reads it. */
export interface AuditEvent {
  readonly auditID: string;
  readonly level: AuditRule['level'];
  readonly stage: 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete';
  readonly requestURI: string;
  readonly verb: string;
  readonly user: { readonly username?: string };
  readonly responseStatus?: { readonly code: number };
  readonly [field: string]: unknown;
}

export interface EventLease {
  readonly id: number;
  readonly until: Micros;
  /** Events that are attached to it. */
  readonly used: number;
}

/** What it knows of the store's compactions (storage/etcd3/compact.go). */
export interface Compactor {
  /** Version of the key by which all API servers agree on who compacts. */
  readonly time: number;
  /** Revision of the store 5 minutes ago: everything before it goes next time. */
  readonly revision: number;
}

/** Its connection to etcd (etcd clientv3): one member at a time, the next one when that is lost. */
export interface EtcdConnection {
  readonly endpoints: readonly EntityId[];
  readonly at: number;
  /** That member has answered: requests can leave. */
  readonly isOpen: boolean;
  /** Members in a row that could not be reached. */
  readonly failures: number;
  readonly sent: number;
  readonly calls: readonly EtcdCall[];
}
export interface EtcdCall {
  readonly id: string;
  /** '' = it waits for a connection. */
  readonly to: EntityId;
  readonly kv: KvRequest | LocalRequest;
  /** Id of the request in flight that needs it; '' = the server itself. */
  readonly for: string;
  readonly what: EtcdPurpose;
  /** When it was sent last. */
  readonly since: Micros;
}
/** What is asked of etcd. */
export type EtcdPurpose =
  /** What is stored under the key of the request. */
  | 'object'
  /** Whether the namespace exists: the cache may not know it yet. */
  | 'namespace'
  /** How far the store is. */
  | 'revision'
  /** Objects of a list, at one revision. */
  | 'page'
  /** The write itself. */
  | 'write'
  | 'lease'
  | 'fill'
  | 'stock'
  | 'masterLease'
  | 'compactor'
  | 'compaction';

/** Everything under `/registry/` as its watch has told it, by the keys of etcd (apiserver storage/cacher). */
export interface WatchCache {
  /** It has read everything once and is fed since then. */
  readonly isReady: boolean;
  /** Of the store: everything up to it is in the cache. */
  readonly revision: number;
  readonly objects: SortedMap<KubeObject>;
  /** Keys of objects by whom they concern: see `access/relations.ts`. */
  readonly relations: SortedMap<string>;
  /** The newest changes, for whoever wants to go on from an older revision. */
  readonly window: AppendList<CacheChange>;
  /** Nothing older than this can be watched from. */
  readonly oldest: number;
  /** Id of the watch at etcd; '' = none. */
  readonly stream: string;
}
export interface CacheChange {
  readonly key: string;
  readonly revision: number;
  /** What there is now; null = it is gone. */
  readonly object: KubeObject | null;
  readonly before: KubeObject | null;
}

/** Stages of a request, in their order: the states of `requestChart`. */
export type Stage =
  | 'cors'
  | 'authentication'
  | 'audit'
  | 'impersonation'
  | 'fairness'
  | 'authorization'
  | 'routing'
  | 'negotiation'
  | 'decoding'
  | 'naming'
  | 'mutation'
  | 'validation'
  | 'admission'
  | 'storage'
  | 'reading'
  | 'answered';

/** What a path asks for (apiserver request/requestinfo.go). */
export interface RequestInfo {
  readonly verb:
    | 'get'
    | 'list'
    | 'watch'
    | 'create'
    | 'update'
    | 'patch'
    | 'delete'
    | 'deletecollection';
  readonly isResource: boolean;
  /** Without its query. */
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  /** '' = the core group. */
  readonly group: string;
  readonly version: string;
  readonly resource: string;
  readonly subresource: string;
  /** '' = all of them, or a kind that has none. */
  readonly namespace: string;
  /** '' = a collection. */
  readonly name: string;
}

export interface User {
  readonly name: string;
  readonly uid?: string;
  readonly extra?: Readonly<Record<string, readonly string[]>>;
  readonly groups: readonly string[];
}

/** What authentication has found. */
export interface Identity {
  /** What was shown; of a token, where it was looked for. */
  readonly by: 'certificate' | 'token file' | 'service account' | 'nothing';
  /** null = nobody: 401. */
  readonly user: User | null;
  /** Why a token is no good. It goes into the server's log, never to the client. */
  readonly error: string;
  readonly audiences?: readonly string[];
}

/** What somebody wants to do, as authorizers are asked it (authorization/authorizer, Attributes). */
export interface Attributes extends Omit<RequestInfo, 'verb' | 'query' | 'version'> {
  readonly verb: string;
  readonly fieldSelector?: string;
}

/** What one mode of authorization has said. None of them forbids: it allows, or leaves it to the next. */
export interface Decision {
  /** `Node`, `RBAC`, `AlwaysAllow`, `AlwaysDeny`; `system:masters` for that group, about which no mode is asked. */
  readonly mode: string;
  readonly isAllowed: boolean;
  /** Verbatim; '' = it gives none. */
  readonly reason: string;
}

export interface InFlight {
  readonly request: ApiRequest;
  readonly since: Micros;
  readonly stage: Stage;
  readonly info: RequestInfo;
  /** From the stage `fairness` on, unless no limit concerns it. */
  readonly flow?: Flow;
  /** Of its answer, whatever that will be. */
  readonly headers?: Readonly<Record<string, string>>;
  /** As whom it is judged: after impersonation another one than its `identity`. null before authentication. */
  readonly user: User | null;
  readonly identity?: Identity;
  /** Of authorization, or of an impersonation that was refused, in the order of the modes. */
  readonly decisions?: readonly Decision[];
  /** null before routing, and for paths that are no resource. */
  readonly kind: Kind | null;
  /** What the body says; from mutation on what shall be stored, null = nothing any more. */
  readonly object: KubeObject | null;
  /** What is stored now, as far as this server knows. */
  readonly existing: KubeObject | null;
  /** `existing` comes from etcd, not from the cache: it can be refused by it. */
  readonly isCurrent: boolean;
  /** The namespace as etcd has it, where the cache did not know it; null = not asked for. */
  readonly namespace: { readonly found: KubeObject | null } | null;
  /** Of a body that came as text. */
  readonly parsed?: ParsedBody;
  /** The body as it was decoded: each try begins with it. */
  readonly sent: KubeObject | null;
  /** What this try has made of the object, step by step. */
  readonly mutations: readonly Mutation[];
  /** The admission plugin that has refused it; '' = none. */
  readonly refusedBy: string;
  /** What stages and plugins have to tell the audit log. */
  readonly annotations: Readonly<Record<string, string>>;
  readonly paused: Paused | null;
  /** Id of the server's own request or timer that it waits for, '' = none; how many it has had; the last answer. */
  readonly awaits: string;
  readonly waits: number;
  readonly heard: Reply | undefined;
  /** An answer that holds if etcd has what the cache had. */
  readonly unconfirmed: Reply | null;
  /** The revision that its answer must have seen; null = not known yet. */
  readonly revision: number | null;
  /** How often it was written in vain, because somebody else was quicker. */
  readonly tries: number;
  readonly warnings: readonly string[];
}

export interface ParsedBody {
  readonly value: unknown;
  /** What strict decoding would refuse, verbatim: fields that stand twice. */
  readonly doubts: readonly string[];
}

export interface Mutation {
  /** `request` (the body, or the patched object), `defaults`, a plugin, a webhook, `strategy`. */
  readonly by: string;
  readonly object: KubeObject;
}

/** Where admission stands while one of its plugins waits. */
interface Paused {
  readonly plugin: string;
  /** Its place among those that are asked. */
  readonly at: number;
  readonly object: KubeObject | null;
  /** By plugin. */
  readonly memos: Readonly<Record<string, unknown>>;
  /** `repeated` = the first of two. */
  readonly round: 'only' | 'repeated' | 'second';
}

/** An answer, or a refusal: then the body is a Status. */
export interface Reply {
  readonly code: number;
  readonly body: KubeObject | Status | object | string;
  /** Beside JSON: what the body is. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** What a stage makes of a request. */
export type Verdict =
  | { readonly event: 'PASSED' | 'READS'; readonly flight?: InFlight }
  /** It waits for etcd, or for the cache to be new enough. */
  | {
      readonly event: 'WAITS';
      readonly flight?: InFlight;
      /** What the server asks itself for it. */
      readonly requests?: readonly ApiRequest[];
    }
  | { readonly event: 'ANSWERED'; readonly reply: Reply; readonly flight?: InFlight };

/** What a client wants in place of objects; '' = themselves. */
export type Form = '' | 'Table' | 'PartialObjectMetadata' | 'PartialObjectMetadataList';

export interface Watcher extends Pick<ApiRequest, 'standsIn'> {
  /** Of its request. */
  readonly id: string;
  readonly client: EntityId;
  readonly kind: Kind;
  readonly info: RequestInfo;
  /** It has heard of everything up to this revision. */
  readonly from: number;
  readonly wantsBookmarks: boolean;
  /** Its request, where the audit log is to hear of its end. */
  readonly audited?: InFlight;
  /** In which it is told of each change. */
  readonly form: Form;
}

/** As a bystander sees it. */
export interface ApiServerView {
  readonly kind: 'apiserver';
  /** `apiserver/api1`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** It can answer: its cache is filled. */
  readonly isReady: boolean;
  readonly machine: Machine;
  /** Why it does not start; '' = it does. */
  readonly failure: string;
  readonly barred: Options['barred'];
  /** Users of the token file as it has read it. */
  readonly tokenUsers: readonly string[];
  readonly levels: readonly (Pick<Level, 'name' | 'seats' | 'rejected'> & {
    readonly seated: number;
    readonly waiting: number;
  })[];
  /** Short name of the etcd member that it talks to. */
  readonly endpoint: string;
  readonly revision: number;
  readonly requests: readonly {
    readonly id: string;
    /** `POST /api/v1/namespaces/default/pods`. */
    readonly label: string;
    readonly from: EntityId;
    readonly stage: Stage;
    readonly since: number;
  }[];
  /** Who watches what: `scheduler/s1` → `pods`. */
  readonly watches: readonly { readonly client: EntityId; readonly resource: string }[];
}

export interface Seating {
  readonly taken: number;
  /** By the number of their queue, oldest first; no queue here is empty. */
  readonly queues: Readonly<Record<number, readonly InFlight[]>>;
}
