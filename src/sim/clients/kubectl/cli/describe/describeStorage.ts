/** Describers for pod volumes, PersistentVolumes, claims and storage classes. */

import { formatLabels, NONE_CELL } from '../../../../control-plane/apiserver/kinds/columns';
import { formatAccessModes } from '../../../../control-plane/apiserver/kinds/storageKinds';
import {
  type CSINode,
  getStorageClassName,
  isDefaultClass,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../../kube/api/storage';
import type { Condition, KubeObject, Labels, Pod } from '../../../../kube/api/types';
import type { Program, Shell } from '../program';
import {
  coreResource,
  type Describer,
  describeCreationTime,
  describeLabelsAndAnnotations,
  describeName,
  describePhase,
  describeProbedConditions,
  field,
  formatBool,
  formatGoList,
  formatPairs,
  getListItems,
  indentLines,
  type Lines,
  listRelated,
  MAX_ANNOTATION_CHARS,
  multilineField,
  optionalField,
  requireSuccess,
  section,
  sectionIfAny,
  truncate,
  UNSET,
} from './describeLayout';

export interface TypedReference {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
}

type Claim = PersistentVolumeClaim & {
  readonly spec: { readonly dataSource?: TypedReference };
  readonly status?: { readonly conditions?: readonly Condition[] };
};

/** A volume source: string fields plus these structured ones. */
type VolumeSource = Readonly<Record<string, string | undefined>> & {
  readonly volumeAttributes?: Labels;
  readonly volumeClaimTemplate?: Claim;
  readonly sources?: readonly Partial<
    Record<'secret' | 'configMap' | 'downwardAPI' | 'serviceAccountToken', VolumeSource>
  >[];
  readonly items?: readonly {
    readonly path: string;
    readonly fieldRef?: { readonly fieldPath: string };
    readonly resourceFieldRef?: { readonly resource: string };
  }[];
};

const describeOptional = (source: VolumeSource) => field('Optional', source.optional ?? false);
const describeReadOnly = (source: VolumeSource) => field('ReadOnly', source.readOnly ?? false);
const describeDisk = (source: VolumeSource) => [
  field('FSType', source.fsType),
  field('Partition', source.partition ?? 0),
  describeReadOnly(source),
];

/** By volume source field: kubectl's type description, and a function that describes the source. */
const VOLUME_SOURCE_DESCRIBERS: Readonly<
  Record<string, readonly [string, (source: VolumeSource) => Lines]>
> = {
  hostPath: [
    'HostPath (bare host directory volume)',
    ({ path, type }) => [field('Path', path), field('HostPathType', type ?? '')],
  ],
  emptyDir: [
    "EmptyDir (a temporary directory that shares a pod's lifetime)",
    ({ medium, sizeLimit = '0' }) => [
      field('Medium', medium),
      field('SizeLimit', sizeLimit === '0' ? UNSET : sizeLimit),
    ],
  ],
  secret: [
    'Secret (a volume populated by a Secret)',
    (source) => [field('SecretName', source.secretName), describeOptional(source)],
  ],
  configMap: [
    'ConfigMap (a volume populated by a ConfigMap)',
    (source) => [field('Name', source.name), describeOptional(source)],
  ],
  projected: [
    'Projected (a volume that contains injected data from multiple sources)',
    ({ sources }) =>
      sources?.map(({ secret, configMap, downwardAPI, serviceAccountToken }) => [
        secret && [field('SecretName', secret.name), describeOptional(secret)],
        configMap && [field('ConfigMapName', configMap.name), describeOptional(configMap)],
        downwardAPI && field('DownwardAPI', true),
        optionalField('TokenExpirationSeconds', serviceAccountToken?.expirationSeconds),
      ]),
  ],
  downwardAPI: [
    'DownwardAPI (a volume populated by information about the pod)',
    ({ items = [] }) =>
      section(
        'Items',
        items.map(
          (item) =>
            `${item.fieldRef?.fieldPath ?? item.resourceFieldRef?.resource} -> ${item.path}`,
        ),
      ),
  ],
  persistentVolumeClaim: [
    'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    (source) => [field('ClaimName', source.claimName), describeReadOnly(source)],
  ],
  ephemeral: [
    'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    // kubectl adds extra indentation to the labels, after their title.
    ({ volumeClaimTemplate: claim }) =>
      claim && [
        field('StorageClass', getStorageClassName({ ...claim, metadata: claim.metadata ?? {} })),
        field('Volume', claim.spec.volumeName),
        indentLines(describeLabelsAndAnnotations(claim.metadata), '').map((line) =>
          line.replace('\t', '\t    '),
        ),
        describeClaimStorage(claim),
      ],
  ],
  nfs: [
    'NFS (an NFS mount that lasts the lifetime of a pod)',
    (source) => [
      field('Server', source.server),
      field('Path', source.path),
      describeReadOnly(source),
    ],
  ],
  local: [
    'LocalVolume (a persistent volume backed by local storage on a node)',
    ({ path }) => field('Path', path),
  ],
  csi: [
    'CSI (a Container Storage Interface (CSI) volume source)',
    (source) => {
      const [first, ...rest] = formatPairs(source.volumeAttributes).map((pair) =>
        truncate(pair, MAX_ANNOTATION_CHARS),
      );
      // kubectl indents each part of these lines again.
      const attributes = first === undefined ? [] : indentLines([first, ...rest], '    ');
      return [
        field('Driver', source.driver),
        field('FSType', source.fsType),
        optionalField('VolumeHandle', source.volumeHandle),
        describeReadOnly(source),
        multilineField('VolumeAttributes', attributes),
      ];
    },
  ],
  image: [
    'Image (a container image or OCI artifact)',
    ({ reference, pullPolicy }) => [field('Reference', reference), field('PullPolicy', pullPolicy)],
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    (source) => [field('PDName', source.pdName), describeDisk(source)],
  ],
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    (source) => [field('VolumeID', source.volumeID), describeDisk(source)],
  ],
  gitRepo: [
    'GitRepo (a volume that is pulled from git when the pod is created)',
    ({ repository, revision }) => [field('Repository', repository), field('Revision', revision)],
  ],
};

