import { parseTime } from '../../../kube/time';
import type { KubeEvent, KubeList, Status } from '../../../kube/types';
import { groupOf } from '../../apiserver/sim/status';
import { byText, goJson, goYaml } from './goValues';
import { ageAt, printerOf, tableWriter } from './objectPrinters';
import {
  CONTEXT_NAMESPACE,
  changes,
  fatal,
  type KubectlCommand,
  must,
  notModelled,
  openWatch,
  type Program,
  type Shell,
} from './program';
import { unmodelledType } from './remarks';
import { kindCalled, OUTPUT_FLAGS, pathTo, tabulated } from './resources';

/** Commands that tell of the cluster as a whole: its events, what it serves, and how it is reached. */

const read = <T>(shell: Shell, path: string) => must<T>(shell, { method: 'GET', path });

function withoutArguments({ args }: Shell, command: string): void {
  if (args.length > 0)
    fatal(
      `unexpected arguments: [${args.join(' ')}]\nSee 'kubectl ${command} -h' for help and examples`,
    );
}

const listIn = (shell: Shell, flag: string) => shell.list(flag).flatMap((one) => one.split(','));

function* events(shell: Shell): Program {
  withoutArguments(shell, 'events');
  const types = listIn(shell, 'types').map((type) => type.toLowerCase());
  if (types.some((type) => type !== 'normal' && type !== 'warning'))
    fatal('valid --types are Normal or Warning');
  const isEverywhere = shell.isOn('all-namespaces');
  const namespace = isEverywhere ? undefined : shell.namespace;
  const target = { kind: yield* kindCalled(shell, 'events'), name: '', namespace };
  const query: string[] = [];
  if (shell.text('for') !== '') {
    const [, type = '', name] =
      /^([^/]+)\/([^/]+)$/.exec(shell.text('for')) ?? fatal('--for must be in resource/name form');
    const { kind, apiVersion } = yield* kindCalled(shell, type);
    const fields = Object.entries({ kind, apiVersion, name }).map(
      ([field, value]) => `involvedObject.${field}=${value}`,
    );
    query.push(`fieldSelector=${encodeURIComponent(fields.join(','))}`);
  }
  const isWanted = ({ type = 'Normal' }: KubeEvent) =>
    types.length === 0 || types.includes(type.toLowerCase());
  const print = shell.has('output') || shell.has('template') ? printerOf(shell) : null;
  const write = tableWriter();
  let heading = shell.isOn('no-headers')
    ? []
    : [['NAMESPACE', 'LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE']];
  const table = (all: readonly KubeEvent[]) => {
    const rows = [...heading, ...all.map((one) => eventRow(shell, one))];
    heading = [];
    return write(rows.map((row) => row.slice(isEverywhere ? 0 : 1)));
  };

  if (shell.isOn('watch')) {
    yield* openWatch({ method: 'GET', path: pathTo(shell, target, ...query, 'watch=true') });
    for (let said = yield* changes(); typeof said !== 'string'; said = yield* changes())
      for (const { type, object } of said) {
        if (type === 'ERROR') fatal({ context: '', status: object as unknown as Status, text: '' });
        // That an event has expired is no news.
        if (type !== 'DELETED' && isWanted(object as KubeEvent))
          shell.out(print?.(object) ?? table([object as KubeEvent]));
      }
    return;
  }
  const list = yield* read<KubeList>(shell, pathTo(shell, target, ...query));
  const last = ({ series, lastTimestamp, eventTime }: KubeEvent) =>
    parseTime(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? '') || 0;
  const items = (list.items as readonly KubeEvent[])
    .filter(isWanted)
    .map((one): KubeEvent => ({ ...one, apiVersion: 'v1', kind: 'Event' }))
    .sort((a, b) => last(a) - last(b));
  if (items.length === 0)
    shell.err(`No events found${isEverywhere ? '' : ` in ${namespace} namespace`}.\n`);
  else
    shell.out(
      print?.({ apiVersion: 'v1', kind: 'EventList', metadata: {}, items }) ?? table(items),
    );
}

