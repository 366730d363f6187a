/** The Node kind: defaults, validation and table columns. */

import type { Labels, Node } from '../../../kube/api/types';
import { getCidrWarnings } from './addressRules';
import { AGE_COLUMN, column, NAME_COLUMN, NONE_CELL, wideColumn } from './columns';
import { defineKind, type Kind } from './kind';
import { validateNewNode, validateNodeUpdate } from './nodeRules';

export const nodeKind: Kind = defineKind({
  apiVersion: 'v1',
  kind: 'Node',
  resource: 'nodes',
  isNamespaced: false,
  prefix: '/registry/minions/',
  shortNames: ['no'],
  applyDefaults: (object) => {
    const { spec, status } = object as Partial<Node>;
    const syncedSpec = syncPodCidrs(spec ?? {});
    const node = syncedSpec === spec ? object : ({ ...object, spec: syncedSpec } as Node);
    const defaulted = withStatusDefaults(status);
    return defaulted === status ? node : ({ ...node, status: defaulted } as Node);
  },
  // A kubelet registers its node with a status, so the status is kept on create.
  prepareForCreate: (object) => object,
  applyStatusDefaults: (object) => nodeKind.applyDefaults(object),
  validate: (object, before) => [
    ...validateNewNode(object as Node),
    ...(before ? validateNodeUpdate(object as Node, before as Node) : []),
  ],
  getWarnings: (object) => [
    ...('externalID' in (object as Node).spec
      ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes']
      : []),
    ...((object as Node).spec.podCIDRs ?? []).flatMap((cidr, i) =>
      getCidrWarnings(`spec.podCIDRs[${i}]`, cidr),
    ),
  ],
  fields: (object) => ({
    'spec.unschedulable': String((object as Node).spec.unschedulable === true),
  }),
  columns: [
    NAME_COLUMN,
    column<Node>('Status', formatNodeStatus),
    column<Node>(
      'Roles',
      ({ metadata }) => getNodeRoles(metadata.labels ?? {}).join(',') || NONE_CELL,
    ),
    AGE_COLUMN,
    column<Node>('Version', ({ status }) => status.nodeInfo?.kubeletVersion ?? ''),
    wideColumn<Node>('Internal-IP', (node) => getNodeAddress(node, 'InternalIP')),
    wideColumn<Node>('External-IP', (node) => getNodeAddress(node, 'ExternalIP')),
    wideColumn<Node>('OS-Image', ({ status }) => status.nodeInfo?.osImage || UNKNOWN),
    { ...wideColumn('Kernel-Version', getKernelVersion), until: 'nodeArchitectureCell' },
    { ...wideColumn('Kernel-Version', formatKernelAndArchitecture), since: 'nodeArchitectureCell' },
    wideColumn<Node>(
      'Container-Runtime',
      ({ status }) => status.nodeInfo?.containerRuntimeVersion || UNKNOWN,
    ),
  ],
});

function getKernelVersion({ status }: Node): string {
  return status.nodeInfo?.kernelVersion || UNKNOWN;
}

function formatKernelAndArchitecture(node: Node): string {
  const architecture = node.status.nodeInfo?.architecture;
  return architecture ? `${getKernelVersion(node)} (${architecture})` : getKernelVersion(node);
}

/** Fields of the status that Go writes even if they are empty. */
const ZERO_STATUS = {
  daemonEndpoints: { kubeletEndpoint: { Port: 0 } },
  nodeInfo: {
    machineID: '',
    systemUUID: '',
    bootID: '',
    kernelVersion: '',
    osImage: '',
    containerRuntimeVersion: '',
    kubeletVersion: '',
    kubeProxyVersion: '',
    operatingSystem: '',
    architecture: '',
  },
};

/** Adds the empty fields, and makes the whole capacity allocatable (SetDefaults_NodeStatus). */
function withStatusDefaults(status: Partial<Node['status']> = {}): Partial<Node['status']> {
  const { capacity, allocatable = capacity, nodeInfo } = status;
  const isComplete =
    'daemonEndpoints' in status && nodeInfo !== undefined && 'kubeProxyVersion' in nodeInfo;
  if (isComplete && allocatable === status.allocatable) return status;
  return {
    ...ZERO_STATUS,
    ...status,
    ...(allocatable !== undefined && { allocatable }),
    nodeInfo: { ...ZERO_STATUS.nodeInfo, ...nodeInfo },
  };
}

const UNKNOWN = '<unknown>';

/** An Unknown Ready condition prints as NotReady, like a False one. */
function formatNodeStatus({ spec, status }: Node): string {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  const readiness =
    ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return spec.unschedulable === true ? `${readiness},SchedulingDisabled` : readiness;
}

const ROLE_LABEL_PREFIX = 'node-role.kubernetes.io/';

export function getNodeRoles(labels: Labels): readonly string[] {
  const roles = Object.entries(labels).flatMap(([key, value]) => {
    if (key.startsWith(ROLE_LABEL_PREFIX))
      return key.length > ROLE_LABEL_PREFIX.length ? [key.slice(ROLE_LABEL_PREFIX.length)] : [];
    return key === 'kubernetes.io/role' && value !== '' ? [value] : [];
  });
  return [...new Set(roles)].sort();
}

function getNodeAddress({ status }: Node, kind: string): string {
  return status.addresses?.find(({ type }) => type === kind)?.address ?? NONE_CELL;
}

/**
 * If podCIDR and podCIDRs disagree, the older podCIDR wins (Convert_v1_NodeSpec_To_core_NodeSpec).
 */
function syncPodCidrs(spec: Node['spec']): Node['spec'] {
  const { podCIDR, podCIDRs: [first] = [] } = spec;
  if (podCIDR) return podCIDR === first ? spec : { ...spec, podCIDRs: [podCIDR] };
  return first ? { ...spec, podCIDR: first } : spec;
}
