/** Recognizes the objects of operators, which the user's cluster has and the simulated one lacks. */

import type { Manifest } from '../../sim/kube/api/types';
import { getField, getName, getNamespace, toList } from './workloads';

/** Kubernetes' own API groups, also with a mistake in their domain. */
const BUILT_IN_GROUP =
  /^[^.]*$|\.k8s\.io$|^(?:networking|rbac|rbac\.authorization|storage|scheduling)\.(?:k8|kubernetes|io$)/;
/** These projects have a group under `k8s.io`, but are installed like any operator. */
const ADD_ON_GROUP = /^(?:gateway\.networking|snapshot\.storage|autoscaling)\.k8s\.io$/;
const CERTIFICATE_ISSUER = /^cert-manager\.io\/(?:cluster-)?issuer$/;

function getGroup({ apiVersion }: Manifest): string {
  const [group = '', version] = String(apiVersion).split('/');
  return version === undefined ? '' : group;
}

export function getGroupKind(manifest: Manifest): string {
  return `${getGroup(manifest)}/${manifest.kind}`;
}

/** Returns the group and kind that a CustomResourceDefinition adds. */
export function getDefinedKind(definition: Manifest): string {
  return `${getField(definition, 'spec', 'group')}/${getField(definition, 'spec', 'names', 'kind')}`;
}

/** Lists the objects of API groups that neither Kubernetes nor the app defines. */
export function listOperatorObjects(manifests: readonly Manifest[]): Manifest[] {
  const defined = new Set(
    manifests
      .filter(({ kind }) => kind === 'CustomResourceDefinition')
      .map((definition) => getField(definition, 'spec', 'group')),
  );
  return manifests.filter((manifest) => {
    const group = getGroup(manifest);
    return !defined.has(group) && (ADD_ON_GROUP.test(group) || !BUILT_IN_GROUP.test(group));
  });
}

/** Lists the IDs of the Secrets that an operator would make of this object. */
export function listOperatorSecrets(manifest: Manifest): string[] {
  return listSecretNames(manifest).map((name) => `Secret/${getNamespace(manifest)}/${name}`);
}

function listSecretNames(manifest: Manifest): unknown[] {
  switch (getGroupKind(manifest)) {
    case 'bitnami.com/SealedSecret':
      return [getName(manifest)];
    case 'external-secrets.io/ExternalSecret':
      return [getField(manifest, 'spec', 'target', 'name') ?? getName(manifest)];
    case 'cert-manager.io/Certificate':
      return [getField(manifest, 'spec', 'secretName')];
    case 'secrets-store.csi.x-k8s.io/SecretProviderClass':
      return toList(getField(manifest, 'spec', 'secretObjects')).map(getSecretName);
    case 'networking.k8s.io/Ingress': {
      const annotations = Object.keys(Object(getField(manifest, 'metadata', 'annotations')));
      const isIssued = annotations.some((key) => CERTIFICATE_ISSUER.test(key));
      return isIssued ? toList(getField(manifest, 'spec', 'tls')).map(getSecretName) : [];
    }
    default:
      return [];
  }
}

function getSecretName(reference: unknown): unknown {
  return getField(reference, 'secretName');
}
