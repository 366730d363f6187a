import { isSameJson } from '../../../kernel/json';
import { isEnabled } from '../../../kube/release';
import type { PersistentVolumeClaim } from '../../../kube/storage';
import type { KubeObject, LabelSelector, Labels, PodTemplate } from '../../../kube/types';
import {
  atLeastZero,
  type Causes,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  unchanged,
  unsupported,
  when,
} from './causes';
import { AGE, column, counted, labelsText, NAME, NONE, TEMPLATE, wide } from './columns';
import { notMoreThanAll, shareCauses } from './deploymentKind';
import { hasOtherSpec, typedKind } from './kind';
import { dnsLabel, judged } from './metadataRules';
import { labelSelectorCauses } from './placementRules';
import { completed, templateDefaults } from './podDefaults';
import { templateCauses } from './podRules';
import { claimCauses } from './storageKinds';
import {
  endlessCauses,
  isEmptySelector,
  mismatchCauses,
  selectorCauses,
  withTemplateLabels,
  workloadWarnings,
} from './workloadRules';

/** Sets of pods beside the ReplicaSet (pkg/apis/apps, v1/defaults.go and validation). */

interface PodSet<Spec> extends KubeObject {
  readonly spec: Spec & {
    readonly template: PodTemplate;
    readonly minReadySeconds?: number;
    readonly revisionHistoryLimit?: number;
  };
  readonly status: Readonly<Record<string, number>>;
}
interface Strategy {
  readonly type?: string;
  readonly rollingUpdate?: {
    readonly partition?: number;
    readonly maxUnavailable?: number | string;
    readonly maxSurge?: number | string;
  };
}

const WORKLOAD = {
  isNamespaced: true,
  categories: ['all'],
  renewed: hasOtherSpec,
  warned: workloadWarnings,
};
const STRATEGY = 'spec.updateStrategy';

function statusColumn(name: string, field: string) {
  return counted<PodSet<unknown>>(name, ({ status }) => status[field]);
}

type StatefulSet = PodSet<{
  readonly replicas: number;
  readonly selector?: LabelSelector;
  readonly serviceName: string;
  readonly podManagementPolicy: string;
  readonly updateStrategy?: Strategy;
  readonly ordinals?: { readonly start?: number };
  readonly volumeClaimTemplates?: readonly PersistentVolumeClaim[];
  readonly persistentVolumeClaimRetentionPolicy: Labels;
}>;

const CLAIM = {
  apiVersion: 'v1',
  kind: 'PersistentVolumeClaim',
  metadata: {},
  spec: { volumeMode: 'Filesystem', resources: {} },
  status: { phase: 'Pending' },
};

