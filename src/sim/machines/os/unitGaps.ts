/**
 * Finds the settings of a systemd unit that the simulation ignores, so that the user can be warned.
 */

import type { Unit } from '../../nodes/host/machineTypes';
import { listSettings, parseTimeSpan } from './unitFiles';

const ANY = /^/;
const UNITS = /^(\S+\.(service|target)\s*)*$/;
/**
 * Matches a value whose only `%` specifiers are simulated ones: `%H`, `%l` (host name) and `%%`.
 */
const WITHOUT_SPECIFIERS = /^([^%]|%[Hl%])*$/;

/**
 * For each section and key, a test for the values that need no warning, because they are simulated
 * or match what the simulation always does.
 */
const SIMULATED: Readonly<Record<string, Pick<RegExp, 'test'>>> = {
  '[Unit]Description': ANY,
  '[Unit]Documentation': ANY,
  '[Unit]After': UNITS,
  '[Unit]Requires': UNITS,
  '[Unit]Wants': UNITS,
  '[Unit]StartLimitInterval': /^0$/,
  '[Unit]StartLimitIntervalSec': /^0$/,
  '[Service]StartLimitInterval': /^0$/,
  '[Service]Type': /^simple$/,
  '[Service]User': /^(root|0)$/,
  '[Service]Group': /^(root|0)$/,
  '[Service]KillMode': /^process$/,
  '[Service]ExecStart': WITHOUT_SPECIFIERS,
  '[Service]Environment': WITHOUT_SPECIFIERS,
  '[Service]EnvironmentFile': WITHOUT_SPECIFIERS,
  '[Service]WorkingDirectory': WITHOUT_SPECIFIERS,
  '[Service]Restart': ANY,
  '[Service]RestartSec': { test: (text) => parseTimeSpan(text) >= 0 },
  '[Install]WantedBy': /^(multi-user|default)\.target$/,
};

export function listIgnoredSettings(loaded: Unit['loaded']): string[] {
  const ignored = listSettings(loaded).flatMap(({ section, key, value }) => {
    if (key === 'ExecStart' && /^[-+!]/.test(value)) return `the ${value[0]} of ExecStart=`;
    const accepted = section === '' ? undefined : SIMULATED[section + key];
    if (accepted?.test(value)) return [];
    if (accepted === WITHOUT_SPECIFIERS) return `the % specifiers of ${key}=`;
    // If the key is valid only in another section, the warning also names the section it was found
    // in.
    const isMisplaced =
      !accepted && Object.keys(SIMULATED).some((name) => name.endsWith(`]${key}`));
    const place = section === '' ? ' before the first section' : ` under ${section}`;
    return `${key}${value && `=${value}`}${isMisplaced ? place : ''}`;
  });
  return [...new Set(ignored)];
}
