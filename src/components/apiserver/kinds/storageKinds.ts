import { isSameJson } from '../../../kernel/json';
import { nanosOf, unitsOf } from '../../../kube/quantity';
import {
  type PersistentVolumeClaim as Claim,
  type CSIDriver,
  type CSINode,
  classOf,
  isDefaultClass,
  type StorageClass,
  type PersistentVolume as Volume,
  type VolumeAttachment,
} from '../../../kube/storage';
import type { Requirement } from '../../../kube/types';
import {
  atLeastZero,
  type Causes,
  duplicate,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  unchanged,
  unsupported,
  when,
} from './causes';
import { AGE, column, NAME, wide } from './columns';
import { hasOtherSpec, kind, typedKind, withField } from './kind';
import { judged, qualifiedName, subdomain } from './metadataRules';
import { labelSelectorCauses, nodeSelectorCauses } from './placementRules';
import { filled, sourceDefaults } from './podDefaults';
import { classWarnings, sourceWarnings } from './podWarnings';

/** Volumes, claims, their classes, drivers and attachments (pkg/apis/core/validation, pkg/apis/storage/validation). */

const MODES = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};
const STATUS = column<Volume | Claim>('Status', ({ metadata, status }) =>
  metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
);
const CLASSES = [
  column<Volume | Claim>('StorageClass', classOf),
  column<Volume | Claim>(
    'VolumeAttributesClass',
    ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
  ),
];
const VOLUME_MODE = wide<Volume | Claim>('VolumeMode', ({ spec }) => spec.volumeMode ?? '<unset>');

export const volumeKind = kind({
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  resource: 'persistentvolumes',
  isNamespaced: false,
  shortNames: ['pv'],
  returnsDeleted: true,
  defaulted: (object) => {
    const { spec = {} } = object as Partial<Volume>;
    const whole = filled(spec, {
      persistentVolumeReclaimPolicy: 'Retain',
      volumeMode: 'Filesystem',
    });
    return withField(object, 'spec', sourceDefaults(whole));
  },
  created: (object) =>
    withField(object, 'status', {
      phase: 'Pending',
      lastPhaseTransitionTime: object.metadata.creationTimestamp,
    }),
  refused: (object, before) => [
    ...volumeCauses(object as Volume),
    ...(before === null ? FINE : volumeChanges(object as Volume, before as Volume)),
  ],
  warned: (object) => [
    ...classWarnings(object),
    ...((object as Volume).spec.persistentVolumeReclaimPolicy === 'Recycle'
      ? [
          'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
        ]
      : []),
    ...sourceWarnings((object as Volume).spec, 'spec'),
  ],
  columns: [
    NAME,
    column<Volume>('Capacity', ({ spec }) => spec.capacity?.storage ?? '0'),
    column<Volume>('Access Modes', ({ spec }) => modesText(spec.accessModes)),
    column<Volume>('Reclaim Policy', ({ spec }) => spec.persistentVolumeReclaimPolicy ?? ''),
    STATUS,
    column<Volume>('Claim', ({ spec: { claimRef } }) =>
      claimRef === undefined ? '' : `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}`,
    ),
    ...CLASSES,
    column<Volume>('Reason', ({ status }) => status?.reason ?? ''),
    AGE,
    VOLUME_MODE,
  ],
});

export const claimKind = kind({
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  resource: 'persistentvolumeclaims',
  isNamespaced: true,
  shortNames: ['pvc'],
  returnsDeleted: true,
  defaulted: (object) =>
    withField(object, 'spec', filled((object as Claim).spec ?? {}, { volumeMode: 'Filesystem' })),
  created: (object) => withField(object, 'status', { phase: 'Pending' }),
  warned: classWarnings,
  refused: (object, before) => [
    ...claimCauses(object as Claim),
    ...(before === null ? FINE : claimChanges(object as Claim, before as Claim)),
  ],
  columns: [
    NAME,
    STATUS,
    column<Claim>('Volume', ({ spec }) => spec.volumeName ?? ''),
    column<Claim>('Capacity', ({ spec, status }) =>
      spec.volumeName ? (status?.capacity?.storage ?? '0') : '',
    ),
    column<Claim>('Access Modes', ({ spec, status }) =>
      spec.volumeName ? modesText(status?.accessModes) : '',
    ),
    ...CLASSES,
    AGE,
    VOLUME_MODE,
  ],
});

