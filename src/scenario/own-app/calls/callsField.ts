/** Writes an app's calls as a scenario's `cluster.calls`, and reads them back. */

import { asFields } from '../../../sim/base/kernel/json';
import { groupByKey } from '../../../sim/base/kernel/lists';
import { getCalledService } from '../../../sim/kube/config/workloadCalls';
import { toList } from '../workloads';
import type { AppCall } from './findCalls';

export function writeCallsField(calls: readonly AppCall[]): object {
  const groups = [...groupByKey(calls, ({ from }) => from)];
  return Object.fromEntries(groups.map(([from, list]) => [from, list.map(writeCall)]));
}

function writeCall({ from, to, port, isOptional, variable }: AppCall): object {
  const [namespace, name] = to.split('/');
  const host = from.startsWith(`${namespace}/`) ? name : `${name}.${namespace}.svc`;
  return { host, port, ...(isOptional && { optional: true }), ...(variable && { variable }) };
}

/** `field` is valid, but may have been written by hand. Calls that leave the cluster are skipped. */
export function readCallsField(field: unknown): AppCall[] {
  return Object.entries(asFields(field)).flatMap(([key, list]) =>
    toList(list).flatMap((call): AppCall | [] => {
      const from = key.includes('/') ? key : `default/${key}`;
      const { host = call, port = 80, optional, variable } = asFields(call);
      const to = getCalledService(String(host), from);
      const read = { from, to, port: Number(port), isOptional: optional === true };
      return to === '' ? [] : { ...read, ...(typeof variable === 'string' && { variable }) };
    }),
  );
}
