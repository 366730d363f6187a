/** Finds the Secrets, ConfigMaps, keys and claims that an app lacks, and makes up stand-ins. */

import { asFields } from '../../sim/base/kernel/json';
import { groupByKey } from '../../sim/base/kernel/lists';
import { formatYaml } from '../../sim/base/text/yamlWriter';
import type { Manifest } from '../../sim/kube/api/types';
import type { ManifestFile } from '../read/manifestDocuments';
import { ASSUMED_CLAIM_SPEC } from './absentOwners';
import { listClaimPrefixes } from './clusterObjects';
import { type FieldPath, listReferences, type ObjectReference } from './objectReferences';
import { MADE_UP_VALUE } from './removeSecrets';
import { getNamespace, getObjectId } from './workloads';

export interface MissingObject {
  readonly kind: ObjectReference['kind'];
  readonly name: string;
  /** The keys that an existing object lacks. Empty if the whole object is missing. */
  readonly keys: readonly string[];
  /** The first object that needs it, by its index, and the field that says so. */
  readonly user: { readonly index: number; readonly path: FieldPath };
  /** Has what is missing, with made-up values. */
  readonly standIn: Manifest;
}

const DATA_FIELDS = ['data', 'stringData', 'binaryData'];
const STAND_IN_FILE = /^made-up(?:-\d+)?\.yaml$/;
const STAND_IN_COMMENT = `# What the other files name but do not have, with made-up values.
# If another file gets one of these objects or keys, that one is used.
`;

export function listMissingObjects(manifests: readonly Manifest[]): MissingObject[] {
  const byId = new Map(manifests.map((manifest) => [getObjectId(manifest), manifest]));
  const setClaims = new Set(manifests.flatMap(listClaimPrefixes));
  const uses = manifests.flatMap((manifest, index) =>
    listReferences(manifest).map((it) => ({ ...it, index, namespace: getNamespace(manifest) })),
  );
  const groups = groupByKey(uses, ({ kind, namespace, name }) => `${kind}/${namespace}/${name}`);
  return [...groups].flatMap(([id, group]): MissingObject[] => {
    if (id.endsWith('/kube-root-ca.crt') || setClaims.has(id.replace(/\d+$/, ''))) return [];
    const existing = byId.get(id);
    const lacks = (key: string) => existing === undefined || !hasKey(existing, key);
    const first = group.find(({ keys }) => existing === undefined || keys.some(lacks));
    if (first === undefined) return [];
    const entries = group.flatMap((use) =>
      [...use.keys.filter(lacks), ...(existing ? [] : use.expectedKeys)].map(
        (key) => [key, makeUpValue(use, key)] as const,
      ),
    );
    const data = Object.fromEntries(entries);
    const { kind, name, namespace, index, path } = first;
    const content = {
      Secret: { stringData: data },
      ConfigMap: { data },
      PersistentVolumeClaim: { spec: ASSUMED_CLAIM_SPEC },
    }[kind];
    const standIn = { apiVersion: 'v1', kind, metadata: { name, namespace }, ...content };
    return [
      { kind, name, keys: existing ? Object.keys(data) : [], user: { index, path }, standIn },
    ];
  });
}

/** Most programs accept a file with only a comment. A Secret can have no other text. */
function makeUpValue({ kind, isMounted, texts }: ObjectReference, key: string): string {
  if (!isMounted) return MADE_UP_VALUE;
  return (kind === 'ConfigMap' && texts?.get(key)) || `# ${MADE_UP_VALUE}`;
}

function hasKey(manifest: Manifest, key: string): boolean {
  return DATA_FIELDS.some((field) => Object.hasOwn(asFields(manifest[field]), key));
}

export function writeStandInFile(missing: readonly MissingObject[]): ManifestFile {
  const documents = missing.map(({ standIn }) => formatYaml(standIn));
  return { name: 'made-up.yaml', text: STAND_IN_COMMENT + documents.join('---\n') };
}

/** A second such file has a number in its name. */
export function isStandInFile(name: string): boolean {
  return STAND_IN_FILE.test(name);
}

/** Adds the keys of a stand-in that an object lacks. */
export function addMissingKeys(manifest: Manifest, standIn: Manifest): Manifest {
  const extended = DATA_FIELDS.flatMap((field) => {
    const added = Object.entries(asFields(standIn[field])).filter(
      ([key]) => !hasKey(manifest, key),
    );
    if (added.length === 0) return [];
    return [[field, { ...asFields(manifest[field]), ...Object.fromEntries(added) }]];
  });
  return { ...manifest, ...Object.fromEntries(extended) };
}
