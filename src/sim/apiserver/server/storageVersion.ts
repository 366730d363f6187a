/** The API version in which the real server stores a kind, as discovery reports it. */

import { sha256Hex } from '../../kernel/sha256';
import { type CustomResourceDefinition, crdKind } from '../kinds/crdKind';
import type { Kind } from '../kinds/kind';
import type { ApiServerContext } from './etcdClient';
import { formatGroupResource, getApiGroup } from './status';

/** The served versions that are stored as another one. */
const STORED_AS: Readonly<Record<string, string>> = {
  'apiextensions.k8s.io/v1': 'apiextensions.k8s.io/v1beta1',
  'autoscaling/v1': 'autoscaling/v2',
  'events.k8s.io/v1': 'v1',
};

/**
 * Storage must be readable by the previous release, so these kinds stay in a beta version in the
 * release that added `v1`.
 */
const NEW_IN_MINOR = 34;
function findBetaVersion({ apiVersion, type }: Kind): string | undefined {
  if (apiVersion === 'resource.k8s.io/v1') return 'resource.k8s.io/v1beta2';
  return type === 'VolumeAttributesClass' ? 'storage.k8s.io/v1beta1' : undefined;
}

function getStorageVersion({ state }: ApiServerContext, kind: Kind): string {
  const { apiVersion } = kind;
  if (kind.custom === null) {
    const beta = state.release.minor <= NEW_IN_MINOR ? findBetaVersion(kind) : undefined;
    return beta ?? STORED_AS[apiVersion] ?? apiVersion;
  }
  const key = `${crdKind.prefix}${formatGroupResource(kind)}`;
  const { spec } = state.cache.objects.get(key) as CustomResourceDefinition; // the kind comes from it
  return `${getApiGroup(apiVersion)}/${spec.versions.find(({ storage }) => storage)?.name}`;
}

/** Returns the first 8 bytes of a SHA-256 in base64 (endpoints/discovery/storageversionhash.go). */
export function getStorageVersionHash(ctx: ApiServerContext, kind: Kind): string {
  const version = getStorageVersion(ctx, kind);
  const hex = sha256Hex(`${version.includes('/') ? '' : '/'}${version}/${kind.kind}`).slice(0, 16);
  return btoa(hex.replace(/../g, (byte) => String.fromCharCode(Number.parseInt(byte, 16))));
}
