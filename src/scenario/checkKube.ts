/** Checks of a scenario's Kubernetes settings that the schema cannot express. */

import { listEntityIds, listHostNames } from '../sim/entityNames';
import { validateSchedulers } from '../sim/scheduler/schema';
import { kubernetesFields, kubeSettingsFields, toClusterSpec } from '../sim/schema';
import type { ClusterSpec } from '../sim/spec';
import { createFinding, type DocumentPath, type Finding } from './findings';
import type { RawDocument } from './schema';

/** Maps common component names to their scenario field; '' means the component is not modeled. */
const COMPONENT_ALIASES: Readonly<Record<string, string>> = {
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

/**
 * An unknown field of `cluster` may be a component under another name, or one that is not modeled.
 */
export function explainUnknownComponent(unknownField: Finding): Finding {
  const [root, field, ...rest] = unknownField.path;
  if (root !== 'cluster' || typeof field !== 'string' || rest.length > 0 || !unknownField.atKey)
    return unknownField;
  const name = field.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase();
  const canonicalName = Object.hasOwn(COMPONENT_ALIASES, name)
    ? COMPONENT_ALIASES[name]
    : undefined;
  if (canonicalName === undefined) return unknownField;
  return canonicalName === ''
    ? {
        ...unknownField,
        message: formatNotModeled(name),
        remedy: 'leave it out; the cluster runs without it',
      }
    : {
        ...unknownField,
        message: `${name} is called ${canonicalName} here`,
        remedy: `write ${canonicalName}`,
      };
}

/** Explains that a known component is not modeled; null for any other name. */
export function explainMissingProcess(name: string): string | null {
  return Object.hasOwn(COMPONENT_ALIASES, name) && COMPONENT_ALIASES[name] === ''
    ? formatNotModeled(name)
    : null;
}

function formatNotModeled(name: string): string {
  return `${name} is not modelled yet`;
}

/** Fields that have no effect without nodes. */
const KUBERNETES_FIELDS = Object.keys(kubernetesFields);
const KUBERNETES_SETTINGS = Object.keys(kubeSettingsFields);

/** `rawDocument` is the document before defaults are applied. */
export function checkKube(rawDocument: object, document: RawDocument): Finding[] {
  const { cluster } = document;
  if (cluster.nodes === null || cluster.lab !== null)
    return checkUnusedKubeFields(rawDocument, cluster.lab !== null);
  const { members, learners } = cluster.etcd;
  const taken = new Set([...(Array.isArray(members) ? members : []), ...learners]);
  const nodeFindings = cluster.nodes.flatMap(({ name }, i) =>
    taken.has(name)
      ? [
          createFinding(
            ['cluster', 'nodes', i, 'name'],
            `${name} is a member of etcd already`,
            'give the node a name of its own, such as node-a',
          ),
        ]
      : [],
  );
  const spec = toClusterSpec(cluster, document);
  const entities = listEntityIds(spec, []);
  const names = entities.map((id) => id.slice(id.indexOf('/') + 1));
  const schedulerFindings = validateSchedulers(cluster.scheduler, names).map(
    ({ path, message, remedy }) =>
      createFinding(['cluster', 'scheduler', ...path], message, remedy),
  );
  const { mirrorOn, replicas } = cluster.controllers;
  const mirrorFindings = mirrorOn.flatMap((node, i) =>
    i < replicas && mirrorOn.indexOf(node) === i && entities.includes(`kubelet/${node}`)
      ? []
      : createFinding(
          ['cluster', 'controllers', 'mirrorOn', i],
          `no mirror pod can stand on ${node}`,
          'name nodes of the cluster, a different one for each copy',
        ),
  );
  return [
    ...nodeFindings,
    ...schedulerFindings,
    ...mirrorFindings,
    ...checkZones(document, spec),
    ...checkStorage(document),
  ];
}

function checkZones({ cluster }: RawDocument, spec: ClusterSpec): Finding[] {
  const nodes = new Set(cluster.nodes?.map(({ name }) => name));
  const unassigned = new Set(listHostNames(spec, []).filter((name) => !nodes.has(name)));
  return Object.entries(cluster.zones?.holds ?? {}).flatMap(([zone, names]) =>
    names.flatMap((name, i) =>
      unassigned.delete(name)
        ? []
        : createFinding(
            ['cluster', 'zones', 'holds', zone, i],
            `zone ${zone} cannot hold ${name}`,
            'name members of etcd and processes of the control plane, each once; a node says its zone itself',
          ),
    ),
  );
}

function checkStorage({ cluster: { storage, cloud }, kubeVersion }: RawDocument): Finding[] {
  const createFindings = (message: string, remedy: string) => [
    createFinding(['cluster', 'storage'], message, remedy),
  ];
  if (storage === undefined || storage.driver === 'local') return [];
  if (!cloud)
    return createFindings('these disks lie in a cloud', 'add cloud: {}, or write storage: local');
  return storage.driver === 'in-tree' && kubeVersion.minor > 22
    ? createFindings(
        'from 1.23 on this plugin hands its work to CSI',
        'write kubeVersion: 1.22.17, or storage: csi',
      )
    : [];
}

function checkUnusedKubeFields(rawDocument: object, hasLab: boolean): Finding[] {
  const { cluster = {} } = rawDocument as { readonly cluster?: object };
  const paths: DocumentPath[] = [
    ...KUBERNETES_FIELDS.filter((field) => field in rawDocument).map((field) => [field]),
    ...[...KUBERNETES_SETTINGS, ...(hasLab ? ['nodes'] : [])]
      .filter((field) => field in cluster)
      .map((field) => ['cluster', field]),
  ];
  return paths.map((path) =>
    hasLab
      ? createFinding(
          path,
          'a laboratory has no Kubernetes',
          'leave this out, or remove cluster.lab',
        )
      : createFinding(
          path,
          'this run has no Kubernetes',
          'add cluster: { nodes: 3 }, or leave this out',
        ),
  );
}
