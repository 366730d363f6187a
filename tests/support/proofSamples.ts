/** The labs and lesson tasks that are proved. `rightAnswers` must know them, to play all others. */

import { readdirSync } from 'node:fs';
import { SHIPPED_LABS } from './labs';
import { sampleSweep } from './sampleSweep';

const LAB_IDS = SHIPPED_LABS.map(({ id }) => id);
const LESSON_IDS = readdirSync('public/scenarios').map((file) => file.replace('.yaml', ''));

export const sampleLabProof = sampleSweep('lab proofs', LAB_IDS, 12);
export const sampleTaskProof = sampleSweep('task proofs', LESSON_IDS, 6);
