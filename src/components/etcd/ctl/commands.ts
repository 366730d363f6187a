import { digestOf } from '../kv/auth';
import type { Permission } from '../kv/types';
import { plainRange } from '../mvcc/keys';
import type { Compare, RangeRequest, TxnOp } from '../mvcc/types';
import {
  type ClusterCommand,
  type CtlCall,
  type CtlProblem,
  type CtlVerb,
  integerOf,
  isProblem,
  keysOf,
  leaseIdOf,
  problem,
} from './types';

const SORTS: Readonly<Record<string, RangeRequest['sortTarget']>> = {
  KEY: 'KEY',
  CREATE: 'CREATE',
  MODIFY: 'MOD',
  VERSION: 'VERSION',
  VALUE: 'VALUE',
};

const get: CtlVerb = {
  name: 'get',
  usage: 'get <key> [range_end] [--prefix] [--rev=N] [--limit=N] [--consistency=l|s]',
  flags: [
    'prefix',
    'from-key',
    'keys-only',
    'count-only',
    'rev=',
    'limit=',
    'consistency=',
    'order=',
    'sort-by=',
  ],
  takes: [1, 2],
  parse(given) {
    const { flags } = given;
    const keys = keysOf(given);
    if (isProblem(keys)) return keys;
    const [limit, rev] = [integerOf(flags.limit, 'limit'), integerOf(flags.rev, 'revision')];
    if (isProblem(limit)) return limit;
    if (isProblem(rev)) return rev;
    const consistency = flags.consistency ?? 'l';
    if (consistency !== 'l' && consistency !== 's')
      return problem(`unknown consistency flag "${String(consistency)}"`, 'write l or s');
    const order = String(flags.order ?? '').toUpperCase();
    if (!['', 'ASCEND', 'DESCEND'].includes(order))
      return problem(`bad sort order ${order}`, 'write ASCEND or DESCEND');
    const by = String(flags['sort-by'] ?? 'KEY').toUpperCase();
    const sortTarget = SORTS[by];
    if (sortTarget === undefined)
      return problem(`bad sort target ${by}`, `write one of ${Object.keys(SORTS).join(', ')}`);
    return {
      to: 'member',
      kv: {
        ...plainRange(keys),
        limit,
        rev,
        serializable: consistency === 's',
        keysOnly: flags['keys-only'] === true,
        countOnly: flags['count-only'] === true,
        sortTarget,
        sortOrder: order === '' ? 'NONE' : (order as RangeRequest['sortOrder']),
      },
    };
  },
};

const put: CtlVerb = {
  name: 'put',
  usage: 'put <key> <value> [--lease=ID] [--prev-kv] [--ignore-value] [--ignore-lease]',
  flags: ['lease=', 'prev-kv', 'ignore-value', 'ignore-lease'],
  takes: [1, 2],
  parse({ args, flags }) {
    const [key = '', value = ''] = args;
    const lease = leaseIdOf(flags.lease);
    if (isProblem(lease)) return lease;
    return {
      to: 'member',
      kv: {
        op: 'put',
        key,
        value,
        lease,
        prevKv: flags['prev-kv'] === true,
        ignoreValue: flags['ignore-value'] === true,
        ignoreLease: flags['ignore-lease'] === true,
      },
    };
  },
};

const del: CtlVerb = {
  name: 'del',
  usage: 'del <key> [range_end] [--prefix] [--from-key] [--prev-kv]',
  flags: ['prefix', 'from-key', 'prev-kv'],
  takes: [1, 2],
  parse(given) {
    const keys = keysOf(given);
    if (isProblem(keys)) return keys;
    return {
      to: 'member',
      kv: { op: 'delete', ...keys, prevKv: given.flags['prev-kv'] === true },
    };
  },
};

const TARGETS: Readonly<Record<string, Compare['target']>> = {
  ver: 'VERSION',
  version: 'VERSION',
  c: 'CREATE',
  create: 'CREATE',
  m: 'MOD',
  mod: 'MOD',
  val: 'VALUE',
  value: 'VALUE',
  lease: 'LEASE',
};
const RESULTS: Readonly<Record<string, Compare['result']>> = {
  '=': 'EQUAL',
  '!=': 'NOT_EQUAL',
  '>': 'GREATER',
  '<': 'LESS',
};

/**
 * As etcdctl reads it: comparisons, an empty line, what to do when all hold, an empty line, what to do
 * otherwise (etcdctl txn_command.go).
 */
export function parseTxn(
  lines: readonly string[],
  parseLine: (line: string) => CtlCall | CtlProblem,
): CtlCall | CtlProblem {
  const parts: string[][] = [[], [], []];
  let part = 0;
  for (const line of lines) {
    if (line.trim() !== '') parts[part]?.push(line.trim());
    else if (part < 2) part += 1;
  }
  const compare: Compare[] = [];
  for (const line of parts[0] ?? []) {
    const one = compareOf(line);
    if (isProblem(one)) return one;
    compare.push(one);
  }
  const success = opsOf(parts[1] ?? [], parseLine);
  if (isProblem(success)) return success;
  const failure = opsOf(parts[2] ?? [], parseLine);
  if (isProblem(failure)) return failure;
  return { to: 'member', kv: { op: 'txn', compare, success, failure } };
}

