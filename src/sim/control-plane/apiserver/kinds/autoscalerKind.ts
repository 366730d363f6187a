/**
 * The HorizontalPodAutoscaler kind (pkg/apis/autoscaling, v2/defaults.go and validation).
 *
 * Simplified: `autoscaling/v1` has no annotations for fields that only v2 has.
 */

import {
  type Autoscaler,
  getMetricSourceName,
  METRIC_SOURCE_FIELDS,
  type Metric,
  type MetricSource,
  type MetricSourceName,
  type ScaleTargetReference,
  type ScalingRules,
} from '../../../kube/api/autoscalers';
import { checkDnsLabel, checkPathSegment } from '../../../kube/api/nameRules';
import { parseQuantityNanos } from '../../../kube/api/quantity';
import { AGE_COLUMN, column, joinTruncated, NAME_COLUMN } from './columns';
import {
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEach,
  validateEnum,
} from './fieldErrors';
import { defineTypedKind, hasSpecChanged, type Kind, withField } from './kind';
import { validateOptional, validateRequired } from './metadataRules';
import { applyDeepDefaults, fillMissing } from './podDefaults';
import { checkContainerResourceName } from './resourceRules';

/** In percent (DefaultCPUUtilization). */
const DEFAULT_CPU_UTILIZATION = 80;

function createCpuMetric(averageUtilization: number): Metric {
  return {
    type: 'Resource',
    resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
  };
}
const FULL_PERCENT_POLICY = { type: 'Percent', value: 100, periodSeconds: 15 };
const DEFAULT_SCALE_UP = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, FULL_PERCENT_POLICY],
};
/** The default scale-down window is a controller flag. */
const DEFAULT_SCALE_DOWN = { selectPolicy: 'Max', policies: [FULL_PERCENT_POLICY] };

export const autoscalerKind = defineTypedKind<Autoscaler>({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  resource: 'horizontalpodautoscalers',
  isNamespaced: true,
  shortNames: ['hpa'],
  categories: ['all'],
  applyDefaults: (object) =>
    applyDeepDefaults(object, {
      spec: (spec: object) =>
        applyDeepDefaults(
          fillMissing(spec, {
            minReplicas: 1,
            metrics: [createCpuMetric(DEFAULT_CPU_UTILIZATION)],
          }),
          {
            behavior: ({ scaleUp = {}, scaleDown = {} }) => ({
              scaleUp: fillMissing(scaleUp, DEFAULT_SCALE_UP),
              scaleDown: fillMissing(scaleDown, DEFAULT_SCALE_DOWN),
            }),
          },
        ),
    }),
  prepareForCreate: (object) => ({
    ...object,
    status: { desiredReplicas: 0, currentMetrics: null },
  }),
  bumpsGeneration: hasSpecChanged,
  validate: ({ spec: { minReplicas, maxReplicas, scaleTargetRef, metrics, behavior } }) => [
    ...errorsIf(
      minReplicas < 1,
      invalidValue('spec.minReplicas', minReplicas, 'must be greater than or equal to 1'),
    ),
    ...errorsIf(
      maxReplicas < 1,
      invalidValue('spec.maxReplicas', maxReplicas, 'must be greater than 0'),
    ),
    ...errorsIf(
      maxReplicas < minReplicas,
      invalidValue(
        'spec.maxReplicas',
        maxReplicas,
        'must be greater than or equal to `minReplicas`',
      ),
    ),
    ...validateObjectReference(scaleTargetRef, 'spec.scaleTargetRef'),
    ...errorsIf(
      scaleTargetRef.kind !== 'ReplicationController' &&
        !/^[^/]+\/|\/.*\//.test(scaleTargetRef.apiVersion ?? ''),
      invalidValue(
        'spec.scaleTargetRef.apiVersion',
        scaleTargetRef.apiVersion ?? '',
        'apiVersion must specify API group',
      ),
    ),
    ...validateEach(metrics, 'spec.metrics', validateMetric),
    ...errorsIf(
      minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External'),
      forbiddenField(
        'spec.metrics',
        'must specify at least one Object or External metric to support scaling to zero replicas',
      ),
    ),
    ...Object.entries(behavior ?? {}).flatMap(([direction, rules]) =>
      validateScalingRules(rules, `spec.behavior.${direction}`),
    ),
  ],
  columns: [
    NAME_COLUMN,
    column<Autoscaler>(
      'Reference',
      ({ spec: { scaleTargetRef: target } }) => `${target.kind}/${target.name}`,
    ),
    column<Autoscaler>('Targets', ({ spec, status }) =>
      joinTruncated(
        spec.metrics.map((metric, i) => formatMetricTarget(metric, status.currentMetrics?.[i])),
        2,
        ', ',
      ),
    ),
    column<Autoscaler>('MinPods', ({ spec }) => String(spec.minReplicas)),
    column<Autoscaler>('MaxPods', ({ spec }) => spec.maxReplicas),
    column<Autoscaler>('Replicas', ({ status }) => status.currentReplicas ?? 0),
    AGE_COLUMN,
  ],
});