export const storageClassKind = kind({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  resource: 'storageclasses',
  isNamespaced: false,
  shortNames: ['sc'],
  subresources: [],
  returnsDeleted: true,
  defaulted: (object) =>
    filled(object, { reclaimPolicy: 'Delete', volumeBindingMode: 'Immediate' }),
  refused: (object, before) => [
    ...classCauses(object as StorageClass),
    ...(before === null ? FINE : classChanges(object as StorageClass, before as StorageClass)),
  ],
  columns: [
    column('Name', (one) => `${one.metadata.name}${isDefaultClass(one) ? ' (default)' : ''}`),
    column<StorageClass>('Provisioner', ({ provisioner }) => provisioner),
    column<StorageClass>('ReclaimPolicy', ({ reclaimPolicy = '' }) => reclaimPolicy),
    column<StorageClass>('VolumeBindingMode', (one) => one.volumeBindingMode ?? ''),
    column<StorageClass>('AllowVolumeExpansion', (one) => one.allowVolumeExpansion ?? false),
    AGE,
  ],
});

const OF_CSI = {
  apiVersion: 'storage.k8s.io/v1',
  isNamespaced: false,
  returnsDeleted: true,
  isUnconditional: false,
};

export const csiNodeKind = kind({
  ...OF_CSI,
  kind: 'CSINode',
  resource: 'csinodes',
  subresources: [],
  // Go writes both lists even when there are none.
  defaulted: (object) => {
    const drivers = (object as CSINode).spec?.drivers?.map((one) =>
      filled(one, { topologyKeys: null }),
    );
    return withField(object, 'spec', { drivers: drivers ?? null });
  },
  refused: (object, before) => driverCauses(object as CSINode, before as CSINode | null),
  columns: [
    NAME,
    { ...column<CSINode>('Drivers', ({ spec }) => spec.drivers?.length ?? 0), type: 'integer' },
    AGE,
  ],
});

function truth<O extends CSIDriver | VolumeAttachment>(name: string, of: (object: O) => unknown) {
  return { ...column<O>(name, (object) => of(object) === true), type: 'boolean' } as const;
}

export const csiDriverKind = typedKind<CSIDriver>({
  ...OF_CSI,
  kind: 'CSIDriver',
  resource: 'csidrivers',
  subresources: [],
  defaulted: (object) => ({
    ...object,
    spec: filled(object.spec ?? {}, {
      attachRequired: true,
      podInfoOnMount: false,
      volumeLifecycleModes: ['Persistent'],
      storageCapacity: false,
      fsGroupPolicy: 'ReadWriteOnceWithFSType',
      requiresRepublish: false,
      seLinuxMount: false,
    }),
  }),
  // It is born without a generation, and still counts its changes.
  updated: (object, before) =>
    hasOtherSpec(object, before)
      ? {
          ...object,
          metadata: { ...object.metadata, generation: (before.metadata.generation ?? 0) + 1 },
        }
      : object,
  refused: ({ spec }, before) => {
    const { tokenRequests = [], volumeLifecycleModes: modes = [] } = spec;
    const old = before?.spec ?? spec;
    return [
      ...oneOf('spec.fsGroupPolicy', spec.fsGroupPolicy, [
        'File',
        'None',
        'ReadWriteOnceWithFSType',
      ]),
      ...tokenRequests.flatMap(({ audience, expirationSeconds: seconds = 600 }, i) =>
        tokenRequests.findIndex((one) => one.audience === audience) < i
          ? [duplicate(`spec.tokenRequests[${i}].audience`, audience)]
          : when(
              seconds < 600,
              invalidValue(
                `spec.tokenRequests[${i}].expirationSeconds`,
                seconds,
                'may not specify a duration less than 10 minutes',
              ),
            ),
      ),
      ...modes.flatMap((mode) =>
        oneOf('spec.volumeLifecycleModes', mode, ['Persistent', 'Ephemeral']),
      ),
      // So it is spelt there.
      ...unchanged('spec.attachedRequired', spec.attachRequired, old.attachRequired),
      ...unchanged('spec.volumeLifecycleModes', modes, old.volumeLifecycleModes),
    ];
  },
  columns: [
    NAME,
    truth<CSIDriver>('AttachRequired', ({ spec }) => spec.attachRequired),
    truth<CSIDriver>('PodInfoOnMount', ({ spec }) => spec.podInfoOnMount),
    truth<CSIDriver>('StorageCapacity', ({ spec }) => spec.storageCapacity),
    column<CSIDriver>(
      'TokenRequests',
      ({ spec }) => spec.tokenRequests?.map(({ audience }) => audience).join() ?? '<unset>',
    ),
    truth<CSIDriver>('RequiresRepublish', ({ spec }) => spec.requiresRepublish),
    column<CSIDriver>('Modes', ({ spec }) => spec.volumeLifecycleModes?.join() ?? '<none>'),
    AGE,
  ],
});

