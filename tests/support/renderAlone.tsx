/** Renders one component or hook with a real store and a given session, without opening a run. */

import { act, type ReactNode } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, vi } from 'vitest';
import { type Orrery, OrreryContext } from '../../src/hooks/useOrrery';
import { createOrreryStore } from '../../src/store/store';

const PAUSED = { state: 'paused' } as const;

export function renderAlone(element: ReactNode, services: Partial<Orrery> = {}) {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  const orrery = { store: createOrreryStore(), session: {}, ...services } as Orrery;
  // A component asks its session only while a run is open.
  const { runId, playback } = orrery.store.getState();
  if (orrery.session.query !== undefined && runId === 0)
    orrery.store.setState({ runId: 1, ...(playback.state === 'loading' && { playback: PAUSED }) });
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);
  const rerender = (next: ReactNode) =>
    act(() => root.render(<OrreryContext value={orrery}>{next}</OrreryContext>));
  onTestFinished(() => {
    // Another root of the same test may have removed the flag already.
    vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
    act(() => root.unmount());
    container.remove();
    vi.unstubAllGlobals();
  });
  rerender(element);
  const listTexts = (selector: string) =>
    [...container.querySelectorAll(selector)].map(({ textContent }) => textContent);
  async function click(selector: string): Promise<void> {
    const target = container.querySelector<HTMLElement>(selector) ?? expect.fail(`no ${selector}`);
    await act(async () => target.click());
  }
  return { container, store: orrery.store, rerender, listTexts, click };
}

function HookProbe({ useHook }: { readonly useHook: () => void }) {
  useHook();
  return null;
}

export function renderHook<Props, Result>(
  useHook: (props: Props) => Result,
  initialProps: Props,
  services: Partial<Orrery> = {},
) {
  let result: Result;
  const render = (props: Props) => (
    <HookProbe
      useHook={() => {
        result = useHook(props);
      }}
    />
  );
  const { store, rerender } = renderAlone(render(initialProps), services);
  return { store, read: () => result, update: (props: Props) => rerender(render(props)) };
}

/** A session whose queries wait until the test answers them, oldest first. */
export function createManualSession() {
  const pending: { readonly request: unknown; resolve(response: unknown): void }[] = [];
  const query = (_name: string, request: unknown) =>
    new Promise((resolve) => pending.push({ request, resolve }));
  async function answer(response: unknown): Promise<void> {
    // Some hooks send their query from a timer.
    await vi.waitFor(() => expect(pending).not.toHaveLength(0), { timeout: 10_000, interval: 5 });
    await act(async () => pending.shift()?.resolve(response));
  }
  const listRequests = () => pending.map(({ request }) => request);
  return { session: { query } as Orrery['session'], answer, listRequests };
}
