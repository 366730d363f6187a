import { isSameJson } from '../../../../kernel/json';
import type { KubeObject, Status } from '../../../../kube/types';
import type { Kind } from '../../kinds/kind';
import { urlParts, type Webhook, type WebhookConfiguration } from '../../kinds/matchRules';
import { mutatingWebhookKind, validatingWebhookKind } from '../../kinds/webhookKinds';
import {
  type Address,
  backendOf,
  type CallOver,
  callPods,
  conductOf,
  endCall,
  unknownHost,
} from '../backends';
import { objectsUnder } from '../cache';
import { drawBelow } from '../draws';
import { failure, forbidden } from '../status';
import { areMet, isRuled, isSelected } from './matching';
import { ALLOWED, type Attributes, type Decision, type Plugin } from './plugin';

/** The two plugins that call pods and do as they say (apiserver pkg/admission/plugin/webhook). */

interface Hook extends Webhook {
  readonly configuration: string;
}

/** By the names of their configurations. None is asked about a configuration, so a bad one can always be deleted. */
function hooksOf({ turn, kind }: Attributes, { prefix, apiVersion }: Kind): Hook[] {
  if (kind.apiVersion === apiVersion) return [];
  return objectsUnder(turn, prefix).flatMap(({ metadata, webhooks = [] }: WebhookConfiguration) =>
    webhooks.map((hook) => ({ ...hook, configuration: metadata.name })),
  );
}

/** A Status = a condition could not be evaluated, and that ends the request. */
function wants(hook: Hook, attributes: Attributes): boolean | Status {
  if (!isRuled(attributes, hook, hook.rules) || !isSelected(attributes, hook)) return false;
  const met = areMet(attributes, hook.matchConditions);
  if (typeof met === 'boolean') return met;
  return hook.failurePolicy === 'Fail' && forbidden(attributes.kind, attributes.name, met);
}

/** One that is on its way, with what its pods were said to answer when it left. */
interface Called {
  readonly hook: Hook;
  readonly conduct: ReturnType<typeof conductOf>;
}

/** Of its own for each try of a request: a late answer to an earlier one finds nobody. */
function waiterOf({ turn, flight }: Attributes): string {
  return `${flight.request.id}@${turn.event.id}`;
}

function call(attributes: Attributes, hook: Hook, index: number): Called {
  const { turn } = attributes;
  const backend = hook.clientConfig.service && backendOf(turn, hook.clientConfig.service);
  const conduct = conductOf(backend?.service);
  const over = { type: 'WEBHOOK_OVER', waiter: waiterOf(attributes), index } as const;
  const found = isReadable(hook.clientConfig.caBundle) ? addressesOf(hook, backend) : NO_PEM;
  if (typeof found === 'string') endCall(turn, 0, { ...over, error: found });
  else {
    const at = drawBelow(turn, found.length);
    const until = turn.now + hook.timeoutSeconds * 1_000_000;
    callPods(turn, found.slice(at, at + 1), {
      name: hook.name,
      over,
      until,
      delay: conduct.delay,
      distrust: conduct.distrust,
    });
  }
  return { hook, conduct };
}

const NO_PEM = 'unable to load root certificates: unable to parse bytes as PEM block';

/** Only the frame of PEM is looked at (client-go transport, rootCertPool). */
function isReadable(caBundle = ''): boolean {
  try {
    return caBundle === '' || /^-----BEGIN .*-----\s*\n[^-]*^-----END /m.test(atob(caBundle));
  } catch {
    return false;
  }
}

/** A text = why there are none (ResolveEndpoint). */
function addressesOf(
  { clientConfig }: Hook,
  backend: ReturnType<typeof backendOf> | undefined,
): readonly Address[] | string {
  if (backend === undefined) return unknownHost(urlParts(clientConfig.url ?? '').hostname);
  const { name, port } = clientConfig.service ?? {};
  const { service, portName, addresses } = backend;
  if (service === undefined) return `service "${name}" not found`;
  if (service.spec.type === 'ExternalName') return 'unsupported service type "ExternalName"';
  if (portName === undefined) return `no service port ${port} found for service "${name}"`;
  return addresses.length > 0 ? addresses : `no endpoints available for service "${name}"`;
}

/** What follows from the end of a call, but for a patch. `place` = how the audit log names the call. */
function outcomeOf({ hook, conduct }: Called, error: string, place: string): Decision<never> {
  const { name, clientConfig, timeoutSeconds } = hook;
  if (error === '') {
    const { deny, warn } = conduct;
    const denied = `admission webhook "${name}" denied the request: ${deny || 'Forbidden'}`;
    return {
      ...(warn && { warnings: [warn] }),
      ...(deny !== undefined && { refused: failure(403, 'Forbidden', denied) }),
    };
  }
  if (hook.failurePolicy === 'Ignore') return { annotations: { [`failed-open.${place}`]: name } };
  const { url = '', service } = clientConfig;
  const { host, path } = service
    ? { ...service, host: `${service.name}.${service.namespace}.svc:${service.port}` }
    : urlParts(url);
  const why =
    error === NO_PEM
      ? 'could not get REST client'
      : `failed to call webhook: Post "https://${host}${path || '/'}?timeout=${timeoutSeconds}s"`;
  const message = `failed calling webhook "${name}": ${why}: ${error}`;
  return {
    refused: failure(500, 'InternalError', `Internal error occurred: ${message}`, {
      causes: [{ message }],
    }),
  };
}

