/** Reads --admission-control-config-file (apiserver pkg/admission/config.go). */

import { formatYamlError, readYaml } from '../../../base/text/yamlReader';
import type {
  PodSecurityConfiguration,
  ServerOptions,
} from '../../../control-plane/apiserver/types';
import { decodeDocument, formatAggregate } from '../../../kube/component-base/configFile';
import { loadKubeconfig } from '../../../kube/component-base/kubeconfig';
import { parseList } from '../../../kube/config/flags';
import { getParent } from '../../../nodes/shell/files';
import { Exit, fail, failOn, orFail, type Startup } from '../startup';

const READ_FAILURE = 'failed to apply admission: failed to read plugin config: ';

const formatInitFailure = (plugin: string) =>
  `failed to apply admission: couldn't init admission plugin "${plugin}": `;

interface PluginEntry {
  readonly name?: unknown;
  readonly path?: unknown;
  readonly configuration?: unknown;
}

function parseFile(text: string, prefix: string): unknown {
  const yaml = readYaml(text);
  return 'error' in yaml ? fail(prefix + formatYamlError(yaml.error, text)) : yaml.value;
}

export function readAdmissionFiles({
  flags,
  getFlag,
  readFile,
  ignore,
}: Startup): Pick<ServerOptions, 'podSecurity'> {
  const path = getFlag('admission-control-config-file');
  const text = path && readFile(path);
  if (text instanceof Error)
    fail(
      `${READ_FAILURE}unable to read admission control configuration from "${path}" [${text.message}]`,
    );
  const file = parseFile(text, READ_FAILURE);
  const { plugins } = Object(file);

  const readConfiguration = (plugin: string, prefix: string): unknown => {
    // A file in the older format is itself the configuration.
    if (!Array.isArray(plugins)) return file;
    const entry: PluginEntry = plugins.find((candidate) => candidate?.name === plugin) ?? {};
    if (entry.configuration || typeof entry.path !== 'string') return entry.configuration;
    const own = entry.path.startsWith('/') ? entry.path : `${getParent(path)}/${entry.path}`;
    const content = readFile(own);
    if (typeof content === 'string') return parseFile(content, prefix);
    throw new Exit(
      `F config.go:145] Couldn't open admission plugin configuration ${own}: &fs.PathError{Op:"open", Path:"${own}", Err:0x2}`,
      255,
    );
  };

  for (const plugin of parseList(flags['enable-admission-plugins'] ?? '')) {
    const prefix = formatInitFailure(plugin);
    const configuration = readConfiguration(plugin, prefix);
    const { limits, imagePolicy } = Object(configuration);
    if (plugin === 'EventRateLimit' && !limits)
      fail(`${prefix}limits: Invalid value: null: must not be empty`);
    if (plugin !== 'ImagePolicyWebhook') continue;
    if (!configuration) fail(`${prefix}no config specified`);
    if (typeof imagePolicy?.kubeConfigFile === 'string')
      orFail(loadKubeconfig(imagePolicy.kubeConfigFile, readFile), prefix);
  }
  if (!Array.isArray(plugins)) {
    if (path !== '') ignore('--admission-control-config-file without a list of plugins');
    return {};
  }
  for (const entry of plugins)
    if (entry?.name !== 'PodSecurity')
      ignore(`the configuration of ${JSON.stringify(entry?.name)}`);
  const prefix = formatInitFailure('PodSecurity');
  const configuration = readConfiguration('PodSecurity', prefix);
  return configuration
    ? { podSecurity: orFail(parsePodSecurity(JSON.stringify(configuration)), prefix) }
    : {};
}

const DEFAULT_FIELDS = ['enforce', 'warn', 'audit'].flatMap((mode) => [mode, `${mode}-version`]);

/** k8s.io/pod-security-admission, admission/api. */
function parsePodSecurity(text: string): PodSecurityConfiguration | Error {
  const group = 'pod-security.admission.config.k8s.io';
  const configuration = decodeDocument<PodSecurityConfiguration>(text, {
    apiVersion: `${group}/${/\.io\/(v1(alpha|beta)1)"/.exec(text)?.[1] ?? 'v1'}`,
    kind: 'PodSecurityConfiguration',
    scheme: 'k8s.io/pod-security-admission/admission/api/scheme/scheme.go:31',
    fields: {
      defaults: {
        $: 'PodSecurityDefaults',
        ...Object.fromEntries(DEFAULT_FIELDS.map((name) => [name, 'string'])),
      },
      exemptions: {
        $: 'PodSecurityExemptions',
        usernames: ['string'],
        namespaces: ['string'],
        runtimeClasses: ['string'],
      },
    },
    isStrict: true,
  });
  if (configuration instanceof Error) return configuration;
  const errors = DEFAULT_FIELDS.flatMap((name) => {
    const value = configuration.defaults?.[name];
    const [pattern, wanted] = name.endsWith('-version')
      ? [/^(latest|v1\.(0|[1-9]\d*))$/, '"latest" or "v1.x"']
      : [/^(privileged|baseline|restricted)$/, 'one of privileged, baseline, restricted'];
    return !value || pattern.test(value)
      ? []
      : `defaults.${name}: Invalid value: "${value}": must be ${wanted}`;
  });
  failOn(
    formatAggregate(errors),
    'failed to apply admission: failed to initialize admission plugin "PodSecurity": PodSecurity invalid: ',
  );
  return configuration;
}
