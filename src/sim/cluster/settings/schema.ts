/** Schema of a scenario's cluster settings, and its conversion to a `ClusterSpec`. */

import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { client } from '../../clients/etcdctl/schema';
import { manifests } from '../../clients/kubectl/schema';
import {
  compileCostSettings,
  requestCostsSchema,
  standsForSchema,
} from '../../control-plane/apiserver/load/schema';
import { apiserverSchema, compileApiServerSpec } from '../../control-plane/apiserver/schema';
import {
  choiceSchema,
  cloudSchema,
  compileCloudSpec,
} from '../../control-plane/cloud-controller-manager/schema';
import { compileControllersSpec, controllers } from '../../control-plane/controller-manager/schema';
import { etcd, toEtcdSpec } from '../../control-plane/etcd/schema';
import { compileSchedulerSpec, scheduler } from '../../control-plane/scheduler/schema';
import { createConsistencyNetwork } from '../../databases/runtime/network';
import { lab, type RawConsistency, toConsistencySpec } from '../../databases/schema';
import {
  DEFAULT_VERSION,
  formatReleaseVersion,
  isNewerThanKnown,
  NEWEST_VERSION,
  OLDEST_MINOR,
  parseVersion,
  toKnownVersion,
  type Version,
} from '../../kube/api/release';
import { FEATURE_GATES } from '../../kube/api/releaseChanges';
import { parseTime } from '../../kube/api/time';
import type { ClusterSpec, KubeSpec } from '../../kube/config/spec';
import { listControlPlaneNodes } from '../../kube/config/topology';
import {
  compileControlPlaneSpec,
  controlPlaneSchema,
  listAllNodes,
  withControlPlane,
} from '../../machines/os/schema';
import {
  buildZoneLinks,
  compileKubeletSpecs,
  compileZones,
  images,
  nodes,
  workloadCalls,
  zones,
} from '../../nodes/kubelet/schema';
import { storageSchema } from '../../nodes/storage/schema';
import { networkSchema } from './networkSchema';

const NEWEST_RELEASE = formatReleaseVersion(NEWEST_VERSION).slice(1);
const RELEASE_HELP = `write a release such as ${NEWEST_RELEASE}`;

/** YAML reads an unquoted `1.30` as the number 1.3. */
function readVersion(input: string | number): Version | null {
  if (typeof input === 'string') return parseVersion(input);
  return Number(input.toFixed(2)) === input ? parseVersion(input.toFixed(2)) : null;
}

const releaseSchema = v.pipe(
  v.union([v.string(), v.number()], RELEASE_HELP),
  v.check((input) => readVersion(input) !== null, RELEASE_HELP),
  v.transform((input) => readVersion(input) ?? DEFAULT_VERSION),
  v.check(({ minor }) => minor >= OLDEST_MINOR, `write 1.${OLDEST_MINOR} or a later release`),
);

const INSTANT_HELP = 'write a date and time such as 2026-01-05T09:00:00Z';
const timestampSchema = v.pipe(
  v.string(INSTANT_HELP),
  v.check(
    (text) => parseTime(text) >= 0,
    ({ input }) =>
      /^\d{4}-\d\d-\d\d$/.test(input) ? `add the time: ${input}T00:00:00Z` : INSTANT_HELP,
  ),
  v.transform(parseTime),
);

const featureGatesSchema = v.record(
  v.picklist(FEATURE_GATES, `write a feature gate that Orrery models: ${FEATURE_GATES.join(', ')}`),
  v.boolean('write true or false'),
);

const urlsSchema = v.record(
  v.pipe(v.string(), v.regex(/^https?:\/\/\S+$/, 'write a URL that starts with https://')),
  v.string('write the text of the file'),
);

/** Settings that apply only to clusters with nodes. */
export const kubeSettingsFields = {
  controlPlane: v.optional(controlPlaneSchema),
  images: v.optional(images, {}),
  calls: v.optional(workloadCalls),
  cloud: v.optional(cloudSchema),
  storage: v.optional(storageSchema),
  networkPlugin: v.optional(choiceSchema(['installed', 'missing'])),
  zones: v.optional(zones),
  metrics: v.optional(v.boolean('write true or false')),
  requestCosts: v.optional(requestCostsSchema),
  standsFor: v.optional(standsForSchema),
  urls: v.optional(urlsSchema),
  apiserver: v.optional(apiserverSchema, {}),
  scheduler: v.optional(scheduler, {}),
  controllers: v.optional(controllers, {}),
};

export const clusterSchema = v.strictObject({
  etcd: v.optional(etcd, {}),
  network: v.optional(networkSchema, {}),
  clients: v.optional(v.pipe(v.array(client), v.maxLength(32)), []),
  lab: v.optional(v.nullable(lab), null),
  /** If nodes are given, Kubernetes runs on top of this etcd. */
  nodes: v.optional(v.nullable(nodes), null),
  ...kubeSettingsFields,
});

