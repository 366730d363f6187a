/** A step of the kubectl target, and the objects that it leaves. */

import { quoteShellWord } from '../../../src/cli/paths';
import { findKindByEtcdKey } from '../../../src/sim/control-plane/apiserver/kinds';
import { buildApiPath } from '../../../src/sim/kube/api/api';
import { maskOutput, maskSettledObjects, UNCOMPARED_KEYS } from '../kubernetes/masks';
import type { Send } from './nodeScript';

export interface KubectlStep {
  readonly args: readonly string[];
  readonly files?: Readonly<Record<string, string>>;
}

export interface CommandOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** Null if the command had to be stopped. */
  readonly exit: number | null;
}

export interface KubectlOutcome extends CommandOutput {
  /** The objects that differ from the start of the sequence, once the controllers are done. */
  readonly objects: readonly unknown[];
}

/** The revision of the last write to each etcd key. */
export type Revisions = ReadonlyMap<string, number>;

export function formatCommand({ args }: KubectlStep): string {
  return ['kubectl', ...args].map(quoteShellWord).join(' ');
}

export function maskOutcome({ stdout, stderr, exit, objects }: KubectlOutcome, step: KubectlStep) {
  return {
    stderr: maskOutput(stderr, step.args),
    stdout: maskOutput(stdout, step.args),
    exit,
    objects: maskSettledObjects(objects),
  };
}

/** Reads the objects that have changed since a sequence began, each version only once. */
export class ObjectReader {
  private readonly versions = new Map<string, unknown>();

  constructor(
    private readonly send: Send,
    private readonly initial: Revisions,
  ) {}

  async readChanged(current: Revisions): Promise<unknown[]> {
    const objects: unknown[] = [];
    for (const key of new Set([...this.initial.keys(), ...current.keys()])) {
      if (current.get(key) === this.initial.get(key) || UNCOMPARED_KEYS.test(key)) continue;
      const version = `${key}@${current.get(key)}`;
      if (!this.versions.has(version))
        this.versions.set(version, (await this.send({ method: 'GET', path: toApiPath(key) })).body);
      objects.push(this.versions.get(version));
    }
    return objects;
  }
}

function toApiPath(key: string): string {
  const builtIn = findKindByEtcdKey(key);
  const [, , group, resource = '', ...customNames] = key.split('/');
  const names = builtIn ? key.slice(builtIn.prefix.length).split('/') : customNames;
  const [name = '', namespace] = names.reverse();
  return buildApiPath(builtIn ?? { apiVersion: `${group}/v1`, resource }, { namespace, name });
}
