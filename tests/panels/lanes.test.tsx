import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { afterAll, expect, test, vi } from 'vitest';
import LanesPanel from '../../src/components/controllers/page/lanes/LanesPanel';
import { OrreryContext } from '../../src/ui/orrery';
import { stage } from '../app/support/stage';

// @vitest-environment happy-dom

vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
// Behind its question, which would hold the cursor back.
const on = await stage('#/s/work-queue?t=30s', 'work-queue');
const box = document.createElement('div');
const root = createRoot(box);
afterAll(() => {
  act(() => root.unmount());
  on.session.close();
  vi.unstubAllGlobals();
});

/** Draws the panel at so many seconds. */
async function look(seconds: number): Promise<void> {
  await act(async () => {
    root.render(null);
    await on.session.computed();
    on.session.step({ at: Math.round(seconds * 1e6) });
    await on.session.settled();
  });
  const { instant } = on.store.getState();
  await act(async () =>
    root.render(
      <OrreryContext value={on}>
        <LanesPanel
          instant={instant}
          size={{ width: 900, height: 500 }}
          variant="study"
          side="own"
          isHalf={false}
          differing={new Set()}
        />
      </OrreryContext>,
    ),
  );
  while (box.querySelector('[data-busy]'))
    await act(() => new Promise((next) => setTimeout(next, 5)));
}

/** What a mark reads, and what it says when it is clicked. */
function click(key: string): string {
  const mark =
    box.querySelector<HTMLElement>(`[data-key$="${key}"]`) ??
    expect.fail(`no ${key} at ${on.store.getState().instant.at} in ${box.textContent}`);
  act(() => mark.click());
  return `${mark.textContent} | ${box.querySelector('p')?.textContent}`;
}

test('five changes are one chip, held back while a worker has the same key', async () => {
  await look(17.9);
  expect(click('waits default/web')).toMatch(/^web5→1 \| .* until the worker .* added 5 times/);
  expect(click('replicaset-controller workers')).toMatch(/^1\/1/);
  expect(click('replicaset-controller cache')).toMatch(/^current/);
  expect(click('lease')).toMatch(/^Lease1[45] s left/);
});

test('an idle lane is folded until it is chosen', async () => {
  await look(17.9);
  expect(box.querySelector('[data-key$="namespace-controller workers"]')).toBeNull();
  click('namespace-controller name');
  expect(click('namespace-controller workers')).toMatch(/^0\/10/);
});

test('a key that has failed has its error and its place on the ladder', async () => {
  const { steps } = await on.session.query('lesson', {});
  await look((steps.at(-2)?.at ?? 0) / 1e6 + 0.001);
  expect(click('later default/web')).toMatch(/in a row: 3\. .*connection refused/);
  expect(click('ladder default/web')).toMatch(/5\sms → 10\sms → 20\sms/);
});

test('a controller can be switched off, and its pods are then not made', async () => {
  await look(15);
  click('replicaset-controller name');
  await act(async () => {
    box.querySelector<HTMLElement>('p button')?.click();
    await on.session.settled();
  });
  await look(42);
  expect(box.querySelector('s')?.textContent).toBe('replicaset');
  expect(click('replicaset-controller name')).toContain('Restart with it');
  expect(
    [...on.store.getState().instant.objects.values()].filter(({ kind }) => kind === 'pod'),
  ).toHaveLength(3);
});

test('caches fall behind when nothing reaches them, and the leader counts down', async () => {
  await act(() => on.session.switchBranch('A'));
  await look(39);
  await act(() => on.session.act([{ do: 'isolate', target: 'controller-manager' }]));
  await look(45);
  expect(click('replicaset-controller name')).toMatch(/^replicaset1 behind/);
  expect(click('replicaset-controller cache')).toContain('replicasets: 1 changed in etcd');
  expect(click('controller-manager')).toMatch(/gives up in [4-6] s/);
});
