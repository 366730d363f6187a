import { testEach } from '../conformance/declare';
import { driverFor } from '../conformance/drivers';
import { vectorFiles } from '../conformance/play';

/** What a real kubectl has printed against a real cluster, the console prints against the model. */
testEach(vectorFiles('tests/conformance/vectors/kubectl'), (area, file) =>
  driverFor(area, file, 'console'),
);
