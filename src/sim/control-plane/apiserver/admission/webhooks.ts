/**
 * The mutating and validating admission webhook plugins (apiserver pkg/admission/plugin/webhook).
 *
 * Simplified:
 * - A configuration change applies as soon as the cache has it.
 * - There is no TLS or DNS. Only the PEM framing of a webhook's `caBundle` is checked, an
 *   APIService's is not checked at all, and a `url` never resolves.
 * - A pod listens where its probes would reach it.
 * - `matchPolicy: Equivalent` matches, but does not convert the object.
 */

import { isSameJson } from '../../../base/kernel/json';
import { randomUint32 } from '../../../base/kernel/random';
import { splitUrl } from '../../../kube/api/schemaFormats';
import type { KubeObject, Status } from '../../../kube/api/types';
import { formatDialError, isSilent } from '../../../kube/component-base/dialErrors';
import type { Kind } from '../kinds/kind';
import type { Webhook, WebhookConfiguration } from '../kinds/matchRules';
import { mutatingWebhookKind, validatingWebhookKind } from '../kinds/webhookKinds';
import {
  type BackendAddress,
  type CallEnded,
  callPods,
  getScriptedBehavior,
  resolveBackend,
  scheduleCallEnd,
} from '../server/backends';
import { listConfiguration } from '../server/configuration';
import { createFailureStatus, forbiddenStatus } from '../server/status';
import { evaluateMatchConditions, matchesRules, matchesSelectors } from './matching';
import {
  type AdmissionAttributes,
  type AdmissionDecision,
  type AdmissionPlugin,
  ALLOWED,
} from './plugin';

interface ConfiguredWebhook extends Webhook {
  readonly configuration: string;
}

/**
 * Ordered by configuration name. Webhooks never apply to webhook configurations, so a bad one can
 * always be deleted.
 */
function listWebhooks(
  { ctx, kind }: AdmissionAttributes,
  { prefix, apiVersion }: Kind,
): ConfiguredWebhook[] {
  const configurations = listConfiguration(ctx.state.cache, prefix);
  if (configurations.length === 0 || kind.apiVersion === apiVersion) return [];
  return configurations.flatMap(({ metadata, webhooks = [] }: WebhookConfiguration) =>
    webhooks.map((hook) => ({ ...hook, configuration: metadata.name })),
  );
}

/** Returns a Status, which ends the request, if a match condition could not be evaluated. */
function shouldCall(hook: ConfiguredWebhook, attributes: AdmissionAttributes): boolean | Status {
  if (!matchesRules(attributes, hook, hook.rules) || !matchesSelectors(attributes, hook))
    return false;
  const matchResult = evaluateMatchConditions(attributes, hook.matchConditions);
  if (typeof matchResult === 'boolean') return matchResult;
  return (
    hook.failurePolicy === 'Fail' && forbiddenStatus(attributes.kind, attributes.name, matchResult)
  );
}

/** A call in progress, with the pods' scripted behavior at the time it was sent. */
interface PendingCall {
  readonly hook: ConfiguredWebhook;
  readonly scriptedBehavior: ReturnType<typeof getScriptedBehavior>;
}

/** The ID is unique per attempt, so a late response to an earlier attempt is ignored. */
function getWaiterId({ ctx, inFlight }: AdmissionAttributes): string {
  return `${inFlight.request.id}@${ctx.event.id}`;
}

function callWebhook(
  attributes: AdmissionAttributes,
  hook: ConfiguredWebhook,
  index: number,
): PendingCall {
  const { ctx } = attributes;
  const backend = hook.clientConfig.service && resolveBackend(ctx, hook.clientConfig.service);
  const conduct = getScriptedBehavior(backend?.service);
  const over = { type: 'WEBHOOK_OVER', waiter: getWaiterId(attributes), index } as const;
  const addresses = isValidCaBundle(hook.clientConfig.caBundle)
    ? resolveAddresses(ctx, hook, backend)
    : INVALID_CA_BUNDLE_ERROR;
  if (typeof addresses === 'string') scheduleCallEnd(ctx, 0, { ...over, error: addresses });
  else {
    const stream = `webhook/${attributes.inFlight.request.id}`;
    const at = randomUint32(ctx.state.seed, stream, index) % addresses.length;
    const until = ctx.now + hook.timeoutSeconds * 1_000_000;
    callPods(ctx, addresses.slice(at, at + 1), {
      name: hook.name,
      over,
      until,
      delay: conduct.delay,
      distrust: conduct.distrust,
    });
  }
  return { hook, scriptedBehavior: conduct };
}