/**
 * `autoscaling/v1` has only the CPU utilization metric. Fields that it cannot express keep their
 * stored values.
 */
export const autoscalerV1Kind: Kind = {
  ...autoscalerKind,
  apiVersion: 'autoscaling/v1',
  type: 'V1HorizontalPodAutoscaler',
  applyStatusDefaults: (object) => {
    const { status: sent = {} } = object as { readonly status?: Readonly<Record<string, number>> };
    const { currentCPUUtilizationPercentage: averageUtilization, ...status } = sent;
    const resource = { name: 'cpu', current: { averageUtilization } };
    const currentMetrics =
      averageUtilization === undefined ? null : [{ type: 'Resource', resource }];
    return withField(autoscalerV1Kind.applyDefaults(object), 'status', {
      ...status,
      currentMetrics,
    });
  },
  applyDefaults: (object) => {
    const { spec: inputSpec = { scaleTargetRef: { kind: '', name: '' }, maxReplicas: 0 } } =
      object as {
        readonly spec?: Readonly<Record<string, unknown>>;
      };
    const { targetCPUUtilizationPercentage: utilization, ...rest } = inputSpec;
    const spec =
      typeof utilization === 'number' ? { ...rest, metrics: [createCpuMetric(utilization)] } : rest;
    return autoscalerKind.applyDefaults({
      ...withField(object, 'spec', spec),
      apiVersion: autoscalerKind.apiVersion,
    });
  },
  prepareForUpdate: (object, before) => {
    const [{ spec }, { spec: old, status }] = [object as Autoscaler, before as Autoscaler];
    // Do not add the default CPU metric to an object that has only other metrics.
    const isOnlyDefault =
      !old.metrics.some(getCpuUtilization) &&
      spec.metrics.map(getCpuUtilization)[0] === DEFAULT_CPU_UTILIZATION;
    const metrics = [
      ...old.metrics.filter((metric) => !getCpuUtilization(metric)),
      ...(isOnlyDefault ? [] : spec.metrics),
    ];
    return { ...object, spec: { ...old, ...spec, metrics }, status };
  },
  shown: (object) => {
    const { metrics, behavior, ...spec } = (object as Autoscaler).spec;
    const {
      currentReplicas = 0,
      desiredReplicas = 0,
      lastScaleTime,
      observedGeneration,
      currentMetrics,
    } = (object as Partial<Autoscaler>).status ?? {};
    const utilization = metrics.map(getCpuUtilization).find(Boolean);
    const currentUtilization = currentMetrics?.find(({ resource }) => resource?.name === 'cpu')
      ?.resource?.current?.averageUtilization;
    return {
      ...object,
      apiVersion: 'autoscaling/v1',
      spec: { ...spec, ...(utilization && { targetCPUUtilizationPercentage: utilization }) },
      status: {
        ...(observedGeneration !== undefined && { observedGeneration }),
        ...(lastScaleTime && { lastScaleTime }),
        currentReplicas,
        desiredReplicas,
        ...(currentUtilization !== undefined && {
          currentCPUUtilizationPercentage: currentUtilization,
        }),
      },
    };
  },
};

function getCpuUtilization({ resource }: Metric): number | undefined {
  return resource?.name === 'cpu' ? resource.target.averageUtilization : undefined;
}

function validateObjectReference(
  { kind, name, apiVersion = '' }: ScaleTargetReference,
  field: string,
): FieldErrors {
  return [
    ...validateRequired(`${field}.kind`, kind, checkPathSegment),
    ...validateRequired(`${field}.name`, name, checkPathSegment),
    ...errorsIf(
      apiVersion.split('/').length > 2,
      invalidValue(
        `${field}.apiVersion`,
        apiVersion,
        `unexpected GroupVersion string: ${apiVersion}`,
      ),
    ),
  ];
}

const METRIC_SOURCE_TYPES = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

function validateMetric(metric: Metric, field: string): FieldErrors {
  const populatedSources = METRIC_SOURCE_FIELDS.filter((name) => name in metric);
  const [[first = 'object'], expected] = [populatedSources, getMetricSourceName(metric)];
  const source = metric[first];
  const typeErrors = validateEnum(`${field}.type`, metric.type, METRIC_SOURCE_TYPES);
  return [
    ...errorsIf(metric.type === '', required(`${field}.type`, 'must specify a metric source type')),
    ...typeErrors,
    ...(source ? validateMetricSource(source, `${field}.${first}`, first) : NO_ERRORS),
    ...(expected === undefined
      ? typeErrors
      : errorsIf(
          !populatedSources.includes(expected),
          required(`${field}.${expected}`, 'must populate information for the given metric source'),
        )),
    ...populatedSources
      .filter((name) => populatedSources.length > 1 && name !== expected)
      .map((name) =>
        forbiddenField(`${field}.${name}`, 'must populate the given metric source only'),
      ),
  ];
}

