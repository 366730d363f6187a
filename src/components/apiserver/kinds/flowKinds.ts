import { isSameJson } from '../../../kernel/json';
import type { KubeObject, StatusCause } from '../../../kube/types';
import { type Causes, forbiddenField, invalidValue, required, unsupported } from './causes';
import { AGE, column, NAME, NONE } from './columns';
import {
  type FlowRule,
  type FlowSchema,
  type FlowSubject,
  MANDATORY,
  type PriorityLevel,
  type Queuing,
} from './flowObjects';
import { fieldOf, hasOtherSpec, kind, withEmptyStatus, withField } from './kind';

/** Defaults and refusals as 1.34.3 has answered them (pkg/apis/flowcontrol). */

const COMMON = {
  apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
  isNamespaced: false,
  isUnconditional: false,
  renewed: hasOtherSpec,
  created: withEmptyStatus,
};

/** Those of the rules that are broken. */
function broken(...causes: readonly (StatusCause | false | undefined)[]): Causes {
  return causes.filter((one) => typeof one === 'object');
}

function among(field: string, value: string, known: readonly string[]) {
  return !known.includes(value) && unsupported(field, value, known);
}

function fixed({ kind, metadata: { name }, spec }: FlowSchema | PriorityLevel) {
  const own = MANDATORY.find((one) => one.kind === kind && one.metadata.name === name);
  if (own === undefined || 'exempt' in own.spec || isSameJson(own.spec, spec)) return false;
  return invalidValue('spec', spec, `spec of '${name}' must equal the fixed value`);
}

