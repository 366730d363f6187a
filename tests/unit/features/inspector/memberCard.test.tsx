import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Inspector } from '../../../../src/features/inspector/Inspector';
import { findMember } from '../../../../src/store/selectors';
import { type MountedApp, mountApp } from '../../../support/mountApp';

// @vitest-environment happy-dom

/** The statechart's layout worker. It never answers, because these tests ignore the chart. */
class SilentWorker extends EventTarget {
  postMessage = (): void => undefined;
}

beforeEach(() => void vi.stubGlobal('Worker', SilentWorker));
afterEach(() => void vi.unstubAllGlobals());

function openCard(): Promise<MountedApp> {
  return mountApp(<Inspector form="column" isVisible />, '#/s/minority-leader?t=2.92s&f=etcd/e1');
}

test('fields changed by the newest event show their old and new values', async () => {
  const app = await openCard();
  const getCommit = () => findMember(app.store.getState().instant.objects, 'etcd/e1')?.commit ?? 0;
  // Binary search for the event that last moved the commit index.
  const commit = getCommit();
  let [before, after] = [0, app.store.getState().instant.step];
  while (after - before > 1) {
    const middle = (before + after) >> 1;
    await app.seek({ step: middle });
    if (getCommit() === commit) after = middle;
    else before = middle;
  }
  await app.seek({ step: after - 1 });
  const oldCommit = getCommit();
  await app.seek({ step: after });
  expect(getCommit()).toBe(commit);
  await app.find('[data-field="commit"].changed dd', `${oldCommit} → ${commit}`);
  expect((await app.find('[data-field="term"]')).className).not.toContain('changed');
});

test("the raw state is collapsed, and equals the machine's snapshot when opened", async () => {
  const app = await openCard();
  const toggle = await app.find('summary', 'Raw state');
  await app.settle();
  expect(app.container.querySelector('[data-raw]')).toBeNull();
  toggle.click();
  const rawState: unknown = JSON.parse((await app.find('[data-raw="etcd/e1"]')).textContent);
  expect(rawState).toEqual(await app.session.query('snapshot', { entity: 'etcd/e1' }));
});
