/**
 * The StatefulSet, DaemonSet, ControllerRevision and ReplicationController kinds (pkg/apis/apps,
 * v1/defaults.go and validation).
 */

import { isSameJson } from '../../../base/kernel/json';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import { checkDnsLabel } from '../../../kube/api/nameRules';
import { isFeatureEnabled } from '../../../kube/api/release';
import type { PersistentVolumeClaim } from '../../../kube/api/storage';
import type {
  ControllerRevision,
  KubeObject,
  LabelSelector,
  Labels,
  PodTemplate,
} from '../../../kube/api/types';
import { validateClaimSpec } from './claimRules';
import {
  AGE_COLUMN,
  column,
  formatLabels,
  integerColumn,
  NAME_COLUMN,
  NONE_CELL,
  TEMPLATE_COLUMNS,
  wideColumn,
} from './columns';
import { validateIntOrPercent, validateMax100Percent } from './deploymentKind';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  unsupported,
  validateEach,
  validateEnum,
  validateImmutable,
  validateNonNegative,
} from './fieldErrors';
import { toInternal } from './goValues';
import { defineTypedKind, hasSpecChanged } from './kind';
import { validateAnnotations, validateLabels, validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';
import {
  applyDeepDefaults,
  applyTemplateDefaults,
  fillMissing,
  replaceIfChanged,
} from './podDefaults';
import { validatePodTemplate } from './podRules';
import { getClaimSizeWarnings } from './podWarnings';
import {
  getWorkloadWarnings,
  isEmptySelector,
  isMalformedSelector,
  templateMismatchError,
  validateLongRunningTemplate,
  validateSelectorMatchesTemplate,
  validateWorkloadSelector,
  withTemplateLabels,
} from './workloadRules';

interface PodSet<Spec> extends KubeObject {
  readonly spec: Spec & {
    readonly template: PodTemplate;
    readonly minReadySeconds?: number;
    readonly revisionHistoryLimit?: number;
  };
  readonly status: Readonly<Record<string, number>>;
}
interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: {
    readonly partition?: number;
    readonly maxUnavailable?: number | string;
    readonly maxSurge?: number | string;
  };
}

const COMMON_KIND_FIELDS = {
  isNamespaced: true,
  categories: ['all'],
  bumpsGeneration: hasSpecChanged,
  getWarnings: getWorkloadWarnings,
};
const STRATEGY_PATH = 'spec.updateStrategy';

function statusColumn(name: string, field: string) {
  return integerColumn<PodSet<unknown>>(name, ({ status }) => status[field]);
}

type StatefulSet = PodSet<{
  readonly replicas: number;
  readonly selector?: LabelSelector;
  readonly serviceName: string;
  readonly podManagementPolicy: string;
  readonly updateStrategy?: UpdateStrategy;
  readonly ordinals?: { readonly start?: number };
  readonly volumeClaimTemplates?: readonly PersistentVolumeClaim[];
  readonly persistentVolumeClaimRetentionPolicy: Labels;
}>;

const CLAIM_TYPE = { apiVersion: 'v1', kind: 'PersistentVolumeClaim' };
const CLAIM_TEMPLATE_DEFAULTS = {
  ...CLAIM_TYPE,
  metadata: {},
  spec: { volumeMode: 'Filesystem', resources: {} },
  status: { phase: 'Pending' },
};

