/**
 * Resolves the dependencies between systemd services: which services start together, and in which
 * order (systemd.unit(5)).
 */

import type { Unit } from '../../nodes/host/machineTypes';
import { listSettings } from './unitFiles';

/** Returns a unit's files by path, or an empty object if the unit does not exist. */
type LoadUnit = (name: string) => Unit['loaded'];

/** The operating system's own services, which always run. */
export const SYSTEM_SERVICE = /^(sshd?|systemd-.*|cron|dbus)\.service$/;

/**
 * Returns the services that a unit lists under `kind`, without the suffix `.service`. System
 * services and targets such as network.target are left out, since they are assumed to be active.
 */
export function listDependencies(
  loaded: Unit['loaded'],
  kind: 'Requires' | 'Wants' | 'After',
): string[] {
  return listSettings(loaded)
    .flatMap(({ section, key, value }) =>
      section === '[Unit]' && key === kind ? value.split(/\s+/) : [],
    )
    .filter((name) => name.endsWith('.service') && !SYSTEM_SERVICE.test(name))
    .map((name) => name.slice(0, -'.service'.length));
}

/** Returns this service and those that it requires, directly or not. */
export function listRequiredUnits(name: string, load: LoadUnit): string[] {
  const required = new Set([name]);
  for (const unit of required)
    for (const other of listDependencies(load(unit), 'Requires')) required.add(other);
  return [...required];
}

/** Returns a service that this one requires, directly or not, and that does not exist. */
export function findMissingUnit(name: string, load: LoadUnit): string | undefined {
  const others = listRequiredUnits(name, load).slice(1);
  return others.find((unit) => Object.keys(load(unit)).length === 0);
}

/**
 * Returns the services to start, in order: `names`, plus those pulled in by `Requires=` and
 * `Wants=`. `After=` only affects the order. A service is left out if one that it requires is
 * missing.
 */
export function listStartOrder(names: readonly string[], load: LoadUnit): string[] {
  const canStart = (name: string) => findMissingUnit(name, load) === undefined;
  const waiting = new Set(names.filter(canStart));
  for (const name of waiting)
    for (const kind of ['Requires', 'Wants'] as const)
      for (const other of listDependencies(load(name), kind))
        if (Object.keys(load(other)).length > 0 && canStart(other)) waiting.add(other);
  // A unit leaves `waiting` when it is first visited, so a cycle of `After=` ends.
  const visit = (name: string): string[] =>
    waiting.delete(name) ? [...listDependencies(load(name), 'After').flatMap(visit), name] : [];
  return [...waiting].flatMap(visit);
}
