/** Groups a machine's certificates by who signed them. */

import type { Identity } from '../../sim/nodes/host/machineTypes';

export interface Signer {
  readonly name: string;
  /** Tells apart two authorities of the same name. */
  readonly keyId: string;
  /** The signer's own certificate, if the machine has it. */
  readonly certificate: Identity | undefined;
  readonly signed: readonly Identity[];
}

export const isSelfSigned = ({ keyId, issuerKeyId }: Identity): boolean => keyId === issuerKeyId;

/** The signer of the most certificates comes first. */
export function groupBySigner(identities: readonly Identity[]): Signer[] {
  const names = new Map(identities.map(({ issuerKeyId, issuer }) => [issuerKeyId, issuer]));
  const signers = [...names].map(([keyId, name]): Signer => {
    const certificate = identities.find((identity) => identity.keyId === keyId);
    const signed = identities.filter(
      (other) => other.issuerKeyId === keyId && other !== certificate,
    );
    return { name, keyId, certificate, signed };
  });
  return signers.sort((a, b) => b.signed.length - a.signed.length);
}

/** What a click on a certificate selects: the first file that holds it. */
export function getIdentityFileId(node: string, { files, kubeconfigs }: Identity): string {
  return `file/${node}${files[0] ?? kubeconfigs[0]}`;
}
