import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Arranged } from '../../../src/app/stage/Panels';
import { type Panel, panel } from '../../../src/scenario/panel';
import type { PanelName } from '../../../src/scenario/panels';
import { OrreryContext } from '../../../src/ui/orrery';
import type { PanelProps } from '../../../src/ui/viewProps';
import type { PanelLoader } from '../../../src/views/panelLoaders';
import { stage, type TestStage } from '../support/stage';

// @vitest-environment happy-dom

const loaders: Record<string, PanelLoader> = {};

/** A panel as its own file would have it, and the list with its one line. */
function fake(name: string, draw: (props: PanelProps) => string): Panel {
  loaders[name] = async () => ({ default: (props: PanelProps) => <p>{draw(props)}</p> });
  return panel({
    name,
    title: { en: name, ko: name },
    area: 'main',
    least: { width: 300, height: 200 },
    half: { width: 300, height: 200 },
    offered: ({ lab }) => lab === null,
  });
}

const ROOM = { width: 700, height: 600 };
let root: Root;
let box: HTMLElement;
let on: TestStage;

beforeEach(async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(private readonly tell: (entries: { contentRect: typeof ROOM }[]) => void) {}
      observe = () => this.tell([{ contentRect: ROOM }]);
      disconnect = () => undefined;
    },
  );
  box = document.createElement('div');
  document.body.append(box);
  root = createRoot(box);
  on = await stage('#/s/first-election?t=3s');
});
afterEach(() => {
  act(() => root.unmount());
  box.remove();
  vi.unstubAllGlobals();
});

async function show(panels: readonly Panel[]): Promise<void> {
  // Names that only this list knows.
  const names = panels.map(({ name }) => name as PanelName);
  on.store.setState(({ place }) => ({ place: { ...place, panels: names } as typeof place }));
  const { instant } = on.store.getState();
  await act(async () =>
    root.render(
      <OrreryContext value={on}>
        <Arranged layout="wide" instant={instant} panels={panels} loaders={loaders} />
      </OrreryContext>,
    ),
  );
}

const frame = (name: string) => box.querySelector<HTMLElement>(`[data-panel="${name}"]`);

test('a new panel needs its record and its line in the list: it gets a place, a size and the instant', async () => {
  const told: PanelProps[] = [];
  const latency = fake('latency', (props) => {
    told.push(props);
    return `at ${props.instant.at}`;
  });
  await show([fake('ring', () => 'a ring'), latency]);
  expect(frame('ring')?.textContent).toBe('a ring');
  expect(frame('latency')?.textContent).toBe('at 3000000');
  expect(told.at(-1)).toMatchObject({ size: ROOM, variant: 'study', side: 'own', isHalf: false });
  const left = (name: string) => Number.parseFloat(frame(name)?.parentElement?.style.left ?? '');
  expect([left('ring'), left('latency')]).toEqual([0, 364]);
});

test('a panel that is not offered for this cluster does not stand there', async () => {
  const lab = { ...fake('lab', () => 'a laboratory'), offered: () => false };
  await show([fake('ring', () => 'a ring'), lab]);
  expect(box.textContent).toBe('a ring');
});

test('a panel that fails leaves the others alone, and can be tried again', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  let isBroken = true;
  const broken = fake('broken', () => {
    if (isBroken) throw new Error('no latency');
    return 'whole again';
  });
  await show([fake('ring', () => 'a ring'), broken]);
  expect(frame('ring')?.textContent).toBe('a ring');
  expect(frame('broken')?.querySelector('[role="alert"]')).not.toBeNull();
  isBroken = false;
  await act(async () => frame('broken')?.querySelector('button')?.click());
  expect(frame('broken')?.textContent).toBe('whole again');
});
