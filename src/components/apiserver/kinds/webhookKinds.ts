import { isSameJson } from '../../../kernel/json';
import type { Condition, KubeObject } from '../../../kube/types';
import { conditionOf, programsOf } from '../cel';
import type { Program } from '../cel/programs';
import {
  type Causes,
  duplicate,
  FINE,
  forbiddenField,
  invalidValue,
  oneOf,
  overfull,
  required,
  when,
} from './causes';
import { AGE, type Column, column, NAME, selectorText } from './columns';
import { fieldOf, hasOtherSpec, type Kind, kind, withEmptyStatus, withField } from './kind';
import {
  type ApiService,
  clientCauses,
  inTurn,
  MATCHING,
  type Matching,
  type Named,
  type Policy,
  type PolicyBinding,
  portCauses,
  ruleCauses,
  scoped,
  selectorsCauses,
  type Webhook,
  type WebhookConfiguration,
} from './matchRules';
import { judged, pathSegment, qualifiedName, serviceName, subdomain } from './metadataRules';
import { labelSelectorCauses } from './placementRules';
import { filled } from './podDefaults';

/** Objects that extend the API server itself (pkg/apis/admissionregistration; kube-aggregator pkg/apis/apiregistration). */

const EXTENSION = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  isNamespaced: false,
  isUnconditional: false,
  categories: ['api-extensions'],
};
const FAILURE_POLICIES = ['Fail', 'Ignore'];
const MATCH_POLICIES = ['Equivalent', 'Exact'];
const UNSET = '<unset>';

/** The same object where no default was missing. */
function completed(object: KubeObject, field: string, value: unknown): KubeObject {
  return isSameJson(fieldOf(object, field), value) ? object : withField(object, field, value);
}

function counting<O extends KubeObject>(
  name: string,
  list: (object: O) => readonly unknown[] | undefined,
): Column {
  return { ...column<O>(name, (object) => list(object)?.length ?? 0), type: 'integer' };
}

function withPort<T extends { readonly service?: object }>(holder: T | undefined) {
  return { ...holder, ...(holder?.service && { service: filled(holder.service, { port: 443 }) }) };
}

function configurationKind(name: string, defaults: object): Kind {
  return kind({
    ...EXTENSION,
    kind: name,
    resource: `${name.toLowerCase()}s`,
    subresources: [],
    defaulted: (object: WebhookConfiguration) =>
      completed(
        object,
        'webhooks',
        object.webhooks?.map((hook) => ({
          ...filled(hook, { ...MATCHING, ...defaults, failurePolicy: 'Fail', timeoutSeconds: 10 }),
          ...(hook.rules && { rules: scoped(hook.rules) }),
          clientConfig: withPort(hook.clientConfig),
        })),
      ),
    renewed: (object: WebhookConfiguration, before: WebhookConfiguration) =>
      !isSameJson(object.webhooks, before.webhooks),
    refused: ({ webhooks }: WebhookConfiguration) => inTurn('webhooks', webhooks, webhookCauses),
    columns: [NAME, counting<WebhookConfiguration>('Webhooks', ({ webhooks }) => webhooks), AGE],
  });
}

export const mutatingWebhookKind = configurationKind('MutatingWebhookConfiguration', {
  reinvocationPolicy: 'Never',
});
export const validatingWebhookKind = configurationKind('ValidatingWebhookConfiguration', {});

function domain(name: string): readonly string[] {
  if (subdomain(name).length > 0) return [subdomain(name).join()];
  return name.split('.').length < 3
    ? ['should be a domain with at least three segments separated by dots']
    : [];
}

function webhookCauses(hook: Webhook, at: string, earlier: readonly Webhook[]): Causes {
  const { name, sideEffects, timeoutSeconds: seconds } = hook;
  return [
    ...(name ? judged(`${at}.name`, name, domain) : [required(`${at}.name`)]),
    ...inTurn(`${at}.rules`, hook.rules, ruleCauses),
    ...oneOf(`${at}.failurePolicy`, hook.failurePolicy, FAILURE_POLICIES),
    ...oneOf(`${at}.matchPolicy`, hook.matchPolicy, MATCH_POLICIES),
    ...(sideEffects
      ? oneOf(`${at}.sideEffects`, sideEffects, ['None', 'NoneOnDryRun'])
      : [required(`${at}.sideEffects`, 'must specify one of None, NoneOnDryRun')]),
    ...when(
      seconds < 1 || seconds > 30,
      invalidValue(
        `${at}.timeoutSeconds`,
        seconds,
        'the timeout value must be between 1 and 30 seconds',
      ),
    ),
    ...selectorsCauses(hook, at),
    ...oneOf(`${at}.reinvocationPolicy`, hook.reinvocationPolicy, ['IfNeeded', 'Never']),
    ...clientCauses(hook.clientConfig, `${at}.clientConfig`),
    ...conditionCauses(`${at}.matchConditions`, hook.matchConditions ?? [], false),
    ...versionCauses(`${at}.admissionReviewVersions`, hook.admissionReviewVersions ?? []),
    ...when(name && earlier.some((one) => one.name === name), duplicate(`${at}.name`, name)),
  ];
}