const INVALID_CA_BUNDLE_ERROR =
  'unable to load root certificates: unable to parse bytes as PEM block';

/** Checks only the PEM framing (client-go transport, rootCertPool). */
function isValidCaBundle(caBundle = ''): boolean {
  try {
    return caBundle === '' || /^-----BEGIN .*-----\s*\n[^-]*^-----END /m.test(atob(caBundle));
  } catch {
    return false;
  }
}

/** An address that does not answer has no node, so that the call waits for its deadline. */
function resolveUrl(
  ctx: AdmissionAttributes['ctx'],
  url: string,
): readonly BackendAddress[] | string {
  const { hostname, port } = splitUrl(url);
  const connection = ctx.environment.dial(ctx, hostname, Number(port || 443));
  if (isSilent(connection)) return [{ ip: connection.address, port: connection.port, node: '' }];
  if (connection.failure !== null) return formatDialError(hostname, connection);
  return 'Orrery: a webhook is simulated only behind a Service; use clientConfig.service';
}

/** A string result explains why there are no addresses (ResolveEndpoint). */
function resolveAddresses(
  ctx: AdmissionAttributes['ctx'],
  { clientConfig }: ConfiguredWebhook,
  backend: ReturnType<typeof resolveBackend> | undefined,
): readonly BackendAddress[] | string {
  if (backend === undefined) return resolveUrl(ctx, clientConfig.url ?? '');
  const { name, port } = clientConfig.service ?? {};
  const { service, portName, addresses } = backend;
  if (service === undefined) return `service "${name}" not found`;
  if (service.spec.type === 'ExternalName') return 'unsupported service type "ExternalName"';
  if (portName === undefined) return `no service port ${port} found for service "${name}"`;
  return addresses.length > 0 ? addresses : `no endpoints available for service "${name}"`;
}

/**
 * Returns the result of a finished call, except for its patch. `annotationKey` names the call in
 * the audit log.
 */
function toAdmissionDecision(
  { hook, scriptedBehavior }: PendingCall,
  error: string,
  annotationKey: string,
): AdmissionDecision<never> {
  const { name, clientConfig, timeoutSeconds } = hook;
  if (error === '') {
    const { deny, warn } = scriptedBehavior;
    const denialMessage = `admission webhook "${name}" denied the request: ${deny || 'Forbidden'}`;
    return {
      ...(warn && { warnings: [warn] }),
      ...(deny !== undefined && { refused: createFailureStatus(403, 'Forbidden', denialMessage) }),
    };
  }
  if (hook.failurePolicy === 'Ignore')
    return { annotations: { [`failed-open.${annotationKey}`]: name } };
  const { url = '', service } = clientConfig;
  const { host, path } = service
    ? { ...service, host: `${service.name}.${service.namespace}.svc:${service.port}` }
    : splitUrl(url);
  const failureKind =
    error === INVALID_CA_BUNDLE_ERROR
      ? 'could not get REST client'
      : `failed to call webhook: Post "https://${host}${path || '/'}?timeout=${timeoutSeconds}s"`;
  const message = `failed calling webhook "${name}": ${failureKind}: ${error}`;
  return {
    refused: createFailureStatus(500, 'InternalError', `Internal error occurred: ${message}`, {
      causes: [{ message }],
    }),
  };
}

interface MutatingProgress {
  /** The webhooks as they were when the request arrived. */
  readonly hooks: readonly ConfiguredWebhook[];
  readonly pendingWebhookCall?: PendingCall;
  /** The `IfNeeded` webhooks that have run. */
  readonly invokedWebhooks: readonly ConfiguredWebhook[];
  /** The `IfNeeded` webhooks after which the object changed. */
  readonly webhooksToReinvoke: readonly ConfiguredWebhook[];
  /** The object as the last webhook left it. */
  readonly object: KubeObject | null;
}

