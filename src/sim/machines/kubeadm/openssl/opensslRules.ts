/** What is particular to the simulated release of OpenSSL. */

import { type CommandOrigin, hasCorrection } from '../../../base/kernel/corrections';
import {
  type Certificate,
  type Extensions,
  formatKeyId,
  type Name,
} from '../../../kube/api/pki/certificates';
import { LEGACY_OPENSSL_RULES } from '../legacy/openssl35';

interface OpensslRules {
  readonly version: string;
  /** Where `req -verify` prints its result. */
  readonly verifyStream: 'out' | 'err';
  readonly printsModulus: boolean;
  /** Whether each issuer must be a CA, and a chain must end at a self-signed one. */
  readonly checksIssuers: boolean;
  readonly minDays: number;
  formatAttribute(attribute: Name[number]): string;
  /** Completes a new certificate's extensions. `authority` is null if it is self-signed. */
  addKeyIds(extensions: Extensions, keyId: string, authority: Certificate | null): Extensions;
}

const OPENSSL_RULES: OpensslRules = {
  version: '3.5.9 29 Sep 2026',
  verifyStream: 'out',
  printsModulus: true,
  checksIssuers: true,
  minDays: 0,
  formatAttribute: ([type, value]) => `${type}=${value}`,
  addKeyIds(extensions, keyId, authority) {
    const hasOtherIssuerKey = authority !== null && authority.keyId !== keyId;
    return {
      ...extensions,
      subjectKeyIdentifier: formatKeyId(keyId),
      ...(hasOtherIssuerKey && { authorityKeyIdentifier: formatKeyId(authority.keyId) }),
    };
  },
};

export function getOpensslRules(origin: CommandOrigin): OpensslRules {
  return hasCorrection(origin, 'openssl35') ? OPENSSL_RULES : LEGACY_OPENSSL_RULES;
}
