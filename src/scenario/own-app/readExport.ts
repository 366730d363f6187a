/** Turns what `kubectl get -o yaml` has printed back into the manifests of its app. */

import { groupByKey } from '../../sim/base/kernel/lists';
import type { Manifest } from '../../sim/kube/api/types';
import type { ManifestDocument } from '../read/manifestDocuments';
import { findNewestPart, getOwner, getWorkload, type Owner, rebuildWorkload } from './absentOwners';
import { keepAppObjects, listClaimPrefixes } from './clusterObjects';
import { isExported, removeClusterFields } from './exportedFields';
import { getField, getName, getNamespace, getObjectId, WORKLOAD_KINDS } from './workloads';

export interface ExportSummary {
  /** How many objects a cluster had made, for itself or for a workload. */
  readonly droppedCount: number;
  /** The titles of the workloads that were rebuilt from their pods or ReplicaSets. */
  readonly rebuilt: readonly string[];
}

export interface ReadExport {
  readonly documents: readonly ManifestDocument[];
  /** Null if no document is from a cluster. */
  readonly summary: ExportSummary | null;
}

/** Returns the same documents if none is from a cluster. The others keep their order. */
export function readExport(documents: readonly ManifestDocument[]): ReadExport {
  const manifests = listParsed(documents);
  const exported = manifests.filter(isExported);
  if (exported.length === 0) return { documents, summary: null };
  const written = manifests.filter((manifest) => !isExported(manifest));
  const workloads = new Set(
    manifests.filter(({ kind }) => WORKLOAD_KINDS.includes(String(kind))).map(getObjectId),
  );
  const hasOwner = (manifest: Manifest) =>
    [getOwner(manifest), getWorkload(manifest)].some(
      (owner) => owner !== null && workloads.has(getOwnerId(owner, manifest)),
    );
  const roots = keepAppObjects(exported, written).filter((manifest) => !hasOwner(manifest));
  const rebuilt = rebuildWorkloads(roots);
  const setClaims = new Set([...rebuilt.values()].flatMap(listClaimPrefixes));
  const whole = roots.filter(
    (manifest) =>
      getWorkload(manifest) === null && !setClaims.has(getObjectId(manifest).replace(/\d+$/, '')),
  );
  const volumes = new Set<unknown>(
    [...written, ...whole].filter(({ kind }) => kind === 'PersistentVolume').map(getName),
  );
  const cleaned = new Map(
    whole.map((manifest) => [manifest, removeClusterFields(manifest, (name) => volumes.has(name))]),
  );
  const kept = documents.flatMap((document): ManifestDocument[] => {
    const { manifest } = document;
    if (manifest === null || !isExported(manifest)) return [document];
    const workload = rebuilt.get(manifest);
    if (workload) return [toRebuiltDocument(document, workload)];
    const clean = cleaned.get(manifest);
    return clean ? [{ ...document, manifest: clean }] : [];
  });
  const droppedCount = exported.length - whole.length;
  return {
    documents: kept,
    summary: { droppedCount, rebuilt: [...rebuilt.values()].map(getTitle) },
  };
}

export function listParsed(documents: readonly ManifestDocument[]): Manifest[] {
  return documents.map(({ manifest }) => manifest).filter((manifest) => manifest !== null);
}

function getOwnerId({ kind, name }: Owner, owned: Manifest): string {
  return `${kind}/${getNamespace(owned)}/${name}`;
}

/** Maps the newest part of each workload that is not in the export to that workload. */
function rebuildWorkloads(manifests: readonly Manifest[]): Map<Manifest, Manifest> {
  const groups = groupByKey(manifests, (manifest) => {
    const owner = getWorkload(manifest);
    return owner === null ? '' : getOwnerId(owner, manifest);
  });
  const rebuilt = new Map<Manifest, Manifest>();
  for (const parts of groups.values()) {
    const newest = findNewestPart(parts);
    const owner = newest && getWorkload(newest);
    if (newest && owner) rebuilt.set(newest, rebuildWorkload(owner, newest, parts));
  }
  return rebuilt;
}

/** A pod's lines become those of the workload's template. */
function toRebuiltDocument(part: ManifestDocument, manifest: Manifest): ManifestDocument {
  const prefix = getField(part.manifest, 'kind') === 'Pod' ? 'spec.template.' : '';
  const lines = new Map([...part.lines].map(([path, line]) => [prefix + path, line] as const));
  return { ...part, title: getTitle(manifest), manifest, lines };
}

function getTitle(manifest: Manifest): string {
  return `${manifest.kind} ${getName(manifest)}`;
}
