/** `kubeadm config` and `kubeadm kubeconfig user`. */

import { SECOND } from '../../../base/kernel/time';
import { formatYaml } from '../../../base/text/yamlWriter';
import { formatGoDuration } from '../../../kube/api/goDuration';
import { issueCertificate } from '../../../kube/api/pki/certificates';
import { hasChange } from '../../../kube/api/release';
import {
  DEFAULT_CONFIGURATION,
  formatClusterConfiguration,
  getSharedServer,
  KUBEADM_API_VERSION,
} from '../../install/init/clusterConfiguration';
import { BOOTSTRAP_GROUP } from '../../install/init/clusterObjects';
import { loadAuthority, renameCluster } from '../../install/init/filePhases';
import { embedKeyPair, formatKubeconfig, PKI_DIR } from '../../install/pki/certificateFiles';
import { getTime } from '../../tool/machine';
import {
  type Command,
  type Context,
  drawHex,
  fail,
  fetchConfiguration,
  getList,
  loadClient,
  readOwnEndpoint,
} from './command';
import { formatKubeletConfig, formatProxyConfig } from './componentConfigs';
import { decodeDocument, readConfigFile } from './configFile';
import { readInitSettings } from './init';
import { joinSchema, readDiscovery } from './join';
import { checkRuntime, listImages, pullImage } from './preflight';
import { CRI_SOCKET, DEFAULT_TIMEOUTS, toFileContext } from './settings';
import { parseDuration } from './token';
import { checkCertificateKey, failOnProblems } from './validation';

const EXAMPLE_TOKEN = 'abcdef.0123456789abcdef';
const ONE_YEAR = '8760h';
const NANOS_PER_MICRO = 1_000;
/** The number of random hex digits that make the key of each issued certificate unique. */
const SALT_DIGITS = 8;

function formatDefaults(kind: string, fields: object): string {
  const timeouts = Object.entries(DEFAULT_TIMEOUTS).map(([name, seconds]) => [
    name,
    formatGoDuration(seconds * SECOND),
  ]);
  return formatYaml({
    apiVersion: KUBEADM_API_VERSION,
    kind,
    ...fields,
    timeouts: Object.fromEntries(timeouts),
  });
}

const createNodeRegistration = (name: string) => ({
  criSocket: CRI_SOCKET,
  imagePullPolicy: 'IfNotPresent',
  imagePullSerial: true,
  name,
  taints: null,
});

function listInitDefaults(ctx: Context): string[] {
  const config = { ...DEFAULT_CONFIGURATION, version: { ...ctx.version, patch: 0 } };
  const formatters = new Map([
    ['KubeletConfiguration', formatKubeletConfig],
    ['KubeProxyConfiguration', formatProxyConfig],
  ]);
  const components = getList(ctx, 'component-configs').map(
    (kind) =>
      formatters.get(kind)?.({ config, file: {} }) ??
      fail(`--component-configs needs to contain some of [${[...formatters.keys()].join(' ')}]`),
  );
  const token = {
    groups: [BOOTSTRAP_GROUP],
    token: EXAMPLE_TOKEN,
    ttl: '24h0m0s',
    usages: ['signing', 'authentication'],
  };
  return [
    formatDefaults('InitConfiguration', {
      bootstrapTokens: [token],
      localAPIEndpoint: { advertiseAddress: '1.2.3.4', bindPort: 6443 },
      nodeRegistration: createNodeRegistration('node'),
    }),
    formatClusterConfiguration(config, {
      dns: {},
      encryptionAlgorithm: 'RSA-2048',
      kubernetesVersion: `1.${ctx.version.minor}.0`,
      proxy: {},
    }),
    ...components,
  ];
}

/** By command, the documents that `config print COMMAND-defaults` prints. */
const DEFAULT_DOCUMENTS: Readonly<Record<string, (ctx: Context) => string[]>> = {
  init: listInitDefaults,
  join: ({ machine }) => [
    formatDefaults('JoinConfiguration', {
      caCertPath: `${PKI_DIR}/ca.crt`,
      discovery: {
        bootstrapToken: {
          apiServerEndpoint: 'kube-apiserver:6443',
          token: EXAMPLE_TOKEN,
          unsafeSkipCAVerification: true,
        },
        tlsBootstrapToken: EXAMPLE_TOKEN,
      },
      nodeRegistration: createNodeRegistration(machine.name),
    }),
  ],
  reset: () => [
    formatDefaults('ResetConfiguration', { certificatesDir: PKI_DIR, criSocket: CRI_SOCKET }),
  ],
};

