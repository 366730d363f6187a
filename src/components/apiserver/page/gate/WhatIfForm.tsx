import { useState } from 'react';
import { pathOf } from '../../../../kube/api';
import { obstacleToActing } from '../../../../store/acting';
import { useOrrery, useOrreryState } from '../../../../ui/orrery';
import type { Speaker } from '../../../kubectl/types';
import type { Action } from '../../../list';
import type { Cast } from '../../gateScenery';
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

/** Time for the answer of a healthy server, in microseconds. */
const ANSWERED = 200_000;

/** Sends a real request, on a branch of the run. */
export function WhatIfForm({
  cast,
  words,
  onSend,
}: {
  cast: Cast;
  words: GateTexts;
  onSend: () => void;
}) {
  const { store, session } = useOrrery();
  const canAct = useOrreryState(obstacleToActing) === 'none';
  const [wish, setWish] = useState({
    who: 'admin',
    verb: 'create' as Wish['verb'],
    what: 'pod' as Wish['what'],
    name: 'test',
    namespace: '',
  });
  const namespaces = [...new Set(['default', ...cast.namespaces])];
  // One that the document has made is what it is about.
  const namespace =
    wish.namespace || (namespaces.findLast((one) => !one.startsWith('kube-')) ?? '');
  const chosen = { ...wish, namespace };
  const speakers: readonly (readonly [string, string, Speaker])[] = [
    ['admin', words.speakers.admin, undefined],
    ...cast.tokens.map(({ token, user }) => [`token ${token}`, user, { token }] as const),
    ['nobody', words.speakers.nobody, { anonymous: true }],
    ['wrong', words.speakers.wrong, { token: 'guessed' }],
    ...cast.users.map((as) => [`as ${as}`, `--as ${as}`, { as }] as const),
  ];
  async function send(): Promise<void> {
    onSend();
    await session.act([requestOf(chosen, speakers.find(([key]) => key === wish.who)?.[2])]);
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
      value={chosen[field]}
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
