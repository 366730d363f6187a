/** Expands each shortcode of kubernetes.io, etcd.io and Hugo itself into Markdown. */

import { splitFrontMatter } from '../frontMatter';
import { getBaseName } from '../paths';
import { type AlertKind, formatWidgetTags } from '../widgets';
import { findParameter, formatSkew, type Page } from './parameters';
import { type Row, toFencedBlock, toRows } from './rows';
import type { SiteFolder } from './siteFiles';
import type { Shortcode } from './syntax';
import type { HugoTexts } from './texts';

/** One use of a shortcode, with its page and the helpers that are needed to expand it. */
export interface Call extends Shortcode {
  readonly page: Page;
  readonly texts: HugoTexts;
  /** The enclosing shortcode, or null at the top level. */
  readonly parent: Shortcode | null;
  /** Returns the body with its own shortcodes expanded, and without its indentation. */
  expandBody(): Row[];
  /** Returns null if the file is not among the opened ones. */
  readFile(kind: SiteFolder, name: string): string | null;
  /** Returns a Markdown file's expanded text, or null if it is missing. */
  expandFile(kind: SiteFolder, name: string): Row[] | null;
  warn(message: string, fix: string): void;
  /** Records a warning about a missing file, and returns an alert to show in the file's place. */
  reportMissing(kind: SiteFolder, name: string): Row[];
}

/** A string is inserted inline. Rows are inserted as a block. */
type Expansion = string | readonly Row[];

/**
 * The name of the file that most task pages of kubernetes.io include to explain how to get a
 * cluster. If the file is missing, a built-in sentence replaces it.
 */
const CLUSTER_PREREQUISITE = /^task-tutorial-prereqs/;
const ALERT_COLORS = new Map<string, AlertKind>([
  ['success', 'tip'],
  ['warning', 'warning'],
  ['danger', 'caution'],
]);

const SHORTCODES = new Map<string, (call: Call) => Expansion>(
  Object.entries({
    note: (call: Call) => toAlert('note', call),
    pageinfo: (call: Call) => toAlert('note', call),
    caution: (call: Call) => toAlert('caution', call),
    warning: (call: Call) => toAlert('warning', call),
    alert: (call: Call) => toAlert(ALERT_COLORS.get(getArgument(call, 'color')) ?? 'note', call),
    tabs: expandTabs,
    tabpane: expandTabs,
    tab: expandTab,
    details: expandDetails,
    heading: (call: Call) => findHeading(call) ?? getArgument(call, 'name'),
    capture: expandCapture,
    comment: () => '',
    include: (call: Call) => expandInclude(call, getArgument(call, 'file')),
    code_sample: expandCodeSample,
    codenew: expandCodeSample,
    code: (call: Call) => (call.named.has('file') ? expandCodeSample(call) : expandHighlight(call)),
    highlight: expandHighlight,
    mermaid: (call: Call) => toFencedBlock(call.expandBody(), 'mermaid', call.line),
    example: (call: Call) => (call.body ? expandUnknown(call) : `\`${getArgument(call, 'file')}\``),
    figure: expandFigure,
    glossary_tooltip: expandGlossaryTerm,
    glossary_definition: expandGlossaryDefinition,
    'api-reference': expandApiReference,
    'feature-state': expandFeatureState,
    'version-check': expandVersionCheck,
    link: (call: Call) => `[${getArgument(call, 'text')}](${toAddress(getArgument(call, 'url'))})`,
    ref: (call: Call) => toAddress(getArgument(call, 'path')),
    relref: (call: Call) => toAddress(getArgument(call, 'path')),
    param: expandParameter,
    // A parameter's value from the given offset on, as etcd.io uses it to drop a version's `v`.
    psubstr: (call: Call) => expandParameter(call).slice(Number(call.positional[1])),
    skew: ({ positional, page }: Call) => formatSkew(positional, page),
    'latest-version': ({ page }: Call) => `v${formatSkew([], page)}`,
    'latest-semver': ({ page }: Call) => formatSkew([], page),
    'release-branch': ({ page }: Call) => `release-${formatSkew([], page)}`,
  }),
);

