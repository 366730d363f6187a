import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { zoomOf } from '../../src/ui/pageLayout';

/** What of docs/accessibility.md needs no browser. */

const SHEET = readFileSync('src/ui/styles/tokens.css', 'utf8');

function coloursOf(selector: string): Record<string, string> {
  const rule = SHEET.slice(SHEET.indexOf(`${selector} {`)).split('}')[0] ?? '';
  return Object.fromEntries([...rule.matchAll(/--([\w-]+): #(\w{6});/g)].map(([, a, b]) => [a, b]));
}

/** Relative luminance, as WCAG 2.2 defines it. */
function luminance(colour = ''): number {
  return [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
    const value = Number.parseInt(colour.slice(2 * i, 2 * i + 2), 16) / 255;
    return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
  }, 0);
}

const SOLID = 'accent c-api c-etcd c-sched c-kcm c-ccm c-node ok fail wait stale'.split(' ');
const TEXT = ['ink', 'ink2', 'ink3', ...SOLID];

describe.each(['light', 'dark', 'projector'])('the colours of the theme %s', (theme) => {
  const colours = {
    ...coloursOf(':root'),
    ...(theme !== 'light' && coloursOf(`[data-theme='${theme}']`)),
  };
  function below(least: number, inks: readonly string[], grounds: readonly string[]): string[] {
    return inks.flatMap((ink) =>
      grounds.flatMap((ground) => {
        const pair = [ink, ground].map((name) => luminance(colours[name]) + 0.05);
        const ratio = Math.max(...pair) / Math.min(...pair);
        return ratio >= least ? [] : [`${ink} on ${ground}: ${ratio.toFixed(2)}`];
      }),
    );
  }

  test('1.4.3 Contrast: text has 4.5:1, and 7:1 on a white wall', () => {
    expect(below(4.5, TEXT, ['bg', 'panel'])).toEqual([]);
    expect(below(4.5, ['on-solid'], SOLID)).toEqual([]);
    expect(below(4.5, ['ink'], ['term-odd', 'term-even'])).toEqual([]);
    if (theme === 'projector') expect(below(7, TEXT, ['bg'])).toEqual([]);
  });

  test('1.4.11 Non-text Contrast: edges of controls and the focus ring have 3:1', () => {
    expect(below(3, ['rule-strong', 'focus'], ['bg', 'panel'])).toEqual([]);
  });
});

test('text grows with a wall, and a desk keeps its room', () => {
  expect(zoomOf(1024, 768, 'projector', 'lesson')).toBe(1);
  expect(zoomOf(1920, 1080, 'projector', 'stage')).toBeCloseTo(1080 / 768, 2);
  expect(zoomOf(1440, 900, 'light', 'lesson')).toBe(1);
  expect(zoomOf(1920, 1080, 'light', 'lesson')).toBe(1.2);
  expect(zoomOf(1920, 1080, 'light', 'stage')).toBe(1);
  expect(zoomOf(3840, 2160, 'light', 'gallery')).toBe(2);
});