function eventRow(shell: Shell, event: KubeEvent): string[] {
  const { series, count = 0, involvedObject: about = {}, message = '' } = event;

  const first = ageAt(shell, event.eventTime ?? event.firstTimestamp);
  const last = ageAt(shell, series?.lastObservedTime ?? event.lastTimestamp);
  return [
    event.metadata.namespace ?? '',
    series || count > 1 ? `${last} (x${series?.count ?? count} over ${first})` : first,
    event.type ?? '',
    event.reason ?? '',
    `${about.kind ?? ''}/${about.name ?? ''}`,
    message.trim(),
  ];
}

interface Groups {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly freshness: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly singularResource: string;
        readonly scope: string;
        readonly responseKind: { readonly kind: string };
        readonly verbs: readonly string[];
        readonly shortNames?: readonly string[];
        readonly categories?: readonly string[];
      }[];
    }[];
  }[];
}

/** Every version of every group, the preferred one of each first. */
function* servedVersions(shell: Shell) {
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const groups: Groups['items'][number][] = [];
  for (const path of ['/api', '/apis'])
    groups.push(
      ...(yield* must<Groups>(shell, { method: 'GET', path, headers: { accept } })).items,
    );
  return groups.flatMap(({ metadata: { name: group = '' }, versions }) =>
    versions.map((one) => ({
      ...one,
      group,
      apiVersion: group === '' ? one.version : `${group}/${one.version}`,
    })),
  );
}

function* apiResources(shell: Shell): Program {
  withoutArguments(shell, 'api-resources');
  const [format, order] = [shell.text('output'), shell.text('sort-by')];
  if (format === 'json' || format === 'yaml')
    notModelled(`-o ${format} of api-resources`, 'try kubectl get --raw /apis/apps/v1');
  if (!['', 'wide', 'name'].includes(format))
    fatal(
      `unable to match a printer suitable for the output format "${format}", allowed formats are: json,name,wide,yaml`,
    );
  if (!['', 'name', 'kind'].includes(order)) fatal('--sort-by accepts only name or kind');
  const versions = yield* servedVersions(shell);
  const all = versions.flatMap(({ resources = [], group, apiVersion }) =>
    resources.map((one) => ({ ...one, group, apiVersion, isPlaced: one.scope === 'Namespaced' })),
  );
  const key = (one: (typeof all)[number]) =>
    order === 'name' ? one.resource : order === 'kind' ? one.responseKind.kind : one.group;
  const chosen = all
    .filter(
      (one) =>
        all.find(({ group, resource }) => group === one.group && resource === one.resource) ===
          one &&
        one.group === shell.text('api-group', one.group) &&
        one.isPlaced === shell.isOn('namespaced', one.isPlaced) &&
        listIn(shell, 'verbs').every((verb) => one.verbs.includes(verb)) &&
        listIn(shell, 'categories').every((name) => one.categories?.includes(name)),
    )
    .sort((a, b) => byText(key(a), key(b)) || byText(a.resource, b.resource));
  const rows = [
    ['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND', 'VERBS', 'CATEGORIES'],
    ...chosen.map(({ shortNames = [], categories = [], ...one }) =>
      format === 'name'
        ? [[one.resource, one.group].filter(Boolean).join('.')]
        : [
            ...[one.resource, shortNames.join(','), one.apiVersion, String(one.isPlaced)],
            ...[one.responseKind.kind, one.verbs.join(','), categories.join(',')],
          ],
    ),
  ].slice(format === 'name' || shell.isOn('no-headers') ? 1 : 0);
  shell.out(tabulated(rows.map((row) => row.slice(0, format === 'wide' ? 7 : 5))));
  const stale = versions
    .filter(({ freshness }) => freshness === 'Stale')
    .map(({ apiVersion }) => `${apiVersion}: stale GroupVersion discovery: ${apiVersion}`);
  if (stale.length > 0)
    fatal(`unable to retrieve the complete list of server APIs: ${stale.join(', ')}`);
}

interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly $ref?: string;
  readonly allOf?: readonly Schema[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly enum?: readonly unknown[];
  readonly 'x-kubernetes-group-version-kind'?: readonly { readonly kind: string }[];
}
type Schemas = Readonly<Record<string, Schema>>;

/** The prose of built-in kinds is not ours to ship; a custom kind's comes with its definition. */
const NO_PROSE =
  "Orrery does not carry the API's documentation; it is at\nhttps://kubernetes.io/docs/reference/kubernetes-api/";

