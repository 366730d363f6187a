// @vitest-environment happy-dom

import { act, type ComponentType } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { isAnyComponentLoading, lazyComponent } from '../../../src/hooks/lazyModule';

function mountLoadingComponent() {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  let arrive = () => {};
  let fail = () => {};
  const code = new Promise<{ default: ComponentType }>((resolve, reject) => {
    arrive = () => resolve({ default: () => null });
    fail = () => reject(new Error('offline'));
  });
  const Lazy = lazyComponent(() => code);
  const root = createRoot(document.createElement('div'));
  act(() => root.render(<Lazy />));
  onTestFinished(() => {
    act(() => root.unmount());
    vi.unstubAllGlobals();
  });
  return { arrives: arrive, fails: fail, 'is not needed': () => root.render(null) };
}

test.each(['arrives', 'fails', 'is not needed'] as const)(
  'a component is loading until its code %s',
  async (ending) => {
    const endings = mountLoadingComponent();
    expect(isAnyComponentLoading()).toBe(true);
    await act(async () => endings[ending]());
    expect(isAnyComponentLoading()).toBe(false);
  },
);
