/** Applies network actions (partitions, link changes, healing) and implements the flapper. */

import type { Component, CurrentEvent, Effect, NetworkDelivery, Note } from '../kernel/types';
import type { FlapperBody } from './flapper';
import { getLinkKey, toHostId } from './links';
import { isClean, isCutBetween, type NetworkState, resolveLinkRule } from './state';
import { onConnectionTimer, scheduleRedials } from './transport';
import type { NetworkAction } from './types';

/** Handles network actions and connection timers. */
export function handleNetworkEvent(
  net: NetworkState,
  event: CurrentEvent,
): readonly [NetworkState, readonly Note[], readonly NetworkDelivery[]] {
  // The network's only timers belong to connections.
  if (event.kind === 'timer') return onConnectionTimer(net, event);
  // The cast is safe: every other event at the network has this body.
  const action = event.body as NetworkAction;
  const next = applyNetworkAction(net, action);
  const since = Object.keys(next.cuts).length === 0 ? null : (next.cutSince ?? event.at);
  const note: Note = {
    reason: action.do,
    about: 'network',
    data: { cuts: Object.keys(next.cuts).length },
  };
  const [after, deliveries] = scheduleRedials(
    { ...next, cutSince: since, isClean: isClean(next) },
    event,
  );
  return [after, [note], deliveries];
}

function applyNetworkAction(net: NetworkState, action: NetworkAction): NetworkState {
  switch (action.do) {
    case 'partition':
      return {
        ...net,
        cuts: getPartitionCuts(action.groups, action.members),
        groups: action.groups,
      };
    case 'heal':
      return { ...net, cuts: {}, groups: [], cutSince: null };
    case 'cut':
      return {
        ...net,
        cuts: { ...net.cuts, ...getLinkCuts(action.from, action.to, action.oneWay) },
      };
    case 'isolate': {
      const others = action.members.filter((name) => name !== action.target);
      const isolatingCuts = others.map((other) => getLinkCuts(action.target, other, false));
      return { ...net, cuts: Object.assign({ ...net.cuts }, ...isolatingCuts) };
    }
    case 'reconnect': {
      const others = action.to === null ? action.members : [action.to];
      const restored = Object.assign(
        {},
        ...others.map((other) => getLinkCuts(action.from, other, action.oneWay)),
      );
      const remaining = Object.entries(net.cuts).filter(([key]) => !Object.hasOwn(restored, key));
      const cuts = Object.fromEntries(remaining);
      return remaining.length === 0
        ? { ...net, cuts, groups: [], cutSince: null }
        : { ...net, cuts };
    }
    case 'network':
      return { ...net, spec: { ...net.spec, ...resolveLinkRule(net.spec, action) }, rules: {} };
    case 'relocate': {
      // The host gets the links of its new neighbor, and the default link to that neighbor.
      const rules = { ...net.rules };
      for (const other of action.members.filter((name) => name !== action.target)) {
        const rule = net.rules[getLinkKey(toHostId(action.beside), toHostId(other))];
        for (const key of Object.keys(getLinkCuts(action.target, other, false)))
          if (rule === undefined) delete rules[key];
          else rules[key] = rule;
      }
      return { ...net, rules };
    }
    case 'link': {
      const rules = { ...net.rules };
      const rule = resolveLinkRule(net.spec, action);
      for (const key of Object.keys(getLinkCuts(action.from, action.to, action.oneWay)))
        rules[key] = rule;
      return { ...net, rules };
    }
  }
}

/** Cuts every pair of hosts that share no group. A host in two groups bridges them. */
function getPartitionCuts(
  groups: readonly (readonly string[])[],
  members: readonly string[],
): Record<string, true> {
  const cuts: Record<string, true> = {};
  for (const from of members) {
    for (const to of members) {
      if (from === to || groups.some((group) => group.includes(from) && group.includes(to)))
        continue;
      cuts[getLinkKey(toHostId(from), toHostId(to))] = true;
    }
  }
  return cuts;
}

function getLinkCuts(from: string, to: string, oneWay: boolean): Record<string, true> {
  const forward = getLinkKey(toHostId(from), toHostId(to));
  const backward = getLinkKey(toHostId(to), toHostId(from));
  return oneWay ? { [forward]: true } : { [forward]: true, [backward]: true };
}

/** Returns the groups of hosts that can still reach each other, in the order of `members`. */
export function getPartitionSides(net: NetworkState, members: readonly string[]): string[][] {
  if (net.isClean && members.length > 0) return [[...members]];
  const sides: string[][] = [];
  for (const name of members) {
    const touching = sides.filter((side) => side.some((other) => areConnected(net, name, other)));
    const merged = [...touching.flat(), name];
    for (const side of touching) sides.splice(sides.indexOf(side), 1);
    sides.push(merged);
  }
  return sides
    .map((side) => members.filter((name) => side.includes(name)))
    .sort((a, b) => members.indexOf(a[0] ?? '') - members.indexOf(b[0] ?? ''));
}

function areConnected(net: NetworkState, a: string, b: string): boolean {
  return !isCutBetween(net, a, b) || !isCutBetween(net, b, a);
}

export interface FlapperState {
  /** The flapping members; `every` is the period in microseconds. */
  readonly flaps: Readonly<Record<string, Flap>>;
}
interface Flap {
  readonly every: number;
  readonly isOut: boolean;
  readonly members: readonly string[];
}

export const IDLE_FLAPPER_STATE: FlapperState = { flaps: {} };

export const flapper: Component<FlapperState> = {
  react(state, event: CurrentEvent) {
    // The cast is safe: only actions and the flapper's own timers address it.
    const body = event.body as FlapperBody;
    switch (body.type) {
      case 'FLAP': {
        const { target, every, members } = body;
        return applyFlapPhase(state, target, { every, isOut: true, members });
      }
      case 'TURN': {
        const flap = state.flaps[body.target];
        return flap === undefined
          ? [state, []]
          : applyFlapPhase(state, body.target, { ...flap, isOut: !flap.isOut });
      }
      case 'REST': {
        const targets = Object.keys(state.flaps);
        return [IDLE_FLAPPER_STATE, targets.map((target) => ({ kind: 'cancel', key: target }))];
      }
    }
  },
};

function applyFlapPhase(
  state: FlapperState,
  target: string,
  flap: Flap,
): readonly [FlapperState, readonly Effect[]] {
  const { every, isOut, members } = flap;
  const action: NetworkAction = isOut
    ? { type: 'network', do: 'isolate', target, members }
    : { type: 'network', do: 'reconnect', from: target, to: null, oneWay: false, members };
  const next: FlapperBody = { type: 'TURN', target };
  return [
    { flaps: { ...state.flaps, [target]: flap } },
    [
      { kind: 'send', to: 'network', body: action },
      { kind: 'timer', key: target, after: Math.max(1, Math.round(every / 2)), body: next },
    ],
  ];
}
