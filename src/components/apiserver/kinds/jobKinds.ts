import { canonicalJson, isSameJson } from '../../../kernel/json';
import { readSchedule, ruleOfZone } from '../../../kube/cron';
import type { CronJob, FailureRule, BatchJob as Job, JobSpec } from '../../../kube/jobs';
import { selects } from '../../../kube/labelSelectors';
import { ageOf, sinceStart } from '../../../kube/time';
import type { PodTemplate } from '../../../kube/types';
import {
  atLeastZero,
  type Causes,
  duplicate,
  each,
  FINE,
  invalidValue,
  oneOf,
  overlong,
  required,
  unchanged,
  when,
} from './causes';
import { AGE, column, counted, NAME, NONE, TEMPLATE } from './columns';
import { hasOtherSpec, typedKind, withEmptyStatus, withField } from './kind';
import { dnsLabel, domainPathCauses, judged, qualifiedName } from './metadataRules';
import { labelSelectorCauses } from './placementRules';
import { completed, templateDefaults } from './podDefaults';
import { templateCauses } from './podRules';
import { nameWarnings, podWarnings } from './podWarnings';
import { mismatchCauses, withTemplateLabels, workloadWarnings } from './workloadRules';

/** Work that ends (pkg/apis/batch, v1/defaults.go and validation; pkg/registry/batch). */

const COUNTS = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

const ALSO_IN_TEMPLATES = {
  template: templateDefaults,
  podFailurePolicy: (policy: object) =>
    completed(policy, { rules: [{ onPodConditions: [{ status: 'True' }] }] }),
};

export const jobKind = typedKind<Job>({
  apiVersion: 'batch/v1',
  kind: 'Job',
  resource: 'jobs',
  isNamespaced: true,
  categories: ['all'],
  defaulted: (job) => {
    const { parallelism, backoffLimitPerIndex, podFailurePolicy } = job.spec;
    return completed(withTemplateLabels(job), {
      spec: {
        parallelism: 1,
        ...(parallelism === undefined && { completions: 1 }),
        backoffLimit: backoffLimitPerIndex === undefined ? 6 : 2 ** 31 - 1,
        completionMode: 'NonIndexed',
        suspend: false,
        manualSelector: false,
        podReplacementPolicy: podFailurePolicy ? 'Failed' : 'TerminatingOrFailed',
        ...ALSO_IN_TEMPLATES,
      },
    });
  },
  created: (job) => ({ ...(job.spec.manualSelector ? job : withSelector(job)), status: {} }),
  renewed: hasOtherSpec,
  warned: workloadWarnings,
  refused: (job, before) => {
    const { selector, template, manualSelector, completionMode, completions = 0 } = job.spec;
    const { name } = job.metadata;
    const last = `${name}-${completions - 1}`;
    return [
      ...(manualSelector || selector === undefined ? FINE : generatedCauses(job)),
      ...specCauses(job.spec, 'spec'),
      ...when(selector === undefined, required('spec.selector')),
      ...labelSelectorCauses(selector, 'spec.selector'),
      ...mismatchCauses(selector, template),
      ...when(
        completionMode === 'Indexed' && completions > 0 && dnsLabel(last).length > 0,
        invalidValue(
          'metadata.name',
          name,
          `will not able to create pod with invalid DNS label: ${last}`,
        ),
      ),
      ...(before === null ? FINE : changeCauses(job.spec, before)),
    ];
  },
  fields: ({ status }) => ({ 'status.successful': String(status?.succeeded ?? 0) }),
  columns: [
    NAME,
    column<Job>('Status', ({ metadata, status: { conditions = [] } }) => {
      const held = conditions.filter(({ status }) => status === 'True').map(({ type }) => type);
      if (metadata.deletionTimestamp !== undefined) held.push('Terminating');
      return PRINTED.find((one) => held.includes(one)) ?? 'Running';
    }),
    column<Job>(
      'Completions',
      ({ spec: { completions, parallelism = 0 }, status }) =>
        `${status.succeeded ?? 0}/${completions ?? (parallelism > 1 ? `1 of ${parallelism}` : 1)}`,
    ),
    column<Job>('Duration', ({ status: { startTime, completionTime } }, since) => {
      if (!startTime) return '';
      return completionTime
        ? ageOf(sinceStart(0, completionTime) - sinceStart(0, startTime))
        : since(startTime);
    }),
    AGE,
    ...TEMPLATE,
  ],
});

