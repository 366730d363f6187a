/**
 * The webhook configuration, admission policy and APIService kinds (pkg/apis/admissionregistration;
 * kube-aggregator pkg/apis/apiregistration).
 */

import { isSameJson } from '../../../base/kernel/json';
import type { Program } from '../../../kube/api/cel/programs';
import {
  checkDns1035Label,
  checkDnsSubdomain,
  checkPathSegment,
  checkQualifiedName,
} from '../../../kube/api/nameRules';
import type { Condition, KubeObject } from '../../../kube/api/types';
import { compileMatchCondition, getPolicyPrograms } from '../cel';
import {
  AGE_COLUMN,
  type Column,
  column,
  formatLabelSelector,
  integerColumn,
  NAME_COLUMN,
} from './columns';
import {
  duplicate,
  errorsIf,
  type FieldErrors,
  forbiddenField,
  invalidValue,
  NO_ERRORS,
  required,
  validateEnum,
  validateMaxItems,
} from './fieldErrors';
import {
  defineKind,
  getField,
  hasSpecChanged,
  type Kind,
  withEmptyStatus,
  withField,
} from './kind';
import {
  type AdmissionPolicy,
  type AdmissionPolicyBinding,
  type ApiService,
  applyScopeDefault,
  MATCH_DEFAULTS,
  type MatchResources,
  type NamedExpression,
  validateClientConfig,
  validateEachWithEarlier,
  validateMatchRule,
  validateMatchSelectors,
  validateServiceRefPort,
  type Webhook,
  type WebhookConfiguration,
} from './matchRules';
import { validateWith } from './metadataRules';
import { validateLabelSelector } from './placementRules';
import { fillMissing } from './podDefaults';

const COMMON_KIND_FIELDS = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  isNamespaced: false,
  isUnconditional: false,
  categories: ['api-extensions'],
};
const FAILURE_POLICIES = ['Fail', 'Ignore'];
const MATCH_POLICIES = ['Equivalent', 'Exact'];
const UNSET = '<unset>';

/** Returns the same object if the field already has an equal value. */
function setFieldIfChanged(object: KubeObject, field: string, value: unknown): KubeObject {
  return isSameJson(getField(object, field), value) ? object : withField(object, field, value);
}

function lengthColumn<O extends KubeObject>(
  name: string,
  getList: (object: O) => readonly unknown[] | undefined,
): Column {
  return integerColumn<O>(name, (object) => getList(object)?.length);
}

function applyPortDefault<T extends { readonly service?: object }>(holder: T | undefined) {
  return {
    ...holder,
    ...(holder?.service && { service: fillMissing(holder.service, { port: 443 }) }),
  };
}

function defineWebhookConfigurationKind(name: string, defaults: object): Kind {
  return defineKind({
    ...COMMON_KIND_FIELDS,
    kind: name,
    resource: `${name.toLowerCase()}s`,
    subresources: [],
    applyDefaults: (object: WebhookConfiguration) =>
      setFieldIfChanged(
        object,
        'webhooks',
        object.webhooks?.map((hook) => ({
          ...fillMissing(hook, {
            ...MATCH_DEFAULTS,
            ...defaults,
            failurePolicy: 'Fail',
            timeoutSeconds: 10,
          }),
          ...(hook.rules && { rules: applyScopeDefault(hook.rules) }),
          clientConfig: applyPortDefault(hook.clientConfig),
        })),
      ),
    bumpsGeneration: (object: WebhookConfiguration, before: WebhookConfiguration) =>
      !isSameJson(object.webhooks, before.webhooks),
    validate: ({ webhooks }: WebhookConfiguration) =>
      validateEachWithEarlier('webhooks', webhooks, validateWebhook),
    columns: [
      NAME_COLUMN,
      lengthColumn<WebhookConfiguration>('Webhooks', ({ webhooks }) => webhooks),
      AGE_COLUMN,
    ],
  });
}

export const mutatingWebhookKind = defineWebhookConfigurationKind('MutatingWebhookConfiguration', {
  reinvocationPolicy: 'Never',
});
export const validatingWebhookKind = defineWebhookConfigurationKind(
  'ValidatingWebhookConfiguration',
  {},
);

