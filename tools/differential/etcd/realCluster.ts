/** A real etcd cluster on loopback, started with empty data directories for one sequence. */

import { type ChildProcess, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { findEtcd } from '../../../tests/support/kubectl';
import { findFreePorts, type Programs, requireProgram } from '../programs';
import type { ClusterShape } from './session';

/** Members that a sequence may name, including those that it adds and never starts. */
const MAX_MEMBERS = 5;
const ADDRESS_PATTERN = /\be([1-5]):23(79|80)\b/g;

/** Returns the version of the real etcd, which Orrery is asked to simulate. */
export function getRealEtcdVersion(): string {
  const { stdout } = spawnSync(requireProgram(findEtcd()), ['--version']);
  return /\d+\.\d+\.\d+/.exec(String(stdout))?.[0] ?? '';
}

export class RealCluster {
  private ports: readonly number[] = [];
  private readonly members: ChildProcess[] = [];
  private readonly portHolders: Server[] = [];
  private readonly folder: string;

  constructor(private readonly programs: Programs) {
    this.folder = mkdtempSync(join(programs.folder, 'etcd-'));
  }

  async start({ members, quota = 0 }: ClusterShape): Promise<void> {
    this.ports = await findFreePorts(2 * MAX_MEMBERS);
    for (let i = members; i < MAX_MEMBERS; i += 1) this.holdPorts(i);
    const names = Array.from({ length: members }, (_, i) => `e${i + 1}`);
    for (const name of names) {
      const flags = {
        name,
        'data-dir': join(this.folder, name),
        'listen-client-urls': `http://${name}:2379`,
        'advertise-client-urls': `http://${name}:2379`,
        'listen-peer-urls': `http://${name}:2380`,
        'initial-advertise-peer-urls': `http://${name}:2380`,
        'initial-cluster': names.map((peer) => `${peer}=http://${peer}:2380`).join(),
        'quota-backend-bytes': quota,
        // The cheapest hash keeps a login far below the dial timeout.
        'bcrypt-cost': 4,
      };
      const args = Object.entries(flags).map(([flag, value]) => this.toReal(`--${flag}=${value}`));
      this.members.push(this.programs.start(requireProgram(findEtcd()), args));
    }
    for (const name of names)
      await this.programs.waitUntil(`${name} is healthy`, async () =>
        (await this.fetchText(name, '/health')).includes('"true"'),
      );
  }

  async fetchText(member: string, path: string): Promise<string> {
    return (await fetch(this.toReal(`http://${member}:2379${path}`))).text();
  }

  /** Replaces addresses such as `e1:2379` by those on loopback. */
  toReal(text: string): string {
    return text.replace(
      ADDRESS_PATTERN,
      (_, member, port) => `127.0.0.1:${this.ports[2 * (member - 1) + (port - 79)]}`,
    );
  }

  fromReal(text: string): string {
    return text.replace(/127\.0\.0\.1:(\d+)/g, (address, port) => {
      const index = this.ports.indexOf(Number(port));
      return index < 0 ? address : `e${Math.floor(index / 2) + 1}:${2379 + (index % 2)}`;
    });
  }

  async crash(index: number): Promise<void> {
    if (await this.kill(this.members[index])) this.holdPorts(index);
  }

  async stop(): Promise<void> {
    await Promise.all(this.members.map((member) => this.kill(member)));
    for (const holder of this.portHolders) holder.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private async kill(member: ChildProcess | undefined): Promise<boolean> {
    if (!member?.kill('SIGKILL')) return false;
    await once(member, 'exit');
    return true;
  }

  /** The others keep dialing a member that is down, so no other program may take its ports. */
  private holdPorts(index: number): void {
    for (const port of this.ports.slice(2 * index, 2 * index + 2)) {
      const holder = createServer((socket) => socket.destroy());
      this.portHolders.push(holder.listen(port, '127.0.0.1').unref());
    }
  }
}
