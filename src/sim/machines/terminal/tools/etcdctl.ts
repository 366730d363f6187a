/** etcdctl and etcdutl on the workstation, which reaches the members without certificates. */

import { ETCDUTL_ADVICE } from '../../../clients/etcdctl/ctl/commands';
import { RESTART_REMARK } from '../../../clients/etcdctl/ctl/commandText';
import { asksForHelp, formatHelp } from '../../../clients/etcdctl/ctl/help';
import {
  getNamedMembers,
  parseCtlArgs,
  requireTxnInput,
} from '../../../clients/etcdctl/ctl/parseCtl';
import { isCtlProblem } from '../../../clients/etcdctl/ctl/types';
import { getFirstNode } from '../../../kube/config/topology';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { resolveManagedEndpoints } from '../../os/managedNames';
import { inspect, readEtcdClient, runEtcdCall, type Tool, withSplitReport } from '../../tool/tool';
import { saveSnapshotFile } from './etcd/snapshotCommands';

export const WORKSTATION_ETCD_TOOLS = ['etcdctl', 'etcdutl'].map(
  (name): Tool => ({
    name,
    description: name === 'etcdctl' ? 'Talk to etcd' : '',
    *run(args, io) {
      const fail = (problem: string, fix: string) => {
        io.err(`Error: ${problem}; ${fix}\n`);
        return 1;
      };
      const { release, members, exportedVariables } = yield* readEtcdClient();
      if (asksForHelp(args)) {
        io.out(formatHelp(name, args, release));
        return 0;
      }
      // Older links export variables with `etcdctl` actions.
      const env = { ...exportedVariables, ...io.env };
      const words = args.map((arg, i) =>
        arg.startsWith('--endpoints=') || args[i - 1] === '--endpoints'
          ? resolveManagedEndpoints(arg, io.controlPlane)
          : arg,
      );
      const call = parseCtlArgs([name, ...words], env, io.read('-') ?? '', release);
      if (isCtlProblem(call)) return fail(call.problem, call.fix);
      requireTxnInput(call, io);
      if (call.does === 'restore' && io.controlPlane?.externalEtcd.length === 0)
        return fail(
          'no member reads a directory of the workstation',
          `run scp ${call.file} ${getFirstNode(io.controlPlane)}: and restore it after ssh ${getFirstNode(io.controlPlane)}`,
        );
      const member = io.member ?? members[0] ?? '';
      const unknown = yield* inspect((entities) =>
        [member, ...getNamedMembers(call)].find((other) => !entities.get(`etcd/${other}`)),
      );
      if (unknown !== undefined)
        return fail(`there is no member ${unknown}`, `write one of ${members.join(', ')}`);
      if (call.does === 'restore' && io.controlPlane?.externalEtcd.length === 0)
        throw new UnsimulatedError('restoring from the workstation', 'scp the file to a node');
      if (name === 'etcdctl' && (call.does === 'restore' || call.does === 'inspect'))
        io.err(`Orrery: ${ETCDUTL_ADVICE}\n`);
      const { code, snapshot } = yield* runEtcdCall(withSplitReport(call, io), member);
      if (snapshot && call.does === 'save' && io.controlPlane)
        yield* saveSnapshotFile(io, member, call.file, snapshot);
      if (call.does === 'restore' && code === 0 && io.kube.kubelets.length > 0)
        io.err(`${RESTART_REMARK}\n`);
      return code;
    },
  }),
);
