import type { InferOutput } from 'valibot';
import type { SortedMap } from '../../kernel/sortedMap';
import type { Micros } from '../../kernel/types';
import type { WatchedChange } from '../../kube/api';
import type { Ask, Connection } from '../../kube/client/apiClient';
import type { ProcessState } from '../../kube/daemon';
import type { KubeObject, Status } from '../../kube/types';
import type { speaker } from './schema';

/** kubectl in the hand of whoever runs the cluster: each command is a process of its own and a few requests. */

export interface KubectlState extends ProcessState {
  readonly connection: Connection;
  /** The cluster's `KubeSpec`, which knows this file: the console remarks on what it does not model. */
  readonly spec: object;
  /** What is applied as soon as the API server answers. */
  readonly objects: readonly Manifest[];
  /** Nodes that a cloud has to open before that. */
  readonly awaited: number;
  /** In the order in which they were typed. */
  readonly commands: readonly Running[];
  /** What `kubectl get -o yaml` has written, by the names of the files. */
  readonly files: SortedMap<SavedFile>;
  /** The console's files by their paths. */
  readonly texts: SortedMap<string>;
}

export interface SavedFile {
  readonly read: KubeObject;
  /** The same, after whatever was edited. */
  readonly content: Manifest;
}

/** An object as a file has it: nobody has looked at it yet. */
export type Manifest = Readonly<Record<string, unknown>>;

/** What is done with it. */
export type KubectlBody =
  | { readonly type: 'ASK'; readonly ask: Ask }
  /** So many callers at once, each so often in a row. */
  | { readonly type: 'FLOOD'; readonly ask: Ask; readonly callers: number; readonly rounds: number }
  /** `request` = id of the one that nobody reads any more. */
  | { readonly type: 'HANG_UP'; readonly request: string }
  /** A line of the console, with the files that come to be there first. */
  | {
      readonly type: 'TYPE';
      readonly line: string;
      readonly files?: Readonly<Record<string, string>> | undefined;
      readonly stdin?: string | undefined;
    }
  | { readonly type: 'INTERRUPT' }
  | { readonly type: 'RUN'; readonly order: Order };

/** Who speaks, where it is not the cluster's administrator. */
export type Speaker = InferOutput<typeof speaker>;

/** What stands behind `kubectl`. */
export type Order = Task & { readonly by?: Speaker };
type Task =
  /** A line of the console: `job` has the rest. */
  | { readonly verb: 'shell' }
  | {
      readonly verb: 'apply';
      readonly objects: readonly Manifest[];
      /** The file's name, as errors quote it. */
      readonly file: string;
      /** `--server-side`, `--field-manager`, `--force-conflicts`. */
      readonly serverSide?: boolean | undefined;
      readonly manager?: string | undefined;
      readonly force?: boolean | undefined;
    }
  | {
      readonly verb: 'delete';
      readonly object: Named;
      /** null = what the object says of itself; 0 = at once. In seconds. */
      readonly gracePeriod: number | null;
      readonly cascade?: 'background' | 'foreground' | 'orphan' | undefined;
    }
  | { readonly verb: 'save'; readonly object: Named; readonly file: string }
  | { readonly verb: 'edit'; readonly file: string; readonly patch: Manifest }
  | { readonly verb: 'replace'; readonly file: string }
  | { readonly verb: 'scale'; readonly object: Named; readonly replicas: number }
  | {
      readonly verb: 'setImage';
      readonly object: Named;
      readonly container: string;
      readonly image: string;
    }
  | {
      readonly verb: 'expose';
      readonly object: Named;
      /** `--port`, `--type`, `--name`. */
      readonly port?: number | undefined;
      readonly type?: string | undefined;
      readonly service?: string | undefined;
    }
  /** 0 = the one before the newest. */
  | { readonly verb: 'rollBack'; readonly object: Named; readonly toRevision: number }
  /** Each change as it is typed: `disk=ssd`, `repair:NoSchedule`; with `-` at its end it is taken off. */
  | { readonly verb: 'label' | 'taint'; readonly node: string; readonly changes: readonly string[] }
  | { readonly verb: 'cordon' | 'uncordon'; readonly node: string }
  | {
      readonly verb: 'drain';
      readonly node: string;
      readonly ignoreDaemonSets: boolean;
      readonly deleteEmptyDirData: boolean;
      readonly force: boolean;
      /** In seconds; 0 = none. */
      readonly timeout: number;
    };

