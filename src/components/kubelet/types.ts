import type { ChartState } from '../../kernel/machine';
import type { SortedMap } from '../../kernel/sortedMap';
import type { Micros } from '../../kernel/types';
import type { Connection } from '../../kube/client/apiClient';
import type { Recorder } from '../../kube/client/recorder';
import type { ProcessState } from '../../kube/daemon';
import type { Release } from '../../kube/release';
import type {
  ContainerStatus,
  KubeObject,
  Labels,
  Lease,
  Pod,
  PodStatus,
  ResourceList,
  Taint,
} from '../../kube/types';

/** A machine with its kubelet: it runs the pods that are bound to it. */

export const ZONE = 'topology.kubernetes.io/zone';

export interface KubeletSpec {
  /** Of the node. */
  readonly name: string;
  readonly capacity: ResourceList;
  readonly labels: Labels;
  readonly taints: readonly Taint[];
  /** What is known of images, by their references; of all others, `sim/software.ts` judges by their names. */
  readonly images: Readonly<Record<string, ImageSpec>>;
  /** References of the images that lie on its disk from the start. */
  readonly pulled: readonly string[];
  /** Nobody knows of it until it is switched on. */
  readonly joinsLater: boolean;
  /** So long after each start its network plugin is not there, and the node not Ready. */
  readonly readyAfter?: Micros;
  readonly eviction: {
    readonly thresholds: readonly Threshold[];
    /** So long a condition outlasts its cause. */
    readonly transition: Micros;
    /** Seconds that a pod gets at most when a soft threshold evicts it. */
    readonly maxPodGrace: number;
  };
}

export type Scarce = 'memory' | 'ephemeral-storage';

/** It is met when less than so much is available. */
export interface Threshold {
  readonly resource: Scarce;
  readonly bytes: number;
  /** The same, as messages print it. */
  readonly quantity: string;
  /** So long it has to be met before anybody is evicted; 0 = it is hard. */
  readonly grace: Micros;
}

/** What the eviction manager remembers. */
export interface Pressure {
  readonly lookedAt: Micros | null;
  /** For each threshold; null = it is not met. */
  readonly metSince: readonly (Micros | null)[];
  /** Those that hold, `DiskPressure`, with when their cause was seen last. */
  readonly conditions: Readonly<Record<string, Micros>>;
  /** Whose end it waits for. */
  readonly evicted: { readonly uids: readonly string[]; readonly at: Micros } | null;
}

/** Why the kubelet itself ends a pod, which fails by that. */
export interface Verdict extends Why {
  /** Seconds, where they may be fewer than the pod's own. */
  readonly grace?: number;
  readonly isDisruption?: true;
}

/** What the programs of a pod can be made to do in mid-run. */
export const FAULTS = ['startSlowly', 'crash', 'hang', 'leak', 'fillDisk', 'recover'] as const;
export type Fault = (typeof FAULTS)[number];

export interface AfflictBody {
  readonly type: 'AFFLICT';
  /** A name, or a label: `app=web`. */
  readonly pod: string;
  readonly namespace: string;
  readonly to: Fault;
}

export interface FillBody {
  readonly type: 'FILL';
  readonly what: 'disk' | 'memory';
  /** A quantity, or `all`. */
  readonly leaves: string;
}

/** An image, and what its own program does. Times in microseconds. */
export interface ImageSpec {
  readonly bytes: number;
  /** No registry has it. */
  readonly missing: boolean;
  /** How long after its start it answers probes; null = never. */
  readonly ready: Micros | null;
  /** It ends by itself with this exit code; null = it runs until it is stopped. */
  readonly exits: number | null;
  /** So long after its start, if it ends. */
  readonly after: Micros;
  /** `exits` holds for so many starts on a machine, and for those before an instant; all others end with 0. */
  readonly first?: number;
  readonly before?: Micros;
  /** So long after its start it answers no more. */
  readonly hangs?: Micros;
  readonly uses: Appetite;
  readonly asks: Asking | null;
}

/** What a program takes where nothing holds it back. */
export interface Appetite {
  readonly milliCpu: number;
  /** Memory at its start, and how much more with each second. */
  readonly bytes: number;
  readonly grows: number;
  /** The same of the disk; absent = it writes nothing. */
  readonly disk?: { readonly bytes: number; readonly grows: number };
}

/** A program asks the pods of its namespace that have a label, `app=cache`, in turn. */
export interface Asking {
  readonly label: string;
  readonly every: Micros;
}

/** Work that comes from outside to the pods with a label: those that are ready share it evenly. */
export interface Load {
  readonly type: 'LOAD';
  readonly namespace: string;
  readonly label: string;
  readonly milliCpu: number;
}

/** From one machine to another and back. Pods go by `default/web`. */
export interface PodMessage {
  readonly type: 'PodQuestion' | 'PodAnswer';
  readonly pod: string;
  readonly uid: string;
  readonly peer: string;
  readonly peerUid: string;
  readonly askedAt: Micros;
}

/** The newest answer that a pod has had. */
export interface RoundTrip {
  /** `default/cache`. */
  readonly peer: string;
  readonly node: string;
  readonly took: Micros;
}

