import { readdirSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readLastSession } from '../../src/features/links/lastSession';
import { resolveLink } from '../../src/features/links/resolveLink';
import { formatProgressFile, parseProgressFile } from '../../src/features/progress/progressFile';
import { parseLink } from '../../src/protocols/link/link';
import { readProgress, writeProgress } from '../../src/store/lessonProgress';
import { readPreferences, writePreferences } from '../../src/store/preferences';
import { createTestLibrary } from '../support/testApp';
import { readRecorded } from './recorded';

const recorded = readRecorded<{ localStorage: Record<string, string>; keys: string[] }>(
  'storage.json',
);

function createStorage(values: Record<string, string>) {
  return () => ({
    getItem: (key: string) => values[key] ?? null,
    setItem: (key: string, value: string) => {
      values[key] = value;
    },
  });
}

test('preferences and progress are read, and written back in the same form', () => {
  const written: Record<string, string> = {};
  const [source, target] = [createStorage(recorded.localStorage), createStorage(written)];
  writePreferences(target, readPreferences(source));
  writeProgress(target, readProgress(source));
  for (const key of ['orrery.preferences', 'orrery.lessons'])
    expect(JSON.parse(written[key] ?? 'null')).toMatchObject(
      JSON.parse(recorded.localStorage[key] ?? ''),
    );
});

test('a playground’s last session is offered with all its commands', async () => {
  vi.stubGlobal('localStorage', createStorage(readRecorded('last-session-v1.json'))());
  onTestFinished(() => void vi.unstubAllGlobals());
  const { link = '', commands } = readLastSession('playground') ?? {};
  const library = createTestLibrary('playground');
  const { openOptions } = await resolveLink(await parseLink(link), link, library);
  expect(commands).toBe(5);
  expect(openOptions?.input.actions).toHaveLength(5);
  expect(openOptions?.input.actions[2]?.action).toMatchObject({ command: 'sleep 1500' });
});

test('the source still has every storage key and key prefix', () => {
  const sources = readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => readFileSync(`src/${file}`, 'utf8'));
  expect(recorded.keys.filter((key) => !sources.some((text) => text.includes(`'${key}'`)))).toEqual(
    [],
  );
});

test('a progress file of version 1 is read whole, and written back in the same form', () => {
  const file = readRecorded<{ lessons: unknown }>('progress-v1.json');
  const parsed = parseProgressFile(JSON.stringify(file));
  expect(parsed).toEqual({ progress: file.lessons });
  expect(JSON.parse(formatProgressFile('progress' in parsed ? parsed.progress : []))).toEqual(file);
});