export const attachmentKind = typedKind<VolumeAttachment>({
  ...OF_CSI,
  kind: 'VolumeAttachment',
  resource: 'volumeattachments',
  created: (object) => withField(object, 'status', { attached: false }),
  refused: (object, before) => {
    const shown = shownAttachment(object);
    const { PersistentVolumeName: name, InlineVolumeSpec: inline } = shown.Source;
    const field = 'spec.source.persistentVolumeName';
    const one = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';
    return [
      ...when(shown.Attacher === '', required('spec.attacher')),
      ...when(
        (name === null) === (inline === null),
        (inline ? forbiddenField : required)('spec.source', one),
      ),
      ...when(name === '', required(field, 'must specify non empty persistentVolumeName')),
      ...judged('spec.nodeName', shown.NodeName, subdomain),
      ...judged('spec.attacher', shown.Attacher, (text) => subdomain(text.toLowerCase())),
      ...(name === null ? FINE : judged(field, name, subdomain)),
      ...unchanged('spec', shown, shownAttachment(before ?? object)),
    ];
  },
  columns: [
    NAME,
    column<VolumeAttachment>('Attacher', ({ spec }) => spec.attacher),
    column<VolumeAttachment>('PV', ({ spec }) => spec.source.persistentVolumeName ?? ''),
    column<VolumeAttachment>('Node', ({ spec }) => spec.nodeName),
    truth<VolumeAttachment>('Attached', ({ status }) => status?.attached),
    AGE,
  ],
});

function shownAttachment({ spec }: Partial<VolumeAttachment>) {
  const { persistentVolumeName = null, inlineVolumeSpec = null } = spec?.source ?? {};
  return {
    Attacher: spec?.attacher ?? '',
    Source: { PersistentVolumeName: persistentVolumeName, InlineVolumeSpec: inlineVolumeSpec },
    NodeName: spec?.nodeName ?? '',
  };
}

export function modesText(modes: readonly string[] = []): string {
  return Object.entries(MODES)
    .flatMap(([mode, short]) => (modes.includes(mode) ? [short] : []))
    .join(',');
}

function modeCauses(modes: readonly string[]): Causes {
  const known = Object.keys(MODES).sort();
  const others = modes.filter((mode) => mode !== 'ReadWriteOncePod' && known.includes(mode));
  return [
    ...modes.flatMap((mode) => oneOf('spec.accessModes', mode, known)),
    ...when(
      modes.includes('ReadWriteOncePod') && others.length > 0,
      forbiddenField('spec.accessModes', 'may not use ReadWriteOncePod with other access modes'),
    ),
  ];
}

function sizeCauses(field: string, size: string): Causes {
  return when((nanosOf(size) ?? 0n) <= 0n, invalidValue(field, size, 'must be greater than zero'));
}

function offerCauses({ storageClassName: name, volumeMode }: (Volume | Claim)['spec']): Causes {
  return [
    ...(name ? judged('spec.storageClassName', name, subdomain) : FINE),
    ...oneOf('spec.volumeMode', volumeMode, ['Block', 'Filesystem']),
  ];
}

/** Where the data lies, in the order in which the server looks. */
const SOURCES =
  'hostPath gcePersistentDisk awsElasticBlockStore glusterfs flocker nfs rbd quobyte cephfs iscsi cinder fc flexVolume azureFile vsphereVolume photonPersistentDisk portworxVolume azureDisk scaleIO local storageos csi'.split(
    ' ',
  );
