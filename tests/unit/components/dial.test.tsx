// @vitest-environment happy-dom
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Dial } from '../../../src/components/Dial';

const STOPS = [1, 2, 4].map((value) => ({ value, text: `${value} CPU` }));
let unmount = () => {};

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  act(unmount);
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function render() {
  const host = document.body.appendChild(document.createElement('div'));
  const root = createRoot(host);
  unmount = () => {
    root.unmount();
    host.remove();
  };
  const onRelease = vi.fn();
  const marks = [{ value: 2, text: 'fits up to here' }];
  act(() =>
    root.render(<Dial label="Request" stops={STOPS} value={1} {...{ marks, onRelease }} />),
  );
  const input = host.querySelector('input');
  const send = (type: string) =>
    act(async () => void input?.dispatchEvent(new Event(type, { bubbles: true })));
  function moveTo(index: number) {
    // React tracks the element's own setter, so only the prototype's causes a change.
    Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(
      input,
      `${index}`,
    );
    return send('input');
  }
  return { input, onRelease, send, moveTo };
}

const wait = () => act(() => vi.advanceTimersByTimeAsync(1_000));

test('a drag is released once, however long it pauses', async () => {
  const { input, onRelease, send, moveTo } = render();
  await send('pointerdown');
  await moveTo(1);
  await wait();
  expect(input?.getAttribute('aria-valuetext')).toBe('2 CPU, fits up to here');
  await moveTo(2);
  await send('pointerup');
  await wait();
  expect(onRelease.mock.calls).toEqual([[4]]);
});

test('several key presses are released together, after a pause', async () => {
  const { onRelease, moveTo } = render();
  await moveTo(1);
  await moveTo(2);
  await wait();
  expect(onRelease.mock.calls).toEqual([[4]]);
});

test.each([
  ['returns to its start', 0, 'pointerup'],
  ['turns into scrolling', 2, 'pointercancel'],
])('a drag that %s changes nothing', async (_name, index, end) => {
  const { input, onRelease, send, moveTo } = render();
  await send('pointerdown');
  await moveTo(1);
  await moveTo(index);
  await send(end);
  await wait();
  expect(onRelease).not.toHaveBeenCalled();
  expect(input?.getAttribute('aria-valuetext')).toBe('1 CPU');
});
