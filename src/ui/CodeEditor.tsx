import './codeEditor.css';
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

/** The one file that knows CodeMirror. It is large: import it only from what is fetched later. */

export interface CodeProblem {
  /** Both count from 1. Without a column the whole line is marked. */
  readonly line: number;
  readonly column?: number;
  readonly message: string;
  readonly isWarning?: boolean;
}

export interface Completions {
  /** Where the word begins that a choice replaces. */
  readonly from: number;
  readonly options: readonly { label: string; detail?: string; apply?: string; boost?: number }[];
}

export interface Hovered {
  readonly from: number;
  readonly to: number;
  readonly title: string;
  readonly text: string;
}

export interface CodeHandle {
  goTo(line: number, column?: number): void;
  undo(): void;
  redo(): void;
}

interface Props {
  /** A value that is not what was typed replaces the text, as one step that can be undone. */
  readonly value: string;
  readonly onChange: (text: string) => void;
  readonly label: string;
  /** Marked again whenever it is another list; in between the marks move with the text. */
  readonly problems?: readonly CodeProblem[];
  /** `at` is an offset in `text`. */
  readonly complete?: (text: string, at: number) => Promise<Completions | null>;
  readonly hover?: (text: string, at: number) => Hovered | null;
  /** Shows the difference to this text between the lines. */
  readonly original?: string | undefined;
  /** Somebody has moved the cursor or typed; `at` is an offset in `text`. */
  readonly onCursor?: (text: string, at: number) => void;
  /** Ctrl+Enter, with the text as it is: React is in no hurry about a shadow root, and `value` may be a key behind. */
  readonly onSubmit?: (text: string) => void;
  /** Whoever comes back with the same object and the same text finds cursor and undo as they were. */
  readonly memory?: object;
  readonly takesFocus?: boolean;
  readonly ref?: Ref<CodeHandle>;
}

const remembered = new WeakMap<object, { readonly doc: string }>();
const KEPT = { history: historyField };
const fromOutside = Annotation.define<true>();
const changing = new Compartment();

