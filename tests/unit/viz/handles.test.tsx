// @vitest-environment happy-dom

import { act, useState } from 'react';
import { describe, expect, it, vi } from 'vitest';
import { TouchContext, type TouchControls } from '../../../src/hooks/touchContext';
import { Drawing } from '../../../src/viz/Drawing';
import { drawMarks } from '../../../src/viz/drawMarks';
import { createRoundHandle } from '../../../src/viz/kit/handle';
import { createSliderHandle } from '../../../src/viz/kit/slider';
import type { Mark } from '../../../src/viz/marks';
import { findNearestHandle, prepareHandles } from '../../../src/viz/prepareHandles';
import { renderAlone } from '../../support/renderAlone';

function createPlus(replicas: number, x = 200, isDisabled = false) {
  const item = { id: `plus/${x}`, label: 'More', action: { do: 'scale', replicas }, isDisabled };
  return createRoundHandle('increase', item, { x, y: 20 });
}

const options = [1, 2, 3].map((value) => ({ text: `${value} s`, action: { do: 'set', value } }));
const SLIDER = createSliderHandle(
  { id: 'timeout', label: 'Timeout', options, index: 1 },
  { x: 20, y: 0 },
  118,
);

function Picture({ marks, touch }: { marks: Mark[]; touch: TouchControls | null }) {
  const props = { className: '', caption: '', draw: drawMarks, scale: 2, onSelect() {} };
  return (
    <TouchContext value={touch}>
      <Drawing {...props} marks={{ width: 300, height: 50, marks }} />
    </TouchContext>
  );
}

function Counter({ asked }: { asked: unknown[] }) {
  const [count, setCount] = useState(3);
  const perform: TouchControls['perform'] = async ({ replicas }) => {
    asked.push(await replicas);
    act(() => setCount(Number(replicas)));
  };
  return <Picture marks={[createPlus(count + 1)]} touch={{ allows: () => true, perform }} />;
}

function mount(mark: Mark) {
  const perform = vi.fn(async (_action: object) => {});
  const { container } = renderAlone(
    <Picture marks={[mark]} touch={{ allows: () => true, perform }} />,
  );
  Object.assign(container.querySelector('svg') ?? {}, {
    getBoundingClientRect: () => ({ left: 0, top: 0, width: 600 }),
    setPointerCapture() {},
  });
  const handle = container.querySelector('[data-handle]') ?? expect.fail('no handle');
  const send = (event: Event) => act(async () => void handle.dispatchEvent(event));
  return {
    handle,
    listActions: () => perform.mock.calls.map(([action]) => action),
    key: (key: string, repeat = false) =>
      send(new KeyboardEvent('keydown', { key, repeat, bubbles: true })),
    point: (type: string, clientX: number) =>
      send(new PointerEvent(type, { clientX, clientY: 50, bubbles: true })),
  };
}

describe('a drawing', () => {
  it('has no handles where it cannot be touched', () => {
    const { container } = renderAlone(<Picture marks={[SLIDER, createPlus(1)]} touch={null} />);
    expect(container.querySelectorAll('.kit')).toHaveLength(0);
  });

  it('leaves out a forbidden handle, and enlarges the target of a small one', () => {
    const allows = (action: { do: string }) => action.do === 'scale';
    const rules = { allows, targetSize: 44, invitedKey: null, moved: null };
    const marks = prepareHandles([SLIDER, createPlus(1)], rules);
    expect(marks.map(({ parts }) => parts?.at(-1)?.path)).toEqual(['M-11 -11h44v44h-44z']);
  });

  it('gives a touch between two handles to the nearer one', () => {
    const marks = [createPlus(1, 100), createPlus(1, 130)];
    expect(findNearestHandle(marks, { x: 114, y: 20 })?.key).toBe('plus/100');
    expect(findNearestHandle(marks, { x: 116, y: 20 })?.key).toBe('plus/130');
  });
});

describe('a button', () => {
  it('is a Tab stop, shows a press at once, and ignores a held key', async () => {
    const { handle, key, listActions } = mount(createPlus(4));
    expect(handle.getAttribute('tabindex')).toBe('0');
    await key('Enter', true);
    expect(listActions()).toEqual([]);
    handle.dispatchEvent(new KeyboardEvent('keydown', { key: ' ', bubbles: true }));
    expect(handle.hasAttribute('data-pressed')).toBe(true);
    expect(listActions()).toEqual([{ do: 'scale', replicas: 4 }]);
  });

  it('does nothing while it is disabled', async () => {
    const { key, listActions } = mount(createPlus(4, 200, true));
    await key('Enter');
    expect(listActions()).toEqual([]);
  });

  it('builds each of several quick presses on the one before', async () => {
    const asked: unknown[] = [];
    const handle = renderAlone(<Counter asked={asked} />).container.querySelector('[data-handle]');
    for (let i = 0; i < 3; i += 1)
      handle?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await expect.poll(() => asked, { timeout: 10_000 }).toEqual([4, 5, 6]);
  });
});

describe('a slider', () => {
  it('follows a drag, and acts once when it is let go', async () => {
    const { handle, point, listActions } = mount(SLIDER);
    await point('pointerdown', 900);
    expect(handle.textContent).toBe('Timeout3 s');
    await point('pointermove', 100);
    expect(handle.getAttribute('aria-valuetext')).toBe('1 s');
    await point('pointerup', 100);
    expect(listActions()).toEqual([{ do: 'set', value: 1 }]);
  });

  it('goes back when the drag turns into scrolling', async () => {
    const { handle, point, listActions } = mount(SLIDER);
    await point('pointerdown', 260);
    await point('pointercancel', 260);
    expect(handle.getAttribute('aria-valuetext')).toBe('2 s');
    expect(listActions()).toEqual([]);
  });

  it.each([
    ['ArrowLeft', 1],
    ['ArrowUp', 3],
    ['Home', 1],
    ['End', 3],
  ])('moves with %s', async (name, value) => {
    const { key, listActions } = mount(SLIDER);
    await key(name);
    expect(listActions()).toEqual([{ do: 'set', value }]);
  });
});
