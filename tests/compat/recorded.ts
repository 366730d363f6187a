import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

export const RECORDED_DIR = fileURLToPath(new URL('./recorded', import.meta.url));

export function readRecordedText(name: string): string {
  return readFileSync(`${RECORDED_DIR}/${name}`, 'utf8');
}

/** Reads a JSON file of `recorded/`. The keys of `T` are keys of that file, so they cannot be renamed in code alone. */
export function readRecorded<T>(name: string): T {
  return JSON.parse(readRecordedText(name));
}
