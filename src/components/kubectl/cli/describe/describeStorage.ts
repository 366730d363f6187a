import {
  type CSINode,
  classOf,
  isDefaultClass,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../../kube/storage';
import type { Condition, Labels, Pod } from '../../../../kube/types';
import { labelsText, NONE } from '../../../apiserver/kinds/columns';
import type { Program, Shell } from '../program';
import {
  bracketed,
  capitalized,
  core,
  createdAt,
  type Describer,
  field,
  ifSet,
  indented,
  itemsIn,
  type Lines,
  LONGEST_ANNOTATION,
  labelled,
  lookUpAll,
  named,
  needed,
  pairsOf,
  phaseLine,
  probedConditions,
  section,
  sectionIfAny,
  shortened,
  stacked,
  UNSET,
} from './describeLayout';

/** Volumes of pods, persistent ones, their claims and classes. */

export interface TypedReference {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
}

type Claim = PersistentVolumeClaim & {
  readonly spec: { readonly dataSource?: TypedReference };
  readonly status?: { readonly conditions?: readonly Condition[] };
};

/** What the sources have beside plain values. */
type Source = Readonly<Record<string, string | undefined>> & {
  readonly volumeAttributes?: Labels;
  readonly volumeClaimTemplate?: Claim;
  readonly sources?: readonly Partial<
    Record<'secret' | 'configMap' | 'downwardAPI' | 'serviceAccountToken', Source>
  >[];
  readonly items?: readonly {
    readonly path: string;
    readonly fieldRef?: { readonly fieldPath: string };
    readonly resourceFieldRef?: { readonly resource: string };
  }[];
};

const optional = (source: Source) => field('Optional', source.optional ?? false);
const readOnly = (source: Source) => field('ReadOnly', source.readOnly ?? false);
const onDisk = (source: Source) => [
  field('FSType', source.fsType),
  field('Partition', source.partition ?? 0),
  readOnly(source),
];

/** By the field that holds it: its type as kubectl words it, and its lines. */
const SOURCES: Readonly<Record<string, readonly [string, (source: Source) => Lines]>> = {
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
    (source) => [field('SecretName', source.secretName), optional(source)],
  ],
  configMap: [
    'ConfigMap (a volume populated by a ConfigMap)',
    (source) => [field('Name', source.name), optional(source)],
  ],
  projected: [
    'Projected (a volume that contains injected data from multiple sources)',
    ({ sources }) =>
      sources?.map(({ secret, configMap, downwardAPI, serviceAccountToken }) => [
        secret && [field('SecretName', secret.name), optional(secret)],
        configMap && [field('ConfigMapName', configMap.name), optional(configMap)],
        downwardAPI && field('DownwardAPI', true),
        ifSet('TokenExpirationSeconds', serviceAccountToken?.expirationSeconds),
      ]),
  ],
  downwardAPI: [
    'DownwardAPI (a volume populated by information about the pod)',
    ({ items = [] }) =>
      section(
        'Items',
        items.map(
          (one) => `${one.fieldRef?.fieldPath ?? one.resourceFieldRef?.resource} -> ${one.path}`,
        ),
      ),
  ],
  persistentVolumeClaim: [
    'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    (source) => [field('ClaimName', source.claimName), readOnly(source)],
  ],
  ephemeral: [
    'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
    ({ volumeClaimTemplate: claim }) =>
      claim && [
        field('StorageClass', classOf({ ...claim, metadata: claim.metadata ?? {} })),
        field('Volume', claim.spec.volumeName),
        labelled(claim.metadata),
        holdings(claim),
      ],
  ],
  nfs: [
    'NFS (an NFS mount that lasts the lifetime of a pod)',
    (source) => [field('Server', source.server), field('Path', source.path), readOnly(source)],
  ],
  local: [
    'LocalVolume (a persistent volume backed by local storage on a node)',
    ({ path }) => field('Path', path),
  ],
  csi: [
    'CSI (a Container Storage Interface (CSI) volume source)',
    (source) => {
      const [first, ...more] = pairsOf(source.volumeAttributes).map((pair) =>
        shortened(pair, LONGEST_ANNOTATION),
      );
      // kubectl indents each piece of such a line anew.
      const attributes = first === undefined ? [] : indented([first, ...more], '    ');
      return [
        field('Driver', source.driver),
        field('FSType', source.fsType),
        ifSet('VolumeHandle', source.volumeHandle),
        readOnly(source),
        stacked('VolumeAttributes', attributes),
      ];
    },
  ],
  image: [
    'Image (a container image or OCI artifact)',
    ({ reference, pullPolicy }) => [field('Reference', reference), field('PullPolicy', pullPolicy)],
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    (source) => [field('PDName', source.pdName), onDisk(source)],
  ],
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    (source) => [field('VolumeID', source.volumeID), onDisk(source)],
  ],
  gitRepo: [
    'GitRepo (a volume that is pulled from git when the pod is created)',
    ({ repository, revision }) => [field('Repository', repository), field('Revision', revision)],
  ],
};