const NEEDED: Readonly<Record<string, readonly string[]>> = {
  hostPath: ['path'],
  local: ['path'],
  nfs: ['server', 'path'],
  csi: ['driver', 'volumeHandle'],
};

function sourcesOf({ spec }: Volume) {
  const fields = spec as Readonly<Record<string, Readonly<Record<string, unknown>> | undefined>>;
  return SOURCES.flatMap((name) => {
    const source = fields[name];
    return source === undefined ? [] : [{ name, source }];
  });
}

function volumeCauses(volume: Volume): Causes {
  const { spec } = volume;
  const { accessModes = [], capacity = {}, nodeAffinity } = spec;
  const sizes = Object.entries(capacity);
  const [first, ...more] = sourcesOf(volume);
  return [
    ...when(accessModes.length === 0, required('spec.accessModes')),
    ...modeCauses(accessModes),
    ...when(sizes.length === 0, required('spec.capacity')),
    ...when(
      capacity.storage === undefined || sizes.length > 1,
      unsupported('spec.capacity', spec.capacity, ['storage']),
    ),
    ...sizes.flatMap(([name, size]) => [
      ...when(
        size.startsWith('-'),
        invalidValue(`spec.capacity[${name}]`, unitsOf(size), 'must be a valid resource quantity'),
      ),
      ...sizeCauses(`spec.capacity[${name}]`, size),
    ]),
    ...oneOf('spec.persistentVolumeReclaimPolicy', spec.persistentVolumeReclaimPolicy, [
      'Delete',
      'Recycle',
      'Retain',
    ]),
    ...when(
      nodeAffinity !== undefined && nodeAffinity.required === undefined,
      required('spec.nodeAffinity.required', 'must specify required node constraints'),
    ),
    ...nodeSelectorCauses(nodeAffinity?.required, 'spec.nodeAffinity.required'),
    ...(first === undefined
      ? [required('spec', 'must specify a volume type')]
      : (NEEDED[first.name] ?? []).flatMap((field) =>
          when(!first.source[field], required(`spec.${first.name}.${field}`)),
        )),
    ...pathCauses(first?.name, String(first?.source.path ?? '')),
    ...when(
      first?.name === 'local' && nodeAffinity === undefined,
      required('spec.nodeAffinity', 'Local volume requires node affinity'),
    ),
    ...more.map(({ name }) =>
      forbiddenField(`spec.${name}`, 'may not specify more than 1 volume type'),
    ),
    ...offerCauses(spec),
  ];
}

function pathCauses(source: string | undefined, path: string): Causes {
  const wrong = (why: string) => invalidValue(`spec.${source}.path`, path, why);
  if (source === 'nfs') return when(!path.startsWith('/'), wrong('must be an absolute path'));
  const isOnNode = source === 'hostPath' || source === 'local';
  return when(isOnNode && path.split('/').includes('..'), wrong("must not contain '..'"));
}

/** As the server shows a struct of its own: all fields, with capitals. */
function shownAffinity({ spec }: Volume) {
  const shown = (all: readonly Requirement[] | undefined) =>
    all?.map(({ key, operator, values = null }) => ({
      Key: key,
      Operator: operator,
      Values: values,
    })) ?? null;
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms.map((term) => ({
    MatchExpressions: shown(term.matchExpressions),
    MatchFields: shown(term.matchFields),
  }));
  return terms === undefined ? null : { Required: { NodeSelectorTerms: terms } };
}

function withStableLabels(volume: Volume): string {
  return JSON.stringify(shownAffinity(volume))
    .replaceAll('failure-domain.beta.', 'topology.')
    .replaceAll('beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type')
    .replaceAll('beta.kubernetes.io/', 'kubernetes.io/');
}

function volumeChanges(volume: Volume, before: Volume): Causes {
  const source = 'spec.persistentvolumesource';
  const { volumeMode } = volume.spec;
  return [
    ...when(
      !isSameJson(sourcesOf(volume), sourcesOf(before)),
      forbiddenField(source, `${source} is immutable after creation`),
    ),
    ...unchanged('volumeMode', volumeMode, before.spec.volumeMode),
    ...when(
      before.spec.nodeAffinity !== undefined &&
        withStableLabels(volume) !== withStableLabels(before),
      invalidValue(
        'nodeAffinity',
        shownAffinity(volume),
        'field is immutable, except for updating from beta label to GA',
      ),
    ),
  ];
}

