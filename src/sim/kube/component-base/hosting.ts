/** What a component in a static pod has read at its start, beyond the settings that it always has. */

import type { EntityId } from '../../base/kernel/types';
import type { ManagerKeys } from '../api/managedKeys';
import type { Certificate } from '../api/pki/certificates';
import type { FlagChanges } from '../config/commandLine';
import type { Socket } from './sockets';

export interface Hosting {
  readonly hostname: string;
  readonly listener: Socket;
  /** The value of --v. */
  readonly verbosity: number;
  /** The files of its client certificate and key, if its kubeconfig does not embed them. */
  readonly keyPairPaths?: readonly [certificate: string, key: string] | undefined;
  /** Absent for the API server, which checks its callers itself. */
  readonly delegation?: Delegation;
}

/** How a component checks those who call its own port. */
export interface Delegation {
  /** The entries of --authorization-always-allow-paths. */
  readonly alwaysAllowedPaths: readonly string[];
  /** Whether it has a client for TokenReviews, and one for SubjectAccessReviews. */
  readonly reviewsTokens: boolean;
  readonly reviewsAccess: boolean;
  /** Those of --client-ca-file. Without any, it asks the API server for them. */
  readonly clientAuthorities: readonly Certificate[];
}

export interface ManagerHosting extends Hosting {
  /** Controllers read their files only once the manager leads, so this error ends only a leader. */
  readonly controllerError: string;
  /** Absent = those of a managed cluster. */
  readonly keys?: ManagerKeys;
  /** What the action `flags` has changed on a manager that has no manifest to edit. */
  readonly flagChanges?: FlagChanges | undefined;
}

export interface ServerHosting extends Hosting {
  readonly certificate: Certificate;
  /** What it shows to kubelets. */
  readonly kubeletCertificate: Certificate | null;
  /** Those of --kubelet-certificate-authority. Without them, it trusts every kubelet. */
  readonly kubeletAuthorities?: readonly Certificate[];
  /** What it shows to extension API servers. */
  readonly proxyCertificate: Certificate | null;
  /** The entries of --kubelet-preferred-address-types. */
  readonly kubeletAddressTypes: readonly string[];
  /** The text of /etc/hosts at its start. A pod has a copy of its machine's. */
  readonly hostsFile: string;
  /** The data of the ConfigMap extension-apiserver-authentication. */
  readonly authenticationInfo: Readonly<Record<string, string>>;
  readonly clientAuthorities: readonly Certificate[];
  /** A key of --service-account-key-file belongs to the signing key. */
  readonly verifiesOwnTokens: boolean;
  /** The key that signs tokens, after those of earlier starts. `since` is in seconds since 1970. */
  readonly signingKeys: readonly { readonly key: string; readonly since: number }[];
  /** The keys of --service-account-key-file. */
  readonly tokenKeys: readonly string[];
  readonly etcd: {
    /** The entries of --etcd-servers. No member may be at that address. */
    readonly servers: readonly { readonly url: string; readonly member: EntityId }[];
    readonly authorities: readonly Certificate[];
    readonly certificate: Certificate | null;
  };
}
