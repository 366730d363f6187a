/** Hooks that let any drawing of the hosts show the partition overlay. */

import { type ReactNode, useCallback } from 'react';
import type { Action } from '../../actions/registry';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { BranchSide } from '../../hooks/viewProps';
import type { Size } from '../../scenario/panel';
import { findNetwork } from '../../store/selectors';
import { changeView } from '../../store/store';
import type { PartitionDraft } from '../../store/view';

// Loaded when the first partition is drawn.
const CutOverlay = lazyComponent(async () => ({
  default: (await import('./CutOverlay')).CutOverlay,
}));

/** A drawing of the cluster's hosts on which a partition can be drawn. */
interface HostDrawing extends Size {
  readonly scale: number;
  /** Radius of a host's circle. */
  readonly r: number;
  readonly form?: 'ring' | 'row';
  readonly members: readonly { readonly name: string; readonly x: number; readonly y: number }[];
}

/** Returns a function that renders the overlay while a partition is being drawn; otherwise null. */
export function useCutOverlay(side: BranchSide): ((drawing: HostDrawing) => ReactNode) | null {
  const isCutting = useOrreryState(({ view }) => view.cutting !== null);
  const renderOverlay = useCallback((drawing: HostDrawing) => <Overlay drawing={drawing} />, []);
  return isCutting && side === 'own' ? renderOverlay : null;
}

function Overlay({ drawing }: { drawing: HostDrawing }) {
  const controls = useCutting();
  const network = useOrreryState(({ instant }) => findNetwork(instant.objects));
  if (controls.cutDraft === null) return null;
  const hiddenHosts = new Set(network?.links.map(({ from }) => from));
  for (const { name } of drawing.members) hiddenHosts.delete(name);
  return (
    <CutOverlay
      {...drawing}
      {...controls}
      cutDraft={controls.cutDraft}
      hiddenHosts={[...hiddenHosts]}
    />
  );
}

/** Returns the partition being drawn, with callbacks to change and apply it. */
export function useCutting() {
  const { store, session } = useOrrery();
  const cutting = useOrreryState(({ view }) => view.cutting);
  const onAct = useCallback((actions: readonly Action[]) => void session.act(actions), [session]);
  const onCutting = useCallback(
    (next: PartitionDraft | null) => changeView(store, { cutting: next }),
    [store],
  );
  return { cutDraft: cutting, onAct, onCutDraftChange: onCutting };
}
