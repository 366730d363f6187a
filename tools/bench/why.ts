/** Benchmark of `orrery why` on a kubeadm cluster that has been in use for a while. */

import { readFileSync } from 'node:fs';
import { createHistory, type History } from '../../src/player/history';
import { queryChain, queryProblems } from '../../src/player/why/queries';
import type { UserAction } from '../../src/scenario/types';
import { parseScenario } from '../../src/scenario/yaml';
import { SECOND } from '../../src/sim/kernel/time';
import {
  type BenchResults,
  BenchUsageError,
  measureCpuSeconds,
  quantile,
  roundTo,
} from './measure';

const PLAY_SECONDS = 1_800;
const ROUNDS = 10;
const FIRST_COMMAND_SECONDS = 15;
const SECONDS_PER_COMMAND = 30;
/** The time that a fault has to show, before the question. */
const FAULT_SECONDS = 60;

const MANIFESTS = '/etc/kubernetes/manifests';
const listRoutineCommands = (node: string, round: number) => [
  `kubectl create deployment app${round} --image=nginx:1.27 --replicas=2`,
  `kubectl expose deployment app${round} --port=80`,
  `kubectl set image deployment/app${round} nginx=nginx:1.28`,
  `kubectl create configmap app${round} --from-literal=a=b`,
  `ssh ${node} "echo '# round ${round}' >> ${MANIFESTS}/kube-apiserver.yaml"`,
  'kubectl get pods -A',
];
const listFaults = (node: string) => [
  `ssh ${node} sed -i s/127.0.0.1:2379/127.0.0.1:2380/ ${MANIFESTS}/kube-apiserver.yaml`,
  `ssh ${node} mv ${MANIFESTS}/etcd.yaml /root/`,
  `ssh ${node} systemctl stop kubelet`,
  `ssh ${node} sed -i s#pki/etcd/ca.crt#pki/ca.crt# ${MANIFESTS}/kube-apiserver.yaml`,
  'kubectl delete clusterrolebinding system:kube-scheduler',
  'kubectl set image deployment/app0 nginx=nginx:1.91',
  'kubectl set selector service app0 app=none',
  `kubectl patch deployment app0 -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","command":["false"]}]}}}}'`,
  'kubectl set resources deployment app0 --requests=cpu=64',
];

const toCommandAction = (seconds: number, command: string): UserAction => ({
  at: seconds * SECOND,
  action: { do: 'kubectl', command },
});

/**
 * Measures the list of problems and a chain together, after half an hour of play. As on the page,
 * each fault opens a new branch of a run whose problems were listed before.
 */
export async function benchWhy(name: string): Promise<BenchResults> {
  const parsed = parseScenario(readFileSync(`public/examples/${name}.yaml`, 'utf8'));
  const node =
    'scenario' in parsed && parsed.scenario.cluster.kube?.controlPlane?.machines[0]?.name;
  if (!('scenario' in parsed) || !node)
    throw new BenchUsageError(`${name} has no control plane node`);
  const lines = Array.from({ length: ROUNDS }, (_, round) =>
    listRoutineCommands(node, round),
  ).flat();
  const actions = lines.map((line, i) =>
    toCommandAction(FIRST_COMMAND_SECONDS + i * SECONDS_PER_COMMAND, line),
  );
  const input = { scenario: parsed.scenario, seed: 1, actions, now: PLAY_SECONDS * SECOND };
  const session = await createHistory(input);
  session.complete();
  const toCursor = (history: History) => ({
    history,
    at: history.computedUntil,
    eventCount: history.length,
  });
  // The first list builds the indexes. The second, at another time, can use them.
  const firstMs = measureCpuSeconds(() => queryProblems(toCursor(session), {})) * 1_000;
  const earlier = { at: (PLAY_SECONDS - 1) * SECOND };
  const listMs = measureCpuSeconds(() => queryProblems(toCursor(session), earlier)) * 1_000;
  /** The faults whose chain leads back to the command that caused them. */
  let explained = 0;
  const times = listFaults(node).map((line) => {
    const fault = toCommandAction(PLAY_SECONDS + 1, line);
    const now = fault.at + FAULT_SECONDS * SECOND;
    const branch = session.fork({ ...input, actions: [...actions, fault], now }, fault.at);
    branch.complete();
    const seconds = measureCpuSeconds(() => {
      const [problem] = queryProblems(toCursor(branch), {}) ?? [];
      const chain = problem && queryChain(toCursor(branch), { subject: problem.id });
      if (chain?.actions[0]?.at === fault.at) explained += 1;
    });
    return seconds * 1_000;
  });
  return {
    events: session.length,
    faults: times.length,
    explained,
    firstProblemsMs: roundTo(firstMs),
    problemsMs: roundTo(listMs),
    medianChainMs: roundTo(quantile(times, 0.5)),
    maxChainMs: roundTo(Math.max(...times)),
  };
}
