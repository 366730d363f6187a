/** Turns a part's Markdown into a tree that is safe to show, even if its author is not trusted. */

import { Parser } from 'htmlparser2';
import type { Token } from 'markdown-it';
import type { Picture } from '../labs/types';
import { isMarked, isShellBlock, listGuideLines } from './guideLines';
import { isLocalAddress, toAnchor } from './links';
import { addSaveLines } from './manifests';
import { resolveReference } from './paths';
import { buildQuestions, toLineOfText } from './questions';
import {
  DIRECTIVE,
  DIRECTIVE_TOKEN,
  getSnippet,
  markdownIt,
  SNIPPET_TOKEN,
  type Snippet,
  tokenize,
} from './tokens';
import type { CodeBlock, Directive, GuideElement, GuideNode } from './types';

const KEPT_TAGS = new Set(
  `a b blockquote br code dd del details div dl dt em h1 h2 h3 h4 h5 h6 hr i img ins kbd li mark ol p
  pre s samp small strong sub summary sup table tbody td tfoot th thead tr u ul var`.split(/\s+/),
);
/** These leave only their content. Any other tag, such as `<pod-name>`, is shown as text. */
const UNWRAPPED_TAGS = new Set(
  `abbr article aside big caption center col colgroup figcaption figure font picture section source
  span strike tt wbr`.split(/\s+/),
);
/** White space between their children means nothing, and React refuses it in a table. */
const CONTAINER_TAGS = /^(table|thead|tbody|tfoot|tr|ul|ol|dl)$/;
const HEADING_TAG = /^h[1-6]$/;
const SNIPPET_TAG = 'guide-snippet';
const DIRECTIVE_TAG = 'guide-directive';
const MAX_DEPTH = 40;

interface RenderState {
  readonly snippets: Snippet[];
  readonly directives: Directive[];
}

markdownIt.renderer.rules[SNIPPET_TOKEN] = (tokens, i, _options, env) => {
  const { snippets } = env as unknown as RenderState;
  snippets.push(...tokens.slice(i, i + 1).map(getSnippet));
  return `<${SNIPPET_TAG}></${SNIPPET_TAG}>`;
};
markdownIt.renderer.rules[DIRECTIVE_TOKEN] = (tokens, i, _options, env) =>
  renderDirective(tokens[i], env as unknown as RenderState);
markdownIt.renderer.rules.html_inline = (tokens, i, _options, env) => {
  const html = tokens[i]?.content ?? '';
  if (DIRECTIVE.test(html)) return renderDirective(tokens[i], env as unknown as RenderState);
  const tag = /^<\/?([\w-]+)/.exec(html)?.[1]?.toLowerCase() ?? '';
  if (KEPT_TAGS.has(tag)) return html;
  return UNWRAPPED_TAGS.has(tag) || html.startsWith('<!--')
    ? ''
    : markdownIt.utils.escapeHtml(html);
};

function renderDirective(token: Token | undefined, { directives }: RenderState): string {
  const [, name = '', argument = ''] = DIRECTIVE.exec(token?.content ?? '') ?? [];
  const line = (token?.map?.[0] ?? 0) + 1;
  directives.push({ kind: 'directive', name: name.toLowerCase(), argument: argument.trim(), line });
  return `<${DIRECTIVE_TAG}></${DIRECTIVE_TAG}>`;
}

interface Context {
  /** The Markdown file, from whose folder pictures are looked up. */
  readonly file: string;
  readonly pictures?: readonly Picture[] | undefined;
}

export function parseGuideText(markdown: string, context: Context = { file: '' }): GuideNode[] {
  return readGuideText(markdown, context).nodes;
}

