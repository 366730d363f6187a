/**
 * Creates the objects that an app takes for granted, because the administrator or an operator of
 * its real cluster has made them. Nothing is supplied twice, so a link's objects can be read again.
 */

import { asFields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { PROVISIONERS } from '../../sim/kube/config/storageSpec';
import { listClaims } from './claims';
import { listMissingObjects } from './missingObjects';
import { listOperatorSecrets } from './operatorObjects';
import {
  BUILT_IN_NAMESPACES,
  DNS_LABEL,
  getField,
  getName,
  getNamespace,
  getObjectId,
  getPodSpecPath,
} from './workloads';

/** Marks a supplied object. The label is part of the object, so a shared link has it too. */
const SUPPLIED_LABELS = { 'orrery/supplied': 'true' };
const SYSTEM_PRIORITY_CLASS = /^system-/;
const OBJECT_NAME = /^[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?$/;

export function isSupplied(manifest: Manifest): boolean {
  return getField(manifest, 'metadata', 'labels', 'orrery/supplied') !== undefined;
}

/** `leftOut` are the objects of operators. */
export function createSuppliedObjects(
  manifests: readonly Manifest[],
  leftOut: readonly Manifest[],
): Manifest[] {
  const wanted = [
    ...listStorageObjects(manifests),
    ...manifests.flatMap(listPodNeeds),
    ...listIssuedSecrets(manifests, leftOut),
  ].filter((manifest) => OBJECT_NAME.test(getName(manifest)));
  const byId = new Map(wanted.map((manifest) => [getSuppliedId(manifest), manifest]));
  for (const manifest of manifests) byId.delete(getSuppliedId(manifest));
  const supplied = [...byId].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, manifest]) => manifest);
  return [
    ...createMissingNamespaces(manifests),
    ...supplied.map((manifest) => ({
      ...manifest,
      metadata: { ...asFields(manifest.metadata), labels: SUPPLIED_LABELS },
    })),
  ];
}

/** Manifests often give a namespace to an object that has none, such as a StorageClass. */
function getSuppliedId(manifest: Manifest): string {
  const isNamespaced = manifest.kind === 'ServiceAccount' || manifest.kind === 'Secret';
  return isNamespaced ? getObjectId(manifest) : `${manifest.kind}/${getName(manifest)}`;
}

function createMissingNamespaces(manifests: readonly Manifest[]): Manifest[] {
  const declared = manifests.filter(({ kind }) => kind === 'Namespace').map(getName);
  const existing = new Set([...BUILT_IN_NAMESPACES, ...declared]);
  return [...new Set(manifests.map(getNamespace))]
    .filter((name) => DNS_LABEL.test(name) && !existing.has(name))
    .map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }));
}

function listStorageObjects(manifests: readonly Manifest[]): Manifest[] {
  const apiVersion = 'storage.k8s.io/v1';
  const volumes = manifests.filter(({ kind }) => kind === 'PersistentVolume');
  // A class such as `manual` needs no object. It only pairs claims with the app's own volumes.
  const volumeClasses = new Set(volumes.map((it) => getField(it, 'spec', 'storageClassName')));
  const classes = listClaims(manifests)
    .flatMap(({ className }) => className ?? [])
    .filter((name) => name !== 'standard' && !volumeClasses.has(name))
    .map((name) => ({
      apiVersion,
      kind: 'StorageClass',
      metadata: { name },
      provisioner: PROVISIONERS.csi,
      volumeBindingMode: 'WaitForFirstConsumer',
    }));
  // Nothing here could attach another driver's volume, so it is mounted without that.
  const drivers = volumes
    .flatMap((volume) => getField(volume, 'spec', 'csi', 'driver') ?? [])
    .filter((name) => name !== PROVISIONERS.csi)
    .map((name) => ({
      apiVersion,
      kind: 'CSIDriver',
      metadata: { name },
      spec: { attachRequired: false },
    }));
  return [...classes, ...drivers];
}

function listPodNeeds(manifest: Manifest): Manifest[] {
  const path = getPodSpecPath(manifest);
  if (path === null) return [];
  const pod = asFields(getField(manifest, ...path));
  const { priorityClassName: priority, runtimeClassName: runtime } = pod;
  const account = pod.serviceAccountName || pod.serviceAccount;
  const needs: Manifest[] = [];
  if (typeof account === 'string' && account !== 'default') {
    const metadata = { name: account, namespace: getNamespace(manifest) };
    needs.push({ apiVersion: 'v1', kind: 'ServiceAccount', metadata });
  }
  // A name does not tell which class outranks which, so all have the priority of any other pod.
  if (typeof priority === 'string' && !SYSTEM_PRIORITY_CLASS.test(priority)) {
    const metadata = { name: priority };
    needs.push({ apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata, value: 0 });
  }
  if (typeof runtime === 'string') {
    const metadata = { name: runtime };
    needs.push({ apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', metadata, handler: 'runc' });
  }
  return needs;
}

function listIssuedSecrets(
  manifests: readonly Manifest[],
  leftOut: readonly Manifest[],
): Manifest[] {
  const issued = new Set([...manifests, ...leftOut].flatMap(listOperatorSecrets));
  return listMissingObjects(manifests)
    .map(({ standIn }) => standIn)
    .filter((standIn) => issued.has(getObjectId(standIn)));
}
