/** Results that several stages of the pipeline return. */

import type { StageResult } from '../types';

export const PASSED: StageResult = { event: 'PASSED' };
export const WAITS: StageResult = { event: 'WAITS' };
