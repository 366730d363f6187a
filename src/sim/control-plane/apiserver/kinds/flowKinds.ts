/**
 * The FlowSchema and PriorityLevelConfiguration kinds, with the defaults and errors observed on
 * 1.34.3 (pkg/apis/flowcontrol).
 */

import { isSameJson } from '../../../base/kernel/json';
import { checkDnsLabel, checkDnsSubdomain } from '../../../kube/api/nameRules';
import type { KubeObject, StatusCause } from '../../../kube/api/types';
import { AGE_COLUMN, column, NAME_COLUMN, NONE_CELL } from './columns';
import {
  type FieldErrors,
  forbiddenField,
  invalidValue,
  required,
  unsupported,
  validateEach,
} from './fieldErrors';
import {
  type FlowRule,
  type FlowSchema,
  type FlowSubject,
  MANDATORY_FLOW_OBJECTS,
  type PriorityLevel,
  type Queuing,
} from './flowObjects';
import { defineKind, getField, hasSpecChanged, withEmptyStatus, withField } from './kind';
import { validateOptional, validateWith } from './metadataRules';

const COMMON_KIND_FIELDS = {
  apiVersion: 'flowcontrol.apiserver.k8s.io/v1',
  isNamespaced: false,
  bumpsGeneration: hasSpecChanged,
  prepareForCreate: withEmptyStatus,
};

/** Drops the falsy results of the checks that passed. */
function collectErrors(...causes: readonly (StatusCause | false | undefined)[]): FieldErrors {
  return causes.filter((cause) => typeof cause === 'object');
}

function checkSupported(field: string, value: string, supported: readonly string[]) {
  return !supported.includes(value) && unsupported(field, value, supported);
}

function checkMandatorySpec({ kind, metadata: { name }, spec }: FlowSchema | PriorityLevel) {
  const mandatory = MANDATORY_FLOW_OBJECTS.find(
    (object) => object.kind === kind && object.metadata.name === name,
  );
  if (mandatory === undefined || 'exempt' in mandatory.spec || isSameJson(mandatory.spec, spec))
    return false;
  return invalidValue('spec', spec, `spec of '${name}' must equal the fixed value`);
}

