import { useContext, useEffect } from 'react';
import { OrreryContext } from './orrery';

/** Keys and what they do. The list that `?` shows is this list, so the two cannot disagree. */

export type Command =
  | 'playPause'
  | 'stepBack'
  | 'stepForward'
  | 'rawBack'
  | 'rawForward'
  | 'lessonBack'
  | 'lessonForward'
  | 'start'
  | 'end'
  | 'slower'
  | 'faster'
  | 'inspector'
  | 'table'
  | 'motion'
  | 'compress'
  | 'panel1'
  | 'panel2'
  | 'maximize'
  | 'cause'
  | 'effect'
  | 'why'
  | 'undo'
  | 'redo'
  | 'bookmark'
  | 'marks'
  | 'split'
  | 'cutMode'
  | 'propose'
  | 'console'
  | 'palette'
  | 'share'
  | 'present'
  | 'qr'
  | 'depth'
  | 'black'
  | 'speaker'
  | 'class'
  | 'escape'
  | 'help';

/** What keys do while a lesson is watched; `answer3` = the third option of what is asked. */
export type LessonCommand =
  | 'next'
  | 'back'
  | 'again'
  | 'toggle'
  | `answer${number}`
  | 'unfold'
  | 'table'
  | 'language'
  | 'explore'
  | 'black';

/** The part of a keyboard event that decides. */
export interface KeyPress {
  readonly key: string;
  /** Where the key lies; tells the letter while the keyboard writes Hangul. */
  readonly code?: string;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
}

/** Names of what keys do, as the list of keys has them. */
export type KeyText =
  | 'playPause'
  | 'step'
  | 'raw'
  | 'lesson'
  | 'ends'
  | 'rate'
  | 'inspector'
  | 'table'
  | 'motion'
  | 'compress'
  | 'panel'
  | 'cause'
  | 'why'
  | 'undo'
  | 'split'
  | 'bookmark'
  | 'marks'
  | 'cut'
  | 'propose'
  | 'console'
  | 'maximize'
  | 'palette'
  | 'share'
  | 'present'
  | 'qr'
  | 'depth'
  | 'escape'
  | 'help'
  | 'next'
  | 'back'
  | 'again'
  | 'answer'
  | 'card'
  | 'unfold'
  | 'language'
  | 'speaker'
  | 'class'
  | 'black';

export interface KeyRow<C extends string = Command> {
  readonly text: KeyText;
  /** As printed on the keys. */
  readonly caps: readonly string[];
  /** Written as in `pressName`. */
  readonly presses: Readonly<Record<string, C>>;
}

export const keyRows: readonly KeyRow[] = [
  { text: 'playPause', caps: ['Space', 'K'], presses: { ' ': 'playPause', k: 'playPause' } },
  {
    text: 'step',
    caps: ['←', '→'],
    presses: { arrowleft: 'stepBack', arrowright: 'stepForward' },
  },
  {
    text: 'raw',
    caps: ['Alt ←', 'Alt →'],
    presses: { 'alt+arrowleft': 'rawBack', 'alt+arrowright': 'rawForward' },
  },
  {
    text: 'lesson',
    caps: ['Shift ←', 'Shift →', 'PageUp', 'PageDown'],
    presses: {
      'shift+arrowleft': 'lessonBack',
      'shift+arrowright': 'lessonForward',
      pageup: 'lessonBack',
      pagedown: 'lessonForward',
    },
  },
  { text: 'ends', caps: ['Home', 'End'], presses: { home: 'start', end: 'end' } },
  { text: 'rate', caps: ['<', '>'], presses: { '<': 'slower', '>': 'faster' } },
  {
    text: 'cause',
    caps: ['[', ']'],
    presses: { '[': 'cause', ']': 'effect' },
  },
  { text: 'why', caps: ['Y'], presses: { y: 'why' } },
  {
    text: 'undo',
    caps: ['Ctrl Z', 'Ctrl Shift Z'],
    presses: {
      'ctrl+z': 'undo',
      'ctrl+shift+z': 'redo',
      'ctrl+y': 'redo',
    },
  },
  { text: 'split', caps: ['D'], presses: { d: 'split' } },
  { text: 'bookmark', caps: ['B'], presses: { b: 'bookmark' } },
  { text: 'marks', caps: ['Shift B'], presses: { 'shift+b': 'marks' } },
  { text: 'cut', caps: ['X'], presses: { x: 'cutMode' } },
  { text: 'propose', caps: ['C'], presses: { c: 'propose' } },
  { text: 'console', caps: ['`'], presses: { '`': 'console' } },
  {
    text: 'panel',
    caps: ['1', '2'],
    presses: { '1': 'panel1', '2': 'panel2' },
  },
  { text: 'maximize', caps: ['Z'], presses: { z: 'maximize' } },
  { text: 'inspector', caps: ['I'], presses: { i: 'inspector' } },
  { text: 'table', caps: ['T'], presses: { t: 'table' } },
  { text: 'motion', caps: ['M'], presses: { m: 'motion' } },
  { text: 'compress', caps: ['G'], presses: { g: 'compress' } },
  {
    text: 'palette',
    caps: ['/', 'Ctrl K'],
    presses: { '/': 'palette', 'ctrl+k': 'palette' },
  },
  { text: 'share', caps: ['L'], presses: { l: 'share' } },
  { text: 'present', caps: ['P'], presses: { p: 'present' } },
  { text: 'qr', caps: ['Q'], presses: { q: 'qr' } },
  { text: 'depth', caps: ['E'], presses: { e: 'depth' } },
  { text: 'black', caps: ['.'], presses: { '.': 'black' } },
  { text: 'speaker', caps: ['S'], presses: { s: 'speaker' } },
  { text: 'class', caps: ['Shift S'], presses: { 'shift+s': 'class' } },
  { text: 'escape', caps: ['Esc'], presses: { escape: 'escape' } },
  { text: 'help', caps: ['?'], presses: { '?': 'help' } },
];

