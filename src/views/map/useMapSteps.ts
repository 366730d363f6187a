import { useMemo, useRef } from 'react';
import { useBranchKey, usePlayerQuery } from '../../hooks/queryHooks';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { useWordingContext } from '../../hooks/useWordingContext';
import type { BranchSide } from '../../hooks/viewProps';
import { NO_COMMAND_PLAYBACK } from '../../store/commandSteps';
import { getDrawnChain } from '../../store/diagnosis';
import { buildSteps, findDecision } from './buildSteps';
import type { MapStep } from './mapModel';

export function useMapSteps(side: BranchSide): readonly MapStep[] {
  const progress = useOrreryState((state) =>
    // A chain of causes has numbers of its own.
    side === 'own' && getDrawnChain(state) === null ? state.steps : NO_COMMAND_PLAYBACK,
  );
  const { command } = progress;
  const wording = useWordingContext(
    useMemo(() => command?.steps.flatMap(({ rows }) => rows) ?? [], [command]),
  );
  // In a lab, the filter that rejected a node is the student's to find.
  const event = useOrrery().labRules ? undefined : findDecision(progress);
  const request = event === undefined ? null : { pod: '', event };
  const answer = usePlayerQuery('schedulingMatrix', request, `${useBranchKey()} ${event}`);
  // The previous pod's scores stay until the next ones arrive.
  const last = useRef(answer);
  if (request === null || answer !== undefined) last.current = answer;
  const attempt = last.current;
  return useMemo(() => buildSteps(progress, wording, attempt), [progress, wording, attempt]);
}