const printCommands = Object.entries(DEFAULT_DOCUMENTS).map(
  ([name, listDocuments]): Command => ({
    name: `config print ${name}-defaults`,
    description: `Print the default configuration of ${name}`,
    flags: name === 'init' ? 'component-configs=' : '',
    run(ctx): undefined {
      ctx.io.out(
        listDocuments(ctx)
          .map((text) => `${text.trimEnd()}\n`)
          .join('---\n'),
      );
    },
  }),
);

const validateCommand: Command = {
  name: 'config validate',
  description: 'Check a configuration file',
  flags: 'config= allow-deprecated-api',
  run(ctx): undefined {
    if (ctx.options.has('allow-deprecated-api') && !hasChange(ctx.version, 'kubeadmValidateWarns'))
      fail('unknown flag: --allow-deprecated-api');
    if (!ctx.options.get('config')) fail('the --config flag is mandatory');
    const isStrict = true;
    const file = readConfigFile(ctx, '', isStrict);
    if (file.JoinConfiguration) {
      const { discovery, controlPlane } = decodeDocument(joinSchema, file.JoinConfiguration);
      // `readDiscovery` and `readInitSettings` are called only to validate: they throw on bad
      // settings.
      readDiscovery(ctx, discovery);
      const key = controlPlane?.certificateKey ?? '';
      failOnProblems([checkCertificateKey('controlPlane.certificateKey', key)]);
    }
    if (file.InitConfiguration || file.ClusterConfiguration) readInitSettings(ctx, '', file);
    ctx.print('ok');
  },
};

const IMAGE_FLAGS = 'config= image-repository= kubernetes-version= cri-socket=';

const listImagesCommand: Command = {
  name: 'config images list',
  description: 'List the images of a control plane node',
  flags: IMAGE_FLAGS,
  run(ctx): undefined {
    ctx.print(...listImages(readInitSettings(ctx, IMAGE_FLAGS).config));
  },
};

const pullImagesCommand: Command = {
  name: 'config images pull',
  description: 'Pull those images',
  flags: IMAGE_FLAGS,
  *run(ctx) {
    const { config, criSocket } = readInitSettings(ctx, IMAGE_FLAGS);
    for (const image of listImages(config)) {
      const error = (yield* checkRuntime(ctx, criSocket)) || (yield* pullImage(ctx, image));
      if (error) fail(error);
      ctx.print(`[config/images] Pulled ${image}`);
    }
  },
};

const userKubeconfigCommand: Command = {
  name: 'kubeconfig user',
  description: "Print a kubeconfig with a new certificate from the cluster's CA",
  flags: 'client-name= config= org= token= validity-period=',
  unsimulatedFlags: '',
  *run(ctx) {
    const { options, io } = ctx;
    const commonName = options.get('client-name') || fail('required flag(s) "client-name" not set');
    // Here `--token` is any bearer token, so it must not be checked as init's bootstrap token.
    const getInitFlag = (flag: string) => (flag === 'token' ? undefined : options.get(flag));
    const settings = readInitSettings({ ...ctx, options: { ...options, get: getInitFlag } }, '');
    // Suppress progress messages, so that the output contains only the kubeconfig.
    const quiet = { ...ctx, print() {} };
    const errorPrefix = 'unable to fetch the kubeadm-config ConfigMap';
    const { config } = options.get('config')
      ? settings
      : yield* fetchConfiguration(quiet, loadClient(ctx), 'kubeconfig', errorPrefix);
    const authority = loadAuthority(
      toFileContext(settings, config),
      'ca',
      "couldn't create a kubeconfig; the CA files couldn't be loaded",
    );
    const lifetimeNanos = parseDuration(
      options.get('validity-period') ?? ONE_YEAR,
      'validity-period',
    );
    const certificate = issueCertificate(
      { commonName, organizations: getList(ctx, 'org'), usages: ['clientAuth'] },
      authority,
      getTime(io),
      drawHex(ctx, SALT_DIGITS),
      Math.max(0, Math.round(lifetimeNanos / NANOS_PER_MICRO)),
    );
    const token = options.get('token');
    const credentials = token ? [`token: ${JSON.stringify(token)}`] : embedKeyPair(certificate);
    const server = getSharedServer(
      config,
      options.get('config') ? settings.node : readOwnEndpoint(ctx),
    );
    io.out(renameCluster(formatKubeconfig(server, authority, commonName, credentials), config));
  },
};

export const CONFIG_COMMANDS = [
  ...printCommands,
  validateCommand,
  listImagesCommand,
  pullImagesCommand,
  userKubeconfigCommand,
];
