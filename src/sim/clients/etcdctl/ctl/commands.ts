/** Definitions of the supported etcdctl commands. */

import { isControlPlaneName } from '../../../kube/config/topology';
import { createRangeRequest } from '../../../kube/etcd-api/keys';
import type { RangeRequest } from '../../../kube/etcd-api/types';
import { AUTH_COMMANDS } from './authCommands';
import { parseInt64 } from './parseArgs';
import {
  type CtlAction,
  type CtlArgs,
  type CtlCommand,
  type CtlProblem,
  defineSimpleCommand,
  isCtlProblem,
  isLoopback,
  parseEndpointHost,
  parseKeyRange,
  parseMemberAddress,
  problem,
} from './types';

const SORT_TARGETS: Readonly<Record<string, RangeRequest['sortTarget']>> = {
  KEY: 'KEY',
  CREATE: 'CREATE',
  MODIFY: 'MOD',
  VERSION: 'VERSION',
  VALUE: 'VALUE',
};

const get: CtlCommand = {
  name: 'get',
  usage:
    'get <key> [range_end] [--prefix] [--rev=N] [--limit=N] [--consistency=l|s] [--print-value-only]',
  flags: [
    'prefix',
    'from-key',
    'keys-only',
    'count-only',
    'print-value-only',
    'rev=',
    'limit=',
    'consistency=',
    'order=',
    'sort-by=',
  ],
  flagSince: { 'count-only': 'etcdCtlAdditions' },
  arity: [1, 2, 'get command needs one argument as key and an optional argument as range_end'],
  ignoresExtraArgs: true,
  parse(input) {
    const { flags } = input;
    const keys = parseKeyRange(input);
    if (isCtlProblem(keys)) return keys;
    const serializable = parseSerializable(input);
    if (isCtlProblem(serializable)) return serializable;
    const order = String(flags.order ?? '').toUpperCase();
    if (!['', 'ASCEND', 'DESCEND'].includes(order))
      return problem(`bad sort order ${flags.order}`, 'write ASCEND or DESCEND');
    const sortBy = String(flags['sort-by'] || 'KEY').toUpperCase();
    const sortTarget = SORT_TARGETS[sortBy];
    if (sortTarget === undefined)
      return problem(
        `bad sort target ${flags['sort-by']}`,
        `write one of ${Object.keys(SORT_TARGETS).join(', ')}`,
      );
    return {
      does: 'request',
      ...(flags['print-value-only'] === true && { valueOnly: true }),
      kv: {
        ...createRangeRequest(keys),
        limit: Number(flags.limit ?? 0),
        rev: Number(flags.rev ?? 0),
        serializable,
        keysOnly: flags['keys-only'] === true,
        countOnly: flags['count-only'] === true,
        sortTarget,
        sortOrder: order === '' ? 'NONE' : (order as RangeRequest['sortOrder']),
      },
    };
  },
};

function parseSerializable({ flags: { consistency = 'l' } }: CtlArgs): boolean | CtlProblem {
  return consistency === 'l' || consistency === 's'
    ? consistency === 's'
    : problem(`unknown consistency flag "${consistency}"`, 'write l or s');
}

/** Lease IDs are written in hexadecimal. `subject` starts the error. */
function parseLeaseId(
  text: string | true = '0',
  subject = 'bad lease ID arg',
): bigint | CtlProblem {
  const id = parseInt64(String(text), 16);
  return isCtlProblem(id)
    ? problem(
        `${subject} (${id.problem}), expecting ID in Hex`,
        'write it as `lease grant` printed it',
      )
    : id;
}

export const PUT_ARGUMENTS_ERROR =
  'put command needs 1 argument and input from stdin or 2 arguments';

