/**
 * The only module that imports CodeMirror. It is large, so import it only from lazily loaded code.
 */

import './yamlEditor.css';
import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  isolateHistory,
  redo,
  undo,
} from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, lintKeymap, setDiagnostics } from '@codemirror/lint';
import { unifiedMergeView } from '@codemirror/merge';
import { Annotation, Compartment, EditorState, type Extension, type Text } from '@codemirror/state';
import {
  EditorView,
  highlightActiveLineGutter,
  hoverTooltip,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef } from 'react';

export interface CodeProblem {
  /** Both are 1-based. Without a column the whole line is marked. */
  readonly line: number;
  readonly column?: number;
  readonly message: string;
  readonly isWarning?: boolean;
}

export interface Completions {
  /** The start of the word that a completion replaces. */
  readonly from: number;
  readonly options: readonly { label: string; detail?: string; apply?: string; boost?: number }[];
}

export interface HoverInfo {
  readonly from: number;
  readonly to: number;
  readonly title: string;
  readonly text: string;
}

export interface YamlEditorHandle {
  goTo(line: number, column?: number): void;
  undo(): void;
  redo(): void;
}

interface Props {
  /** A value that differs from the editor's text replaces it, as one undoable step. */
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly label: string;
  /** Reapplied when the array changes; in between, the marks move with the text. */
  readonly problems?: readonly CodeProblem[];
  /** `at` is an offset in `text`. */
  readonly complete?: (text: string, at: number) => Promise<Completions | null>;
  readonly hover?: (text: string, at: number) => HoverInfo | null;
  /** Shows an inline diff against this text. */
  readonly original?: string | undefined;
  /** Called when the user moves the cursor or types. `at` is an offset in `text`. */
  readonly onCursor?: (text: string, at: number) => void;
  /**
   * Called on Ctrl+Enter with the current text. React defers updates from a shadow root, so `value`
   * may be a keystroke behind.
   */
  readonly onSubmit?: (text: string) => void;
  /** Remounting with the same object and text restores the cursor and undo history. */
  readonly stateKey?: object;
  readonly autoFocus?: boolean;
  readonly ref?: Ref<YamlEditorHandle>;
}

const savedStates = new WeakMap<object, { readonly doc: string }>();
const SERIALIZED_FIELDS = { history: historyField };
const externalChange = Annotation.define<true>();
const dynamicConfig = new Compartment();

/**
 * A YAML editor with undo that fills the height of `.code-editor`. Tab leaves it; Ctrl+] and Ctrl+[
 * indent.
 */