function versionCauses(field: string, versions: readonly string[]): Causes {
  if (versions.length === 0) return [required(field, 'must specify one of v1, v1beta1')];
  return [
    ...inTurn(field, versions, (one, at, earlier) =>
      judged(at, one, earlier.includes(one) ? () => ['duplicate version'] : serviceName),
    ),
    ...when(
      !versions.includes('v1') && !versions.includes('v1beta1'),
      invalidValue(field, versions, 'must include at least one of v1, v1beta1'),
    ),
  ];
}

function expressionCauses(
  field: string,
  source: string | undefined,
  program: Program,
  missing: string,
): Causes {
  if (typeof program !== 'string') return FINE;
  return [program === '' ? required(field, missing) : invalidValue(field, source, program)];
}

function conditionCauses(field: string, all: readonly Named[], hasParams: boolean): Causes {
  return [
    ...overfull(field, all, 64),
    ...inTurn(field, all, (one, at, earlier) => [
      ...expressionCauses(`${at}.expression`, one.expression, conditionOf(one, hasParams), ''),
      ...(one.name ? judged(`${at}.name`, one.name, qualifiedName) : [required(`${at}.name`)]),
      ...when(
        one.name && earlier.some(({ name }) => name === one.name),
        duplicate(`${at}.name`, one.name),
      ),
    ]),
  ];
}

function withMatching(object: KubeObject, field: string, defaults: object): KubeObject {
  const spec: Record<string, Matching> = { ...defaults, ...(fieldOf(object, 'spec') as object) };
  const given = spec[field];
  if (given !== undefined)
    spec[field] = {
      ...MATCHING,
      ...given,
      ...(given.resourceRules && { resourceRules: scoped(given.resourceRules) }),
      ...(given.excludeResourceRules && {
        excludeResourceRules: scoped(given.excludeResourceRules),
      }),
    };
  return completed(object, 'spec', spec);
}

function matchingCauses(field: string, matching: Matching = {}): Causes {
  return [
    ...oneOf(`${field}.matchPolicy`, matching.matchPolicy, MATCH_POLICIES),
    ...selectorsCauses(matching, field),
    ...inTurn(`${field}.resourceRules`, matching.resourceRules, ruleCauses),
    ...inTurn(`${field}.excludeResourceRules`, matching.excludeResourceRules, ruleCauses),
  ];
}

export const policyKind = kind({
  ...EXTENSION,
  kind: 'ValidatingAdmissionPolicy',
  resource: 'validatingadmissionpolicies',
  renewed: hasOtherSpec,
  created: withEmptyStatus,
  defaulted: (object) => withMatching(object, 'matchConstraints', { failurePolicy: 'Fail' }),
  refused: (object) => policyCauses(object as Policy),
  columns: [
    NAME,
    counting<Policy>('Validations', ({ spec }) => spec.validations),
    column<Policy>('ParamKind', ({ spec: { paramKind } }) =>
      paramKind ? `${paramKind.apiVersion}/${paramKind.kind}` : UNSET,
    ),
    AGE,
  ],
});

const IDENTIFIER =
  /^(?!(true|false|null|in|as|break|const|continue|else|for|function|if|import|let|loop|package|namespace|return|var|void|while)$)[_a-zA-Z]\w*$/;
const UNSPECIFIED = 'expression is not specified';

