/** Finds kubectl's kubeconfig, and turns it into the server and the credentials of its requests. */

import { MANAGED_PEM } from '../../../kube/api/managedKeys';
import { loadKeyPair } from '../../../kube/api/pki/certificates';
import type { RequestOptions } from '../../../kube/client/apiClient';
import {
  type ClientConfig,
  EMPTY_CONFIG,
  EMPTY_CONFIG_ERROR,
  loadKubeconfig,
} from '../../../kube/component-base/kubeconfig';
import { createAccess } from '../../../nodes/dial/connect';
import { failNotModeled, fatal, type Shell } from './program';

export const DEFAULT_KUBECONFIG = '/root/.kube/config';

const MANAGED_SERVER = 'https://apiserver:6443';

export const MANAGED_KUBECONFIG = `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${btoa(MANAGED_PEM)}
    server: ${MANAGED_SERVER}
  name: orrery
contexts:
- context:
    cluster: orrery
    user: kubernetes-admin
  name: orrery
current-context: orrery
kind: Config
users:
- name: kubernetes-admin
  user:
    client-certificate-data: ${btoa(MANAGED_PEM)}
    client-key-data: ${btoa(MANAGED_PEM)}
`;

type Source = Pick<Shell, 'getString' | 'read' | 'env' | 'kube' | 'setConfig'>;

export function getKubeconfigPath({ getString, env }: Source): string {
  const [listed, second] = (env?.KUBECONFIG ?? '').split(':').filter(Boolean);
  if (second !== undefined && getString('kubeconfig') === '')
    failNotModeled('merging the files in KUBECONFIG', 'name one file');
  return getString('kubeconfig') || listed || DEFAULT_KUBECONFIG;
}

/** An Error matters only to a command that sends a request. */
export function readClientConfig(source: Source): ClientConfig | Error {
  const { getString, read } = source;
  const path = getKubeconfigPath(source);
  const config = loadKubeconfig(
    path,
    (file) => read(file) ?? new Error(`open ${file}: no such file or directory`),
    getString('context') || undefined,
    Object.fromEntries(
      ['cluster', 'user'].filter((flag) => getString(flag)).map((flag) => [flag, getString(flag)]),
    ),
  );
  if (!(config instanceof Error)) return applyFlags(config, source);
  const isAbsent = read(path) === undefined && getString('kubeconfig') === '';
  if (!isAbsent && config.message !== EMPTY_CONFIG_ERROR) return config;
  return getString('server') === ''
    ? new Error(
        'The connection to the server localhost:8080 was refused - did you specify the right host or port?',
      )
    : applyFlags(EMPTY_CONFIG, source);
}

const FILE_FLAGS = {
  authority: 'certificate-authority',
  certificate: 'client-certificate',
  key: 'client-key',
} as const;

/** Either flag about the server's certificate replaces what the file says about it. */
function applyFlags(config: ClientConfig, { getString, read }: Source): ClientConfig | Error {
  const isInsecure = getString('insecure-skip-tls-verify') === 'true';
  const result = { ...config, server: getString('server', config.server) };
  if (isInsecure || getString(FILE_FLAGS.authority) !== '')
    Object.assign(result, { isInsecure, authority: '' });
  for (const [field, flag] of Object.entries(FILE_FLAGS)) {
    const path = getString(flag);
    if (path === '') continue;
    const pem = read(path);
    if (pem === undefined)
      return new Error(
        `unable to read ${flag.replace('t-certificate', 't-cert')} ${path} due to open ${path}: no such file or directory`,
      );
    Object.assign(result, { [field]: pem });
  }
  return result;
}

export function getAccess(
  config: ClientConfig | Error,
  { kube, setConfig }: Source,
): Pick<RequestOptions, 'credentials' | 'endpoint'> {
  if (config instanceof Error) return fatal(config.message);
  if (setConfig !== undefined) {
    setConfig(config);
    return {};
  }
  if (kube?.controlPlane) {
    const access = createAccess(config);
    return access instanceof Error ? fatal(access.message) : access;
  }
  const { server, certificate, token } = config;
  if (server !== MANAGED_SERVER)
    failNotModeled(`the server ${server}`, `this cluster is at ${MANAGED_SERVER}`);
  if (certificate === MANAGED_PEM) return {};
  if (certificate === '') return { credentials: token === '' ? null : { token } };
  const pair = loadKeyPair(certificate, config.key);
  return pair instanceof Error ? fatal(pair.message) : { credentials: { certificate: pair } };
}
