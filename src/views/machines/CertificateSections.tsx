/** The parts of the inspector's cards that are about a machine's certificates. */

import { useIsPaused } from '../../hooks/queryHooks';
import { useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import { formatTimestamp } from '../../sim/kube/api/time';
import type { Identity } from '../../sim/nodes/host/machineTypes';
import { EntityLink, Fields } from '../cards/cardParts';
import { machinesTexts } from './machinesTexts';
import { getIdentityFileId, groupBySigner, isSelfSigned } from './signers';

/** Time between queries during playback. */
const POLL_MS = 500;

function useIdentities(node: string): readonly Identity[] {
  const intervalMs = useIsPaused() ? 0 : POLL_MS;
  const { data, request } = useRunQuery('machineIdentities', { node }, { intervalMs });
  return request?.node === node ? (data ?? []) : [];
}

/** All certificates of a machine, under their signers. */
export function CertificateList({ node }: { readonly node: string }) {
  const texts = machinesTexts[useOrreryState(({ view }) => view.lang)];
  return groupBySigner(useIdentities(node)).map(({ name, keyId, certificate, signed }) => (
    <section key={keyId}>
      <h3>{texts.signedBy(name)}</h3>
      <ul className="plain">
        {(certificate && isSelfSigned(certificate) ? [certificate, ...signed] : signed).map(
          (identity) => {
            const fileId = getIdentityFileId(node, identity);
            return (
              <li key={`${fileId} ${identity.keyId}`}>
                <EntityLink id={fileId}>{fileId.replace(/.*\//, '')}</EntityLink> ·{' '}
                {identity.commonName}
              </li>
            );
          },
        )}
      </ul>
    </section>
  ));
}

/** Shows the subject, groups, issuer, hosts and expiry of each certificate in a file. */
export function CertificateFields({
  node,
  path,
}: {
  readonly node: string;
  readonly path: string;
}) {
  const { fields, selfSigned } = machinesTexts[useOrreryState(({ view }) => view.lang)];
  const identities = useIdentities(node);
  const inFile = identities.filter(({ files, kubeconfigs }) =>
    [...files, ...kubeconfigs].includes(path),
  );
  return inFile.map((identity) => {
    const signer = identities.find(({ keyId }) => keyId === identity.issuerKeyId);
    const kubeconfig = identity.kubeconfigs.find((other) => other !== path) ?? '';
    const rows = [
      { name: fields.identity, value: identity.commonName },
      { name: fields.groups, value: identity.organizations.join(', ') },
      isSelfSigned(identity)
        ? { name: fields.signer, value: selfSigned }
        : {
            name: fields.signer,
            value: identity.issuer,
            targetId: signer ? getIdentityFileId(node, signer) : '',
          },
      { name: fields.hosts, value: identity.names.join(', ') },
      { name: fields.expiry, value: formatTimestamp(identity.notAfter, 0) },
      {
        name: 'kubeconfig',
        value: kubeconfig.replace(/.*\//, ''),
        targetId: `file/${node}${kubeconfig}`,
      },
    ];
    return (
      <Fields
        key={`${identity.keyId} ${identity.notAfter}`}
        isWide
        rows={rows.filter(({ value }) => value !== '')}
      />
    );
  });
}
