import { useState } from 'react';
import type { Action } from '../../../../actions/registry';
import { pathOf } from '../../../../kube/api';
import { obstacleToActing } from '../../../../store/acting';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { Speaker } from '../../../kubectl/types';
import type { Cast } from '../../gateScenery';
import type { Passage } from '../../passages';
import type { GateTexts } from './gateTexts';

const METHODS = {
  create: 'POST',
  get: 'GET',
  list: 'GET',
  patch: 'PATCH',
  delete: 'DELETE',
} as const;

interface Wish {
  readonly verb: keyof typeof METHODS;
  readonly what: keyof GateTexts['things'];
  readonly name: string;
  readonly namespace: string;
}

function manifestOf({ what, name }: Wish) {
  const spec = (more: object) => ({ containers: [{ name: 'app', image: 'nginx:1.27', ...more }] });
  const labels = { app: name };
  const own = {
    pod: { kind: 'Pod', spec: spec({}) },
    privileged: { kind: 'Pod', spec: spec({ securityContext: { privileged: true } }) },
    invalid: { kind: 'Pod', spec: spec({ ports: [{ containerPort: 80_000 }] }) },
    deployment: {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: spec({}) },
      },
    },
    configmap: { kind: 'ConfigMap', data: { color: 'blue' } },
    secret: { kind: 'Secret', stringData: { word: 'sesame' } },
  }[what];
  return { apiVersion: 'v1', metadata: { name }, ...own };
}

/** A patch puts a label on. */
export function requestOf(wish: Wish, by: Speaker): Action {
  const { verb, name, namespace } = wish;
  const manifest = manifestOf(wish);
  const resource = { apiVersion: manifest.apiVersion, resource: `${manifest.kind.toLowerCase()}s` };
  const isNamed = verb !== 'create' && verb !== 'list';
  return {
    do: 'request',
    method: METHODS[verb],
    path: pathOf(resource, { namespace, ...(isNamed && { name: encodeURIComponent(name) }) }),
    headers: verb === 'patch' ? { 'content-type': 'application/merge-patch+json' } : {},
    ...(verb === 'create' && { body: manifest }),
    ...(verb === 'patch' && { body: { metadata: { labels: { tried: 'yes' } } } }),
    ...(by !== undefined && { by }),
  };
}

type Draft = Wish & { readonly who: string };

/** The form begins as the request that is shown, if that was sent by hand and as far as its fields can say it. */
export function draftOf(passage: Passage | null, cast: Cast): Draft {
  // One that the document has made is what it is about.
  const namespace =
    cast.namespaces.findLast((one) => one !== 'default' && !one.startsWith('kube-')) ?? 'default';
  const blank = { who: 'admin', verb: 'create', what: 'pod', name: 'test', namespace } as const;
  if (!passage?.isMine) return blank;
  const who = speakerOf(passage, cast);
  const what = thingOf(passage);
  if (what === undefined || !(passage.verb in METHODS)) return { ...blank, who };
  return {
    who,
    what,
    verb: passage.verb as Wish['verb'], // it has a method
    name: passage.name || blank.name,
    namespace: passage.namespace || namespace,
  };
}

function speakerOf({ as, token, certificate, user }: Passage, { tokens }: Cast): string {
  if (as !== '') return `as ${as}`;
  if (tokens.some((one) => one.token === token)) return `token ${token}`;
  if (token !== '') return user === '' ? 'wrong' : `as ${user}`;
  if (certificate === '') return 'nobody';
  return certificate === 'kubernetes-admin' ? 'admin' : `as ${certificate}`;
}

function thingOf({ resource, detail }: Passage): Wish['what'] | undefined {
  if (resource !== 'pods')
    return (['deployment', 'configmap', 'secret'] as const).find((one) => `${one}s` === resource);
  if (detail === 'privileged: true') return 'privileged';
  return Number(detail.replace('containerPort:', '')) > 65_535 ? 'invalid' : 'pod';
}

/** Time for the answer of a healthy server, in microseconds. */
const ANSWERED = 200_000;

/** Sends a real request, on a branch of the run. */
export function WhatIfForm({
  draft,
  cast,
  words,
  onSend,
}: {
  draft: Draft;
  cast: Cast;
  words: GateTexts;
  onSend: () => void;
}) {
  const { store, session } = useOrrery();
  const canAct = useOrreryState(obstacleToActing) === 'none';
  // What was typed holds until another request is shown.
  const basis = JSON.stringify(draft);
  const [edited, setEdited] = useState({ basis, wish: draft });
  if (edited.basis !== basis) setEdited({ basis, wish: draft });
  const { wish } = edited;
  const setWish = (next: Draft) => setEdited({ basis, wish: next });
  const namespaces = [...new Set(['default', ...cast.namespaces, draft.namespace])];
  const users = new Set(cast.users);
  if (draft.who.startsWith('as ')) users.add(draft.who.slice('as '.length));
  const speakers: readonly (readonly [string, string, Speaker])[] = [
    ['admin', words.speakers.admin, undefined],
    ...cast.tokens.map(({ token, user }) => [`token ${token}`, user, { token }] as const),
    ['nobody', words.speakers.nobody, { anonymous: true }],
    ['wrong', words.speakers.wrong, { token: 'guessed' }],
    ...[...users].map((as) => [`as ${as}`, `--as ${as}`, { as }] as const),
  ];
  async function send(): Promise<void> {
    onSend();
    await session.act([requestOf(wish, speakers.find(([key]) => key === wish.who)?.[2])]);
    await session.settled();
    session.step({ at: store.getState().instant.at + ANSWERED });
  }
  const menu = (
    field: keyof typeof wish,
    choices: readonly (readonly [string, string?, ...unknown[]])[],
  ) => (
    <select
      aria-label={words[field]}
      title={words[field]}
      value={wish[field]}
      onChange={({ target }) => setWish({ ...wish, [field]: target.value })}
    >
      {choices.map(([value, text = value]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
  return (
    <form
      className="pipeline-row"
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <span className="label">{words.whatIf}</span>
      {menu('who', speakers)}
      {menu(
        'verb',
        Object.keys(METHODS).map((one) => [one]),
      )}
      {menu('what', Object.entries(words.things))}
      <input
        aria-label={words.name}
        title={words.name}
        required
        maxLength={100}
        disabled={wish.verb === 'list'}
        value={wish.name}
        onChange={({ target }) => setWish({ ...wish, name: target.value })}
      />
      {menu(
        'namespace',
        namespaces.map((one) => [one, `-n ${one}`]),
      )}
      <button type="submit" className="btn primary" disabled={!canAct}>
        {words.send}
      </button>
    </form>
  );
}
