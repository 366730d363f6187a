/** Vim's keys, with the commands that write and quit. The messages are Vim's. */

import { EditorState, type Extension, Facet } from '@codemirror/state';
import { drawSelection, EditorView, ViewPlugin } from '@codemirror/view';
import { type CodeMirror, getCM, Vim, vim } from '@replit/codemirror-vim';
import type { EditorBuffer } from './types';

const bufferFacet = Facet.define<() => EditorBuffer>();

export function createVimKeys(getBuffer: () => EditorBuffer): Extension {
  return [
    vim({ status: true }),
    // Visual block mode selects a range on each line.
    EditorState.allowMultipleSelections.of(true),
    drawSelection(),
    bufferFacet.of(getBuffer),
    keepFocus,
    VIM_THEME,
  ];
}

/** When a message replaces the command line, the library cannot see the focus in a shadow root. */
const keepFocus = ViewPlugin.define((view) => {
  getCM(view)?.on('dialog', () => {
    if (document.activeElement === document.body) view.focus();
  });
  return {};
});

/** Returns a message for the status line, if there is one. */
type ExCommand = (buffer: EditorBuffer, text: string, isForced: boolean) => string | undefined;

const write: ExCommand = (buffer, text) => {
  buffer.write(text);
  const lines = text.replace(/\n$/, '').split('\n').length;
  return `"${buffer.name}" ${lines}L, ${new Blob([text]).size}B written`;
};
const quit: ExCommand = (buffer, text, isForced) =>
  buffer.isModified(text) && !isForced
    ? 'E37: No write since last change (add ! to override)'
    : void buffer.quit();
const writeAndQuit: ExCommand = (buffer, text) => {
  buffer.write(text);
  return void buffer.quit();
};
const exit: ExCommand = (buffer, text) =>
  (buffer.isModified(text) ? writeAndQuit : quit)(buffer, text, false);

for (const [name, prefix, command] of [
  ['write', 'w', write],
  ['wall', 'wa', write],
  ['quit', 'q', quit],
  ['qall', 'qa', quit],
  ['wqall', 'wq', writeAndQuit],
  ['xit', 'x', exit],
  ['xall', 'xa', exit],
] as const)
  Vim.defineEx(name, prefix, (editor, { argString = '' }) => {
    const { state } = (editor as unknown as CodeMirror).cm6;
    const buffer = state.facet(bufferFacet)[0]?.();
    if (buffer === undefined) return;
    const textContent = ['', buffer.name].includes(argString.replace(/^!/, '').trim())
      ? command(buffer, state.doc.toString(), argString.startsWith('!'))
      : 'Orrery: writing to another file is not simulated; use :wq, then cp';
    if (textContent !== undefined)
      editor.openNotification(
        Object.assign(document.createElement('span'), { textContent, role: 'status' }),
        { bottom: true },
      );
  });
Vim.map('ZZ', ':x<CR>', 'normal');
Vim.map('ZQ', ':q!<CR>', 'normal');
// Guides begin with these settings, which are how this editor always works.
for (const [name, alias] of Object.entries({ number: 'nu', expandtab: 'et', autoindent: 'ai' }))
  Vim.defineOption(name, true, 'boolean', [alias]);
for (const [name, alias] of Object.entries({ tabstop: 'ts', shiftwidth: 'sw', softtabstop: 'sts' }))
  Vim.defineOption(name, 2, 'number', [alias]);
Vim.defineOption('paste', true, 'boolean');

/** The library sets its own colors inline or with the highest precedence. */
const VIM_THEME = EditorView.theme({
  '&.cm-focused .cm-fat-cursor': { background: 'var(--ink)', color: 'var(--bg) !important' },
  '.cm-fat-cursor': { outlineColor: 'var(--ink) !important' },
  '.cm-cursor': { borderLeftColor: 'var(--ink)' },
  '.cm-selectionBackground': {
    background: 'color-mix(in srgb, var(--accent) 25%, transparent) !important',
  },
  '.cm-vim-panel *': { color: 'inherit !important', font: 'inherit !important' },
});
