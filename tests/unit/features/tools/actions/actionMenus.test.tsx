import { describe, expect, test } from 'vitest';
import ActionMenus from '../../../../../src/features/tools/actions/ActionMenus';
import BranchChip from '../../../../../src/features/tools/actions/BranchChip';
import EntityActions from '../../../../../src/features/tools/actions/EntityActions';
import { useOrreryState } from '../../../../../src/hooks/useOrrery';
import { formatSelection } from '../../../../../src/store/selection';
import { findMember } from '../../../../../src/store/selectors';
import { select } from '../../../../../src/store/store';
import { type MountedApp, mountApp, WAIT_OPTIONS } from '../../../../support/mountApp';

// @vitest-environment happy-dom

function SelectionActions() {
  return <EntityActions id={useOrreryState(({ selection }) => formatSelection(selection) ?? '')} />;
}

const CONTROLS = (
  <>
    <ActionMenus />
    <BranchChip />
    <SelectionActions />
  </>
);

/** e2 leads five healthy members from 1.2 s on. */
async function openHealthyCluster(): Promise<MountedApp> {
  const app = await mountApp(CONTROLS, '#/s/first-election?lang=en&t=3s&f=etcd/e2');
  expect(getMember(app, 'e2').role).toBe('leader');
  return app;
}

function getMember({ store }: MountedApp, name: string) {
  const member = findMember(store.getState().instant.objects, `etcd/${name}`);
  return member ?? expect.fail(`there is no member ${name}`);
}

function advanceBy(app: MountedApp, micros: number): Promise<void> {
  return app.seek({ at: app.store.getState().instant.at + micros });
}

async function chooseMember(app: MountedApp, name: string): Promise<void> {
  select(app.store, { kind: 'entity', id: `etcd/${name}` });
  await app.settle();
}

/** Clicks a button and waits until the branches have changed. */
async function clickAndWait(app: MountedApp, selector: string, name?: string): Promise<void> {
  const getBranches = () => app.store.getState().branches;
  const before = getBranches();
  (await app.find(selector, name)).click();
  await expect.poll(getBranches, WAIT_OPTIONS).not.toBe(before);
  await app.settle();
}

async function clickAction(app: MountedApp, name: string): Promise<void> {
  if (!['stop', 'resume', 'isolate', 'reconnect'].includes(name))
    (await app.find('summary', 'More actions')).click();
  return clickAndWait(app, `[data-action="${name}"]`);
}

describe('acting on a member', () => {
  test('pauses and resumes it', async () => {
    const app = await openHealthyCluster();
    await chooseMember(app, 'e3');
    await clickAction(app, 'pause');
    expect(getMember(app, 'e3').status).toBe('paused');
    await clickAction(app, 'resume');
    expect(getMember(app, 'e3').status).toBe('running');
  });

  test('isolates it and reconnects it', async () => {
    const app = await openHealthyCluster();
    const getCuts = () => {
      const network = app.store.getState().instant.objects.get('network');
      return network?.kind === 'network' ? network.cuts : expect.fail('there is no network');
    };
    await chooseMember(app, 'e3');
    await clickAction(app, 'isolate');
    expect(getCuts()).toHaveLength(8);
    await clickAction(app, 'reconnect');
    expect(getCuts()).toHaveLength(0);
  });

  test('forces its election timeout, which starts a new term when there is no leader', async () => {
    const app = await openHealthyCluster();
    const { term } = getMember(app, 'e3');
    await clickAction(app, 'stop');
    await advanceBy(app, 2_000);
    await chooseMember(app, 'e3');
    await advanceBy(app, 1_000_000);
    await clickAction(app, 'timeout');
    await advanceBy(app, 200_000);
    expect(getMember(app, 'e3').term).toBeGreaterThan(term);
  });

  test('makes it leader', async () => {
    const app = await openHealthyCluster();
    await chooseMember(app, 'e4');
    await clickAction(app, 'transfer');
    await advanceBy(app, 300_000);
    expect(getMember(app, 'e4').role).toBe('leader');
    expect(getMember(app, 'e2').role).toBe('follower');
  });

  test('shuts a leader down after it has transferred leadership', async () => {
    const app = await openHealthyCluster();
    await clickAction(app, 'shutDown');
    await advanceBy(app, 500_000);
    expect(getMember(app, 'e2').status).toBe('stopped');
    expect(['e1', 'e3', 'e4', 'e5'].map((name) => getMember(app, name).role)).toContain('leader');
  });

  test('takes a snapshot, and offers no second one until it has applied more', async () => {
    const app = await openHealthyCluster();
    await clickAction(app, 'snapshot');
    await advanceBy(app, 100_000);
    const { snapshot, applied } = getMember(app, 'e2');
    expect(snapshot?.index).toBe(applied);
    (await app.find('summary', 'More actions')).click();
    await app.find('[data-action="pause"]');
    expect(app.container.querySelector('[data-action="snapshot"]')).toBeNull();
  });
});

test('a branch beyond the fourth replaces the oldest, with a notice', async () => {
  const app = await openHealthyCluster();
  for (const name of ['e1', 'e3', 'e4', 'e5']) {
    await chooseMember(app, name);
    await clickAction(app, 'stop');
    (await app.find('summary[title="Branches"]')).click();
    if (name === 'e5') break;
    await clickAndWait(app, '[data-branch="A"]');
    expect(app.store.getState().branches.current).toBe('A');
  }
  const letters = app.store.getState().branches.list.map(({ name }) => name);
  expect(letters.sort().join('')).toBe('ABCD');
  expect((await app.find('.menu [role="status"]')).textContent).toContain('B stop e1, was deleted');
});
