/**
 * The glossary: the official name and a definition of each concept, for narration, figures and
 * Explore. Korean names follow the Kubernetes project's Korean glossary where it has the term.
 */

import { CLUSTER_TERMS } from './terms/clusterTerms';
import { CONSENSUS_TERMS } from './terms/consensusTerms';
import { CONTROLLER_TERMS } from './terms/controllerTerms';
import { NODE_TERMS } from './terms/nodeTerms';
import { SCHEDULER_TERMS } from './terms/schedulerTerms';
import type { GlossaryEntry } from './terms/types';
import { WORKLOAD_TERMS } from './terms/workloadTerms';

export type { GlossaryEntry };

export const GLOSSARY: readonly GlossaryEntry[] = [
  ...CLUSTER_TERMS,
  ...CONTROLLER_TERMS,
  ...WORKLOAD_TERMS,
  ...NODE_TERMS,
  ...SCHEDULER_TERMS,
  ...CONSENSUS_TERMS,
];
