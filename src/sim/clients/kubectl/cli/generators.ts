/** Helpers for commands that build an object from their flags. */

import type { Fields } from '../../../base/kernel/json';
import { KIND_VERSIONS } from '../../../control-plane/apiserver/kinds';
import type { Kind } from '../../../control-plane/apiserver/kinds/kind';
import type { KubeObject } from '../../../kube/api/types';
import { createRequestError } from '../errors';
import { type FlagSpecs, fatal, type Program, type Shell } from './program';
import { WRITE_FLAGS } from './resources';
import { applyPatchLocally, createObject } from './writeHelpers';

export function getBuiltInKind(name: string, apiVersion?: string): Kind {
  const match = KIND_VERSIONS.find(
    (candidate) =>
      candidate.kind === name && candidate.apiVersion === (apiVersion ?? candidate.apiVersion),
  );
  return match ?? fatal(`the server doesn't have a resource type "${name}"`);
}

/**
 * Builds an object from `fields`. A namespaced object gets a namespace only if `--namespace` is
 * given or `fields.metadata` has one.
 */
export function buildObject(shell: Shell, kind: Kind, name: string, fields: Fields): KubeObject {
  const namespaceField = kind.isNamespaced &&
    shell.hasFlag('namespace') && { namespace: shell.namespace };
  const metadata = { name, ...namespaceField, ...(fields.metadata as Fields | undefined) };
  // The JSON round trip removes undefined fields.
  return JSON.parse(
    JSON.stringify({ apiVersion: kind.apiVersion, kind: kind.kind, ...fields, metadata }),
  );
}

/** Returns undefined for an empty list or map, like Go's `omitempty`. */
export function omitEmpty<T extends object>(value: T): T | undefined {
  return Object.keys(value).length > 0 ? value : undefined;
}

export const parseIntOrString = (text: string) => (/^[+-]?\d+$/.test(text) ? Number(text) : text);

export const toTextFlags = (names: string): FlagSpecs =>
  Object.fromEntries(names.split(' ').map((name) => [name, 'text']));

export const GENERATOR_FLAGS: FlagSpecs = { ...WRITE_FLAGS, 'save-config': 'switch' };
export const OVERRIDE_FLAGS: FlagSpecs = { overrides: 'text', 'override-type': 'text' };

export function applyOverrides(shell: Shell, kind: Kind, object: KubeObject): KubeObject {
  if (shell.getString('overrides') === '') return object;
  const type = shell.getString('override-type', 'merge');
  if (!['json', 'merge', 'strategic'].includes(type)) fatal(`invalid override type: ${type}`);
  let patch: unknown;
  try {
    patch = JSON.parse(shell.getString('overrides'));
  } catch {
    fatal('Invalid JSON Patch');
  }
  return applyPatchLocally(kind, object, type, patch);
}

export function* createOrFail(
  shell: Shell,
  kind: Kind,
  object: KubeObject,
  manager: string,
): Program<unknown> {
  const response = yield* createObject(shell, kind, object, manager);
  return response.error === '' ? response.body : fatal(createRequestError(response));
}
