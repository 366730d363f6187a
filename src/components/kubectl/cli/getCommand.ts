import type { Ask } from '../../../kube/client/apiClient';
import { compareQuantities, nanosOf } from '../../../kube/quantity';
import type { KubeList, KubeObject, Status } from '../../../kube/types';
import { labelsText } from '../../apiserver/kinds/columns';
import type { Kind } from '../../apiserver/kinds/kind';
import type { Table } from '../../apiserver/sim/table';
import { type Fault, refusedWith } from '../sim/complaints';
import { nameOf } from '../sim/errands';
import type { Heard } from '../types';
import { byText, goText, goType } from './goValues';
import { Flaw, findAll, type JsonPath, parseField } from './jsonPath';
import { listOf, outputOf, printerOf, tableWriter } from './objectPrinters';
import {
  attempt,
  changes,
  fatal,
  type KubectlCommand,
  must,
  openWatch,
  type Program,
  type Shell,
} from './program';
import { FILE_FLAGS, OUTPUT_FLAGS, pathTo, type Target, targetsOf } from './resources';

/** `kubectl get` (kubectl pkg/cmd/get). It knows no columns: it lines up the Tables that the server sends. */

export const GET: KubectlCommand = {
  name: 'get',
  about: 'List objects, or show some in full',
  usage: '(TYPE[,TYPE…] [NAME…] | TYPE/NAME… | -f FILE) [-o wide|yaml|json|name|jsonpath=…] [-w]',
  flags: {
    ...FILE_FLAGS,
    ...OUTPUT_FLAGS,
    'all-namespaces,A': 'switch',
    'selector,l': 'text',
    'field-selector': 'text',
    'label-columns,L': 'list',
    'show-labels': 'switch',
    'show-kind': 'switch',
    'no-headers': 'switch',
    'sort-by': 'text',
    'ignore-not-found': 'switch',
    'chunk-size': 'text',
    subresource: 'text',
    raw: 'text',
    'watch,w': 'switch',
    'watch-only': 'switch',
    'output-watch-events': 'switch',
  },
  lacks: ['kustomize', 'k', 'server-print'],
  run: get,
};

const HINT = "\nSee 'kubectl get -h' for help and examples";
const TABLES = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

/** An object, and its cells where a table has been asked for. */
interface Row {
  readonly object: KubeObject;
  readonly cells?: Table['rows'][number]['cells'];
}
/** Rows of one kind. */
interface Sheet {
  readonly kind: Kind;
  readonly columns?: Table['columnDefinitions'];
  readonly rows: readonly Row[];
}

function* get(shell: Shell): Program {
  const { args, has, isOn, text } = shell;
  if (has('raw')) return yield* raw(shell);
  const [format] = outputOf(shell);
  const isTable = format === '' || format === 'wide';
  const print =
    isTable || /^custom-columns(-file)?$/.test(format)
      ? null
      : printerOf(shell, ['custom-columns', 'custom-columns-file', 'wide']);
  const lines = print === null ? linesFor(shell, isTable) : null;
  const isWatching = isOn('watch') || isOn('watch-only');
  if (args.length === 0 && !has('filename')) {
    shell.err(
      'You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.\n\n',
    );
    fatal(
      `Required resource not specified.\nUse "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).${HINT}`,
    );
  }
  if (isOn('show-labels') && !isTable)
    fatal(`--show-labels option cannot be used with ${text('output')} printer`);
  if (isOn('output-watch-events') && !isWatching)
    fatal(`--output-watch-events option can only be used with --watch or --watch-only${HINT}`);
  const targets = yield* targetsOf(shell);
  if (targets.some(({ name }) => name !== '') && !has('filename')) {
    if (text('field-selector') !== '')
      fatal('name cannot be provided when a selector is specified');
    if (isOn('all-namespaces') && targets.some(({ kind }) => kind.isNamespaced))
      fatal('a resource cannot be retrieved by name across all namespaces');
  }
  const hasKinds = new Set(targets.map(({ kind }) => nameOf(kind, ''))).size > 1;
  if (isWatching) {
    const [target, ...more] = targets;
    if (target === undefined || more.length > 0)
      return fatal(
        hasKinds
          ? 'you may only specify a single resource type'
          : `watch is only supported on individual resources and resource collections - ${targets.length} resources were found`,
      );
    return yield* watch(shell, target, isTable, lines ?? documentsFor(shell, print ?? String));
  }

  const sheets: Sheet[] = [];
  let hasFailed = false;
  for (const target of targets) {
    const read = yield* sheetOf(shell, target, isTable);
    if ('rows' in read) {
      const last = sheets.at(-1);
      if (
        last?.kind.resource === read.kind.resource &&
        last.kind.apiVersion === read.kind.apiVersion
      )
        sheets[sheets.length - 1] = { ...last, rows: [...last.rows, ...read.rows] };
      else sheets.push(read);
    } else if (!isOn('ignore-not-found') || read.status?.reason !== 'NotFound') {
      shell.fail(read);
      hasFailed = true;
    }
  }
  const filled = sheets.filter(({ rows }) => rows.length > 0);
  if (filled.length === 0 && isOn('ignore-not-found')) return;
  if (print !== null) {
    const rows = filled.flatMap((sheet) => sheet.rows);
    const objects = sorted(shell, rows).map(({ object }) => object);
    const isOne = targets.length === 1 && targets[0]?.name !== '';
    for (const value of isOne ? objects : [listOf(objects)]) shell.out(print(value));
    return;
  }
  // Custom columns have their heading even over nothing.
  const texts = (isTable || filled.length > 0 ? filled : sheets.slice(0, 1)).map((sheet) =>
    linesFor(shell, isTable, hasKinds)({ ...sheet, rows: sorted(shell, sheet.rows) }),
  );
  shell.out(texts.join(isOn('no-headers') ? '' : '\n'));
  if (texts.length > 0 || hasFailed) return;
  const isPlaced = targets.some(({ namespace }) => namespace !== undefined);
  shell.err(`No resources found${isPlaced ? ` in ${shell.namespace} namespace.` : ''}\n`);
}