/** Thousandths of a processor. */
export interface CpuUse {
  readonly used: number;
  /** What it would take; more than `used` = it is throttled. */
  readonly wanted: number;
}

/** A file of /etc/kubernetes/manifests, and how its one container does. */
export interface StaticPod {
  readonly type: 'StaticPod';
  readonly manifest: {
    readonly metadata: {
      readonly name: string;
      readonly namespace: string;
      readonly labels: object;
    };
    readonly spec: object;
  };
  readonly container: ContainerStatus;
}

export interface KubeletState extends ProcessState {
  readonly staticPod?: StaticPod;
  readonly spec: KubeletSpec;
  readonly release: Release;
  /** Of the machine, and of its pods: `10.244.1.0/24`; '' = its network plugin takes the Node's `podCIDR`. */
  readonly address: string;
  readonly podRange: string;
  /** --cloud-provider=external: where it stands and which addresses it has is for others to say. */
  readonly isInCloud?: true;
  /** Nodes that have a machine: only these can be reached. */
  readonly neighbours: readonly string[];
  readonly connection: Connection;
  readonly recorder: Recorder;
  readonly loads?: readonly Load[];
  readonly machine: Machine;
  readonly startedAt: Micros;
  readonly node: NodeKeeping;
  readonly pressure: Pressure;
  /** By the pods' uids. */
  readonly workers: SortedMap<PodWorker>;
  /** How long containers and images that fail are left alone, by what fails. */
  readonly backoffs: SortedMap<Backoff>;
  /** Claims and volumes of the pods whose volumes it is trying to mount. */
  readonly fetched: Readonly<Record<string, Fetched>>;
  /** Only where the cluster has disks to attach. */
  readonly storage?: 'csi' | 'in-tree';
  /** The disks of its pods by their uids; after a start it finds them again in the pods' folders. */
  readonly disks?: Readonly<
    Record<string, { readonly names: readonly string[]; readonly awaitedUntil: Micros | null }>
  >;
  /** Pods whose status the API server does not know yet, in the order in which they changed. */
  readonly unsent: readonly string[];
  /** The pod whose status is on its way; '' = none. */
  readonly sending: string;
  /** Images are pulled one after the other: when the last one in line is there. */
  readonly pullsUntil: Micros;
  /** What it has drawn so far. */
  readonly draws: number;
}

/** What is done to it besides what is done to every process. `pod` is `default/web-1`; without a container all of them. */
export interface KillContainerBody {
  readonly type: 'KILL_CONTAINER';
  readonly pod: string;
  readonly container?: string;
}

/** What the kubelet has told of its node, and when it does so again. */
export interface NodeKeeping {
  /** Until `readyAfter` is over. */
  readonly lacksPlugin?: boolean;
  readonly isRegistered: boolean;
  /** Failed tries to register, in a row. */
  readonly failures: number;
  /** As it was written last; null = it has to look. */
  readonly lease: Lease | null;
  readonly reportedAt: Micros | null;
  /** Added to the time until the next report, so that not all nodes report at once. */
  readonly reportDelay: Micros;
}

/** The machine beside the kubelet, containerd above all: it goes on when the kubelet does not. */
export interface Machine {
  /** How often it has been switched on. */
  readonly boots: number;
  /** When it lost its power; null = it has it. */
  readonly offSince: Micros | null;
  /** Bytes by full references: `docker.io/library/nginx:1.27`. */
  readonly images: SortedMap<number>;
  /** By their uids. */
  readonly pods: SortedMap<RuntimePod>;
  /** Last number of the address that was given out last. */
  readonly lastAddress: number;
  /** Containers made so far. */
  readonly made: number;
  /** Bytes that something outside of all pods has taken. */
  readonly taken?: Readonly<Partial<Record<Scarce, number>>>;
  /** Starts by full references, of images whose first ones are special. */
  readonly starts?: Readonly<Record<string, number>>;
}

/** A pod as containerd knows it. */
export interface RuntimePod {
  readonly uid: string;
  readonly name: string;
  readonly namespace: string;
  /** What its containers share, the network above all; null = it was never made. */
  readonly sandbox: Sandbox | null;
  /** In the order in which they were started; of each name the last two are kept. */
  readonly containers: readonly RuntimeContainer[];
  readonly answer?: RoundTrip;
  /** What its programs do at each further start. */
  readonly fault?: Fault;
}
export interface Sandbox {
  readonly address: string;
  readonly since: Micros;
  /** Lost when the machine was switched off: a new one has to be made. */
  readonly isReady: boolean;
}

export interface RuntimeContainer {
  /** 64 hexadecimal digits. */
  readonly id: string;
  readonly name: string;
  /** Full reference. */
  readonly image: string;
  readonly restarts: number;
  readonly startedAt: Micros;
  readonly program: Program;
  /** What it would be without the fault that it has been given. */
  readonly healthy?: Program;
  readonly cgroup: Cgroup;
  /** When and how it ends, or has ended; null = it runs until somebody stops it. */
  readonly end: ContainerEnd | null;
}
/** What the kernel is told of a container's request and limits; a limit of 0 is none. */
export interface Cgroup {
  readonly shares: number;
  readonly milliCpu: number;
  readonly bytes: number;
}
export interface ContainerEnd {
  readonly at: Micros;
  readonly exitCode: number;
  /** `Completed`, `Error`, `OOMKilled`, `Unknown`. */
  readonly reason: string;
}

