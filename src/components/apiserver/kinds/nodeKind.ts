import type { Labels, Node } from '../../../kube/types';
import { network } from './addressRules';
import { type Causes, FINE, forbiddenField, invalidValue, required } from './causes';
import { AGE, column, NAME, NONE, wide } from './columns';
import { kind } from './kind';
import { judged } from './metadataRules';
import { taintCauses } from './podRules';

export const nodeKind = kind({
  apiVersion: 'v1',
  kind: 'Node',
  resource: 'nodes',
  isNamespaced: false,
  prefix: '/registry/minions/',
  shortNames: ['no'],
  defaulted: (object) => {
    const { spec, status } = object as Partial<Node>;
    const ranged = withRanges(spec ?? {});
    const node = ranged === spec ? object : ({ ...object, spec: ranged } as Node);
    // SetDefaults_NodeStatus
    return status?.capacity !== undefined && status.allocatable === undefined
      ? ({ ...node, status: { ...status, allocatable: status.capacity } } as Node)
      : node;
  },
  // A kubelet registers its node together with how it is.
  created: (object) =>
    (object as Partial<Node>).status === undefined ? ({ ...object, status: {} } as Node) : object,
  refused: (object, before) => {
    const [{ spec }, old] = [object as Node, (before as Node | null)?.spec];
    if (spec === old) return FINE;
    return [
      ...(spec.taints === old?.taints ? FINE : taintListCauses(spec.taints)),
      ...givenCauses(spec, old),
    ];
  },
  fields: (object) => ({
    'spec.unschedulable': String((object as Node).spec.unschedulable === true),
  }),
  columns: [
    NAME,
    column<Node>('Status', statusOf),
    column<Node>('Roles', ({ metadata }) => rolesOf(metadata.labels ?? {}).join(',') || NONE),
    AGE,
    column<Node>('Version', ({ status }) => status.nodeInfo?.kubeletVersion ?? ''),
    wide<Node>('Internal-IP', (node) => addressOf(node, 'InternalIP')),
    wide<Node>('External-IP', (node) => addressOf(node, 'ExternalIP')),
    wide<Node>('OS-Image', ({ status }) => status.nodeInfo?.osImage || UNKNOWN),
    wide<Node>('Kernel-Version', ({ status }) => status.nodeInfo?.kernelVersion || UNKNOWN),
    wide<Node>(
      'Container-Runtime',
      ({ status }) => status.nodeInfo?.containerRuntimeVersion || UNKNOWN,
    ),
  ],
});

function taintListCauses(taints: Node['spec']['taints'] = []): Causes {
  return taints.flatMap((taint, i) => {
    // The server says metadata here, wherever they stand.
    const field = `metadata.taints[${i}]`;
    return taint.key === '' ? [required(`${field}.key`)] : taintCauses(taint, field);
  });
}

const UNKNOWN = '<unknown>';

/** Who does not answer is as little ready as who says so. */
function statusOf({ spec, status }: Node): string {
  const ready = status.conditions?.find(({ type }) => type === 'Ready');
  const said = ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady';
  return spec.unschedulable === true ? `${said},SchedulingDisabled` : said;
}

const ROLE = 'node-role.kubernetes.io/';

export function rolesOf(labels: Labels): readonly string[] {
  const roles = Object.entries(labels).flatMap(([key, value]) => {
    if (key.startsWith(ROLE)) return key.length > ROLE.length ? [key.slice(ROLE.length)] : [];
    return key === 'kubernetes.io/role' && value !== '' ? [value] : [];
  });
  return [...new Set(roles)].sort();
}

function addressOf({ status }: Node, kind: string): string {
  return status.addresses?.find(({ type }) => type === kind)?.address ?? NONE;
}

/** Where the two fields disagree the older one holds (Convert_v1_NodeSpec_To_core_NodeSpec). */
function withRanges(spec: Node['spec']): Node['spec'] {
  const { podCIDR, podCIDRs: [first] = [] } = spec;
  if (podCIDR) return podCIDR === first ? spec : { ...spec, podCIDRs: [podCIDR] };
  return first ? { ...spec, podCIDR: first } : spec;
}

type Given = Node['spec'] & { readonly providerID?: string };

/** What a node is given once and for all. */
function givenCauses(spec: Given, old: Given = {}): Causes {
  const { podCIDRs = [] } = spec;
  const causes = podCIDRs.flatMap((one, i) => judged(`spec.podCIDRs[${i}]`, one, network));
  if (new Set(podCIDRs.map((one) => one.includes(':'))).size < podCIDRs.length)
    causes.push(
      invalidValue(
        'spec.podCIDRs',
        podCIDRs,
        'may specify no more than one CIDR for each IP family',
      ),
    );
  for (const [field, word] of [
    ['podCIDRs', 'podCIDR'],
    ['providerID', 'providerID'],
  ] as const)
    if (old[field]?.length && `${old[field]}` !== `${spec[field]}`)
      causes.push(
        forbiddenField(
          `spec.${field}`,
          `node updates may not change ${word} except from "" to valid`,
        ),
      );
  return causes;
}