function opsOf(
  lines: readonly string[],
  parseLine: (line: string) => CtlCall | CtlProblem,
): readonly TxnOp[] | CtlProblem {
  const ops: TxnOp[] = [];
  for (const line of lines) {
    const call = parseLine(line);
    if (isProblem(call)) return call;
    const op = call.to === 'member' && call.user === undefined ? call.kv : null;
    if (op?.op !== 'put' && op?.op !== 'range' && op?.op !== 'delete')
      return problem(`invalid txn operation: ${line}`, 'a transaction gets, puts and deletes');
    ops.push(op);
  }
  return ops;
}

function compareOf(line: string): Compare | CtlProblem {
  const found = /^(\w+)\(\s*"((?:[^"\\]|\\.)*)"\s*\)\s*(=|!=|>|<)\s*"((?:[^"\\]|\\.)*)"$/.exec(
    line,
  );
  const remedy = 'write for instance mod("key") > "0" or value("key") = "text"';
  if (found === null) return problem(`malformed comparison: ${line}`, remedy);
  const [, name = '', key = '', sign = '', text = ''] = found;
  const target = TARGETS[name.toLowerCase()];
  const result = RESULTS[sign];
  if (target === undefined || result === undefined)
    return problem(`malformed comparison: ${line} (unknown ${name})`, remedy);
  if (target === 'VALUE')
    return { key: unescaped(key), end: '', target, result, value: unescaped(text) };
  const base = target === 'LEASE' ? 16 : 10;
  const value = Number.parseInt(text, base);
  if (!Number.isSafeInteger(value))
    return problem(`malformed comparison: ${line} (${text} is no number)`, remedy);
  return { key: unescaped(key), end: '', target, result, value };
}

function unescaped(text: string): string {
  return text.replace(/\\(.)/g, '$1');
}

/** Its lines follow the first one; `parseCtl.ts` reads them. */
const txn: CtlVerb = {
  name: 'txn',
  usage: 'txn, then lines: comparisons, an empty line, then, an empty line, else',
  flags: ['i', 'interactive'],
  takes: [0, 0],
  parse: () => problem('a transaction has more lines than one', txn.usage),
};

const watch: CtlVerb = {
  name: 'watch',
  usage: 'watch <key> [range_end] [--prefix] [--rev=N] [--prev-kv]',
  flags: ['prefix', 'from-key', 'rev=', 'prev-kv'],
  takes: [1, 2],
  parse(given) {
    const keys = keysOf(given);
    if (isProblem(keys)) return keys;
    const startRev = integerOf(given.flags.rev, 'revision');
    if (isProblem(startRev)) return startRev;
    const prevKv = given.flags['prev-kv'] === true;
    return { to: 'member', kv: { op: 'watch', ...keys, startRev, prevKv, filters: [] } };
  },
};

const leaseGrant: CtlVerb = {
  name: 'lease grant',
  usage: 'lease grant <ttl>',
  flags: ['id='],
  takes: [1, 1],
  parse({ args, flags }) {
    const ttl = integerOf(args[0], 'TTL');
    if (isProblem(ttl)) return ttl;
    // etcdctl lets the server choose; an id of one's own keeps a scenario's later lines readable.
    const id = leaseIdOf(flags.id);
    if (isProblem(id)) return id;
    return { to: 'member', kv: { op: 'leaseGrant', id, ttl } };
  },
};

const leaseRevoke: CtlVerb = {
  name: 'lease revoke',
  usage: 'lease revoke <leaseID>',
  flags: [],
  takes: [1, 1],
  parse({ args }) {
    const id = leaseIdOf(args[0]);
    return isProblem(id) ? id : { to: 'member', kv: { op: 'leaseRevoke', id } };
  },
};

const leaseTimeToLive: CtlVerb = {
  name: 'lease timetolive',
  usage: 'lease timetolive <leaseID> [--keys]',
  flags: ['keys'],
  takes: [1, 1],
  parse({ args, flags }) {
    const id = leaseIdOf(args[0]);
    if (isProblem(id)) return id;
    return { to: 'member', kv: { op: 'leaseTTL', id, keys: flags.keys === true } };
  },
};

const leaseKeepAlive: CtlVerb = {
  name: 'lease keep-alive',
  usage: 'lease keep-alive [--once] <leaseID>',
  flags: ['once'],
  takes: [1, 1],
  parse({ args, flags }) {
    const id = leaseIdOf(args[0]);
    if (isProblem(id)) return id;
    if (flags.once === true) return { to: 'member', kv: { op: 'leaseKeepAlive', id } };
    return { to: 'keepAlive', id };
  },
};

const leaseList: CtlVerb = {
  name: 'lease list',
  usage: 'lease list',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'leases' } }),
};

