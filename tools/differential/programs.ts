/** Starts real programs for one run, and stops them however the run ends. */

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { constants, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const STOP_SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const READY_TIMEOUT_MS = 180_000;
const LOG_TAIL_CHARS = 2_000;

/** A real program is missing, did not start or has exited. */
export class ProgramError extends Error {}

/** Returns the path from a finder of tests/support/kubectl.ts, or throws. */
export function requireProgram(found: { path: string } | { missing: string }): string {
  if ('missing' in found) throw new ProgramError(found.missing);
  return found.path;
}

/** Returns loopback ports that are free now. */
export async function findFreePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => (server.address() as AddressInfo).port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

export class Programs {
  /** A temporary folder for data and logs, removed by `stop`. */
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-differential-'));
  private readonly logs = new Map<ChildProcess, string>();
  private readonly cleanups: (() => unknown)[] = [];

  constructor() {
    process.on('exit', this.kill);
    for (const signal of STOP_SIGNALS) process.on(signal, exitOnSignal);
  }

  /** Starts a server, with its output in a log file. */
  start(path: string, args: readonly string[]): ChildProcess {
    const log = join(this.folder, `${basename(path)}-${this.logs.size}.log`);
    const output = openSync(log, 'w');
    // An empty environment keeps proxies, kubeconfigs and ETCD_* settings away from the server.
    const child = spawn(path, args, {
      cwd: this.folder,
      env: { HOME: this.folder, TMPDIR: this.folder, TZ: 'UTC' },
      stdio: ['ignore', output, output],
    });
    closeSync(output);
    // `checkRunning` reports a failure to start.
    child.on('error', () => {});
    this.logs.set(child, log);
    return child;
  }

  /** Ends a server that may have exited already, which is then no error. */
  release(child: ChildProcess): void {
    child.kill('SIGKILL');
    this.logs.delete(child);
  }

  readLog(child: ChildProcess): string {
    return readFileSync(this.logs.get(child) ?? '', 'utf8');
  }

  /** Registers something else for `stop` to close. */
  onStop(cleanup: () => unknown): void {
    this.cleanups.push(cleanup);
  }

  /** Throws with the end of its log if a server has exited without being killed from here. */
  checkRunning(): void {
    for (const [child, log] of this.logs)
      if (hasExited(child) && !child.killed)
        throw new ProgramError(
          `${child.spawnfile} has exited:\n${readFileSync(log, 'utf8').slice(-LOG_TAIL_CHARS)}`,
        );
  }

  /** Polls until `isReady` holds. A rejection counts as not ready. */
  async waitUntil(what: string, isReady: () => Promise<boolean>): Promise<void> {
    const deadline = Date.now() + READY_TIMEOUT_MS;
    for (let delay = 10; !(await isReady().catch(() => false)); delay = Math.min(200, delay * 2)) {
      this.checkRunning();
      if (Date.now() > deadline) throw new ProgramError(`timed out waiting until ${what}`);
      await sleep(delay);
    }
  }

  async stop(): Promise<void> {
    try {
      for (const cleanup of this.cleanups.reverse()) await cleanup();
    } finally {
      const running = [...this.logs.keys()].filter((child) => !hasExited(child));
      const exits = running.map((child) => once(child, 'exit'));
      this.kill();
      await Promise.all(exits);
      process.off('exit', this.kill);
      for (const signal of STOP_SIGNALS) process.off(signal, exitOnSignal);
    }
  }

  private readonly kill = (): void => {
    for (const child of this.logs.keys()) child.kill('SIGKILL');
    rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  };
}

function hasExited({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode !== null || signalCode !== null;
}

function exitOnSignal(signal: NodeJS.Signals): void {
  process.exit(128 + constants.signals[signal]);
}
