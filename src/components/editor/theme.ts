import { HighlightStyle } from '@codemirror/language';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

export const HIGHLIGHT_STYLE = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: [tags.comment, tags.meta, tags.punctuation], color: 'var(--ink3)' },
]);

const tint = (token: string, percent: number) =>
  `color-mix(in srgb, var(--${token}) ${percent}%, transparent)`;
const wavyUnderline = (token: string) => ({
  backgroundImage: 'none',
  textDecoration: `underline wavy var(--${token})`,
  textUnderlineOffset: '3px',
});
const dot = (token: string) => ({ content: 'normal', background: `var(--${token})` });

/** CSS custom properties are inherited by the shadow root, so this follows every site theme. */
export const EDITOR_THEME = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', background: 'var(--bg)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55', fontVariantLigatures: 'none' },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
  // The rest of a wrapped line must not look like a line that lacks its indentation.
  '.cm-line': { paddingLeft: 'calc(8ch + 6px)', textIndent: '-8ch' },
  '.cm-gutters': { background: 'var(--panel)', color: 'var(--ink3)', border: 'none' },
  '.cm-activeLineGutter': { background: 'none', color: 'var(--ink)' },
  '.cm-gutter-lint': { width: '1em' },
  '.cm-lint-marker': { width: '0.55em', height: '0.55em', margin: '0.3em 0.15em' },
  '.cm-lint-marker-error': { ...dot('fail'), borderRadius: '50%' },
  '.cm-lint-marker-warning': dot('wait'),
  '.cm-lintRange-error': wavyUnderline('fail'),
  '.cm-lintRange-warning': wavyUnderline('wait'),
  '.cm-diagnostic-error': { borderLeft: '3px solid var(--fail)' },
  '.cm-diagnostic-warning': { borderLeft: '3px solid var(--wait)' },
  '.cm-tooltip': {
    background: 'var(--bg)',
    color: 'var(--ink)',
    border: '1px solid var(--rule-strong)',
    borderRadius: 'var(--radius)',
    maxWidth: 'min(36em, 90vw)',
  },
  '.cm-panels': { background: 'var(--tty-bg)', color: 'var(--tty-ink)', border: 'none' },
  '.cm-panel': { padding: '4px 10px', fontFamily: 'var(--mono)', whiteSpace: 'pre-wrap' },
  '.cm-card': { padding: '4px 8px', whiteSpace: 'pre-wrap', overflowWrap: 'anywhere' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { fontFamily: 'var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--accent)',
    color: 'var(--on-solid)',
  },
  '.cm-completionDetail': { fontStyle: 'normal', marginLeft: '1.5em' },
  '&.cm-merge-b .cm-changedLine': { backgroundColor: tint('ok', 10) },
  '&.cm-merge-b .cm-changedText': { background: tint('ok', 22) },
  '&.cm-merge-b .cm-changedLineGutter': { background: 'var(--ok)' },
  '.cm-deletedChunk': { backgroundColor: tint('fail', 8) },
  '.cm-deletedChunk del': { textDecoration: 'line-through' },
  '&.cm-merge-b .cm-deletedChunk .cm-deletedText': { background: tint('fail', 18) },
  '&.cm-merge-b .cm-deletedLineGutter': { background: 'var(--fail)' },
});
