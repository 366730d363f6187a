/** What the user has chosen about an app's calls. The choices outlast edits of the manifests. */

import type { Manifest } from '../../../sim/kube/api/types';
import { getAppGraph } from './appGraph';
import { type AppCall, canCall, getCallKey } from './findCalls';

export const CALL_MODES = ['required', 'optional', 'none'] as const;
export type CallMode = (typeof CALL_MODES)[number];

export interface CallChoice extends Pick<AppCall, 'from' | 'to'> {
  readonly mode: CallMode;
}

export function getCallMode(call: AppCall | undefined): CallMode {
  if (call === undefined) return 'none';
  return call.isOptional ? 'optional' : 'required';
}

/** A later choice wins. One whose workload or Service is gone has no effect. */
export function applyCallChoices(
  manifests: readonly Manifest[],
  found: readonly AppCall[],
  choices: readonly CallChoice[],
): AppCall[] {
  const { workloads, services } = getAppGraph(manifests);
  const known = new Map(found.map((call) => [getCallKey(call), call]));
  const calls = new Map(known);
  for (const { from, to, mode } of choices) {
    const key = getCallKey({ from, to });
    const port = known.get(key)?.port ?? services.get(to)?.ports[0];
    if (mode === 'none' || port === undefined || !workloads.has(from)) calls.delete(key);
    else calls.set(key, { ...known.get(key), from, to, port, isOptional: mode === 'optional' });
  }
  return [...calls.values()];
}

/** Returns the choices that turn the `found` calls into `calls`. */
export function listCallChoices(
  found: readonly AppCall[],
  calls: readonly AppCall[],
): CallChoice[] {
  const index = (list: readonly AppCall[]) => new Map(list.map((it) => [getCallKey(it), it]));
  const [known, chosen] = [index(found), index(calls)];
  return [...new Map([...known, ...chosen])].flatMap(([key, { from, to }]) => {
    const mode = getCallMode(chosen.get(key));
    return mode === getCallMode(known.get(key)) ? [] : { from, to, mode };
  });
}

/** Lists the Services to which a call from a workload can be added. */
export function listCallableServices(manifests: readonly Manifest[], from: string): string[] {
  const { workloads, services } = getAppGraph(manifests);
  const workload = workloads.get(from);
  return [...services.values()]
    .filter((service) => workload !== undefined && canCall(workload, service))
    .map(({ key }) => key);
}
