import { type ComponentType, memo } from 'react';
import { later } from '../ui/later';
import type { PanelProps } from '../ui/viewProps';
import { PANEL_LOADERS, type PanelLoader } from './panelLoaders';

type Shown = ComponentType<PanelProps>;

const here = new Map<PanelLoader, Shown>();

/** The component of a panel once its code is there. What is told the same is not drawn again. */
export function panelCode(load: PanelLoader): Shown | null {
  return here.get(load) ?? null;
}

/** Fetches it; whoever does so early spares the first picture a wait. */
export async function fetchPanelCode(load: PanelLoader): Promise<Shown> {
  const { default: component } = await load();
  const shown = panelCode(load) ?? memo(component);
  here.set(load, shown);
  return shown;
}

/** Starts to fetch the named panels and their feet. A failure is ignored here: the panel reports it when it is shown. */
export function prefetchPanels(names: readonly string[]): void {
  for (const id of names.flatMap((name) => [name, `${name}/foot`])) {
    const load = PANEL_LOADERS[id];
    if (load !== undefined) fetchPanelCode(load).catch(() => undefined);
  }
}

// Whoever opens another panel later may have no network by then.
for (const load of Object.values(PANEL_LOADERS))
  if (load !== undefined) later(() => fetchPanelCode(load));
