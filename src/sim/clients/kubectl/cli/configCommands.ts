/** `kubectl config`, which reads and rewrites the kubeconfig file (kubectl pkg/cmd/config). */

import type { Fields } from '../../../base/kernel/json';
import { compareStrings } from '../../../base/kernel/lists';
import { toByteString } from '../../../base/text/bytes';
import { readYaml } from '../../../base/text/yamlReader';
import { formatYaml } from '../../../base/text/yamlWriter';
import { type Kubeconfig, parseKubeconfig } from '../../../kube/component-base/kubeconfig';
import { getKubeconfigPath } from './kubeconfig';
import { createPrinter } from './objectPrinters';
import { type FlagSpecs, fatal, type KubectlCommand, type Shell } from './program';
import { formatTable, OUTPUT_FLAGS } from './resources';

const SECTIONS = ['cluster', 'context', 'user'] as const;
type Section = (typeof SECTIONS)[number];
type Config = Record<Section, Map<string, Fields>> & { current: string };

function readConfig(shell: Shell): Config {
  const path = getKubeconfigPath(shell);
  const text = shell.read(path) ?? '';
  const checked = parseKubeconfig(text);
  if (checked instanceof Error) fatal(`error loading config file "${path}": ${checked.message}`);
  // The checked value has lost unknown fields, and its base64 is decoded.
  const file = (readYaml(text) as { value?: Kubeconfig }).value ?? {};
  const toMap = (section: Section) =>
    new Map(
      (file[`${section}s`] ?? []).map((item: Fields | null) => [
        String(item?.name ?? ''),
        (item?.[section] ?? {}) as Fields,
      ]),
    );
  const current = file['current-context'] ?? '';
  return { cluster: toMap('cluster'), context: toMap('context'), user: toMap('user'), current };
}

const listNames = (config: Config, section: Section) =>
  [...config[section].keys()].sort(compareStrings);

function toFile(config: Config): Fields {
  const lists = SECTIONS.map((section) => {
    const items = listNames(config, section).map((name) => ({
      name,
      [section]: config[section].get(name),
    }));
    return [`${section}s`, items.length === 0 ? null : items];
  });
  const header = { apiVersion: 'v1', kind: 'Config', 'current-context': config.current };
  return { ...header, ...Object.fromEntries(lists) };
}

function writeConfig(shell: Shell, config: Config): void {
  shell.write(getKubeconfigPath(shell), formatYaml(toFile(config)));
}

/** Replaces each path of a certificate or key by its content. */
function embedFiles(shell: Shell, config: Config): void {
  const folder = getKubeconfigPath(shell).replace(/[^/]*$/, '');
  const embed = ([key, value]: [string, unknown]) => {
    if (!/^(certificate-authority|client-(certificate|key))$/.test(key)) return [key, value];
    const path = `${value}`.startsWith('/') ? `${value}` : folder + value;
    const pem = shell.read(path) ?? fatal(`open ${path}: no such file or directory`);
    return [`${key}-data`, btoa(toByteString(pem))];
  };
  for (const entries of [config.cluster, config.user])
    for (const [name, fields] of entries)
      entries.set(name, Object.fromEntries(Object.entries(fields).map(embed)));
}

function view(shell: Shell, config: Config): string {
  if (shell.getBool('minify')) {
    config.current =
      shell.getString('context', config.current) ||
      fatal('current-context must exist in order to minify');
    const context =
      config.context.get(config.current) ?? fatal(`cannot locate context ${config.current}`);
    const kept: Fields = { ...context, context: config.current };
    for (const section of SECTIONS)
      config[section] = new Map([...config[section]].filter(([name]) => name === kept[section]));
  }
  if (shell.getBool('flatten')) embedFiles(shell, config);
  const redact = (key: string, value: unknown) =>
    key.endsWith('-data') ? 'DATA+OMITTED' : /^(token|password)$/.test(key) ? 'REDACTED' : value;
  const file = toFile(config);
  const print =
    shell.hasFlag('output') || shell.hasFlag('template') ? createPrinter(shell) : formatYaml;
  return print(
    shell.getBool('raw') || shell.getBool('flatten')
      ? file
      : JSON.parse(JSON.stringify(file, redact)),
  );
}

function getContexts(shell: Shell, config: Config): string {
  const { args } = shell;
  const format = shell.getString('output');
  if (format !== '' && format !== 'name')
    fatal(`--output ${format} is not available in kubectl config get-contexts`);
  for (const name of args) if (!config.context.has(name)) shell.fail(`context ${name} not found`);
  const names = listNames(config, 'context').filter(
    (name) => args.length === 0 || args.includes(name),
  );
  if (format === 'name') return names.map((name) => `${name}\n`).join('');
  const rows = names.map((name) => {
    const { cluster, user, namespace } = config.context.get(name) ?? {};
    const cells = [cluster, user, namespace].map((cell) => String(cell ?? ''));
    return [name === config.current ? '*' : '', name, ...cells];
  });
  const heading = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE'];
  return formatTable(shell.getBool('no-headers') ? rows : [heading, ...rows]);
}

const SKIP_VERIFY = 'insecure-skip-tls-verify';