/** By the server's OpenAPI document (kubectl pkg/explain/v2). */
function* explain(shell: Shell): Program {
  const [written, more] = shell.args;
  if (written === undefined)
    return fatal(
      'You must specify the type of resource to explain. Use "kubectl api-resources" for a complete list of supported resources.',
    );
  if (more !== undefined) fatal('We accept only this format: explain RESOURCE');
  const [type = '', ...behind] = written.replace(/\.$/, '').split('.');
  const called = (yield* servedVersions(shell)).flatMap(({ resources = [], apiVersion, group }) =>
    resources
      .filter(({ resource, singularResource, shortNames = [] }) =>
        [resource, singularResource, ...shortNames].includes(type.toLowerCase()),
      )
      .map((one) => ({ ...one, apiVersion, group })),
  );
  // `deployments.apps.spec`: a group may stand between the kind and its fields.
  const inGroup = called.filter(
    ({ group }) => `${behind.join('.')}.`.startsWith(`${group}.`) && group !== '',
  );
  const served = inGroup.length > 0 ? inGroup : called;
  const path = behind.slice(inGroup[0]?.group.split('.').length ?? 0);
  if (served[0] === undefined) {
    const why = unmodelledType(type) ?? `the server doesn't have a resource type "${type}"`;
    shell.err(`${why}\n`);
    return shell.exit(1);
  }
  const apiVersion = shell.text('api-version', served[0].apiVersion);
  const group = groupOf(apiVersion);
  const { kind } =
    served.find((one) => one.apiVersion === apiVersion)?.responseKind ??
    fatal(
      `couldn't find resource for "${group === '' ? '/' : ''}${apiVersion}, Resource=${served[0].resource}"`,
    );
  const { schemas } = (yield* read<{ components: { schemas: Schemas } }>(
    shell,
    `/openapi/v3/${group === '' ? 'api' : 'apis'}/${apiVersion}`,
  )).components;
  let schema =
    Object.values(schemas).find(
      (one) => one['x-kubernetes-group-version-kind']?.[0]?.kind === kind,
    ) ?? fatal(`GVK ${apiVersion}, Kind=${kind} not found in OpenAPI schema`);
  shell.out(
    `${group && `GROUP:      ${group}\n`}KIND:       ${kind}\nVERSION:    ${apiVersion.replace(/.*\//, '')}\n\n`,
  );
  for (const name of path)
    schema =
      new Map(Object.entries(innermost(schemas, schema).properties ?? {})).get(name) ??
      fatal(`field "${name}" does not exist`);
  const values = schema.enum?.map((one) => `\n    ${one === '' ? '""' : one}`).join('');
  if (path.length > 0)
    shell.out(`FIELD: ${path.at(-1)} <${typeName(schema)}>\n${values ? `ENUM:${values}` : ''}\n\n`);
  const prose = [...new Set([schema, innermost(schemas, schema)])]
    .flatMap(({ description }) => description || [])
    .join('\n');
  const fields = fieldLines(schemas, schema, shell.isOn('recursive') ? [] : null);
  shell.out(
    `DESCRIPTION:\n${wrapped(prose || NO_PROSE)}\n    \n${fields && `FIELDS:\n${fields}`}\n`,
  );
}

