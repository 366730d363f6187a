/**
 * Answers the terminal's requests for the URLs of `cluster.urls`, and on empty machines for those of
 * a cluster's setup. Nothing leaves the simulation.
 */

import { describeSubstitute, POD_NETWORK_MANIFEST } from '../kubeadm/podNetwork';
import type { NetworkReply, NetworkRequest } from '../shell/types';
import type { ToolIo } from './tool';

/** An address that is reserved for documentation (RFC 5737). */
const SERVER_ADDRESS = '192.0.2.80';

const getHostName = (url: string) => url.split(/[/:?]+/)[1];

/** Guides to kubeadm download a repository's key and a pod network from these. */
const SETUP_HOSTS =
  /^(pkgs\.k8s\.io|github\.com|raw\.githubusercontent\.com|docs\.projectcalico\.org)$/;

const REPOSITORY_KEY = `-----BEGIN PGP PUBLIC KEY BLOCK-----

${btoa('A key of Orrery. apt checks no signature here.')}
-----END PGP PUBLIC KEY BLOCK-----
`;

function findSetupFile(url: string, { err }: ToolIo): string | undefined {
  if (/^https:\/\/pkgs\.k8s\.io\/\S+\/Release\.key$/.test(url)) return REPOSITORY_KEY;
  const substitute = describeSubstitute(url);
  if (substitute !== undefined) err(`Orrery: ${substitute}\n`);
  return substitute && POD_NETWORK_MANIFEST;
}

/** Returns null for a request to any other host. */
export function answerDownload(request: NetworkRequest, io: ToolIo): NetworkReply | null {
  const { urls = {}, controlPlane } = io.kube;
  const isEmpty = controlPlane?.isEmpty === true;
  if (!io.kube.urls && !isEmpty) return null;
  if (request.kind === 'resolve')
    return Object.keys(urls).some((url) => getHostName(url) === request.name) ||
      (isEmpty && SETUP_HOSTS.test(request.name))
      ? { kind: 'addresses', name: request.name, addresses: [SERVER_ADDRESS] }
      : null;
  if (request.host !== SERVER_ADDRESS) return null;
  if (request.kind === 'connect') return { kind: 'connected' };
  const url = `${request.isTls ? 'https' : 'http'}://${request.hostHeader}${request.path}`;
  const body = urls[url] ?? urls[url.replace(/\/$/, '')] ?? findSetupFile(url, io);
  if (body === undefined || !/^(GET|HEAD)$/.test(request.method))
    return {
      kind: 'unsimulated',
      reason: `${request.method} ${url} is outside the cluster, and the internet is not simulated`,
    };
  return { kind: 'response', status: 200, body, headers: { 'Content-Type': 'text/plain' } };
}