export const statefulSetKind = defineTypedKind<StatefulSet>({
  ...COMMON_KIND_FIELDS,
  apiVersion: 'apps/v1',
  kind: 'StatefulSet',
  resource: 'statefulsets',
  shortNames: ['sts'],
  subresources: ['scale', 'status'],
  // The name becomes part of the pods' hostnames.
  name: checkDnsLabel,
  applyDefaults: (set, release) => {
    const isGateOff = release && !isFeatureEnabled(release, 'MaxUnavailableStatefulSet');
    const gatedDefaults = release && { maxUnavailable: isGateOff ? () => undefined : 1 };
    const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
    const needsPartition = !type || (type === 'RollingUpdate' && rollingUpdate !== undefined);
    return applyDeepDefaults(set, {
      spec: {
        replicas: 1,
        serviceName: '',
        podManagementPolicy: 'OrderedReady',
        revisionHistoryLimit: 10,
        updateStrategy: {
          type: 'RollingUpdate',
          ...(needsPartition && { rollingUpdate: { partition: 0, ...gatedDefaults } }),
        },
        persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' },
        template: applyTemplateDefaults,
        ordinals: (ordinals: object) => fillMissing(ordinals, { start: 0 }),
        volumeClaimTemplates: [
          (claim: KubeObject) =>
            replaceIfChanged(applyDeepDefaults(claim, CLAIM_TEMPLATE_DEFAULTS), CLAIM_TYPE),
        ],
      },
    });
  },
  prepareForCreate: (set) => ({ ...set, status: { replicas: 0, availableReplicas: 0 } }),
  getWarnings: (set, before) => [
    ...getWorkloadWarnings(set, before),
    ...(set.spec.volumeClaimTemplates ?? []).flatMap(({ spec }, i) =>
      getClaimSizeWarnings(spec, `spec.volumeClaimTemplates[${i}]`),
    ),
    ...((set.spec.revisionHistoryLimit ?? 0) < 0
      ? [
          'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
        ]
      : []),
  ],
  validate: ({ spec }, before) => {
    const { podManagementPolicy: policy, selector, serviceName } = spec;
    return [
      ...errorsIf(
        policy !== 'OrderedReady' && policy !== 'Parallel',
        invalidValue('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"),
      ),
      ...validateStatefulSetStrategy(spec.updateStrategy),
      ...['whenDeleted', 'whenScaled'].flatMap((name) =>
        validateEnum(
          `spec.persistentVolumeClaimRetentionPolicy.${name}`,
          spec.persistentVolumeClaimRetentionPolicy[name],
          ['Retain', 'Delete'],
        ),
      ),
      ...validateEach(
        before === null ? spec.volumeClaimTemplates : [],
        'spec.volumeClaimTemplates',
        (claim, at) => validateClaimSpec(claim.spec, `${at}.spec`),
      ),
      ...validateNonNegative('spec.replicas', spec.replicas),
      ...validateNonNegative('spec.minReadySeconds', spec.minReadySeconds),
      ...validateNonNegative('spec.ordinals.start', spec.ordinals?.start),
      ...(serviceName && before === null
        ? validateWith('spec.serviceName', serviceName, checkDnsLabel)
        : NO_ERRORS),
      ...validateWorkloadSelector(selector, 'statefulset'),
      ...(isMalformedSelector(selector)
        ? [invalidValue('spec.selector', toInternal('LabelSelector', selector), '')]
        : [
            ...validateSelectorMatchesTemplate(selector, spec.template),
            ...validatePodTemplate(toValidatedTemplate(spec), 'spec.template'),
            // Upstream validates the template's metadata a second time.
            ...validateLabels('spec.template.labels', spec.template.metadata?.labels),
            ...validateAnnotations(
              'spec.template.annotations',
              spec.template.metadata?.annotations,
            ),
          ]),
      ...validateLongRunningTemplate(spec.template, 'StatefulSet'),
      ...errorsIf(
        before !== null &&
          IMMUTABLE_FIELDS.some((name) => !isSameJson(spec[name], before.spec[name])),
        forbiddenField(
          'spec',
          "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden",
        ),
      ),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<StatefulSet>(
      'Ready',
      ({ spec, status }) => `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS.slice(0, 2),
  ],
});

const IMMUTABLE_FIELDS = [
  'selector',
  'serviceName',
  'podManagementPolicy',
  'volumeClaimTemplates',
] as const;

/** The controller adds the claim volumes that containers may mount, and replaces the host name. */
function toValidatedTemplate({
  template,
  volumeClaimTemplates = [],
}: StatefulSet['spec']): PodTemplate {
  const names = new Set<unknown>(volumeClaimTemplates.map(({ metadata }) => metadata.name ?? ''));
  const volumes = [
    ...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(template.spec.volumes ?? []).filter(({ name }) => !names.has(name)),
  ];
  return { ...template, spec: { ...template.spec, volumes, hostname: '', subdomain: '' } };
}

function validateStatefulSetStrategy({ type, rollingUpdate }: UpdateStrategy = {}): FieldErrors {
  const { partition, maxUnavailable = 1 } = rollingUpdate ?? {};
  const at = `${STRATEGY_PATH}.rollingUpdate.maxUnavailable`;
  if (type === 'RollingUpdate')
    return [
      ...validateNonNegative(`${STRATEGY_PATH}.rollingUpdate.partition`, partition),
      ...validateIntOrPercent(at, maxUnavailable),
      ...errorsIf(
        maxUnavailable === 0 || maxUnavailable === '0%',
        invalidValue(at, maxUnavailable, 'cannot be 0'),
      ),
      ...validateMax100Percent(at, maxUnavailable),
    ];
  const goRollingUpdate = rollingUpdate
    ? { Partition: rollingUpdate.partition ?? 0, MaxUnavailable: null }
    : null;
  return type === 'OnDelete'
    ? errorsIf(
        goRollingUpdate !== null,
        invalidValue(
          `${STRATEGY_PATH}.rollingUpdate`,
          goRollingUpdate,
          "only allowed for updateStrategy 'RollingUpdate'",
        ),
      )
    : [
        invalidValue(
          STRATEGY_PATH,
          { Type: type, RollingUpdate: goRollingUpdate },
          "must be 'RollingUpdate' or 'OnDelete'",
        ),
      ];
}

type DaemonSet = PodSet<{
  readonly selector?: LabelSelector;
  readonly updateStrategy?: UpdateStrategy;
}>;

/** A field of older API versions, which v1 stores as an annotation. */
export const TEMPLATE_GENERATION_ANNOTATION = 'deprecated.daemonset.template.generation';

export const daemonSetKind = defineTypedKind<DaemonSet>({
  ...COMMON_KIND_FIELDS,
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  resource: 'daemonsets',
  shortNames: ['ds'],
  applyDefaults: (set) => {
    const type = set.spec.updateStrategy?.type || 'RollingUpdate';
    const updateStrategy = {
      type,
      ...(type === 'RollingUpdate' && { rollingUpdate: { maxUnavailable: 1, maxSurge: 0 } }),
    };
    return applyDeepDefaults(set, {
      spec: { updateStrategy, revisionHistoryLimit: 10, template: applyTemplateDefaults },
    });
  },
  prepareForCreate: (set) => ({
    ...withTemplateGeneration(set, Math.max(1, getTemplateGeneration(set))),
    status: {
      currentNumberScheduled: 0,
      numberMisscheduled: 0,
      desiredNumberScheduled: 0,
      numberReady: 0,
    },
  }),
  prepareForUpdate: (set, before) => ({
    ...withTemplateGeneration(
      set,
      getTemplateGeneration(before) + (isSameJson(set.spec.template, before.spec.template) ? 0 : 1),
    ),
    status: before.status,
  }),
  validate: ({ spec }, before) => [
    ...validateImmutable(
      'spec.selector',
      spec.selector,
      (before?.spec ?? spec).selector,
      'LabelSelector',
    ),
    ...validateLabelSelector(spec.selector, 'spec.selector'),
    ...validateSelectorMatchesTemplate(spec.selector, spec.template),
    ...(isEmptySelector(spec.selector)
      ? validateWorkloadSelector(spec.selector, 'daemonset')
      : NO_ERRORS),
    ...validatePodTemplate(spec.template, 'spec.template'),
    ...validateLongRunningTemplate(spec.template, 'DaemonSet'),
    ...validateNonNegative('spec.minReadySeconds', spec.minReadySeconds),
    ...validateDaemonSetStrategy(spec.updateStrategy),
    ...validateNonNegative('spec.revisionHistoryLimit', spec.revisionHistoryLimit),
  ],
  columns: [
    NAME_COLUMN,
    statusColumn('Desired', 'desiredNumberScheduled'),
    statusColumn('Current', 'currentNumberScheduled'),
    statusColumn('Ready', 'numberReady'),
    statusColumn('Up-to-date', 'updatedNumberScheduled'),
    statusColumn('Available', 'numberAvailable'),
    column<DaemonSet>('Node Selector', ({ spec }) => formatLabels(spec.template.spec.nodeSelector)),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS,
  ],
});

function getTemplateGeneration({ metadata }: DaemonSet): number {
  return Number(metadata.annotations?.[TEMPLATE_GENERATION_ANNOTATION]) || 0;
}

function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  const annotations = {
    ...set.metadata.annotations,
    [TEMPLATE_GENERATION_ANNOTATION]: String(generation),
  };
  return { ...set, metadata: { ...set.metadata, annotations } };
}

function validateDaemonSetStrategy({ type, rollingUpdate }: UpdateStrategy = {}): FieldErrors {
  if (type === 'OnDelete') return NO_ERRORS;
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  if (type !== 'RollingUpdate') {
    const goRollingUpdate = rollingUpdate
      ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge }
      : null;
    return [
      unsupported(STRATEGY_PATH, { Type: type, RollingUpdate: goRollingUpdate }, [
        'RollingUpdate',
        'OnDelete',
      ]),
    ];
  }
  const unavailableField = `${STRATEGY_PATH}.rollingUpdate.maxUnavailable`;
  const surgeField = `${STRATEGY_PATH}.rollingUpdate.maxSurge`;
  const nonZeroCount = [maxUnavailable, maxSurge].filter((value) =>
    Number.parseInt(String(value), 10),
  ).length;
  return [
    ...validateIntOrPercent(unavailableField, maxUnavailable),
    ...validateIntOrPercent(surgeField, maxSurge),
    ...validateMax100Percent(unavailableField, maxUnavailable),
    ...validateMax100Percent(surgeField, maxSurge),
    ...errorsIf(
      nonZeroCount === 2,
      invalidValue(surgeField, maxSurge, 'may not be set when maxUnavailable is non-zero'),
    ),
    ...errorsIf(nonZeroCount === 0, required(unavailableField, 'cannot be 0 when maxSurge is 0')),
  ];
}

const isJsonMap = (value: unknown) => value instanceof Object && !Array.isArray(value);

export const controllerRevisionKind = defineTypedKind<ControllerRevision>({
  apiVersion: 'apps/v1',
  kind: 'ControllerRevision',
  resource: 'controllerrevisions',
  isNamespaced: true,
  subresources: [],
  validate: ({ data, revision }, before) => [
    ...validateNonNegative('revision', revision),
    ...(before === null
      ? errorsIf(
          !isJsonMap(data),
          required(
            'data',
            data === undefined ? 'data is mandatory' : 'data must be a valid JSON object',
          ),
        )
      : validateImmutable('data', data, before.data)),
  ],
  columns: [
    NAME_COLUMN,
    column('Controller', ({ metadata }) => {
      const owner = metadata.ownerReferences?.find(({ controller }) => controller);
      if (owner === undefined) return NONE_CELL;
      return `${[owner.kind.toLowerCase(), ...owner.apiVersion.split('/').slice(0, -1)].join('.')}/${owner.name}`;
    }),
    column<ControllerRevision>('Revision', ({ revision }) => revision),
    AGE_COLUMN,
  ],
});

type ReplicationController = PodSet<{ readonly replicas: number; readonly selector?: Labels }>;

/**
 * The predecessor of ReplicaSet. Its selector is a plain label map and can change
 * (pkg/apis/core/validation).
 */
export const replicationControllerKind = defineTypedKind<ReplicationController>({
  ...COMMON_KIND_FIELDS,
  apiVersion: 'v1',
  kind: 'ReplicationController',
  resource: 'replicationcontrollers',
  shortNames: ['rc'],
  subresources: ['scale', 'status'],
  prefix: '/registry/controllers/',
  applyDefaults: (controller) => {
    const { template, selector = template?.metadata?.labels } = controller.spec;
    const spec =
      selector === controller.spec.selector
        ? controller.spec
        : { ...controller.spec, ...(selector && { selector }) };
    return applyDeepDefaults(withTemplateLabels({ ...controller, spec }), {
      spec: { replicas: 1, template: applyTemplateDefaults },
    });
  },
  // An update gets no warnings.
  getWarnings: (controller, before) => (before ? [] : getWorkloadWarnings(controller, null)),
  prepareForCreate: (controller) => ({ ...controller, status: { replicas: 0 } }),
  validate: ({ spec: { minReadySeconds, selector, replicas, template } }) => [
    ...validateNonNegative('spec.minReadySeconds', minReadySeconds),
    ...errorsIf(selector === undefined, required('spec.selector')),
    ...validateNonNegative('spec.replicas', replicas),
    ...(template === undefined
      ? [required('spec.template')]
      : [
          ...errorsIf(
            !selectorMatches({ matchLabels: selector ?? {} }, template.metadata?.labels),
            templateMismatchError(template),
          ),
          ...validatePodTemplate(template, 'spec.template'),
          ...validateLongRunningTemplate(template, 'ReplicationController'),
        ]),
  ],
  fields: ({ status }) => ({ 'status.replicas': String(status?.replicas ?? 0) }),
  columns: [
    NAME_COLUMN,
    integerColumn<ReplicationController>('Desired', ({ spec }) => spec.replicas),
    statusColumn('Current', 'replicas'),
    statusColumn('Ready', 'readyReplicas'),
    AGE_COLUMN,
    ...TEMPLATE_COLUMNS.slice(0, 2),
    wideColumn<ReplicationController>('Selector', ({ spec }) => formatLabels(spec.selector)),
  ],
});

/**
 * Returns a DaemonSet as the field manager sees it. The annotation stands for an internal field, so
 * conversion always writes it (apis/apps/v1/conversion.go).
 */
export function withConvertedGeneration(set: KubeObject): KubeObject {
  return withTemplateGeneration(set as DaemonSet, getTemplateGeneration(set as DaemonSet));
}