const PRINTED = [
  'Complete',
  'Failed',
  'Terminating',
  'Suspended',
  'FailureTarget',
  'SuccessCriteriaMet',
];
const UID = 'batch.kubernetes.io/controller-uid';

function ownLabels({ metadata: { name, uid } }: Job) {
  return {
    'controller-uid': uid,
    'job-name': name,
    [UID]: uid,
    'batch.kubernetes.io/job-name': name,
  };
}

/** By its uid no two jobs can count the same pod (strategy.go, generateSelector). */
function withSelector(job: Job): Job {
  const { metadata, spec } = job;
  const made = completed(job, {
    spec: {
      selector: { matchLabels: { [UID]: metadata.uid } },
      template: { metadata: { labels: ownLabels(job) } },
    },
  });
  // Labels that it has from its template are the same map in Go, and grow with it.
  const { labels, ...bare } = metadata;
  return labels === spec.template.metadata?.labels
    ? withTemplateLabels({ ...made, metadata: bare })
    : made;
}

function generatedCauses(job: Job): Causes {
  const { selector, template } = job.spec;
  const labels = template.metadata?.labels ?? {};
  return [
    ...Object.entries(ownLabels(job))
      .filter(([key, value]) => labels[key] !== value)
      .map(([key, value]) => {
        const [field, why] = [`spec.template.metadata.labels[${key}]`, `must be '${value}'`];
        return key in labels ? invalidValue(field, labels, why) : required(field, why);
      }),
    ...when(
      !selects(selector, ownLabels(job)),
      invalidValue('spec.selector', selector, '`selector` not auto-generated'),
    ),
  ];
}

