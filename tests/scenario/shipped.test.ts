// All of these look at the runs of all shipped scenarios. As one file they are in one process, which computes each once.
import './hashes.suite';
import './articles.suite';
import './lessons.suite';
import './sheetLessons.suite';
import './breakLessons.suite';
import './scenes.suite';
import { afterAll } from 'vitest';
import { forgetOtherSeeds } from './shipped';

afterAll(forgetOtherSeeds);
