/** State and view types of a simulated host and its kubelet. */

import type { SortedMap } from '../../base/kernel/sortedMap';
import type { ChartState } from '../../base/kernel/statechart';
import type { Micros } from '../../base/kernel/types';
import type { LogOptions, SessionOptions } from '../../kube/api/podStreams';
import type { ProcessState } from '../../kube/api/processLifecycle';
import type { Release } from '../../kube/api/release';
import type { Condition, Container, KubeObject, Lease, Pod, PodStatus } from '../../kube/api/types';
import type { ApiConnection } from '../../kube/client/apiClient';
import type { EventRecorder } from '../../kube/client/recorder';
import type { FileTree } from '../../kube/component-base/files';
import type {
  EvictionResource,
  KubeletSpec,
  PeerRequestSpec,
  ResourceDemand,
} from '../../kube/config/kubeletSpec';
import type { StaticPod } from '../../kube/contract/podMessages';
import type { KubeletSettings, RunningSystem } from './machineTypes';
import type { ContainerInstance, PodContents, VolumeLocation } from './runtime/types';
import type { ContainerWork, CpuMeter } from './serving/types';

export interface EvictionManagerState {
  readonly lastObservedAt: Micros | null;
  /** For each threshold, the time since when it is met, or null. */
  readonly metSince: readonly (Micros | null)[];
  /** Active conditions such as `DiskPressure`, with the time their cause was last seen. */
  readonly conditions: Readonly<Record<string, Micros>>;
  /** Evicted pods whose termination the eviction manager is waiting for. */
  readonly evicted: { readonly uids: readonly string[]; readonly at: Micros } | null;
}

/** Why the kubelet itself terminates and fails a pod. */
export interface PodFailureReason extends ReasonAndMessage {
  /** Grace period in seconds, which may be shorter than the pod's own. */
  readonly grace?: number;
  readonly isDisruption?: true;
}

/** Faults that can be injected into a pod's programs during a run. */
export const POD_FAULTS = ['startSlowly', 'crash', 'hang', 'leak', 'fillDisk', 'recover'] as const;
export type PodFault = (typeof POD_FAULTS)[number];

/** The `AFFLICT` message injects a fault into the programs of the matching pods. */
export interface AfflictBody {
  readonly type: 'AFFLICT';
  /** A pod name, or a label such as `app=web`. */
  readonly pod: string;
  readonly namespace: string;
  /** The fault to inject; `recover` removes it. */
  readonly to: PodFault;
}

/** The `FILL` message uses up a host's disk or memory from outside all pods. */
export interface FillBody {
  readonly type: 'FILL';
  readonly what: 'disk' | 'memory';
  /** How much of the resource stays free: a quantity, or `all` to undo the fill. */
  readonly leaves: string;
}

/** External load on the pods with a label. Ready pods share it evenly. */
export interface Load {
  readonly type: 'LOAD';
  readonly namespace: string;
  readonly label: string;
  readonly milliCpu: number;
}

/** The latest response that a pod received. */
export interface RoundTrip {
  /** Key of the responding pod, such as `default/cache`. */
  readonly peer: string;
  readonly node: string;
  /** Round-trip time. */
  readonly took: Micros;
}

/** CPU usage in millicores. */
export interface CpuUsage {
  readonly used: number;
  /** Demand. The pod is throttled if this exceeds `used`. */
  readonly wanted: number;
}

/** A followed log, or an `exec` or `attach` session. `id` is that of the client's request. */
export type KubeletStream = {
  readonly id: string;
  /** The API server that relays the stream. */
  readonly server: string;
  /** The pod's UID. */
  readonly uid: string;
  readonly containerId: string;
  /** Number of lines of the log that have been read. `exec` reads none. */
  readonly sentLines: number;
} & (
  | {
      readonly kind: 'log';
      readonly options: LogOptions;
    }
  | {
      readonly kind: 'session';
      readonly options: SessionOptions;
      /** The end of this client's input is the end of the process's input. */
      readonly ownsStdin: boolean;
    }
);

