/** What kubeadm's subcommands share: their context, their errors and an API client. */

import { connect } from '../../control-plane/connect';
import { type ClientConfig, loadKubeconfig } from '../../control-plane/kubeconfig';
import type { Method } from '../../kube/api';
import type { Version } from '../../kube/release';
import { type Program, sleep } from '../../kubectl/cli/program';
import type { RequestResult } from '../../kubectl/types';
import type { ControlPlaneSpec, MachineSpec } from '../../node/types';
import type { Options } from '../../shell/commands/options';
import type { ToolIo } from '../../terminal/tool';
import { KUBERNETES_DIR } from '../pki/certificateFiles';
import { getTime, SECOND } from '../tools/machine';

export interface Context {
  readonly io: ToolIo;
  readonly options: Options;
  /** That of the installed kubeadm. */
  readonly version: Version;
  readonly machine: MachineSpec;
  readonly topology: ControlPlaneSpec;
  print(...lines: string[]): void;
}

export interface Command {
  readonly name: string;
  readonly description: string;
  /** The one argument that it takes, if any. */
  readonly operand?: string;
  /** As for `parseOptions`. */
  readonly flags: string;
  run(ctx: Context): Program | undefined;
}

export class KubeadmError extends Error {}

export function fail(message: string): never {
  throw new KubeadmError(message);
}

export function isEnabled({ options }: Context, flag: string, fallback = false): boolean {
  const value = options.get(flag) ?? String(fallback);
  if (/^(|1|t|true|0|f|false)$/i.test(value)) return !/^[0f]/i.test(value);
  return fail(
    `invalid argument "${value}" for "--${flag}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`,
  );
}

/** Fails unless `--ignore-preflight-errors` names every check that has an error. */
export function reportPreflight(
  ctx: Context,
  errors: Readonly<Record<string, string | false>>,
): void {
  const ignored = ctx.options.getAll('ignore-preflight-errors').join().toLowerCase().split(',');
  let fatal = '';
  for (const [name, error] of Object.entries(errors)) {
    if (error === false) continue;
    if (ignored.includes('all') || ignored.includes(name.toLowerCase()))
      ctx.io.err(`\t[WARNING ${name}]: ${error}\n`);
    else fatal += `\t[ERROR ${name}]: ${error}\n`;
  }
  if (fatal !== '')
    fail(
      `error execution phase preflight: [preflight] Some fatal errors occurred:\n${fatal}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``,
    );
}

export interface Client {
  readonly config: ClientConfig;
  send(method: Method, path: string, body?: unknown): Program<RequestResult>;
}

export function createClient({ topology, machine }: Context, config: ClientConfig): Client {
  const access = connect(config, topology, machine.name);
  if (access instanceof Error) fail(`failed to create API client: ${access.message}`);
  return {
    config,
    *send(method, path, body) {
      const headers =
        method === 'PATCH' ? { 'Content-Type': 'application/strategic-merge-patch+json' } : {};
      const request = { method, path, body, headers, timeout: 10 * SECOND, ...access };
      return yield { kind: 'request', request };
    },
  };
}

export function loadClient(ctx: Context, fallback = `${KUBERNETES_DIR}/admin.conf`): Client {
  const config = loadKubeconfig(
    ctx.options.get('kubeconfig') ?? fallback,
    (path) => ctx.io.read(path) ?? new Error(`open ${path}: no such file or directory`),
  );
  return config instanceof Error
    ? fail(`failed to load admin kubeconfig: ${config.message.replace(/^stat /, 'open ')}`)
    : createClient(ctx, config);
}

/** Checks once a second, and returns false if `seconds` pass first. */
export function* poll(
  { io }: Context,
  seconds: number,
  check: () => Program<boolean>,
): Program<boolean> {
  const deadline = getTime(io) + seconds * SECOND;
  while (!(yield* check())) {
    if (getTime(io) >= deadline) return false;
    yield* sleep(SECOND);
  }
  return true;
}

/** Sends a request, again for a few seconds while the server is away. `context` begins its error. */
export function* request<T>(
  client: Client,
  context: string,
  ...args: Parameters<Client['send']>
): Program<T> {
  for (let attempt = 1; ; attempt += 1) {
    const { code, error, body } = yield* client.send(...args);
    if (error === '') return body as T;
    if (attempt === 5 || (code > 0 && code < 500)) fail(`${context}: ${error}`);
    yield* sleep(SECOND);
  }
}

export const SYSTEM_PATH = '/api/v1/namespaces/kube-system';

export interface WithData {
  readonly data?: Readonly<Record<string, string>>;
}

export function announceConfiguration({ print }: Context, phase: string): void {
  print(
    `[${phase}] Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...`,
    `[${phase}] Use 'kubeadm init phase upload-config kubeadm --config your-config-file' to re-upload it.`,
  );
}

export function* fetchKubeletConfig(client: Client): Program<string> {
  const context = 'could not download the kubelet configuration from ConfigMap "kubelet-config"';
  const path = `${SYSTEM_PATH}/configmaps/kubelet-config`;
  const { data } = yield* request<WithData>(client, context, 'GET', path);
  return data?.kubelet ?? fail(`${context}: no key "kubelet" found in config map kubelet-config`);
}

/** One unit, as in `364d` (apimachinery, ShortHumanDuration). */
export function formatRemainingTime(micros: number): string {
  const seconds = Math.ceil(micros / SECOND) - 1;
  if (seconds < -1) return '<invalid>';
  const units = Object.entries({ y: 31_536_000, d: 86_400, h: 3600, m: 60 });
  const [unit, size] = units.find(([, length]) => seconds >= length) ?? ['s', 1];
  return `${Math.max(0, Math.floor(seconds / size))}${unit}`;
}
