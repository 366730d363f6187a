/** Recognizes a host name that was meant for one of the app's Services, and does not lead there. */

import { findClosestMatch } from '../../../sim/base/text/suggest';
import { getCalledService } from '../../../sim/kube/config/workloadCalls';
import type { AppGraph, AppWorkload } from './appGraph';
import type { HostMention } from './hostMentions';

/** `made-up` is what a Secret's values become. */
const NO_SERVICE_NAME = /^(?:localhost|kubernetes|made-up|\d.*)$/;

/** Any other suffix names another program, as in `redis-exporter`. */
const USUAL_SUFFIX = /-(?:service|svc|headless|dev|test|staging|prod|v\d+)$/;

/** Returns the `namespace/name` that only a Service could answer to, or ''. */
export function getNamedService({ host, isSurelyHost }: HostMention, { key }: AppWorkload): string {
  const service = isSurelyHost ? getCalledService(host, key) : '';
  return /^[a-z0-9-]+\/[a-z][a-z0-9-]*$/.test(service) && !NO_SERVICE_NAME.test(getName(service))
    ? service
    : '';
}

const getName = (key: string): string => key.slice(key.indexOf('/') + 1);

/**
 * Returns the Service that `missing` was probably meant to be: one in another namespace, one to which
 * a tool has added a prefix or suffix, or one that is spelled almost so.
 */
export function findMeantService(
  { services }: AppGraph,
  missing: string,
  caller: string,
): string | undefined {
  const name = getName(missing);
  // A namespace of which the files have nothing belongs to another app.
  const prefix = missing.slice(0, -name.length);
  if (![caller, ...services.keys()].some((key) => key.startsWith(prefix))) return undefined;
  const keys = [...services.values()]
    .filter(({ backends }) => backends.every(({ key }) => key !== caller))
    .map(({ key }) => key);
  const closest = findClosestMatch(name, keys.map(getName));
  return (
    keys.find((key) => getName(key) === name) ??
    keys.find((key) => `-${getName(key).replace(USUAL_SUFFIX, '')}`.endsWith(`-${name}`)) ??
    keys.find((key) => getName(key) === closest)
  );
}