export interface KubeletState extends ProcessState {
  /** Only the machines of a kubeadm cluster have one. */
  readonly os?: RunningSystem;
  readonly staticPod?: StaticPod;
  /** The open streams of its server; absent until the first one. */
  readonly streams?: readonly KubeletStream[];
  readonly spec: KubeletSpec;
  readonly release: Release;
  /**
   * The host's address, and its pod range such as `10.244.1.0/24`. A range of '' means that the
   * network plugin uses the Node's `podCIDR`.
   */
  readonly address: string;
  readonly podRange: string;
  /** Keys of the claims whose file system may have to grow. They survive a restart. */
  readonly resizingClaims?: readonly string[];
  /** --cloud-provider=external: the cloud controller sets the node's zone and addresses. */
  readonly isInCloud?: true;
  /** What has arrived on streams whose caller is not yet authorized. */
  readonly heldMessages?: readonly { readonly type: string; readonly id: string }[];
  /** Nodes that have a host. Only these can be reached. */
  readonly reachableNodes: readonly string[];
  readonly connection: ApiConnection;
  readonly recorder: EventRecorder;
  readonly loads?: readonly Load[];
  readonly cpuMeter?: CpuMeter;
  readonly machine: HostState;
  readonly startedAt: Micros;
  readonly node: NodeStatusState;
  readonly pressure: EvictionManagerState;
  /** Pod workers by pod UID. */
  readonly workers: SortedMap<PodWorker>;
  /** Backoffs of failing containers and images, keyed by what fails. */
  readonly backoffs: SortedMap<Backoff>;
  /** Claims and volumes fetched for the pods whose volumes are being mounted. */
  readonly fetched: Readonly<Record<string, Fetched>>;
  /** Set only if the cluster has attachable disks. */
  readonly storage?: 'csi' | 'in-tree';
  /** Disks by pod UID. After a restart the kubelet rediscovers them from the pod directories. */
  readonly disks?: Readonly<
    Record<string, { readonly names: readonly string[]; readonly awaitedUntil: Micros | null }>
  >;
  /** Pods whose status has not been sent to the API server yet, in order of change. */
  readonly unsentStatusPods: readonly string[];
  /** The pod whose status update is in flight, or ''. */
  readonly statusInFlightPod: string;
  /** Image pulls are serialized. This is when the last queued pull finishes. */
  readonly pullsUntil: Micros;
  /** Number of random numbers used so far. */
  readonly randomCounter: number;
}

/**
 * Kills a pod's container, or all of them if `container` is absent. `pod` is a key such as
 * `default/web-1`.
 */
export interface KillContainerBody {
  readonly type: 'KILL_CONTAINER';
  readonly pod: string;
  readonly container?: string;
}

/** State of node registration, lease renewal and status reporting. */
export interface NodeStatusState {
  /** True until `readyAfter` has passed. */
  readonly isNetworkPluginMissing?: boolean;
  readonly isRegistered: boolean;
  /** Consecutive failed registration attempts. */
  readonly failures: number;
  /** The Lease as last written or read, or null if there is none. */
  readonly lease: Lease | null;
  readonly reportedAt: Micros | null;
  /** Jitter added to the next report time, so that nodes do not all report at once. */
  readonly reportDelay: Micros;
}

/** The host apart from the kubelet, mainly containerd. It keeps running when the kubelet stops. */
export interface HostState {
  /** Number of times the host was powered on. */
  readonly boots: number;
  /** Time when the host lost power, or null if it is on. */
  readonly offSince: Micros | null;
  /** Image sizes in bytes by full reference, such as `docker.io/library/nginx:1.27`. */
  readonly images: SortedMap<number>;
  /** Pods by UID. */
  readonly pods: SortedMap<RuntimePod>;
  /** Last octet of the most recently assigned pod address. */
  readonly lastAddress: number;
  /** Number of containers created so far. */
  readonly createdContainerCount: number;
  /** Bytes of memory and disk used outside all pods, as set by `FillBody`. */
  readonly taken?: Readonly<Partial<Record<EvictionResource, number>>>;
  /** Start counts by full image reference, for images whose first starts behave differently. */
  readonly starts?: Readonly<Record<string, number>>;
  /** True until a network agent has written its configuration to the disk. */
  readonly needsNetworkAgent?: boolean;
  /** The files that pods have written to the host and to persistent volumes. */
  readonly volumeData?: Readonly<Record<string, FileTree>>;
  /** Paths that hostPath volumes have created, written like `KubeletSpec.paths`. */
  readonly createdPaths?: readonly string[];
}

