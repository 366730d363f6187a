/**
 * Renders a section of a guide as HTML, in which code and `<!-- orrery: … -->` directives are empty
 * placeholder elements. The HTML is not sanitized; `markdown.ts` does that.
 */

import type { Env, Token } from 'markdown-it';
import { FOOTNOTE_TOKEN, type Footnotes, getFootnotes, WIDGET_TOKEN } from './githubRules';
import { FOOTNOTE_ANCHOR_PREFIX } from './links';
import {
  DIRECTIVE,
  DIRECTIVE_TOKEN,
  getSnippet,
  markdownIt,
  SNIPPET_TOKEN,
  type Snippet,
  tokenize,
} from './tokens';
import type { Directive } from './types';
import { formatWidgetTags, WIDGET_TAG } from './widgets';

export const KEPT_TAGS = new Set(
  `a b blockquote br code dd del details div dl dt em h1 h2 h3 h4 h5 h6 hr i img ins kbd li mark ol p
  pre s samp small strong sub summary sup table tbody td tfoot th thead tr u ul var`.split(/\s+/),
);
/**
 * These tags are removed, but their content is kept. A tag that is in neither list, such as
 * `<pod-name>`, is shown as text.
 */
const UNWRAPPED_TAGS = new Set(
  `abbr article aside big caption center col colgroup figcaption figure font picture section source
  span strike tt wbr`.split(/\s+/),
);
export const SNIPPET_TAG = 'guide-snippet';
export const DIRECTIVE_TAG = 'guide-directive';

/** The content that was replaced by placeholder elements, in the order of the HTML. */
interface Collected {
  readonly snippets: Snippet[];
  readonly directives: Directive[];
  /** The number of each footnote that the text has referred to, by its label. */
  readonly footnoteNumbers: Map<string, number>;
}

export function renderHtml(markdown: string): Collected & { readonly html: string } {
  const parserEnv: Env = {};
  const tokens = tokenize(markdown, parserEnv);
  const collected: Collected = { snippets: [], directives: [], footnoteNumbers: new Map() };
  const body = markdownIt.renderer.render(tokens, markdownIt.options, { ...collected });
  return { ...collected, html: body + renderFootnotes(getFootnotes(parserEnv), collected) };
}

function renderFootnotes(footnotes: Footnotes, collected: Collected): string {
  const items = [...collected.footnoteNumbers].map(([label, number]) => {
    const text = markdownIt.renderInline(footnotes.get(label) ?? '', { ...collected });
    return `<li><a id="${FOOTNOTE_ANCHOR_PREFIX}${number}"></a>${text}</li>`;
  });
  const [opening, closing] = formatWidgetTags({ type: 'footnotes' });
  return items.length === 0 ? '' : `${opening}<ol>${items.join('')}</ol>${closing}`;
}

function setRule(type: string, render: (token: Token, collected: Collected) => string): void {
  markdownIt.renderer.rules[type] = (tokens, i, _options, env) => {
    const token = tokens[i];
    // markdown-it passes each rule the `env` given to `render`, which here is a `Collected`.
    return token ? render(token, env as unknown as Collected) : '';
  };
}

function renderDirective({ content, map }: Token, { directives }: Collected): string {
  const [, name = '', argument = ''] = DIRECTIVE.exec(content) ?? [];
  const line = (map?.[0] ?? 0) + 1;
  directives.push({ kind: 'directive', name: name.toLowerCase(), argument: argument.trim(), line });
  return `<${DIRECTIVE_TAG}></${DIRECTIVE_TAG}>`;
}

setRule(DIRECTIVE_TOKEN, renderDirective);
setRule(WIDGET_TOKEN, ({ content }) => content);
setRule(SNIPPET_TOKEN, (token, { snippets }) => {
  snippets.push(getSnippet(token));
  return `<${SNIPPET_TAG}></${SNIPPET_TAG}>`;
});
setRule(FOOTNOTE_TOKEN, ({ content: label }, { footnoteNumbers }) => {
  const number = footnoteNumbers.get(label) ?? footnoteNumbers.size + 1;
  footnoteNumbers.set(label, number);
  return `<sup><a href="#${FOOTNOTE_ANCHOR_PREFIX}${number}">${number}</a></sup>`;
});
setRule('html_inline', (token, collected) => {
  const html = token.content;
  if (DIRECTIVE.test(html)) return renderDirective(token, collected);
  const tag = /^<\/?([\w-]+)/.exec(html)?.[1]?.toLowerCase() ?? '';
  if (KEPT_TAGS.has(tag) || WIDGET_TAG.test(html)) return html;
  const isDropped = UNWRAPPED_TAGS.has(tag) || html.startsWith('<!--');
  return isDropped ? '' : markdownIt.utils.escapeHtml(html);
});