export const flowSchemaKind = kind({
  ...COMMON,
  kind: 'FlowSchema',
  resource: 'flowschemas',
  defaulted: (object) => {
    const spec = fieldOf(object, 'spec') as Partial<FlowSchema['spec']> | undefined;
    return withField(object, 'spec', {
      ...spec,
      priorityLevelConfiguration: { name: spec?.priorityLevelConfiguration?.name ?? '' },
      matchingPrecedence: spec?.matchingPrecedence || 1000,
    });
  },
  refused: (object) => schemaCauses(object as FlowSchema),
  columns: [
    NAME,
    column<FlowSchema>('PriorityLevel', ({ spec }) => spec.priorityLevelConfiguration.name),
    column<FlowSchema>('MatchingPrecedence', ({ spec }) => spec.matchingPrecedence),
    column<FlowSchema>('DistinguisherMethod', ({ spec }) => spec.distinguisherMethod?.type ?? NONE),
    AGE,
    column<FlowSchema>(
      'MissingPL',
      ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ],
});

function schemaCauses(schema: FlowSchema): Causes {
  const {
    matchingPrecedence: rank,
    distinguisherMethod: by,
    priorityLevelConfiguration,
    rules = [],
  } = schema.spec;
  const wrongRank = (why: string) => invalidValue('spec.matchingPrecedence', rank, why);
  const methods = ['ByNamespace', 'ByUser'];
  return broken(
    rank < 0 && wrongRank('must be a positive value'),
    rank > 10_000 && wrongRank('must not be greater than 10000'),
    rank === 1 &&
      schema.metadata.name !== 'exempt' &&
      wrongRank("only the schema named 'exempt' may have matchingPrecedence 1"),
    by &&
      !methods.includes(by.type) &&
      unsupported('spec.distinguisherMethod.type', { Type: by.type }, methods),
    priorityLevelConfiguration.name === '' &&
      required('spec.priorityLevelConfiguration.name', 'must reference a priority level'),
    ...rules.flatMap((rule, i) => ruleCauses(rule, `spec.rules[${i}]`)),
    fixed(schema),
  );
}

function ruleCauses(
  { subjects = [], resourceRules = [], nonResourceRules = [] }: FlowRule,
  at: string,
): Causes {
  return broken(
    subjects.length === 0 && required(`${at}.subjects`, 'subjects must contain at least one value'),
    ...subjects.flatMap((one, i) => subjectCauses(one, `${at}.subjects[${i}]`)),
    resourceRules.length + nonResourceRules.length === 0 &&
      required(at, 'at least one of resourceRules and nonResourceRules has to be non-empty'),
    ...resourceRules.flatMap((one, i) => {
      const field = `${at}.resourceRules[${i}]`;
      const supply = 'must supply at least one';
      const scoped = one.clusterScope
        ? ''
        : `resource rules that are not cluster scoped ${supply} namespace`;
      return [
        verbsCause(field, one.verbs),
        listCause(
          `${field}.apiGroups`,
          'api groups',
          `resource rules ${supply} api group`,
          one.apiGroups,
        ),
        listCause(
          `${field}.resources`,
          'resources',
          `resource rules ${supply} resource`,
          one.resources,
        ),
        listCause(`${field}.namespaces`, 'namespaces', scoped, one.namespaces),
      ];
    }),
    ...nonResourceRules.flatMap(({ verbs, nonResourceURLs }, i) => {
      const field = `${at}.nonResourceRules[${i}]`;
      const empty = 'nonResourceURLs must contain at least one value';
      return [
        verbsCause(field, verbs),
        listCause(`${field}.nonResourceURLs`, 'non-resource URLs', empty, nonResourceURLs),
      ];
    }),
  );
}

/** `empty` = what is said of an empty one; '' = it may be. */
function listCause(field: string, what: string, empty: string, names: readonly string[] = []) {
  if (names.length === 0) return empty !== '' && required(field, empty);
  const isMixed = names.length > 1 && names.includes('*');
  return isMixed && invalidValue(field, names, `if '*' is present, must not specify other ${what}`);
}

const VERBS = 'create delete deletecollection get list patch proxy update watch'.split(' ');

function verbsCause(at: string, verbs: readonly string[] = []) {
  return (
    listCause(`${at}.verbs`, 'verbs', 'verbs must contain at least one value', verbs) ||
    (verbs.some((one) => one !== '*' && !VERBS.includes(one)) &&
      unsupported(`${at}.verbs`, verbs, VERBS))
  );
}

const SUBJECTS = [
  ['ServiceAccount', 'serviceAccount'],
  ['User', 'user'],
  ['Group', 'group'],
] as const;

function subjectCauses(subject: FlowSubject, at: string): Causes {
  const [, own] = SUBJECTS.find(([kind]) => kind === subject.kind) ?? [];
  if (own === undefined)
    return [unsupported(`${at}.kind`, subject.kind ?? '', ['Group', 'ServiceAccount', 'User'])];
  const named = subject[own];
  return broken(
    !named && required(`${at}.${own}`, `${own} is required when subject kind is '${subject.kind}'`),
    named && !named.name && required(`${at}.${own}.name`),
    named &&
      own === 'serviceAccount' &&
      !subject[own]?.namespace &&
      required(`${at}.${own}.namespace`, 'must specify namespace for service account'),
    ...SUBJECTS.filter(([, field]) => field !== own && subject[field]).map(([kind, field]) =>
      forbiddenField(`${at}.${field}`, `${field} is forbidden when subject kind is not '${kind}'`),
    ),
  );
}

const ofQueues = (name: string, field: keyof Queuing) =>
  column<PriorityLevel>(name, ({ spec }) => spec.limited?.limitResponse?.queuing?.[field] ?? NONE);

export const priorityLevelKind = kind({
  ...COMMON,
  kind: 'PriorityLevelConfiguration',
  resource: 'prioritylevelconfigurations',
  defaulted: levelDefaults,
  refused: (object) => levelCauses(object as PriorityLevel),
  columns: [
    NAME,
    column<PriorityLevel>('Type', ({ spec }) => spec.type),
    column<PriorityLevel>(
      'NominalConcurrencyShares',
      ({ spec }) => spec.limited?.nominalConcurrencyShares ?? NONE,
    ),
    ofQueues('Queues', 'queues'),
    ofQueues('HandSize', 'handSize'),
    ofQueues('QueueLengthLimit', 'queueLengthLimit'),
    AGE,
  ],
});

function levelDefaults(object: KubeObject): KubeObject {
  const { type = '', limited, exempt } = (object as Partial<PriorityLevel>).spec ?? {};
  const given = limited?.limitResponse?.queuing;
  const queuing = given && {
    queues: given.queues || 64,
    handSize: given.handSize || 8,
    queueLengthLimit: given.queueLengthLimit || 50,
  };
  const limitResponse = { type: limited?.limitResponse?.type ?? '', ...(queuing && { queuing }) };
  return withField(object, 'spec', {
    type,
    ...(limited && {
      limited: { nominalConcurrencyShares: 30, lendablePercent: 0, ...limited, limitResponse },
    }),
    ...(exempt && { exempt: { nominalConcurrencyShares: 0, lendablePercent: 0, ...exempt } }),
  });
}

function levelCauses(level: PriorityLevel): Causes {
  const { type, limited, exempt } = level.spec;
  const at = limited ? 'spec.limited' : 'spec.exempt';
  const { nominalConcurrencyShares: shares = 0, lendablePercent: lent = 0 } =
    limited ?? exempt ?? {};
  const { borrowingLimitPercent: borrowed = 0, limitResponse } = limited ?? {};
  return broken(
    (type === 'Exempt') !== (level.metadata.name === 'exempt') &&
      invalidValue('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"),
    among('spec.type', type, ['Exempt', 'Limited']),
    type === 'Exempt' && limited && forbiddenField(at, 'must be nil if the type is not Limited'),
    type === 'Limited' &&
      exempt &&
      forbiddenField('spec.exempt', 'must be nil if the type is Limited'),
    type === 'Limited' &&
      !limited &&
      required('spec.limited', 'must not be empty when type is Limited'),
    shares < 0 &&
      invalidValue(`${at}.nominalConcurrencyShares`, shares, 'must be a non-negative integer'),
    ...(type === 'Limited' && limitResponse
      ? responseCauses(limitResponse.type, limitResponse.queuing)
      : []),
    (lent < 0 || lent > 100) &&
      invalidValue(`${at}.lendablePercent`, lent, 'must be between 0 and 100, inclusive'),
    borrowed < 0 &&
      invalidValue(
        `${at}.borrowingLimitPercent`,
        borrowed,
        'if specified, must be a non-negative integer',
      ),
    fixed(level),
  );
}

function responseCauses(type: string, queuing: Queuing | undefined): Causes {
  const at = 'spec.limited.limitResponse';
  // Both say "Limited" where they mean "Queue".
  if (type === 'Reject' && queuing)
    return [
      forbiddenField(`${at}.queuing`, 'must be nil if limited.limitResponse.type is not Limited'),
    ];
  if (type !== 'Queue') return broken(among(`${at}.type`, type, ['Queue', 'Reject']));
  if (!queuing)
    return [
      required(`${at}.queuing`, 'must not be empty if limited.limitResponse.type is Limited'),
    ];
  const { queues, handSize, queueLengthLimit } = queuing;
  const wrong = (field: keyof Queuing, why: string) =>
    invalidValue(`${at}.queuing.${field}`, queuing[field], why);
  return broken(
    queueLengthLimit < 0 && wrong('queueLengthLimit', 'must be positive'),
    queues < 0 && wrong('queues', 'must be positive'),
    queues > 10_000_000 && wrong('queues', 'must not be greater than 10000000'),
    (handSize < 0 && wrong('handSize', 'must be positive')) ||
      (handSize > queues && wrong('handSize', `should not be greater than queues (${queues})`)) ||
      ((handSize > 60 || BigInt(queues) ** BigInt(handSize) > 1n << 60n) &&
        wrong(
          'handSize',
          `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than 60`,
        )),
  );
}
