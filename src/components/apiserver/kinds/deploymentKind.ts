import { isSameJson } from '../../../kernel/json';
import type { Deployment } from '../../../kube/types';
import { atLeastZero, type Causes, FINE, forbiddenField, invalidValue, oneOf } from './causes';
import { AGE, column, NAME, TEMPLATE } from './columns';
import { hasOtherSpec, kind } from './kind';
import { filled, replaced, templateDefaults } from './podDefaults';
import { selectorChange } from './replicaSetKind';
import { workloadCauses, workloadWarnings } from './workloadRules';

type Spec = Deployment['spec'];
type Strategy = Spec['strategy'];

export const deploymentKind = kind({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  resource: 'deployments',
  isNamespaced: true,
  shortNames: ['deploy'],
  categories: ['all'],
  subresources: ['scale', 'status'],
  defaulted: (object) => {
    const whole = filled((object as Deployment).spec, SPEC) as Spec;
    const { template, strategy } = whole;
    return replaced(object as Deployment, {
      spec: replaced(whole, {
        strategy: strategyDefaults(strategy),
        template: templateDefaults(template),
      }),
    });
  },
  created: (object) => ({ ...object, status: {} }) as Deployment,
  // Its annotations are copied to its ReplicaSets: the controller has to see them, too (deployment/strategy.go).
  renewed: (object, before) =>
    hasOtherSpec(object, before) ||
    !isSameJson(object.metadata.annotations ?? {}, before.metadata.annotations ?? {}),
  warned: workloadWarnings,
  refused: (object, before) => {
    const { spec } = object as Deployment;
    const old = (before as Deployment | null)?.spec;
    if (spec === old) return FINE;
    const { minReadySeconds = 0, revisionHistoryLimit, progressDeadlineSeconds } = spec;
    const tooSoon = 'must be greater than minReadySeconds';
    return [
      ...workloadCauses(spec),
      ...strategyCauses(spec.strategy),
      ...atLeastZero('spec.revisionHistoryLimit', revisionHistoryLimit),
      ...atLeastZero('spec.progressDeadlineSeconds', progressDeadlineSeconds),
      ...(progressDeadlineSeconds !== undefined && progressDeadlineSeconds <= minReadySeconds
        ? [invalidValue('spec.progressDeadlineSeconds', progressDeadlineSeconds, tooSoon)]
        : FINE),
      ...selectorChange(spec, old),
    ];
  },
  columns: [
    NAME,
    column<Deployment>(
      'Ready',
      ({ spec, status }) => `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ),
    column<Deployment>('Up-to-date', ({ status }) => status.updatedReplicas ?? 0),
    column<Deployment>('Available', ({ status }) => status.availableReplicas ?? 0),
    AGE,
    ...TEMPLATE,
  ],
});

/** pkg/apis/apps/v1/defaults.go, SetDefaults_Deployment. */
const SPEC = {
  replicas: 1,
  strategy: { type: 'RollingUpdate' },
  revisionHistoryLimit: 10,
  progressDeadlineSeconds: 600,
};

function strategyDefaults(given: Strategy): Strategy {
  const strategy = filled(given, { type: 'RollingUpdate' });
  if (strategy.type !== 'RollingUpdate') return strategy;
  const rolling = strategy.rollingUpdate ?? {};
  return replaced(strategy, {
    rollingUpdate: filled(rolling, { maxUnavailable: '25%', maxSurge: '25%' }),
  });
}

function strategyCauses({ type, rollingUpdate }: Strategy): Causes {
  const field = 'spec.strategy';
  if (type === 'Recreate') {
    const why = "may not be specified when strategy `type` is 'Recreate'";
    return rollingUpdate === undefined ? FINE : [forbiddenField(`${field}.rollingUpdate`, why)];
  }
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  if (type !== 'RollingUpdate') {
    const RollingUpdate = rollingUpdate
      ? { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge }
      : null;
    return oneOf(field, { Type: type, RollingUpdate }, ['Recreate', 'RollingUpdate']);
  }
  const [missing, more] = [
    `${field}.rollingUpdate.maxUnavailable`,
    `${field}.rollingUpdate.maxSurge`,
  ];
  return [
    ...shareCauses(missing, maxUnavailable),
    ...shareCauses(more, maxSurge),
    ...(Number.parseInt(String(maxUnavailable), 10) === 0 &&
    Number.parseInt(String(maxSurge), 10) === 0
      ? [invalidValue(missing, maxUnavailable, 'may not be 0 when `maxSurge` is 0')]
      : FINE),
    ...notMoreThanAll(missing, maxUnavailable),
  ];
}

const NOT_PERCENT =
  "a valid percent string must be a numeric string followed by an ending '%' (e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";

/** A number, or a percentage of all. */
export function shareCauses(field: string, share: number | string): Causes {
  if (typeof share === 'number') return atLeastZero(field, share);
  return /^\d+%$/.test(share) ? FINE : [invalidValue(field, share, NOT_PERCENT)];
}

export function notMoreThanAll(field: string, share: number | string): Causes {
  const isTooMuch =
    typeof share === 'string' && share.endsWith('%') && Number.parseInt(share, 10) > 100;
  return isTooMuch ? [invalidValue(field, share, 'must not be greater than 100%')] : FINE;
}