/** A pod as containerd knows it. */
export interface RuntimePod {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  /**
   * The sandbox that the containers share, mainly for networking, or null if it was never created.
   */
  readonly sandbox: Sandbox | null;
  /** In start order. The last two of each name are kept. */
  readonly containers: readonly RuntimeContainer[];
  /** The restart counts of removed containers, by name. A kubelet finds them in its log folders. */
  readonly removedRestarts?: SortedMap<number>;
  /** Absent until the pod has had a sandbox. */
  readonly contents?: PodContents;
  /** The latest response from another pod. */
  readonly answer?: RoundTrip;
  /** Fault applied at every further container start. */
  readonly fault?: PodFault;
}
export interface Sandbox {
  /** What a kubelet with a configuration file has written to the pod's resolv.conf. */
  readonly dns?: KubeletSettings['dns'];
  readonly address: string;
  readonly since: Micros;
  /** False after the host lost power, so a new sandbox must be created. */
  readonly isReady: boolean;
}

export interface RuntimeContainer {
  /** 64 hexadecimal digits. */
  readonly id: string;
  readonly name: string;
  /** Full image reference. */
  readonly image: string;
  readonly restarts: number;
  readonly startedAt: Micros;
  readonly program: ContainerProgram;
  /** The program without its injected fault. */
  readonly programWithoutFault?: ContainerProgram;
  readonly instance: ContainerInstance;
  readonly cgroup: Cgroup;
  /** Absent while it has only been idle. */
  readonly work?: ContainerWork;
  /** When and how the container exits or exited, or null if it runs until stopped. */
  readonly end: ContainerEnd | null;
}
/** A container's request and limits as cgroup settings. A limit of 0 means unlimited. */
export interface Cgroup {
  readonly shares: number;
  readonly milliCpu: number;
  readonly bytes: number;
}
export interface ContainerEnd {
  readonly at: Micros;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `StartError`, `Unknown`. */
  readonly reason: string;
  readonly message?: string;
}

/** The externally visible behavior of a container's program. Times count from its start. */
export interface ContainerProgram {
  /** When and how the program exits on its own, or null if it runs until stopped. */
  readonly ends: { readonly after: Micros; readonly exitCode: number } | null;
  /** Time from which it responds to probes, or null for never. */
  readonly respondsAfter: Micros | null;
  /** Time from which it accepts connections but does not respond. */
  readonly hangs?: Micros;
  /** It does not respond, because it needs a recent answer from the API server. */
  readonly lacksApiAnswer?: boolean;
  /** Time it takes to exit after SIGTERM, or null if it ignores the signal. */
  readonly sigtermExitDelay: Micros | null;
  /** Ports it listens on. Empty means any port. */
  readonly ports: readonly number[];
  readonly uses: ResourceDemand;
  /** The requests that the program sends to other pods, or null if it sends none. */
  readonly asks: PeerRequestSpec | null;
}

/** States of the pod worker statechart. */
export type WorkerState =
  | 'idle'
  | 'creatingSandbox'
  | 'pulling'
  | 'starting'
  | 'stopping'
  | 'terminating'
  | 'terminated';

