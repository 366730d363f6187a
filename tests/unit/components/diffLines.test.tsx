import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { DiffLines } from '../../../src/components/DiffLines';

test('each line of a diff carries its sign, and ends with a line break', () => {
  expect(renderToStaticMarkup(<DiffLines lines={['-a', '+b']} />)).toBe(
    '<span data-sign="-">-a\n</span><span data-sign="+">+b\n</span>',
  );
});