function policyCauses(policy: Policy): Causes {
  const {
    failurePolicy,
    paramKind,
    matchConstraints: matching,
    matchConditions = [],
  } = policy.spec;
  const { variables, validations, annotations } = programsOf(policy);
  const neither = 'validations or auditAnnotations must contain at least one item';
  return [
    ...oneOf('spec.failurePolicy', failurePolicy, FAILURE_POLICIES),
    ...(paramKind ? paramKindCauses(paramKind) : FINE),
    ...matchingCauses('spec.matchConstraints', matching),
    ...when(
      !matching?.resourceRules?.length,
      required(`spec.matchConstraints${matching ? '.resourceRules' : ''}`),
    ),
    ...conditionCauses('spec.matchConditions', matchConditions, paramKind !== undefined),
    ...inTurn('spec.variables', variables, ({ name, expression, program }, at) => [
      ...(name?.trim()
        ? when(
            !IDENTIFIER.test(name),
            invalidValue(`${at}.name`, name, 'must be a valid CEL identifier'),
          )
        : [required(`${at}.name`, 'name is not specified')]),
      ...expressionCauses(`${at}.expression`, expression, program, UNSPECIFIED),
    ]),
    ...when(
      validations.length + annotations.length === 0,
      required('spec.validations', neither),
      required('spec.auditAnnotations', neither),
    ),
    ...inTurn('spec.validations', validations, validationCauses),
    ...when(
      annotations.length > 20,
      invalidValue(
        'spec.auditAnnotations',
        policy.spec.auditAnnotations,
        'must not have more than 20 auditAnnotations',
      ),
    ),
    ...inTurn(
      'spec.auditAnnotations',
      annotations,
      ({ key = '', valueExpression, program }, at, earlier) => [
        ...judged(`${at}.key`, `${policy.metadata.name}/${key}`, qualifiedName),
        ...expressionCauses(
          `${at}.valueExpression`,
          valueExpression,
          program,
          'valueExpression is not specified',
        ),
        ...when(
          earlier.some((one) => one.key === key),
          duplicate(`${at}.key`, key),
        ),
      ],
    ),
  ];
}

function validationCauses(
  one: ReturnType<typeof programsOf>['validations'][number],
  at: string,
): Causes {
  const { message = '', messageExpression, wording } = one;
  const blank = 'must be non-empty if specified';
  return [
    ...expressionCauses(`${at}.expression`, one.expression, one.program, UNSPECIFIED),
    ...when(
      messageExpression,
      ...expressionCauses(`${at}.messageExpression`, messageExpression, wording || blank, ''),
    ),
    ...when(message && !message.trim(), invalidValue(`${at}.message`, message, blank)),
    ...when(
      /[\r\n]/.test(message.trim()),
      invalidValue(`${at}.message`, message, 'must not contain line breaks'),
    ),
    ...oneOf(`${at}.reason`, one.reason, ['Forbidden', 'Invalid', 'RequestEntityTooLarge']),
  ];
}

function paramKindCauses({ apiVersion = '', kind: name = '' }): Causes {
  const [version = '', group, more] = apiVersion.split('/').reverse();
  const at = 'spec.paramKind.apiVersion';
  const named = name
    ? judged('spec.paramKind.kind', name, () =>
        serviceName(name.toLowerCase()).map(
          (why) => `may have mixed case, but should otherwise match: ${why}`,
        ),
      )
    : [required('spec.paramKind.kind')];
  if (apiVersion === '') return [required(at), ...named];
  if (more !== undefined)
    return [
      invalidValue(at, apiVersion, `unexpected GroupVersion string: ${apiVersion}`),
      ...named,
    ];
  return [
    ...(group ? judged(at, group, subdomain) : FINE),
    ...(version
      ? judged(at, version, serviceName)
      : [invalidValue(at, apiVersion, 'version must be specified')]),
    ...named,
  ];
}

export const policyBindingKind = kind({
  ...EXTENSION,
  kind: 'ValidatingAdmissionPolicyBinding',
  resource: 'validatingadmissionpolicybindings',
  subresources: [],
  renewed: hasOtherSpec,
  defaulted: (object) => withMatching(object, 'matchResources', {}),
  refused: (object) => {
    const {
      policyName,
      paramRef,
      matchResources,
      validationActions: actions = [],
    } = (object as PolicyBinding).spec;
    const field = 'spec.validationActions';
    return [
      ...(policyName
        ? judged('spec.policyName', policyName, subdomain)
        : [required('spec.policyName')]),
      ...(paramRef ? paramRefCauses(paramRef, 'spec.paramRef') : FINE),
      ...matchingCauses('spec.matchResources', matchResources),
      ...inTurn(field, actions, (one, at, earlier) => [
        ...oneOf(at, one, ['Audit', 'Deny', 'Warn']),
        ...when(earlier.includes(one), duplicate(at, one)),
      ]),
      ...when(
        actions.includes('Deny') && actions.includes('Warn'),
        invalidValue(
          field,
          actions,
          'must not contain both Deny and Warn (repeating the same validation failure information in the API response and headers serves no purpose)',
        ),
      ),
      ...when(actions.length === 0, required(field, 'at least one validation action is required')),
    ];
  },
  columns: [
    NAME,
    column<PolicyBinding>('PolicyName', ({ spec }) => spec.policyName ?? ''),
    column<PolicyBinding>(
      'ParamRef',
      ({ spec: { paramRef: { name, namespace, selector } = {} } }) =>
        name ? `${namespace || '*'}/${name}` : selector ? selectorText(selector) : UNSET,
    ),
    AGE,
  ],
});