export default function YamlEditor(props: Props) {
  const { value, label, problems, original, stateKey, ref } = props;
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const latest = useRef(props);
  latest.current = props;

  useLayoutEffect(() => {
    if (host.current === null) return;
    // Only in a shadow root does CodeMirror avoid a <style> element, which the page's CSP forbids.
    const root =
      host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open', delegatesFocus: true });
    const [doc, extensions] = [latest.current.value, createExtensions(latest)];
    const savedState = stateKey && savedStates.get(stateKey);
    const state =
      savedState?.doc === doc
        ? EditorState.fromJSON(savedState, { extensions }, SERIALIZED_FIELDS)
        : EditorState.create({ doc, extensions });
    const view = new EditorView({ state, root, parent: root });
    editor.current = view;
    return () => {
      if (stateKey) savedStates.set(stateKey, view.state.toJSON(SERIALIZED_FIELDS));
      view.destroy();
    };
  }, [stateKey]);

  // A surrounding dialog opens after this effect and moves the focus, so focus in a microtask.
  useEffect(() => queueMicrotask(() => latest.current.autoFocus && editor.current?.focus()), []);

  useLayoutEffect(() => {
    const view = editor.current;
    if (view === null || view.state.doc.toString() === value) return;
    view.dispatch({
      changes: computeMinimalChange(view.state.doc.toString(), value.replace(/\r\n?/g, '\n')),
      annotations: [externalChange.of(true), isolateHistory.of('full')],
    });
  }, [value]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a different saved state needs a new editor
  useEffect(() => {
    // The merge view keeps its first original until it is removed, so remove it first.
    editor.current?.dispatch({ effects: dynamicConfig.reconfigure([]) });
    editor.current?.dispatch({
      effects: dynamicConfig.reconfigure([
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        original === undefined ? [] : unifiedMergeView({ original, mergeControls: false }),
      ]),
    });
  }, [label, original, stateKey]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: a different saved state needs a new editor
  useEffect(() => {
    const view = editor.current;
    const marks = (problems ?? []).map(({ line, column, message, isWarning }) => ({
      ...(view === null ? { from: 0, to: 0 } : getLineRange(view.state.doc, line, column)),
      message,
      severity: isWarning ? ('warning' as const) : ('error' as const),
    }));
    view?.dispatch(setDiagnostics(view.state, marks));
  }, [problems, stateKey]);

  useImperativeHandle(ref, () => {
    const withView = (action: (view: EditorView) => unknown) => {
      if (editor.current !== null) action(editor.current);
      editor.current?.focus();
    };
    return {
      goTo: (line, column) =>
        withView((view) => {
          const anchor = getLineRange(view.state.doc, line, column).from;
          view.dispatch({
            selection: { anchor },
            effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
          });
        }),
      undo: () => withView(undo),
      redo: () => withView(redo),
    };
  }, []);

  // Events from the shadow root are retargeted to this element; `data-code` marks it as a text
  // field.
  return <div ref={host} className="code-editor" data-code="" />;
}

function getLineRange(doc: Text, line: number, column?: number) {
  const { from, to, text } = doc.line(Math.max(1, Math.min(doc.lines, line)));
  const start = column === undefined ? text.length - text.trimStart().length : column - 1;
  return { from: Math.min(to, from + Math.max(0, start)), to };
}

/** Replaces only the part that differs, so that the cursor and scroll position stay. */
function computeMinimalChange(old: string, next: string) {
  const commonLength = Math.min(old.length, next.length);
  let [from, tail] = [0, 0];
  while (from < commonLength && old[from] === next[from]) from += 1;
  while (from + tail < commonLength && old.at(-1 - tail) === next.at(-1 - tail)) tail += 1;
  return { from, to: old.length - tail, insert: next.slice(from, next.length - tail) };
}

function createExtensions(latest: { readonly current: Props }): Extension {
  function submit({ state }: EditorView): boolean {
    latest.current.onSubmit?.(state.doc.toString());
    return latest.current.onSubmit !== undefined;
  }
  return [
    lintGutter(),
    lineNumbers(),
    highlightActiveLineGutter(),
    history(),
    yaml(),
    EditorView.lineWrapping,
    syntaxHighlighting(HIGHLIGHT_STYLE),
    EDITOR_THEME,
    dynamicConfig.of([]),
    keymap.of([
      { key: 'Mod-Enter', run: submit },
      { key: 'Tab', run: acceptCompletion },
      // Leave Escape to the surrounding dialog.
      ...defaultKeymap.filter(({ key }) => key !== 'Escape'),
      ...historyKeymap,
      ...lintKeymap.filter(({ key }) => key === 'F8'),
    ]),
    autocompletion({
      icons: false,
      override: [
        async ({ state, pos, explicit }) => {
          const result = (await latest.current.complete?.(state.doc.toString(), pos)) ?? null;
          // Do not open the list automatically for an empty word, where it would capture Enter.
          return result !== null && (explicit || result.from < pos) ? result : null;
        },
      ],
    }),
    hoverTooltip(({ state }, at) => {
      const result = latest.current.hover?.(state.doc.toString(), at) ?? null;
      return (
        result && {
          pos: result.from,
          end: result.to,
          above: true,
          create: () => ({ dom: createHoverCard(result) }),
        }
      );
    }),
    EditorView.domEventHandlers({
      // When typing over highlighted text, the browser would keep its color in an inline style,
      // which the page's CSP forbids.
      beforeinput({ inputType, data }, view) {
        if (inputType !== 'insertText' || data === null || view.state.selection.main.empty)
          return false;
        view.dispatch(view.state.replaceSelection(data), {
          userEvent: 'input.type',
          scrollIntoView: true,
        });
        return true;
      },
    }),
    EditorView.updateListener.of(({ docChanged, selectionSet, transactions, state }) => {
      if (transactions.some((transaction) => transaction.annotation(externalChange))) return;
      if (docChanged) latest.current.onChange(state.doc.toString());
      if (docChanged || selectionSet)
        latest.current.onCursor?.(state.doc.toString(), state.selection.main.head);
    }),
  ];
}

function createHoverCard({ title, text }: HoverInfo): HTMLElement {
  const card = Object.assign(document.createElement('div'), { className: 'cm-card' });
  card.append(Object.assign(document.createElement('b'), { textContent: title }), `\n${text}`);
  return card;
}

const HIGHLIGHT_STYLE = HighlightStyle.define([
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
const EDITOR_THEME = EditorView.theme({
  '&': { height: '100%', color: 'var(--ink)', background: 'var(--bg)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.55', fontVariantLigatures: 'none' },
  '.cm-content': { caretColor: 'var(--ink)', padding: '8px 0' },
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