interface Round {
  /** As they were when the request came. */
  readonly hooks: readonly Hook[];
  readonly called?: Called;
  /** Those with `IfNeeded` that have run, and those of them after which the object has changed. */
  readonly ran: readonly Hook[];
  readonly outdated: readonly Hook[];
  /** As the last webhook has left it. */
  readonly object: KubeObject | null;
}

/** One after the other, each on what the one before has made. */
export const mutatingAdmissionWebhook: Plugin<KubeObject | null, Round> = {
  name: 'MutatingAdmissionWebhook',
  mutate(attributes) {
    const { memo, heard, object, isReinvoked } = attributes;
    if (memo === undefined) {
      const hooks = hooksOf(attributes, mutatingWebhookKind);
      return hooks.length === 0
        ? ALLOWED
        : callNext(attributes, { hooks, ran: [], outdated: [], object }, 0);
    }
    // The second round begins, in which built-in plugins may have changed it too.
    if (heard === undefined || memo.called === undefined)
      return callNext(attributes, changedTo(memo, object), 0);
    const { index, error } = heard.body as CallOver;
    const { hook, conduct } = memo.called;
    const place = `mutation.webhook.admission.k8s.io/round_${Number(isReinvoked)}_index_${index}`;
    const outcome = outcomeOf(memo.called, error, place);
    const patched = error === '' && !outcome.refused ? labelled(attributes, conduct.labels) : null;
    const round = changedTo(memo, patched ?? object);
    const ran = hook.reinvocationPolicy === 'IfNeeded' ? [...round.ran, hook] : round.ran;
    const audited = {
      configuration: hook.configuration,
      webhook: hook.name,
      mutated: patched !== null,
    };
    return {
      ...outcome,
      annotations: { ...outcome.annotations, [place]: JSON.stringify(audited) },
      ...(patched && { mutations: [{ by: hook.name, object: patched }], reinvokes: true }),
      ...(!outcome.refused && callNext(attributes, { ...round, ran }, index + 1)),
    };
  },
};

function changedTo(round: Round, object: KubeObject | null): Round {
  return {
    ...round,
    object,
    outdated: isSameJson(round.object, object) ? round.outdated : round.ran,
  };
}

function callNext(attributes: Attributes, round: Round, from: number): Decision<Round> {
  for (const [index, hook] of [...round.hooks.entries()].slice(from)) {
    if (attributes.isReinvoked && !round.outdated.includes(hook)) continue;
    const wanted = wants(hook, { ...attributes, object: round.object });
    if (wanted === false) continue;
    if (wanted !== true) return { refused: wanted };
    return {
      memo: { ...round, called: call(attributes, hook, index) },
      waits: { behind: waiterOf(attributes) },
    };
  }
  return { memo: round };
}

/** null = nothing changes. */
function labelled({ object, kind, subresource }: Attributes, added: Called['conduct']['labels']) {
  if (object === null || added.every(([key, value]) => object.metadata?.labels?.[key] === value))
    return null;
  const labels = { ...object.metadata?.labels, ...Object.fromEntries(added) };
  const patched = { ...object, metadata: { ...object.metadata, labels } };
  return subresource === '' ? kind.defaulted(patched) : patched;
}

interface Poll {
  readonly waiter: string;
  /** null = it has ended. */
  readonly calls: readonly (Called | null)[];
  readonly first?: Status | undefined;
}

/** All at once. The request waits for the last of them, and is then told the refusal that came first. */
export const validatingAdmissionWebhook: Plugin<KubeObject | null, Poll> = {
  name: 'ValidatingAdmissionWebhook',
  validate(attributes) {
    const { memo, heard } = attributes;
    if (memo === undefined || heard === undefined) return callAll(attributes);
    const { index, error } = heard.body as CallOver;
    const called = memo.calls[index];
    const place = `validating.webhook.admission.k8s.io/round_0_index_${index}`;
    const { refused, ...remarks } = called ? outcomeOf(called, error, place) : ALLOWED;
    const calls = memo.calls.with(index, null);
    const first = memo.first ?? refused;
    if (calls.every((one) => one === null)) return { ...remarks, ...(first && { refused: first }) };
    return { ...remarks, memo: { ...memo, calls, first }, waits: { behind: memo.waiter } };
  },
};

function callAll(attributes: Attributes): Decision<Poll> {
  const hooks: Hook[] = [];
  for (const hook of hooksOf(attributes, validatingWebhookKind)) {
    const wanted = wants(hook, attributes);
    if (typeof wanted !== 'boolean') return { refused: wanted };
    if (wanted) hooks.push(hook);
  }
  if (hooks.length === 0) return ALLOWED;
  const waiter = waiterOf(attributes);
  const calls = hooks.map((hook, index) => call(attributes, hook, index));
  return { memo: { waiter, calls }, waits: { behind: waiter } };
}
