/** The types of a scenario's settings for a kubelet, and for the behavior of container images. */

import type { Micros } from '../../base/kernel/types';
import type { Labels, ResourceList, Taint } from '../api/types';
import type { ImageApiRequest } from './apiRequestSchema';

export interface KubeletSpec {
  /** Node name. */
  readonly name: string;
  readonly capacity: ResourceList;
  readonly labels: Labels;
  readonly taints: readonly Taint[];
  /** Configured images by reference. Any other image behaves as the catalog says. */
  readonly images: Readonly<Record<string, ImageSpec>>;
  /** What the pods of each workload call, by its `NAMESPACE/NAME`. Absent if the scenario names none. */
  readonly calls?: WorkloadCalls;
  /** References of the images that are on disk from the start. */
  readonly pulled: readonly string[];
  /** The node stays off and unregistered until it is started. */
  readonly joinsLater: boolean;
  /** Until it has been started, the node does not count as part of the cluster. */
  readonly isAddable?: true;
  /** After each start the network plugin is missing for this long, so the node is not Ready. */
  readonly readyAfter?: Micros;
  /** The host starts without a network plugin, and is not Ready until an agent installs one. */
  readonly needsNetworkAgent?: true;
  /** Paths that the host has besides the standard ones. A directory ends with a slash. */
  readonly paths?: readonly string[];
  readonly eviction: {
    readonly thresholds: readonly EvictionThreshold[];
    /** How long a pressure condition stays after its cause is gone. */
    readonly transition: Micros;
    /** Maximum grace period in seconds for a pod evicted by a soft threshold. */
    readonly maxPodGrace: number;
  };
}

export type EvictionResource = 'memory' | 'ephemeral-storage';

/** A threshold is met when fewer than `bytes` are available. */
export interface EvictionThreshold {
  readonly resource: EvictionResource;
  readonly bytes: number;
  /** `bytes` as messages print it. */
  readonly quantity: string;
  /** How long the threshold must be met before a pod is evicted; 0 for a hard threshold. */
  readonly grace: Micros;
}

/** An image and the behavior of its default program. Times are in microseconds. */
export interface ImageSpec {
  readonly bytes: number;
  /** The image is in no registry. */
  readonly missing: boolean;
  /** Time from start until it responds to probes, or null for never. */
  readonly ready: Micros | null;
  /** Exit code with which the program exits on its own, or null if it runs until stopped. */
  readonly exits: number | null;
  /** Time from the program's start until it exits with the code `exits`. */
  readonly after: Micros;
  /** If set, `exits` applies only to this many starts on a host. Later starts exit with 0. */
  readonly first?: number;
  /** If set, `exits` applies only to starts before this instant. Later starts exit with 0. */
  readonly before?: Micros;
  /** Time from the program's start until it stops responding; absent if it never hangs. */
  readonly hangs?: Micros;
  readonly uses: ResourceDemand;
  /** The requests that the program sends to other pods, or null if it sends none. */
  readonly asks: PeerRequestSpec | null;
  readonly apiRequests?: readonly ImageApiRequest[];
  /** Absent if the scenario sets none of these fields. */
  readonly contents?: ImageContents;
}

/** What a scenario adds to an image's record in the catalog. */
interface ImageContents {
  readonly user?: string | undefined;
  readonly command?: readonly string[] | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
  readonly files?: Readonly<Record<string, string>> | undefined;
  readonly ports?: readonly number[] | undefined;
  readonly logs?: readonly string[] | undefined;
  readonly http?: readonly Route[] | undefined;
  readonly requires?: readonly string[] | undefined;
}

/** The resources that a program uses when nothing limits it. */
export interface ResourceDemand {
  readonly milliCpu: number;
  /** Memory in use at start. */
  readonly bytes: number;
  /** Bytes of memory added every second. */
  readonly grows: number;
  /** The same for disk. Absent if the program writes nothing. */
  readonly disk?: { readonly bytes: number; readonly grows: number };
  /** Absent if its requests cost nothing. */
  readonly perRequest?: RequestCost;
}

/**
 * A program sends requests, round robin, to the pods in its namespace with a label such as
 * `app=cache`.
 */
export interface PeerRequestSpec {
  readonly label: string;
  /** Interval between requests. */
  readonly every: Micros;
}

export interface Route {
  /** Absent for every path. */
  readonly path?: string;
  /** The route applies only once the program has run for longer than this. */
  readonly after?: Micros;
  /** The default is 200. */
  readonly status?: number;
  readonly body: string;
}

/** The cost of serving one request. */
export interface RequestCost {
  /** CPU time, on one core. */
  readonly cpu: Micros;
  /** Memory that each request occupies for one second. */
  readonly bytes: number;
  readonly calls: readonly DependencyCall[];
}

export type WorkloadCalls = Readonly<Record<string, readonly DependencyCall[]>>;

/** A host that a program resolves and connects to for each request that it serves. */
export interface DependencyCall {
  readonly host: string;
  readonly port: number;
  /** Further attempts after a failure, each with a new lookup. */
  readonly retries: number;
  /** The request is served even if the call fails. */
  readonly isOptional: boolean;
  /** In a workload's call: the pod's variable whose address replaces `host` and `port`. */
  readonly variable?: string;
}
