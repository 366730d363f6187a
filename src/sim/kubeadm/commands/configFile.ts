/** The file of `--config`: several YAML documents, of which each kind counts once. */

import * as v from 'valibot';
import { UnsimulatedError } from '../../shell/limits';
import { formatYamlError, readYamlDocuments } from '../../text/yamlReader';
import { decodeWith, extraArgsSchema, IMAGE_REPOSITORY } from '../init/clusterConfiguration';
import { type Context, fail, readFile } from './command';

type Document = Readonly<Record<string, unknown>>;
/** By kind. */
export type ConfigFile = Readonly<Record<string, Document | undefined>>;

const COMMON = 'nodeRegistration skipPhases timeouts ?patches ?dryRun';
const COMPONENT = 'extraArgs extraVolumes ?extraEnvs';

/** The fields of each struct, by path. `?` marks one that has no effect here. */
const FIELDS: Readonly<Record<string, string>> = {
  InitConfiguration: `${COMMON} bootstrapTokens localAPIEndpoint certificateKey`,
  JoinConfiguration: `${COMMON} caCertPath discovery controlPlane`,
  ClusterConfiguration: `etcd networking kubernetesVersion controlPlaneEndpoint apiServer scheduler
    controllerManager dns proxy certificatesDir imageRepository clusterName ?featureGates
    encryptionAlgorithm certificateValidityPeriod caCertificateValidityPeriod`,
  nodeRegistration: `name criSocket taints kubeletExtraArgs ignorePreflightErrors imagePullPolicy
    imagePullSerial`,
  localAPIEndpoint: 'advertiseAddress bindPort',
  controlPlane: 'localAPIEndpoint certificateKey',
  discovery: 'bootstrapToken tlsBootstrapToken timeout ?file',
  bootstrapToken: 'token apiServerEndpoint caCertHashes unsafeSkipCAVerification',
  networking: 'serviceSubnet podSubnet dnsDomain',
  apiServer: `${COMPONENT} certSANs timeoutForControlPlane`,
  controllerManager: COMPONENT,
  scheduler: COMPONENT,
  etcd: 'local external',
  local: 'dataDir extraArgs ?extraEnvs ?serverCertSANs ?peerCertSANs ?imageRepository ?imageTag',
  external: 'endpoints caFile certFile keyFile',
  dns: 'disabled ?imageRepository ?imageTag',
  proxy: 'disabled',
};

/** Fields that have an effect only with this value. */
const FIXED_VALUES: Readonly<Record<string, string>> = {
  encryptionAlgorithm: 'RSA-2048',
  certificateValidityPeriod: '8760h0m0s',
  caCertificateValidityPeriod: '87600h0m0s',
  caCertPath: '/etc/kubernetes/pki/ca.crt',
  caFile: '/etc/kubernetes/pki/etcd/ca.crt',
  certFile: '/etc/kubernetes/pki/apiserver-etcd-client.crt',
  keyFile: '/etc/kubernetes/pki/apiserver-etcd-client.key',
};

/** As the real one, warns about an unknown field and goes on. */
function checkFields(ctx: Context, kind: string, value: unknown, path: readonly string[]): void {
  const known = FIELDS[path.at(-1) ?? kind]?.split(/\s+/);
  if (known === undefined || typeof value !== 'object' || value === null) return;
  for (const [field, inner] of Object.entries(value)) {
    const name = [...path, field].join('.');
    const isFixed = Object.hasOwn(FIXED_VALUES, field) && inner !== FIXED_VALUES[field];
    if (isFixed || known.includes(`?${field}`)) {
      if (field === 'dryRun' ? inner === true : field === 'file')
        throw new UnsimulatedError(`${name} in a ${kind}`);
      ctx.io.err(`Orrery: kubeadm accepts ${name}, but the effect is not simulated\n`);
    } else if (known.includes(field)) checkFields(ctx, kind, inner, [...path, field]);
    else if (name !== 'apiVersion' && name !== 'kind')
      ctx.io.err(
        `W error unmarshaling configuration Kind:"${kind}": strict decoding error: unknown field "${name}"\n`,
      );
  }
}