const put: CtlCommand = {
  name: 'put',
  usage: 'put <key> <value> [--lease=ID] [--prev-kv] [--ignore-value] [--ignore-lease]',
  flags: ['lease=', 'prev-kv', 'ignore-value', 'ignore-lease'],
  arity: [1, 2, PUT_ARGUMENTS_ERROR],
  ignoresExtraArgs: true,
  parse({ args, flags, isExact }) {
    const [key = '', value = ''] = args;
    if (isExact && args.length > 1 && flags['ignore-value'] === true)
      return problem(
        "put command needs only 1 argument when 'ignore-value' is set",
        'leave the value out',
      );
    const lease = parseLeaseId(flags.lease, 'bad lease ID');
    if (isCtlProblem(lease)) return lease;
    return {
      does: 'request',
      ...(args.length === 1 && flags['ignore-value'] !== true && { lacksValue: true }),
      kv: {
        op: 'put',
        key,
        value,
        lease: Number(lease),
        prevKv: flags['prev-kv'] === true,
        ignoreValue: flags['ignore-value'] === true,
        ignoreLease: flags['ignore-lease'] === true,
      },
    };
  },
};

const del: CtlCommand = {
  name: 'del',
  usage: 'del <key> [range_end] [--prefix] [--from-key] [--prev-kv]',
  flags: ['prefix', 'from-key', 'prev-kv', 'range'],
  flagSince: { range: 'etcdRangeDeleteNotice' },
  arity: [1, 2, 'del command needs one argument as key and an optional argument as range_end'],
  parse(input) {
    const keys = parseKeyRange(input);
    if (isCtlProblem(keys)) return keys;
    return {
      does: 'request',
      ...(input.args.length === 2 && input.flags.range !== true && { implicitRanges: [keys] }),
      kv: { op: 'delete', ...keys, prevKv: input.flags['prev-kv'] === true },
    };
  },
};

/** `parseCtl` fills the transaction from the lines that follow. */
const txn: CtlCommand = {
  name: 'txn',
  usage: 'txn, then lines: comparisons, an empty line, then, an empty line, else',
  flags: ['interactive'],
  arity: [0, 0, 'txn command does not accept argument'],
  parse: ({ flags }) => ({
    does: 'request',
    ...(flags.interactive === true && { isInteractive: true }),
    kv: { op: 'txn', compare: [], success: [], failure: [] },
  }),
};

const watch: CtlCommand = {
  name: 'watch',
  usage: 'watch <key> [range_end] [--prefix] [--rev=N] [--prev-kv]',
  flags: ['prefix', 'from-key', 'rev=', 'prev-kv'],
  flagSince: { 'from-key': 'never' },
  arity: [1, 2, 'bad number of arguments'],
  ignoresExtraArgs: true,
  parse(input) {
    // Words after the range end are ignored, and so is the range end if there are any.
    const args = input.args.length > 2 ? input.args.slice(0, 1) : input.args;
    const keys = parseKeyRange(
      { args, flags: input.flags },
      { formatEndWithFlag: (flag) => `\`range_end\` and \`--${flag}\` are mutually exclusive` },
    );
    if (isCtlProblem(keys)) return keys;
    const startRev = Number(input.flags.rev ?? 0);
    const prevKv = input.flags['prev-kv'] === true;
    return { does: 'request', kv: { op: 'watch', ...keys, startRev, prevKv, filters: [] } };
  },
};

const leaseGrant: CtlCommand = {
  name: 'lease grant',
  usage: 'lease grant <ttl>',
  flags: ['id='],
  arity: [1, 1, 'lease grant command needs TTL argument'],
  parse({ args: [text = ''], flags }) {
    const ttl = parseInt64(text, 10);
    if (isCtlProblem(ttl)) return problem(`bad TTL (${ttl.problem})`, 'write a number of seconds');
    // Real etcdctl lets the server choose the ID. `--id` keeps a scenario's later lines readable.
    const id = parseLeaseId(flags.id);
    if (isCtlProblem(id)) return id;
    if (!Number.isSafeInteger(Number(id))) return LONG_LEASE_ID;
    return { does: 'request', kv: { op: 'leaseGrant', id: Number(id), ttl: Number(ttl) } };
  },
};

const LONG_LEASE_ID = problem(
  'a simulated lease ID has at most 53 bits',
  'write one that `lease grant` printed',
);

function defineLeaseCommand(
  usage: string,
  flags: readonly string[],
  arityError: string,
  toAction: (id: number, input: CtlArgs) => CtlAction,
): CtlCommand {
  return {
    name: usage.split(' ', 2).join(' '),
    usage,
    flags,
    arity: [1, 1, arityError],
    parse(input) {
      const id = parseLeaseId(input.args[0]);
      if (isCtlProblem(id)) return id;
      const action = toAction(Number(id), input);
      if (Number.isSafeInteger(Number(id))) return action;
      return action.does === 'request' ? { ...action, longLeaseId: String(id) } : LONG_LEASE_ID;
    },
  };
}

