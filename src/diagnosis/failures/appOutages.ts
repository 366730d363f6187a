/** Plans the columns that stop a workload, a node or a zone. */

import { getPowerAction, getZonePowerAction } from '../../actions/powerButtons';
import type { Action } from '../../actions/registry';
import type { Node, Pod } from '../../sim/kube/api/types';
import { ZONE_LABEL } from '../../sim/kube/api/wellKnownNames';
import { CONTROL_PLANE_ROLE } from '../../sim/kube/config/topology';
import { type AppColumn, formatAppColumn } from './appColumns';
import type { Down, Survey } from './survey';
import { formatNamespace, hasAnyPod, type Workload } from './workloads';

export interface AppOutage {
  readonly column: AppColumn;
  readonly stop: readonly Action[];
  readonly restart: readonly Action[];
  readonly down: Down;
  /** The pods that it stops. */
  readonly pods: readonly Pod[];
}

/** No node has this label. */
const STOPPED_LABEL = 'stopped';

/**
 * Lists each workload that runs, beginning with those that users call, and then each node and zone
 * that has some of their pods. No node stands for the others, since each holds different pods.
 */
export function listAppOutages({ status, workloads, calledPods }: Survey): AppOutage[] {
  const running = workloads
    .filter(({ pods }) => pods.length > 0)
    .sort((a, b) => Number(hasAnyPod(b, calledPods)) - Number(hasAnyPod(a, calledPods)));
  const allPods = running.flatMap(({ pods }) => pods);
  function planPowerCut(kind: 'node' | 'zone', name: string, lost: readonly Node[]): AppOutage {
    const nodes = lost.map(({ metadata }) => metadata.name);
    const getAction = kind === 'node' ? getPowerAction : getZonePowerAction;
    return {
      column: formatAppColumn({ kind, name }),
      stop: [getAction(name, false)],
      restart: [getAction(name, true)],
      down: { workload: null, nodes },
      pods: allPods.filter(({ spec }) => nodes.includes(spec.nodeName ?? '')),
    };
  }
  const getZone = ({ metadata }: Node) => metadata.labels?.[ZONE_LABEL];
  const zones = [...new Set(status.nodes.flatMap((node) => getZone(node) || []))].sort();
  const listNodesIn = (zone: string) => status.nodes.filter((node) => getZone(node) === zone);
  const powerCuts = [
    ...status.nodes
      .filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE_ROLE] === undefined)
      .map((node) => planPowerCut('node', node.metadata.name, [node])),
    ...zones.map((zone) => planPowerCut('zone', zone, listNodesIn(zone))),
  ];
  return [...running.map(planWorkloadOutage), ...powerCuts.filter(({ pods }) => pods.length > 0)];
}

function planWorkloadOutage(workload: Workload): AppOutage {
  const [stop, restart] = getSwitchActions(workload);
  return {
    column: formatAppColumn(workload),
    stop: [stop],
    restart: [restart],
    down: { workload, nodes: [] },
    pods: workload.pods,
  };
}

/**
 * Returns how to stop a workload so that it stays stopped, and how to start it again. An autoscaler
 * leaves a workload with no replicas alone.
 */
function getSwitchActions({ kind, object, namespace, replicas, pods }: Workload): [Action, Action] {
  const target = { object, namespace, selector: '', first: null };
  const [pod] = pods;
  if (kind === 'Pod' && pod !== undefined)
    return [{ do: 'delete', ...target, gracePeriod: null }, recreatePod(pod)];
  if (kind === 'DaemonSet') {
    const select = (value: string | null): Action => {
      const patch = { spec: { template: { spec: { nodeSelector: { [STOPPED_LABEL]: value } } } } };
      const command = `kubectl patch ${object}${formatNamespace(namespace)} -p '${JSON.stringify(patch)}'`;
      return { do: 'kubectl', command, newShell: true };
    };
    return [select('true'), select(null)];
  }
  return [
    { do: 'scale', ...target, replicas: 0 },
    { do: 'scale', ...target, replicas },
  ];
}

function recreatePod({ metadata: { name, namespace, labels = {} }, spec }: Pod): Action {
  const metadata = { name, namespace, labels };
  return { do: 'apply', objects: [{ apiVersion: 'v1', kind: 'Pod', metadata, spec }] };
}
