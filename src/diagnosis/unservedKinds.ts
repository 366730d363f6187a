/** Decides why the cluster does not serve a manifest's kind. */

import { findRemovedApi } from '../sim/clients/kubectl/cli/removedApis';
import type { ObjectIndex } from '../sim/cluster/inspection/controller-manager/ownerChain';
import { KINDS } from '../sim/control-plane/apiserver/kinds';

export type UnservedKind = {
  readonly kind: string;
  readonly apiVersion: string;
  /** kubectl's latest warning about the kind. */
  readonly warning: string | undefined;
} & (
  | { readonly cause: 'otherVersion'; readonly served: string }
  | { readonly cause: 'noVersion' | 'noDefinition' }
);

const NO_MATCH = /no matches for kind "(\w+)" in version "([^"]+)"/;

/** Returns null if kubectl's `error` is about something else. */
export function diagnoseUnservedKind(
  index: ObjectIndex,
  error: string,
  warnings: readonly string[],
): UnservedKind | null {
  const [, kind, apiVersion = ''] = NO_MATCH.exec(error) ?? [];
  if (kind === undefined) return null;
  const warning = warnings.findLast((line) => line.includes(kind));
  const base = { kind, apiVersion, warning };
  const served = findRemovedApi(apiVersion, kind)?.replacement ?? findServedVersion(index, kind);
  if (served && served !== apiVersion) return { ...base, cause: 'otherVersion', served };
  return { ...base, cause: warning !== undefined || served ? 'noVersion' : 'noDefinition' };
}

function findServedVersion(index: ObjectIndex, kind: string): string | undefined {
  const definition = index.objects
    .filter((object) => object.kind === 'CustomResourceDefinition')
    .map((object) => Object(object).spec)
    .find(({ names }) => names.kind === kind);
  const version = definition?.versions.find(({ served }: { served: boolean }) => served);
  return version
    ? `${definition.group}/${version.name}`
    : KINDS.find((other) => other.kind === kind)?.apiVersion;
}
