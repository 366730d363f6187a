/** etcdctl and etcdutl on the workstation, which reaches the members without certificates. */

import { getNamedMembers, parseCtlArgs } from '../../etcd/ctl/parseCtl';
import { isCtlProblem } from '../../etcd/ctl/types';
import { saveSnapshotFile } from '../../etcd/program/snapshotCommands';
import { inspect, readEtcdClient, runEtcdCall, type Tool } from '../tool';

export const WORKSTATION_ETCD_TOOLS = ['etcdctl', 'etcdutl'].map(
  (name): Tool => ({
    name,
    description: name === 'etcdctl' ? 'Talk to etcd' : '',
    *run(args, io) {
      const fail = (problem: string, remedy: string) => {
        io.err(`Error: ${problem}; ${remedy}\n`);
        return 1;
      };
      const { release, members } = yield* readEtcdClient();
      const call = parseCtlArgs([name, ...args], io.env, io.read('-') ?? '', release);
      if (isCtlProblem(call)) return fail(call.problem, call.remedy);
      const member = io.member ?? members[0] ?? '';
      const unknown = yield* inspect((entities) =>
        [member, ...getNamedMembers(call)].find((other) => !entities.get(`etcd/${other}`)),
      );
      if (unknown !== undefined)
        return fail(`there is no member ${unknown}`, `write one of ${members.join(', ')}`);
      const { code, snapshot } = yield* runEtcdCall(call, member);
      if (snapshot && call.does === 'save' && io.controlPlane)
        yield* saveSnapshotFile(io, member, call.file, snapshot);
      return code;
    },
  }),
);