export function claimCauses({ spec }: Pick<Claim, 'spec'>): Causes {
  const { accessModes = [] } = spec;
  const [field, size] = ['spec.resources[storage]', spec.resources?.requests?.storage];
  return [
    ...when(
      accessModes.length === 0,
      required('spec.accessModes', 'at least 1 access mode is required'),
    ),
    ...labelSelectorCauses(spec.selector, 'spec.selector'),
    ...modeCauses(accessModes),
    ...(size === undefined ? [required(field)] : sizeCauses(field, size)),
    ...offerCauses(spec),
  ];
}

/** It may get a volume and a class once; when it is bound, another size. */
function claimChanges({ spec }: Claim, { spec: old, status }: Claim): Causes {
  const fixed = (one: Claim['spec']) => ({
    ...one,
    ...(!old.volumeName && { volumeName: '' }),
    ...(old.storageClassName === undefined && { storageClassName: '' }),
    ...(status?.phase === 'Bound' && {
      resources: one.resources?.limits ?? {},
      volumeAttributesClassName: '',
    }),
  });
  const size = unitsOf(spec.resources?.requests?.storage);
  return [
    ...when(
      !isSameJson(fixed(spec), fixed(old)),
      forbiddenField(
        'spec',
        'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims',
      ),
    ),
    ...when(
      size < unitsOf(old.resources?.requests?.storage) &&
        size <= unitsOf(status?.capacity?.storage),
      forbiddenField(
        'spec.resources.requests.storage',
        'field can not be less than status.capacity',
      ),
    ),
    ...unchanged('volumeMode', spec.volumeMode, old.volumeMode),
  ];
}

function classCauses(given: StorageClass): Causes {
  const { provisioner, allowedTopologies = [] } = given;
  return [
    ...(provisioner === ''
      ? [required('provisioner')]
      : judged('provisioner', provisioner.toLowerCase(), qualifiedName)),
    ...oneOf('reclaimPolicy', given.reclaimPolicy, ['Delete', 'Retain']),
    ...oneOf('volumeBindingMode', given.volumeBindingMode, ['Immediate', 'WaitForFirstConsumer']),
    ...allowedTopologies.flatMap(({ matchLabelExpressions = [] }, i) =>
      matchLabelExpressions.flatMap(({ key, values }, j) => {
        const at = `allowedTopologies[${i}].matchLabelExpressions[${j}]`;
        return [
          ...when(values.length === 0, required(`${at}.values`)),
          ...judged(`${at}.key`, key, qualifiedName),
        ];
      }),
    ),
  ];
}

function classChanges(given: StorageClass, before: StorageClass): Causes {
  return [
    ...(['parameters', 'provisioner', 'reclaimPolicy'] as const).flatMap((field) =>
      when(
        !isSameJson(given[field] ?? {}, before[field] ?? {}),
        forbiddenField(field, `updates to ${field} are forbidden.`),
      ),
    ),
    ...unchanged('volumeBindingMode', given.volumeBindingMode, before.volumeBindingMode),
  ];
}

function driverCauses({ spec }: CSINode, before: CSINode | null): Causes {
  return (spec.drivers ?? []).flatMap((driver, i, all) => {
    const { name, nodeID, allocatable } = driver;
    const at = `spec.drivers[${i}]`;
    const old = before?.spec.drivers?.find((one) => one.name === name);
    return [
      ...when(name === '', required(`${at}.name`)),
      ...judged(`${at}.name`, name, (text) => subdomain(text.toLowerCase())),
      ...when(nodeID === '', required(`${at}.nodeID`)),
      ...atLeastZero(`${at}.allocatable.count`, allocatable?.count),
      ...when(all.findIndex((one) => one.name === name) < i, duplicate(`${at}.name`, name)),
      ...unchanged('spec.drivers', shownDriver(driver), shownDriver(old ?? driver)),
    ];
  });
}

function shownDriver({
  name,
  nodeID,
  topologyKeys = null,
  allocatable,
}: NonNullable<CSINode['spec']['drivers']>[number]) {
  const count = allocatable ? { Count: allocatable.count ?? null } : null;
  return { Name: name, NodeID: nodeID, TopologyKeys: topologyKeys, Allocatable: count };
}
