import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterAll, expect, test, vi } from 'vitest';
import { OrreryContext } from '../../../../src/hooks/useOrrery';
import LanesPanel from '../../../../src/views/controller-manager/lanes/LanesPanel';
import { openApp } from '../../../support/testApp';

// @vitest-environment happy-dom

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
// Opens after the lesson's question, which would otherwise stop the cursor.
const app = await openApp('#/s/work-queue?t=30s', 'work-queue');
const container = document.createElement('div');
const root = createRoot(container);
afterAll(() => {
  act(() => root.unmount());
  app.session.close();
  vi.unstubAllGlobals();
});

/** Renders the panel at the given time. */
async function renderAt(seconds: number): Promise<void> {
  await act(async () => {
    root.render(null);
    await app.session.waitUntilComputed();
    app.session.step({ at: Math.round(seconds * 1e6) });
    await app.session.waitUntilSettled();
  });
  const { instant } = app.store.getState();
  await act(async () =>
    root.render(
      <OrreryContext value={app}>
        <LanesPanel
          instant={instant}
          size={{ width: 900, height: 500 }}
          variant="study"
          side="own"
          isHalf={false}
          differingIds={new Set()}
        />
      </OrreryContext>,
    ),
  );
  while (container.querySelector('[data-busy]'))
    await act(() => new Promise((next) => setTimeout(next, 5)));
}

/** Clicks a mark and returns its label and the explanation that it shows. */
function click(key: string): string {
  const mark =
    container.querySelector<HTMLElement>(`[data-entity$="${key}"]`) ??
    expect.fail(`no ${key} at ${app.store.getState().instant.at} in ${container.textContent}`);
  const text = mark.textContent;
  act(() => void mark.dispatchEvent(new MouseEvent('click', { bubbles: true })));
  return `${text} | ${container.querySelector('p')?.textContent}`;
}

test('five changes are one chip, held back while a worker has the same key', async () => {
  await renderAt(17.9);
  expect(click('waits default/web')).toMatch(/^web 5→1 \| .* until the worker .* added 5 times/);
  expect(click('replicaset-controller workers')).toMatch(/^1\/1/);
  expect(click('replicaset-controller cache')).toMatch(/^current/);
  expect(click('lease')).toMatch(/^Lease: 1[45] s left/);
});

test('an idle lane is collapsed until it is selected', async () => {
  await renderAt(17.9);
  expect(container.querySelector('[data-entity$="namespace-controller workers"]')).toBeNull();
  click('namespace-controller name');
  expect(click('namespace-controller workers')).toMatch(/^0\/10/);
});

test('a failed key shows its error and its backoff step', async () => {
  const { steps } = await app.session.query('lesson', {});
  await renderAt((steps.at(-2)?.at ?? 0) / 1e6 + 0.001);
  expect(click('later default/web')).toMatch(/in a row: 3\. .*connection refused/);
  expect(click('ladder default/web')).toMatch(/5\sms → 10\sms → 20\sms/);
});

test('a controller can be disabled, and its pods are then not created', async () => {
  await renderAt(15);
  click('replicaset-controller name');
  await act(async () => {
    container.querySelector<HTMLElement>('footer button')?.click();
    await app.session.waitUntilSettled();
  });
  await renderAt(42);
  expect(click('replicaset-controller name')).toMatch(/^replicaset \| .*Left out by --controllers/);
  expect(container.querySelector('footer button')?.textContent).toContain('Restart with it');
  expect(
    [...app.store.getState().instant.objects.values()].filter(({ kind }) => kind === 'pod'),
  ).toHaveLength(3);
});

test('caches fall behind when nothing reaches them, and the leader counts down', async () => {
  await act(() => app.session.switchBranch('A'));
  await renderAt(39);
  await act(() => app.session.act([{ do: 'isolate', target: 'controller-manager' }]));
  await renderAt(45);
  expect(click('replicaset-controller name')).toMatch(/^replicaset · 1 behind/);
  expect(click('replicaset-controller cache')).toContain('replicasets: 1 changed in etcd');
  expect(click('controller-manager')).toMatch(/gives up in [4-6] s/);
});