function* raw(shell: Shell): Program {
  const path = shell.text('raw');
  if (shell.isOn('watch') || shell.isOn('watch-only') || shell.has('selector'))
    fatal(
      '--raw may not be specified with other flags that filter the server request or alter the output',
    );
  if (shell.has('output')) fatal(`--raw and --output are mutually exclusive${HINT}`);
  if (!path.startsWith('/'))
    fatal(`--raw must be a valid URL path: parse "${path}": invalid URI for request${HINT}`);
  const line = (value: unknown) => `${JSON.stringify(value)}\n`;
  if (!/[?&]watch=(?!false|0)|\/v\w+\/watch\//.test(path)) {
    const body = yield* must<unknown>(shell, { method: 'GET', path });
    return shell.out(typeof body === 'string' ? body : line(body));
  }
  yield* openWatch({ method: 'GET', path });
  for (let said = yield* changes(); typeof said !== 'string'; said = yield* changes())
    shell.out(said.map(line).join(''));
}

function askFor(shell: Shell, target: Target, isTable: boolean, ...query: string[]): Ask {
  // Rows are sorted here, by fields that a table's metadata has not.
  const whole = isTable && shell.text('sort-by') !== '' ? ['includeObject=Object'] : [];
  const part = target.name === '' ? '' : encodeURIComponent(shell.text('subresource'));
  const path = pathTo(shell, target, ...query, ...whole);
  return {
    method: 'GET',
    path: part === '' ? path : path.replace(/\?|$/, (mark) => `/${part}${mark}`),
    ...(isTable && { headers: { accept: TABLES } }),
  };
}

/** One object, or a list in its chunks. */
function* sheetOf(
  shell: Shell,
  target: Target,
  isTable: boolean,
): Program<(Sheet & { readonly version: string }) | Fault> {
  const size = shell.text('chunk-size', '500');
  if (!/^-?\d+$/.test(size))
    fatal(
      `invalid argument "${size}" for "--chunk-size" flag: strconv.ParseInt: parsing "${size}": invalid syntax\nSee 'kubectl get --help' for usage.`,
    );
  const limit = target.name === '' && Number(size) > 0 ? [`limit=${size}`] : [];
  let rows: readonly Row[] = [];
  for (let next: string[] = []; ; ) {
    const heard = yield* attempt(shell, askFor(shell, target, isTable, ...next, ...limit));
    if (heard.error !== '') return refusalOf(shell, target, heard);
    const { metadata } = heard.body as KubeList;
    const sheet = sheetIn(target.kind, heard.body, target.name === '');
    rows = [...rows, ...sheet.rows];
    if (metadata.continue) next = [`continue=${encodeURIComponent(metadata.continue)}`];
    else if (target.name === '' && shell.text('subresource') !== '')
      return yield* partsOf(shell, target, rows, isTable);
    else return { ...sheet, rows, version: metadata.resourceVersion ?? '' };
  }
}

