import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect } from 'vitest';

/**
 * Compares a picture with the committed reference. UPDATE=1 rewrites the reference; review it
 * before committing.
 */
export function expectReference(file: string, svg: string): void {
  if (process.env.UPDATE === '1') {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, svg);
  }
  expect(existsSync(file)).toBe(true);
  expect(svg).toBe(readFileSync(file, 'utf8'));
}
