/**
 * Finds the pod that kubectl sent last, for the lesson figure about requests and limits. The figure
 * can draw that pod even before it is stored, or after it is rejected.
 */

import type { PlacementPod } from '../../../sim/cluster/inspection/scheduler/placementView';
import { toMilliValue, toWholeUnits } from '../../../sim/kube/api/quantity';
import type { Container } from '../../../sim/kube/api/types';
import { getWorkloadTone } from '../../../viz/kit/describePods';
import type { PodItem } from '../../../viz/kit/pod';
import { formatCpu } from '../node-columns/podBlock';
import type { PlacementContext } from './placementContext';
import { buildPodItem } from './placementItems';

export interface SubmittedPod {
  readonly name: string;
  readonly containers: readonly Container[];
  /**
   * The pod's expected usage from its `orrery/needs-*` annotations, in millicores and bytes, or 0.
   */
  readonly expected: { readonly cpu: number; readonly memory: number };
  readonly stored: PlacementPod | undefined;
  /**
   * The pod's drawing data. Its `id` stays the same when the pod is stored, so the mark is reused.
   */
  readonly item: PodItem & { readonly label: string };
  /** What kubectl printed if the pod was not accepted, or ''. */
  readonly rejection: string;
}

export function findSubmittedPod(ctx: PlacementContext): SubmittedPod | undefined {
  const view = ctx.instant.objects.get('placement');
  const sent = view?.kind === 'placement' ? view.submitted : undefined;
  if (sent === undefined) return undefined;
  const { name } = sent;
  const stored = ctx.pods.find(({ id }) => id === sent.id);
  const containers = stored?.pod.spec.containers ?? sent.containers;
  const kubectl = ctx.instant.objects.get('kubectl/kubectl');
  const command = kubectl?.kind === 'kubectl' ? kubectl.commands.at(-1) : undefined;
  const rejection = !stored && command?.failed ? command.output.join(' ') : '';
  const request = formatCpu(sumResource(containers, 'requests', 'cpu'));
  const item: SubmittedPod['item'] = {
    entity: sent.id,
    workload: name,
    suffix: '',
    tone: getWorkloadTone(name),
    state: rejection ? 'failing' : 'pending',
    label: rejection || ctx.labels.pod(name, request, ''),
    ...(stored && buildPodItem(ctx, stored)),
    id: sent.id,
    layer: '',
  };
  const expected = {
    cpu: toMilliValue(String(sent.annotations?.['orrery/needs-cpu'] ?? 0)),
    memory: toWholeUnits(String(sent.annotations?.['orrery/needs-memory'] ?? 0)),
  };
  return { name, containers, expected, stored, item, rejection };
}

/**
 * Sums the containers' requests or limits, in millicores or bytes. The sum of limits is 0
 * (unlimited) unless every container has a limit.
 */
export function sumResource(
  containers: readonly Container[],
  field: 'requests' | 'limits',
  resource: string,
): number {
  const parse = resource === 'cpu' ? toMilliValue : toWholeUnits;
  const amounts = containers.map(({ resources }) =>
    // Convert to a string, since a manifest may use numbers. A missing request defaults to the
    // limit.
    parse(String(resources?.[field]?.[resource] ?? resources?.limits?.[resource] ?? 0)),
  );
  if (field === 'limits' && amounts.includes(0)) return 0;
  return amounts.reduce((sum, amount) => sum + amount, 0);
}
