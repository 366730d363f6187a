/**
 * `sysctl`, `modprobe`, `free` and other Linux tools that installation guides use to prepare a host
 * for Kubernetes.
 */

import { toMilliValue } from '../../../kube/api/quantity';
import {
  BRIDGE_PARAMETERS,
  getParameterPath,
  listLoadedModules,
  listSettings,
  listSwaps,
  listSysctlFiles,
  MODULE_SIZES,
  parseParameterValue,
  SWAP_BYTES,
  withModules,
} from '../../../nodes/host/kernelFiles';
import { PROXY_ID_PREFIX, type ProxyState } from '../../../nodes/host/serviceTypes';
import { decodeBase64 } from '../../../nodes/kubelet/runtime/environment';
import { getPodMemoryBytes } from '../../../nodes/kubelet/usage';
import { parseOptions } from '../../../nodes/shell/commands/options';
import { HOST_NAME_PATH } from '../../../nodes/shell/hostName';
import { CommandError, UnsimulatedError } from '../../../nodes/shell/limits';
import { DEBIAN } from '../../os/systemFiles';
import { listEntries, printLines } from '../../tool/machine';
import { readOwnNode } from '../../tool/nodeState';
import {
  callEntity,
  getRunTime,
  inspect,
  RULES_HINT,
  runAtOnce,
  type Tool,
  type ToolIo,
} from '../../tool/tool';
import { hostnamectl } from './hostnamectl';
import { ip } from './ip';
import { swapoff, swapon } from './swap';

function modprobe(args: readonly string[], io: ToolIo): number {
  const { operands, has } = parseOptions(
    { name: 'modprobe', args },
    'a,all r,remove v,verbose q,quiet',
  );
  if (operands.length === 0) throw new CommandError('ERROR: missing parameters. See -h.');
  // Without -a or -r, the words after the first are the module's parameters.
  const typedNames = has('a') || has('r') ? operands : operands.slice(0, 1);
  const names = typedNames.map((name) => name.replaceAll('-', '_'));
  const unknown = names.find((name) => !MODULE_SIZES.has(name));
  if (unknown !== undefined)
    throw new UnsimulatedError(
      `the module ${unknown}`,
      `there are ${[...MODULE_SIZES.keys()].join(', ')}`,
    );
  if (has('r') && names.includes('overlay'))
    throw new CommandError('FATAL: Module overlay is in use.');
  const loaded = listLoadedModules(io.getFileTree());
  const wanted = has('r') ? loaded.filter((name) => !names.includes(name)) : [...loaded, ...names];
  for (const [path, entry] of Object.entries(withModules(io.getFileTree(), [...new Set(wanted)])))
    io.putEntry(path, entry);
  if (has('r')) io.err('Orrery: the network does not depend on modules here\n');
  return 0;
}

function lsmod(_: readonly string[], io: ToolIo): number {
  const rows = listLoadedModules(io.getFileTree()).map(
    (name) => `${name.padEnd(19)} ${`${MODULE_SIZES.get(name)}`.padStart(8)}  0`,
  );
  printLines(io, 'Module                  Size  Used by', ...rows.reverse());
  return 0;
}

function sysctl(args: readonly string[], io: ToolIo): number {
  const { operands, has } = parseOptions(
    { name: 'sysctl', args },
    'a,all w,write p,load system n,values q,quiet',
  );
  let code = 0;
  // Prints the parameter for `NAME`, or sets it for `NAME=VALUE`. A name may use slashes instead of
  // dots, and may start with a dash.
  const readOrSet = (setting: string) => {
    const [name = '', value] = setting
      .replace(/^-/, '')
      .replaceAll('/', '.')
      .split(/\s*=\s*/);
    const path = getParameterPath(name);
    const stored = path === HOST_NAME_PATH ? value : parseParameterValue(value ?? '');
    const old = io.read(path);
    if (old === undefined) {
      if (!BRIDGE_PARAMETERS.includes(name))
        throw new UnsimulatedError(`the kernel parameter ${name}`);
      io.err(`sysctl: cannot stat ${path}: No such file or directory\n`);
      code = 1;
    } else if (value !== undefined && stored === undefined) {
      io.err(`sysctl: setting key "${name}": Invalid argument\n`);
      code = 1;
    } else {
      if (stored !== undefined) io.write(path, `${stored}\n`);
      if (!has('q')) printLines(io, `${has('n') ? '' : `${name} = `}${value ?? old.trim()}`);
    }
  };
  const load = (path: string) => {
    const text = io.read(path);
    if (text === undefined)
      throw new CommandError(`cannot open "${path}": No such file or directory`);
    listSettings(text).forEach(readOrSet);
  };
  if (has('system')) {
    const paths = listSysctlFiles(io.getFileTree());
    if (!has('q')) printLines(io, ...paths.map((path) => `* Applying ${path} ...`));
    paths.forEach(load);
  } else if (has('p')) (operands.length > 0 ? operands : ['/etc/sysctl.conf']).forEach(load);
  else if (has('a')) {
    const files = listEntries(io, '/proc/sys').filter(([, { kind }]) => kind === 'file');
    for (const path of files.map(([path]) => path).sort())
      readOrSet(path.slice('/proc/sys/'.length));
  } else if (operands.length === 0) throw new CommandError('no variables specified');
  else operands.forEach(readOrSet);
  return code;
}

const KIB = 1_024;
const MIB = 2 ** 20;
const GIB = 2 ** 30;
/** The memory that the kernel, systemd and containerd are assumed to use. */
const SYSTEM_BYTES = 300 * MIB;

function formatHuman(bytes: number): string {
  if (bytes === 0) return '0B';
  const [size, unit] = bytes < GIB ? [bytes / MIB, 'Mi'] : [bytes / GIB, 'Gi'];
  return `${size < 10 ? size.toFixed(1) : Math.floor(size)}${unit}`;
}