/** Manages one pod, one operation at a time (pkg/kubelet/pod_workers.go). */
export interface PodWorker {
  /** The pod as last received from the API server, but with the resources allocated to it. */
  readonly pod: Pod;
  /** Absent until the pod is first resized. */
  readonly resize?: PodResize;
  /** The pod was removed from the API server. */
  readonly isGone: boolean;
  readonly chart: ChartState<unknown>;
  /** The sync in progress, or null while idle. */
  readonly activePodSync: PodSyncProgress | null;
  /** Something changed during the sync, so another follows immediately. */
  readonly needsAnotherSync: boolean;
  /** When the worker last observed its containers. */
  readonly lastObservedAt: Micros;
  /** A step of this sync failed and will be retried. */
  readonly hasFailed: boolean;
  /** Why containers do not start, by container name (reason_cache.go). */
  readonly reasons: Readonly<Record<string, ReasonAndMessage>>;
  readonly probes: readonly ProbeWorker[];
  /** Grace period in seconds for its containers, or 0 if termination has not been requested. */
  readonly grace: number;
  readonly status: PodStatus;
  /** Counts changes of `status`. */
  readonly version: number;
  /** The newest version that the API server has. */
  readonly sentVersion: number;
  /** The final deletion was sent to the API server. */
  readonly isDeleted: boolean;
  readonly podFailureReason?: PodFailureReason;
  /** Where its mounted claims keep their files, by volume name. */
  readonly claimLocations?: Readonly<Record<string, VolumeLocation>>;
}
/** Requests and limits by container name. */
export type ContainerResources = Readonly<Record<string, NonNullable<Container['resources']>>>;
export interface PodResize {
  readonly desired: ContainerResources;
  /** Why the desired resources are not allocated. */
  readonly pending?: Condition;
  readonly inProgress?: {
    readonly condition: Condition;
    /** What the containers ran with before. */
    readonly actual: ContainerResources;
    /** IDs of the containers that must restart; absent until the cgroups have been written. */
    readonly restarts?: readonly string[];
  };
}
export interface ReasonAndMessage {
  /** `CrashLoopBackOff`, `ErrImagePull`. */
  readonly reason: string;
  readonly message: string;
}
export interface PodSyncProgress {
  readonly since: Micros;
  /** When the current operation ends. */
  readonly until: Micros;
  /** The container being handled, or '' for the whole pod. */
  readonly container: string;
  /** Containers whose start was attempted in this sync. */
  readonly attemptedContainers: readonly string[];
  /** For an image pull: when it was requested, and when it started. */
  readonly pull: { readonly askedAt: Micros; readonly from: Micros } | null;
}

export type ProbeType = 'startup' | 'liveness' | 'readiness';
/** One probe of one container (pkg/kubelet/prober/worker.go). */
export interface ProbeWorker {
  readonly container: string;
  readonly type: ProbeType;
  /** Start of the probe's periodic schedule. */
  readonly since: Micros;
  /** ID of the container that the result applies to, or '' if there is none yet. */
  readonly target: string;
  readonly result: 'unknown' | 'success' | 'failure';
  readonly last: 'success' | 'failure' | null;
  /** Number of consecutive results equal to `last`. */
  readonly consecutiveResults: number;
  /** The probe has reached a final result and waits for a new container. */
  readonly isOnHold: boolean;
  readonly probedAt: Micros;
}

/** client-go util/flowcontrol/backoff.go. */
export interface Backoff {
  readonly wait: Micros;
  readonly at: Micros;
}

/** View model of a kubelet and its host. */
export interface KubeletView {
  readonly kind: 'kubelet';
  /** Entity ID, such as `kubelet/node-a`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** The whole host is off, not just the kubelet. */
  readonly isOff: boolean;
  /** Only for a node that the user can add. */
  readonly addition?: 'possible' | 'done';
  /** '' if the host is in no zone or has not joined yet. */
  readonly zone: string;
  /** Pods with containers on the host, whether or not the API server knows them. */
  readonly pods: readonly NodePodView[];
  /** Full references of the images on disk. */
  readonly images: readonly string[];
  readonly loads?: readonly Load[];
  /** The resources that a `FillBody` has used up. */
  readonly filled?: readonly FillBody['what'][];
}
export interface NodePodView {
  /** Same ID as the pod object's view, such as `pod/default/web-1`. */
  readonly id: string;
  readonly uid: string;
  /** State of the pod's worker, or null if the kubelet is not running or does not know the pod. */
  readonly worker: WorkerState | null;
  readonly address: string;
  readonly cpu: CpuUsage;
  readonly answer: RoundTrip | null;
  /** The pod has an injected fault. */
  readonly isAfflicted?: true;
  readonly containers: readonly {
    readonly name: string;
    readonly isRunning: boolean;
    readonly restarts: number;
    readonly exitCode: number | null;
  }[];
}

export type Fetched<O = KubeObject> =
  | O
  | { readonly error: string }
  /** Requested at this time, with no response from the API server yet. */
  | { readonly requestedAt: Micros };
