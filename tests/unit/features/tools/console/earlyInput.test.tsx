// @vitest-environment happy-dom

import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { saveKubectlEdit } from '../../../../../src/features/tools/console/consoleController';
import { consoleStore } from '../../../../../src/features/tools/console/consoleStore';
import ManifestsDialog from '../../../../../src/features/tools/manifests/ManifestsDialog';
import { getPresentTime } from '../../../../../src/store/commandSteps';
import { changeView } from '../../../../../src/store/store';
import { renderAlone } from '../../../../support/renderAlone';
import { openTerminal } from '../../../../support/testTerminal';

// The editor starts a worker as it loads.
vi.mock('../../../../../src/features/tools/manifests/ManifestEditor', () => ({}));

afterEach(() => vi.unstubAllGlobals());

const CREATE = 'kubectl create deployment web --image=nginx';

test('a line that is entered before its page has appeared gets its output and its steps', async () => {
  const { store, session, type, stopSteps } = await openTerminal();
  stopSteps();
  session.pauseAndSeek({ at: 6e6 });
  await type(CREATE);
  expect(consoleStore.getState().transcript?.at(-1)?.chunks[0]?.text).toContain('web created');
  await session.waitUntilSettled();
  const { run, steps } = store.getState();
  expect(run?.input.actions[0]?.at).toBeGreaterThanOrEqual(6e6);
  expect(steps.command?.steps.length).toBeGreaterThan(3);
});

test('a dialog that opens before the steps exist pauses at their result', async () => {
  const { orrery, store, session, type } = await openTerminal();
  await type(CREATE);
  expect(store.getState().steps.command).toBeNull();
  vi.unstubAllGlobals();
  const { container } = renderAlone(
    <ManifestsDialog request={{ kind: 'export', id: 'deployment/default/web' }} />,
    orrery,
  );
  await act(() => session.waitUntilSettled());
  const state = store.getState();
  expect([state.playback.state, state.instant.at]).toEqual(['paused', getPresentTime(state)]);
  expect(state.steps.present).toBeGreaterThanOrEqual(state.steps.command?.settledAt ?? Number.NaN);
  await act(() => session.query('lesson', {}));
  expect(container.querySelector('footer')).not.toBeNull();
});

test('what an editor saves comes before the lines that wait behind it', async () => {
  const { orrery, store, session, type } = await openTerminal();
  const edit = 'kubectl edit ns default';
  const typed = type(`${edit}\nkubectl get ns`);
  await vi.waitFor(() => expect(store.getState().view.manifests).not.toBeNull());
  // The page is at rest while it waits for the user.
  await session.waitUntilSettled();
  void saveKubectlEdit(orrery, edit, '', 'kind: Namespace\n');
  changeView(store, { manifests: null });
  await typed;
  expect(store.getState().run?.input.actions.map(({ action }) => action)).toMatchObject([
    { command: edit },
    { command: 'kubectl get ns' },
  ]);
});

test('an undo right after Enter takes that line back', async () => {
  const { store, session, type } = await openTerminal();
  void type('kubectl create ns a\nkubectl create ns b');
  await session.undo();
  expect(store.getState().run?.input.actions).toMatchObject([
    { action: { command: 'kubectl create ns a' } },
  ]);
});

test('a seek does not wait for a long sleep to be computed', async () => {
  const { store, session, type } = await openTerminal();
  await type('sleep 3000');
  session.pauseAndSeek({ at: 1e6 });
  await session.waitUntilSettled();
  const { instant, run } = store.getState();
  session.close();
  expect(instant.at).toBe(1e6);
  expect(run?.computedUntil).toBeLessThan(1_000e6);
});

test('lines that wait are dropped with their run', async () => {
  const { store, session, type } = await openTerminal();
  const typed = type('kubectl create ns a\nkubectl create ns b');
  session.close();
  await typed;
  expect(store.getState().request.run).toBeNull();
  expect(consoleStore.getState()).toMatchObject({
    enteredLine: null,
    queuedLines: [],
    isBusy: false,
    isComputing: false,
  });
});
