import { useContext } from 'react';
import { CaptionContext } from '../../hooks/captionContext';
import { useOrreryState } from '../../hooks/useOrrery';
import { useRunQuery } from '../../hooks/useRunQuery';
import type { LaneView } from '../../sim/databases/laneView';
import type { PacelcEvidence } from '../../sim/databases/measure/evidence';
import { findTravelingRequest } from './stores/sitesLayout';

/**
 * Returns the user's finished reads that demonstrate a case of the PACELC theorem, such as a stale
 * read during a partition. `lanes` are the compared data stores, and `heard` is a read's response.
 * The worker is queried again only when the set of finished reads changes.
 */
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
