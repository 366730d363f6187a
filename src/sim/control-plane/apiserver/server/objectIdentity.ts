/**
 * Gives new objects their names and UIDs. The real server draws them at random. Here they follow
 * from the seed and from how many objects of the same series came before, so that no other request
 * changes them.
 */

import type { Component, Effect, EntityId } from '../../../base/kernel/types';
import { generateName, generateUid, MAX_PREFIX_CHARS } from '../../../kube/api/generatedNames';
import { updateState } from '../../../kube/api/processLifecycle';
import type { ObjectMeta } from '../../../kube/api/types';
import { isEventKind } from '../kinds/eventKind';
import type { Kind } from '../kinds/kind';
import type { ApiServerState, InFlightRequest, ObjectIdentity, Reply } from '../types';
import type { ApiServerContext } from './etcdClient';

/** Returns the next identity that no other request holds. An empty `name` is generated. */
export function pickIdentity(
  { state, event }: ApiServerContext,
  kind: Kind,
  metadata: Pick<ObjectMeta, 'name' | 'namespace' | 'generateName'>,
  requestId = '',
): ObjectIdentity {
  const { name, generateName: prefix = '' } = metadata;
  const namespace = (kind.isNamespaced && metadata.namespace) || '';
  const series = `${kind.resource}/${namespace}/${name || `${prefix.slice(0, MAX_PREFIX_CHARS)}*`}`;
  // Each Event has a new name, so counting them would only fill the memory.
  if (name !== '' && isEventKind(kind))
    return { series: '', ordinal: 0, name, uid: generateUid(state.seed, series, event.id) };
  let ordinal = state.createCounts.get(series) ?? 0;
  for (const { newObject, request } of state.inFlight)
    if (newObject?.series === series && request.id !== requestId)
      ordinal = Math.max(ordinal, newObject.ordinal + 1);
  return {
    series,
    ordinal,
    name: name || (prefix && generateName(state.seed, kind.resource, namespace, prefix, ordinal)),
    uid: generateUid(state.seed, series, ordinal),
  };
}

/** Call when the object is sent to etcd, which may store it even if no response comes. */
export function spendIdentity(ctx: ApiServerContext, { series, ordinal }: ObjectIdentity): void {
  const { createCounts } = ctx.state;
  if (series !== '' && ordinal >= (createCounts.get(series) ?? 0))
    updateState(ctx, { createCounts: createCounts.with(series, ordinal + 1) });
}

/**
 * A refusal or a dry run leaves its identity to the next object. Its reply shows another one,
 * because a real server never repeats a generated name or a UID.
 */
export function withThrowawayIdentity(
  { state }: ApiServerContext,
  { newObject, sent, request }: InFlightRequest,
  reply: Reply,
): Reply {
  if (newObject === undefined) return reply;
  const { name, generateName: prefix } = sent?.metadata ?? {};
  let text = JSON.stringify(reply).replaceAll(
    newObject.uid,
    generateUid(state.seed, request.id, 0),
  );
  if (!name && prefix && /^[\w.:-]+$/.test(prefix))
    text = text.replaceAll(newObject.name, generateName(state.seed, request.id, '', prefix, 0));
  return JSON.parse(text);
}

interface CountsChanged extends Pick<ApiServerState, 'createCounts'> {
  readonly type: 'CREATE_COUNTS';
}

/** The counts stand in for chance, so all servers share them, even stopped or unreachable ones. */
export function withSharedCounts(
  server: Component<ApiServerState>,
  serverIds: readonly EntityId[],
): Component<ApiServerState> {
  if (serverIds.length === 1) return server;
  return {
    react(state, event, entities, network) {
      if (event.body.type === 'CREATE_COUNTS')
        return [{ ...state, createCounts: (event.body as CountsChanged).createCounts }, []];
      const result = server.react(state, event, entities, network);
      const [next, effects] = result;
      if (next.createCounts === state.createCounts) return result;
      const body: CountsChanged = { type: 'CREATE_COUNTS', createCounts: next.createCounts };
      const others = serverIds.filter((id) => id !== event.to);
      return [next, [...effects, ...others.map((to): Effect => ({ kind: 'call', to, body }))]];
    },
  };
}