export const statefulSetKind = typedKind<StatefulSet>({
  ...WORKLOAD,
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  resource: 'statefulsets',
  shortNames: ['sts'],
  subresources: ['scale', 'status'],
  // Its pods' host names are made of it.
  name: dnsLabel,
  defaulted: (set, release) => {
    const isOff = release && !isEnabled(release, 'MaxUnavailableStatefulSet');
    const gated = release && { maxUnavailable: isOff ? () => undefined : 1 };
    const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
    const isParted = !type || (type === 'RollingUpdate' && rollingUpdate !== undefined);
    return completed(set, {
      spec: {
        replicas: 1,
        serviceName: '',
        podManagementPolicy: 'OrderedReady',
        revisionHistoryLimit: 10,
        updateStrategy: {
          type: 'RollingUpdate',
          ...(isParted && { rollingUpdate: { partition: 0, ...gated } }),
        },
        persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
        template: templateDefaults,
        volumeClaimTemplates: [CLAIM],
      },
    });
  },
  created: (set) => ({ ...set, status: { replicas: 0, availableReplicas: 0 } }),
  refused: ({ spec }, before) => {
    const { podManagementPolicy: policy, selector, serviceName } = spec;
    return [
      ...when(
        policy !== 'OrderedReady' && policy !== 'Parallel',
        invalidValue('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"),
      ),
      ...partitionCauses(spec.updateStrategy),
      ...['whenDeleted', 'whenScaled'].flatMap((name) =>
        oneOf(
          `spec.persistentVolumeClaimRetentionPolicy.${name}`,
          spec.persistentVolumeClaimRetentionPolicy[name],
          ['Retain', 'Delete'],
        ),
      ),
      ...each(
        before === null ? spec.volumeClaimTemplates : [],
        'spec.volumeClaimTemplates',
        (claim, at) => claimCauses(claim).map((one) => ({ ...one, field: `${at}.${one.field}` })),
      ),
      ...atLeastZero('spec.replicas', spec.replicas),
      ...atLeastZero('spec.minReadySeconds', spec.minReadySeconds),
      ...atLeastZero('spec.ordinals.start', spec.ordinals?.start),
      ...(serviceName && before === null
        ? judged('spec.serviceName', serviceName, dnsLabel)
        : FINE),
      ...selectorCauses(selector, 'statefulset'),
      ...mismatchCauses(selector, spec.template),
      ...templateCauses(withClaims(spec), 'spec.template'),
      ...endlessCauses(spec.template, 'StatefulSet'),
      ...when(
        before !== null && FIXED.some((name) => !isSameJson(spec[name], before.spec[name])),
        forbiddenField(
          'spec',
          "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
        ),
      ),
    ];
  },
  columns: [
    NAME,
    column<StatefulSet>(
      'Ready',
      ({ spec, status }) => `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ),
    AGE,
    ...TEMPLATE.slice(0, 2),
  ],
});

const FIXED = ['selector', 'serviceName', 'podManagementPolicy', 'volumeClaimTemplates'] as const;

/** Containers may mount what only the controller will add. */
function withClaims({ template, volumeClaimTemplates = [] }: StatefulSet['spec']): PodTemplate {
  const names = new Set<unknown>(volumeClaimTemplates.map(({ metadata }) => metadata.name ?? ''));
  const volumes = [
    ...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(template.spec.volumes ?? []).filter(({ name }) => !names.has(name)),
  ];
  return { ...template, spec: { ...template.spec, volumes } };
}

function partitionCauses({ type, rollingUpdate }: Strategy = {}): Causes {
  const { partition, maxUnavailable: most = 1 } = rollingUpdate ?? {};
  const at = `${STRATEGY}.rollingUpdate.maxUnavailable`;
  if (type === 'RollingUpdate')
    return [
      ...atLeastZero(`${STRATEGY}.rollingUpdate.partition`, partition),
      ...shareCauses(at, most),
      ...when(most === 0 || most === '0%', invalidValue(at, most, 'cannot be 0')),
      ...notMoreThanAll(at, most),
    ];
  const rolling = rollingUpdate
    ? { Partition: rollingUpdate.partition ?? 0, MaxUnavailable: null }
    : null;
  return type === 'OnDelete'
    ? when(
        rolling !== null,
        invalidValue(
          `${STRATEGY}.rollingUpdate`,
          rolling,
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      )
    : [
        invalidValue(
          STRATEGY,
          { Type: type, RollingUpdate: rolling },
          "must be 'RollingUpdate' or 'OnDelete'",
        ),
      ];
}

type DaemonSet = PodSet<{ readonly selector?: LabelSelector; readonly updateStrategy?: Strategy }>;

/** A field of older versions, which v1 carries as an annotation. */
const GENERATION = 'deprecated.daemonset.template.generation';

export const daemonSetKind = typedKind<DaemonSet>({
  ...WORKLOAD,
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  resource: 'daemonsets',
  shortNames: ['ds'],
  defaulted: (set) => {
    const type = set.spec.updateStrategy?.type || 'RollingUpdate';
    const updateStrategy = {
      type,
      ...(type === 'RollingUpdate' && { rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } }),
    };
    return completed(set, {
      spec: { updateStrategy, revisionHistoryLimit: 10, template: templateDefaults },
    });
  },
  created: (set) => ({
    ...ofGeneration(set, Math.max(1, generationOf(set))),
    status: {
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      desiredNumberScheduled: 0,
      numberReady: 0,
    },
  }),
  updated: (set, before) => ({
    ...ofGeneration(
      set,
      generationOf(before) + (isSameJson(set.spec.template, before.spec.template) ? 0 : 1),
    ),
    status: before.status,
  }),
  refused: ({ spec }, before) => [
    ...unchanged('spec.selector', spec.selector, (before?.spec ?? spec).selector),
    ...labelSelectorCauses(spec.selector, 'spec.selector'),
    ...mismatchCauses(spec.selector, spec.template),
    ...(isEmptySelector(spec.selector) ? selectorCauses(spec.selector, 'daemonset') : FINE),
    ...templateCauses(spec.template, 'spec.template'),
    ...endlessCauses(spec.template, 'DaemonSet'),
    ...atLeastZero('spec.minReadySeconds', spec.minReadySeconds),
    ...surgeCauses(spec.updateStrategy),
    ...atLeastZero('spec.revisionHistoryLimit', spec.revisionHistoryLimit),
  ],
  columns: [
    NAME,
    statusColumn('Desired', 'desiredNumberScheduled'),
    statusColumn('Current', 'currentNumberScheduled'),
    statusColumn('Ready', 'numberReady'),
    statusColumn('Up-to-date', 'updatedNumberScheduled'),
    statusColumn('Available', 'numberAvailable'),
    column<DaemonSet>('Node Selector', ({ spec }) => labelsText(spec.template.spec.nodeSelector)),
    AGE,
    ...TEMPLATE,
  ],
});

function generationOf({ metadata }: DaemonSet): number {
  return Number(metadata.annotations?.[GENERATION]) || 0;
}

function ofGeneration(set: DaemonSet, generation: number): DaemonSet {
  const annotations = { ...set.metadata.annotations, [GENERATION]: String(generation) };
  return { ...set, metadata: { ...set.metadata, annotations } };
}

function surgeCauses({ type, rollingUpdate }: Strategy = {}): Causes {
  if (type === 'OnDelete') return FINE;
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  if (type !== 'RollingUpdate') {
    const rolling = rollingUpdate ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge } : null;
    return [
      unsupported(STRATEGY, { Type: type, RollingUpdate: rolling }, ['RollingUpdate', 'OnDelete']),
    ];
  }
  const missing = `${STRATEGY}.rollingUpdate.maxUnavailable`;
  const more = `${STRATEGY}.rollingUpdate.maxSurge`;
  const given = [maxUnavailable, maxSurge].filter((one) => Number.parseInt(String(one), 10)).length;
  return [
    ...shareCauses(missing, maxUnavailable),
    ...shareCauses(more, maxSurge),
    ...notMoreThanAll(missing, maxUnavailable),
    ...notMoreThanAll(more, maxSurge),
    ...when(
      given === 2,
      invalidValue(more, maxSurge, 'may not be set when maxUnavailable is non-zero'),
    ),
    ...when(given === 0, required(missing, 'cannot be 0 when maxSurge is 0')),
  ];
}

interface Revision extends KubeObject {
  readonly data?: unknown;
  readonly revision: number;
}

export const controllerRevisionKind = typedKind<Revision>({
  apiVersion: 'apps/v1',
  kind: 'ControllerRevision',
  resource: 'controllerrevisions',
  isNamespaced: true,
  subresources: [],
  refused: ({ data, revision }, before) => [
    ...atLeastZero('revision', revision),
    ...(before === null
      ? when(data === undefined, required('data', 'data is mandatory'))
      : unchanged('data', data, before.data)),
  ],
  columns: [
    NAME,
    column('Controller', ({ metadata }) => {
      const owner = metadata.ownerReferences?.find(({ controller }) => controller);
      if (owner === undefined) return NONE;
      return `${[owner.kind.toLowerCase(), ...owner.apiVersion.split('/').slice(0, -1)].join('.')}/${owner.name}`;
    }),
    column<Revision>('Revision', ({ revision }) => revision),
    AGE,
  ],
});

type Replication = PodSet<{ readonly replicas: number; readonly selector?: Labels }>;

/** The ReplicaSet's ancestor: its selector is plain labels, and may change (pkg/apis/core/validation). */
export const replicationControllerKind = typedKind<Replication>({
  ...WORKLOAD,
  apiVersion: 'v1',
  kind: 'ReplicationController',
  resource: 'replicationcontrollers',
  shortNames: ['rc'],
  subresources: ['scale', 'status'],
  prefix: '/registry/controllers/',
  defaulted: (set) => {
    const { template, selector = template.metadata?.labels } = set.spec;
    const spec =
      selector === set.spec.selector ? set.spec : { ...set.spec, ...(selector && { selector }) };
    return completed(withTemplateLabels({ ...set, spec }), {
      spec: { replicas: 1, template: templateDefaults },
    });
  },
  created: (set) => ({ ...set, status: { replicas: 0 } }),
  refused: ({ spec: { minReadySeconds, selector, replicas, template } }) => [
    ...atLeastZero('spec.minReadySeconds', minReadySeconds),
    ...when(selector === undefined, required('spec.selector')),
    ...atLeastZero('spec.replicas', replicas),
    ...mismatchCauses({ matchLabels: selector ?? {} }, template),
    ...templateCauses(template, 'spec.template'),
    ...endlessCauses(template, 'ReplicationController'),
  ],
  fields: ({ status }) => ({ 'status.replicas': String(status?.replicas ?? 0) }),
  columns: [
    NAME,
    counted<Replication>('Desired', ({ spec }) => spec.replicas),
    statusColumn('Current', 'replicas'),
    statusColumn('Ready', 'readyReplicas'),
    AGE,
    ...TEMPLATE.slice(0, 2),
    wide<Replication>('Selector', ({ spec }) => labelsText(spec.selector)),
  ],
});
