import type { InferOutput } from 'valibot';
import * as v from 'valibot';
import { FEATURE_GATES } from '../kube/release';
import { parseTime } from '../kube/time';
import { apiserver, apiserverOf } from './apiserver/schema';
import { client } from './client/schema';
import { cloud, cloudOf } from './cloud/schema';
import { controllers, controllersOf } from './controllers/schema';
import { etcd, etcdOf } from './etcd/schema';
import { manifests } from './kubectl/schema';
import { images, kubeletsOf, nodes, zoneLinks, zones, zonesOf } from './kubelet/schema';
import { lab, labOf, type RawLab } from './laboratory/schema';
import { labNetwork } from './laboratory/sim/network';
import { network } from './network/schema';
import { scheduler, schedulerOf } from './scheduler/schema';
import type { ClusterSpec } from './spec';
import { storage } from './storage/schema';

/** Minor releases whose rules and words some component here tells apart. */
const KNOWN = { from: 18, to: 35 };

const release = v.pipe(
  v.string(({ input }) => `write a release in quotation marks: ${JSON.stringify(`${input}.9`)}`),
  v.regex(/^v?1\.\d{2}\.\d{1,2}$/, ({ input }) =>
    /^v?1\.\d\d$/.test(input)
      ? `write the patch as well: ${input}.9`
      : 'write a release such as 1.34.9',
  ),
  v.check(
    (text) => minorOf(text) >= KNOWN.from && minorOf(text) <= KNOWN.to,
    `releases from 1.${KNOWN.from} to 1.${KNOWN.to} are known here`,
  ),
  v.transform((text) => ({ minor: minorOf(text), patch: Number(text.split('.')[2]) })),
);

function minorOf(text: string): number {
  return Number(text.split('.')[1]);
}

const INSTANT_HELP = 'write a date and time such as 2026-01-05T09:00:00Z';
const instant = v.pipe(
  v.string(INSTANT_HELP),
  v.check(
    (text) => parseTime(text) >= 0,
    ({ input }) =>
      /^\d{4}-\d\d-\d\d$/.test(input) ? `write the time as well: ${input}T00:00:00Z` : INSTANT_HELP,
  ),
  v.transform(parseTime),
);

const gates = v.record(
  v.picklist(FEATURE_GATES, `write one that some rule here asks: ${FEATURE_GATES.join(', ')}`),
  v.boolean('write true or false'),
);

/** Settings that mean nothing without nodes. */
export const kubeSettings = {
  images: v.optional(images, {}),
  cloud: v.optional(cloud),
  storage: v.optional(storage),
  zones: v.optional(zones),
  metrics: v.optional(v.boolean('write true or false')),
  apiserver: v.optional(apiserver, {}),
  scheduler: v.optional(scheduler, {}),
  controllers: v.optional(controllers, {}),
};

export const cluster = v.strictObject({
  etcd: v.optional(etcd, {}),
  network: v.optional(network, {}),
  clients: v.optional(v.pipe(v.array(client), v.maxLength(32)), []),
  lab: v.optional(v.nullable(lab), null),
  /** With nodes, Kubernetes runs over this etcd. */
  nodes: v.optional(v.nullable(nodes), null),
  ...kubeSettings,
});

type RawCluster = InferOutput<typeof cluster>;

/** What a document says of its Kubernetes beside the machines. */
export const kubernetes = {
  /** Manifests as `kubectl apply` takes them; they are applied as soon as the API server answers. */
  objects: v.optional(manifests, []),
  kubeVersion: v.optional(release, '1.34.9'),
  featureGates: v.optional(gates, {}),
  /** The date and time of t = 0. */
  start: v.optional(instant, '2026-01-05T09:00:00Z'),
};
type RawKubernetes = { [F in keyof typeof kubernetes]: InferOutput<(typeof kubernetes)[F]> };

export function clusterOf(raw: RawCluster, around: RawKubernetes): ClusterSpec {
  if (raw.lab !== null) return laboratoryOf(raw, raw.lab);
  const kubelets = kubeletsOf(raw.nodes ?? [], raw.images);
  const placed = zonesOf(kubelets, raw.zones);
  // What is said of a single link holds, so it comes last.
  const links = [...zoneLinks(placed, raw.zones), ...raw.network.links];
  return {
    etcd: etcdOf(raw.etcd),
    network: { ...raw.network, links: links as ClusterSpec['network']['links'] },
    clients: raw.clients.map(({ title: _, ...client }) => client),
    lab: null,
    kube:
      raw.nodes === null
        ? null
        : {
            release: { ...around.kubeVersion, featureGates: around.featureGates },
            epoch: around.start,
            objects: around.objects,
            apiserver: apiserverOf(raw.apiserver),
            scheduler: schedulerOf(raw.scheduler),
            controllers: controllersOf(raw.controllers, Boolean(raw.cloud)),
            ...(raw.cloud && { cloud: cloudOf(raw.cloud, raw.controllers.flags['cluster-cidr']) }),
            kubelets,
            ...(placed && { zones: placed }),
            ...(raw.storage && { storage: raw.storage }),
            ...(raw.metrics && { hasMetrics: true }),
          },
  };
}

/** The laboratory's machines take the members' place: what is done to members is done to them. */
function laboratoryOf(raw: RawCluster, written: RawLab): ClusterSpec {
  const lab = labOf(written);
  const { loss, duplicate, reorder } = raw.network;
  return {
    etcd: etcdOf({ ...raw.etcd, members: [...lab.nodes] }),
    network: {
      ...labNetwork(lab, written),
      loss,
      duplicate,
      reorder: reorder || !written.fifo,
      // On a connection nothing overtakes anything.
      raw: raw.network.raw || !written.fifo,
    },
    clients: [],
    lab,
    kube: null,
  };
}
