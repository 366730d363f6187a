/** Plays the HTTP sequences that were recorded from a real kube-apiserver against `serve`. */

import { declareVectorTests } from '../../conformance/declareVectorTests';
import { listVectorFiles } from '../../conformance/vectorCases';

declareVectorTests(
  listVectorFiles('tests/conformance/vectors').filter((file) =>
    file.includes('/differential/http-'),
  ),
);