/**
 * The unit options of `free`. If several are given, the first in this list wins. The default unit
 * is KiB.
 */
const FREE_UNITS = [
  { option: 'g', bytes: GIB },
  { option: 'm', bytes: MIB },
  { option: 'b', bytes: 1 },
];

const free: Tool['run'] = function* (args, io) {
  const { has } = parseOptions({ name: 'free', args }, 'h,human b,bytes k,kibi m,mebi g,gibi');
  const { spec, machine } = yield* readOwnNode(io);
  const total = toMilliValue(spec.capacity.memory) / 1_000;
  const pods = [...machine.pods.values()].map((pod) =>
    getPodMemoryBytes(machine, pod, getRunTime(io)),
  );
  const used = Math.min(
    total,
    pods.reduce((sum, bytes) => sum + bytes, SYSTEM_BYTES),
  );
  const swap = listSwaps(io.getFileTree()).length * SWAP_BYTES;
  const unit = FREE_UNITS.find(({ option }) => has(option))?.bytes ?? KIB;
  const format = (bytes: number) => (has('h') ? formatHuman(bytes) : `${Math.floor(bytes / unit)}`);
  const toRow = (title: string, cells: readonly string[]) =>
    title.padEnd(8) + cells.map((cell) => cell.padStart(12)).join('');
  printLines(
    io,
    toRow('', ['total', 'used', 'free', 'shared', 'buff/cache', 'available']),
    toRow('Mem:', [total, used, total - used, 0, 0, total - used].map(format)),
    toRow('Swap:', [swap, 0, swap].map(format)),
  );
  return 0;
};

function lsbRelease(args: readonly string[], io: ToolIo): number {
  const { has } = parseOptions(
    { name: 'lsb_release', args },
    'a,all i,id d,description r,release c,codename s,short',
  );
  const fields = [
    ['i', 'Distributor ID', 'Debian'],
    ['d', 'Description', DEBIAN.description],
    ['r', 'Release', DEBIAN.release],
    ['c', 'Codename', DEBIAN.codename],
  ] as const;
  for (const [option, label, value] of fields)
    if (has('a') || has(option)) printLines(io, has('s') ? value : `${label}:\t${value}`);
  return 0;
}

/**
 * Simulates only `-F` and `-X`, which are used to clean up after `kubeadm reset`. Flushing the
 * `nat` table removes kube-proxy's rules, and is simulated only if kube-proxy has stopped.
 */
const iptables: Tool['run'] = function* (args, io) {
  if (!/^(-t (filter|nat|mangle|raw) )?-[FX]$/.test(args.join(' ')))
    throw new UnsimulatedError(`iptables ${args.join(' ')}`.trim(), RULES_HINT);
  // Only the `nat` table has simulated rules, so the other commands have nothing to do.
  if (args.join(' ') !== '-t nat -F') return 0;
  const id = `${PROXY_ID_PREFIX}${io.node}`;
  const isProxyStopped = yield* inspect(
    (entities) => (entities.get(id)?.state as ProxyState | undefined)?.isFrozen,
  );
  if (!isProxyStopped)
    throw new UnsimulatedError('flushing the rules of a running kube-proxy', RULES_HINT);
  yield* callEntity(id, { type: 'FLUSH' });
  return 0;
};

/**
 * Simulates only `--clear`, which does nothing because the simulated kube-proxy never uses IPVS.
 */
function ipvsadm(args: readonly string[]): number {
  if (/^(-C|--clear)$/.test(args.join(' '))) return 0;
  throw new UnsimulatedError(`ipvsadm ${args.join(' ')}`.trim(), RULES_HINT);
}

/** Simulates only `--dearmor`, with which guides install the key of an apt repository. */
function gpg(args: readonly string[], io: ToolIo): number {
  const { has, get, operands } = parseOptions({ name: 'gpg', args }, 'dearmor o,output= yes batch');
  if (!has('dearmor')) throw new UnsimulatedError('gpg without --dearmor');
  const body = /BLOCK-----\s+([\w+/=\s]+)-----END/.exec(io.read(operands[0] ?? '-') ?? '')?.[1];
  if (body === undefined) throw new CommandError('no valid OpenPGP data found.', 2);
  const path = get('o');
  const key = decodeBase64(body.replace(/\s/g, ''));
  if (path === undefined) io.out(key);
  else io.write(path, key);
  return 0;
}

export const HOST_SETUP_TOOLS: readonly Tool[] = [
  { name: 'sysctl', description: "Read or set the kernel's parameters", run: runAtOnce(sysctl) },
  {
    name: 'modprobe',
    description: 'Load a kernel module; lsmod lists them',
    run: runAtOnce(modprobe),
  },
  { name: 'iptables', description: '', run: iptables },
  { name: 'ipvsadm', description: '', run: runAtOnce(ipvsadm) },
  { name: 'gpg', description: '', run: runAtOnce(gpg) },
  { name: 'lsb_release', description: '', run: runAtOnce(lsbRelease) },
  { name: 'lsmod', description: '', run: runAtOnce(lsmod) },
  { name: 'free', description: 'Show the memory and the swap', run: free },
  { name: 'swapoff', description: '', run: runAtOnce(swapoff) },
  {
    name: 'swapon',
    description: 'Show or turn on swap; swapoff turns it off',
    run: runAtOnce(swapon),
  },
  { name: 'hostnamectl', description: 'Show or set the host name', run: runAtOnce(hostnamectl) },
  { name: 'ip', description: 'Show the address, and show or change routes', run: runAtOnce(ip) },
].map((tool) => ({ ...tool, needsNode: true }));
