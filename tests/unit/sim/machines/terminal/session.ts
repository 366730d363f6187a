import { expect } from 'vitest';
import { findTextEdits } from '../../../../../src/sim/base/text/textEdits';
import type { KubectlState } from '../../../../../src/sim/clients/kubectl/types';
import { runConsoleCommand } from '../../../../support/console';
import { KubeCluster } from '../../../../support/kubeCluster';

export const ETCD_TLS =
  '--cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key';

export function bootCluster(cluster: object = { controlPlane: 1, nodes: 1 }, rest: object = {}) {
  return new KubeCluster({
    cluster: { ...cluster, clients: [{ name: 'you' }] },
    ready: 12,
    ...rest,
  });
}

export function openSession(cluster = bootCluster()) {
  const getState = () => cluster.world.entities.get('kubectl/kubectl')?.state as KubectlState;
  const getLast = () => getState().commands.at(-1);
  const run = (line: string, seconds = 60) => runConsoleCommand(cluster, line, undefined, seconds);
  return {
    cluster,
    getState,
    getLast,
    run,
    /** Runs a line that must succeed, and returns all that it printed. */
    type(line: string): string {
      const { stdout, stderr, exit } = run(line);
      expect(exit, `${line}\n${stderr}`).toBe(0);
      return stdout + stderr;
    },
    /** Runs a line that opens the editor, and saves a change. Returns the action's edits. */
    edit(line: string, change: (text: string) => string) {
      cluster.runAction({ do: 'kubectl', command: line });
      cluster.runUntilTrue(() => getLast()?.editor !== undefined);
      const text = getLast()?.editor?.text ?? '';
      const edits = findTextEdits(text, change(text));
      cluster.runAction({ do: 'input', edits });
      cluster.runUntilTrue(() => getLast()?.exit !== undefined);
      return edits;
    },
  };
}
