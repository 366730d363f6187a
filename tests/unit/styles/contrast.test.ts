/** The accessibility checks that need no browser: color contrast and text zoom. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { computePageScale } from '../../../src/hooks/pageLayout';

const SHEET = readFileSync('src/styles/tokens.css', 'utf8');

function readColors(selector: string): Record<string, string> {
  const rule = SHEET.slice(SHEET.indexOf(`${selector} {`)).split('}')[0] ?? '';
  return Object.fromEntries([...rule.matchAll(/--([\w-]+): #(\w{6});/g)].map(([, a, b]) => [a, b]));
}

/** Relative luminance, as WCAG 2.2 defines it. */
function luminance(color = ''): number {
  return [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
    const value = Number.parseInt(color.slice(2 * i, 2 * i + 2), 16) / 255;
    return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
  }, 0);
}

const SOLID = 'accent c-api c-etcd c-sched c-kcm c-ccm c-node ok fail wait stale'.split(' ');
const TEXT = ['ink', 'ink2', 'ink3', ...SOLID];

describe.each(['light', 'dark', 'projector'])('the colors of theme %s', (theme) => {
  const colors = {
    ...readColors(':root'),
    ...(theme !== 'light' && readColors(`[data-theme='${theme}']`)),
  };
  function findLowContrastPairs(
    minRatio: number,
    foregrounds: readonly string[],
    backgrounds: readonly string[],
  ): string[] {
    return foregrounds.flatMap((ink) =>
      backgrounds.flatMap((ground) => {
        const pair = [ink, ground].map((name) => luminance(colors[name]) + 0.05);
        const ratio = Math.max(...pair) / Math.min(...pair);
        return ratio >= minRatio ? [] : [`${ink} on ${ground}: ${ratio.toFixed(2)}`];
      }),
    );
  }

  test('1.4.3 Contrast: text has 4.5:1, and 7:1 in the projector theme', () => {
    expect(findLowContrastPairs(4.5, TEXT, ['bg', 'panel'])).toEqual([]);
    expect(findLowContrastPairs(4.5, ['on-solid'], SOLID)).toEqual([]);
    expect(findLowContrastPairs(4.5, ['ink'], ['term-odd'])).toEqual([]);
    if (theme === 'projector') expect(findLowContrastPairs(7, TEXT, ['bg'])).toEqual([]);
  });

  test('1.4.11 Non-text Contrast: edges of controls and the focus ring have 3:1', () => {
    expect(findLowContrastPairs(3, ['rule-strong', 'focus'], ['bg', 'panel'])).toEqual([]);
  });
});

test('the page scale grows with the screen, except for Explore on a desktop', () => {
  expect(computePageScale(1024, 768, 'projector', 'lesson')).toBe(1);
  expect(computePageScale(1920, 1080, 'projector', 'stage')).toBeCloseTo(1080 / 768, 2);
  expect(computePageScale(1440, 900, 'light', 'lesson')).toBe(1);
  expect(computePageScale(1920, 1080, 'light', 'lesson')).toBe(1.2);
  expect(computePageScale(1920, 1080, 'light', 'stage')).toBe(1);
  expect(computePageScale(3840, 2160, 'light', 'home')).toBe(2);
});
