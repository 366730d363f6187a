/** Panel that shows each controller's caches, work queue and workers. */

import { useState } from 'react';
import { usePanelQuery } from '../../../hooks/queryHooks';
import { useAllowsAction, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import type { ManagerReplicaView } from '../../../sim/controller-manager/view-models/laneViews';
import { ExplainedDrawing } from '../../../viz/ExplainedDrawing';
import { layoutLanes } from './lanesLayout';
import { texts } from './laneTexts';

const SCALES = { article: 1, study: 1.15, projector: 1.35 };
const SCROLLBAR_WIDTH = 12;

export default function LanesPanel({ instant, side, size, variant }: PanelProps) {
  const labels = texts[useOrreryState(({ view }) => view.lang)];
  const { session } = useOrrery();
  const allowsAction = useAllowsAction();
  const [selectedId, setSelectedId] = useState('');
  const view = usePanelQuery('lanes', {}, side);
  if (view === undefined) return <div data-busy />;
  const scale = SCALES[variant];
  const width = (size.width - SCROLLBAR_WIDTH) / scale;
  const [managerName, controller = '', part] = selectedId.split(' ');
  const manager = view.replicas.find(({ name, role }) => name === managerName && role === 'leads');
  return (
    <ExplainedDrawing
      className="sheets-drawing"
      caption={labels.hint}
      hint={labels.hint}
      height={size.height}
      marks={layoutLanes({ view, width, labels, now: instant.at, selectedId })}
      scale={scale}
      selectedId={selectedId}
      onSelect={(id) => setSelectedId(id === selectedId ? '' : (id ?? ''))}
    >
      {manager && part === 'name' && side === 'own' && allowsAction('flags') && (
        <button
          type="button"
          className="btn"
          onClick={() => void session.act([createToggleAction(manager, controller)])}
        >
          {manager.disabled.includes(controller) ? labels.switchOn : labels.switchOff}
        </button>
      )}
    </ExplainedDrawing>
  );
}

/**
 * Builds the action that toggles a controller. The first entry that names a controller wins, so an
 * alias later in the list can stay.
 */
function createToggleAction({ disabled, controllersFlag }: ManagerReplicaView, controller: string) {
  const others = controllersFlag.filter((entry) => entry.replace(/^-/, '') !== controller);
  const controllers = [
    disabled.includes(controller) ? controller : `-${controller}`,
    ...others,
  ].join();
  return { do: 'flags', target: 'controller-manager', set: { controllers } } as const;
}