export function expandShortcode(call: Call): Expansion {
  return (SHORTCODES.get(call.name) ?? expandUnknown)(call);
}

/** Returns the parameter `name`, or else the first positional parameter. */
function getArgument({ named, positional }: Shortcode, name: string): string {
  return named.get(name) ?? positional[0] ?? '';
}

/** Expands an unsupported shortcode to its body, or else to its `text` or `title` parameter. */
function expandUnknown(call: Call): Expansion {
  const { body, named, line } = call;
  if (body === null) return named.get('text') ?? named.get('title') ?? '';
  const rows = call.expandBody();
  const isInline = rows.length <= 1 && (rows[0]?.line ?? line) === line;
  return isInline ? (rows[0]?.text ?? '') : toParagraphs(rows, line);
}

/** Surrounds `rows` with blank rows, so that they do not merge with adjacent paragraphs. */
function toParagraphs(rows: readonly Row[], line: number): Row[] {
  return [{ text: '', line }, ...rows, { text: '', line: rows.at(-1)?.line ?? line }];
}

function wrap(
  [opening, closing]: readonly [string, string],
  rows: readonly Row[],
  line: number,
): Row[] {
  return [{ text: opening, line }, ...rows, { text: closing, line: rows.at(-1)?.line ?? line }];
}

export function wrapInAlert(
  kind: AlertKind,
  title: string,
  rows: readonly Row[],
  line: number,
): Row[] {
  return wrap(formatWidgetTags({ type: 'alert', kind, title }), rows, line);
}

/**
 * Returns the expanded body. If the closing tag is missing, warns and returns no rows: the content
 * is then parsed as ordinary text after the shortcode.
 */
function expandRequiredBody(call: Call): Row[] {
  if (call.body === null)
    call.warn(`${call.name} is not closed`, `end it with {{< /${call.name} >}}`);
  return call.expandBody();
}

function toAlert(kind: AlertKind, call: Call): Expansion {
  const rows = expandRequiredBody(call);
  const title = call.named.get('title') ?? call.texts.alerts[kind];
  return rows.length === 0 ? '' : wrapInAlert(kind, title, rows, call.line);
}

function expandTabs(call: Call): Expansion {
  return wrap(formatWidgetTags({ type: 'tabs' }), expandRequiredBody(call), call.line);
}

function expandTab(call: Call): Expansion {
  const { named, parent, line } = call;
  const name = named.get('header') ?? getArgument(call, 'name');
  const included = named.get('include');
  const rows = included === undefined ? expandRequiredBody(call) : expandInclude(call, included);
  // The tabs of a `tabpane` contain code, unless the tab or the pane sets `text=true`.
  const getOption = (key: string) => named.get(key) ?? parent?.named.get(key);
  const isPaneCode = parent?.name === 'tabpane' && getOption('text') !== 'true';
  const language = isPaneCode ? (getOption('lang') ?? name) : named.get('codelang');
  const isFenced = rows[0]?.text.startsWith('```');
  const content = language === undefined || isFenced ? rows : toFencedBlock(rows, language, line);
  return wrap(formatWidgetTags({ type: 'tab', name: name.trim() }), content, line);
}

function expandDetails(call: Call): Expansion {
  const summary = call.named.get('title') ?? getArgument(call, 'summary');
  const opening = `<details>${summary && `<summary>${summary}</summary>`}`;
  return wrap(
    [opening, '</details>'],
    toParagraphs(expandRequiredBody(call), call.line),
    call.line,
  );
}

function findHeading(call: Call): string | undefined {
  const name = getArgument(call, 'name');
  return Object.hasOwn(call.texts.headings, name) ? call.texts.headings[name] : undefined;
}

/**
 * Older pages wrap each section in a `capture`. As on the site, a well-known section name, such as
 * `prerequisites`, gets a heading.
 */
function expandCapture(call: Call): Expansion {
  const heading = findHeading(call);
  const headingRows = heading === undefined ? [] : toRows(`## ${heading}`, call.line);
  return toParagraphs([...headingRows, ...call.expandBody()], call.line);
}

