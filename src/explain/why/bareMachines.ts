/**
 * Checks a cluster that the user builds by hand on bare machines (simulated hosts that begin
 * without any Kubernetes programs). Finds the setup steps that were left out.
 * Part of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import type { Denial } from '../../diagnosis/denials';
import { EMPTY_ATTRIBUTES } from '../../sim/control-plane/apiserver/auth/rbacAuthorizer';
import { getHostFiles } from '../../sim/nodes/host/access';
import { readNetworkConfig } from '../../sim/nodes/host/cniFiles';
import { getNodeName } from '../../sim/nodes/host/kubeletContext';
import type { KubeletState } from '../../sim/nodes/host/kubeletTypes';
import { hasRoute, ROUTES_PATH } from '../../sim/nodes/host/routes';
import { BARE_MACHINE_TEXTS as TEXTS } from './bareMachineTexts';
import { suspectFiles } from './fileChanges';
import { collect, createStartSuspect, pickLatest, type WhyFinding } from './finding';
import { formatResource, suspectPermissions } from './permissions';
import type { Scope } from './scope';

/** Returns findings for each bare machine's missing programs and missing routes. */
export function checkBareMachines(scope: Scope): WhyFinding[] {
  const machines = scope
    .listKubelets()
    .filter(({ os, machine }) => os?.wasBare && machine.offSince === null);
  return machines.flatMap((machine) => {
    const isNode = scope.run.get(`node/${getNodeName(machine)}`) !== undefined;
    return collect(
      isNode && checkSandboxPrograms(scope, machine),
      ...(isNode ? checkRoutes(scope, machine.spec.name) : []),
    );
  });
}

/** The programs that containerd runs to start a pod: the CNI plugins, runc and its shim. */
const SANDBOX_PROGRAM = /^\/opt\/cni\/bin\/|\/s?bin\/(runc|containerd-shim-runc-v2)$/;

function checkSandboxPrograms(
  scope: Scope,
  { os, spec: { name } }: KubeletState,
): WhyFinding | null {
  const quote = os?.pluginError || os?.runtimeError;
  if (!quote) return null;
  const subject = `machine/${name}`;
  return {
    id: `sandbox:${name}`,
    subject,
    text: TEXTS.cannotStartPods(name),
    quote,
    listSuspects() {
      const changes = suspectFiles(scope, name, (path) => SANDBOX_PROGRAM.test(path));
      const removals = changes.filter(({ verb }) => verb === 'deleted');
      const omission = createStartSuspect(subject, TEXTS.notInstalled());
      return { certain: removals.length > 0 ? pickLatest(removals) : [omission] };
    },
  };
}

/** Returns a finding for each other machine that has pods, and to which `node` has no route. */
export function checkRoutes(scope: Scope, node: string): WhyFinding[] {
  const from = scope.getKubelet(node);
  if (!from?.os?.wasEmpty) return [];
  return scope.listKubelets().flatMap((to) => {
    const addresses = [...to.machine.pods.values()].flatMap(
      ({ sandbox }) => sandbox?.address ?? [],
    );
    const unreachable = addresses.find((address) => !hasRoute(from, to, address));
    if (unreachable === undefined) return [];
    const subject = `machine/${node}`;
    const range = readNetworkConfig(getHostFiles(to))?.podRange || unreachable;
    const omission = TEXTS.routeNotAdded(`ip route add ${range} via ${to.address}`);
    return {
      id: `route:${node}>${to.spec.name}`,
      subject,
      text: TEXTS.noRoute(node, to.spec.name),
      evidence: { command: 'ip route', node, shows: 'default via' },
      listSuspects: () => ({
        certain: [createStartSuspect(subject, omission)],
        possible: suspectFiles(scope, node, (path) => path === ROUTES_PATH),
      }),
    };
  });
}

/** Matches a kubelet's 403 message, and captures the user, the verb and the subresource. */
const KUBELET_DENIAL =
  /Forbidden \(user=([^,]+), verb=(\w+), resource=nodes, subresource(?:\(s\))?=\[?(\w+)/;

/** Explains a kubelet's 403 to the API server. Returns null for any other message. */
export function checkKubeletDenial(scope: Scope, message: string): WhyFinding | null {
  const [, user, verb = '', subresource = ''] = KUBELET_DENIAL.exec(message) ?? [];
  if (user === undefined || !scope.kube?.controlPlane?.isEmpty) return null;
  const denial: Denial = {
    ...EMPTY_ATTRIBUTES,
    isResource: true,
    user,
    verb,
    resource: 'nodes',
    subresource,
  };
  const resource = formatResource(denial);
  const subject = 'kubectl/kubectl';
  return {
    id: `kubeletDenial:${user}`,
    subject,
    text: TEXTS.kubeletRejects(user, verb, resource),
    evidence: {
      command: `kubectl auth can-i ${verb} nodes --subresource=${subresource} --as=${user}`,
      shows: 'no',
    },
    listSuspects() {
      const changes = suspectPermissions(scope, denial);
      const omission = createStartSuspect(subject, TEXTS.notGranted(user, resource));
      return { certain: changes.length > 0 ? changes : [omission] };
    },
  };
}
