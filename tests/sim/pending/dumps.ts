import { diagnose, findPod } from '../../../src/explain/pending/diagnosis';
import { type Dump, finished, readDump } from '../../../src/explain/pending/dump';
import type { Pod } from '../../../src/kube/types';

export const read = (text: string) => finished(readDump([{ name: 'dump', text }]));
export const dumpOf = (objects: readonly unknown[]) => read(JSON.stringify(objects));
export const podIn = (dump: Dump, name: string) => findPod(dump, name) as Pod;

export function ask(objects: readonly unknown[], name = 'web') {
  const dump = dumpOf(objects);
  return diagnose(dump, podIn(dump, name));
}

export function node(name: string, spec = {}, labels = {}) {
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels },
    spec,
    status: { capacity: { cpu: 4, memory: '8Gi' } },
  };
}

export function pod(name: string, cpu: string, spec = {}, status = {}) {
  const containers = [{ name: 'c', image: 'nginx', resources: { limits: { cpu } } }];
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: 'web' } },
    spec: { containers, ...spec },
    status,
  };
}