function expandInclude(call: Call, name: string): Row[] {
  const included = call.expandFile('includes', name);
  if (included !== null) return toParagraphs(included, call.line);
  if (!CLUSTER_PREREQUISITE.test(name)) return call.reportMissing('includes', name);
  return toParagraphs(toRows(call.texts.hasCluster, call.line), call.line);
}

/**
 * Expands to a code block with `file=`, which also creates the file in the home directory, because
 * pages often assume that the reader has downloaded the sample.
 */
function expandCodeSample(call: Call): Expansion {
  const name = getArgument(call, 'file');
  const text = call.readFile('examples', name);
  if (text === null) return call.reportMissing('examples', name);
  const fileName = getBaseName(name);
  const language = call.named.get('language') ?? /\.(\w+)$/.exec(fileName)?.[1] ?? 'text';
  const info = `${language} file="${fileName}"`;
  return toFencedBlock(toRows(text.trimEnd(), call.line), info, call.line);
}

function expandHighlight(call: Call): Expansion {
  return toFencedBlock(expandRequiredBody(call), getArgument(call, 'lang'), call.line);
}

function expandFigure(call: Call): Expansion {
  const { named, line } = call;
  const description = (named.get('alt') ?? '').replace(/[[\]]/g, '');
  const picture = `![${description}](${toAddress(getArgument(call, 'src'))})`;
  const caption = [named.get('title'), named.get('caption')].filter(Boolean).join(': ');
  return toParagraphs(toRows(`${picture}\n\n${caption}`, line), line);
}

/** Percent-encodes the spaces and brackets that would end a Markdown link. */
function toAddress(path: string): string {
  return path.replace(/[ ()<>]/g, (character) => `%${character.charCodeAt(0).toString(16)}`);
}

function expandGlossaryTerm(call: Call): string {
  const text = call.named.get('text');
  if (text) return text;
  const id = getArgument(call, 'term_id');
  const entry = call.readFile('glossary', `${id}.md`) ?? '';
  const { title } = splitFrontMatter(`glossary/${id}.md`, entry).settings;
  if (typeof title === 'string') return title;
  return (Object.hasOwn(call.texts.terms, id) && call.texts.terms[id]) || id;
}

function expandGlossaryDefinition(call: Call): Expansion {
  const name = `${getArgument(call, 'term_id')}.md`;
  const rows = call.expandFile('glossary', name);
  if (rows === null) return call.reportMissing('glossary', name);
  const full = rows
    .map(({ text }) => text)
    .join('\n')
    .trim();
  const [firstParagraph = ''] = full.split(/\n\s*\n/, 1);
  const definition = call.named.get('length') === 'short' ? firstParagraph : full;
  const lead = call.named.get('prepend');
  const text = lead
    ? `${lead} ${definition.charAt(0).toLowerCase()}${definition.slice(1)}`
    : definition;
  return toParagraphs(toRows(text, call.line), call.line);
}

/**
 * Returns the link's text. By default it is the kind, derived from the page's name:
 * `workload-resources/replica-set-v1` gives `ReplicaSet`.
 */
function expandApiReference({ named }: Call): string {
  const kind = getBaseName(named.get('page') ?? '')
    .replace(/-v\d\w*$/, '')
    .replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
  return named.get('text') ?? named.get('anchor') ?? kind;
}

function expandFeatureState({ named, page, texts, line }: Call): Expansion {
  const gate = named.get('feature_gate_name');
  const version = named.get('for_k8s_version') ?? findParameter('version', page);
  const text = gate
    ? `**${texts.featureGate}** \`${gate}\``
    : `**${texts.featureState}** \`Kubernetes ${version} [${named.get('state') ?? ''}]\``;
  return toParagraphs(toRows(text, line), line);
}

function expandVersionCheck({ page, texts }: Call): string {
  const version = findParameter('min-kubernetes-server-version', page);
  return version ? `${texts.needsVersion(version)} ${texts.checkVersion}` : texts.checkVersion;
}

/** Returns the parameter's value, or the placeholder `<name>` for the student to fill in. */
function expandParameter(call: Call): string {
  const name = getArgument(call, 'name');
  const value = findParameter(name, call.page);
  if (value === undefined)
    call.warn(`the parameter ${name} is unknown`, 'set it in the front matter');
  return value ?? `<${name}>`;
}
