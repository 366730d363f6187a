/** Leads from the API server's rejection of a request to the object that asks for it. */

import { WHY_TEXTS } from '../../explain/why/texts';
import { getObjectId } from '../../sim/controller-manager/view-models/ownerChain';
import type { EventId } from '../../sim/kernel/types';
import type { KubeObject, Service } from '../../sim/kube/types';
import { checkApi } from './apiServers';
import { listExpected } from './components';
import { checkController } from './controllers';
import { showObject } from './evidence';
import { collect, type Finding, isWrong, pickLatest, type Suspects } from './finding';
import { isEdit, listWriteEvents, suspectFields } from './objectChanges';
import { formatResource, isStillDenied, parseDenial, suspectPermissions } from './permissions';
import { escapePattern } from './podSpecs';
import { suspectInputs } from './processChanges';
import { checkReference } from './references';
import type { Scope } from './scope';
import { checkService } from './services';

export interface Rejection {
  readonly message: string;
  readonly namespace: string | undefined;
  /** The object whose controller has asked, and its own controllers. Empty for a command. */
  readonly owners: readonly KubeObject[];
  /** The event of the latest attempt, if a controller will try again. */
  readonly triedAt: EventId | null;
}

interface Webhook {
  readonly name: string;
  readonly failurePolicy?: string;
  readonly clientConfig?: {
    readonly service?: { readonly name: string; readonly namespace: string };
  };
}
type WebhookConfiguration = KubeObject & { readonly webhooks?: readonly Webhook[] };

/** The fields that decide whether a webhook is called, and where. */
const WEBHOOK_FIELDS = /^webhooks(?!.*\.(timeoutSeconds|sideEffects|reinvocationPolicy)$)/;

export const listWebhookConfigurations = (scope: Scope): WebhookConfiguration[] =>
  scope.run.objects.filter(({ kind }) => kind.endsWith('WebhookConfiguration'));

/** A policy that rejects, by the words of its message: its kind, and its fields that decide. */
const POLICIES: readonly (readonly [
  message: RegExp,
  kind: string,
  fields: RegExp,
  template: RegExp,
])[] = [
  [/quota: ([\w.-]*\w)/, 'ResourceQuota', /^spec/, /^spec\.replicas|resources/],
  [/(?:usage|ratio) per |less than or equal to \w+ limit/, 'LimitRange', /^spec/, /resources/],
  [
    /PodSecurity/,
    'Namespace',
    /pod-security\.kubernetes\.io\/enforce$/,
    /securityContext|host[A-Z]/,
  ],
  [
    /ValidatingAdmissionPolicy '.*binding '([^']+)'/,
    'ValidatingAdmissionPolicyBinding',
    /^spec/,
    /$^/,
  ],
];
const NAMED_OBJECTS: readonly (readonly [message: RegExp, kind: string])[] = [
  [/serviceaccount "([^"]+)" not found/, 'serviceaccount'],
  [/no PriorityClass with name (\S+) was found/, 'priorityclass'],
  [/RuntimeClass "([^"]+)" not found/, 'runtimeclass'],
];

/** Returns null if the obstacle is gone, so that the next attempt may succeed. */
export function checkRejection(scope: Scope, rejection: Rejection): Finding | null {
  const { message, namespace, owners, triedAt } = rejection;
  const hasChanged = (object: KubeObject) =>
    triedAt !== null &&
    listWriteEvents(scope, [getObjectId(object)]).some((event) => event > triedAt);
  const [, webhookName] = /webhook "([^"]+)"/.exec(message) ?? [];
  if (webhookName !== undefined) {
    const configuration = listWebhookConfigurations(scope).find(({ webhooks }) =>
      webhooks?.some(({ name }) => name === webhookName),
    );
    if (configuration === undefined || hasChanged(configuration)) return null;
    const isUnreachable = /no endpoints available|service "[^"]*" not found/.test(message);
    if (isUnreachable) return checkWebhook(scope, configuration, webhookName);
    // A call may also fail because the Service leads to a port on which nothing listens.
    const backend = /dial tcp/.test(message)
      ? checkWebhook(scope, configuration, webhookName)
      : null;
    return isWrong(backend) ? backend : describePolicy(scope, configuration, WEBHOOK_FIELDS);
  }
  for (const [words, kind, fields, template] of POLICIES) {
    const match = words.exec(message);
    if (match === null) continue;
    const name = kind === 'Namespace' ? namespace : match[1];
    const policy = scope
      .listObjects(kind)
      .find(
        ({ metadata }) =>
          metadata.name === (name ?? metadata.name) &&
          (metadata.namespace ?? namespace) === namespace,
      );
    if (policy === undefined || (kind !== 'Namespace' && hasChanged(policy))) return null;
    const isLifted =
      kind === 'Namespace' &&
      suspectFields(scope, [policy], fields).every(({ changes }) =>
        changes.every(({ after }) => !after || after === 'privileged'),
      );
    if (isLifted && listWriteEvents(scope, [getObjectId(policy)]).length > 0) return null;
    const edits = () => suspectFields(scope, owners, template).filter(isEdit);
    const deciding = kind === 'ResourceQuota' ? matchQuotaFields(message) : fields;
    return describePolicy(scope, policy, deciding, edits);
  }
  for (const [words, kind] of NAMED_OBJECTS) {
    const [, name] = words.exec(message) ?? [];
    if (name === 'default') return checkController(scope, 'serviceaccount-controller');
    const id = kind === 'serviceaccount' ? `${kind}/${namespace}/${name}` : `${kind}/${name}`;
    if (name !== undefined) return checkReference(scope, { id, owners });
  }
  return checkOtherRejection(scope, rejection);
}