const leaseRevoke = defineLeaseCommand(
  'lease revoke <leaseID>',
  [],
  'lease revoke command needs 1 argument',
  (id) => ({ does: 'request', kv: { op: 'leaseRevoke', id } }),
);

const leaseTimeToLive = defineLeaseCommand(
  'lease timetolive <leaseID> [--keys]',
  ['keys'],
  'lease timetolive command needs lease ID as argument',
  (id, { flags }) => ({ does: 'request', kv: { op: 'leaseTTL', id, keys: flags.keys === true } }),
);

const leaseKeepAlive = defineLeaseCommand(
  'lease keep-alive [--once] <leaseID>',
  ['once'],
  'lease keep-alive command needs lease ID as argument',
  (id, { flags }) =>
    flags.once === true
      ? { does: 'request', kv: { op: 'leaseKeepAlive', id } }
      : { does: 'keepAlive', id },
);

const memberList: CtlCommand = {
  name: 'member list',
  usage: 'member list',
  flags: ['consistency='],
  flagSince: { 'consistency=': 'etcdSerializableMemberList' },
  arity: [0, 0, ''],
  ignoresExtraArgs: true,
  parse(input) {
    const isSerializable = parseSerializable(input);
    if (isCtlProblem(isSerializable)) return isSerializable;
    return { does: 'request', kv: { op: 'members', isLinearizable: !isSerializable } };
  },
};

