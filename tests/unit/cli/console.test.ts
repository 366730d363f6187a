import { declareVectorTests } from '../../conformance/declareVectorTests';
import { findDriver } from '../../conformance/drivers';
import { listVectorFiles } from '../../conformance/vectorCases';

/** The console prints against the model what a real kubectl printed against a real cluster. */
declareVectorTests(listVectorFiles('tests/conformance/vectors/kubectl'), (area, file) =>
  findDriver(area, file, 'console'),
);
