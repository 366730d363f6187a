/** Opens a run for an entry that needs one, unless the page has it. */

import type { PanelName } from '../../../scenario/format/panels';
import { getHomePicture } from '../../../store/homePictures';
import { showMainPanel } from '../../../store/panelSelectors';
import { changeView } from '../../../store/store';
import type { View } from '../../../store/view';
import type { PaletteContext } from './paletteEntry';

type Context = Pick<PaletteContext, 'store' | 'address'>;

const PLAYGROUND_LINK = '#/s/playground';
const FIRST_LESSON_LINK = '#/s/cluster-components';

export async function openStage({ store, address }: Context): Promise<void> {
  if (store.getState().place.page !== 'stage')
    await address.open(PLAYGROUND_LINK, { addsHistoryEntry: true });
}

/** Opens the playground, unless the page is a Kubernetes cluster's own. */
export async function openClusterRun({ store, address }: Context): Promise<void> {
  const state = store.getState();
  const isOwnPage = state.place.page === 'stage' && getHomePicture(state) === undefined;
  if (!isOwnPage || !state.run?.input.scenario.cluster.kube)
    await address.open(PLAYGROUND_LINK, { addsHistoryEntry: true });
}

export async function showPicture(context: Context, name: PanelName): Promise<void> {
  await openClusterRun(context);
  showMainPanel(context.store, name);
}

export async function showOnStage(context: Context, changes: Partial<View>): Promise<void> {
  await openStage(context);
  changeView(context.store, changes);
}

/** A lesson's page has Share too, and only a lesson has a handout. */
export async function openShare(context: Context, shareOpen: View['shareOpen']): Promise<void> {
  const { store, address } = context;
  if (store.getState().place.page !== 'lesson')
    await (shareOpen === 'print'
      ? address.open(FIRST_LESSON_LINK, { addsHistoryEntry: true })
      : openStage(context));
  changeView(store, { shareOpen });
}