function checkWebhookName(name: string): readonly string[] {
  if (checkDnsSubdomain(name).length > 0) return [checkDnsSubdomain(name).join()];
  return name.split('.').length < 3
    ? ['should be a domain with at least three segments separated by dots']
    : [];
}

function validateWebhook(hook: Webhook, at: string, earlier: readonly Webhook[]): FieldErrors {
  const { name, sideEffects, timeoutSeconds: seconds } = hook;
  return [
    ...(name ? validateWith(`${at}.name`, name, checkWebhookName) : [required(`${at}.name`)]),
    ...validateEachWithEarlier(`${at}.rules`, hook.rules, validateMatchRule),
    ...validateEnum(`${at}.failurePolicy`, hook.failurePolicy, FAILURE_POLICIES),
    ...validateEnum(`${at}.matchPolicy`, hook.matchPolicy, MATCH_POLICIES),
    ...(sideEffects !== undefined
      ? validateEnum(`${at}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun'])
      : [required(`${at}.sideEffects`, 'must specify one of None, NoneOnDryRun')]),
    ...errorsIf(
      seconds < 1 || seconds > 30,
      invalidValue(
        `${at}.timeoutSeconds`,
        seconds,
        'the timeout value must be between 1 and 30 seconds',
      ),
    ),
    ...validateMatchSelectors(hook, at),
    ...validateEnum(`${at}.reinvocationPolicy`, hook.reinvocationPolicy, ['IfNeeded', 'Never']),
    ...validateClientConfig(hook.clientConfig, `${at}.clientConfig`),
    ...validateMatchConditions(`${at}.matchConditions`, hook.matchConditions ?? [], false),
    ...validateReviewVersions(`${at}.admissionReviewVersions`, hook.admissionReviewVersions ?? []),
    ...errorsIf(
      name && earlier.some((other) => other.name === name),
      duplicate(`${at}.name`, name),
    ),
  ];
}

function validateReviewVersions(field: string, versions: readonly string[]): FieldErrors {
  if (versions.length === 0) return [required(field, 'must specify one of v1, v1beta1')];
  return [
    ...validateEachWithEarlier(field, versions, (version, at, earlier) =>
      validateWith(
        at,
        version,
        earlier.includes(version) ? () => ['duplicate version'] : checkDns1035Label,
      ),
    ),
    ...errorsIf(
      !versions.includes('v1') && !versions.includes('v1beta1'),
      invalidValue(field, versions, 'must include at least one of v1, v1beta1'),
    ),
  ];
}

function validateExpression(
  field: string,
  source: string | undefined,
  program: Program,
  missingMessage: string,
): FieldErrors {
  if (typeof program !== 'string') return NO_ERRORS;
  return [program === '' ? required(field, missingMessage) : invalidValue(field, source, program)];
}

function validateMatchConditions(
  field: string,
  conditions: readonly NamedExpression[],
  hasParams: boolean,
): FieldErrors {
  return [
    ...validateMaxItems(field, conditions, 64),
    ...validateEachWithEarlier(field, conditions, (condition, at, earlier) => [
      ...validateExpression(
        `${at}.expression`,
        condition.expression,
        compileMatchCondition(condition, hasParams),
        '',
      ),
      ...(condition.name
        ? validateWith(`${at}.name`, condition.name, checkQualifiedName)
        : [required(`${at}.name`)]),
      ...errorsIf(
        condition.name && earlier.some(({ name }) => name === condition.name),
        duplicate(`${at}.name`, condition.name),
      ),
    ]),
  ];
}

function applyMatchDefaults(object: KubeObject, field: string, defaults: object): KubeObject {
  const spec: Record<string, MatchResources> = {
    ...defaults,
    ...(getField(object, 'spec') as object),
  };
  const matchResources = spec[field];
  if (matchResources !== undefined)
    spec[field] = {
      ...MATCH_DEFAULTS,
      ...matchResources,
      ...(matchResources.resourceRules && {
        resourceRules: applyScopeDefault(matchResources.resourceRules),
      }),
      ...(matchResources.excludeResourceRules && {
        excludeResourceRules: applyScopeDefault(matchResources.excludeResourceRules),
      }),
    };
  return setFieldIfChanged(object, 'spec', spec);
}

function validateMatchResources(field: string, matching: MatchResources = {}): FieldErrors {
  return [
    ...validateEnum(`${field}.matchPolicy`, matching.matchPolicy, MATCH_POLICIES),
    ...validateMatchSelectors(matching, field),
    ...validateEachWithEarlier(`${field}.resourceRules`, matching.resourceRules, validateMatchRule),
    ...validateEachWithEarlier(
      `${field}.excludeResourceRules`,
      matching.excludeResourceRules,
      validateMatchRule,
    ),
  ];
}

export const policyKind = defineKind({
  ...COMMON_KIND_FIELDS,
  kind: 'ValidatingAdmissionPolicy',
  resource: 'validatingadmissionpolicies',
  bumpsGeneration: hasSpecChanged,
  prepareForCreate: withEmptyStatus,
  applyDefaults: (object) =>
    applyMatchDefaults(object, 'matchConstraints', { failurePolicy: 'Fail' }),
  validate: (object) => validatePolicy(object as AdmissionPolicy),
  columns: [
    NAME_COLUMN,
    lengthColumn<AdmissionPolicy>('Validations', ({ spec }) => spec.validations),
    column<AdmissionPolicy>('ParamKind', ({ spec: { paramKind } }) =>
      paramKind ? `${paramKind.apiVersion}/${paramKind.kind}` : UNSET,
    ),
    AGE_COLUMN,
  ],
});

const CEL_IDENTIFIER_PATTERN =
  /^(?!(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$)[_a-zA-Z]\w*$/;
const MISSING_EXPRESSION_ERROR = 'expression is not specified';

function validatePolicy(policy: AdmissionPolicy): FieldErrors {
  const {
    failurePolicy,
    paramKind,
    matchConstraints: matching,
    matchConditions = [],
  } = policy.spec;
  const { variables, validations, annotations } = getPolicyPrograms(policy);
  const emptyMessage = 'validations or auditAnnotations must contain at least one item';
  return [
    ...validateEnum('spec.failurePolicy', failurePolicy, FAILURE_POLICIES),
    ...(paramKind ? validateParamKind(paramKind) : NO_ERRORS),
    ...validateMatchResources('spec.matchConstraints', matching),
    ...errorsIf(
      !matching?.resourceRules?.length,
      required(`spec.matchConstraints${matching ? '.resourceRules' : ''}`),
    ),
    ...validateMatchConditions('spec.matchConditions', matchConditions, paramKind !== undefined),
    ...validateEachWithEarlier('spec.variables', variables, ({ name, expression, program }, at) => [
      ...(name?.trim()
        ? errorsIf(
            !CEL_IDENTIFIER_PATTERN.test(name),
            invalidValue(`${at}.name`, name, 'must be a valid CEL identifier'),
          )
        : [required(`${at}.name`, 'name is not specified')]),
      ...validateExpression(`${at}.expression`, expression, program, MISSING_EXPRESSION_ERROR),
    ]),
    ...errorsIf(
      validations.length + annotations.length === 0,
      required('spec.validations', emptyMessage),
      required('spec.auditAnnotations', emptyMessage),
    ),
    ...validateEachWithEarlier('spec.validations', validations, validatePolicyValidation),
    ...errorsIf(
      annotations.length > 20,
      invalidValue(
        'spec.auditAnnotations',
        policy.spec.auditAnnotations,
        'must not have more than 20 auditAnnotations',
      ),
    ),
    ...validateEachWithEarlier(
      'spec.auditAnnotations',
      annotations,
      ({ key = '', valueExpression, program }, at, earlier) => [
        ...(policy.metadata.name
          ? validateWith(`${at}.key`, `${policy.metadata.name}/${key}`, checkQualifiedName)
          : [invalidValue(`${at}.key`, key, 'requires metadata.name be non-empty')]),
        ...validateExpression(
          `${at}.valueExpression`,
          valueExpression,
          program,
          'valueExpression is not specified',
        ),
        ...errorsIf(
          earlier.some((other) => other.key === key),
          duplicate(`${at}.key`, key),
        ),
      ],
    ),
  ];
}

function validatePolicyValidation(
  validation: ReturnType<typeof getPolicyPrograms>['validations'][number],
  at: string,
): FieldErrors {
  const { message = '', messageExpression, messageProgram } = validation;
  const blankMessage = 'must be non-empty if specified';
  return [
    ...validateExpression(
      `${at}.expression`,
      validation.expression,
      validation.program,
      MISSING_EXPRESSION_ERROR,
    ),
    ...errorsIf(
      messageExpression,
      ...validateExpression(
        `${at}.messageExpression`,
        messageExpression,
        messageProgram || blankMessage,
        '',
      ),
    ),
    ...errorsIf(message && !message.trim(), invalidValue(`${at}.message`, message, blankMessage)),
    ...errorsIf(
      /[\r\n]/.test(message.trim()),
      invalidValue(`${at}.message`, message, 'must not contain line breaks'),
    ),
    ...validateEnum(`${at}.reason`, validation.reason, [
      'Forbidden',
      'Invalid',
      'RequestEntityTooLarge',
    ]),
  ];
}

function validateParamKind({ apiVersion = '', kind: name = '' }): FieldErrors {
  const [version = '', group, extra] = apiVersion.split('/').reverse();
  const at = 'spec.paramKind.apiVersion';
  const kindErrors = name
    ? validateWith('spec.paramKind.kind', name, () =>
        checkDns1035Label(name.toLowerCase()).map(
          (detail) => `may have mixed case, but should otherwise match: ${detail}`,
        ),
      )
    : [required('spec.paramKind.kind')];
  if (apiVersion === '') return [required(at), ...kindErrors];
  if (extra !== undefined)
    return [
      invalidValue(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`),
      ...kindErrors,
    ];
  return [
    ...(group ? validateWith(at, group, checkDnsSubdomain) : NO_ERRORS),
    ...(version
      ? validateWith(at, version, checkDns1035Label)
      : [invalidValue(at, apiVersion, 'version must be specified')]),
    ...kindErrors,
  ];
}

export const policyBindingKind = defineKind({
  ...COMMON_KIND_FIELDS,
  kind: 'ValidatingAdmissionPolicyBinding',
  resource: 'validatingadmissionpolicybindings',
  subresources: [],
  bumpsGeneration: hasSpecChanged,
  applyDefaults: (object) => applyMatchDefaults(object, 'matchResources', {}),
  validate: (object) => {
    const {
      policyName,
      paramRef,
      matchResources,
      validationActions: actions = [],
    } = (object as AdmissionPolicyBinding).spec;
    const field = 'spec.validationActions';
    return [
      ...(policyName
        ? validateWith('spec.policyName', policyName, checkDnsSubdomain)
        : [required('spec.policyName')]),
      ...(paramRef ? validateParamRef(paramRef, 'spec.paramRef') : NO_ERRORS),
      ...validateMatchResources('spec.matchResources', matchResources),
      ...validateEachWithEarlier(field, actions, (action, at, earlier) => [
        ...validateEnum(at, action, ['Audit', 'Deny', 'Warn']),
        ...errorsIf(earlier.includes(action), duplicate(at, action)),
      ]),
      ...errorsIf(
        actions.includes('Deny') && actions.includes('Warn'),
        invalidValue(
          field,
          actions,
          'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
        ),
      ),
      ...errorsIf(
        actions.length === 0,
        required(field, 'at least one validation action is required'),
      ),
    ];
  },
  columns: [
    NAME_COLUMN,
    column<AdmissionPolicyBinding>('PolicyName', ({ spec }) => spec.policyName ?? ''),
    column<AdmissionPolicyBinding>(
      'ParamRef',
      ({ spec: { paramRef: { name, namespace, selector } = {} } }) =>
        name ? `${namespace || '*'}/${name}` : selector ? formatLabelSelector(selector) : UNSET,
    ),
    AGE_COLUMN,
  ],
});

function validateParamRef(
  reference: NonNullable<AdmissionPolicyBinding['spec']['paramRef']>,
  at: string,
): FieldErrors {
  const { name = '', selector, parameterNotFoundAction: action } = reference;
  const validateExclusive = (field: string) =>
    errorsIf(
      name && selector,
      forbiddenField(`${at}.${field}`, 'name and selector are mutually exclusive'),
    );
  return [
    ...validateWith(`${at}.name`, name, checkPathSegment),
    ...validateExclusive('name'),
    ...validateLabelSelector(selector, `${at}.selector`),
    ...validateExclusive('selector'),
    ...errorsIf(!name && !selector, required(at, 'one of name or selector must be specified')),
    ...(action
      ? validateEnum(`${at}.parameterNotFoundAction`, action, ['Deny', 'Allow'])
      : [required(`${at}.parameterNotFoundAction`)]),
  ];
}

export const LOCAL_AVAILABLE_CONDITION: Condition = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

export function getAvailableCondition({ status }: ApiService): Condition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Available');
}