/** Copies the flags that are given into an entry, and saves the file. */
function setEntry(shell: Shell, config: Config, section: Section, name: string, flags: string[]) {
  if (name === '') fatal(`you must specify a non-empty ${section} name`);
  const fields = new Map(Object.entries(config[section].get(name) ?? {}));
  for (const flag of flags.filter(shell.hasFlag)) {
    const value = shell.getString(flag);
    for (const key of [flag, `${flag}-data`]) fields.delete(key);
    if (value === '' || (flag === SKIP_VERIFY && value === 'false')) continue;
    // A cluster either names its CA or verifies nothing.
    if (flag === 'certificate-authority') fields.delete(SKIP_VERIFY);
    if (flag === SKIP_VERIFY) {
      if (shell.hasFlag('certificate-authority'))
        fatal('you cannot specify a certificate authority and insecure mode at the same time');
      for (const key of ['certificate-authority', 'certificate-authority-data']) fields.delete(key);
      fields.set(flag, true);
    } else if (!/^(client|certificate)-/.test(flag)) fields.set(flag, value);
    else if (!shell.getBool('embed-certs')) fields.set(flag, shell.resolve?.(value) ?? value);
    else {
      const pem =
        shell.read(value) ??
        fatal(`could not stat ${flag} file ${value}: stat ${value}: no such file or directory`);
      fields.set(`${flag}-data`, btoa(toByteString(pem)));
    }
  }
  config[section].set(name, Object.fromEntries(fields));
  writeConfig(shell, config);
}

function setContext(shell: Shell, config: Config): string {
  const [given] = shell.args;
  if (given === undefined && !shell.getBool('current'))
    fatal('you must specify a non-empty context name or --current');
  if (given !== undefined && shell.getBool('current'))
    fatal('you cannot specify both a context name and --current');
  const name = given ?? (config.current || fatal('no current context is set'));
  const verb = config.context.has(name) ? 'modified' : 'created';
  setEntry(shell, config, 'context', name, ['cluster', 'user', 'namespace']);
  return `Context "${name}" ${verb}.\n`;
}

function define(
  usage: string,
  description: string,
  getOutput: (shell: Shell, config: Config, name: string) => string,
  flags: FlagSpecs = {},
): KubectlCommand {
  const [name, ...rest] = usage.split(' ');
  return {
    name: `config ${name}`,
    description,
    usage: rest.join(' '),
    flags,
    unmodeledFlags: ['merge', 'username', 'password', 'exec-command'],
    // biome-ignore lint/correctness/useYield: the command sends no request
    *run(shell) {
      shell.out(getOutput(shell, readConfig(shell), shell.args[0] ?? ''));
    },
  };
}

export const CONFIG_COMMANDS: readonly KubectlCommand[] = [
  define('view [--minify] [--raw] [--flatten] [-o FORMAT]', 'Show the kubeconfig', view, {
    ...OUTPUT_FLAGS,
    minify: 'switch',
    raw: 'switch',
    flatten: 'switch',
  }),
  define(
    'current-context',
    'Name the context in use',
    (_, { current }) => `${current || fatal('current-context is not set')}\n`,
  ),
  define('get-contexts [NAME] [-o name]', 'List the contexts', getContexts, {
    'output,o': 'text',
    'no-headers': 'switch',
  }),
  ...(['cluster', 'user'] as const).map((section) =>
    define(`get-${section}s`, `List the ${section}s`, (_, config) =>
      ['NAME', ...listNames(config, section), ''].join('\n'),
    ),
  ),
  define(
    'set-context NAME|--current [--namespace=NAME] [--cluster=NAME] [--user=NAME]',
    'Add or change a context',
    setContext,
    // Its own --namespace hides the global flag, and so `-n`.
    { current: 'switch', cluster: 'text', user: 'text', namespace: 'text' },
  ),
  define('use-context NAME', 'Choose a context', (shell, config, name) => {
    if (!config.context.has(name)) fatal(`no context exists with the name: "${name}"`);
    writeConfig(shell, { ...config, current: name });
    return `Switched to context "${name}".\n`;
  }),
  define(
    'set-cluster NAME [--server=URL] [--certificate-authority=FILE]',
    'Add or change a cluster',
    (shell, config, name) => {
      setEntry(shell, config, 'cluster', name, ['server', 'certificate-authority', SKIP_VERIFY]);
      return `Cluster "${name}" set.\n`;
    },
    { 'certificate-authority': 'text', 'embed-certs': 'switch' },
  ),
  define(
    'set-credentials NAME [--token=TOKEN] [--client-certificate=FILE --client-key=FILE]',
    'Add or change a user',
    (shell, config, name) => {
      setEntry(shell, config, 'user', name, ['token', 'client-certificate', 'client-key']);
      return `User "${name}" set.\n`;
    },
    { 'client-certificate': 'text', 'client-key': 'text', 'embed-certs': 'switch' },
  ),
  ...SECTIONS.map((section) =>
    define(`delete-${section} NAME`, `Remove a ${section}`, (shell, config, name) => {
      const path = getKubeconfigPath(shell);
      if (!config[section].delete(name)) fatal(`cannot delete ${section} ${name}, not in ${path}`);
      if (section === 'context' && name === config.current)
        shell.err(
          'warning: this removed your active context, use "kubectl config use-context" to select a different one\n',
        );
      writeConfig(shell, config);
      return `deleted ${section} ${name} from ${path}\n`;
    }),
  ),
];
