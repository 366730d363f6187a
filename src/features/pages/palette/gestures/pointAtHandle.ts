/** Opens the picture that contains a handle (a button), then highlights and focuses the handle. */

import { getStagePanel } from '../../../../store/panelSelectors';
import { parseSelection } from '../../../../store/selection';
import { select } from '../../../../store/store';
import type { PaletteContext } from '../paletteEntry';
import { formatPlaceLink, getPanelName, getPictureLink, type HandlePlace } from './gesture';
import { highlightHandle } from './highlightHandle';

/** How long a picture may take to load and draw a handle. */
const MAX_WAIT_MS = 20_000;

export async function pointAtHandle(
  { store, session, address }: Pick<PaletteContext, 'store' | 'session' | 'address'>,
  place: HandlePlace,
): Promise<void> {
  const { picture, key, card, behind, settings = [] } = place;
  const panel = getPanelName(picture);
  const link = await formatPlaceLink(place);
  // Close and reopen a component that is already open, to reset the menus that the user has
  // changed.
  const reopens = picture !== 'map' && getStagePanel(store.getState())?.name === panel;
  if (reopens) {
    await address.open(getPictureLink('map'), { addsHistoryEntry: true });
    await waitForFrame();
  }
  // An object's detail card is shown only while the tools' tabs (the dock) are closed.
  await address.open(link, { addsHistoryEntry: !reopens, view: { dock: null } });
  await session.waitUntilSettled();
  if (getStagePanel(store.getState())?.name !== panel) return;
  if (card !== undefined) select(store, parseSelection(card));
  const isHighlighted = highlightHandle(store, key);

  const deadline = performance.now() + MAX_WAIT_MS;
  async function waitFor<T>(find: () => T | null): Promise<T | null> {
    while (performance.now() < deadline) {
      await waitForFrame();
      if (!isHighlighted()) break;
      const found = find();
      if (found !== null) return found;
    }
    return null;
  }
  for (const setting of settings) activateHandle(await waitFor(() => findHandle(setting)), setting);
  if (behind !== undefined) {
    const opener = await waitFor(() => findHandle(behind));
    if (findHandle(key) === null) activateHandle(opener, behind);
  }
  await waitFor(() => {
    const handle = findHandle(key, card !== undefined);
    handle?.focus();
    return handle === document.activeElement ? handle : null;
  });
}

/**
 * Finds a handle that is ready to be pressed. An SVG handle counts only once an effect has given it
 * a `tabindex`, because an earlier press could be undone by another effect.
 */
function findHandle(key: string, isOnCard = false): HTMLElement | SVGElement | null {
  const [menu] = key.split('/');
  const selector = isOnCard
    ? `[data-thing-handle="${key}"]`
    : `[data-handle="${key}"]:is(button, [tabindex]), select[name="${menu}"]`;
  return document.querySelector('.stage-picture')?.querySelector<HTMLElement>(selector) ?? null;
}

/** Selects the option, moves the slider to its maximum, or clicks the button. */
function activateHandle(handle: Element | null, key: string): void {
  if (handle instanceof HTMLSelectElement) {
    handle.value = key.slice(handle.name.length + 1);
    handle.dispatchEvent(new Event('change', { bubbles: true }));
  } else if (handle?.getAttribute('role') === 'slider')
    handle.dispatchEvent(new KeyboardEvent('keydown', { key: 'End', bubbles: true }));
  else handle?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
}

/** Resolves after React has drawn what was just set. */
function waitForFrame(): Promise<unknown> {
  return new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
}
