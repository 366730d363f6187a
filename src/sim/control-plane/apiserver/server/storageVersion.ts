/** The API version in which the real server stores a kind, as discovery reports it. */

import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import type { Release } from '../../../kube/api/release';
import type { Kind } from '../kinds/kind';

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
function findBetaVersion({ apiVersion, kind }: Kind): string | undefined {
  if (apiVersion === 'resource.k8s.io/v1') return 'resource.k8s.io/v1beta2';
  return kind === 'VolumeAttributesClass' ? 'storage.k8s.io/v1beta1' : undefined;
}

/** Returns the first 8 bytes of a SHA-256 in base64 (endpoints/discovery/storageversionhash.go). */
export function getStorageVersionHash(kind: Kind, { minor }: Release): string {
  const beta = minor <= NEW_IN_MINOR ? findBetaVersion(kind) : undefined;
  const version =
    kind.custom?.storageVersion ?? beta ?? STORED_AS[kind.apiVersion] ?? kind.apiVersion;
  const name = `${version.includes('/') ? '' : '/'}${version}/${kind.kind}`;
  return btoa(String.fromCharCode(...sha256(utf8ToBytes(name)).subarray(0, 8)));
}
