/**
 * Turns the notes that simulated controllers record into log lines, worded as in pkg/controller and
 * k8s.io/cloud-provider/controllers.
 */

import { getOwn } from '../../base/kernel/json';
import type { Note } from '../../base/kernel/types';
import { formatStructured, formatUnhandled } from '../../kube/component-base/klog';
import type { RecordedNote } from './configuredProcess';

const REPLICA_SET = ['replica_set.go:587', 'sync "{key}" failed with {error}'] as const;

/**
 * By controller, the error that is logged after each failed sync: its Go file and line, and a
 * template for its text.
 */
const SYNC_ERRORS: Readonly<Record<string, readonly [place: string, template: string]>> = {
  replicaset: REPLICA_SET,
  replicationcontroller: REPLICA_SET,
  daemonset: ['daemon_controller.go:346', '{key} failed with : {error}'],
  statefulset: ['stateful_set.go:438', 'error syncing StatefulSet {key}, requeuing: {error}'],
  job: ['job_controller.go:659', 'syncing job: {error}'],
  cronjob: [
    'cronjob_controllerv2.go:174',
    'error syncing CronJobController {key}, requeuing: {error}',
  ],
  namespace: ['namespace_controller.go:164', 'deletion of namespace {key} failed: {error}'],
  'garbage-collector': ['garbagecollector.go:360', 'error syncing item {key}: {error}'],
  serviceaccount: ['serviceaccounts_controller.go:186', '{key} failed with : {error}'],
  'root-ca-certificate-publisher': ['publisher.go:168', 'syncing "{key}" failed: {error}'],
  'node-ipam': ['range_allocator.go:252', "error syncing '{key}': {error}, requeuing"],
  'cloud-node': ['node_controller.go:244', "error syncing '{key}': {error}, requeuing"],
  'service-lb': [
    'controller.go:302',
    'error processing service {key} (retrying with exponential backoff): {error}',
  ],
};

/**
 * These controllers report an error only when they give up. While they retry, they log `message` if
 * --v is at least `level`, with the object's key in `field`.
 */
const RETRY_MESSAGES: Readonly<
  Record<string, readonly [level: number, message: string, field: string]>
> = {
  deployment: [2, 'Error syncing deployment', 'deployment'],
  endpoints: [2, 'Error syncing endpoints, retrying', 'service'],
  endpointslice: [0, 'Error syncing endpoint slices for service, retrying', 'key'],
};

function describeFailedSync(
  { controller, key, error, again: willRetry }: Note['data'],
  verbosity: number,
): string | null {
  const name = String(controller).replace(/-controller$/, '');
  const err = String(error);
  if (name === 'node-route')
    return `E route_controller.go:118] Couldn't reconcile node routes: ${err}`;
  // For a controller that is not in `SYNC_ERRORS`, derive a file name from the controller's name,
  // and log the bare error.
  const [place = `${name.replaceAll('-', '_')}_controller.go:1`, template = '{error}'] =
    getOwn(SYNC_ERRORS, name) ?? [];
  const retry = getOwn(RETRY_MESSAGES, name);
  if (!retry || !willRetry)
    return formatUnhandled(
      place,
      template.replace(/\{\w+\}/g, (field) => (field === '{key}' ? String(key) : err)),
    );
  const [level, message, field] = retry;
  return verbosity < level
    ? null
    : formatStructured(`I ${place}`, message, { logger: controller, [field]: key, err });
}

/** Returns the log line for a note, or null if a real controller logs nothing at this --v. */
export function describeControllerNote(
  { reason, data }: RecordedNote,
  verbosity: number,
): string | null {
  const { controller: logger } = data;
  switch (reason) {
    case 'synced':
      return data.error === undefined ? null : describeFailedSync(data, verbosity);
    case 'zoneState':
      return formatStructured(
        'I node_lifecycle_controller.go:1067',
        'Controller detected that zone is now in new state',
        { logger, zone: data.zone, newState: data.state },
      );
    case 'evicted':
      return formatStructured('I taint_eviction.go:111', 'Deleting pod', { logger, pod: data.pod });
    case 'nodeInitialized':
      return `I node_controller.go:474] Successfully initialized node ${data.node} with cloud provider`;
    case 'machineUnknown':
      return `E node_lifecycle_controller.go:156] error checking if node ${data.node} exists: ${data.error}`;
    case 'eventRecorded': {
      const { namespace, name, kind, type, message } = data;
      const object = namespace ? `${namespace}/${name}` : name;
      return formatStructured('I event.go:389', 'Event occurred', {
        object,
        kind,
        type,
        reason: data.reason,
        message,
      });
    }
    default:
      return null;
  }
}
