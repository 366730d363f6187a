/** The map as a panel. An open component takes its place. */

import './map.css';
import { useCallback, useContext, useEffect, useRef } from 'react';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { usePanelSelection } from '../../hooks/usePanelSelection';
import { MapInsideContext, type PanelProps } from '../../hooks/viewProps';
import type { MapPart } from '../../scenario/panel';
import { pointAtLink } from '../../store/actions/diagnosis';
import { openCommandStep } from '../../store/openCommandStep';
import { getOpenMapPanel, openMapPart } from '../../store/panelSelectors';
import { select } from '../../store/store';
import { LiveMap } from './LiveMap';
import { MAP_COMPONENTS } from './mapModel';
import { OpenCard } from './OpenCard';
import { useMapModel } from './useMapModel';
import { useOpenNode } from './useOpenNode';

export default function MapPanel(props: PanelProps) {
  const { instant, size, variant, side } = props;
  const orrery = useOrrery();
  const inside = useContext(MapInsideContext);
  const panel = useOrreryState((state) => (inside === null ? null : getOpenMapPanel(state)));
  const part = panel?.inside ?? null;
  const { selection, onSelect } = usePanelSelection(side);
  const model = useMapModel(instant.objects, side);
  const node = useOpenNode([...model.nodes, ...(model.controlPlaneNodes ?? [])]);
  const rootRef = useReturnFocus(part, node?.name);
  const handleSelect = useCallback(
    (id: string | null) => {
      const [prefix, name, nodeName] = id?.split('/') ?? [];
      if (prefix === 'step') return openCommandStep(orrery, Number(name));
      if (prefix === 'cause') return pointAtLink(orrery.store, Number(name));
      const target = [...MAP_COMPONENTS, 'node' as const].find((candidate) => candidate === name);
      if (prefix !== 'open' || target === undefined) return onSelect(id);
      openMapPart(orrery.store, target);
      if (target === 'node') select(orrery.store, { kind: 'entity', id: `kubelet/${nodeName}` });
    },
    [orrery, onSelect],
  );
  return (
    <div
      ref={rootRef}
      className={`map ${variant}`}
      style={{ height: size.height }}
      data-figure="cluster"
      data-open={part ?? undefined}
    >
      {panel && part ? (
        <OpenCard
          key={part}
          part={part}
          panel={panel}
          model={model}
          node={node}
          onSelect={onSelect}
        >
          {inside}
        </OpenCard>
      ) : (
        <LiveMap
          {...props}
          model={model}
          canOpen={inside !== null}
          selection={selection}
          onSelect={handleSelect}
        />
      )}
    </div>
  );
}

/** When a card closes with the focus in it, the focus goes to the mark that opens it. */
function useReturnFocus(part: MapPart | null, nodeName = '') {
  const ref = useRef<HTMLDivElement>(null);
  const opener = useRef<string | null>(null);
  useEffect(() => {
    if (part === null && opener.current !== null && document.activeElement === document.body)
      ref.current
        ?.querySelector<SVGElement>(`[data-entity="${CSS.escape(opener.current)}"]`)
        ?.focus({ preventScroll: true });
    opener.current = part && (part === 'node' ? `open/node/${nodeName}` : `open/${part}`);
  }, [part, nodeName]);
  return ref;
}