/** What a container's program does, as far as it can be told from outside. Times count from its start. */
export interface Program {
  readonly ends: { readonly after: Micros; readonly exitCode: number } | null;
  /** It answers probes from then on; null = never. */
  readonly answers: Micros | null;
  /** From then on it takes connections and says nothing. */
  readonly hangs?: Micros;
  /** How long it takes to end after SIGTERM; null = it does not hear it. */
  readonly stops: Micros | null;
  /** Ports on which it listens; none = on whichever it is asked. */
  readonly ports: readonly number[];
  /** It serves files and knows no path but `/`. */
  readonly isWebServer: boolean;
  readonly uses: Appetite;
  readonly asks: Asking | null;
  /** Files that it makes and removes. */
  readonly files: readonly { readonly path: string; readonly from: Micros; readonly to: Micros }[];
}

/** States of a pod worker, as its chart has them. */
export type WorkerState =
  | 'idle'
  | 'creatingSandbox'
  | 'pulling'
  | 'starting'
  | 'stopping'
  | 'terminating'
  | 'terminated';

/** Whoever looks after one pod: one thing at a time (pkg/kubelet/pod_workers.go). */
export interface PodWorker {
  /** As the API server told it last. */
  readonly pod: Pod;
  /** The API server has forgotten it. */
  readonly isGone: boolean;
  readonly chart: ChartState<unknown>;
  /** The round of work that it is in; null = it waits. */
  readonly round: Round | null;
  /** Something has changed in the middle of a round: the next one follows at once. */
  readonly isBehind: boolean;
  /** When it has seen its containers last. */
  readonly lookedAt: Micros;
  /** Something could not be done in this round: it tries again later. */
  readonly hasFailed: boolean;
  /** Why containers do not start, by their names (reason_cache.go). */
  readonly reasons: Readonly<Record<string, Why>>;
  readonly probes: readonly ProbeWorker[];
  /** Seconds that its containers get to end; 0 = nobody has asked them yet. */
  readonly grace: number;
  readonly status: PodStatus;
  /** Counts changes of `status`. */
  readonly version: number;
  /** The newest version that the API server has. */
  readonly sentVersion: number;
  /** The API server was told that nothing is left of it. */
  readonly isDeleted: boolean;
  readonly verdict?: Verdict;
}
export interface Why {
  /** `CrashLoopBackOff`, `ErrImagePull`. */
  readonly reason: string;
  readonly message: string;
}
export interface Round {
  readonly since: Micros;
  /** What it is doing now ends then. */
  readonly until: Micros;
  /** The container that it deals with; '' = the whole pod. */
  readonly container: string;
  /** Containers that it has tried to start in this round. */
  readonly done: readonly string[];
  /** Of an image: when it was asked for, and when its turn came. */
  readonly pull: { readonly askedAt: Micros; readonly from: Micros } | null;
}

export type ProbeType = 'startup' | 'liveness' | 'readiness';
/** One probe of one container (pkg/kubelet/prober/worker.go). */
export interface ProbeWorker {
  readonly container: string;
  readonly type: ProbeType;
  /** Its ticks count from here. */
  readonly since: Micros;
  /** Id of the container that the result is about; '' = none yet. */
  readonly target: string;
  readonly result: 'unknown' | 'success' | 'failure';
  readonly last: 'success' | 'failure' | null;
  /** How often `last` came in a row. */
  readonly run: number;
  /** It has decided, and waits for another container. */
  readonly isOnHold: boolean;
  readonly probedAt: Micros;
}

/** client-go util/flowcontrol/backoff.go. */
export interface Backoff {
  readonly wait: Micros;
  readonly at: Micros;
}

/** As a bystander sees it. */
export interface KubeletView {
  readonly kind: 'kubelet';
  /** `kubelet/node-a`. */
  readonly id: string;
  readonly name: string;
  readonly status: 'running' | 'stopped' | 'paused';
  /** The machine is off: not only its kubelet is gone. */
  readonly isOff: boolean;
  /** '' = it stands in none, or has not joined yet. */
  readonly zone: string;
  /** Pods whose containers are on the machine, known to the API server or not. */
  readonly pods: readonly NodePodView[];
  /** Full references of the images on its disk. */
  readonly images: readonly string[];
  readonly loads?: readonly Load[];
  readonly filled?: readonly FillBody['what'][];
}
export interface NodePodView {
  /** As the object's own view: `pod/default/web-1`. */
  readonly id: string;
  readonly uid: string;
  /** Of its worker; null = the kubelet does not run, or knows nothing of it. */
  readonly worker: WorkerState | null;
  readonly address: string;
  readonly cpu: CpuUse;
  readonly answer: RoundTrip | null;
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
  /** The API server has not answered since then. */
  | { readonly asked: Micros };
