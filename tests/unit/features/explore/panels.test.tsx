import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { PanelGrid } from '../../../../src/features/explore/Panels';
import { OrreryContext } from '../../../../src/hooks/useOrrery';
import type { PanelProps } from '../../../../src/hooks/viewProps';
import { definePanel, type Panel } from '../../../../src/scenario/panel';
import type { PanelName } from '../../../../src/scenario/panels';
import type { PanelLoader } from '../../../../src/views/panelLoaders';
import { openApp, type TestApp } from '../../../support/testApp';

// @vitest-environment happy-dom

const loaders: Record<string, PanelLoader> = {};

/** Creates a panel definition like those of the real panels. */
function createFakePanel(name: string, draw: (props: PanelProps) => string): Panel {
  loaders[name] = async () => ({ default: (props: PanelProps) => <p>{draw(props)}</p> });
  return definePanel({
    name,
    title: { en: name, ko: name },
    area: 'main',
    minSize: { width: 300, height: 200 },
    minHalfSize: { width: 300, height: 200 },
    isAvailable: ({ lab }) => lab === null,
  });
}

const AVAILABLE_SIZE = { width: 700, height: 600 };
let root: Root;
let container: HTMLElement;
let app: TestApp;

beforeEach(async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(
        private readonly tell: (entries: { contentRect: typeof AVAILABLE_SIZE }[]) => void,
      ) {}
      observe = () => this.tell([{ contentRect: AVAILABLE_SIZE }]);
      disconnect = () => undefined;
    },
  );
  container = document.createElement('div');
  document.body.append(container);
  root = createRoot(container);
  app = await openApp('#/s/first-election?t=3s');
});
afterEach(() => {
  act(() => root.unmount());
  container.remove();
  vi.unstubAllGlobals();
});

async function show(panels: readonly Panel[]): Promise<void> {
  // These panel names exist only in this test.
  const names = panels.map(({ name }) => name as PanelName);
  app.store.setState(({ place }) => ({ place: { ...place, panels: names } as typeof place }));
  const { instant } = app.store.getState();
  await act(async () =>
    root.render(
      <OrreryContext value={app}>
        <PanelGrid layout="wide" instant={instant} panels={panels} loaders={loaders} />
      </OrreryContext>,
    ),
  );
}

const frame = (name: string) => container.querySelector<HTMLElement>(`[data-panel="${name}"]`);

test('a registered panel gets a slot, a size and the instant', async () => {
  const receivedProps: PanelProps[] = [];
  const latency = createFakePanel('latency', (props) => {
    receivedProps.push(props);
    return `at ${props.instant.at}`;
  });
  await show([createFakePanel('ring', () => 'a ring'), latency]);
  expect(frame('ring')?.textContent).toBe('a ring');
  expect(frame('latency')?.textContent).toBe('at 3000000');
  expect(receivedProps.at(-1)).toMatchObject({
    size: AVAILABLE_SIZE,
    variant: 'study',
    side: 'own',
    isHalf: false,
  });
  const left = (name: string) => Number.parseFloat(frame(name)?.parentElement?.style.left ?? '');
  expect([left('ring'), left('latency')]).toEqual([0, 364]);
});

test('a panel that is not offered for this cluster is not shown', async () => {
  const lab = { ...createFakePanel('lab', () => 'a laboratory'), isAvailable: () => false };
  await show([createFakePanel('ring', () => 'a ring'), lab]);
  expect(container.textContent).toBe('a ring');
});

test('a panel that throws does not affect the others and can be retried', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => undefined);
  let isBroken = true;
  const broken = createFakePanel('broken', () => {
    if (isBroken) throw new Error('no latency');
    return 'whole again';
  });
  await show([createFakePanel('ring', () => 'a ring'), broken]);
  expect(frame('ring')?.textContent).toBe('a ring');
  expect(frame('broken')?.querySelector('[role="alert"]')).not.toBeNull();
  isBroken = false;
  await act(async () => frame('broken')?.querySelector('button')?.click());
  expect(frame('broken')?.textContent).toBe('whole again');
});
