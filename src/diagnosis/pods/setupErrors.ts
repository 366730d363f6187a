/** Reads why the kubelet cannot mount a volume or create a container. */

import type { Pod } from '../../sim/kube/api/types';
import { type MissingObject, parseMissingObject } from '../errorMessages';

interface NamedObject {
  readonly objectKind: string;
  readonly name: string;
}

export interface MissingKey extends NamedObject {
  readonly kind: 'keyMissing';
  readonly key: string;
}

export type SetupError =
  | MissingObject
  | MissingKey
  /** The message names only a volume, which is made from this ConfigMap or Secret. */
  | (NamedObject & { readonly kind: 'sourceFails'; readonly key: string | undefined })
  | { readonly kind: 'runsAsRoot' | 'unknown' };

interface VolumeSource {
  readonly configMap?: { readonly name?: string };
  readonly secret?: { readonly name?: string; readonly secretName?: string };
  readonly projected?: { readonly sources?: readonly VolumeSource[] };
}

export function parseSetupError(pod: Pod, message: string): SetupError {
  const missing = parseMissingObject(message);
  if (missing) return missing;
  const [, key, objectKind = '', name = ''] =
    /couldn't find key (\S+) in (\w+) [^/]+\/(\S+)/.exec(message) ?? [];
  if (key) return { kind: 'keyMissing', objectKind, name, key };
  if (/runAsNonRoot and image will run as root|breaks non-root policy/.test(message))
    return { kind: 'runsAsRoot' };
  const [, volume, reason = ''] = /for volume "([^"]+)"(.*)/.exec(message) ?? [];
  const source = listSources(pod, volume).find((it) =>
    reason.includes(it.objectKind.toLowerCase()),
  );
  return source
    ? { kind: 'sourceFails', ...source, key: /key: ([\w.-]+)/.exec(reason)?.[1] }
    : { kind: 'unknown' };
}

function listSources({ spec }: Pod, volumeName: string | undefined): NamedObject[] {
  const volume = spec.volumes?.find(({ name }) => name === volumeName) as VolumeSource | undefined;
  const sources = volume?.projected?.sources ?? [volume ?? {}];
  return sources.flatMap(({ configMap, secret }) => {
    const name = configMap?.name ?? secret?.secretName ?? secret?.name;
    return name === undefined ? [] : { objectKind: configMap ? 'ConfigMap' : 'Secret', name };
  });
}