type RawCluster = InferOutput<typeof clusterSchema>;

/** A scenario's top-level Kubernetes fields, outside `cluster`. */
export const kubernetesFields = {
  /** Manifests in `kubectl apply` format, applied as soon as the API server is serving. */
  objects: v.optional(manifests, []),
  kubeVersion: v.optional(releaseSchema, formatReleaseVersion(DEFAULT_VERSION).slice(1)),
  featureGates: v.optional(featureGatesSchema, {}),
  /** The date and time of t = 0. */
  start: v.optional(timestampSchema, '2026-01-05T09:00:00Z'),
};
type RawKubernetes = {
  [F in keyof typeof kubernetesFields]: InferOutput<(typeof kubernetesFields)[F]>;
};

export function toClusterSpec(
  raw: RawCluster,
  kubeFields: RawKubernetes & { readonly etcdVersion?: Version | undefined },
): ClusterSpec {
  if (raw.lab !== null) return toConsistencyClusterSpec(raw, raw.lab);
  const workers = raw.nodes ?? [];
  const controlPlane =
    raw.controlPlane &&
    compileControlPlaneSpec(
      raw.controlPlane,
      workers.map(({ name }) => name),
      raw.etcd.members,
    );
  const kubelets = compileKubeletSpecs(
    controlPlane && raw.controlPlane
      ? listAllNodes(workers, controlPlane, raw.controlPlane)
      : workers,
    raw.images,
    (raw.networkPlugin ?? (controlPlane?.isEmpty && 'missing')) === 'missing',
    raw.calls,
  );
  const zoneHosts = compileZones(kubelets, raw.zones);
  // Explicit link settings come last so that they override the zone defaults.
  const links = [...buildZoneLinks(zoneHosts, raw.zones), ...raw.network.links];
  const members =
    controlPlane?.externalEtcd.length === 0
      ? listControlPlaneNodes(controlPlane).map(({ name }) => name)
      : raw.etcd.members;
  const kube: KubeSpec | null = raw.nodes && {
    release: {
      ...toKnownVersion(kubeFields.kubeVersion),
      featureGates: kubeFields.featureGates,
    },
    ...(isNewerThanKnown(kubeFields.kubeVersion) && {
      unknownVersion: kubeFields.kubeVersion,
    }),
    epoch: kubeFields.start,
    objects: kubeFields.objects,
    apiserver: compileApiServerSpec(raw.apiserver),
    scheduler: compileSchedulerSpec(raw.scheduler),
    controllers: compileControllersSpec(raw.controllers, Boolean(raw.cloud ?? controlPlane)),
    ...(raw.cloud && {
      cloud: compileCloudSpec(raw.cloud, raw.controllers.flags['cluster-cidr']),
    }),
    kubelets,
    ...(zoneHosts && { zones: zoneHosts }),
    ...(raw.storage && { storage: raw.storage }),
    ...(raw.metrics && { hasMetrics: true }),
    ...(hasRequestCosts(raw) && { requestCosts: compileCostSettings(raw.requestCosts) }),
    ...(raw.standsFor && { standsFor: raw.standsFor }),
    ...(raw.urls && { urls: raw.urls }),
  };
  return {
    etcd: toEtcdSpec({ ...raw.etcd, members }, kubeFields),
    network: { ...raw.network, links: links as ClusterSpec['network']['links'] },
    clients: raw.clients.map(({ title: _, ...client }) => client),
    lab: null,
    kube: kube && controlPlane ? withControlPlane(kube, controlPlane) : kube,
  };
}

/** A scale and declared requests would mean nothing without costs, so they turn them on. */
function hasRequestCosts({ requestCosts, standsFor, images }: RawCluster): boolean {
  return Boolean(requestCosts ?? standsFor ?? Object.values(images).some((it) => it.apiRequests));
}

/**
 * The consistency cluster's hosts replace the etcd members, so actions on members apply to them.
 */
function toConsistencyClusterSpec(raw: RawCluster, rawConsistency: RawConsistency): ClusterSpec {
  const consistency = toConsistencySpec(rawConsistency);
  const { loss, duplicate, reorder } = raw.network;
  return {
    etcd: toEtcdSpec({ ...raw.etcd, members: [...consistency.nodes] }),
    network: {
      ...createConsistencyNetwork(consistency, rawConsistency),
      loss,
      duplicate,
      reorder: reorder || !rawConsistency.fifo,
      // Messages on a connection are never reordered, so a non-FIFO consistency cluster uses the
      // raw network.
      raw: raw.network.raw || !rawConsistency.fifo,
    },
    clients: [],
    lab: consistency,
    kube: null,
  };
}
