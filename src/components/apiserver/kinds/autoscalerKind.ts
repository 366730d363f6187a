import {
  type Autoscaler,
  type Metric,
  type Reference,
  type Rules,
  SOURCES,
  type Source,
  type SourceName,
  sourceOf,
} from '../../../kube/autoscalers';
import { nanosOf } from '../../../kube/quantity';
import {
  type Causes,
  each,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  required,
  when,
} from './causes';
import { AGE, column, firstOf, NAME } from './columns';
import { type Kind, typedKind, withField } from './kind';
import { dnsLabel, needed, pathSegment } from './metadataRules';
import { completed, filled } from './podDefaults';

/** pkg/apis/autoscaling, v2/defaults.go and validation. */

/** DefaultCPUUtilization. */
const SHARE = 80;

function cpuAt(averageUtilization: number): Metric {
  return {
    type: 'Resource',
    resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } },
  };
}
const ALL = { type: 'Percent', value: 100, periodSeconds: 15 };
const UP = {
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [{ type: 'Pods', value: 4, periodSeconds: 15 }, ALL],
};
/** Its window is a flag of the controller. */
const DOWN = { selectPolicy: 'Max', policies: [ALL] };

export const autoscalerKind = typedKind<Autoscaler>({
  apiVersion: 'autoscaling/v2',
  kind: 'HorizontalPodAutoscaler',
  resource: 'horizontalpodautoscalers',
  isNamespaced: true,
  shortNames: ['hpa'],
  categories: ['all'],
  defaulted: (object) =>
    completed(object, {
      spec: (spec: object) =>
        completed(filled(spec, { minReplicas: 1, metrics: [cpuAt(SHARE)] }), {
          behavior: ({ scaleUp = {}, scaleDown = {} }) => ({
            scaleUp: filled(scaleUp, UP),
            scaleDown: filled(scaleDown, DOWN),
          }),
        }),
    }),
  created: (object) => ({ ...object, status: { desiredReplicas: 0, currentMetrics: null } }),
  refused: ({ spec: { minReplicas, maxReplicas, scaleTargetRef, metrics, behavior } }) => [
    ...when(
      minReplicas < 1,
      invalidValue('spec.minReplicas', minReplicas, 'must be greater than or equal to 1'),
    ),
    ...when(
      maxReplicas < 1,
      invalidValue('spec.maxReplicas', maxReplicas, 'must be greater than 0'),
    ),
    ...when(
      maxReplicas < minReplicas,
      invalidValue(
        'spec.maxReplicas',
        maxReplicas,
        'must be greater than or equal to `minReplicas`',
      ),
    ),
    ...referenceCauses(scaleTargetRef, 'spec.scaleTargetRef'),
    ...when(
      scaleTargetRef.kind !== 'ReplicationController' && !scaleTargetRef.apiVersion?.includes('/'),
      invalidValue(
        'spec.scaleTargetRef.apiVersion',
        scaleTargetRef.apiVersion ?? '',
        'apiVersion must specify API group',
      ),
    ),
    ...each(metrics, 'spec.metrics', metricCauses),
    ...when(
      minReplicas === 0 && !metrics.some(({ type }) => type === 'Object' || type === 'External'),
      forbiddenField(
        'spec.metrics',
        'must specify at least one Object or External metric to support scaling to zero replicas',
      ),
    ),
    ...Object.entries(behavior ?? {}).flatMap(([way, rules]) =>
      rulesCauses(rules, `spec.behavior.${way}`),
    ),
  ],
  columns: [
    NAME,
    column<Autoscaler>('Reference', ({ spec: { scaleTargetRef: to } }) => `${to.kind}/${to.name}`),
    column<Autoscaler>('Targets', ({ spec, status }) =>
      firstOf(
        spec.metrics.map((one, i) => targetText(one, status.currentMetrics?.[i])),
        2,
        ', ',
      ),
    ),
    column<Autoscaler>('MinPods', ({ spec }) => String(spec.minReplicas)),
    column<Autoscaler>('MaxPods', ({ spec }) => spec.maxReplicas),
    column<Autoscaler>('Replicas', ({ status }) => status.currentReplicas ?? 0),
    AGE,
  ],
});

