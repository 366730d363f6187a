import { expect, test } from 'vitest';
import type { RecordedNote } from '../../../../../src/sim/machines/programs/configuredProcess';
import { describeControllerNote } from '../../../../../src/sim/machines/programs/controllerLog';

const describeNote = (reason: string, data: object, verbosity = 0) =>
  describeControllerNote({ reason, data } as unknown as RecordedNote, verbosity);

test.each([
  ['replicaset', true, 0, /^E replica_set\.go.*sync \\"ns\/web\\" failed with denied/],
  ['deployment', true, 1, /^null$/],
  ['deployment', true, 2, /^I .*"Error syncing deployment".* deployment="ns\/web" err="denied"/],
  ['deployment', false, 0, /^E deployment_controller\.go.*"Unhandled Error" err="denied"/],
  ['endpointslice', true, 0, /^I .*retrying.* key="ns\/web"/],
  ['node-route', true, 0, /^E .*Couldn't reconcile node routes: denied$/],
])('a failed sync of %s (retried: %s) at --v=%d', (name, again, verbosity, line) => {
  const data = { controller: `${name}-controller`, key: 'ns/web', error: 'denied', again };
  expect(String(describeNote('synced', data, verbosity))).toMatch(line);
});

test('a successful sync is not logged', () => {
  expect(describeNote('synced', { controller: 'job-controller', key: 'ns/web' })).toBeNull();
});

test.each([
  ['ns', 'object="ns/web"'],
  ['', 'object="web"'],
])('an Event in the namespace %j has %s', (namespace, field) => {
  expect(describeNote('eventRecorded', { namespace, name: 'web' })).toContain(field);
});

test.each([
  ['zoneState', { zone: 'a', state: 'FullDisruption' }, /^I .* zone="a" newState="FullDisruption"/],
  ['evicted', { pod: 'ns/web' }, /^I .*"Deleting pod".* pod="ns\/web"/],
  ['nodeInitialized', { node: 'a' }, /^I .*Successfully initialized node a with cloud provider$/],
  ['machineUnknown', { node: 'a', error: 'denied' }, /^E .*checking if node a exists: denied$/],
])('the note %s is logged', (reason, data, line) => {
  expect(describeNote(reason, { controller: 'some-controller', ...data })).toMatch(line);
});
