/** `kubeadm token`. A bootstrap token is a Secret in kube-system. */

import { formatTable } from '../../../clients/kubectl/cli/resources';
import { TOKEN_SECRET_TYPE } from '../../../kube/api/bootstrapTokens';
import { parseGoDurationNanos } from '../../../kube/api/goDuration';
import { type Certificate, deriveHex, parseCertificates } from '../../../kube/api/pki/certificates';
import { formatTimestamp, isTime, parseTime } from '../../../kube/api/time';
import type { ClientConfig } from '../../../kube/component-base/kubeconfig';
import { decodeBase64 } from '../../../nodes/kubelet/runtime/environment';
import { BOOTSTRAP_GROUP } from '../../install/init/clusterObjects';
import { getTime } from '../../tool/machine';
import {
  type Command,
  type Context,
  drawHex,
  fail,
  formatRemainingTime,
  getList,
  isEnabled,
  loadClient,
  request,
  SYSTEM_PATH,
  type WithData,
} from './command';
import { checkTokenRights, failOnProblems } from './validation';

export const SECRETS_PATH = `${SYSTEM_PATH}/secrets`;
const USAGES = ['authentication', 'signing'];
export const TOKEN_PATTERN = /^([a-z0-9]{6})\.([a-z0-9]{16})$/;

export function parseToken(token: string): { id: string; secret: string } {
  const [, id = '', secret = ''] =
    TOKEN_PATTERN.exec(token) ??
    fail(
      String.raw`the bootstrap token "${token}" was not of the form "\\A([a-z0-9]{6})\\.([a-z0-9]{16})\\z"`,
    );
  return { id, secret };
}

/** The value of `--discovery-token-ca-cert-hash`. */
export const getPin = ({ keyId }: Certificate) => `sha256:${deriveHex(`pin ${keyId}`, 64)}`;

export const generateToken = (ctx: Context) => drawHex(ctx, 22).replace(/.{6}/, '$&.');

export interface TokenSettings {
  /** '' for a random one. */
  readonly token: string;
  /** A Go duration. 0 is forever. */
  readonly ttl: string;
  readonly description: string;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
}

export const DEFAULT_TOKEN: TokenSettings = {
  token: '',
  ttl: '24h',
  description: '',
  usages: USAGES,
  groups: [BOOTSTRAP_GROUP],
};

export function createTokenSecret({ io }: Context, settings: TokenSettings) {
  const { token, ttl, description, usages, groups } = settings;
  const { id, secret } = parseToken(token);
  const nanos = parseDuration(ttl, 'ttl');
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: `bootstrap-token-${id}`, namespace: 'kube-system' },
    type: TOKEN_SECRET_TYPE,
    stringData: {
      ...(groups.length > 0 && { 'auth-extra-groups': groups.join() }),
      ...(description && { description }),
      ...(nanos > 0 && { expiration: formatTimestamp(getTime(io), Math.round(nanos / 1000)) }),
      'token-id': id,
      'token-secret': secret,
      ...Object.fromEntries(usages.map((usage) => [`usage-bootstrap-${usage}`, 'true'])),
    },
  };
}

/** In nanoseconds. */
export function parseDuration(text: string, flag: string): number {
  const nanos = parseGoDurationNanos(text);
  return nanos instanceof Error
    ? fail(`invalid argument "${text}" for "--${flag}" flag: ${nanos.message}`)
    : nanos;
}

/** The line is broken after `separator`. With a key, even an empty one, it joins the control plane. */
export function formatJoinCommand(
  { server, authority }: Pick<ClientConfig, 'server' | 'authority'>,
  token: string,
  certificateKey: string | undefined,
  separator = ' ',
): string {
  const key = certificateKey ? `--certificate-key ${certificateKey}` : '';
  return (
    [
      `kubeadm join ${server.replace('https://', '')} --token ${token}`,
      `--discovery-token-ca-cert-hash ${parseCertificates(authority).map(getPin)}`,
      ...(certificateKey === undefined ? [] : [`--control-plane ${key}`]),
    ].join(separator) + (certificateKey === undefined ? ' ' : '')
  );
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
  flags: 'kubeconfig= print-join-command certificate-key= ttl= description= usages= groups=',
  *run(ctx) {
    const { options } = ctx;
    const { ttl, usages, groups } = DEFAULT_TOKEN;
    const client = loadUserClient(ctx);
    const token = options.operands[0] ?? generateToken(ctx);
    const settings = {
      token,
      ttl: options.get('ttl') ?? ttl,
      description: options.get('description') ?? '',
      usages: options.has('usages') ? getList(ctx, 'usages') : usages,
      groups: options.has('groups') ? getList(ctx, 'groups') : groups,
    };
    failOnProblems(checkTokenRights(settings));
    const secret = createTokenSecret(ctx, settings);
    const { code, error } = yield* client.send('POST', SECRETS_PATH, secret);
    if (code === 409) fail(`a token with id "${parseToken(token).id}" already exists`);
    if (error !== '')
      fail(
        `failed to create or update bootstrap token with name ${secret.metadata.name}: ${error}`,
      );
    const key = options.get('certificate-key') || undefined;
    if (isEnabled(ctx, 'print-join-command'))
      ctx.print(formatJoinCommand(client.config, token, key));
    else if (key) fail('cannot use --certificate-key without --print-join-command');
    else ctx.print(token);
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
      `${SECRETS_PATH}?fieldSelector=${encodeURIComponent(`type=${TOKEN_SECRET_TYPE}`)}`,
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
  description: 'Delete tokens',
  operand: 'TOKEN...',
  flags: 'kubeconfig=',
  *run(ctx) {
    const { operands } = ctx.options;
    for (const token of operands.length > 0 ? operands : ['']) {
      const id = /^[a-z0-9]{6}$/.test(token) ? token : parseToken(token).id;
      const context = `failed to delete bootstrap token "${id}"`;
      const path = `${SECRETS_PATH}/bootstrap-token-${id}`;
      yield* request(loadUserClient(ctx), context, 'DELETE', path);
      ctx.print(`bootstrap token "${id}" deleted`);
    }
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
