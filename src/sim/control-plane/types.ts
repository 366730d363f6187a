/** What a component in a static pod has read at its start, beyond the settings that it always has. */

import type { EntityId } from '../kernel/types';
import type { Certificate } from '../kubeadm/pki/certificates';

export interface Listener {
  /** `0.0.0.0` for all of the machine's addresses. */
  readonly address: string;
  readonly port: number;
}

export interface Hosting {
  readonly listener: Listener;
  /** The value of --v. */
  readonly verbosity: number;
}

export interface ManagerHosting extends Hosting {
  /** Controllers read their files only once the manager leads, so this error ends only a leader. */
  readonly controllerError: string;
}

export interface ServerHosting extends Hosting {
  readonly certificate: Certificate;
  readonly clientAuthorities: readonly Certificate[];
  /** A key of --service-account-key-file belongs to the signing key. */
  readonly verifiesOwnTokens: boolean;
  readonly etcd: {
    /** The entries of --etcd-servers. No member may be at that address. */
    readonly servers: readonly { readonly url: string; readonly member: EntityId }[];
    readonly authorities: readonly Certificate[];
    readonly certificate: Certificate | null;
  };
}
