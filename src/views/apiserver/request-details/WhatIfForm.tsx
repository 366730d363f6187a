/** The form that sends a what-if request to the API server. */

import { useState } from 'react';
import type { Action } from '../../../actions/registry';
import { Select } from '../../../components/Select';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { ClientIdentity } from '../../../sim/clients/kubectl/types';
import type { RequestChoices } from '../../../sim/cluster/inspection/apiserver/gateView';
import type { RequestTrace } from '../../../sim/cluster/inspection/apiserver/traceBuilder';
import { buildApiPath } from '../../../sim/kube/api/api';
import { getActionObstacle } from '../../../store/actionSelectors';
import type { RequestDetailsTexts } from './requestDetailsTexts';

const VERB_METHODS = {
  create: 'POST',
  get: 'GET',
  list: 'GET',
  patch: 'PATCH',
  delete: 'DELETE',
} as const;

interface RequestFormValues {
  readonly verb: keyof typeof VERB_METHODS;
  readonly what: keyof RequestDetailsTexts['objectChoices'];
  readonly name: string;
  readonly namespace: string;
}

function buildManifest({ what, name }: RequestFormValues) {
  const buildPodSpec = (overrides: object) => ({
    containers: [{ name: 'app', image: 'nginx:1.27', ...overrides }],
  });
  const labels = { app: name };
  const kindFields = {
    pod: { kind: 'Pod', spec: buildPodSpec({}) },
    privileged: { kind: 'Pod', spec: buildPodSpec({ securityContext: { privileged: true } }) },
    invalid: { kind: 'Pod', spec: buildPodSpec({ ports: [{ containerPort: 80_000 }] }) },
    deployment: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: buildPodSpec({}) },
      },
    },
    configmap: { kind: 'ConfigMap', data: { color: 'blue' } },
    secret: { kind: 'Secret', stringData: { word: 'sesame' } },
  }[what];
  return { apiVersion: 'v1', metadata: { name }, ...kindFields };
}

/** Builds the `request` action for the form's values. A patch adds a label. */
export function buildRequestAction(values: RequestFormValues, by: ClientIdentity): Action {
  const { verb, name, namespace } = values;
  const manifest = buildManifest(values);
  const resource = { apiVersion: manifest.apiVersion, resource: `${manifest.kind.toLowerCase()}s` };
  const isNamed = verb !== 'create' && verb !== 'list';
  return {
    do: 'request',
    method: VERB_METHODS[verb],
    path: buildApiPath(resource, { namespace, ...(isNamed && { name: encodeURIComponent(name) }) }),
    headers: verb === 'patch' ? { 'content-type': 'application/merge-patch+json' } : {},
    ...(verb === 'create' && { body: manifest }),
    ...(verb === 'patch' && { body: { metadata: { labels: { tried: 'yes' } } } }),
    ...(by !== undefined && { by }),
  };
}

type RequestDraft = RequestFormValues & { readonly who: string };

/**
 * Prefills the form from the displayed request, if that was sent manually, as far as the fields can
 * express it.
 */
export function createRequestDraft(
  trace: RequestTrace | null,
  requestChoices: RequestChoices,
): RequestDraft {
  // A namespace that the scenario created is most likely the relevant one.
  const namespace =
    requestChoices.namespaces.findLast((name) => name !== 'default' && !name.startsWith('kube-')) ??
    'default';
  const blank = { who: 'admin', verb: 'create', what: 'pod', name: 'test', namespace } as const;
  if (!trace?.isManual) return blank;
  const who = getSenderKey(trace, requestChoices);
  const what = getObjectChoice(trace);
  if (what === undefined || !(trace.verb in VERB_METHODS)) return { ...blank, who };
  return {
    who,
    what,
    verb: trace.verb as RequestFormValues['verb'], // checked against VERB_METHODS above
    name: trace.name || blank.name,
    namespace: trace.namespace || namespace,
  };
}