const memberAdd: CtlCommand = {
  name: 'member add',
  usage: 'member add <name> --peer-urls=http://<name>:2380 [--learner]',
  flags: ['learner', 'peer-urls='],
  arity: [1, Number.POSITIVE_INFINITY, 'member name not provided'],
  parse({ args: [member = '', ...others], flags, isExact }) {
    const fix = `write member add ${member} --peer-urls=http://${member}:2380`;
    const url = String(flags['peer-urls'] ?? (isExact ? '' : member));
    if (others.length > 0) return problem('too many arguments', fix);
    if (url === '') return problem('member peer urls not provided', fix);
    if (isExact && !/^https?:\/\//.test(url))
      return problem(`URL scheme must be http, https, unix, or unixs: ${url}`, fix);
    if (isExact && !/:\d+\/?$/.test(url))
      return problem(`URL address does not have the form "host:port": ${url}`, fix);
    const kv = { op: 'memberAdd', member, isLearner: flags.learner === true } as const;
    const action = { does: 'request', kv, peerUrls: url } as const;
    if (parseMemberAddress(url, member) === member) return action;
    const offMachineProblem = problem(`the machine of ${member} is called ${member} here`, fix);
    return { ...action, offMachineProblem };
  },
};

const memberUpdate: CtlCommand = {
  name: 'member update',
  usage: 'member update <memberID> --peer-urls=<urls>',
  flags: ['peer-urls='],
  arity: [1, 1, 'member ID is not provided'],
  parse(input) {
    const member = parseMemberId(input);
    if (isCtlProblem(member)) return member;
    const peer = String(input.flags['peer-urls'] ?? '');
    if (peer === '') return problem('member peer urls not provided', `write ${memberUpdate.usage}`);
    const offMachineProblem = problem(
      'etcdctl has member update, but Orrery does not model it here',
      'run it on a machine, for members that you started there',
    );
    return {
      does: 'request',
      kv: { op: 'memberUpdate', member, peer },
      peerUrls: peer,
      offMachineProblem,
    };
  },
};

/** Without a named release, a member's name is accepted in place of its ID. */
function parseMemberId({ args: [id = ''], isExact }: CtlArgs, isMove = false): string | CtlProblem {
  if (!isExact) return id;
  if (/^0*[\da-f]{1,16}$/i.test(id)) return id.toLowerCase().padStart(16, '0').slice(-16);
  const cause = `strconv.ParseUint: parsing "${id}": ${/^[\da-f]+$/i.test(id) ? 'value out of range' : 'invalid syntax'}`;
  return problem(
    isMove ? cause : `bad member ID arg (${cause}), expecting ID in Hex`,
    'write the ID that `member list` prints',
  );
}

function defineMemberCommand(
  name: string,
  op: 'memberRemove' | 'memberPromote' | 'moveLeader',
): CtlCommand {
  const isMove = op === 'moveLeader';
  return {
    name,
    usage: `${name} <memberID>`,
    flags: [],
    arity: [1, 1, isMove ? 'move-leader command needs 1 argument' : 'member ID is not provided'],
    parse(input) {
      const member = parseMemberId(input, isMove);
      return isCtlProblem(member) ? member : { does: 'request', kv: { op, member } };
    },
  };
}

function defineEndpointCommand(
  name: string,
  operation: 'status' | 'health' | 'defrag',
): CtlCommand {
  return {
    name,
    usage: `${name} [--cluster]`,
    flags: ['cluster'],
    arity: [0, 0, ''],
    ignoresExtraArgs: true,
    parse: ({ flags }) => ({ does: operation, isCluster: flags.cluster === true }),
  };
}

/** Holds the lock until interrupted, because there is no shell to run a command under it. */
const lock: CtlCommand = {
  name: 'lock',
  usage: 'lock <name> [--ttl=10], without a command, which is not simulated',
  flags: ['ttl='],
  arity: [1, 1, 'lock takes a lock name argument and an optional command to execute'],
  parse: ({ args: [name = ''], flags }) => ({
    does: 'lock',
    name,
    value: '',
    ttl: Number(flags.ttl ?? 10),
  }),
};

/** concurrency/session.go, defaultSessionTTL. */
const SESSION_TTL_SECONDS = 60;

const elect: CtlCommand = {
  name: 'elect',
  usage: 'elect <name> <proposal>, or elect --listen <name>',
  flags: ['listen'],
  arity: [1, 2, 'elect takes one election name argument and an optional proposal argument'],
  parse({ args: [name = '', value], flags }) {
    const fix = `write ${elect.usage}`;
    if (value === undefined)
      return flags.listen
        ? { does: 'observe', name }
        : problem('no proposal argument but -l not set', fix);
    return flags.listen
      ? problem('proposal given but -l is set', fix)
      : { does: 'elect', name, value, ttl: SESSION_TTL_SECONDS };
  },
};

/** In etcd 3.6, etcdctl's snapshot_command.go has only `save`. */
export const ETCDUTL_ADVICE =
  'run snapshot restore and snapshot status with etcdutl: etcdctl lost them in etcd 3.6';

function defineFileCommand(name: string, operation: 'save' | 'inspect'): CtlCommand {
  return {
    name,
    usage: `${operation === 'inspect' ? 'etcdutl ' : ''}${name} <file>`,
    flags: [],
    arity: [1, 1, `${name} ${operation === 'save' ? 'expects' : 'requires exactly'} one argument`],
    parse: ({ args: [file = ''] }) => ({ does: operation, file }),
  };
}

function isNumericOrLoopback(address: string): boolean {
  return isLoopback(address) || /^\d+(\.\d+){3}$/.test(parseEndpointHost(address));
}

const snapshotRestore: CtlCommand = {
  name: 'snapshot restore',
  usage:
    'etcdutl snapshot restore <file> [--name=e1] [--initial-cluster=e1=http://e1:2380,…] [--initial-cluster-token=T] [--data-dir=D] [--bump-revision=N --mark-compacted]',
  flags: [
    'name=',
    'initial-cluster=',
    'initial-cluster-token=',
    'initial-advertise-peer-urls=',
    'data-dir=',
    'bump-revision=',
    'mark-compacted',
    // A saved snapshot is never damaged, so its hash always matches.
    'skip-hash-check',
  ],
  arity: [1, 1, 'snapshot restore requires exactly one argument'],
  parse({ args: [file = ''], flags }) {
    const getFlag = (flag: string, fallback = '') => String(flags[flag] ?? fallback);
    const bump = Number(flags['bump-revision'] ?? 0);
    if (bump < 0 || !Number.isSafeInteger(bump * 2))
      return problem(
        `bad number of revisions: ${flags['bump-revision']}`,
        'write 0 to 1000000000000000',
      );
    if (bump > 0 !== (flags['mark-compacted'] === true))
      return problem('--mark-compacted required if --revision-bump > 0', 'write both, or neither');
    const pairs = getFlag('initial-cluster')
      .split(',')
      .filter(Boolean)
      .map((pair) => pair.split('='));
    const restore = {
      does: 'restore',
      file,
      token: getFlag('initial-cluster-token', 'etcd-cluster'),
      directory: getFlag('data-dir'),
      bump,
      flags: Object.fromEntries(Object.keys(flags).map((flag) => [flag, getFlag(flag)])),
    } as const;
    // Guides restore one member with their own host's name and address, as in
    // `--name=master --initial-cluster=master=https://127.0.0.1:2380`. That host is the one that the
    // command runs on.
    const [[onlyName = '', onlyUrl = ''] = []] = pairs;
    if (pairs.length === 1 && isNumericOrLoopback(onlyUrl))
      return getFlag('name', 'default') === onlyName
        ? { ...restore, name: '', members: [] }
        : problem(
            `couldn't find local name "${getFlag('name', 'default')}" in the initial cluster configuration`,
            `write --name=${onlyName}`,
          );
    const peerUrl = getFlag('initial-advertise-peer-urls');
    const [mismatchedName] =
      pairs.find(
        ([name = '', url = name]) =>
          parseEndpointHost(url) !== name && !isControlPlaneName(parseMemberAddress(url, name)),
      ) ?? [];
    const offMachineProblem =
      mismatchedName !== undefined &&
      problem(
        `the machine of ${mismatchedName} is called ${mismatchedName} here`,
        `write ${mismatchedName}=http://${mismatchedName}:2380`,
      );
    return {
      ...restore,
      ...(offMachineProblem && { offMachineProblem }),
      name: getFlag('name', isLoopback(peerUrl) ? '' : parseEndpointHost(peerUrl)),
      members: [...new Set(pairs.map(([name = '']) => name))],
    };
  },
};

const compact: CtlCommand = {
  name: 'compact',
  usage: 'compact <revision>',
  flags: ['physical'],
  arity: [1, 1, 'compaction command needs 1 argument'],
  parse({ args: [text = ''] }) {
    const rev = parseInt64(text, 10);
    return isCtlProblem(rev) ? rev : { does: 'request', kv: { op: 'compact', rev: Number(rev) } };
  },
};

const version: CtlCommand = {
  name: 'version',
  usage: 'version',
  flags: [],
  arity: [0, 0, ''],
  ignoresExtraArgs: true,
  parse: () => ({ does: 'version', program: 'etcdctl' }),
};

/**
 * All supported etcdctl commands. To add one, add a line here, and a definition above if it has
 * flags.
 */
export const CTL_COMMANDS: readonly CtlCommand[] = [
  get,
  put,
  del,
  txn,
  watch,
  leaseGrant,
  leaseRevoke,
  leaseTimeToLive,
  leaseKeepAlive,
  {
    ...defineSimpleCommand('lease list', '', () => ({ op: 'leases' })),
    arity: [0, 0, ''],
    ignoresExtraArgs: true,
  },
  lock,
  elect,
  memberList,
  memberAdd,
  defineMemberCommand('member remove', 'memberRemove'),
  defineMemberCommand('member promote', 'memberPromote'),
  memberUpdate,
  defineMemberCommand('move-leader', 'moveLeader'),
  defineEndpointCommand('endpoint status', 'status'),
  defineEndpointCommand('endpoint health', 'health'),
  defineEndpointCommand('defrag', 'defrag'),
  compact,
  { ...compact, name: 'compaction' },
  defineSimpleCommand('alarm list', 'alarm list command accepts no arguments', () => ({
    op: 'alarms',
  })),
  defineSimpleCommand('alarm disarm', 'alarm disarm command accepts no arguments', () => ({
    op: 'alarm',
    action: 'DEACTIVATE',
    member: '',
  })),
  defineFileCommand('snapshot save', 'save'),
  defineFileCommand('snapshot status', 'inspect'),
  snapshotRestore,
  ...AUTH_COMMANDS,
  version,
];
