/** Orrery's side of the etcdctl target. */

import { parseCtl } from '../../../src/sim/clients/etcdctl/ctl/parseCtl';
import { printWatchResponse } from '../../../src/sim/clients/etcdctl/ctl/printWatch';
import { isCtlProblem } from '../../../src/sim/clients/etcdctl/ctl/types';
import type { WatchResponseBody } from '../../../src/sim/kube/etcd-api/requests';
import { EtcdVectorCluster } from '../../../tests/conformance/drivers/etcdKv/cluster';
import { COMMAND_LIMIT_SECONDS, type CtlOutcome, type EtcdSide, quoteArgs } from './session';

export function createOrrerySide(etcdVersion: string): EtcdSide {
  let cluster: EtcdVectorCluster;
  return {
    start: async ({ members, quota }) => {
      cluster = new EtcdVectorCluster({ etcdVersion, members, quota });
    },
    run: async (args, stdin) => {
      const input = stdin === undefined ? '' : `\n${stdin}`;
      return runCommand(cluster, `etcdctl ${quoteArgs(args)}${input}`);
    },
    crash: async (member) => cluster.stop(member),
    wait: async (seconds) => cluster.wait(seconds),
  };
}

function runCommand(cluster: EtcdVectorCluster, command: string): CtlOutcome {
  const { release } = cluster.client;
  const call = parseCtl(command, {}, release);
  if (isCtlProblem(call)) return { status: 'failed', output: call.problem };
  let output = '';
  let hasFailed = false;
  cluster.onClientEvent = ({ notes, body }) => {
    for (const { reason, data } of notes) {
      if (reason === 'answer') output += `${data.text}\n`;
      if (reason === 'watched')
        output += printWatchResponse(
          body as WatchResponseBody,
          String(data.error),
          { ...call, release },
          () => cluster.getMember(0),
        );
      hasFailed ||= reason === 'answer' ? data.outcome !== 'ok' : Boolean(data.error);
    }
  };
  const isWatch = call.does === 'request' && call.kv.op === 'watch';
  const hasEnded = cluster.runCommand(
    command,
    isWatch && call.user === null ? 0.2 : COMMAND_LIMIT_SECONDS,
  );
  return { status: hasEnded ? (hasFailed ? 'failed' : 'ok') : 'running', output };
}