/**
 * For each metric source: the alternative to `averageValue`, and the errors for setting neither and
 * both.
 */
const RESOURCE_TARGET_RULE = [
  'averageUtilization',
  'must set either a target raw value or a target utilization',
  'may not set both a target raw value and a target utilization',
] as const;
const TARGET_RULES = {
  object: ['value', 'must set either a target value or averageValue', ''],
  external: [
    'value',
    'must set either a target value for metric or a per-pod target',
    'may not set both a target value for metric and a per-pod target',
  ],
  pods: ['averageValue', 'must specify a positive target averageValue', ''],
  resource: RESOURCE_TARGET_RULE,
  containerResource: RESOURCE_TARGET_RULE,
} as const;

function validateMetricSource(
  { name, container, metric, describedObject, target }: MetricSource,
  field: string,
  source: MetricSourceName,
): FieldErrors {
  const [alternativeField, neitherSetError, bothSetError] = TARGET_RULES[source];
  const targetCount = [target.averageValue, target[alternativeField]].filter(
    (entry) => entry !== undefined,
  ).length;
  const { type = '', averageUtilization: utilization = 1 } = target;
  const at = `${field}.target`;
  return [
    ...(describedObject
      ? validateObjectReference(describedObject, `${field}.describedObject`)
      : NO_ERRORS),
    ...(metric
      ? validateRequired(
          `${field}.metric.name`,
          metric.name,
          checkPathSegment,
          'must specify a metric name',
        )
      : NO_ERRORS),
    ...errorsIf(name === '', required(`${field}.name`, 'must specify a resource name')),
    ...validateOptional(
      `${field}.name`,
      container === undefined ? '' : name,
      checkContainerResourceName,
    ),
    ...(container === undefined
      ? NO_ERRORS
      : validateRequired(
          `${field}.container`,
          container,
          checkDnsLabel,
          'must specify a container',
        )),
    ...errorsIf(type === '', required(`${at}.type`, 'must specify a metric target type')),
    ...errorsIf(
      !['Utilization', 'Value', 'AverageValue'].includes(type),
      invalidValue(`${at}.type`, type, 'must be either Utilization, Value, or AverageValue'),
    ),
    ...(['value', 'averageValue'] as const)
      .filter((entry) => (parseQuantityNanos(target[entry] ?? '1') ?? 0n) <= 0n)
      .map((entry) => invalidValue(`${at}.${entry}`, target[entry], 'must be positive')),
    ...errorsIf(
      utilization < 1,
      invalidValue(`${at}.averageUtilization`, utilization, 'must be greater than 0'),
    ),
    ...errorsIf(
      targetCount === 0,
      required(`${at}.${metric ? 'averageValue' : alternativeField}`, neitherSetError),
    ),
    ...errorsIf(
      targetCount === 2 && bothSetError !== '',
      forbiddenField(`${at}.${metric ? alternativeField : 'averageValue'}`, bothSetError),
    ),
  ];
}

function validateScalingRules(
  { stabilizationWindowSeconds: seconds = 0, selectPolicy, policies }: ScalingRules,
  field: string,
): FieldErrors {
  const validateAtMost = (at: string, value: number, max: number) =>
    errorsIf(value > max, invalidValue(at, value, `must be less than or equal to ${max}`));
  const validatePositive = (at: string, value: number) =>
    errorsIf(value <= 0, invalidValue(at, value, 'must be greater than zero'));
  const windowField = `${field}.stabilizationWindowSeconds`;
  return [
    ...errorsIf(
      seconds < 0,
      invalidValue(windowField, seconds, 'must be greater than or equal to zero'),
    ),
    ...validateAtMost(windowField, seconds, 3600),
    ...validateEnum(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']),
    ...errorsIf(
      policies?.length === 0,
      required(`${field}.policies`, 'must specify at least one Policy'),
    ),
    ...validateEach(policies, `${field}.policies`, ({ type, value, periodSeconds }, at) => [
      ...validateEnum(`${at}.type`, type, ['Percent', 'Pods']),
      ...validatePositive(`${at}.value`, value),
      ...validatePositive(`${at}.periodSeconds`, periodSeconds),
      ...validateAtMost(`${at}.periodSeconds`, periodSeconds, 1800),
    ]),
  ];
}

/** Formats a target such as `cpu: <unknown>/50%` (formatHPAMetrics). */
function formatMetricTarget(metric: Metric, measured: Metric | undefined): string {
  const source = getMetricSourceName(metric) ?? 'resource';
  const { name, target } = metric[source] ?? {};
  const [alternativeField] = TARGET_RULES[source];
  const targetField = target?.averageValue === undefined ? alternativeField : 'averageValue';
  const pair = [measured?.[source]?.current?.[targetField], target?.[targetField]]
    .map((value) => (typeof value === 'number' ? `${value}%` : (value ?? '<unknown>')))
    .join('/');
  if (name !== undefined) return `${name}: ${pair}`;
  return targetField === alternativeField ? pair : `${pair} (avg)`;
}
