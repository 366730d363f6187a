import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodePayload, parseLink } from '../../src/protocols/link/link';
import { isTalk } from '../../src/protocols/talk';

const recorded = JSON.parse(readFileSync('tests/compat/recorded/talk-v1.json', 'utf8'));

test('a link with payload format 2 keeps its commands and their times', async () => {
  expect((await parseLink(recorded.link)).link.view.actions).toEqual(recorded.actions);
});

test('a talk opens whole, even from a sentence', async () => {
  const { route } = (await parseLink(`See https://example.org/${recorded.talkLink}.`)).link;
  const decoded = route.kind === 'talk' && (await decodePayload(route.payload, 'talk'));
  expect(decoded).toEqual({ value: recorded.talk });
  expect(isTalk(recorded.talk)).toBe(true);
});
