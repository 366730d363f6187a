/**
 * The `-o` output formats that every command supports (cli-runtime, genericclioptions.PrintFlags).
 */

import { formatGoJson, formatGoSyntax } from '../../../base/text/goFormat';
import {
  evaluateJsonPath,
  formatJsonPathResults,
  parseJsonPath,
} from '../../../base/text/jsonPath';
import { formatKyaml } from '../../../base/text/kyamlWriter';
import { TemplateError } from '../../../base/text/templateRun';
import { formatYaml } from '../../../base/text/yamlWriter';
import { getApiGroup } from '../../../kube/api/api';
import { formatHumanDuration, parseTime } from '../../../kube/api/time';
import type { KubeObject } from '../../../kube/api/types';
import { parseGoTemplate } from './goTemplate';
import { fatal, type Shell } from './program';
import { orderLikeGo } from './typedObjects';

/** Formats an object or a `List`. */
export type Printer = (value: object) => string;

const FORMATS =
  'go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,yaml';

/**
 * Splits `jsonpath={.a}` into format and argument. The argument may instead come from a file or
 * from `--template`.
 */
export function parseOutputFlag(shell: Shell): [format: string, argument: string] {
  const output = shell.getString('output') || (shell.hasFlag('template') ? 'go-template' : '');
  const [, format = '', argument = shell.getString('template')] =
    /^([^=]*)(?:=(.*))?$/s.exec(output) ?? [];
  if (!/^(jsonpath-|go-template-|template|custom-columns-)file$/.test(format) || argument === '')
    return [format, argument];
  const text = shell.read(argument);
  return [
    format,
    text ??
      fatal(`error reading --template ${argument}, open ${argument}: no such file or directory`),
  ];
}

/** Whether `-o kyaml` exists. `KUBECTL_KYAML` turns it on in 1.34, and off until it is stable. */
export function hasKyaml({ env, hasChange }: Shell): boolean {
  const setting = env?.KUBECTL_KYAML?.toLowerCase();
  if (hasChange('kubectlStableKyaml')) return true;
  return hasChange('kubectlKyaml') ? setting !== 'false' : setting === 'true';
}

/** `extraFormats` are the command's own formats, listed in the error for an unknown format. */
export function createPrinter(shell: Shell, extraFormats: readonly string[] = []): Printer {
  const [format, template] = parseOutputFlag(shell);
  const filterManagedFields = (value: object) =>
    shell.getBool('show-managed-fields') ? value : omitManagedFields(value);
  const orderFields = (value: PrintableObject) =>
    orderLikeGo(shell.hasTypedObjects ? (value.kind ?? '') : '', filterManagedFields(value));
  const formats = [...FORMATS.split(','), ...(hasKyaml(shell) ? ['kyaml'] : [])];
  if (format.toLowerCase() === 'json')
    return (value) => `${formatGoJson(orderFields(value), '    ')}\n`;
  if (format.toLowerCase() === 'yaml') return (value) => formatYaml(filterManagedFields(value));
  if (format.toLowerCase() === 'kyaml' && hasKyaml(shell))
    return (value) => formatKyaml(orderFields(value));
  if (format === 'name') return formatNames;
  if (!formats.includes(format))
    fatal(
      `unable to match a printer suitable for the output format ${JSON.stringify(shell.getString('output'))}, allowed formats are: ${[...formats, ...extraFormats].sort().join(',')}`,
    );
  if (template === '') fatal('template format specified but no template given');
  const isStrict = !shell.getBool('allow-missing-template-keys', true);
  if (!format.startsWith('jsonpath')) return createTemplatePrinter(template, isStrict);
  const path = parseJsonPath(template);
  if (path instanceof TemplateError)
    return fatal(`error parsing jsonpath ${template}, ${path.text}`);
  return (value) => {
    const results = evaluateJsonPath(path, value, isStrict);
    if (results instanceof TemplateError)
      return fatal(
        `error executing jsonpath ${JSON.stringify(template)}: Error executing template: ${results.text}. Printing more information for debugging the template:\n\ttemplate was:\n\t\t${template}\n\tobject given to jsonpath engine was:\n\t\t${formatGoSyntax(value)}\n\n\n`,
      );
    return results
      .map(
        format === 'jsonpath-as-json'
          ? (item) => `${formatGoJson(item, '    ')}\n`
          : formatJsonPathResults,
      )
      .join('');
  };
}

function createTemplatePrinter(template: string, isStrict: boolean): Printer {
  const render = parseGoTemplate(template, isStrict);
  if (render instanceof TemplateError)
    return fatal(`error parsing template ${template}, template: output:1: ${render.text}`);
  return (value) => {
    const text = render(value);
    return text instanceof TemplateError
      ? fatal(
          `error executing template ${JSON.stringify(template)}: template: output:1: ${text.text}`,
        )
      : text;
  };
}

export function toList(items: readonly object[]): object {
  return { apiVersion: 'v1', kind: 'List', items, metadata: { resourceVersion: '' } };
}

type PrintableObject = Partial<KubeObject> & { readonly items?: readonly object[] };

function omitManagedFields(value: PrintableObject): object {
  if (value.kind?.endsWith('List') && value.items)
    return { ...value, items: value.items.map(omitManagedFields) };
  return value.metadata
    ? { ...value, metadata: { ...value.metadata, managedFields: undefined } }
    : value;
}

function formatNames({ apiVersion = '', kind = '', metadata, items }: PrintableObject): string {
  if (kind.endsWith('List') && items) return items.map(formatNames).join('');
  const type = [kind.toLowerCase(), getApiGroup(apiVersion)].filter(Boolean).join('.');
  return `${type}/${metadata?.name ?? '<unknown>'}\n`;
}

/** Formats an age such as `5m3s`, using the client's clock. */
export function formatAgeSince(shell: Shell, time: string | null | undefined): string {
  return time ? formatHumanDuration(shell.now() * 1_000 - parseTime(time)) : '<unknown>';
}