/** `autoscaling/v1` knows one metric, the share of cpu. What it cannot say stays as it is stored. */
export const firstAutoscalerKind: Kind = {
  ...autoscalerKind,
  apiVersion: 'autoscaling/v1',
  type: 'V1HorizontalPodAutoscaler',
  subresources: [],
  defaulted: (object) => {
    const { spec: given = { scaleTargetRef: { kind: '', name: '' }, maxReplicas: 0 } } = object as {
      readonly spec?: Readonly<Record<string, unknown>>;
    };
    const { targetCPUUtilizationPercentage: share, ...rest } = given;
    const spec = typeof share === 'number' ? { ...rest, metrics: [cpuAt(share)] } : rest;
    return autoscalerKind.defaulted({
      ...withField(object, 'spec', spec),
      apiVersion: autoscalerKind.apiVersion,
    });
  },
  updated: (object, before) => {
    const [{ spec }, { spec: old, status }] = [object as Autoscaler, before as Autoscaler];
    // The default is nobody's wish where other metrics stand alone.
    const isUnsaid = !old.metrics.some(shareIn) && spec.metrics.map(shareIn)[0] === SHARE;
    const metrics = [
      ...old.metrics.filter((one) => !shareIn(one)),
      ...(isUnsaid ? [] : spec.metrics),
    ];
    return { ...object, spec: { ...old, ...spec, metrics }, status };
  },
  shown: (object) => {
    const { metrics, behavior, ...spec } = (object as Autoscaler).spec;
    const {
      currentReplicas = 0,
      desiredReplicas = 0,
      lastScaleTime,
      currentMetrics,
    } = (object as Partial<Autoscaler>).status ?? {};
    const share = metrics.map(shareIn).find(Boolean);
    const used = currentMetrics?.find(({ resource }) => resource?.name === 'cpu')?.resource?.current
      ?.averageUtilization;
    return {
      ...object,
      apiVersion: 'autoscaling/v1',
      spec: { ...spec, ...(share && { targetCPUUtilizationPercentage: share }) },
      status: {
        ...(lastScaleTime && { lastScaleTime }),
        currentReplicas,
        desiredReplicas,
        ...(used !== undefined && { currentCPUUtilizationPercentage: used }),
      },
    };
  },
};

function shareIn({ resource }: Metric): number | undefined {
  return resource?.name === 'cpu' ? resource.target.averageUtilization : undefined;
}

function referenceCauses({ kind, name }: Reference, field: string): Causes {
  return [
    ...needed(`${field}.kind`, kind, pathSegment),
    ...needed(`${field}.name`, name, pathSegment),
  ];
}

const TYPES = ['ContainerResource', 'External', 'Object', 'Pods', 'Resource'];

function metricCauses(metric: Metric, field: string): Causes {
  const given = SOURCES.filter((name) => name in metric);
  const [[first = 'object'], meant] = [given, sourceOf(metric)];
  const source = metric[first];
  const unknown = oneOf(`${field}.type`, metric.type, TYPES);
  return [
    ...when(metric.type === '', required(`${field}.type`, 'must specify a metric source type')),
    ...unknown,
    ...(source ? sourceCauses(source, `${field}.${first}`, first) : FINE),
    ...(meant === undefined
      ? unknown
      : when(
          !given.includes(meant),
          required(`${field}.${meant}`, 'must populate information for the given metric source'),
        )),
    ...given
      .filter((name) => given.length > 1 && name !== meant)
      .map((name) =>
        forbiddenField(`${field}.${name}`, 'must populate the given metric source only'),
      ),
  ];
}

