/** Resolves kinds through the API server's discovery. */

import { isJsonObject } from '../../base/kernel/json';
import { KIND_VERSIONS } from '../../control-plane/apiserver/kinds';
import { defineKind, type Kind } from '../../control-plane/apiserver/kinds/kind';
import type { DiscoveryList } from '../../kube/api/api';
import { getApiGroup } from '../../kube/api/api';
import type { Manifest } from '../../kube/api/types';
import { createClientError } from './errors';
import { requestApi, type TaskEffect, type TaskTerminal } from './taskSteps';
import type { RequestResult } from './types';

/** Returns null after reporting that the manifest cannot be applied. */
export function* resolveManifestKind(
  terminal: TaskTerminal,
  manifest: Manifest,
  file: string,
): Generator<TaskEffect, Kind | null, RequestResult> {
  const { apiVersion, kind, metadata } = manifest;
  const unset = Object.entries({ apiVersion, kind }).flatMap(([field, value]) =>
    typeof value === 'string' && value !== '' ? [] : `${field} not set`,
  );
  if (unset.length > 0) {
    const details = unset.length === 1 ? unset[0] : `[${unset.join(', ')}]`;
    terminal.fail(
      createClientError(
        `error validating ${JSON.stringify(file)}: error validating data: ${details}; if you choose to ignore these errors, turn validation off with --validate=false`,
      ),
    );
    return null;
  }
  // `/v1` is version v1 of the core group (schema.ParseGroupVersion).
  const groupVersion = String(apiVersion).replace(/^\/(?=[^/]+$)/, '');
  const match = yield* discoverKind(
    terminal,
    // kubectl also maps a kind in lowercase, which the server then rejects (restmapper/discovery.go).
    (candidate) =>
      (candidate.kind === kind || candidate.kind.toLowerCase() === kind) &&
      candidate.apiVersion === groupVersion,
  );
  if (match !== undefined) return match;
  const { name = '', namespace = '' } = isJsonObject(metadata) ? metadata : {};
  terminal.fail(
    createClientError(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${file}": no matches for kind "${kind}" in version "${groupVersion}"\nensure CRDs are installed first`,
    ),
  );
  return null;
}

/**
 * Built-in kinds come from kubectl's cache, others from discovery. Discovered kinds have no Go type
 * with list merge keys.
 */
export function* discoverKind(
  { printed }: TaskTerminal,
  matches: (kind: Kind) => boolean,
): Generator<TaskEffect, Kind | undefined, RequestResult> {
  const builtIn = KIND_VERSIONS.find(matches);
  if (builtIn !== undefined) return builtIn;
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { body } = yield* requestApi({ method: 'GET', path: '/apis', headers: { accept } });
  return (
    (body as Partial<DiscoveryList> | null)?.items
      ?.flatMap(({ versions }) => versions.flatMap(({ resources }) => resources ?? []))
      // The real kubectl maps a whole file before applying any of it, so CRDs from the same file
      // are not known yet.
      .filter(
        ({ resource, responseKind }) =>
          !printed.some((line) =>
            line.includes(`apiextensions.k8s.io/${resource}.${responseKind.group} created`),
          ),
      )
      .map(
        ({
          resource,
          singularResource: singular,
          shortNames = [],
          scope,
          responseKind: { group, version, kind },
        }) =>
          defineKind({
            apiVersion: `${group}/${version}`,
            kind,
            type: '',
            resource,
            singular,
            shortNames,
            isNamespaced: scope === 'Namespaced',
          }),
      )
      .find(matches)
  );
}

/** Matches a kind by any of its names, optionally with the group: `deployments.apps`. */
export function matchKindName(typeArg: string): (kind: Kind) => boolean {
  const [type = '', ...group] = typeArg.split('.');
  return (kind) =>
    // Short names are expanded before the name is put in lowercase.
    ([kind.resource, kind.singular].includes(type.toLowerCase()) ||
      kind.shortNames.includes(type)) &&
    [getApiGroup(kind.apiVersion), ''].includes(group.join('.').toLowerCase());
}