/** A quota's other limits may have been changed since, and have no part in the rejection. */
function matchQuotaFields(message: string): RegExp {
  const [, limits = ''] = /(?:limited:|must specify) (.*)/.exec(message) ?? [];
  const resources = [...limits.matchAll(/([\w./-]+)(?:=| for:)/g)].map(([, name = '']) =>
    escapePattern(name),
  );
  return resources.length === 0
    ? /^spec/
    : new RegExp(`^spec\\.(scope|hard\\.(${resources.join('|')})$)`);
}

function checkOtherRejection(scope: Scope, { message, owners }: Rejection): Finding | null {
  const denial = parseDenial(message);
  if (denial !== null)
    return isStillDenied(scope, denial)
      ? {
          id: `denied:${denial.user}`,
          subject: listExpected(scope, 'apiserver')[0] ?? 'kubectl/kubectl',
          text: WHY_TEXTS.noPermission(denial.user, denial.verb, formatResource(denial)),
          listSuspects: () => ({ certain: suspectPermissions(scope, denial) }),
        }
      : null;
  const api = checkApi(scope);
  if (api || !/forbidden|denied|is invalid|Unauthorized|not found|could not find/.test(message))
    return api;
  const [owner] = owners.slice(-1);
  if (owner === undefined || /being terminated/.test(message)) return null;
  const listSuspects = (): Suspects => {
    const programs = ['apiserver', 'controllers'].flatMap((kind) => listExpected(scope, kind));
    const edits = suspectFields(scope, owners, /^spec\.template/)
      .filter(isEdit)
      .reverse();
    return { possible: [...edits, ...programs.flatMap((entity) => suspectInputs(scope, entity))] };
  };
  const subject = getObjectId(owner);
  return { id: `rejected:${subject}`, subject, text: WHY_TEXTS.rejected(), listSuspects };
}

/** `listEdits` returns the changes by which a workload may have come into conflict with the policy. */
function describePolicy(
  scope: Scope,
  policy: KubeObject,
  fields: RegExp,
  listEdits: () => ReturnType<typeof suspectFields> = () => [],
): Finding {
  const subject = getObjectId(policy);
  const listSuspects = (): Suspects => {
    const own = pickLatest(suspectFields(scope, [policy], fields));
    const later = listEdits().filter(
      ({ event }) => own.length > 0 && own.every((it) => it.event < event),
    );
    // A binding only applies the rules of its ValidatingAdmissionPolicy.
    const rules = suspectFields(
      scope,
      [`validatingadmissionpolicy/${Object(policy).spec?.policyName}`],
      /^spec/,
    );
    const edit = pickLatest(rules.filter(isEdit));
    return {
      certain:
        edit.length > 0 ? pickLatest([...own, ...edit]) : [...rules, ...own, ...pickLatest(later)],
    };
  };
  const { kind, metadata } = policy;
  const text = WHY_TEXTS.policyRejects(kind, metadata.name);
  const evidence = showObject(
    'get',
    policy,
    metadata.name,
    kind === 'ResourceQuota' ? '' : '-o yaml',
  );
  return { id: `policy:${subject}`, subject, text, evidence, listSuspects };
}

/** Checks that a webhook that may not be skipped has a backend. */
export function checkWebhook(
  scope: Scope,
  configuration: WebhookConfiguration,
  name: string,
): Finding | null {
  const { clientConfig, failurePolicy } =
    configuration.webhooks?.find((webhook) => webhook.name === name) ?? {};
  if (clientConfig?.service === undefined || failurePolicy === 'Ignore') return null;
  const subject = getObjectId(configuration);
  const id = `service/${clientConfig.service.namespace}/${clientConfig.service.name}`;
  return scope.once(`webhook:${subject}/${name}`, () => {
    const service = scope.run.get<Service>(id);
    const backend = service
      ? checkService(scope, service)
      : checkReference(scope, { id, owners: [configuration] });
    if (backend === null) return null;
    const finding = {
      id: `policy:${subject}`,
      subject,
      text: WHY_TEXTS.webhookDown(name),
      causes: collect(backend),
    };
    const isOwnFault = service && isWrong(backend) && backend.id.startsWith('unused:');
    return isOwnFault
      ? { ...describePolicy(scope, configuration, WEBHOOK_FIELDS), ...finding }
      : finding;
  });
}