/** Members go by their names here, where etcdctl wants the number that `member list` prints. */
function onCluster(
  name: string,
  usage: string,
  flags: readonly string[],
  command: (name: string, isSet: (flag: string) => boolean) => ClusterCommand,
): CtlVerb {
  return {
    name,
    usage,
    flags,
    takes: [1, 1],
    parse: ({ args, flags }) => ({
      to: 'cluster',
      command: command(args[0] ?? '', (flag) => flags[flag] === true),
    }),
  };
}

const memberList: CtlVerb = {
  name: 'member list',
  usage: 'member list',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'members' } }),
};

const memberAdd = onCluster(
  'member add',
  'member add <name> [--learner]',
  ['learner'],
  (name, isSet) => ({ do: 'memberAdd', name, learner: isSet('learner') }),
);

const memberRemove = onCluster('member remove', 'member remove <name>', [], (name) => ({
  do: 'memberRemove',
  name,
}));

const memberPromote = onCluster('member promote', 'member promote <name>', [], (name) => ({
  do: 'memberPromote',
  name,
}));

const moveLeader = onCluster('move-leader', 'move-leader <name>', [], (name) => ({
  do: 'moveLeader',
  name,
}));

const compact: CtlVerb = {
  name: 'compact',
  usage: 'compact <revision>',
  flags: ['physical'],
  takes: [1, 1],
  parse({ args }) {
    const rev = integerOf(args[0], 'revision');
    return isProblem(rev) ? rev : { to: 'member', kv: { op: 'compact', rev } };
  },
};

const defrag: CtlVerb = {
  name: 'defrag',
  usage: 'defrag',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'defrag' } }),
};

const alarmList: CtlVerb = {
  name: 'alarm list',
  usage: 'alarm list',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'alarms' } }),
};

const alarmDisarm: CtlVerb = {
  name: 'alarm disarm',
  usage: 'alarm disarm',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'alarm', action: 'DEACTIVATE', member: '' } }),
};

const endpointStatus: CtlVerb = {
  name: 'endpoint status',
  usage: 'endpoint status',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'status' } }),
};

/** Healthy is whoever can read a key linearizably (etcdctl ep_command.go). */
const endpointHealth: CtlVerb = {
  name: 'endpoint health',
  usage: 'endpoint health',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: plainRange({ key: 'health', end: '' }) }),
};

const authEnable: CtlVerb = {
  name: 'auth enable',
  usage: 'auth enable',
  flags: [],
  takes: [0, 0],
  parse: () => ({ to: 'member', kv: { op: 'authEnable' } }),
};

const userAdd: CtlVerb = {
  name: 'user add',
  usage: 'user add <name>:<password>',
  flags: [],
  takes: [1, 1],
  parse({ args }) {
    const [given = ''] = args;
    const colon = given.indexOf(':');
    if (colon < 0)
      return problem('there is nobody to type a password', 'write it behind the name: ann:secret');
    // Only the first colon parts: a password may have more (etcdctl user_command.go).
    const [name, password] = [given.slice(0, colon), given.slice(colon + 1)];
    return { to: 'member', kv: { op: 'authUserAdd', name, digest: digestOf(password) } };
  },
};

const userGrantRole: CtlVerb = {
  name: 'user grant-role',
  usage: 'user grant-role <user> <role>',
  flags: [],
  takes: [2, 2],
  parse: ({ args: [user = '', role = ''] }) => ({
    to: 'member',
    kv: { op: 'authGrantRole', user, role },
  }),
};

const roleAdd: CtlVerb = {
  name: 'role add',
  usage: 'role add <role>',
  flags: [],
  takes: [1, 1],
  parse: ({ args: [name = ''] }) => ({ to: 'member', kv: { op: 'authRoleAdd', name } }),
};

const roleGrantPermission: CtlVerb = {
  name: 'role grant-permission',
  usage: 'role grant-permission <role> <read|write|readwrite> <key> [end] [--prefix]',
  flags: ['prefix', 'from-key'],
  takes: [3, 4],
  parse({ args: [role = '', perm = '', ...keys], flags }) {
    const interval = keysOf({ args: keys, flags });
    if (isProblem(interval)) return interval;
    const upper = perm.toUpperCase();
    if (!['READ', 'WRITE', 'READWRITE'].includes(upper))
      return problem(`invalid permission type: ${perm}`, 'write read, write or readwrite');
    const kv = {
      op: 'authGrantPerm',
      role,
      perm: upper as Permission['perm'],
      ...interval,
    } as const;
    return { to: 'member', kv };
  },
};

/** All verbs of etcdctl that are there. A new one is a record above and a line here. */
export const CTL_VERBS: readonly CtlVerb[] = [
  get,
  put,
  del,
  txn,
  watch,
  leaseGrant,
  leaseRevoke,
  leaseTimeToLive,
  leaseKeepAlive,
  leaseList,
  memberList,
  memberAdd,
  memberRemove,
  memberPromote,
  endpointStatus,
  endpointHealth,
  moveLeader,
  compact,
  defrag,
  alarmList,
  alarmDisarm,
  authEnable,
  userAdd,
  userGrantRole,
  roleAdd,
  roleGrantPermission,
];