/** Of a pod's volume, or of the spec of a persistent one. */
export function sourceLines(holder: object): Lines {
  for (const [key, source] of Object.entries(holder)) {
    const [type, linesOf] = SOURCES[key] ?? [];
    if (linesOf !== undefined) return [field('Type', type), linesOf(source)];
  }
  return field('Type', '(Orrery does not describe this kind of volume; see -o yaml)');
}

const MODES = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

function modesText(modes: readonly string[] = []): string {
  return Object.entries(MODES)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}

export function referenceLines(title: string, to: TypedReference | undefined): Lines {
  return (
    to &&
    section(title, ifSet('APIGroup', to.apiGroup), field('Kind', to.kind), field('Name', to.name))
  );
}

/** What a claim has got, not what it has asked for. */
function holdings({ spec, status }: Claim): Lines {
  return [
    field('Capacity', spec.volumeName && (status?.capacity?.storage ?? 0)),
    field('Access Modes', spec.volumeName && modesText(status?.accessModes)),
    ifSet('VolumeMode', spec.volumeMode),
    referenceLines('DataSource', spec.dataSource),
  ];
}

function* claimLines(claim: Claim, shell: Shell): Program<Lines> {
  const { metadata, spec, status } = claim;
  const pods = itemsIn<Pod>(needed(yield* lookUpAll(core('pods'), metadata.namespace)));
  const users = pods.flatMap((pod) => {
    const uses = (pod.spec.volumes ?? []).filter(
      (one) => (one.persistentVolumeClaim as Source | undefined)?.claimName === metadata.name,
    );
    const isOwner = metadata.ownerReferences?.some(({ uid }) => uid === pod.metadata.uid);
    return Array<string>(uses.length || (isOwner ? 1 : 0)).fill(pod.metadata.name);
  });
  return [
    named(metadata),
    field('StorageClass', classOf(claim)),
    phaseLine(shell, metadata, status?.phase),
    field('Volume', spec.volumeName),
    labelled(metadata),
    field('Finalizers', bracketed(metadata.finalizers)),
    holdings(claim),
    stacked('Used By', users.sort()),
    probedConditions('lastProbeTime', status?.conditions),
  ];
}

function termLines(
  terms: readonly (
    | readonly { key: string; operator?: string; values?: readonly string[] }[]
    | undefined
  )[],
): Lines {
  return terms.map((term = [], i) =>
    stacked(
      `Term ${i}`,
      term.map(
        ({ key, operator = 'in', values = [] }) =>
          `${key} ${operator.toLowerCase()}${values.length > 0 ? ` [${values.join(', ')}]` : ''}`,
      ),
    ),
  );
}

function volumeLines(volume: PersistentVolume, shell: Shell): Lines[] {
  const { metadata, spec, status } = volume;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  return [
    named(metadata),
    labelled(metadata),
    field('Finalizers', bracketed(metadata.finalizers)),
    field('StorageClass', classOf(volume)),
    phaseLine(shell, metadata, status?.phase),
    field('Claim', spec.claimRef && `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}`),
    field('Reclaim Policy', spec.persistentVolumeReclaimPolicy),
    field('Access Modes', modesText(spec.accessModes)),
    ifSet('VolumeMode', spec.volumeMode),
    field('Capacity', spec.capacity?.storage ?? 0),
    field('Node Affinity', terms ? '' : NONE),
    terms &&
      indented([
        field('Required Terms', ''),
        indented(termLines(terms.map((one) => one.matchExpressions))),
      ]),
    field('Message', status?.message),
    section('Source', indented(sourceLines(spec))),
  ];
}

function classLines(one: StorageClass & { readonly mountOptions?: readonly string[] }): Lines[] {
  const terms = one.allowedTopologies?.map((term) => term.matchLabelExpressions) ?? [];
  return [
    named(one.metadata),
    field('IsDefaultClass', isDefaultClass(one) ? 'Yes' : 'No'),
    field('Annotations', labelsText(one.metadata.annotations)),
    field('Provisioner', one.provisioner),
    field('Parameters', labelsText(one.parameters)),
    field('AllowVolumeExpansion', capitalized(one.allowVolumeExpansion)),
    sectionIfAny('MountOptions', one.mountOptions, `\t${NONE}`),
    ifSet('ReclaimPolicy', one.reclaimPolicy),
    ifSet('VolumeBindingMode', one.volumeBindingMode),
    terms.length > 0 && [field('AllowedTopologies', ''), indented(termLines(terms))],
  ];
}

function csiNodeLines({ metadata, spec }: CSINode): Lines[] {
  const drivers = spec?.drivers?.map(({ name, nodeID, allocatable, topologyKeys }) =>
    section(
      name,
      field('Node ID', nodeID),
      sectionIfAny('Allocatables', ifSet('Count', allocatable?.count)),
      ifSet('Topology Keys', topologyKeys && bracketed(topologyKeys)),
    ),
  );
  return [
    named(metadata),
    labelled(metadata),
    createdAt(metadata),
    section('Spec', sectionIfAny('Drivers', drivers)),
  ];
}

export const STORAGE_DESCRIBERS: Readonly<Record<string, Describer>> = {
  PersistentVolumeClaim: claimLines,
  PersistentVolume: volumeLines,
  StorageClass: classLines,
  CSINode: csiNodeLines,
};
