import fc from 'fast-check';
import { countRuns, getSeed } from '../support/seeds';

fc.configureGlobal({ seed: getSeed(20_260_101), numRuns: countRuns(60) });
