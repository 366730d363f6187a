/** `kubeadm token`. A bootstrap token is a Secret in kube-system. */

import { parseGoDurationNanos } from '../../kube/goDuration';
import { formatTimestamp, isTime, parseTime } from '../../kube/time';
import { formatTable } from '../../kubectl/cli/resources';
import { decodeBase64 } from '../../kubelet/runtime/environment';
import { BOOTSTRAP_GROUP } from '../init/clusterObjects';
import { type Certificate, deriveHex, parseCertificates } from '../pki/certificates';
import { getTime } from '../tools/machine';
import {
  type Command,
  type Context,
  fail,
  formatRemainingTime,
  isEnabled,
  loadClient,
  request,
  SYSTEM_PATH,
  type WithData,
} from './command';

const SECRETS_PATH = `${SYSTEM_PATH}/secrets`;
const SECRET_TYPE = 'bootstrap.kubernetes.io/token';
const USAGES = ['authentication', 'signing'];

export function parseToken(token: string): { id: string; secret: string } {
  const [, id = '', secret = ''] =
    /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(token) ??
    fail(
      String.raw`the bootstrap token "${token}" was not of the form "\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z"`,
    );
  return { id, secret };
}

/** The value of `--discovery-token-ca-cert-hash`. */
export const getPin = ({ keyId }: Certificate) => `sha256:${deriveHex(`pin ${keyId}`, 64)}`;

const SEED_PATH = '/var/lib/systemd/random-seed';

/** A token does not depend on the time, so that a saved `join` line survives changes in timing. */
function generateToken({ io }: Context): string {
  const seed = deriveHex(`${io.node} ${io.read(SEED_PATH) ?? ''}`, 32);
  io.write(SEED_PATH, seed);
  return deriveHex(seed, 22).replace(/.{6}/, '$&.');
}

const loadUserClient = (ctx: Context) =>
  loadClient(
    ctx,
    ctx.io.env.KUBECONFIG || (ctx.io.read('/root/.kube/config') && '/root/.kube/config'),
  );

const create: Command = {
  name: 'token create',
  description: 'Create a token with which a node can join',
  operand: '[TOKEN]',
  flags: 'kubeconfig= print-join-command ttl= description=',
  *run(ctx) {
    const { options, io } = ctx;
    const ttl = parseGoDurationNanos(options.get('ttl') ?? '24h');
    if (ttl instanceof Error)
      fail(`invalid argument "${options.get('ttl')}" for "--ttl" flag: ${ttl.message}`);
    const client = loadUserClient(ctx);
    const token = options.operands[0] ?? generateToken(ctx);
    const { id, secret } = parseToken(token);
    const { code, error } = yield* client.send('POST', SECRETS_PATH, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: `bootstrap-token-${id}` },
      type: SECRET_TYPE,
      stringData: {
        'auth-extra-groups': BOOTSTRAP_GROUP,
        ...(options.has('description') && { description: options.get('description') }),
        ...(ttl > 0 && { expiration: formatTimestamp(getTime(io), Math.round(ttl / 1000)) }),
        'token-id': id,
        'token-secret': secret,
        ...Object.fromEntries(USAGES.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
      },
    });
    if (code === 409) fail(`a token with id "${id}" already exists`);
    if (error !== '')
      fail(`failed to create or update bootstrap token with name bootstrap-token-${id}: ${error}`);
    const { server, authority } = client.config;
    const pins = parseCertificates(authority).map(getPin);
    const line = `kubeadm join ${server.replace('https://', '')} --token ${token} --discovery-token-ca-cert-hash ${pins} `;
    ctx.print(isEnabled(ctx, 'print-join-command') ? line : token);
  },
};

const list: Command = {
  name: 'token list',
  description: 'List the tokens',
  flags: 'kubeconfig=',
  *run(ctx) {
    const { items } = yield* request<{ items: WithData[] }>(
      loadUserClient(ctx),
      'failed to list bootstrap tokens',
      'GET',
      `${SECRETS_PATH}?fieldSelector=${encodeURIComponent(`type=${SECRET_TYPE}`)}`,
    );
    const rows = items.map(({ data }) => {
      const get = (key: string) => decodeBase64(data?.[key] ?? '');
      const expiration = get('expiration');
      return [
        `${get('token-id')}.${get('token-secret')}`,
        isTime(expiration)
          ? formatRemainingTime(parseTime(expiration) - getTime(ctx.io))
          : '<forever>',
        expiration || '<never>',
        USAGES.filter((usage) => get(`usage-bootstrap-${usage}`) === 'true').join(),
        get('description') || '<none>',
        get('auth-extra-groups') || '<none>',
      ];
    });
    const header = ['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'];
    if (rows.length > 0) ctx.io.out(formatTable([header, ...rows]));
  },
};

const remove: Command = {
  name: 'token delete',
  description: 'Delete a token',
  operand: 'TOKEN',
  flags: 'kubeconfig=',
  *run(ctx) {
    const [token = ''] = ctx.options.operands;
    const id = /^[a-z0-9]{6}$/.test(token) ? token : parseToken(token).id;
    const context = `failed to delete bootstrap token "${id}"`;
    yield* request(loadUserClient(ctx), context, 'DELETE', `${SECRETS_PATH}/bootstrap-token-${id}`);
    ctx.print(`bootstrap token "${id}" deleted`);
  },
};

const generate: Command = {
  name: 'token generate',
  description: 'Print a token without storing it',
  flags: '',
  run(ctx): undefined {
    ctx.print(generateToken(ctx));
  },
};

export const TOKEN_COMMANDS = [create, list, remove, generate];