/** While a lesson is watched. What a clicker sends is among them: the Page keys, `.` and B. */
export const lessonRows: readonly KeyRow<LessonCommand>[] = [
  { text: 'next', caps: ['→', 'PageDown'], presses: { arrowright: 'next', pagedown: 'next' } },
  { text: 'back', caps: ['←', 'PageUp'], presses: { arrowleft: 'back', pageup: 'back' } },
  { text: 'again', caps: ['R'], presses: { r: 'again' } },
  { text: 'playPause', caps: ['Space'], presses: { ' ': 'toggle' } },
  {
    text: 'answer',
    caps: ['1', '…', '9'],
    presses: Object.fromEntries(
      [1, 2, 3, 4, 5, 6, 7, 8, 9].map((digit) => [digit, `answer${digit}`] as const),
    ),
  },
  // The browser's own.
  { text: 'card', caps: ['Tab', 'Enter'], presses: {} },
  { text: 'unfold', caps: ['V'], presses: { v: 'unfold' } },
  { text: 'table', caps: ['T'], presses: { t: 'table' } },
  { text: 'language', caps: ['L'], presses: { l: 'language' } },
  { text: 'depth', caps: ['E'], presses: { e: 'explore' } },
  { text: 'black', caps: ['.', 'B'], presses: { '.': 'black', b: 'black' } },
];

/** What can be done on every page. */
const ANYWHERE: ReadonlySet<Command> = new Set([
  'help',
  'palette',
  'motion',
  'speaker',
  'class',
  'present',
  'qr',
  'escape',
]);

/** The rows of the list that hold on every page. */
export const everywhereRows: readonly KeyRow[] = keyRows.filter(({ presses }) =>
  Object.values(presses).some((command) => ANYWHERE.has(command)),
);

const commands = mapOf(keyRows);
const lessonCommands = mapOf(lessonRows);

function mapOf<C extends string>(rows: readonly KeyRow<C>[]): ReadonlyMap<string, C> {
  return new Map(rows.flatMap(({ presses }) => Object.entries(presses)));
}

/** Finds the command of a key press; null = none. */
export type Finder<C> = (typed: KeyPress, characters?: boolean) => C | null;

export const commandFor: Finder<Command> = (typed, characters) =>
  findIn(commands, typed, characters);

export const lessonCommandFor: Finder<LessonCommand> = (typed, characters) =>
  findIn(lessonCommands, typed, characters);

/** Where no run is explored. */
export const anywhereCommandFor: Finder<Command> = (typed, characters) => {
  const command = commandFor(typed, characters);
  return command !== null && ANYWHERE.has(command) ? command : null;
};