/** Also returns what is wrong with the text's questions. */
export function readGuideText(markdown: string, context: Context = { file: '' }) {
  const snippets: Snippet[] = [];
  const directives: Directive[] = [];
  const state = { snippets, directives };
  const html = markdownIt.renderer.render(tokenize(markdown), markdownIt.options, state);
  const hasMarks = snippets.some(isMarked);
  const written = snippets.map((snippet) => toCodeBlock(snippet, hasMarks));
  const blocks = addSaveLines(written, snippets).reverse();
  const root: GuideNode[] = [];
  /** The children of each open element. One that is not kept shares those of its parent. */
  const open = [root];
  const tags = [''];
  new Parser({
    onopentag(tag, attributes) {
      const siblings = open.at(-1) ?? root;
      const block = tag === SNIPPET_TAG ? blocks.pop() : undefined;
      if (block) siblings.push(block);
      if (tag === DIRECTIVE_TAG) siblings.push(...directives.splice(0, 1));
      const children: GuideNode[] = [];
      const isKept = KEPT_TAGS.has(tag) && open.length < MAX_DEPTH;
      const element = isKept ? toElement(tag, attributes, children, context) : null;
      if (element !== null) siblings.push(element);
      open.push(element === null ? siblings : children);
      tags.push(tag);
    },
    ontext(text) {
      if (text.trim() !== '' || !CONTAINER_TAGS.test(tags.at(-1) ?? '')) open.at(-1)?.push(text);
    },
    onclosetag() {
      open.pop();
      tags.pop();
    },
  }).end(html);
  return buildQuestions(tidy(root));
}

function toCodeBlock(snippet: Snippet, hasMarks: boolean): CodeBlock {
  const { text, language, words, isInline, line } = snippet;
  const file = words.find((word) => word.startsWith('file='))?.slice('file='.length);
  return {
    kind: 'code',
    ...{ text, language, isInline, line: line + 1, guideLines: listGuideLines(snippet, hasMarks) },
    ...(file && { file }),
    isShell: isShellBlock(snippet),
    interrupts: words.includes('interrupt'),
    mustFail: words.includes('fails'),
    isSolution: words.includes('solution'),
  };
}

/** Returns null for a link that leads nowhere. A picture that is not the guide's own is not loaded. */
function toElement(
  tag: string,
  written: Readonly<Record<string, string>>,
  children: GuideNode[],
  { file, pictures = [] }: Context,
): GuideElement | null {
  const canBeTarget = tag === 'a' || HEADING_TAG.test(tag);
  const anchor = canBeTarget ? (written.id ?? written.name)?.normalize('NFC') : undefined;
  const create = (name: string, attributes: GuideElement['attributes']): GuideElement => ({
    kind: 'element',
    tag: name,
    attributes,
    children,
    ...(anchor && { anchor }),
  });
  const { href = '', src = '', alt = '', title } = written;
  const isWebAddress = (url: string) => /^(https?:\/\/|mailto:)/i.test(url);
  if (tag === 'a') {
    if (isWebAddress(href)) return create(tag, { href, ...(title && { title }) });
    if (isLocalAddress(href)) return { ...create(tag, {}), link: href };
    return anchor ? create(tag, {}) : null;
  }
  if (tag === 'img') {
    const path = resolveReference(file, src);
    const isEmbedded = /^data:image\/(png|jpeg|gif|webp);base64,/.test(src);
    const url = isEmbedded ? src : pictures.find((picture) => picture.path === path)?.url;
    if (url !== undefined) return create(tag, { src: url, alt });
    children.push(alt || src.slice(0, 200));
    return isWebAddress(src) ? create('a', { href: src }) : create('em', {});
  }
  const getNumber = (name: string) => Math.min(Number.parseInt(written[name] ?? '', 10), 1_000);
  const isCell = tag === 'td' || tag === 'th';
  return create(tag, {
    ...(tag === 'details' && 'open' in written && { open: true }),
    ...(tag === 'ol' && getNumber('start') >= 0 && { start: getNumber('start') }),
    ...(isCell && getNumber('colspan') > 1 && { colSpan: getNumber('colspan') }),
    ...(isCell && getNumber('rowspan') > 1 && { rowSpan: getNumber('rowspan') }),
  });
}

const isBlank = (node: GuideNode) =>
  typeof node === 'string' ? node.trim() === '' : node.kind === 'element' && node.tag === 'br';
const isBlock = (node: GuideNode) =>
  typeof node !== 'string' &&
  (node.kind === 'code'
    ? !node.isInline
    : node.kind === 'element' && /^(summary|li|d[dt]|t[rdh]|tbody|thead)$/.test(node.tag));

/** HTML inside Markdown leaves paragraphs that are empty, or that wrap a `<summary>` or a block. */
function tidy(nodes: readonly GuideNode[]): GuideNode[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string' || node.kind !== 'element') return node;
    const children = tidy(node.children);
    if (HEADING_TAG.test(node.tag))
      return { ...node, children, anchor: node.anchor ?? toAnchor(toLineOfText(children)) };
    if (node.tag === 'p' && children.every(isBlank)) return [];
    return node.tag === 'p' && children.some(isBlock) ? children : { ...node, children };
  });
}