function paramRefCauses(
  reference: NonNullable<PolicyBinding['spec']['paramRef']>,
  at: string,
): Causes {
  const { name = '', selector, parameterNotFoundAction: action } = reference;
  const both = (field: string) =>
    when(
      name && selector,
      forbiddenField(`${at}.${field}`, 'name and selector are mutually exclusive'),
    );
  return [
    ...judged(`${at}.name`, name, pathSegment),
    ...both('name'),
    ...labelSelectorCauses(selector, `${at}.selector`),
    ...both('selector'),
    ...when(!name && !selector, required(at, 'one of name or selector must be specified')),
    ...(action
      ? oneOf(`${at}.parameterNotFoundAction`, action, ['Deny', 'Allow'])
      : [required(`${at}.parameterNotFoundAction`)]),
  ];
}

export const LOCAL: Condition = {
  type: 'Available',
  status: 'True',
  reason: 'Local',
  message: 'Local APIServices are always available',
};

export function availabilityOf({ status }: ApiService): Condition | undefined {
  return status?.conditions?.find(({ type }) => type === 'Available');
}

export const apiServiceKind = kind({
  ...EXTENSION,
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  resource: 'apiservices',
  name: pathSegment,
  prefix: '/registry/apiregistration.k8s.io/apiservices/',
  defaulted: (object) => completed(object, 'spec', withPort((object as ApiService).spec)),
  created: (object) => {
    const conditions = [{ ...LOCAL, lastTransitionTime: object.metadata.creationTimestamp }];
    return withField(object, 'status', (object as ApiService).spec.service ? {} : { conditions });
  },
  refused: (object) => apiServiceCauses(object as ApiService),
  columns: [
    NAME,
    column<ApiService>('Service', ({ spec: { service } }) =>
      service ? `${service.namespace}/${service.name}` : 'Local',
    ),
    column<ApiService>('Available', (object) => {
      const { status = 'Unknown', reason } = availabilityOf(object) ?? {};
      return status === 'True' || !reason ? status : `${status} (${reason})`;
    }),
    AGE,
  ],
});

function apiServiceCauses({ metadata: { name }, spec }: ApiService): Causes {
  const { group = '', version = '', service, caBundle = '', insecureSkipTLSVerify: skips } = spec;
  const priority = (field: 'groupPriorityMinimum' | 'versionPriority', most: number) => {
    const value = spec[field] ?? 0;
    return when(
      value <= 0 || value > most,
      invalidValue(`spec.${field}`, value, `must be positive and less than ${most}`),
    );
  };
  const skipping = (why: string) =>
    when(skips, invalidValue('spec.insecureSkipTLSVerify', true, why));
  const bytes = `${Math.floor(caBundle.replaceAll('=', '').length * 0.75)} bytes`;
  return [
    ...when(
      name && name !== `${version}.${group}`,
      invalidValue(
        'metadata.name',
        name,
        `must be \`spec.version+"."+spec.group\`: "${version}.${group}"`,
      ),
    ),
    ...(group
      ? judged('spec.group', group, subdomain)
      : when(
          version !== 'v1',
          required('spec.group', 'only v1 may have an empty group and it better be legacy kube'),
        )),
    ...judged('spec.version', version, serviceName),
    ...priority('groupPriorityMinimum', 20000),
    ...priority('versionPriority', 1000),
    ...(service === undefined
      ? [
          ...when(
            caBundle,
            invalidValue('spec.caBundle', bytes, 'local APIServices may not have a caBundle'),
          ),
          ...skipping('local APIServices may not have insecureSkipTLSVerify'),
        ]
      : [
          ...when(!service.namespace, required('spec.service.namespace')),
          ...when(!service.name, required('spec.service.name')),
          ...portCauses(service, 'spec.service'),
          ...when(caBundle, ...skipping('may not be true if caBundle is present')),
        ]),
  ];
}