function checkApiVersion({ io }: Context, kind: string, apiVersion: string): void {
  const migrate = `'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.`;
  const subject = `API spec: "${apiVersion}" (kind: "${kind}"). Please use`;
  if (/^kubeadm\.k8s\.io\/v1(alpha\d|beta[12])$/.test(apiVersion))
    fail(
      `your configuration file uses an old ${subject} kubeadm ${apiVersion.endsWith('beta2') ? 'v1.22' : 'v1.15'} instead and run ${migrate}`,
    );
  if (apiVersion === 'kubeadm.k8s.io/v1beta3')
    io.err(`W your configuration file uses a deprecated ${subject} ${migrate}\n`);
  else if (apiVersion !== 'kubeadm.k8s.io/v1beta4')
    fail(`no kind "${kind}" is registered for version "${apiVersion}"`);
}

/** Beside a file, kubeadm takes only the flags that no field stands for. */
const MIXABLE_FLAGS =
  /^(config|kubeconfig(-dir)?|node-name|cri-socket|ignore-preflight-errors|upload-certs|skip-.*|print-manifest|client-name|org|validity-period|output|force)$/;

/** Returns no documents without the flag. `flags` are all that the command has. */
export function readConfigFile(ctx: Context, flags: string): ConfigFile {
  const path = ctx.options.get('config');
  if (!path) return {};
  const mixed = flags
    .split(/[\s=]+/)
    .filter((flag) => ctx.options.has(flag) && !MIXABLE_FLAGS.test(flag));
  if (mixed.length > 0) fail(`can not mix '--config' with arguments [${mixed.sort().join(' ')}]`);
  const text = readFile(ctx, path);
  if (text instanceof Error) fail(`unable to read config from "${path}" : ${text.message}`);
  const documents = new Map<string, Document>();
  for (const yaml of readYamlDocuments(text)) {
    if ('error' in yaml) fail(`${path}: ${formatYamlError(yaml.error, text)}`);
    if (yaml.value === null || yaml.value === undefined) continue;
    const document: Document = Object(yaml.value);
    const { apiVersion, kind } = document;
    if (typeof apiVersion !== 'string' || typeof kind !== 'string')
      fail(
        `invalid configuration in ${path}: kind and apiVersion is mandatory information that must be specified`,
      );
    if (documents.has(kind))
      fail(`invalid configuration: kind "${kind}" is specified twice in YAML file`);
    documents.set(kind, document);
    if (/^(Init|Join|Cluster)Configuration$/.test(kind)) {
      checkApiVersion(ctx, kind, apiVersion);
      checkFields(ctx, kind, document, []);
    } else if (!/^(Kubelet|KubeProxy|Reset)Configuration$/.test(kind))
      ctx.io.err(
        `W [config] WARNING: Ignored configuration document with GroupVersionKind ${apiVersion}, Kind=${kind}\n`,
      );
  }
  return Object.fromEntries(documents);
}

export function decodeDocument<S extends v.GenericSchema>(schema: S, document: unknown) {
  const fields = decodeWith(schema, document ?? {});
  return fields instanceof Error
    ? fail(`error unmarshaling configuration: ${fields.message}`)
    : fields;
}

export const optionalText = v.nullish(v.string(), '');
export const textList = v.nullish(v.array(v.string()), []);

export const endpointSchema = v.nullish(
  v.object({ advertiseAddress: optionalText, bindPort: v.nullish(v.number(), 0) }),
  {},
);

const taint = v.object({ key: v.string(), value: v.optional(v.string()), effect: v.string() });

/** The fields that InitConfiguration and JoinConfiguration share. */
export const commonFields = {
  nodeRegistration: v.nullish(
    v.object({
      name: optionalText,
      criSocket: optionalText,
      taints: v.nullish(v.array(taint), null),
      kubeletExtraArgs: extraArgsSchema,
      ignorePreflightErrors: textList,
      imagePullPolicy: optionalText,
    }),
    {},
  ),
  skipPhases: textList,
  timeouts: v.nullish(v.record(v.string(), v.string()), {}),
};

export function requireUsualRepository(repository: unknown): void {
  if (repository && repository !== IMAGE_REPOSITORY)
    throw new UnsimulatedError(`the image repository ${repository}`, `use ${IMAGE_REPOSITORY}`);
}
