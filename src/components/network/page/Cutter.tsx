import { type ReactNode, useCallback } from 'react';
import type { Action } from '../../../actions/registry';
import type { Size } from '../../../scenario/panel';
import { networkOf } from '../../../store/selectors';
import { changeView } from '../../../store/store';
import type { Cutting } from '../../../store/view';
import { part } from '../../../ui/later';
import { useOrrery, useOrreryState } from '../../../ui/orrery';
import type { Side } from '../../../ui/viewProps';

// Fetched with the first cut.
const CutOverlay = part(async () => ({ default: (await import('./CutOverlay')).CutOverlay }));

/** A drawing of the cluster's machines, which can be cut across. */
interface Paper extends Size {
  readonly scale: number;
  /** Radius of a machine. */
  readonly r: number;
  readonly form?: 'ring' | 'row';
  readonly members: readonly { readonly name: string; readonly x: number; readonly y: number }[];
}

/** What lies over such a drawing while the network is being cut; null = nothing does. */
export function useCutter(side: Side): ((paper: Paper) => ReactNode) | null {
  const isCutting = useOrreryState(({ view }) => view.cutting !== null);
  const over = useCallback((paper: Paper) => <Overlay paper={paper} />, []);
  return isCutting && side === 'own' ? over : null;
}

function Overlay({ paper }: { paper: Paper }) {
  const deeds = useCutting();
  const network = useOrreryState(({ instant }) => networkOf(instant.objects));
  if (deeds.cutting === null) return null;
  const machines = new Set(network?.links.map(({ from }) => from));
  for (const { name } of paper.members) machines.delete(name);
  return <CutOverlay {...paper} {...deeds} cutting={deeds.cutting} beyond={[...machines]} />;
}

/** How the network is being cut, and what can be done to it. */
export function useCutting() {
  const { store, session } = useOrrery();
  const cutting = useOrreryState(({ view }) => view.cutting);
  const onAct = useCallback((actions: readonly Action[]) => void session.act(actions), [session]);
  const onCutting = useCallback(
    (next: Cutting | null) =>
      changeView(store, { cutting: next, ...(next !== null && { networkOpen: true }) }),
    [store],
  );
  return { cutting, onAct, onCutting };
}
