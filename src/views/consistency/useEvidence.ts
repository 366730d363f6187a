import { useContext } from 'react';
import { CaptionContext } from '../../hooks/captionContext';
import { useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { LaneView } from '../../sim/consistency/laneView';
import type { PacelcEvidence } from '../../sim/consistency/measure/evidence';
import { findTravelingRequest } from './sitesLayout';

/** Asks the worker again only when one of the user's reads has ended, or has been rewound. */
export function useEvidence(lanes: readonly LaneView[]): readonly PacelcEvidence[] {
  const actions = useOrreryState(({ run }) => run?.input.actions);
  const ownTimes = new Set(actions?.map(({ at }) => at));
  const traveling = findTravelingRequest(useContext(CaptionContext));
  if (traveling !== null) ownTimes.delete(traveling.caption.at);
  const reads = lanes
    .flatMap(({ sent = [] }) => sent)
    .filter(({ writes, heard }) => !writes && heard !== null && ownTimes.has(heard.sentAt));
  const sentAt = reads.flatMap(({ heard }) => heard?.sentAt ?? []);
  const { data = [] } = useRunQuery('pacelcEvidence', sentAt.length > 0 ? { sentAt } : null, {
    position: null,
    keepsPrevious: true,
  });
  return data.filter(({ read }) => reads.some(({ event }) => event === read.event));
}
