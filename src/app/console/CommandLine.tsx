import { type KeyboardEvent, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { Tool } from '../../player/types';
import { isPlaying } from '../../store/playback';
import { changeView } from '../../store/store';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import { texts } from './consoleTexts';
import { A_WHILE, clear, enter, letPass, seat } from './operator';
import { completed, linesIn } from './pastedLines';

interface Props {
  readonly tool: Tool;
  /** A command of the viewer's has not ended. */
  readonly isRunning: boolean;
  readonly isNarrow: boolean;
  readonly onInterrupt: () => void;
}

/** Completions that are listed. */
const LISTED = 60;

/** The line that is being typed, with a shell's keys. */
export function CommandLine({ tool, isRunning, isNarrow, onInterrupt }: Props) {
  const orrery = useOrrery();
  const { store, session } = orrery;
  const words = texts[useOrreryState(({ view }) => view.lang)];
  const plays = useOrreryState(({ playback }) => isPlaying(playback));
  const handed = useOrreryState(({ view }) => view.consoleLine);
  const isBusy = useStore(seat, (state) => state.isBusy);
  const field = useRef<HTMLTextAreaElement>(null);
  const [text, setText] = useState('');
  const [offered, setOffered] = useState<readonly string[]>([]);
  /** How far ↑ has gone back, and what stood in the field before. */
  const recalled = useRef({ back: 0, draft: '' });
  const caret = useRef<number | null>(null);

  function put(next: string, at = next.length): void {
    caret.current = at;
    setText(next);
    setOffered([]);
  }
  useLayoutEffect(() => {
    if (caret.current !== null) field.current?.setSelectionRange(caret.current, caret.current);
    caret.current = null;
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only what is handed over matters
  useEffect(() => {
    if (handed === null) return;
    if (handed !== '') put(handed);
    field.current?.focus();
    changeView(store, { consoleLine: null });
  }, [handed]);
  // A console that opens by itself invites typing, and elsewhere each letter is a shortcut.
  useEffect(() => {
    const { view, run } = store.getState();
    // A frame would take the keys from its host, a touch screen would raise its keyboard.
    const isGuest = window.top !== window || view.role !== 'own';
    if (view.consoleOpen !== null || isGuest || matchMedia('(pointer: coarse)').matches) return;
    // Whoever is typing elsewhere, or has opened it by a deed, keeps the focus.
    const kept = run?.input.actions.length ? 'body *' : 'input, textarea, dialog *';
    if (!document.activeElement?.matches(kept)) field.current?.focus({ preventScroll: true });
  }, [store]);

  /** Puts something in the place of the word before the caret. */
  function replaceWord(change: (word: string) => string): void {
    const { value = '', selectionStart = 0 } = field.current ?? {};
    const before = value.slice(0, selectionStart).replace(/\S*$/, change);
    put(before + value.slice(selectionStart), before.length);
  }

  async function complete({ value, selectionStart }: HTMLTextAreaElement): Promise<void> {
    const before = value.slice(0, selectionStart);
    const found = await session.query('completions', { tool, before }).catch(() => []);
    // Whoever has typed on does not want it any more.
    if (field.current?.value !== value) return;
    replaceWord((word) => completed(word, found));
    if (found.length > 1) setOffered(found);
  }

  function recall(by: 1 | -1): void {
    const { history } = seat.getState();
    const { back, draft } = recalled.current;
    const next = Math.min(Math.max(0, back + by), history.length);
    recalled.current = { back: next, draft: back === 0 ? text : draft };
    put(next === 0 ? recalled.current.draft : (history.at(-next) ?? ''));
  }

  /** False = the command is not finished, and Enter begins its next line. */
  function submit(): boolean {
    const lines = linesIn(text, tool);
    if (lines === null) return false;
    if (text !== '') void enter(orrery, lines);
    else if (!plays && !isBusy) void letPass(orrery, A_WHILE);
    recalled.current.back = 0;
    put('');
    return true;
  }

  /** Whether the key was the console's. */
  function press({
    key,
    code,
    ctrlKey,
    shiftKey,
    currentTarget: own,
  }: KeyboardEvent<HTMLTextAreaElement>): boolean {
    const { selectionStart: from, selectionEnd: to } = own;
    // By its place where the keyboard writes Hangul.
    const letter = /^[a-z]$/.test(key) ? key : code.slice(3).toLowerCase();
    if (shiftKey) return false;
    if (key === 'Enter') return submit();
    // From an empty line Tab goes on through the page.
    if (key === 'Tab' && text !== '') void complete(own);
    else if (key === 'ArrowUp' && !text.slice(0, from).includes('\n')) recall(1);
    else if (key === 'ArrowDown' && !text.slice(to).includes('\n')) recall(-1);
    else if (key === 'Escape' && offered.length > 0) setOffered([]);
    else if (key === 'Escape') document.getElementById('stage')?.focus();
    else if (key === '`' && text === '') {
      changeView(store, { consoleOpen: false });
      document.getElementById('stage')?.focus();
    } else if (ctrlKey && letter === 'l') void clear(orrery, tool).catch(() => undefined);
    else if (ctrlKey && letter === 'u') put(text.slice(from), 0);
    else if (ctrlKey && letter === 'c' && from === to) {
      if (isRunning && text === '') onInterrupt();
      put('');
    } else return false;
    return true;
  }

  const hint = isRunning ? words.runs : plays ? words.plays : words.stands(A_WHILE);
  return (
    <>
      <div className="dock-line dock-prompt">
        <textarea
          ref={field}
          className="mono"
          rows={text.split('\n').length}
          value={text}
          aria-label={words.field(tool)}
          placeholder={isBusy ? '' : isNarrow ? words.short : hint}
          spellCheck={false}
          autoCapitalize="off"
          autoComplete="off"
          autoCorrect="off"
          enterKeyHint="send"
          onChange={({ target }) => {
            setText(target.value);
            setOffered([]);
          }}
          onKeyDown={(event) => {
            if (!event.nativeEvent.isComposing && press(event)) event.preventDefault();
          }}
        />
        {isRunning && !isBusy && (
          <span className="dock-margin">
            <button type="button" className="link" onClick={onInterrupt}>
              {words.stop}
            </button>
          </span>
        )}
      </div>
      <div className="dock-offered mono" role="status" lang="en">
        {offered.slice(0, LISTED).map((one) => (
          <button
            key={one}
            type="button"
            tabIndex={-1}
            onClick={() => {
              replaceWord((word) => completed(word, [one]));
              field.current?.focus();
            }}
          >
            {one}
          </button>
        ))}
        {offered.length > LISTED && <span>{words.more(offered.length - LISTED)}</span>}
      </div>
    </>
  );
}
