import { digestOf } from '../kv/passwordDigest';
import type { KvRequest, LocalRequest, Permission } from '../kv/types';
import { plainRange } from '../mvcc/keys';
import type { Compare, RangeRequest, TxnOp } from '../mvcc/types';
import {
  type CtlCall,
  type CtlDeed,
  type CtlProblem,
  type CtlVerb,
  hostOf,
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
      does: 'request',
      ...(flags['print-value-only'] === true && { valueOnly: true }),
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
      does: 'request',
      ...(args.length === 1 && flags['ignore-value'] !== true && { lacksValue: true }),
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
      does: 'request',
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
): CtlDeed | CtlProblem {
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
  return { does: 'request', kv: { op: 'txn', compare, success, failure } };
}

function opsOf(
  lines: readonly string[],
  parseLine: (line: string) => CtlCall | CtlProblem,
): readonly TxnOp[] | CtlProblem {
  const ops: TxnOp[] = [];
  for (const line of lines) {
    const call = parseLine(line);
    if (isProblem(call)) return call;
    const op = call.does === 'request' && call.user === null ? call.kv : null;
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
    return { does: 'request', kv: { op: 'watch', ...keys, startRev, prevKv, filters: [] } };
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
    return { does: 'request', kv: { op: 'leaseGrant', id, ttl } };
  },
};

const leaseRevoke: CtlVerb = {
  name: 'lease revoke',
  usage: 'lease revoke <leaseID>',
  flags: [],
  takes: [1, 1],
  parse({ args }) {
    const id = leaseIdOf(args[0]);
    return isProblem(id) ? id : { does: 'request', kv: { op: 'leaseRevoke', id } };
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
    return { does: 'request', kv: { op: 'leaseTTL', id, keys: flags.keys === true } };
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
    if (flags.once === true) return { does: 'request', kv: { op: 'leaseKeepAlive', id } };
    return { does: 'keepAlive', id };
  },
};

/** A command that is one request, made of nothing but its arguments. */
function plain(usage: string, request: (...args: string[]) => KvRequest | LocalRequest): CtlVerb {
  const [name = '', ...args] = usage.split(' <');
  return {
    name,
    usage,
    flags: [],
    takes: [args.length, args.length],
    parse: (given) => ({ does: 'request', kv: request(...given.args) }),
  };
}

/** A member's address is its name here. */
const memberAdd: CtlVerb = {
  name: 'member add',
  usage: 'member add <name> [--learner] [--peer-urls=http://<name>:2380]',
  flags: ['learner', 'peer-urls='],
  takes: [1, 1],
  parse({ args: [member = ''], flags }) {
    if (hostOf(String(flags['peer-urls'] ?? member)) !== member)
      return problem(
        `the machine of ${member} is called ${member} here`,
        `write --peer-urls=http://${member}:2380`,
      );
    return { does: 'request', kv: { op: 'memberAdd', member, isLearner: flags.learner === true } };
  },
};

function atEndpoints(name: string, does: 'status' | 'health' | 'defrag'): CtlVerb {
  return {
    name,
    usage: `${name} [--cluster]`,
    flags: ['cluster'],
    takes: [0, 0],
    parse: ({ flags }) => ({ does, isCluster: flags.cluster === true }),
  };
}

/** It holds the lock until it is interrupted: there is no shell here that could run a command meanwhile. */
const lock: CtlVerb = {
  name: 'lock',
  usage: 'lock <name> [--ttl=10]',
  flags: ['ttl='],
  takes: [1, 1],
  parse({ args: [name = ''], flags }) {
    const ttl = integerOf(flags.ttl, 'TTL', 10);
    return isProblem(ttl) ? ttl : { does: 'lock', name, value: '', ttl };
  },
};

/** concurrency/session.go, defaultSessionTTL, in seconds. */
const SESSION_TTL = 60;

const elect: CtlVerb = {
  name: 'elect',
  usage: 'elect <name> <proposal>, or elect --listen <name>',
  flags: ['listen'],
  takes: [1, 2],
  parse({ args: [name = '', value], flags }) {
    const remedy = `write ${elect.usage}`;
    if (value === undefined)
      return flags.listen
        ? { does: 'observe', name }
        : problem('no proposal argument but -l not set', remedy);
    return flags.listen
      ? problem('proposal given but -l is set', remedy)
      : { does: 'elect', name, value, ttl: SESSION_TTL };
  },
};

function onFile(name: string, does: 'save' | 'inspect'): CtlVerb {
  return {
    name,
    usage: `${name} <file>`,
    flags: [],
    takes: [1, 1],
    parse: ({ args: [file = ''] }) => ({ does, file }),
  };
}

