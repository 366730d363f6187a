/** Reads what a layout has drawn. */

import { expect } from 'vitest';
import type { Mark } from '../../src/viz/marks';

export function getMark(marks: readonly Mark[], key: string): Mark {
  const keys = marks.map((mark) => mark.key).join(', ');
  return marks.find((mark) => mark.key === key) ?? expect.fail(`no mark ${key} among ${keys}`);
}

export function hasMark(marks: readonly Mark[], key: string): boolean {
  return marks.some((mark) => mark.key === key);
}

export function readTone(marks: readonly Mark[], key: string): string | undefined {
  return /\btone-(\S+)/.exec(getMark(marks, key).className)?.[1];
}

export function readText(marks: readonly Mark[], key: string): string {
  return (getMark(marks, key).texts ?? []).map(({ text }) => text).join(' ');
}

/** The classes of a mark's texts. `no` draws a text in red. */
export function readStyles(marks: readonly Mark[], key: string): string[] {
  return (getMark(marks, key).texts ?? []).flatMap(({ className }) => className.split(' '));
}