/** Describes the source of a pod volume or of a PersistentVolume spec. */
export function describeVolumeSource(volume: object): Lines {
  for (const [key, source] of Object.entries(volume)) {
    const [type, describeSource] = VOLUME_SOURCE_DESCRIBERS[key] ?? [];
    if (describeSource !== undefined) return [field('Type', type), describeSource(source)];
  }
  return field('Type', '(Orrery does not describe this kind of volume; see -o yaml)');
}

export function describeReference(title: string, reference: TypedReference | undefined): Lines {
  return (
    reference &&
    section(
      title,
      optionalField('APIGroup', reference.apiGroup),
      field('Kind', reference.kind),
      field('Name', reference.name),
    )
  );
}

/** Describes what a claim was given, not what it requested. */
function describeClaimStorage({ spec, status }: Claim): Lines {
  return [
    field('Capacity', spec.volumeName && (status?.capacity?.storage ?? 0)),
    field('Access Modes', spec.volumeName && formatAccessModes(status?.accessModes)),
    optionalField('VolumeMode', spec.volumeMode),
    describeReference('DataSource', spec.dataSource),
  ];
}

function* describeClaim(claim: Claim, shell: Shell): Program<Lines> {
  const { metadata, spec, status } = claim;
  const pods = getListItems<Pod>(
    requireSuccess(yield* listRelated(coreResource('pods'), metadata.namespace)),
  );
  const users = pods.flatMap((pod) => {
    const uses = (pod.spec.volumes ?? []).filter(
      (volume) =>
        (volume.persistentVolumeClaim as VolumeSource | undefined)?.claimName === metadata.name,
    );
    const isOwner = metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid);
    return Array<string>(uses.length || (isOwner ? 1 : 0)).fill(pod.metadata.name);
  });
  return [
    describeName(metadata),
    field('StorageClass', getStorageClassName(claim)),
    describePhase(shell, metadata, status?.phase),
    field('Volume', spec.volumeName),
    describeLabelsAndAnnotations(metadata),
    field('Finalizers', formatGoList(metadata.finalizers)),
    describeClaimStorage(claim),
    multilineField('Used By', users.sort()),
    describeProbedConditions('lastProbeTime', status?.conditions),
  ];
}