function getSenderKey(
  { impersonatedUser, token, certificate, user }: RequestTrace,
  { tokens }: RequestChoices,
): string {
  if (impersonatedUser !== '') return `as ${impersonatedUser}`;
  if (tokens.some((credential) => credential.token === token)) return `token ${token}`;
  if (token !== '') return user === '' ? 'wrong' : `as ${user}`;
  if (certificate === '') return 'nobody';
  return certificate === 'kubernetes-admin' ? 'admin' : `as ${certificate}`;
}

function getObjectChoice({
  resource,
  detail,
}: RequestTrace): RequestFormValues['what'] | undefined {
  if (resource !== 'pods')
    return (['deployment', 'configmap', 'secret'] as const).find(
      (choice) => `${choice}s` === resource,
    );
  if (detail === 'privileged: true') return 'privileged';
  return Number(detail.replace('containerPort:', '')) > 65_535 ? 'invalid' : 'pod';
}

/** Enough time for a healthy server to respond. */
const RESPONSE_WAIT_MICROS = 200_000;

/** Sends a real request on a branch of the run. */
export function WhatIfForm({
  draft,
  requestChoices,
  texts,
  onSend,
}: {
  draft: RequestDraft;
  requestChoices: RequestChoices;
  texts: RequestDetailsTexts;
  onSend: () => void;
}) {
  const { store, session } = useOrrery();
  const canAct = useOrreryState(getActionObstacle) === 'none';
  // Edits are kept until another request is displayed.
  const basis = JSON.stringify(draft);
  const [edited, setEdited] = useState({ basis, values: draft });
  if (edited.basis !== basis) setEdited({ basis, values: draft });
  const { values } = edited;
  const setValues = (next: RequestDraft) => setEdited({ basis, values: next });
  const namespaces = [...new Set(['default', ...requestChoices.namespaces, draft.namespace])];
  const users = new Set(requestChoices.users);
  if (draft.who.startsWith('as ')) users.add(draft.who.slice('as '.length));
  const senders: readonly (readonly [string, string, ClientIdentity])[] = [
    ['admin', texts.senders.admin, undefined],
    ...requestChoices.tokens.map(({ token, user }) => [`token ${token}`, user, { token }] as const),
    ['nobody', texts.senders.nobody, { anonymous: true }],
    ['wrong', texts.senders.wrong, { token: 'guessed' }],
    ...[...users].map((as) => [`as ${as}`, `--as ${as}`, { as }] as const),
  ];
  function send(): void {
    onSend();
    void session.act([
      buildRequestAction(values, senders.find(([key]) => key === values.who)?.[2]),
    ]);
    void session.enqueue((turn) =>
      turn.pauseAndSeek({ at: store.getState().instant.at + RESPONSE_WAIT_MICROS }),
    );
  }
  const renderSelect = (
    field: keyof typeof values,
    choices: readonly (readonly [string, string?, ...unknown[]])[],
  ) => (
    <Select
      aria-label={texts[field]}
      title={texts[field]}
      value={values[field]}
      options={choices.map(([value, text = value]) => [value, text])}
      onChange={(value) => setValues({ ...values, [field]: value })}
    />
  );
  return (
    <form
      className="pipeline-row"
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      {renderSelect('who', senders)}
      {renderSelect(
        'verb',
        Object.keys(VERB_METHODS).map((choice) => [choice]),
      )}
      {renderSelect('what', Object.entries(texts.objectChoices))}
      <input
        aria-label={texts.name}
        title={texts.name}
        required
        maxLength={100}
        disabled={values.verb === 'list'}
        value={values.name}
        onChange={({ target }) => setValues({ ...values, name: target.value })}
      />
      {renderSelect(
        'namespace',
        namespaces.map((choice) => [choice, `-n ${choice}`]),
      )}
      <button type="submit" className="btn primary" disabled={!canAct}>
        {texts.send}
      </button>
    </form>
  );
}