export const flowSchemaKind = defineKind({
  ...COMMON_KIND_FIELDS,
  kind: 'FlowSchema',
  resource: 'flowschemas',
  applyDefaults: (object) => {
    const spec = getField(object, 'spec') as Partial<FlowSchema['spec']> | undefined;
    return withField(object, 'spec', {
      ...spec,
      priorityLevelConfiguration: { name: spec?.priorityLevelConfiguration?.name ?? '' },
      matchingPrecedence: spec?.matchingPrecedence || 1000,
    });
  },
  validate: (object) => validateFlowSchema(object as FlowSchema),
  columns: [
    NAME_COLUMN,
    column<FlowSchema>('PriorityLevel', ({ spec }) => spec.priorityLevelConfiguration.name),
    column<FlowSchema>('MatchingPrecedence', ({ spec }) => spec.matchingPrecedence),
    column<FlowSchema>(
      'DistinguisherMethod',
      ({ spec }) => spec.distinguisherMethod?.type ?? NONE_CELL,
    ),
    AGE_COLUMN,
    column<FlowSchema>(
      'MissingPL',
      ({ status }) => status?.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ],
});

function validateFlowSchema(schema: FlowSchema): FieldErrors {
  const {
    matchingPrecedence: precedence,
    distinguisherMethod: distinguisher,
    priorityLevelConfiguration,
    rules = [],
  } = schema.spec;
  const precedenceError = (detail: string) =>
    invalidValue('spec.matchingPrecedence', precedence, detail);
  const methods = ['ByNamespace', 'ByUser'];
  return collectErrors(
    precedence < 0 && precedenceError('must be a positive value'),
    precedence > 10_000 && precedenceError('must not be greater than 10000'),
    precedence === 1 &&
      schema.metadata.name !== 'exempt' &&
      precedenceError("only the schema named 'exempt' may have matchingPrecedence 1"),
    distinguisher &&
      !methods.includes(distinguisher.type) &&
      unsupported('spec.distinguisherMethod.type', { Type: distinguisher.type }, methods),
    priorityLevelConfiguration.name === '' &&
      required('spec.priorityLevelConfiguration.name', 'must reference a priority level'),
    ...validateOptional(
      'spec.priorityLevelConfiguration.name',
      priorityLevelConfiguration.name,
      checkDnsSubdomain,
    ),
    ...rules.flatMap((rule, i) => validateRule(rule, `spec.rules[${i}]`)),
    checkMandatorySpec(schema),
  );
}

function validateRule(
  { subjects = [], resourceRules = [], nonResourceRules = [] }: FlowRule,
  at: string,
): FieldErrors {
  return collectErrors(
    subjects.length === 0 && required(`${at}.subjects`, 'subjects must contain at least one value'),
    ...subjects.flatMap((item, i) => validateSubject(item, `${at}.subjects[${i}]`)),
    resourceRules.length + nonResourceRules.length === 0 &&
      required(at, 'at least one of resourceRules and nonResourceRules has to be non-empty'),
    ...resourceRules.flatMap((item, i) => {
      const field = `${at}.resourceRules[${i}]`;
      const requirement = 'must supply at least one';
      const namespaceMessage = item.clusterScope
        ? ''
        : `resource rules that are not cluster scoped ${requirement} namespace`;
      return [
        checkVerbs(field, item.verbs),
        checkList(
          `${field}.apiGroups`,
          'api groups',
          `resource rules ${requirement} api group`,
          item.apiGroups,
        ),
        checkList(
          `${field}.resources`,
          'resources',
          `resource rules ${requirement} resource`,
          item.resources,
        ),
        checkList(`${field}.namespaces`, 'namespaces', namespaceMessage, item.namespaces),
        ...validateEach(
          item.namespaces?.includes('*') ? [] : item.namespaces,
          `${field}.namespaces`,
          (name, at) =>
            checkDnsLabel(name).map((problem) =>
              invalidValue(
                at,
                name,
                `each member of this list must be '*' or a DNS-1123 label; ${problem}`,
              ),
            ),
        ),
      ];
    }),
    ...nonResourceRules.flatMap(({ verbs, nonResourceURLs }, i) => {
      const field = `${at}.nonResourceRules[${i}]`;
      const emptyMessage = 'nonResourceURLs must contain at least one value';
      return [
        checkVerbs(field, verbs),
        checkList(`${field}.nonResourceURLs`, 'non-resource URLs', emptyMessage, nonResourceURLs),
        ...validateEach(
          nonResourceURLs?.includes('*') ? [] : nonResourceURLs,
          `${field}.nonResourceURLs`,
          (url, at) => validateWith(at, url, checkUrlPath),
        ),
      ];
    }),
  );
}

/** Matches ValidateNonResourceURLPath. */
function checkUrlPath(path: string): string[] {
  if (path === '') return ['must not be empty'];
  if (!path.startsWith('/')) return ['must start with slash'];
  if (path.includes(' ')) return ['must not contain white-space'];
  if (path.includes('//')) return ['must not contain double slash'];
  return path.replace(/\/\*$/, '').includes('*') ? ['wildcard can only do suffix matching'] : [];
}

/** `emptyMessage` is the error for an empty list; '' = an empty list is allowed. */
function checkList(
  field: string,
  noun: string,
  emptyMessage: string,
  names: readonly string[] = [],
) {
  if (names.length === 0) return emptyMessage !== '' && required(field, emptyMessage);
  const isMixed = names.length > 1 && names.includes('*');
  return isMixed && invalidValue(field, names, `if '*' is present, must not specify other ${noun}`);
}

const SUPPORTED_VERBS = 'create delete deletecollection get list patch proxy update watch'.split(
  ' ',
);

function checkVerbs(at: string, verbs: readonly string[] = []) {
  return (
    checkList(`${at}.verbs`, 'verbs', 'verbs must contain at least one value', verbs) ||
    (verbs.some((verb) => verb !== '*' && !SUPPORTED_VERBS.includes(verb)) &&
      unsupported(`${at}.verbs`, verbs, SUPPORTED_VERBS))
  );
}

const SUBJECT_FIELDS = [
  ['ServiceAccount', 'serviceAccount'],
  ['User', 'user'],
  ['Group', 'group'],
] as const;

function validateSubject(subject: FlowSubject, at: string): FieldErrors {
  const [, kindField] = SUBJECT_FIELDS.find(([kind]) => kind === subject.kind) ?? [];
  if (kindField === undefined)
    return [unsupported(`${at}.kind`, subject.kind ?? '', ['Group', 'ServiceAccount', 'User'])];
  const details = subject[kindField];
  const account = kindField === 'serviceAccount' ? subject.serviceAccount : undefined;
  return collectErrors(
    !details &&
      required(
        `${at}.${kindField}`,
        `${kindField} is required when subject kind is '${subject.kind}'`,
      ),
    details && !details.name && required(`${at}.${kindField}.name`),
    ...validateOptional(
      `${at}.serviceAccount.name`,
      account?.name === '*' ? '' : account?.name,
      checkDnsSubdomain,
    ),
    ...validateOptional(`${at}.serviceAccount.namespace`, account?.namespace, checkDnsLabel),
    details &&
      kindField === 'serviceAccount' &&
      !subject[kindField]?.namespace &&
      required(`${at}.${kindField}.namespace`, 'must specify namespace for service account'),
    ...SUBJECT_FIELDS.filter(([, field]) => field !== kindField && subject[field]).map(
      ([kind, field]) =>
        forbiddenField(
          `${at}.${field}`,
          `${field} is forbidden when subject kind is not '${kind}'`,
        ),
    ),
  );
}

const queuingColumn = (name: string, field: keyof Queuing) =>
  column<PriorityLevel>(
    name,
    ({ spec }) => spec.limited?.limitResponse?.queuing?.[field] ?? NONE_CELL,
  );

export const priorityLevelKind = defineKind({
  ...COMMON_KIND_FIELDS,
  kind: 'PriorityLevelConfiguration',
  resource: 'prioritylevelconfigurations',
  applyDefaults: applyLevelDefaults,
  validate: (object) => validatePriorityLevel(object as PriorityLevel),
  columns: [
    NAME_COLUMN,
    column<PriorityLevel>('Type', ({ spec }) => spec.type),
    column<PriorityLevel>(
      'NominalConcurrencyShares',
      ({ spec }) => spec.limited?.nominalConcurrencyShares ?? NONE_CELL,
    ),
    queuingColumn('Queues', 'queues'),
    queuingColumn('HandSize', 'handSize'),
    queuingColumn('QueueLengthLimit', 'queueLengthLimit'),
    AGE_COLUMN,
  ],
});

function applyLevelDefaults(object: KubeObject): KubeObject {
  const { type = '', limited, exempt } = (object as Partial<PriorityLevel>).spec ?? {};
  const input = limited?.limitResponse?.queuing;
  const queuing = input && {
    queues: input.queues || 64,
    handSize: input.handSize || 8,
    queueLengthLimit: input.queueLengthLimit || 50,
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

function validatePriorityLevel(level: PriorityLevel): FieldErrors {
  const { type, limited, exempt } = level.spec;
  const at = type === 'Limited' ? 'spec.limited' : 'spec.exempt';
  const { nominalConcurrencyShares: shares = 0, lendablePercent = 0 } =
    (type === 'Limited' ? limited : type === 'Exempt' ? exempt : undefined) ?? {};
  const { borrowingLimitPercent: borrowingLimit = 0, limitResponse } =
    (type === 'Limited' ? limited : undefined) ?? {};
  return collectErrors(
    (type === 'Exempt') !== (level.metadata.name === 'exempt') &&
      invalidValue('spec.type', type, "must be 'Exempt' if and only if `name` is 'exempt'"),
    checkSupported('spec.type', type, ['Exempt', 'Limited']),
    type === 'Exempt' &&
      limited &&
      forbiddenField('spec.limited', 'must be nil if the type is not Limited'),
    type === 'Limited' &&
      exempt &&
      forbiddenField('spec.exempt', 'must be nil if the type is Limited'),
    type === 'Limited' &&
      !limited &&
      required('spec.limited', 'must not be empty when type is Limited'),
    shares < 0 &&
      invalidValue(`${at}.nominalConcurrencyShares`, shares, 'must be a non-negative integer'),
    ...(limitResponse ? validateLimitResponse(limitResponse.type, limitResponse.queuing) : []),
    (lendablePercent < 0 || lendablePercent > 100) &&
      invalidValue(
        `${at}.lendablePercent`,
        lendablePercent,
        'must be between 0 and 100, inclusive',
      ),
    borrowingLimit < 0 &&
      invalidValue(
        `${at}.borrowingLimitPercent`,
        borrowingLimit,
        'if specified, must be a non-negative integer',
      ),
    checkMandatorySpec(level),
  );
}

function validateLimitResponse(type: string, queuing: Queuing | undefined): FieldErrors {
  const at = 'spec.limited.limitResponse';
  // Both upstream messages say "Limited" where they mean "Queue".
  if (type === 'Reject' && queuing)
    return [
      forbiddenField(`${at}.queuing`, 'must be nil if limited.limitResponse.type is not Limited'),
    ];
  if (type !== 'Queue')
    return collectErrors(checkSupported(`${at}.type`, type, ['Queue', 'Reject']));
  if (!queuing)
    return [
      required(`${at}.queuing`, 'must not be empty if limited.limitResponse.type is Limited'),
    ];
  const { queues, handSize, queueLengthLimit } = queuing;
  const queuingError = (field: keyof Queuing, detail: string) =>
    invalidValue(`${at}.queuing.${field}`, queuing[field], detail);
  return collectErrors(
    queueLengthLimit < 0 && queuingError('queueLengthLimit', 'must be positive'),
    queues < 0 && queuingError('queues', 'must be positive'),
    queues > 10_000_000 && queuingError('queues', 'must not be greater than 10000000'),
    (handSize < 0 && queuingError('handSize', 'must be positive')) ||
      (handSize > queues &&
        queuingError('handSize', `should not be greater than queues (${queues})`)) ||
      ((handSize > 60 || BigInt(queues) ** BigInt(handSize) > 1n << 60n) &&
        queuingError(
          'handSize',
          `required entropy bits of deckSize ${queues} and handSize ${handSize} should not be greater than 60`,
        )),
  );
}
