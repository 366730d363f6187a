/** `ss` and `netstat`, for the TCP ports that a node listens on. */

import type { Program } from '../../../clients/kubectl/cli/program';
import { formatTable } from '../../../clients/kubectl/cli/resources';
import type { Socket } from '../../../kube/component-base/sockets';
import { ANY_ADDRESS } from '../../../kube/component-base/sockets';
import type { HostProcess } from '../../../nodes/host/processTable';
import { type Options, parseOptions } from '../../../nodes/shell/commands/options';
import { getBaseName } from '../../../nodes/shell/files';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import { readOwnNode, readProcesses } from '../../tool/nodeState';
import type { Tool, ToolIo } from '../../tool/tool';

const OPTIONS = 't,tcp u,udp l,listening a,all n,numeric p,processes,programs H,no-header';

/** Matches an empty filter, or an ss filter such as `sport = :6443`, and captures the port. */
const PORT_FILTER = /^$|^\(? ?sport (?:=|==|eq) :?(\d+) ?\)?$/;

/** The first descriptor after the three standard streams. */
const FIRST_SOCKET_FD = 3;

/** The kernel keeps this many characters of a process's name. */
const MAX_NAME_CHARS = 15;
/** ss shows a listener's backlog as Send-Q. This is the default of net.core.somaxconn. */
const BACKLOG = '4096';
const NETSTAT_ADDRESS_WIDTH = 23;
const NETSTAT_PROGRAM_WIDTH = 19;
const COLUMN_GAP = 1;
const MIN_COLUMN_WIDTH = 0;

/**
 * Whether a socket is shown as IPv6. Go programs listen on all addresses with one dual-stack
 * socket, and simulated components and systemd units are taken to be Go programs.
 */
const isDualStack = ({ address }: Socket, { owner, entity }: HostProcess) =>
  address === ANY_ADDRESS && (entity !== '' || owner.kind === 'unit');

function* listSockets(
  name: string,
  { has, operands }: Options,
  io: ToolIo,
): Program<(readonly [Socket, HostProcess])[]> {
  if (!has('l') && !has('a'))
    throw new UnsimulatedError(`the list of open connections`, `write ${name} -tlnp`);
  const [filter, port] = PORT_FILTER.exec(operands.join(' ')) ?? [];
  if (filter === undefined)
    throw new UnsimulatedError(`${name} ${operands.join(' ')}`, 'filter with grep');
  if (has('a')) io.err('Orrery: only listening sockets are listed, and no open connections\n');
  if (has('u') && !has('t')) return [];
  const { address } = yield* readOwnNode(io);
  return (yield* readProcesses(io))
    .filter(({ network }) => network === address)
    .flatMap((process) =>
      process.sockets
        .filter((socket) => port === undefined || socket.port === Number(port))
        .map((socket) => [socket, process] as const),
    );
}

const getName = ({ argv }: HostProcess) => getBaseName(argv[0] ?? '');

function* ss(args: readonly string[], io: ToolIo): Program<number> {
  const options = parseOptions({ name: 'ss', args }, OPTIONS);
  const { has } = options;
  const rows = (yield* listSockets('ss', options, io)).map(([socket, process]) => {
    const [local, peer] = isDualStack(socket, process) ? ['*', '*'] : [socket.address, ANY_ADDRESS];
    const users = `users:(("${getName(process).slice(0, MAX_NAME_CHARS)}",pid=${process.pid},fd=${FIRST_SOCKET_FD + process.sockets.indexOf(socket)}))`;
    return [
      'tcp',
      'LISTEN',
      '0',
      BACKLOG,
      `${local}:${socket.port}`,
      `${peer}:*`,
      has('p') ? users : '',
    ];
  });
  if (!has('H'))
    rows.unshift(
      'Netid,State,Recv-Q,Send-Q,Local Address:Port,Peer Address:Port,Process'.split(','),
    );
  // The first column tells TCP from UDP, so ss leaves it out when only one is listed.
  const isOneProtocol = has('t') !== has('u');
  io.out(
    formatTable(
      rows.map((row) => (isOneProtocol ? row.slice(1) : row)),
      COLUMN_GAP,
      MIN_COLUMN_WIDTH,
    ),
  );
  return 0;
}

function* netstat(args: readonly string[], io: ToolIo): Program<number> {
  const options = parseOptions({ name: 'netstat', args }, OPTIONS);
  const rows = (yield* listSockets('netstat', options, io)).map(([socket, process]) => {
    const [protocol, local, peer] = isDualStack(socket, process)
      ? ['tcp6', '::', '::']
      : ['tcp', socket.address, ANY_ADDRESS];
    return [
      protocol,
      '     0',
      '     0',
      `${local}:${socket.port}`.padEnd(NETSTAT_ADDRESS_WIDTH),
      `${peer}:*`.padEnd(NETSTAT_ADDRESS_WIDTH),
      'LISTEN     ',
      `${process.pid}/${getName(process)}`.slice(0, NETSTAT_PROGRAM_WIDTH),
    ];
  });
  rows.unshift(
    'Proto,Recv-Q,Send-Q,Local Address,Foreign Address,State,PID/Program name'.split(','),
  );
  io.out('Active Internet connections (only servers)\n');
  io.out(
    formatTable(
      rows.map((row) => (options.has('p') ? row : row.slice(0, -1))),
      COLUMN_GAP,
      MIN_COLUMN_WIDTH,
    ),
  );
  return 0;
}

export const SOCKET_TOOLS: readonly Tool[] = [
  {
    name: 'ss',
    description: 'List the open ports and their processes: ss -tlnp',
    needsNode: true,
    run: ss,
  },
  { name: 'netstat', description: '', needsNode: true, run: netstat },
];