export const apiServiceKind = defineKind({
  ...COMMON_KIND_FIELDS,
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  resource: 'apiservices',
  name: checkPathSegment,
  prefix: '/registry/apiregistration.k8s.io/apiservices/',
  applyDefaults: (object) =>
    setFieldIfChanged(object, 'spec', applyPortDefault((object as ApiService).spec)),
  prepareForCreate: (object) => {
    const conditions = [
      { ...LOCAL_AVAILABLE_CONDITION, lastTransitionTime: object.metadata.creationTimestamp },
    ];
    return withField(object, 'status', (object as ApiService).spec.service ? {} : { conditions });
  },
  validate: (object) => validateApiService(object as ApiService),
  columns: [
    NAME_COLUMN,
    column<ApiService>('Service', ({ spec: { service } }) =>
      service ? `${service.namespace}/${service.name}` : 'Local',
    ),
    column<ApiService>('Available', (object) => {
      const { status = 'Unknown', reason } = getAvailableCondition(object) ?? {};
      return status === 'True' || !reason ? status : `${status} (${reason})`;
    }),
    AGE_COLUMN,
  ],
});

function validateApiService({ metadata: { name, generateName }, spec }: ApiService): FieldErrors {
  const {
    group = '',
    version = '',
    service,
    caBundle = '',
    insecureSkipTLSVerify: skipsVerify,
  } = spec;
  const validatePriority = (field: 'groupPriorityMinimum' | 'versionPriority', max: number) => {
    const value = spec[field] ?? 0;
    return errorsIf(
      value <= 0 || value > max,
      invalidValue(`spec.${field}`, value, `must be positive and less than ${max}`),
    );
  };
  const forbidSkipVerify = (detail: string) =>
    errorsIf(skipsVerify, invalidValue('spec.insecureSkipTLSVerify', true, detail));
  const caBundleSize = `${Math.floor(caBundle.replaceAll('=', '').length * 0.75)} bytes`;
  return [
    ...Object.entries({ generateName, name })
      .filter(
        ([, value]) =>
          value && value !== `${version}.${group}` && checkPathSegment(value).length === 0,
      )
      .map(([field, value]) =>
        invalidValue(
          `metadata.${field}`,
          value,
          `must be \`spec.version+"."+spec.group\`: "${version}.${group}"`,
        ),
      ),
    ...(group
      ? validateWith('spec.group', group, checkDnsSubdomain)
      : errorsIf(
          version !== 'v1',
          required('spec.group', 'only v1 may have an empty group and it better be legacy kube'),
        )),
    ...validateWith('spec.version', version, checkDns1035Label),
    ...validatePriority('groupPriorityMinimum', 20000),
    ...validatePriority('versionPriority', 1000),
    ...(service === undefined
      ? [
          ...errorsIf(
            caBundle,
            invalidValue(
              'spec.caBundle',
              caBundleSize,
              'local APIServices may not have a caBundle',
            ),
          ),
          ...forbidSkipVerify('local APIServices may not have insecureSkipTLSVerify'),
        ]
      : [
          ...errorsIf(!service.namespace, required('spec.service.namespace')),
          ...errorsIf(!service.name, required('spec.service.name')),
          ...validateServiceRefPort(service, 'spec.service'),
          ...errorsIf(caBundle, ...forbidSkipVerify('may not be true if caBundle is present')),
        ]),
  ];
}
