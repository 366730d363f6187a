/**
 * Maps a request's trace to the stages of the gate figure: how far it got, and each stage's
 * outcome.
 */

import type { RequestTrace, StageOutcome } from '../../../sim/apiserver/traceBuilder';
import { API_STAGES, type ApiStage } from '../../map/mapModel';

/**
 * Maps the pipeline stage at which a request is waiting or was answered to one of the figure's
 * stages.
 */
function getFigureStage({ stage, rejectedBy }: RequestTrace): ApiStage {
  switch (stage) {
    case null:
    case 'cors':
    case 'authentication':
    case 'audit':
      return 'authentication';
    case 'impersonation':
    case 'fairness':
    case 'authorization':
      return 'authorization';
    case 'mutation':
      return rejectedBy === '' ? 'validation' : 'mutation';
    case 'admission':
      return 'admission';
    case 'storage':
    case 'reading':
      return 'storage';
    default:
      return rejectedBy === '' ? 'validation' : 'admission';
  }
}

/** A blocked request stops before its stage by this fraction of the distance between two stages. */
export const STOP_OFFSET = 0.36;

export function isSuccessful({ response }: RequestTrace): boolean {
  return response !== null && response.code < 400;
}

export function getProgress(trace: RequestTrace | null): number {
  if (trace === null || trace.stage === null) return 0;
  // A request that the server answers itself, such as /version, never reaches etcd.
  if (isSuccessful(trace))
    return (
      API_STAGES.length +
      (findTraceStep(trace, 'storage')?.outcome === 'passed' ? STOP_OFFSET : -0.7)
    );
  return API_STAGES.indexOf(getFigureStage(trace)) + 1 - STOP_OFFSET;
}

export function getStageOutcome(trace: RequestTrace | null, figureStage: ApiStage): StageOutcome {
  if (trace === null || trace.stage === null) return 'ahead';
  if (!isSuccessful(trace) && getFigureStage(trace) === figureStage)
    return trace.response === null ? 'waiting' : 'stopped';
  if (!isSuccessful(trace) && getProgress(trace) < API_STAGES.indexOf(figureStage) + 1)
    return 'ahead';
  return findTraceStep(trace, figureStage)?.outcome === 'passed' ? 'passed' : 'idle';
}

export function findTraceStep(trace: RequestTrace | null, figureStage: ApiStage) {
  return trace?.steps.find(
    ({ stage }) => stage === figureStage || (stage === 'reading' && figureStage === 'storage'),
  );
}