/** Of each source: what it takes in place of `averageValue`, and what is said of neither and of both. */
const OF_RESOURCES = [
  'averageUtilization',
  'must set either a target raw value or a target utilization',
  'may not set both a target raw value and a target utilization',
] as const;
const TARGETS = {
  object: ['value', 'must set either a target value or averageValue', ''],
  external: [
    'value',
    'must set either a target value for metric or a per-pod target',
    'may not set both a target value for metric and a per-pod target',
  ],
  pods: ['averageValue', 'must specify a positive target averageValue', ''],
  resource: OF_RESOURCES,
  containerResource: OF_RESOURCES,
} as const;

function sourceCauses(
  { name, container, metric, describedObject, target }: Source,
  field: string,
  source: SourceName,
): Causes {
  const [other, neither, both] = TARGETS[source];
  const given = [target.averageValue, target[other]].filter((one) => one !== undefined).length;
  const { type = '', averageUtilization: share = 1 } = target;
  const at = `${field}.target`;
  return [
    ...(describedObject ? referenceCauses(describedObject, `${field}.describedObject`) : FINE),
    ...(metric
      ? needed(`${field}.metric.name`, metric.name, pathSegment, 'must specify a metric name')
      : FINE),
    ...when(name === '', required(`${field}.name`, 'must specify a resource name')),
    ...(container === undefined
      ? FINE
      : needed(`${field}.container`, container, dnsLabel, 'must specify a container')),
    ...when(type === '', required(`${at}.type`, 'must specify a metric target type')),
    ...when(
      !['Utilization', 'Value', 'AverageValue'].includes(type),
      invalidValue(`${at}.type`, type, 'must be either Utilization, Value, or AverageValue'),
    ),
    ...(['value', 'averageValue'] as const)
      .filter((one) => (nanosOf(target[one] ?? '1') ?? 0n) <= 0n)
      .map((one) => invalidValue(`${at}.${one}`, target[one], 'must be positive')),
    ...when(share < 1, invalidValue(`${at}.averageUtilization`, share, 'must be greater than 0')),
    ...when(given === 0, required(`${at}.${metric ? 'averageValue' : other}`, neither)),
    ...when(
      given === 2 && both !== '',
      forbiddenField(`${at}.${metric ? other : 'averageValue'}`, both),
    ),
  ];
}

function rulesCauses(
  { stabilizationWindowSeconds: seconds = 0, selectPolicy, policies }: Rules,
  field: string,
): Causes {
  const atMost = (at: string, value: number, most: number) =>
    when(value > most, invalidValue(at, value, `must be less than or equal to ${most}`));
  const positive = (at: string, value: number) =>
    when(value <= 0, invalidValue(at, value, 'must be greater than zero'));
  const steady = `${field}.stabilizationWindowSeconds`;
  return [
    ...when(seconds < 0, invalidValue(steady, seconds, 'must be greater than or equal to zero')),
    ...atMost(steady, seconds, 3600),
    ...oneOf(`${field}.selectPolicy`, selectPolicy, ['Disabled', 'Max', 'Min']),
    ...each(policies, `${field}.policies`, ({ type, value, periodSeconds }, at) => [
      ...oneOf(`${at}.type`, type, ['Percent', 'Pods']),
      ...positive(`${at}.value`, value),
      ...positive(`${at}.periodSeconds`, periodSeconds),
      ...atMost(`${at}.periodSeconds`, periodSeconds, 1800),
    ]),
  ];
}

/** `cpu: <unknown>/50%` (formatHPAMetrics). */
function targetText(metric: Metric, measured: Metric | undefined): string {
  const source = sourceOf(metric) ?? 'resource';
  const { name, target } = metric[source] ?? {};
  const [other] = TARGETS[source];
  const by = target?.averageValue === undefined ? other : 'averageValue';
  const pair = [measured?.[source]?.current?.[by], target?.[by]]
    .map((one) => (typeof one === 'number' ? `${one}%` : (one ?? '<unknown>')))
    .join('/');
  if (name !== undefined) return `${name}: ${pair}`;
  return by === other ? pair : `${pair} (avg)`;
}