/** How far a drain has come. Times are seconds that it has slept. */
export interface Draining {
  readonly slept: number;
  readonly pods: readonly Leaving[];
  /** Of the pods that it has given up. */
  readonly errors: readonly string[];
}

export interface Leaving {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /** Its end is waited for; until then its eviction is asked for. */
  readonly isEvicted: boolean;
  readonly due: number;
}

/** Objects as one names them on the command line. */
export interface Named {
  /** `pod`, `pods`, `po`, `deployments.apps`. */
  readonly type: string;
  /** '' = all that the selector chooses. */
  readonly name: string;
  readonly namespace: string;
  /** `app=web`; '' = all of them. */
  readonly selector: string;
  /** Only so many, in the order of their names; null = all. */
  readonly first: number | null;
}

export interface Command {
  readonly number: number;
  /** As one would type it: `kubectl delete pod web-1`. */
  readonly line: string;
  readonly since: Micros;
  /** null = it is not done yet. */
  readonly endedAt: Micros | null;
  /** What it has printed so far, verbatim. */
  readonly output: readonly string[];
  readonly failed: boolean;
  /** Of a line of the console: the same piece by piece, its exit code, and whether the server has taken a write of it. */
  readonly said?: readonly Said[] | undefined;
  readonly exit?: number | undefined;
  readonly hasChanged?: boolean | undefined;
}

/** A text with its newlines, on standard output or standard error. */
export interface Said {
  readonly text: string;
  readonly isError: boolean;
}

/** What a line of the console needs until it has ended. */
export interface Job {
  /** The files when it began. */
  readonly texts: SortedMap<string>;
  readonly stdin: string | undefined;
  readonly responses: readonly (readonly [Micros, Heard])[];
  /** The request of its watch; '' = none. */
  readonly stream: string;
  /** The server has taken it. */
  readonly isOpen?: boolean;
  readonly unread: readonly (readonly WatchedChange[] | 'closed')[];
  /** It waits for what its watch says. */
  readonly isListening: boolean;
}

/** A command with what it needs to go on. */
export interface Running extends Command {
  readonly order: Order;
  readonly job?: Job;
  /** The saved file that it names, as that was when it was typed. */
  readonly input?: SavedFile;
  /** Which of its errands it is at; `apply` has one for each object. */
  readonly task: number;
  /** What the errand before has left to this one. */
  readonly left?: Draining;
  /** What this errand has heard so far. */
  readonly responses: readonly Heard[];
  /** What was printed before this errand. */
  readonly printed: readonly string[];
  /** Told at the end, together. */
  readonly errors: readonly Complaint[];
}

/** How a request went, or a stretch of waiting. */
export interface Heard {
  /** 0 = there was no answer, and `error` says why. */
  readonly code: number;
  readonly body: unknown;
  readonly error: string;
  readonly warnings: readonly string[];
}

/** Why an errand has failed: a refusal by the server, or kubectl's own words. */
export interface Complaint {
  readonly task: number;
  /** `error when creating "web.yaml"`; '' = the message stands alone. */
  readonly context: string;
  readonly status: Status | null;
  /** Without a status. */
  readonly text: string;
}

/** As a bystander sees it. */
export interface KubectlView {
  readonly kind: 'kubectl';
  /** `kubectl/kubectl`. */
  readonly id: string;
  readonly name: string;
  readonly commands: readonly Command[];
}
