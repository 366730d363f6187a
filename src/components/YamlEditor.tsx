/**
 * CodeMirror is large, so import this module only from lazily loaded code.
 */

import './yamlEditor.css';
import { acceptCompletion, autocompletion } from '@codemirror/autocomplete';
import {
  defaultKeymap,
  history,
  historyField,
  historyKeymap,
  indentLess,
  indentMore,
  isolateHistory,
  redo,
  undo,
} from '@codemirror/commands';
import { yaml } from '@codemirror/lang-yaml';
import { syntaxHighlighting } from '@codemirror/language';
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
import { type Ref, useEffect, useImperativeHandle, useLayoutEffect, useRef } from 'react';
import { EDITOR_THEME, HIGHLIGHT_STYLE } from './editor/theme';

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
  /** Vim's or nano's keys, from `useEditorKeys`. Escape then never closes the dialog. */
  readonly keys?: Extension | undefined;
  readonly autoFocus?: boolean;
  readonly ref?: Ref<YamlEditorHandle>;
}

const savedStates = new WeakMap<object, { readonly doc: string }>();
const SERIALIZED_FIELDS = { history: historyField };
const externalChange = Annotation.define<true>();
const dynamicConfig = new Compartment();
const keysConfig = new Compartment();

/**
 * A YAML editor with undo that fills the height of `.code-editor`. Tab indents, except right after
 * Escape, when it leaves.
 */
export default function YamlEditor(props: Props) {
  const { value, label, problems, original, stateKey, keys, ref } = props;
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

  // biome-ignore lint/correctness/useExhaustiveDependencies: a different saved state needs a new editor
  useLayoutEffect(
    () => editor.current?.dispatch({ effects: keysConfig.reconfigure(keys ?? []) }),
    [keys, stateKey],
  );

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

/** Within a line's text, Tab types spaces. Elsewhere it moves the selected lines. */
function indent(view: EditorView): boolean {
  const { doc, selection } = view.state;
  const { empty, head } = selection.main;
  if (!empty || doc.sliceString(doc.lineAt(head).from, head).trim() === '') return indentMore(view);
  view.dispatch(view.state.replaceSelection('  '), { userEvent: 'input' });
  return true;
}

function createExtensions(latest: { readonly current: Props }): Extension {
  function submit({ state }: EditorView): boolean {
    latest.current.onSubmit?.(state.doc.toString());
    return latest.current.onSubmit !== undefined;
  }
  /** How often Escape was pressed since the last other key or click. */
  let escapes = 0;
  /** Tabbing through a page passes its editor without changing the text. */
  let isPassing = false;
  const unlessLeaving = (command: typeof indent) => (view: EditorView) =>
    escapes === 0 && !isPassing && command(view);
  return [
    keysConfig.of([]),
    EditorView.domEventObservers({
      keydown({ key }) {
        if (key === 'Tab' || key === 'Shift') return;
        escapes = key === 'Escape' ? escapes + 1 : 0;
        isPassing = false;
      },
      pointerup() {
        [escapes, isPassing] = [0, false];
      },
      focus({ relatedTarget }) {
        [escapes, isPassing] = [0, relatedTarget !== null && !latest.current.autoFocus];
      },
    }),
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
      { key: 'Tab', run: unlessLeaving(indent), shift: unlessLeaving(indentLess) },
      // A second Escape is left to the surrounding dialog.
      { key: 'Escape', run: () => escapes < 2 || latest.current.keys !== undefined },
      ...defaultKeymap.filter(({ key }) => key !== 'Escape'),
      ...historyKeymap,
      ...lintKeymap.filter(({ key }) => key === 'F8'),
    ]),
    autocompletion({
      icons: false,
      override: [
        async ({ state, pos, explicit }) => {
          if (latest.current.keys !== undefined && !explicit) return null;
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
