import { describe, expect, it } from 'vitest';
import {
  findCommand,
  isHandledByElement,
  KEY_ROWS,
  type KeyPress,
} from '../../../src/hooks/keymap';

function press(key: string, changes: Partial<KeyPress> = {}): KeyPress {
  return { key, altKey: false, shiftKey: false, ctrlKey: false, metaKey: false, ...changes };
}
/** Fakes an element that matches one of these selectors or has an ancestor that does. */
function fakeTarget(...names: string[]) {
  return {
    closest: (selectors: string) =>
      names.some((name) => selectors.split(', ').includes(name)) ? {} : null,
  };
}

describe('the keyboard', () => {
  it('maps every listed key to a command', () => {
    for (const row of KEY_ROWS) expect(Object.keys(row.bindings).length).toBeGreaterThan(0);
    expect(findCommand(press(' '))).toBe('playPause');
    expect(findCommand(press('K', { shiftKey: true }))).toBe('playPause');
    expect(findCommand(press('?', { shiftKey: true }))).toBe('help');
    expect(findCommand(press('j'))).toBeNull();
  });

  it('distinguishes stepping by event, by raw event and by lesson step', () => {
    expect(findCommand(press('ArrowRight'))).toBe('stepForward');
    expect(findCommand(press('ArrowRight', { altKey: true }))).toBe('rawForward');
    expect(findCommand(press('ArrowRight', { shiftKey: true }))).toBe('lessonForward');
    expect(findCommand(press('PageDown'))).toBe('lessonForward');
  });

  it('handles undo, redo and the palette with Ctrl or Cmd, and leaves other shortcuts to the browser', () => {
    expect(findCommand(press('z', { ctrlKey: true }))).toBe('undo');
    expect(findCommand(press('Z', { metaKey: true, shiftKey: true }))).toBe('redo');
    expect(findCommand(press('k', { ctrlKey: true }))).toBe('palette');
    expect(findCommand(press('l', { ctrlKey: true }))).toBeNull();
    expect(findCommand(press('ArrowLeft', { metaKey: true }))).toBeNull();
  });

  it('allows character key shortcuts to be turned off', () => {
    expect(findCommand(press('b', {}), false)).toBeNull();
    expect(findCommand(press('?', { shiftKey: true }), false)).toBeNull();
    expect(findCommand(press(' '), false)).toBe('playPause');
    expect(findCommand(press('ArrowRight'), false)).toBe('stepForward');
    expect(findCommand(press('z', { ctrlKey: true }), false)).toBe('undo');
  });

  it('distinguishes a letter from its capital only where both are bound', () => {
    expect(findCommand(press('b'))).toBe('bookmark');
    expect(findCommand(press('B', { shiftKey: true }))).toBe('marks');
  });

  it('is off while typing, except for Escape', () => {
    expect(isHandledByElement(fakeTarget('input'), press('k'))).toBe(true);
    expect(isHandledByElement(fakeTarget('input'), press('Escape'))).toBe(false);
    expect(isHandledByElement(fakeTarget('input', 'dialog'), press('Escape'))).toBe(true);
  });

  it('passes clicker keys and E through a closed select, which keeps its own keys', () => {
    const keys = ['PageDown', 'PageUp', 'e', 'ArrowDown', ' ', 'b'].map((key) => press(key));
    expect(keys.filter((key) => isHandledByElement(fakeTarget('select'), key))).toEqual(
      keys.slice(3),
    );
    expect(isHandledByElement(fakeTarget('select'), press('ㄷ', { code: 'KeyE' }))).toBe(false);
    expect(
      keys.every((key) => isHandledByElement(fakeTarget('select', ':is(select:open)'), key)),
    ).toBe(true);
  });

  it('works as soon as a dialog closes, although the dialog keeps the focus for a frame', () => {
    expect(
      isHandledByElement(fakeTarget('input', 'dialog', 'dialog:not([open])'), press('l')),
    ).toBe(false);
  });

  it('lets Space press a focused button, and handles all other keys', () => {
    expect(isHandledByElement(fakeTarget('button'), press(' '))).toBe(true);
    expect(isHandledByElement(fakeTarget('button'), press('ArrowRight'))).toBe(false);
    expect(isHandledByElement(null, press(' '))).toBe(false);
  });

  it('binds no key to two commands', () => {
    const presses = KEY_ROWS.flatMap((row) => Object.keys(row.bindings));
    expect(new Set(presses).size).toBe(presses.length);
  });
});
