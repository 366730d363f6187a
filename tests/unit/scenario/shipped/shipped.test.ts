// These suites all use the runs of all shipped scenarios. As one file they share a process, which
// computes each run once.
import './hashes.suite';
import './declarations.suite';
import './articles.suite';
import './lessons.suite';
import './material.suite';
import './sheetLessons.suite';
import './fluidFigures.suite';
import './breakLessons.suite';
import './scenes.suite';
import '../../../recordings/lessons.suite';
import './experiments.suite';
import './cloudExperiments.suite';
import './oneScene.suite';
import './gestures.suite';
import './layouts.suite';
import './zoneLessons.suite';
import '../../views/databases/stores/lessonFigure.suite';
import '../../views/map/lessonMap.suite';
import '../../views/apiserver/gates/lanes.suite';
import '../../explain/comparison/shippedComparisons.suite';
import { afterAll } from 'vitest';
import { testOtherSeeds } from './everyRun';
import { evictShippedRuns } from './shipped';

testOtherSeeds();
afterAll(evictShippedRuns);
