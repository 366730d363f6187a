import { type Command, type KeyRow, keyRows } from './keymap';

/** The keys as the list behind `?` and the palette show them; a first visit needs none of it. */

/** Presses as they are printed on the keys: `shift+arrowleft` is Shift ←. */
const names: Readonly<Record<string, string>> = {
  ' ': 'Space',
  arrowleft: '←',
  arrowright: '→',
  arrowup: '↑',
  arrowdown: '↓',
  pageup: 'PageUp',
  pagedown: 'PageDown',
  home: 'Home',
  end: 'End',
  escape: 'Esc',
};

export function capOf(press: string): string {
  const parts = press.split(/\+(?=.)/);
  const key = parts.pop() ?? '';
  const modifiers = parts.map((part) => part.charAt(0).toUpperCase() + part.slice(1));
  return [...modifiers, names[key] ?? key.toUpperCase()].join(' ');
}

/** A key that prints something, which the switch for single-key shortcuts turns off. */
export function isPrinting(cap: string): boolean {
  return /^(Shift )?.$/.test(cap) && !/[←→↑↓]$/.test(cap);
}

/** Every key of a command. */
export function capsOf(command: Command): readonly string[] {
  return keyRows.flatMap(({ presses }) =>
    Object.entries(presses)
      .filter(([, does]) => does === command)
      .map(([press]) => capOf(press)),
  );
}

/** How the list of keys is divided. A command that is not here does not compile. */
export type KeyGroup = 'time' | 'causes' | 'acting' | 'view' | 'page';

const groupOf: Readonly<Record<Command, KeyGroup>> = {
  playPause: 'time',
  stepBack: 'time',
  stepForward: 'time',
  rawBack: 'time',
  rawForward: 'time',
  lessonBack: 'time',
  lessonForward: 'time',
  start: 'time',
  end: 'time',
  slower: 'time',
  faster: 'time',
  compress: 'time',
  bookmark: 'time',
  marks: 'time',
  cause: 'causes',
  effect: 'causes',
  why: 'causes',
  inspector: 'causes',
  cutMode: 'acting',
  propose: 'acting',
  console: 'acting',
  undo: 'acting',
  redo: 'acting',
  split: 'acting',
  panel1: 'view',
  panel2: 'view',
  maximize: 'view',
  table: 'view',
  motion: 'view',
  palette: 'page',
  share: 'page',
  present: 'view',
  qr: 'page',
  depth: 'page',
  black: 'page',
  speaker: 'page',
  class: 'page',
  escape: 'page',
  help: 'page',
};

const order: readonly KeyGroup[] = ['time', 'causes', 'acting', 'view', 'page'];

/** The rows of the list by group; a row belongs where its first command does. */
export function groupedRows(): readonly (readonly [KeyGroup, readonly KeyRow[]])[] {
  return order.map((group) => [
    group,
    keyRows.filter(({ presses }) => {
      const [command] = Object.values(presses);
      return command !== undefined && groupOf[command] === group;
    }),
  ]);
}
