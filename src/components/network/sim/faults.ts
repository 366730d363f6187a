import type { Component, Effect, Note, Occurrence, Posting } from '../../../kernel/types';
import type { FlapperBody } from '../flapper';
import type { NetworkAction } from '../types';
import { redial, wake } from './connections';
import { linkKey, machineId } from './links';
import { isClean, isCutBetween, linkRule, type NetworkState } from './state';

/** Carries out everything that is done to the network, and what its connections have waited for. */
export function act(
  net: NetworkState,
  event: Occurrence,
): readonly [NetworkState, readonly Note[], readonly Posting[]] {
  // Its own timers are the connections'.
  if (event.kind === 'timer') return wake(net, event);
  // Only `cluster.ts` addresses the network otherwise, always with this body.
  const action = event.body as NetworkAction;
  const next = changed(net, action);
  const since = Object.keys(next.cuts).length === 0 ? null : (next.cutSince ?? event.at);
  const note: Note = {
    reason: action.do,
    about: 'network',
    data: { cuts: Object.keys(next.cuts).length },
  };
  const [after, postings] = redial({ ...next, cutSince: since, isClean: isClean(next) }, event);
  return [after, [note], postings];
}

function changed(net: NetworkState, action: NetworkAction): NetworkState {
  switch (action.do) {
    case 'partition':
      return { ...net, cuts: between(action.groups, action.members), groups: action.groups };
    case 'heal':
      return { ...net, cuts: {}, groups: [], cutSince: null };
    case 'cut':
      return { ...net, cuts: { ...net.cuts, ...pair(action.from, action.to, action.oneWay) } };
    case 'isolate': {
      const others = action.members.filter((name) => name !== action.target);
      const lone = others.map((other) => pair(action.target, other, false));
      return { ...net, cuts: Object.assign({ ...net.cuts }, ...lone) };
    }
    case 'mend': {
      const others = action.to === null ? action.members : [action.to];
      const mended = Object.assign(
        {},
        ...others.map((other) => pair(action.from, other, action.oneWay)),
      );
      const kept = Object.entries(net.cuts).filter(([key]) => !Object.hasOwn(mended, key));
      const cuts = Object.fromEntries(kept);
      return kept.length === 0 ? { ...net, cuts, groups: [], cutSince: null } : { ...net, cuts };
    }
    case 'network':
      return { ...net, spec: { ...net.spec, ...linkRule(net.spec, action) }, rules: {} };
    case 'link': {
      const rules = { ...net.rules };
      const rule = linkRule(net.spec, action);
      for (const key of Object.keys(pair(action.from, action.to, action.oneWay))) rules[key] = rule;
      return { ...net, rules };
    }
  }
}

/** Cuts every pair of machines that share no group; one in two groups is a bridge between them. */
function between(
  groups: readonly (readonly string[])[],
  members: readonly string[],
): Record<string, true> {
  const cuts: Record<string, true> = {};
  for (const from of members) {
    for (const to of members) {
      if (from === to || groups.some((group) => group.includes(from) && group.includes(to)))
        continue;
      cuts[linkKey(machineId(from), machineId(to))] = true;
    }
  }
  return cuts;
}

function pair(from: string, to: string, oneWay: boolean): Record<string, true> {
  const there = linkKey(machineId(from), machineId(to));
  const back = linkKey(machineId(to), machineId(from));
  return oneWay ? { [there]: true } : { [there]: true, [back]: true };
}

/** The sides of the cut: groups of machines that still reach each other, in the order of `members`. */
export function sidesOf(net: NetworkState, members: readonly string[]): string[][] {
  const sides: string[][] = [];
  for (const name of members) {
    const touching = sides.filter((side) => side.some((other) => reach(net, name, other)));
    const merged = [...touching.flat(), name];
    for (const side of touching) sides.splice(sides.indexOf(side), 1);
    sides.push(merged);
  }
  return sides
    .map((side) => members.filter((name) => side.includes(name)))
    .sort((a, b) => members.indexOf(a[0] ?? '') - members.indexOf(b[0] ?? ''));
}

function reach(net: NetworkState, a: string, b: string): boolean {
  return !isCutBetween(net, a, b) || !isCutBetween(net, b, a);
}

export interface FlapperState {
  /** Members that flap, with the length of a round in microseconds. */
  readonly flaps: Readonly<Record<string, Flap>>;
}
interface Flap {
  readonly every: number;
  readonly isOut: boolean;
  readonly members: readonly string[];
}

export const restingFlapper: FlapperState = { flaps: {} };

export const flapper: Component<FlapperState> = {
  react(state, event: Occurrence) {
    // Only `cluster.ts` and the flapper's own timers address it.
    const body = event.body as FlapperBody;
    switch (body.type) {
      case 'FLAP': {
        const { target, every, members } = body;
        return turn(state, target, { every, isOut: true, members });
      }
      case 'TURN': {
        const flap = state.flaps[body.target];
        return flap === undefined
          ? [state, []]
          : turn(state, body.target, { ...flap, isOut: !flap.isOut });
      }
      case 'REST': {
        const targets = Object.keys(state.flaps);
        return [restingFlapper, targets.map((target) => ({ kind: 'cancel', key: target }))];
      }
    }
  },
};

function turn(
  state: FlapperState,
  target: string,
  flap: Flap,
): readonly [FlapperState, readonly Effect[]] {
  const { every, isOut, members } = flap;
  const action: NetworkAction = isOut
    ? { type: 'network', do: 'isolate', target, members }
    : { type: 'network', do: 'mend', from: target, to: null, oneWay: false, members };
  const next: FlapperBody = { type: 'TURN', target };
  return [
    { flaps: { ...state.flaps, [target]: flap } },
    [
      { kind: 'send', to: 'network', body: action },
      { kind: 'timer', key: target, after: Math.max(1, Math.round(every / 2)), body: next },
    ],
  ];
}
