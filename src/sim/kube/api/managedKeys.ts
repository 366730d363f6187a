/**
 * The controller manager's keys for signing certificates and tokens, and their fixed values in a
 * managed cluster, where the cloud provider holds the keys.
 */

import type { Micros } from '../../base/kernel/types';
import { SIGNERS } from './certificates';
import { type Certificate, DAY, issueCertificate } from './pki/certificates';

export interface ManagerKeys {
  /** The CA of each signer that has one, by the signer's name. */
  readonly signers: Readonly<Record<string, Certificate>>;
  /** The value of --cluster-signing-duration. */
  readonly maxDuration: Micros;
  /** The key of --service-account-private-key-file. */
  readonly tokenKey: string;
  /** The PEM text with which pods verify the API server. */
  readonly rootCa: string;
}

/** Placeholder texts for certificates, since a managed cluster has no certificate files. */
export const MANAGED_PEM = 'Held by the provider of this simulated cluster';
const MANAGED_ROOT_CA = 'The authority of a simulated cluster has no certificate to show.\n';

export const isManagedAuthority = (text: string) =>
  [MANAGED_PEM, MANAGED_ROOT_CA.trim()].includes(text.trim());

/** Long enough never to expire in a run. */
const MANAGED_AUTHORITY_LIFETIME = 100_000 * DAY;

/** The provider's self-signed CA, which has been valid since 1970. */
export const MANAGED_AUTHORITY = issueCertificate(
  { commonName: 'kubernetes' },
  null,
  0,
  'provider',
  MANAGED_AUTHORITY_LIFETIME,
);

export const MANAGED_KEYS: ManagerKeys = {
  signers: Object.fromEntries(Object.values(SIGNERS).map((name) => [name, MANAGED_AUTHORITY])),
  maxDuration: 365 * DAY,
  tokenKey: 'provider',
  rootCa: MANAGED_ROOT_CA,
};
