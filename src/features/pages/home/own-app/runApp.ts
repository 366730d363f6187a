/** Opens the run of a user's app, afresh or with the actions of the run that is open. */

import { create } from 'zustand';
import type { Orrery } from '../../../../hooks/useOrrery';
import { formatAddress, type Link } from '../../../../protocols/link/link';
import type { UserAction } from '../../../../scenario/format/types';
import { getNodeName } from '../../../../scenario/own-app/appCluster';
import { type AppSettings, createAppScenario } from '../../../../scenario/own-app/appScenario';
import { applyCallChoices, type CallChoice } from '../../../../scenario/own-app/calls/callChoices';
import { addSecretCalls } from '../../../../scenario/own-app/calls/secretCalls';
import { OWN_APP } from '../../../../scenario/own-app/ownAppName';
import { readDocument } from '../../../../scenario/read/readDocument';
import { OWN_APP_PAGE } from '../../../../store/appLocation';
import { getInitialBranchSet } from '../../../../store/branches';
import { getPresentTime } from '../../../../store/commandSteps';
import { getRequestedState } from '../../../../store/requestedState';
import { changeView, getUserActions } from '../../../../store/store';
import { getAppSessionsId, storeAppDocument } from '../../../session/links/appDocuments';
import { buildLink } from '../../../session/links/buildLink';
import { saveCarriedSession } from '../../../session/links/lastSession';
import { type AppFiles, getApp, keepManifests, listManifests } from './appFiles';
import { type OwnApp, saveApp } from './storedApps';

type Page = Pick<Orrery, 'store' | 'address'>;

interface ChosenSettings extends Partial<AppSettings> {
  /** Changes to the calls that the files name. They count if `calls` is absent. */
  readonly callChoices?: readonly CallChoice[];
}

interface RunOutcome {
  /** The latest app that had nothing to run. */
  readonly unfinished: OwnApp | null;
  /** The latest files were too large to keep. */
  readonly isTooLarge: boolean;
  /** Set if the run of `documentId` lacks actions that the user had made, in the run at `address`. */
  readonly leftActions: {
    readonly documentId: string;
    readonly count: number;
    readonly address: string;
  } | null;
}

const NO_OUTCOME: RunOutcome = { unfinished: null, isTooLarge: false, leftActions: null };

export const useRunOutcome = create<RunOutcome>(() => NO_OUTCOME);

export function refuseLargeApp({ address }: Page): Promise<void> {
  useRunOutcome.setState({ ...NO_OUTCOME, isTooLarge: true });
  return address.leaveFor(OWN_APP_PAGE.link);
}

/** Opens the app's run, or if nothing in the files can run, the tab's first page, which says why. */
export async function runApp(page: Page, app: OwnApp): Promise<void> {
  const document = prepareRun(page, app, {}, {});
  await (document ? openRun(page, app, document, {}, 0) : page.address.leaveFor(OWN_APP_PAGE.link));
}

/** Runs other files in place of the app's. The actions stay behind, because they may hide the change. */
export async function runEditedApp(
  page: Page,
  app: OwnApp,
  changes: AppFiles & Pick<OwnApp, 'draft'>,
  settings: ChosenSettings = {},
): Promise<void> {
  const kept = { ...keepManifests(changes, app), draft: changes.draft };
  const document = prepareRun(page, app, kept, settings);
  const leftCount = page.store.getState().place.page === 'stage' ? countActions(page) : 0;
  if (document) await openRun(page, app, document, {}, leftCount);
  else await page.address.leaveFor(OWN_APP_PAGE.link);
}

/** Runs the open app on another cluster, or with another Service or other calls, with the actions that still fit. */
export async function changeSettings(
  page: Page & Pick<Orrery, 'session'>,
  app: OwnApp,
  before: AppSettings,
  after: AppSettings,
): Promise<void> {
  // A run that is still opening has not reached its time yet.
  await page.session.waitUntilSettled();
  if (page.store.getState().run?.input.scenario.id !== OWN_APP) return;
  const document = prepareRun(page, app, {}, after);
  const read = readDocument(document);
  if (!document || !('scenario' in read)) return;
  const state = getRequestedState(page.store.getState());
  if (state.branches.list.length === 1) {
    await openRun(page, app, document, {}, 0);
    return;
  }
  const [{ view }, { packBranches }, { unpackBranches }] = await Promise.all([
    buildLink(state),
    import('../../../../scenario/saved-work/packBranches'),
    import('../../../../scenario/saved-work/unpackBranches'),
  ]);
  const changedNodes = listChangedNodes(before.nodes, after.nodes);
  const fits = ({ action }: UserAction) =>
    !changedNodes.some((name) => new RegExp(`\\b${name}\\b`).test(JSON.stringify(action)));
  const fitting = state.branches.list.map((branch) => ({
    ...branch,
    actions: branch.actions.filter(fits),
  }));
  const { branches } = unpackBranches(packBranches(fitting), read.scenario, view.until);
  const keptCount = branches.find(({ name }) => name === state.branches.current)?.actions.length;
  const { k: _, story: __, focus: ___, beside: ____, ...rest } = view;
  const actions = packBranches(branches);
  const keptView = actions === undefined ? {} : { ...rest, t: getPresentTime(state), actions };
  const link = await openRun(page, app, document, keptView, countActions(page) - (keptCount ?? 0));
  const carried = getInitialBranchSet(read.scenario, 'en', branches, state.branches.current);
  if (actions !== undefined) saveCarriedSession(getAppSessionsId(app.id), link, carried);
}

/** Lists the nodes that are part of only one of two clusters. */
function listChangedNodes(before: number, after: number): string[] {
  const first = Math.min(before, after);
  return Array.from({ length: Math.abs(after - before) }, (_, i) => getNodeName(first + i));
}

function countActions({ store }: Page): number {
  return getUserActions(getRequestedState(store.getState())).length;
}

/** Stores the app with its changes. Returns its scenario, or null if it has nothing to run. */
function prepareRun(
  { store }: Page,
  app: OwnApp,
  changes: Partial<OwnApp>,
  { callChoices = [], ...settings }: ChosenSettings,
): object | null {
  const changed = { ...app, ...changes };
  const isEmpty = changed.files.length === 0 && app.savedAt === undefined;
  const saved = isEmpty ? changed : saveApp(app, changes);
  const manifests = listManifests(getApp(saved));
  useRunOutcome.setState({ ...NO_OUTCOME, unfinished: manifests.length === 0 ? saved : null });
  if (manifests.length === 0) return null;
  changeView(store, { source: '' });
  const calls = applyCallChoices(
    manifests,
    addSecretCalls(manifests, saved.secretCalls),
    callChoices,
  );
  return createAppScenario(saved.title, manifests, { calls, ...settings });
}

/** Returns the run's address. */
async function openRun(
  { store, address }: Page,
  app: OwnApp,
  document: object,
  view: Link['view'],
  leftCount: number,
): Promise<string> {
  const storedAs = await storeAppDocument(app.id, document);
  if (leftCount > 0) {
    const left = await formatAddress(await buildLink(getRequestedState(store.getState())));
    useRunOutcome.setState({
      leftActions: { documentId: storedAs, count: leftCount, address: left },
    });
  }
  const link = await formatAddress({ route: { kind: 'custom', document, storedAs }, view });
  await address.leaveFor(link);
  return link;
}
