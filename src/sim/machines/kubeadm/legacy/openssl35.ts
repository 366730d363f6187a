/** Before engine 20, openssl was 3.0, and any key could be a CA. */

import {
  type Certificate,
  type Extensions,
  formatKeyId,
  type Name,
} from '../../../kube/api/pki/certificates';

export const LEGACY_OPENSSL_RULES = {
  version: '3.0.19 27 Jan 2026',
  verifyStream: 'err',
  printsModulus: false,
  checksIssuers: false,
  minDays: -1,
  formatAttribute: ([type, value]: Name[number]): string =>
    `${type} = ${/[,+<>;]/.test(value) ? `"${value}"` : value}`,
  addKeyIds(extensions: Extensions, keyId: string, authority: Certificate | null): Extensions {
    // Without extensions, the certificate is of version 1, which has no key identifiers.
    if (Object.keys(extensions).length === 0) return {};
    return {
      ...extensions,
      subjectKeyIdentifier: formatKeyId(keyId),
      ...(authority && { authorityKeyIdentifier: formatKeyId(authority.keyId) }),
    };
  },
} as const;