/** A subresource has no list: it is read of each object. */
function* partsOf(shell: Shell, { kind }: Target, rows: readonly Row[], isTable: boolean) {
  let all: Sheet & { readonly version: string } = { kind, rows: [], version: '' };
  for (const { name, namespace } of rows.map(({ object }) => object.metadata)) {
    const one = yield* sheetOf(shell, { kind, name, namespace }, isTable);
    if (!('rows' in one)) return one;
    all = { ...one, version: '', rows: [...all.rows, ...one.rows] };
  }
  return all;
}

function sheetIn(kind: Kind, body: unknown, isList: boolean): Sheet {
  const { columnDefinitions: columns, rows, apiVersion } = body as Table;
  if (apiVersion === 'meta.k8s.io/v1' && columns) return { kind, columns, rows: rows as Row[] };
  // The items of a list do not say what they are.
  const objects = isList
    ? (body as KubeList).items.map((one) => ({
        ...one,
        apiVersion: kind.apiVersion,
        kind: kind.kind,
      }))
    : [body as KubeObject];
  return { kind, rows: objects.map((object) => ({ object })) };
}

/** Of a list, kubectl says what it has asked for (cli-runtime resource.EnhanceListError). */
function refusalOf({ text }: Shell, { kind, name }: Target, heard: Heard): Fault {
  const fault = refusedWith(heard);
  if (name !== '' || (heard.code !== 400 && heard.code !== 404)) return fault;
  const what = `"${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}, Resource=${kind.resource}"`;
  const [labels, fields] = [text('selector'), text('field-selector')];
  const context =
    labels + fields === ''
      ? `Unable to list ${what}`
      : `Unable to find ${what} that match label selector ${JSON.stringify(labels)}, field selector ${JSON.stringify(fields)}`;
  return { ...fault, context };
}

/** Prints rows as they come; `event` = what has happened to them, where that is to be shown. */
type Show = (sheet: Sheet, event?: string) => string;

function* watch(shell: Shell, target: Target, isTable: boolean, show: Show): Program {
  if (shell.text('sort-by') !== '')
    shell.err(
      shell.isOn('watch-only')
        ? 'warning: --watch-only requested, --sort-by will be ignored\n'
        : 'warning: --watch requested, --sort-by will be ignored for watch events\n',
    );
  const first = yield* sheetOf(shell, target, isTable);
  if (!('rows' in first)) return fatal(first);
  const event = (type: string) => (shell.isOn('output-watch-events') ? type : undefined);
  if (!shell.isOn('watch-only'))
    shell.out(show({ ...first, rows: sorted(shell, first.rows) }, event('ADDED')));
  // One object's version may be long forgotten: its watch begins anywhere, with the object as it is.
  let isKnown = target.name !== '';
  const query = isKnown
    ? [`fieldSelector=${encodeURIComponent(`metadata.name=${target.name}`)}`, 'resourceVersion=0']
    : [`resourceVersion=${first.version}`];
  yield* openWatch(askFor(shell, { ...target, name: '' }, isTable, ...query, 'watch=true'));
  for (let said = yield* changes(); typeof said !== 'string'; said = yield* changes())
    for (const { type, object } of said) {
      if (type === 'ERROR') fatal({ context: '', status: object as unknown as Status, text: '' });
      if (!isKnown) shell.out(show(sheetIn(target.kind, object, false), event(type)));
      isKnown = false;
    }
}

function documentsFor(shell: Shell, print: (value: object) => string): Show {
  const format = shell.text('output');
  let count = 0;
  return ({ rows }, type) =>
    rows
      .map(({ object }) => {
        count += 1;
        if (type !== undefined && format === 'json') return `${JSON.stringify({ type, object })}\n`;
        const value = type === undefined || format === 'name' ? object : { type, object };
        return `${format === 'yaml' && count > 1 ? '---\n' : ''}${print(value)}`;
      })
      .join('');
}

