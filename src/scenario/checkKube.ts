import { namedEntities, namedMachines } from '../components/names';
import { faultsOfScheduler } from '../components/scheduler/schema';
import { clusterOf, kubernetes, kubeSettings } from '../components/schema';
import type { ClusterSpec } from '../components/spec';
import { type Finding, finding, type Path } from './findings';
import type { RawDocument } from './schema';

/** What a document says of its Kubernetes, and a schema cannot see. */

/** Parts of a cluster by the names that people know them by; '' = nobody plays them here. */
const COMPONENTS: Readonly<Record<string, string>> = {
  'kube-apiserver': 'apiserver',
  'api-server': 'apiserver',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controllers',
  'controller-manager': 'controllers',
  kubelet: 'nodes',
  kubelets: 'nodes',
  workers: 'nodes',
  'kube-proxy': '',
  'cloud-controller-manager': 'cloud',
  'core-dns': '',
  coredns: '',
  'kube-dns': '',
  containerd: '',
  'metrics-server': 'metrics',
  'ingress-controller': '',
  cni: '',
};

/** An unknown field of `cluster` may well be a component that people know by another name, or miss here. */
export function namedComponent(found: Finding): Finding {
  const [root, field, ...rest] = found.path;
  if (root !== 'cluster' || typeof field !== 'string' || rest.length > 0 || !found.atKey)
    return found;
  const name = field.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase();
  const here = Object.hasOwn(COMPONENTS, name) ? COMPONENTS[name] : undefined;
  if (here === undefined) return found;
  return here === ''
    ? { ...found, message: notModelled(name), remedy: 'leave it out; the cluster runs without it' }
    : { ...found, message: `${name} is called ${here} here`, remedy: `write ${here}` };
}

/** Why there is no process of that name; null = nobody knows such a component. */
export function missingProcess(name: string): string | null {
  return Object.hasOwn(COMPONENTS, name) && COMPONENTS[name] === '' ? notModelled(name) : null;
}

function notModelled(name: string): string {
  return `${name} is not modelled yet`;
}

/** Fields that nobody reads where there are no nodes. */
const FIELDS = Object.keys(kubernetes);
const SETTINGS = Object.keys(kubeSettings);

/** `written` = the document before its defaults. */
export function checkKube(written: object, document: RawDocument): Finding[] {
  const { cluster } = document;
  if (cluster.nodes === null || cluster.lab !== null)
    return misplaced(written, cluster.lab !== null);
  const { members, learners } = cluster.etcd;
  const taken = new Set([...(Array.isArray(members) ? members : []), ...learners]);
  const ofNodes = cluster.nodes.flatMap(({ name }, i) =>
    taken.has(name)
      ? [
          finding(
            ['cluster', 'nodes', i, 'name'],
            `${name} is a member of etcd already`,
            'give the node a name of its own, such as node-a',
          ),
        ]
      : [],
  );
  const spec = clusterOf(cluster, document);
  const entities = namedEntities(spec, []);
  const names = entities.map((id) => id.slice(id.indexOf('/') + 1));
  const ofScheduler = faultsOfScheduler(cluster.scheduler, names).map(({ path, message, remedy }) =>
    finding(['cluster', 'scheduler', ...path], message, remedy),
  );
  const { mirrorOn, replicas } = cluster.controllers;
  const ofMirrors = mirrorOn.flatMap((node, i) =>
    i < replicas && mirrorOn.indexOf(node) === i && entities.includes(`kubelet/${node}`)
      ? []
      : finding(
          ['cluster', 'controllers', 'mirrorOn', i],
          `no mirror pod can stand on ${node}`,
          'name nodes of the cluster, a different one for each copy',
        ),
  );
  return [
    ...ofNodes,
    ...ofScheduler,
    ...ofMirrors,
    ...ofZones(document, spec),
    ...ofStorage(document),
  ];
}

function ofZones({ cluster }: RawDocument, spec: ClusterSpec): Finding[] {
  const nodes = new Set(cluster.nodes?.map(({ name }) => name));
  const free = new Set(namedMachines(spec, []).filter((name) => !nodes.has(name)));
  return Object.entries(cluster.zones?.holds ?? {}).flatMap(([zone, names]) =>
    names.flatMap((name, i) =>
      free.delete(name)
        ? []
        : finding(
            ['cluster', 'zones', 'holds', zone, i],
            `zone ${zone} cannot hold ${name}`,
            'name members of etcd and processes of the control plane, each once; a node says its zone itself',
          ),
    ),
  );
}

function ofStorage({ cluster: { storage, cloud }, kubeVersion }: RawDocument): Finding[] {
  const wrong = (message: string, remedy: string) => [
    finding(['cluster', 'storage'], message, remedy),
  ];
  if (storage === undefined || storage.driver === 'local') return [];
  if (!cloud) return wrong('these disks lie in a cloud', 'add cloud: {}, or write storage: local');
  return storage.driver === 'in-tree' && kubeVersion.minor > 22
    ? wrong(
        'from 1.23 on this plugin hands its work to CSI',
        'write kubeVersion: 1.22.17, or storage: csi',
      )
    : [];
}

function misplaced(written: object, hasLab: boolean): Finding[] {
  const { cluster = {} } = written as { readonly cluster?: object };
  const paths: Path[] = [
    ...FIELDS.filter((field) => field in written).map((field) => [field]),
    ...[...SETTINGS, ...(hasLab ? ['nodes'] : [])]
      .filter((field) => field in cluster)
      .map((field) => ['cluster', field]),
  ];
  return paths.map((path) =>
    hasLab
      ? finding(path, 'a laboratory has no Kubernetes', 'leave this out, or remove cluster.lab')
      : finding(path, 'this run has no Kubernetes', 'add cluster: { nodes: 3 }, or leave this out'),
  );
}
