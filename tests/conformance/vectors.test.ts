import { declareVectorTests } from './declareVectorTests';
import { getVectorArea, listVectorFiles } from './vectorCases';

/**
 * Runs every vector taken from the real systems once, as `npm run conformance` does. The kubectl
 * sessions and HTTP sequences are left to the CLI tests: `serve` needs the wall clock, which throws
 * in this test project.
 */
declareVectorTests(
  listVectorFiles('tests/conformance/vectors').filter(
    (file) => getVectorArea(file) !== 'kubectl' && !file.includes('/differential/http-'),
  ),
);
