import { pathOf } from '../../../kube/api';
import { UNCOUNTED, withAllowance } from '../../../kube/budgets';
import { selects } from '../../../kube/labelSelectors';
import { timestamp } from '../../../kube/time';
import type { KubeList, Pod, PodDisruptionBudget, Status } from '../../../kube/types';
import { budgetKind } from '../kinds/budgetKind';
import { ALLOWED, type Attributes, type Decision, type Plugin } from './admission/plugin';
import { failure, forbidden, unknownError } from './status';

/** MaxDisruptedPodSize. */
const DISRUPTED_MOST = 2000;

/**
 * An eviction reads the pod's budget and takes one off it before it deletes, so that of two at once only one gets the
 * last (registry/core/pod/storage/eviction.go). It is no plugin that a flag could name, but is asked after them, in their way.
 */
export const disruptionBudget: Plugin = {
  name: 'PodDisruptionBudget',
  handles: ['CREATE pods/eviction'],
  validate: askBudget,
};

function askBudget({ turn, flight, heard, isDryRun }: Attributes): Decision {
  // A try that came as far as etcd has had its share.
  if (flight.tries > 0) return ALLOWED;
  const pod = flight.existing as Pod; // mutation has found it
  const { namespace, name, labels, deletionTimestamp } = pod.metadata;
  const { phase = '' } = pod.status;
  if (deletionTimestamp !== undefined || ['Pending', 'Succeeded', 'Failed'].includes(phase))
    return ALLOWED;
  if (heard === undefined || heard.code === 409)
    return { waits: { method: 'GET', path: pathOf(budgetKind, { namespace }) } };
  if (heard.code >= 400) return { refused: heard.body as Status };
  const { items } = heard.body as Partial<KubeList<PodDisruptionBudget>>;
  // No list, but the budget as it was written.
  if (items === undefined) return ALLOWED;
  const [budget, second] = items.filter(({ spec }) => selects(spec.selector, labels));
  if (second !== undefined)
    return {
      refused: unknownError(
        'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.',
      ),
    };
  if (budget === undefined || isNoLoss(pod, budget)) return ALLOWED;
  const refused = refusalOf(budget);
  if (refused !== null) return { refused };
  if (isDryRun) return ALLOWED;
  const { status = UNCOUNTED } = budget;
  const time = timestamp(turn.state.epoch, turn.now);
  const noted = { ...status, disruptedPods: { ...status.disruptedPods, [name]: time } };
  return {
    waits: {
      method: 'PUT',
      path: pathOf(budgetKind, { ...budget.metadata, sub: 'status' }),
      body: withAllowance({ ...budget, status: noted }, status.disruptionsAllowed - 1, time),
    },
  };
}

/** A pod that is not ready was not counted. */
function isNoLoss(pod: Pod, { spec, status = UNCOUNTED }: PodDisruptionBudget): boolean {
  if (pod.status.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'))
    return false;
  const { currentHealthy, desiredHealthy } = status;
  return (
    spec.unhealthyPodEvictionPolicy === 'AlwaysAllow' ||
    (currentHealthy >= desiredHealthy && desiredHealthy > 0)
  );
}

function refusalOf({ metadata, status = UNCOUNTED }: PodDisruptionBudget): Status | null {
  const { name, generation = 0 } = metadata;
  const { observedGeneration = 0, disruptionsAllowed, disruptedPods = {} } = status;
  const later = (why: string, more = {}) =>
    failure(
      429,
      'TooManyRequests',
      "Cannot evict pod as it would violate the pod's disruption budget.",
      {
        causes: [{ reason: 'DisruptionBudget', message: `The disruption budget ${name} ${why}` }],
        ...more,
      },
    );
  const never = (why: string) =>
    forbidden({ ...budgetKind, resource: budgetKind.singular }, name, why);
  if (observedGeneration < generation)
    return later('is still being processed by the server.', { retryAfterSeconds: 10 });
  if (disruptionsAllowed < 0) return never('pdb disruptions allowed is negative');
  if (Object.keys(disruptedPods).length > DISRUPTED_MOST)
    return never('DisruptedPods map too big - too many evictions not confirmed by PDB controller');
  return disruptionsAllowed > 0
    ? null
    : later(
        `needs ${status.desiredHealthy} healthy pods and has ${status.currentHealthy} currently`,
      );
}