function describeSelectorTerms(
  terms: readonly (
    | readonly { key: string; operator?: string; values?: readonly string[] }[]
    | undefined
  )[],
): Lines {
  return terms.map((term = [], i) =>
    multilineField(
      `Term ${i}`,
      term.map(
        ({ key, operator = 'in', values = [] }) =>
          `${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(', ')}]` : ''}`,
      ),
    ),
  );
}

function describePersistentVolume(volume: PersistentVolume, shell: Shell): Lines[] {
  const { metadata, spec, status } = volume;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    field('Finalizers', formatGoList(metadata.finalizers)),
    field('StorageClass', getStorageClassName(volume)),
    describePhase(shell, metadata, status?.phase),
    field('Claim', spec.claimRef && `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`),
    field('Reclaim Policy', spec.persistentVolumeReclaimPolicy),
    field('Access Modes', formatAccessModes(spec.accessModes)),
    optionalField('VolumeMode', spec.volumeMode),
    field('Capacity', spec.capacity?.storage ?? 0),
    field('Node Affinity', terms ? '' : NONE_CELL),
    terms &&
      indentLines([
        field('Required Terms', ''),
        indentLines(describeSelectorTerms(terms.map((term) => term.matchExpressions))),
      ]),
    field('Message', status?.message),
    section('Source', indentLines(describeVolumeSource(spec))),
  ];
}

function describeStorageClass(
  storageClass: StorageClass & { readonly mountOptions?: readonly string[] },
): Lines[] {
  const terms = storageClass.allowedTopologies?.map((term) => term.matchLabelExpressions) ?? [];
  return [
    describeName(storageClass.metadata),
    field('IsDefaultClass', isDefaultClass(storageClass) ? 'Yes' : 'No'),
    field('Annotations', formatLabels(storageClass.metadata.annotations)),
    field('Provisioner', storageClass.provisioner),
    field('Parameters', formatLabels(storageClass.parameters)),
    field('AllowVolumeExpansion', formatBool(storageClass.allowVolumeExpansion)),
    sectionIfAny('MountOptions', storageClass.mountOptions, `\t${NONE_CELL}`),
    optionalField('ReclaimPolicy', storageClass.reclaimPolicy),
    optionalField('VolumeBindingMode', storageClass.volumeBindingMode),
    terms.length > 0 && [field('AllowedTopologies', ''), indentLines(describeSelectorTerms(terms))],
  ];
}

function describeCsiNode({ metadata, spec }: CSINode): Lines[] {
  const drivers = spec?.drivers?.map(({ name, nodeID, allocatable, topologyKeys }) =>
    section(
      name,
      field('Node ID', nodeID),
      sectionIfAny('Allocatables', optionalField('Count', allocatable?.count)),
      optionalField('Topology Keys', topologyKeys && formatGoList(topologyKeys)),
    ),
  );
  return [
    describeName(metadata),
    describeLabelsAndAnnotations(metadata),
    describeCreationTime(metadata),
    section('Spec', sectionIfAny('Drivers', drivers)),
  ];
}

function describeAttributesClass({
  metadata,
  driverName,
  parameters,
}: KubeObject & { readonly driverName: string; readonly parameters?: Labels }): Lines[] {
  return [
    describeName(metadata),
    field('Annotations', formatLabels(metadata.annotations)),
    field('DriverName', driverName),
    field('Parameters', formatLabels(parameters)),
  ];
}

export const STORAGE_DESCRIBERS: Readonly<Record<string, Describer>> = {
  PersistentVolumeClaim: describeClaim,
  PersistentVolume: describePersistentVolume,
  StorageClass: describeStorageClass,
  CSINode: describeCsiNode,
  VolumeAttributesClass: describeAttributesClass,
};