/** YAML with undo. It is as high as its place (`.code-editor`). Tab leaves it; Ctrl+] and Ctrl+[ indent. */
export default function CodeEditor(props: Props) {
  const { value, label, problems, original, memory, ref } = props;
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<EditorView>(null);
  const latest = useRef(props);
  latest.current = props;

  useLayoutEffect(() => {
    if (host.current === null) return;
    // Only in a shadow root does CodeMirror make its styles without a <style>, which the page's policy forbids.
    const root =
      host.current.shadowRoot ?? host.current.attachShadow({ mode: 'open', delegatesFocus: true });
    const [doc, extensions] = [latest.current.value, extensionsOf(latest)];
    const before = memory && remembered.get(memory);
    const state =
      before?.doc === doc
        ? EditorState.fromJSON(before, { extensions }, KEPT)
        : EditorState.create({ doc, extensions });
    const view = new EditorView({ state, root, parent: root });
    editor.current = view;
    return () => {
      if (memory) remembered.set(memory, view.state.toJSON(KEPT));
      view.destroy();
    };
  }, [memory]);

  // A dialog around it opens after this effect, and gives the focus away.
  useEffect(() => queueMicrotask(() => latest.current.takesFocus && editor.current?.focus()), []);

  useLayoutEffect(() => {
    const view = editor.current;
    if (view === null || view.state.doc.toString() === value) return;
    view.dispatch({
      changes: changeBetween(view.state.doc.toString(), value.replace(/\r\n?/g, '\n')),
      annotations: [fromOutside.of(true), isolateHistory.of('full')],
    });
  }, [value]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another memory is another editor
  useEffect(() => {
    // The merge view keeps its first original for as long as it is there.
    editor.current?.dispatch({ effects: changing.reconfigure([]) });
    editor.current?.dispatch({
      effects: changing.reconfigure([
        EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
        original === undefined ? [] : unifiedMergeView({ original, mergeControls: false }),
      ]),
    });
  }, [label, original, memory]);

  // biome-ignore lint/correctness/useExhaustiveDependencies: another memory is another editor
  useEffect(() => {
    const view = editor.current;
    const marks = (problems ?? []).map(({ line, column, message, isWarning }) => ({
      ...(view === null ? { from: 0, to: 0 } : rangeOf(view.state.doc, line, column)),
      message,
      severity: isWarning ? ('warning' as const) : ('error' as const),
    }));
    view?.dispatch(setDiagnostics(view.state, marks));
  }, [problems, memory]);

  useImperativeHandle(ref, () => {
    const withView = (use: (view: EditorView) => unknown) => {
      if (editor.current !== null) use(editor.current);
      editor.current?.focus();
    };
    return {
      goTo: (line, column) =>
        withView((view) => {
          const anchor = rangeOf(view.state.doc, line, column).from;
          view.dispatch({
            selection: { anchor },
            effects: EditorView.scrollIntoView(anchor, { y: 'center' }),
          });
        }),
      undo: () => withView(undo),
      redo: () => withView(redo),
    };
  }, []);

  // From outside, keys and pastes seem to happen to this element: `data-code` tells the page that it is a field.
  return <div ref={host} className="code-editor" data-code="" />;
}

function rangeOf(doc: Text, line: number, column?: number) {
  const { from, to, text } = doc.line(Math.max(1, Math.min(doc.lines, line)));
  const start = column === undefined ? text.length - text.trimStart().length : column - 1;
  return { from: Math.min(to, from + Math.max(0, start)), to };
}

/** Only what differs is replaced, so that the cursor and the scroll stay. */
function changeBetween(old: string, next: string) {
  const most = Math.min(old.length, next.length);
  let [from, tail] = [0, 0];
  while (from < most && old[from] === next[from]) from += 1;
  while (from + tail < most && old.at(-1 - tail) === next.at(-1 - tail)) tail += 1;
  return { from, to: old.length - tail, insert: next.slice(from, next.length - tail) };
}

function extensionsOf(latest: { readonly current: Props }): Extension {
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
    syntaxHighlighting(INKS),
    LOOK,
    changing.of([]),
    keymap.of([
      { key: 'Mod-Enter', run: submit },
      { key: 'Tab', run: acceptCompletion },
      // Escape belongs to whatever the editor stands in.
      ...defaultKeymap.filter(({ key }) => key !== 'Escape'),
      ...historyKeymap,
      ...lintKeymap.filter(({ key }) => key === 'F8'),
    ]),
    autocompletion({
      icons: false,
      override: [
        async ({ state, pos, explicit }) => {
          const found = (await latest.current.complete?.(state.doc.toString(), pos)) ?? null;
          // Unasked and with nothing typed, a list would take Enter away.
          return found !== null && (explicit || found.from < pos) ? found : null;
        },
      ],
    }),
    hoverTooltip(({ state }, at) => {
      const found = latest.current.hover?.(state.doc.toString(), at) ?? null;
      return (
        found && {
          pos: found.from,
          end: found.to,
          above: true,
          create: () => ({ dom: cardOf(found) }),
        }
      );
    }),
    EditorView.domEventHandlers({
      // Typing over coloured words, the browser would keep their colour in a style, which the page's policy forbids.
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
      if (transactions.some((one) => one.annotation(fromOutside))) return;
      if (docChanged) latest.current.onChange(state.doc.toString());
      if (docChanged || selectionSet)
        latest.current.onCursor?.(state.doc.toString(), state.selection.main.head);
    }),
  ];
}

function cardOf({ title, text }: Hovered): HTMLElement {
  const card = Object.assign(document.createElement('div'), { className: 'cm-card' });
  card.append(Object.assign(document.createElement('b'), { textContent: title }), `\n${text}`);
  return card;
}

const INKS = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: [tags.comment, tags.meta, tags.punctuation], color: 'var(--ink3)' },
]);

const tint = (token: string, percent: number) =>
  `color-mix(in srgb, var(--${token}) ${percent}%, transparent)`;
const marked = (token: string) => ({
  backgroundImage: 'none',
  textDecoration: `underline wavy var(--${token})`,
  textUnderlineOffset: '3px',
});
const dot = (token: string) => ({ content: 'normal', background: `var(--${token})` });

/** Tokens reach into a shadow root, so every theme of the site is one here. */
const LOOK = EditorView.theme({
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
  '.cm-lintRange-error': marked('fail'),
  '.cm-lintRange-warning': marked('wait'),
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