/** Calls the webhooks one at a time, each on the previous one's result. */
export const mutatingAdmissionWebhook: AdmissionPlugin<KubeObject | null, MutatingProgress> = {
  name: 'MutatingAdmissionWebhook',
  mutate(attributes) {
    const { memo, response, object, isReinvoked } = attributes;
    if (memo === undefined) {
      const hooks = listWebhooks(attributes, mutatingWebhookKind);
      return hooks.length === 0
        ? ALLOWED
        : callNext(attributes, { hooks, invokedWebhooks: [], webhooksToReinvoke: [], object }, 0);
    }
    // The second pass starts. Built-in plugins may have changed the object too.
    if (response === undefined || memo.pendingWebhookCall === undefined)
      return callNext(attributes, withCurrentObject(memo, object), 0);
    const { index, error } = response.body as CallEnded;
    const { hook, scriptedBehavior } = memo.pendingWebhookCall;
    const annotationKey = `mutation.webhook.admission.k8s.io/round_${Number(isReinvoked)}_index_${index}`;
    const outcome = toAdmissionDecision(memo.pendingWebhookCall, error, annotationKey);
    const patched =
      error === '' && !outcome.refused
        ? applyLabelPatch(attributes, scriptedBehavior.labels)
        : null;
    const progress = withCurrentObject(memo, patched ?? object);
    const ran =
      hook.reinvocationPolicy === 'IfNeeded'
        ? [...progress.invokedWebhooks, hook]
        : progress.invokedWebhooks;
    const auditRecord = {
      configuration: hook.configuration,
      webhook: hook.name,
      mutated: patched !== null,
    };
    return {
      ...outcome,
      annotations: { ...outcome.annotations, [annotationKey]: JSON.stringify(auditRecord) },
      ...(patched && { mutations: [{ by: hook.name, object: patched }], reinvokes: true }),
      ...(!outcome.refused &&
        callNext(attributes, { ...progress, invokedWebhooks: ran }, index + 1)),
    };
  },
};

function withCurrentObject(
  progress: MutatingProgress,
  object: KubeObject | null,
): MutatingProgress {
  return {
    ...progress,
    object,
    webhooksToReinvoke: isSameJson(progress.object, object)
      ? progress.webhooksToReinvoke
      : progress.invokedWebhooks,
  };
}

function callNext(
  attributes: AdmissionAttributes,
  progress: MutatingProgress,
  from: number,
): AdmissionDecision<MutatingProgress> {
  for (const [index, hook] of [...progress.hooks.entries()].slice(from)) {
    if (attributes.isReinvoked && !progress.webhooksToReinvoke.includes(hook)) continue;
    const decision = shouldCall(hook, { ...attributes, object: progress.object });
    if (decision === false) continue;
    if (decision !== true) return { refused: decision };
    return {
      memo: { ...progress, pendingWebhookCall: callWebhook(attributes, hook, index) },
      waits: { behind: getWaiterId(attributes) },
    };
  }
  return { memo: progress };
}

/** Returns null if nothing changes. */
function applyLabelPatch(
  { object, kind, subresource }: AdmissionAttributes,
  addedLabels: PendingCall['scriptedBehavior']['labels'],
) {
  if (
    object === null ||
    addedLabels.every(([key, value]) => object.metadata?.labels?.[key] === value)
  )
    return null;
  const labels = { ...object.metadata?.labels, ...Object.fromEntries(addedLabels) };
  const patched = { ...object, metadata: { ...object.metadata, labels } };
  return subresource === '' ? kind.applyDefaults(patched) : patched;
}

interface ValidatingProgress {
  readonly waiter: string;
  /** null = the call has ended. */
  readonly calls: readonly (PendingCall | null)[];
  readonly first?: Status | undefined;
}

/**
 * Calls all webhooks in parallel. The request waits for the last one, and then gets the rejection
 * that came first.
 */
export const validatingAdmissionWebhook: AdmissionPlugin<KubeObject | null, ValidatingProgress> = {
  name: 'ValidatingAdmissionWebhook',
  validate(attributes) {
    const { memo, response } = attributes;
    if (memo === undefined || response === undefined) return callAll(attributes);
    const { index, error } = response.body as CallEnded;
    const called = memo.calls[index];
    const annotationKey = `validating.webhook.admission.k8s.io/round_0_index_${index}`;
    const { refused, ...extras } = called
      ? toAdmissionDecision(called, error, annotationKey)
      : ALLOWED;
    const calls = memo.calls.with(index, null);
    const first = memo.first ?? refused;
    if (calls.every((pending) => pending === null))
      return { ...extras, ...(first && { refused: first }) };
    return { ...extras, memo: { ...memo, calls, first }, waits: { behind: memo.waiter } };
  },
};

function callAll(attributes: AdmissionAttributes): AdmissionDecision<ValidatingProgress> {
  const hooks: ConfiguredWebhook[] = [];
  for (const hook of listWebhooks(attributes, validatingWebhookKind)) {
    const decision = shouldCall(hook, attributes);
    if (typeof decision !== 'boolean') return { refused: decision };
    if (decision) hooks.push(hook);
  }
  if (hooks.length === 0) return ALLOWED;
  const waiter = getWaiterId(attributes);
  const calls = hooks.map((hook, index) => callWebhook(attributes, hook, index));
  return { memo: { waiter, calls }, waits: { behind: waiter } };
}
