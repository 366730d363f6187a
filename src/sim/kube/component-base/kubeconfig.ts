/** Reads a kubeconfig file, with the errors of client-go's tools/clientcmd. */

import { memoizeByText } from '../../base/kernel/memoize';
import { decodeDocument, formatAggregate, type Shape } from './configFile';

/** What the selected context gives a client. Certificates and keys are PEM text; '' = none. */
export interface ClientConfig {
  readonly server: string;
  readonly serverName: string;
  readonly authority: string;
  readonly isInsecure: boolean;
  readonly certificate: string;
  readonly key: string;
  readonly token: string;
  readonly namespace: string;
  /** Where `certificate` and `key` are from, unless the kubeconfig embeds them. */
  readonly keyPairPaths?: readonly [certificate: string, key: string];
  /** The text of the client's /etc/hosts. */
  readonly hostsFile?: string;
}

/** What a client has if it is given only a server. */
export const EMPTY_CONFIG: ClientConfig = {
  ...{ server: '', serverName: '', authority: '', isInsecure: false },
  ...{ certificate: '', key: '', token: '', namespace: '' },
};

/** Returns a file's text, or an Error such as `open PATH: no such file or directory`. */
export type ReadFile = (path: string) => string | Error;

export const EMPTY_CONFIG_ERROR =
  'invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable';

type Section = Readonly<Record<string, string | undefined>>;
type Named<K extends string> = readonly ({ readonly name?: string } & {
  readonly [_ in K]?: Section;
})[];
export interface Kubeconfig {
  readonly 'current-context'?: string;
  readonly clusters?: Named<'cluster'>;
  readonly contexts?: Named<'context'>;
  readonly users?: Named<'user'>;
}

const named = (type: string, key: string, fields: Record<string, Shape>): Shape => [
  { $: `Named${type}`, name: 'string', [key]: { $: type, ...fields } },
];
const fields = {
  'current-context': 'string',
  clusters: named('Cluster', 'cluster', {
    server: 'string',
    'tls-server-name': 'string',
    'insecure-skip-tls-verify': 'bool',
    'certificate-authority': 'string',
    'certificate-authority-data': '[]uint8',
  }),
  contexts: named('Context', 'context', { cluster: 'string', user: 'string', namespace: 'string' }),
  users: named('AuthInfo', 'user', {
    'client-certificate': 'string',
    'client-certificate-data': '[]uint8',
    'client-key': 'string',
    'client-key-data': '[]uint8',
    token: 'string',
  }),
};

const KUBECONFIG = {
  apiVersion: 'v1',
  kind: 'Config',
  scheme: 'k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50',
  fields,
};

export const parseKubeconfig = memoizeByText((text) =>
  decodeDocument<Kubeconfig>(text, KUBECONFIG),
);

export function loadKubeconfig(
  path: string,
  readFile: ReadFile,
  contextName?: string,
  /** kubectl's --cluster and --user. */
  chosen: Readonly<Partial<Record<'cluster' | 'user', string>>> = {},
): ClientConfig | Error {
  const text = readFile(path);
  if (text instanceof Error && text.message.endsWith('no such file or directory'))
    return new Error(`stat ${path}: no such file or directory`);
  const config = text instanceof Error ? text : parseKubeconfig(text);
  if (config instanceof Error)
    return new Error(`error loading config file "${path}": ${config.message}`);

  const current = contextName ?? config['current-context'] ?? '';
  const named = config.contexts?.find(({ name }) => name === current)?.context;
  const context: Section | undefined = named && { ...named, ...chosen };
  if (chosen.user !== undefined && !config.users?.some(({ name }) => name === chosen.user))
    return new Error(`auth info "${chosen.user}" does not exist`);
  if (chosen.cluster !== undefined && !config.clusters?.some(({ name }) => name === chosen.cluster))
    return new Error(`cluster "${chosen.cluster}" does not exist`);
  if (context === undefined && contextName !== undefined)
    return new Error(`context "${contextName}" does not exist`);
  if (context === undefined && current !== '')
    return new Error(
      `invalid configuration: [context was not found for specified context: ${current}, cluster has no server defined]`,
    );
  const cluster = config.clusters?.find(({ name }) => name === context?.cluster)?.cluster;
  if (context === undefined || cluster === undefined) return new Error(EMPTY_CONFIG_ERROR);
  const user = config.users?.find(({ name }) => name === context.user)?.user ?? {};

  const errors: string[] = [];
  const toAbsolute = (file: string) =>
    file.startsWith('/') ? file : path.replace(/[^/]*$/, '') + file;
  const readPem = (section: Section, field: string, label: string, owner = '') => {
    const { [field]: file, [`${field}-data`]: data = '' } = section;
    if (!file) return data;
    if (data !== '')
      errors.push(
        `${label}-data and ${label} are both specified for ${owner}. ${label}-data will override.`,
      );
    const absolute = toAbsolute(file);
    const pem = readFile(absolute);
    if (typeof pem === 'string') return pem;
    errors.push(`unable to read ${label} ${absolute} for ${owner} due to ${pem.message}`);
    return '';
  };
  const certificate = readPem(user, 'client-certificate', 'client-cert', context.user);
  const key = readPem(user, 'client-key', 'client-key', context.user);
  if (certificate !== '' && !user['client-key'] && key === '')
    errors.push(
      `client-key-data or client-key must be specified for ${context.user} to use the clientCert authentication method.`,
    );
  if (!cluster.server) errors.push(`no server found for cluster "${context.cluster}"`);
  const authority = readPem(
    cluster,
    'certificate-authority',
    'certificate-authority',
    context.cluster,
  );
  if (errors.length > 0) return new Error(`invalid configuration: ${formatAggregate(errors)}`);
  const hostsFile = readFile('/etc/hosts');
  const { 'client-certificate': certificatePath, 'client-key': keyPath } = user;
  return {
    ...(certificatePath &&
      keyPath && { keyPairPaths: [toAbsolute(certificatePath), toAbsolute(keyPath)] as const }),
    server: cluster.server ?? '',
    serverName: cluster['tls-server-name'] ?? '',
    authority,
    isInsecure: Boolean(cluster['insecure-skip-tls-verify']),
    certificate,
    key,
    token: user.token ?? '',
    namespace: context.namespace ?? '',
    ...(typeof hostsFile === 'string' && { hostsFile }),
  };
}