/** A table with one heading, however many rows follow. */
function linesFor(shell: Shell, isTable: boolean, hasKinds = false): Show {
  const columns = isTable ? null : customColumns(shell);
  const write = tableWriter();
  let isHeaded = shell.isOn('no-headers');
  return (sheet, event) => {
    if (isTable && sheet.rows.length === 0) return '';
    const all = columns ?? serverColumns(shell, sheet, hasKinds || shell.isOn('show-kind'));
    const shown: Column[] = event && isTable ? [['EVENT', () => event.padEnd(8)], ...all] : all;
    const heading = isHeaded ? [] : [shown.map(([name]) => name)];
    isHeaded = true;
    return write([...heading, ...sheet.rows.map((row) => shown.map(([, cell]) => cell(row)))]);
  };
}

type Column = readonly [heading: string, cell: (row: Row) => string];

function serverColumns(shell: Shell, { kind, columns }: Sheet, hasKind: boolean): Column[] {
  const named = (name: string) => (hasKind ? nameOf(kind, name) : name);
  const own = columns?.flatMap(({ name, format, priority }, i): Column[] => {
    const cell = ({ cells }: Row) => goText(cells?.[i] ?? '').replace(/[\f\n\r].*/s, '...');
    if (priority > 0 && shell.text('output') !== 'wide') return [];
    return [[name.toUpperCase(), format === 'name' ? (row) => named(cell(row)) : cell]];
  });
  const labels = shell.list('label-columns').flatMap((given) => given.split(','));
  const maybe = (isShown: boolean, column: Column) => (isShown ? [column] : []);
  return [
    ...maybe(shell.isOn('all-namespaces') && kind.isNamespaced, [
      'NAMESPACE',
      ({ object }) => object.metadata.namespace ?? '',
    ]),
    // An answer that is no table.
    ...(own ?? [['NAME', ({ object }: Row) => named(object.metadata.name)] as const]),
    ...labels.map(
      (key): Column => [
        key.replace(/.*\//, '').toUpperCase(),
        ({ object }) => new Map(Object.entries(object.metadata.labels ?? {})).get(key) ?? '',
      ],
    ),
    ...maybe(shell.isOn('show-labels'), [
      'LABELS',
      ({ object }) => labelsText(object.metadata.labels),
    ]),
  ];
}

function customColumns(shell: Shell): Column[] {
  const [format, spec] = outputOf(shell);
  if (spec === '') fatal('custom-columns format specified but no custom columns given');
  const [headings = [], fields = []] = spec.split('\n').map((line) => line.trim().split(/\s+/));
  if (format.endsWith('file') && headings.length !== fields.length)
    fatal(
      `number of headers (${headings.length}) and field specifications (${fields.length}) don't match`,
    );
  const parts = format.endsWith('file')
    ? headings.map((heading, i) => `${heading}:${fields[i]}`)
    : spec.split(',');
  return parts.map((part) => {
    const [, heading = '', field = ''] =
      /^([^:]*):(.*)$/s.exec(part) ??
      fatal(`unexpected custom-columns spec: ${part}, expected <header>:<json-path-expr>`);
    const path = sound(parseField(field));
    const cell = ({ object }: Row) => valuesAt(path, object).map(goText);
    return [heading, (row) => (cell(row).length === 0 ? '<none>' : cell(row).join(','))];
  });
}

function sound<T>(result: T | Flaw): T {
  return result instanceof Flaw ? fatal(result.text) : result;
}

function valuesAt(path: JsonPath, object: KubeObject): unknown[] {
  return sound(findAll(path, object)).flat();
}

function sorted(shell: Shell, rows: readonly Row[]): readonly Row[] {
  const field = shell.text('sort-by');
  if (field === '' || rows.length === 0) return rows;
  const path = sound(parseField(field));
  const keyed = rows.map((row) => ({ row, key: valuesAt(path, row.object)[0] }));
  if (keyed.every(({ key }) => key === undefined))
    fatal(
      `couldn't find any field with path ${JSON.stringify(`{.${field.replace(/^\{?\.?|\}$/g, '')}}`)} in the list of objects`,
    );
  return keyed.sort((a, b) => byValue(a.key, b.key)).map(({ row }) => row);
}

/** What has no value comes first; texts go as quantities where both are, else with their digits as numbers. */
function byValue(a: unknown, b: unknown): number {
  if (a == null || b == null) return Number(a != null) - Number(b != null);
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  if (typeof a !== 'string' || typeof b !== 'string') return fatal(`unsortable type: ${goType(a)}`);
  if (nanosOf(a) !== null && nanosOf(b) !== null) return compareQuantities(a, b);
  const padded = (text: string) => text.replace(/\d+/g, (digits) => digits.padStart(24, '0'));
  return byText(padded(a), padded(b));
}