function specCauses(spec: JobSpec, field: string): Causes {
  const { podFailurePolicy, managedBy, template } = spec;
  const { restartPolicy } = template.spec;
  const restart = `${field}.template.spec.restartPolicy`;
  return [
    ...COUNTS.flatMap((name) => atLeastZero(`${field}.${name}`, spec[name])),
    ...when(
      spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined,
      required(`${field}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'),
    ),
    ...(managedBy === undefined ? FINE : domainPathCauses(`${field}.managedBy`, managedBy)),
    ...when((managedBy ?? '').length > 63, overlong(`${field}.managedBy`, 63)),
    ...oneOf(`${field}.completionMode`, spec.completionMode, ['NonIndexed', 'Indexed']),
    ...indexCauses(spec, field),
    ...each(podFailurePolicy?.rules, `${field}.podFailurePolicy.rules`, (rule, at) =>
      ruleCauses(rule, at, spec),
    ),
    ...successCauses(spec, `${field}.successPolicy.rules`),
    ...oneOf(
      `${field}.podReplacementPolicy`,
      spec.podReplacementPolicy,
      podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'],
    ),
    ...templateCauses(template, `${field}.template`),
    // `Always` is what the default has made of nothing.
    ...(restartPolicy === 'Always'
      ? [required(restart, 'valid values: "OnFailure", "Never"')]
      : oneOf(restart, restartPolicy, ['OnFailure', 'Never'])),
    ...when(
      podFailurePolicy !== undefined && restartPolicy === 'OnFailure',
      invalidValue(
        restart,
        restartPolicy,
        'only "Never" is supported when podFailurePolicy is specified',
      ),
    ),
  ];
}

/** maxParallelismForIndexedJob. */
const INDEXED_MOST = 100_000;

function indexCauses(spec: JobSpec, field: string): Causes {
  const { completionMode, completions, parallelism = 0, maxFailedIndexes } = spec;
  if (completionMode !== 'Indexed')
    return (['backoffLimitPerIndex', 'maxFailedIndexes', 'successPolicy'] as const)
      .filter((name) => spec[name] !== undefined)
      .map((name) =>
        invalidValue(`${field}.${name}`, spec[name], 'requires indexed completion mode'),
      );
  const mode = 'when completion mode is Indexed';
  return [
    ...when(completions === undefined, required(`${field}.completions`, mode)),
    ...when(
      parallelism > INDEXED_MOST,
      invalidValue(
        `${field}.parallelism`,
        parallelism,
        `must be less than or equal to ${INDEXED_MOST} ${mode}`,
      ),
    ),
    ...when(
      Number(maxFailedIndexes) > Number(completions),
      invalidValue(
        `${field}.maxFailedIndexes`,
        maxFailedIndexes,
        'must be less than or equal to completions',
      ),
    ),
  ];
}

function successCauses(
  { successPolicy, completionMode, completions = 0 }: JobSpec,
  field: string,
): Causes {
  if (successPolicy === undefined || completionMode !== 'Indexed') return FINE;
  if (!successPolicy.rules?.length)
    return [
      required(field, 'at least one rules must be specified when the successPolicy is specified'),
    ];
  return each(
    successPolicy.rules,
    field,
    ({ succeededCount: count, succeededIndexes: text }, at) => {
      const named = text ? countIndexes(text, completions) : 0;
      const atMost = (most: number, what: string) =>
        when(
          Number(count) > most,
          invalidValue(
            `${at}.succeededCount`,
            count,
            `must be less than or equal to ${most} (the number of ${what})`,
          ),
        );
      return [
        ...when(
          (count ?? text) === undefined,
          required(at, 'at least one of succeededCount or succeededIndexes must be specified'),
        ),
        ...when(
          typeof named === 'string',
          invalidValue(`${at}.succeededIndexes`, text, `error parsing succeededIndexes: ${named}`),
        ),
        ...atLeastZero(`${at}.succeededCount`, count),
        ...atMost(completions, 'specified completions'),
        ...(text === undefined
          ? FINE
          : atMost(Number(named) || 0, 'indexes in the specified succeededIndexes field')),
      ];
    },
  );
}

/** How many `0,2-5` names, or what is wrong with it. */
function countIndexes(text: string, completions: number): number | string {
  let [count, last] = [0, -1];
  for (const part of text.split(',')) {
    const ends = part.split('-');
    if (ends.length > 2)
      return `the fragment "${part}" violates the requirement that an index interval can have at most two parts separated by '-'`;
    for (const end of ends) {
      const index = Number(end);
      if (!/^\d+$/.test(end)) return `cannot convert string to integer for index: "${end}"`;
      if (index >= completions) return `too large index: "${end}"`;
      if (index <= last) return `non-increasing order, previous: ${last}, current: ${index}`;
      last = index;
    }
    count += last - Number(ends[0]) + 1;
  }
  return count;
}

/** One of a few values, which are named also where there is none. */
function chosen(field: string, value: string, known: readonly string[]): Causes {
  return value === ''
    ? [required(field, `valid values: ["${known.join('" "')}"]`)]
    : oneOf(field, value, known);
}

function ruleCauses(
  { action, onExitCodes, onPodConditions }: FailureRule,
  field: string,
  spec: JobSpec,
): Causes {
  const why = onExitCodes
    ? 'specifying both OnExitCodes and OnPodConditions is not supported'
    : 'specifying one of OnExitCodes and OnPodConditions is required';
  return [
    ...chosen(`${field}.action`, action, ['Count', 'FailIndex', 'FailJob', 'Ignore']),
    ...when(
      action === 'FailIndex' && spec.backoffLimitPerIndex === undefined,
      invalidValue(`${field}.action`, action, 'requires the backoffLimitPerIndex to be set'),
    ),
    ...(onExitCodes ? exitCauses(onExitCodes, `${field}.onExitCodes`, spec.template) : FINE),
    ...each(onPodConditions, `${field}.onPodConditions`, ({ type, status }, at) => [
      ...judged(`${at}.type`, type, qualifiedName),
      ...chosen(`${at}.status`, status, ['False', 'True', 'Unknown']),
    ]),
    ...when(!onExitCodes === !onPodConditions, {
      reason: 'FieldValueInvalid',
      message: `Invalid value: ${why}`,
      field,
    }),
  ];
}

function exitCauses(
  { containerName, operator, values }: NonNullable<FailureRule['onExitCodes']>,
  field: string,
  { spec }: PodTemplate,
): Causes {
  const names = [...spec.containers, ...(spec.initContainers ?? [])].map(({ name }) => name);
  const list = `${field}.values`;
  return [
    ...chosen(`${field}.operator`, operator, ['In', 'NotIn']),
    ...when(
      containerName !== undefined && !names.includes(containerName),
      invalidValue(
        `${field}.containerName`,
        containerName,
        'must be one of the container or initContainer names in the pod template',
      ),
    ),
    ...when(values.length === 0, invalidValue(list, values, 'at least one value is required')),
    ...each(values, list, (code, at, i) => [
      ...when(
        operator === 'In' && code === 0,
        invalidValue(at, code, 'must not be 0 for the In operator'),
      ),
      ...when(values.indexOf(code) < i, duplicate(at, code)),
    ]),
    ...when(
      values.some((code, i) => code < (values[i - 1] ?? code)),
      invalidValue(list, values, 'must be ordered'),
    ),
  ];
}

const FIXED = [
  'completionMode',
  'podFailurePolicy',
  'backoffLimitPerIndex',
  'managedBy',
  'successPolicy',
] as const;

function changeCauses(spec: JobSpec, { spec: old, status }: Job): Causes {
  const { completions } = spec;
  // A queue may still say where a job shall run that has never started.
  const fixed = old.suspend && !status.startTime ? unplaced : (template: PodTemplate) => template;
  return [
    ...(spec.completionMode === 'Indexed'
      ? when(
          completions !== undefined &&
            completions !== old.completions &&
            completions !== spec.parallelism,
          invalidValue(
            'spec.completions',
            completions,
            'can only be modified in tandem with spec.parallelism',
          ),
        )
      : unchanged('spec.completions', completions, old.completions)),
    ...unchanged('spec.selector', spec.selector, old.selector),
    ...(isSameJson(fixed(spec.template), fixed(old.template))
      ? FINE
      : [invalidValue('spec.template', inGo(spec.template), 'field is immutable')]),
    ...FIXED.flatMap((name) => unchanged(`spec.${name}`, spec[name], old[name])),
  ];
}

function unplaced({ spec }: PodTemplate): PodTemplate {
  const { nodeSelector, tolerations, schedulingGates, ...rest } = spec;
  const { nodeAffinity, ...affinity } = spec.affinity ?? {};
  return { spec: { ...rest, affinity } };
}

/**
 * The server prints a template as it holds it (pkg/apis/core/types.go): fields in their order, each with its zero
 * value unless that is null. By the field that holds them; of other structs only what is given is shown here.
 */
const CONTAINER = `Name="" Image="" Command Args WorkingDir="" Ports EnvFrom Env Resources ResizePolicy RestartPolicy
  RestartPolicyRules VolumeMounts VolumeDevices LivenessProbe ReadinessProbe StartupProbe Lifecycle TerminationMessagePath
  TerminationMessagePolicy ImagePullPolicy SecurityContext Stdin=false StdinOnce=false TTY=false`;
const STRUCTS: Readonly<Record<string, string>> = {
  Spec: `Volumes InitContainers Containers EphemeralContainers RestartPolicy TerminationGracePeriodSeconds
    ActiveDeadlineSeconds DNSPolicy NodeSelector ServiceAccountName="" AutomountServiceAccountToken NodeName=""
    SecurityContext ImagePullSecrets Hostname="" Subdomain="" SetHostnameAsFQDN Affinity SchedulerName Tolerations
    HostAliases PriorityClassName="" Priority PreemptionPolicy DNSConfig ReadinessGates RuntimeClassName Overhead
    EnableServiceLinks TopologySpreadConstraints OS SchedulingGates ResourceClaims Resources HostnameOverride`,
  'Spec.SecurityContext': `HostNetwork=false HostPID=false HostIPC=false ShareProcessNamespace HostUsers SELinuxOptions
    WindowsOptions RunAsUser RunAsGroup RunAsNonRoot SupplementalGroups SupplementalGroupsPolicy FSGroup
    FSGroupChangePolicy Sysctls SeccompProfile AppArmorProfile SELinuxChangePolicy`,
  Containers: CONTAINER,
  InitContainers: CONTAINER,
  Resources: 'Limits Requests Claims',
  Env: 'Name Value="" ValueFrom',
  Ports: 'Name="" HostPort=0 ContainerPort Protocol HostIP=""',
};

function inGo({ metadata = {}, spec }: PodTemplate): object {
  // The host's namespaces belong to the security context there.
  const securityContext = {
    ...spec,
    ...(spec as { readonly securityContext?: object }).securityContext,
  };
  return {
    ...JSON.parse(canonicalJson(metadata)),
    Spec: struct({ ...spec, securityContext }, 'Spec'),
  };
}

function struct(value: unknown, name: string, within = ''): unknown {
  const fields = STRUCTS[`${within}.${name}`] ?? STRUCTS[name];
  if (fields === undefined || !value) return value;
  if (Array.isArray(value)) return value.map((one) => struct(one, name));
  const given = new Map(Object.entries(value).map(([key, one]) => [key.toLowerCase(), one]));
  return Object.fromEntries(
    fields.split(/\s+/).map((text) => {
      const [field = '', zero = 'null'] = text.split('=');
      return [field, struct(given.get(field.toLowerCase()), field, name) ?? JSON.parse(zero)];
    }),
  );
}

const JOB = 'spec.jobTemplate.spec';
/** Its jobs' names are 11 characters longer, and have to fit a label. */
const NAME_MOST = 52;

export const cronJobKind = typedKind<CronJob>({
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  resource: 'cronjobs',
  isNamespaced: true,
  shortNames: ['cj'],
  categories: ['all'],
  defaulted: (cron) =>
    completed(cron, {
      spec: {
        concurrencyPolicy: 'Allow',
        suspend: false,
        successfulJobsHistoryLimit: 3,
        failedJobsHistoryLimit: 1,
        jobTemplate: { metadata: {}, spec: ALSO_IN_TEMPLATES },
      },
    }),
  created: withEmptyStatus,
  renewed: hasOtherSpec,
  warned: (cron, before) =>
    cron.metadata.generation === before?.metadata.generation
      ? []
      : [
          ...(before ? [] : nameWarnings(cron)),
          ...podWarnings(cron.spec.jobTemplate.spec.template, `${JOB}.template.`),
        ],
  refused: ({ metadata: { name }, spec }) => {
    const job = spec.jobTemplate.spec;
    return [
      ...scheduleCauses(spec.schedule),
      ...atLeastZero('spec.startingDeadlineSeconds', spec.startingDeadlineSeconds),
      ...(spec.timeZone === undefined ? FINE : judged('spec.timeZone', spec.timeZone, timeZone)),
      ...oneOf('spec.concurrencyPolicy', spec.concurrencyPolicy, ['Allow', 'Forbid', 'Replace']),
      ...specCauses(job, JOB),
      ...when(
        job.selector !== undefined,
        invalidValue(`${JOB}.selector`, job.selector, '`selector` will be auto-generated'),
      ),
      ...oneOf(`${JOB}.manualSelector`, job.manualSelector || undefined, ['nil', 'false']),
      ...atLeastZero('spec.successfulJobsHistoryLimit', spec.successfulJobsHistoryLimit),
      ...atLeastZero('spec.failedJobsHistoryLimit', spec.failedJobsHistoryLimit),
      ...when(
        name.length > NAME_MOST,
        invalidValue('metadata.name', name, `must be no more than ${NAME_MOST} characters`),
      ),
    ];
  },
  columns: [
    NAME,
    column<CronJob>('Schedule', ({ spec }) => spec.schedule),
    column<CronJob>('Timezone', ({ spec }) => spec.timeZone ?? NONE),
    {
      ...column<CronJob>('Suspend', ({ spec }) => (spec.suspend ? 'True' : 'False')),
      type: 'boolean',
    },
    counted<CronJob>('Active', ({ status }) => status.active?.length),
    column<CronJob>('Last Schedule', ({ status }, since) =>
      status.lastScheduleTime ? since(status.lastScheduleTime) : NONE,
    ),
    AGE,
    ...TEMPLATE.map((one) => ({
      ...one,
      ...column<CronJob>(one.name, (cron, since) =>
        one.cell(withField(cron, 'spec', cron.spec.jobTemplate.spec), since),
      ),
    })),
  ],
});

function scheduleCauses(schedule: string): Causes {
  const field = 'spec.schedule';
  if (schedule === '') return [required(field)];
  const read = readSchedule(schedule.replace(/^(CRON_)?TZ=\S* +/, ''));
  return [
    ...(typeof read === 'string' ? [invalidValue(field, schedule, read)] : FINE),
    ...when(
      schedule.includes('TZ'),
      invalidValue(
        field,
        schedule,
        'cannot use TZ or CRON_TZ in schedule, use timeZone field instead',
      ),
    ),
  ];
}

function timeZone(name: string): string[] {
  if (name === '') return ['timeZone must be nil or non-empty string'];
  if (name === 'Local')
    return ['timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones'];
  return ruleOfZone(name) !== undefined ? [] : [`unknown time zone ${name}`];
}
