import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

/** Replaces the arguments of pseudo-classes with nothing, so that `:not(a, b)` becomes `:not`. */
function dropArguments(selectors: string): string {
  const shorter = selectors.replace(/\([^()]*\)/g, (inner) =>
    inner.includes(':has') ? ':has' : '',
  );
  return shorter === selectors ? selectors : dropArguments(shorter);
}

const UNIVERSAL_AFTER_HAS = /:has[^,]*[\s>~+](?:\*|:not)[^\s,]*\s*(?:,|$)/;
const FIRST_TEXT_AFTER_HAS = /:has[^,]*::first-/;

const SELECTORS = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.css'))
  .flatMap((file) => readFileSync(`src/${file}`, 'utf8').match(/[^{};/]+(?=\{)/g) ?? []);

function findSelectors(pattern: RegExp): string[] {
  return SELECTORS.filter((selectors) => pattern.test(dropArguments(selectors)));
}

test('no selector matches any element after :has(), which restyles the page in every frame', () => {
  expect(dropArguments('.a:not(:has(.b)) > :not(h1, p) ')).toMatch(UNIVERSAL_AFTER_HAS);
  expect(findSelectors(UNIVERSAL_AFTER_HAS)).toEqual([]);
});

test('no selector styles a first letter or line after :has(), which has the same effect', () => {
  expect(dropArguments('.a:not(:has(code))::first-letter ')).toMatch(FIRST_TEXT_AFTER_HAS);
  expect(findSelectors(FIRST_TEXT_AFTER_HAS)).toEqual([]);
});