/**
 * Without `characters` keys that print something mean nothing (WCAG 2.1.4), Space and combinations with Ctrl
 * excepted.
 */
function findIn<C>(known: ReadonlyMap<string, C>, typed: KeyPress, characters = true): C | null {
  // An event keeps its parts on its prototype: it cannot be spread.
  const { altKey, shiftKey, ctrlKey, metaKey } = typed;
  const press = { key: latin(typed), altKey, shiftKey, ctrlKey, metaKey };
  const isCharacter = press.key.length === 1 && press.key !== ' ';
  if (isCharacter && !characters && !press.ctrlKey && !press.metaKey) return null;
  const name = pressName(press);
  // A capital letter is the letter, unless Shift makes another command of it.
  const found = known.get(name) ?? known.get(name.replace(/^shift\+(?=.$)/, ''));
  return found ?? null;
}

/** With Korean input on, the K key prints ㅏ; it is the K key all the same. */
function latin({ key, code = '' }: KeyPress): string {
  const isHangul = /^[ㄱ-ㅣ]$/.test(key) || key === 'Process';
  return isHangul && code.startsWith('Key') ? code.slice(3).toLowerCase() : key;
}

/**
 * Ctrl and Cmd are one. Shift is part of the name only where it is not already in what the key prints:
 * `?` is shifted as it is.
 */
function pressName({ key, altKey, shiftKey, ctrlKey, metaKey }: KeyPress): string {
  const isSign = key.length === 1 && key.toLowerCase() === key.toUpperCase();
  const ctrl = ctrlKey || metaKey ? 'ctrl+' : '';
  return `${ctrl}${altKey ? 'alt+' : ''}${shiftKey && !isSign ? 'shift+' : ''}${key.toLowerCase()}`;
}

/**
 * What the focused element keeps for itself: a field every key, a button the keys that press it,
 * anything that moves inside by arrows (a roving group, a slider) those.
 */
export function isKeptBy(target: FocusedElement | null, press: KeyPress): boolean {
  if (target === null) return false;
  // The browser closes a dialog with Escape; nothing else may take it. One that has just closed keeps the focus until
  // the next frame, but no key.
  if (target.closest('dialog') !== null) return target.closest('dialog:not([open])') === null;
  if (target.closest('input, textarea, select, [contenteditable="true"], [data-code]') !== null) {
    // A box or a slider prints nothing, so letters are free there; its own keys are not.
    if (target.closest('[type="checkbox"], [type="range"], [type="radio"]') !== null)
      return press.key === ' ' || press.key.startsWith('Arrow');
    // A list keeps the focus after a choice. `:is` forgives a browser that does not know `:open`.
    if (target.closest('select') !== null && target.closest(':is(select:open)') === null)
      return !PRESENTING.includes(latin(press).toLowerCase());
    return press.key !== 'Escape';
  }
  const pressesButton = press.key === ' ' || press.key === 'Enter';
  return pressesButton && target.closest('button, a, summary, [role="button"]') !== null;
}

/** A clicker's keys and those that change the view; other letters still find an option by its name. */
const PRESENTING = ['pageup', 'pagedown', 'e', 'z', 'escape'];

/** `closest` is all that is asked of an element, so that tests need no document. */
interface FocusedElement {
  closest(selectors: string): unknown;
}

/** One listener for the page; whatever handled a key before it reached the window is respected, unless it comes `first`. */
export function useKeyboard<C>(
  find: Finder<C>,
  run: (command: C) => void,
  characters: boolean,
  turn: 'first' | 'last' = 'last',
): void {
  const box = useContext(OrreryContext)?.box;
  useEffect(() => {
    function onKey(event: KeyboardEvent): void {
      if (event.defaultPrevented || event.isComposing) return;
      const target = event.target instanceof Element ? event.target : null;
      if (isKeptBy(target, event) || (box && !box.current?.contains(target))) return;
      // Letters that are meant for a console which is still on its way are no shortcuts.
      const command = find(event, characters && !document.getElementById('console-comes'));
      if (command === null) return;
      event.preventDefault();
      run(command);
    }
    window.addEventListener('keydown', onKey, turn === 'first');
    return () => window.removeEventListener('keydown', onKey, turn === 'first');
  }, [find, run, characters, turn, box]);
}