const snapshotRestore: CtlVerb = {
  name: 'snapshot restore',
  usage:
    'snapshot restore <file> [--name=e1] [--initial-cluster=e1=http://e1:2380,…] [--initial-cluster-token=T] [--data-dir=D] [--bump-revision=N --mark-compacted]',
  flags: [
    'name=',
    'initial-cluster=',
    'initial-cluster-token=',
    'initial-advertise-peer-urls=',
    'data-dir=',
    'bump-revision=',
    'mark-compacted',
  ],
  takes: [1, 1],
  parse({ args: [file = ''], flags }) {
    const text = (flag: string, otherwise = '') => String(flags[flag] ?? otherwise);
    const bump = integerOf(flags['bump-revision'], 'number of revisions');
    if (isProblem(bump)) return bump;
    if (bump > 0 !== (flags['mark-compacted'] === true))
      return problem('--mark-compacted required if --revision-bump > 0', 'write both, or neither');
    const pairs = text('initial-cluster')
      .split(',')
      .filter(Boolean)
      .map((pair) => pair.split('='));
    const [stray] = pairs.find(([name = '', url = name]) => hostOf(url) !== name) ?? [];
    if (stray !== undefined)
      return problem(
        `the machine of ${stray} is called ${stray} here`,
        `write ${stray}=http://${stray}:2380`,
      );
    return {
      does: 'restore',
      file,
      name: text('name', hostOf(text('initial-advertise-peer-urls'))),
      members: [...new Set(pairs.map(([name = '']) => name))],
      token: text('initial-cluster-token', 'etcd-cluster'),
      directory: text('data-dir'),
      bump,
    };
  },
};

const compact: CtlVerb = {
  name: 'compact',
  usage: 'compact <revision>',
  flags: ['physical'],
  takes: [1, 1],
  parse({ args }) {
    const rev = integerOf(args[0], 'revision');
    return isProblem(rev) ? rev : { does: 'request', kv: { op: 'compact', rev } };
  },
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
    return { does: 'request', kv: { op: 'authUserAdd', name, digest: digestOf(password) } };
  },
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
    return { does: 'request', kv };
  },
};

const roleRevokePermission: CtlVerb = {
  name: 'role revoke-permission',
  usage: 'role revoke-permission <role> <key> [end] [--prefix]',
  flags: ['prefix', 'from-key'],
  takes: [2, 3],
  parse({ args: [role = '', ...keys], flags }) {
    const interval = keysOf({ args: keys, flags });
    return isProblem(interval)
      ? interval
      : { does: 'request', kv: { op: 'authRevokePerm', role, ...interval } };
  },
};

/** All verbs of etcdctl that are there. A new one is a line here, and a record above if it has flags. */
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
  plain('lease list', () => ({ op: 'leases' })),
  lock,
  elect,
  plain('member list', () => ({ op: 'members', isLinearizable: true })),
  memberAdd,
  // A member is given by the id that `member list` prints, or, unlike there, by its name.
  plain('member remove <member>', (member) => ({ op: 'memberRemove', member })),
  plain('member promote <member>', (member) => ({ op: 'memberPromote', member })),
  plain('move-leader <member>', (member) => ({ op: 'moveLeader', member })),
  atEndpoints('endpoint status', 'status'),
  atEndpoints('endpoint health', 'health'),
  atEndpoints('defrag', 'defrag'),
  compact,
  { ...compact, name: 'compaction' },
  plain('alarm list', () => ({ op: 'alarms' })),
  plain('alarm disarm', () => ({ op: 'alarm', action: 'DEACTIVATE', member: '' })),
  onFile('snapshot save', 'save'),
  onFile('snapshot status', 'inspect'),
  snapshotRestore,
  plain('auth enable', () => ({ op: 'authEnable' })),
  plain('auth disable', () => ({ op: 'authDisable' })),
  plain('auth status', () => ({ op: 'authStatus' })),
  userAdd,
  plain('user list', () => ({ op: 'authUsers' })),
  plain('user get <user>', (name) => ({ op: 'authUserGet', name })),
  plain('user delete <user>', (name) => ({ op: 'authUserDelete', name })),
  plain('user grant-role <user> <role>', (user, role) => ({ op: 'authGrantRole', user, role })),
  plain('user revoke-role <user> <role>', (user, role) => ({ op: 'authRevokeRole', user, role })),
  plain('role add <role>', (name) => ({ op: 'authRoleAdd', name })),
  plain('role list', () => ({ op: 'authRoles' })),
  plain('role get <role>', (name) => ({ op: 'authRoleGet', name })),
  plain('role delete <role>', (name) => ({ op: 'authRoleDelete', name })),
  roleGrantPermission,
  roleRevokePermission,
];
