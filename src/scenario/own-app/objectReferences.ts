/** Lists the Secrets, ConfigMaps and claims that an object cannot do without. */

import { asFields, type Fields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { findImageRecord } from '../../sim/nodes/host/images/catalog';
import { getField, getName, getPodSpecPath, listContainers, toList } from './workloads';

export type FieldPath = readonly (string | number)[];

export interface ObjectReference {
  readonly kind: 'Secret' | 'ConfigMap' | 'PersistentVolumeClaim';
  readonly name: string;
  /** Where the referring object names it. */
  readonly path: FieldPath;
  /** The kubelet starts no container without these. */
  readonly keys: readonly string[];
  /** The container expects these too, as variables or as files. */
  readonly expectedKeys: readonly string[];
  /** Texts with which the container would run, for those files that cannot be empty. */
  readonly texts?: ReadonlyMap<string, string>;
  /** Its keys become files. */
  readonly isMounted: boolean;
}

const ENV_SOURCES = [
  { kind: 'Secret', whole: 'secretRef', single: 'secretKeyRef' },
  { kind: 'ConfigMap', whole: 'configMapRef', single: 'configMapKeyRef' },
] as const;
/** Keeps a container running whose program is a script. */
const WAITING_SCRIPT = '#!/bin/sh\nwhile true; do sleep 3600; done\n';
const VALID_KEY = /^[\w.-]+$/;

export function listReferences(manifest: Manifest): ObjectReference[] {
  if (manifest.kind === 'Ingress') return listCertificates(manifest);
  const path = getPodSpecPath(manifest);
  if (path === null) return [];
  const pod = asFields(getField(manifest, ...path));
  // A StatefulSet's claim template replaces the volume of the same name.
  const replaced = toList(getField(manifest, 'spec', 'volumeClaimTemplates')).map(getName);
  return [
    ...['initContainers', 'containers'].flatMap((field) =>
      toList(pod[field]).flatMap((it, i) => listEnvReferences(asFields(it), [...path, field, i])),
    ),
    ...toList(pod.volumes)
      .map(asFields)
      .flatMap((volume, i) =>
        replaced.includes(String(volume.name))
          ? []
          : listVolumeReferences(volume, pod, [...path, 'volumes', i]),
      ),
  ];
}

/** Returns nothing for a source that is absent or optional. */
function refer(
  kind: ObjectReference['kind'],
  source: unknown,
  path: FieldPath,
  rest: Partial<ObjectReference> = {},
): ObjectReference[] {
  const { name, secretName, claimName, optional, key, items } = asFields(source);
  const target = name ?? secretName ?? claimName;
  if (typeof target !== 'string' || target === '' || optional === true) return [];
  const keys = [key, ...toList(items).map((item) => getField(item, 'key'))].filter(isValidKey);
  return [{ kind, name: target, path, keys, expectedKeys: [], isMounted: false, ...rest }];
}

function isValidKey(key: unknown): key is string {
  return typeof key === 'string' && VALID_KEY.test(key);
}

function listCertificates(ingress: Manifest): ObjectReference[] {
  return toList(getField(ingress, 'spec', 'tls')).flatMap((entry, i) =>
    refer('Secret', entry, ['spec', 'tls', i, 'secretName'], {
      expectedKeys: ['tls.crt', 'tls.key'],
    }),
  );
}

function listEnvReferences(container: Fields, path: FieldPath): ObjectReference[] {
  return ENV_SOURCES.flatMap(({ kind, whole, single }) => [
    ...toList(container.envFrom).flatMap((source, i) =>
      refer(kind, getField(source, whole), [...path, 'envFrom', i, whole], {
        expectedKeys: listRequiredVariables(container),
      }),
    ),
    ...toList(container.env).flatMap((entry, i) =>
      refer(kind, getField(entry, 'valueFrom', single), [...path, 'env', i, 'valueFrom', single]),
    ),
  ]);
}

/** A database's image exits without a password. */
function listRequiredVariables({ image }: Fields): string[] {
  const record = findImageRecord(String(image));
  return record?.programs?.[record.command[0] ?? '']?.requires?.anyOf.slice(0, 1) ?? [];
}

function listVolumeReferences(volume: Fields, pod: Fields, path: FieldPath): ObjectReference[] {
  const claims = refer('PersistentVolumeClaim', volume.persistentVolumeClaim, path);
  const mounts = listContainers(pod).flatMap((container) =>
    toList(container.volumeMounts)
      .map(asFields)
      .filter(({ name }) => name === volume.name)
      .map((mount) => ({ container, mount })),
  );
  // The kubelet skips a volume that no container mounts.
  if (mounts.length === 0) return claims;
  const texts = new Map(
    mounts.flatMap(({ container, mount }) => [
      ...listHiddenFiles(container, mount),
      ...(isLongRunning(container, pod) ? listMainScripts(container, mount) : []),
    ]),
  );
  const files = [
    ...mounts.flatMap(({ container, mount }) => listUsedFiles(container, mount)),
    ...texts.keys(),
  ];
  const sources = [volume, ...toList(getField(volume, 'projected', 'sources'))].map(asFields);
  const referToFiles = (kind: ObjectReference['kind'], source: unknown) =>
    refer(kind, source, path, {
      isMounted: true,
      texts,
      expectedKeys: getField(source, 'items') === undefined ? files : [],
    });
  return [
    ...claims,
    ...sources.flatMap(({ secret, configMap }) => [
      ...referToFiles('Secret', secret),
      ...referToFiles('ConfigMap', configMap),
    ]),
  ];
}

/** Returns the key that a mount shows at a path, or null if it shows none there. */
function findKey({ subPath, mountPath }: Fields, path: string): string | null {
  const folder = `${String(mountPath).replace(/\/$/, '')}/`;
  const key = subPath
    ? path === mountPath && subPath
    : path.startsWith(folder) && path.slice(folder.length);
  return isValidKey(key) ? key : null;
}

function listWords(...commands: readonly unknown[]): string[] {
  return commands.flatMap(toList).flatMap((text) => String(text).match(/[\w./-]+/g) ?? []);
}

/** Lists the file that a mount picks, or else those of its files that a command or a probe names. */
function listUsedFiles(container: Fields, mount: Fields): string[] {
  const probes = ['startupProbe', 'readinessProbe', 'livenessProbe'].map((probe) =>
    getField(container, probe, 'exec', 'command'),
  );
  const paths = [
    String(mount.mountPath),
    ...listWords(container.command, container.args, ...probes),
  ];
  return paths.flatMap((path) => findKey(mount, path) ?? []);
}

/** Lists the image's own files that a mount replaces, such as the configuration of nginx. */
function listHiddenFiles({ image }: Fields, mount: Fields): [key: string, text: string][] {
  return Object.entries(findImageRecord(String(image))?.files ?? {}).flatMap(([path, text]) => {
    const key = findKey(mount, path);
    return key === null ? [] : [[key, text]];
  });
}

function isLongRunning(container: Fields, pod: Fields): boolean {
  return (pod.restartPolicy ?? 'Always') === 'Always' && toList(pod.containers).includes(container);
}

/** Lists the script with which the container's command ends, if the mount has it. */
function listMainScripts({ command, args }: Fields, mount: Fields): [key: string, text: string][] {
  const key = findKey(mount, listWords(command, args).at(-1) ?? '');
  return key?.endsWith('.sh') ? [[key, WAITING_SCRIPT]] : [];
}
