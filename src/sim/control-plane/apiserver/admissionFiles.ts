/** Checks --admission-control-config-file as far as a start can fail on it (apiserver pkg/admission/config.go). */

import { parseList } from '../../apiserver/flags';
import { getParent } from '../../shell/files';
import { formatYamlError, readYaml } from '../../text/yamlReader';
import { loadKubeconfig } from '../kubeconfig';
import { Exit, fail, orFail, type Startup } from '../startup';

const READ_FAILURE = 'failed to apply admission: failed to read plugin config: ';

interface PluginEntry {
  readonly name?: unknown;
  readonly path?: unknown;
  readonly configuration?: unknown;
}

function parseFile(text: string, prefix: string): unknown {
  const yaml = readYaml(text);
  return 'error' in yaml ? fail(prefix + formatYamlError(yaml.error, text)) : yaml.value;
}

export function checkAdmissionFiles({ flags, readFile }: Startup): void {
  const path = flags['admission-control-config-file'] ?? '';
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

  for (const plugin of ['PodSecurity', ...parseList(flags['enable-admission-plugins'] ?? '')]) {
    const prefix = `failed to apply admission: couldn't init admission plugin "${plugin}": `;
    const configuration = readConfiguration(plugin, prefix);
    const { limits, imagePolicy } = Object(configuration);
    if (plugin === 'EventRateLimit' && !limits)
      fail(`${prefix}limits: Invalid value: null: must not be empty`);
    if (plugin !== 'ImagePolicyWebhook') continue;
    if (!configuration) fail(`${prefix}no config specified`);
    if (typeof imagePolicy?.kubeConfigFile === 'string')
      orFail(loadKubeconfig(imagePolicy.kubeConfigFile, readFile), prefix);
  }
}