/** Through references, lists and maps, to what has fields. */
function innermost(schemas: Schemas, schema: Schema): Schema {
  const { $ref, allOf, items, additionalProperties: values, properties } = schema;
  const inner =
    schemas[$ref?.replace(/.*\//, '') ?? ''] ??
    allOf?.[0] ??
    items ??
    (typeof values === 'object' ? values : undefined);
  return properties !== undefined || inner === undefined ? schema : innermost(schemas, inner);
}

function typeName({ $ref, allOf, items, additionalProperties: values, type }: Schema): string {
  if (items !== undefined) return `[]${typeName(items)}`;
  if (typeof values === 'object') return `map[string]${typeName(values)}`;
  if (allOf?.[0] !== undefined) return typeName(allOf[0]);
  // A time is a text; only what has no simple type goes by its name.
  if ($ref !== undefined) return $ref.replace(/.*\./, '').replace(/^(Micro)?Time$/, 'string');
  return type === undefined || type === 'object' ? 'Object' : type;
}

/** `around` null = one level, with prose; else all levels, but no type within itself. */
function fieldLines(schemas: Schemas, schema: Schema, around: readonly Schema[] | null): string {
  const own = innermost(schemas, schema);
  if (around?.includes(own)) return '';
  const indent = '  '.repeat(1 + (around?.length ?? 0));
  return Object.entries(own.properties ?? {})
    .sort(([a], [b]) => byText(a, b))
    .map(([name, field]) => {
      const values = field.enum?.map((one) => (one === '' ? '""' : one)) ?? [];
      const some = `${values.slice(0, 4).join(', ')}${values.length > 4 ? ', ....' : ''}`;
      return [
        `${indent}${name}\t<${typeName(field)}>${own.required?.includes(name) ? ' -required-' : ''}\n`,
        some && `${indent}enum: ${some}\n`,
        around === null
          ? `${wrapped(field.description || '<no description>')}\n\n`
          : fieldLines(schemas, field, [...around, own]),
      ].join('');
    })
    .join('');
}

function wrapped(prose: string): string {
  const lines = prose.split('\n').flatMap((line) => line.match(/\S.{0,75}(?= |$)|\S+/g) ?? ['']);
  return lines.map((line) => `    ${line}`).join('\n');
}

/** That of the recordings, which this console is held to. */
const CLIENT = { major: '1', minor: '34', gitVersion: 'v1.34.5' };
const KUSTOMIZE = 'v5.7.1';

function* version(shell: Shell): Program {
  const format = shell.text('output');
  if (shell.args.length > 0) fatal(`extra arguments: [${shell.args.join(' ')}]`);
  if (!['', 'yaml', 'json'].includes(format)) fatal("--output must be 'yaml' or 'json'");
  if (format === '')
    shell.out(`Client Version: ${CLIENT.gitVersion}\nKustomize Version: ${KUSTOMIZE}\n`);
  const server = shell.isOn('client') ? undefined : yield* read<typeof CLIENT>(shell, '/version');
  const all = { clientVersion: CLIENT, kustomizeVersion: KUSTOMIZE, serverVersion: server };
  if (format !== '') shell.out(`${format === 'yaml' ? goYaml(all) : goJson(all, '  ')}\n`);
  else if (server !== undefined) shell.out(`Server Version: ${server.gitVersion}\n`);
}

const SERVER = 'https://apiserver:6443';
const CONTEXT = 'orrery';
const USER = 'kubernetes-admin';

function* clusterInfo(shell: Shell): Program {
  if (shell.args[0] === 'dump') notModelled('kubectl cluster-info dump', 'try kubectl get all -A');
  withoutArguments(shell, 'cluster-info');
  const namespace = shell.text('namespace', 'kube-system');
  const services = `/api/v1/namespaces/${encodeURIComponent(namespace)}/services`;
  // Its addresses of such services lead through the server's proxy, which is not modelled: it only shows that one gets in.
  yield* read(shell, `${services}?labelSelector=kubernetes.io%2Fcluster-service%3Dtrue`);
  shell.out(
    `Kubernetes control plane is running at ${SERVER}\n\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n`,
  );
}

const namespaceIn = (shell: Shell) => shell.read(CONTEXT_NAMESPACE)?.trim() || undefined;

/** One cluster, one user, one context: of the kubeconfig only the namespace can be changed. */
function config(
  name: string,
  about: string,
  usage: string,
  said: (shell: Shell) => string,
  more: Partial<KubectlCommand> = {},
): KubectlCommand {
  return {
    ...{ name: `config ${name}`, about, usage, flags: {}, ...more },
    // biome-ignore lint/correctness/useYield: it asks nobody
    *run(shell) {
      shell.out(said(shell));
    },
  };
}

function viewConfig(shell: Shell): string {
  const context = { cluster: CONTEXT, user: USER, namespace: namespaceIn(shell) };
  const hidden = 'DATA+OMITTED';
  const print = shell.has('output') || shell.has('template') ? printerOf(shell) : goYaml;
  return print({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      { name: CONTEXT, cluster: { server: SERVER, 'certificate-authority-data': hidden } },
    ],
    contexts: [{ name: CONTEXT, context }],
    'current-context': CONTEXT,
    users: [{ name: USER, user: { 'client-certificate-data': hidden, 'client-key-data': hidden } }],
  });
}

function getContexts(shell: Shell): string {
  const format = shell.text('output');
  if (format !== '' && format !== 'name')
    fatal(`--output ${format} is not available in kubectl config get-contexts`);
  const rows = shell.isOn('no-headers')
    ? []
    : [['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE']];
  for (const name of shell.args) if (name !== CONTEXT) shell.fail(`context ${name} not found`);
  const isListed = shell.args.length === 0 || shell.args.includes(CONTEXT);
  if (format === 'name') return isListed ? `${CONTEXT}\n` : '';
  if (isListed) rows.push(['*', CONTEXT, CONTEXT, USER, namespaceIn(shell) ?? '']);
  return tabulated(rows);
}

function setContext(shell: Shell): string {
  const [name] = shell.args;
  if (name === undefined && !shell.isOn('current'))
    fatal('you must specify a non-empty context name or --current');
  if (name !== undefined && shell.isOn('current'))
    fatal('you cannot specify both a context name and --current');
  if (name !== undefined && name !== CONTEXT) notModelled('a second context', 'use --current');
  if (shell.has('namespace')) shell.write(CONTEXT_NAMESPACE, shell.text('namespace'));
  return `Context "${CONTEXT}" modified.\n`;
}

export const SERVER_FACTS: readonly KubectlCommand[] = [
  {
    name: 'events',
    about: 'List what has happened, the latest last',
    usage: '[--for TYPE/NAME] [--types=Warning] [-A] [-w]',
    flags: {
      ...OUTPUT_FLAGS,
      for: 'text',
      types: 'list',
      'all-namespaces,A': 'switch',
      'watch,w': 'switch',
      'no-headers': 'switch',
    },
    lacks: ['chunk-size'],
    run: events,
  },
  {
    name: 'explain',
    about: 'List the fields of a kind, and their types',
    usage: 'TYPE[.FIELD…] [--recursive]',
    flags: { recursive: 'switch', 'api-version': 'text' },
    lacks: ['output', 'o'],
    run: explain,
  },
  {
    name: 'api-resources',
    about: 'List the kinds that the server serves',
    usage: '[--api-group=GROUP] [--namespaced=false] [-o wide|name]',
    flags: {
      'output,o': 'text',
      'api-group': 'text',
      namespaced: 'switch',
      verbs: 'list',
      categories: 'list',
      'sort-by': 'text',
      'no-headers': 'switch',
    },
    lacks: ['cached'],
    run: apiResources,
  },
  {
    name: 'api-versions',
    about: 'List the groups and versions that the server serves',
    usage: '',
    flags: {},
    *run(shell) {
      withoutArguments(shell, 'api-versions');
      const names = (yield* servedVersions(shell)).map(({ apiVersion }) => apiVersion);
      shell.out(`${names.sort().join('\n')}\n`);
    },
  },
  {
    name: 'version',
    about: 'Tell the releases of kubectl and of the server',
    usage: '[--client] [-o yaml|json]',
    flags: { client: 'switch', 'output,o': 'text' },
    run: version,
  },
  {
    name: 'cluster-info',
    about: 'Tell where the control plane answers',
    usage: '',
    flags: {},
    run: clusterInfo,
  },
  // With one context there is nothing that `--minify` would leave out.
  config('view', 'Show the kubeconfig', '[--minify] [-o FORMAT]', viewConfig, {
    flags: { ...OUTPUT_FLAGS, minify: 'switch' },
    lacks: ['raw', 'flatten', 'merge'],
  }),
  config('current-context', 'Name the context in use', '', () => `${CONTEXT}\n`),
  config('get-contexts', 'List the contexts', '[NAME] [-o name]', getContexts, {
    flags: { 'output,o': 'text', 'no-headers': 'switch' },
  }),
  config('get-clusters', 'List the clusters', '', () => `NAME\n${CONTEXT}\n`),
  config('get-users', 'List the users', '', () => `NAME\n${USER}\n`),
  config(
    'set-context',
    'Choose the namespace of the commands that follow',
    '--current --namespace=NAME',
    setContext,
    { flags: { current: 'switch' } },
  ),
  config('use-context', 'Choose a context', 'NAME', ({ args: [name = ''] }) =>
    name === CONTEXT
      ? `Switched to context "${name}".\n`
      : fatal(`no context exists with the name: "${name}"`),
  ),
];
