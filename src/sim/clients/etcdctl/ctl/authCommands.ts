/** etcdctl's `auth`, `user` and `role` commands. */

import { hashPassword } from '../../../control-plane/etcd/kv/passwordDigest';
import {
  type CtlArgs,
  type CtlCommand,
  defineSimpleCommand,
  isCtlProblem,
  parseKeyRange,
  problem,
} from './types';

const userAdd: CtlCommand = {
  name: 'user add',
  usage: 'user add <name>:<password>',
  flags: ['new-user-password='],
  arity: [1, 1, 'user add command requires user name as its argument'],
  parse({ args: [credentials = ''], flags }) {
    const toAction = (name: string, password: string) =>
      ({
        does: 'request',
        kv: { op: 'authUserAdd', name, digest: hashPassword(password) },
      }) as const;
    const password = flags['new-user-password'];
    if (password) return toAction(credentials, String(password));
    // Splits at the first colon only, since a password may contain more (user_command.go).
    const colon = credentials.indexOf(':');
    if (colon < 0)
      return problem('there is nobody to type a password', 'write it after the name: ann:secret');
    if (colon === 0) return problem('empty user name is not allowed', `write ${userAdd.usage}`);
    return toAction(credentials.slice(0, colon), credentials.slice(colon + 1));
  },
};

/** role_command.go, permRange. */
function parsePermissionRange(args: readonly string[], { flags }: CtlArgs) {
  // An empty key stands for the lowest key, and its range end is ignored.
  if (args[0] === '' && !(flags.prefix && flags['from-key']))
    return { key: '\0', end: flags.prefix || flags['from-key'] ? '\0' : '' };
  return parseKeyRange(
    { args, flags },
    {
      bothFlags: '--from-key and --prefix flags are mutually exclusive',
      formatEndWithFlag: (flag) => `unexpected endkey argument with --${flag} flag`,
    },
  );
}

const PERMISSION_TYPES = ['READ', 'WRITE', 'READWRITE'] as const;

const roleGrantPermission: CtlCommand = {
  name: 'role grant-permission',
  usage: 'role grant-permission <role> <read|write|readwrite> <key> [end] [--prefix]',
  flags: ['prefix', 'from-key'],
  ignoresExtraArgs: true,
  arity: [
    3,
    4,
    'role grant command requires role name, permission type, and key [endkey] as its argument',
  ],
  parse(input) {
    const [role = '', type = '', ...keys] = input.args;
    const perm = PERMISSION_TYPES.find((name) => name === type.toUpperCase());
    if (perm === undefined)
      return problem(`invalid permission type: ${type}`, 'write read, write or readwrite');
    const interval = parsePermissionRange(keys, input);
    if (isCtlProblem(interval)) return interval;
    return { does: 'request', kv: { op: 'authGrantPerm', role, perm, ...interval } };
  },
};

const roleRevokePermission: CtlCommand = {
  name: 'role revoke-permission',
  usage: 'role revoke-permission <role> <key> [end] [--prefix]',
  flags: ['prefix', 'from-key'],
  ignoresExtraArgs: true,
  arity: [
    2,
    3,
    'role revoke-permission command requires role name and key [endkey] as its argument',
  ],
  parse(input) {
    const [role = '', ...keys] = input.args;
    const interval = parsePermissionRange(keys, input);
    if (isCtlProblem(interval)) return interval;
    return { does: 'request', kv: { op: 'authRevokePerm', role, ...interval } };
  },
};

// biome-ignore format: a table
export const AUTH_COMMANDS: readonly CtlCommand[] = [
  defineSimpleCommand('auth enable', 'auth enable command does not accept any arguments', () => ({ op: 'authEnable' })),
  defineSimpleCommand('auth disable', 'auth disable command does not accept any arguments', () => ({ op: 'authDisable' })),
  defineSimpleCommand('auth status', 'auth status command does not accept any arguments', () => ({ op: 'authStatus' })),
  userAdd,
  defineSimpleCommand('user list', 'user list command requires no arguments', () => ({ op: 'authUsers' })),
  defineSimpleCommand('user get <user>', 'user get command requires user name as its argument', (name) => ({ op: 'authUserGet', name })),
  defineSimpleCommand('user delete <user>', 'user delete command requires user name as its argument', (name) => ({ op: 'authUserDelete', name })),
  defineSimpleCommand('user grant-role <user> <role>', 'user grant command requires user name and role name as its argument', (user, role) => ({ op: 'authGrantRole', user, role })),
  defineSimpleCommand('user revoke-role <user> <role>', 'user revoke-role requires user name and role name as its argument', (user, role) => ({ op: 'authRevokeRole', user, role })),
  defineSimpleCommand('role add <role>', 'role add command requires role name as its argument', (name) => ({ op: 'authRoleAdd', name })),
  defineSimpleCommand('role list', 'role list command requires no arguments', () => ({ op: 'authRoles' })),
  defineSimpleCommand('role get <role>', 'role get command requires role name as its argument', (name) => ({ op: 'authRoleGet', name })),
  defineSimpleCommand('role delete <role>', 'role delete command requires role name as its argument', (name) => ({ op: 'authRoleDelete', name })),
  roleGrantPermission,
  roleRevokePermission,
];
