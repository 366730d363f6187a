import type { KubeObject } from '../../../kube/types';
import { groupOf } from '../../apiserver/sim/status';
import { goJson, goSyntax, goYaml } from './goValues';
import { Flaw, findAll, foundText, parseJsonPath } from './jsonPath';
import { fatal, type Shell } from './program';

/** The forms of `-o` that every command has (cli-runtime, genericclioptions.PrintFlags). */

/** Of an object, or of a `List` of them. */
export type Printer = (value: object) => string;

const FORMATS =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

/** `jsonpath={.a}` in its two parts; the second is read from a file, or from `--template`, where that is meant. */
export function outputOf(shell: Shell): [format: string, argument: string] {
  const given = shell.text('output') || (shell.has('template') ? 'go-template' : '');
  const [, format = '', argument = shell.text('template')] =
    /^([^=]*)(?:=(.*))?$/s.exec(given) ?? [];
  if (!/^(jsonpath-|go-template-|template|custom-columns-)file$/.test(format) || argument === '')
    return [format, argument];
  const text = shell.read(argument);
  return [
    format,
    text ??
      fatal(`error reading --template ${argument}, open ${argument}: no such file or directory`),
  ];
}

/** `more` = the command's own formats, for the complaint about one that nobody knows. */
export function printerOf(shell: Shell, more: readonly string[] = []): Printer {
  const [format, template] = outputOf(shell);
  const shown = (value: object) => (shell.isOn('show-managed-fields') ? value : unmanaged(value));
  if (format.toLowerCase() === 'json') return (value) => `${goJson(shown(value), '    ')}\n`;
  if (format.toLowerCase() === 'yaml') return (value) => goYaml(shown(value));
  if (format === 'name') return namesOf;
  const formats = FORMATS.split(',');
  if (!formats.includes(format))
    fatal(
      `unable to match a printer suitable for the output format ${JSON.stringify(shell.text('output'))}, allowed formats are: ${[...formats, ...more].sort().join(',')}`,
    );
  if (template === '') fatal('template format specified but no template given');
  const isStrict = !shell.isOn('allow-missing-template-keys', true);
  if (!format.startsWith('jsonpath')) return fatal('Orrery does not model -o go-template');
  const path = parseJsonPath(template);
  if (path instanceof Flaw) return fatal(`error parsing jsonpath ${template}, ${path.text}`);
  return (value) => {
    const found = findAll(path, value, isStrict);
    if (found instanceof Flaw)
      return fatal(
        `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${found.text}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${goSyntax(value)}\n\n`,
      );
    return found
      .map(format === 'jsonpath-as-json' ? (one) => `${goJson(one, '    ')}\n` : foundText)
      .join('');
  };
}

export function listOf(items: readonly object[]): object {
  return { apiVersion: 'v1', kind: 'List', items, metadata: { resourceVersion: '' } };
}

type Printed = Partial<KubeObject> & { readonly items?: readonly object[] };

function unmanaged(value: Printed): object {
  if (value.kind?.endsWith('List') && value.items)
    return { ...value, items: value.items.map(unmanaged) };
  return value.metadata
    ? { ...value, metadata: { ...value.metadata, managedFields: undefined } }
    : value;
}

function namesOf({ apiVersion = '', kind = '', metadata, items }: Printed): string {
  if (kind.endsWith('List') && items) return items.map(namesOf).join('');
  const type = [kind.toLowerCase(), groupOf(apiVersion)].filter(Boolean).join('.');
  return `${type}/${metadata?.name ?? '<unknown>'}\n`;
}

/** Rows as kubectl's tabwriter sets them while it watches: a column never gets narrower than it has been. */
export function tableWriter(): (rows: readonly (readonly string[])[]) => string {
  const widths: number[] = [];
  return (rows) => {
    for (const row of rows)
      row.forEach((cell, i) => {
        widths[i] = Math.max(widths[i] ?? 6, cell.length + 3);
      });
    const padded = (cell: string, i: number, row: readonly string[]) =>
      i < row.length - 1 ? cell.padEnd(widths[i] ?? 0) : cell;
    return rows.map((row) => `${row.map(padded).join('')}\n`).join('');
  };
}
