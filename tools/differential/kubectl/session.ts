/** What a generated kubectl session has tried to create, so that later commands can refer to it. */

import { stringify } from 'yaml';
import { findSample, type Sample } from '../kubernetes/manifests';
import type { Random } from '../random';

/** A string holds any number of words, separated by spaces. An array holds words as they are. */
export type CommandGenerator = (session: Session) => readonly (string | readonly string[])[];
export type WeightedCommands = readonly (readonly [weight: number, CommandGenerator])[];

interface KnownObject {
  /** Any sample of the object's kind. */
  readonly sample: Sample;
  readonly name: string;
}

export const WORKLOADS = /^(Deployment|StatefulSet|DaemonSet)$/;
export const POD_OWNERS =
  /^(Deployment|StatefulSet|DaemonSet|ReplicaSet|ReplicationController|CronJob|Job|Pod)$/;

export class Session {
  /** The files of the command that is being generated. */
  files: Record<string, string> = {};
  private readonly objects: KnownObject[] = [];

  constructor(readonly random: Random) {}

  word(words: string): string {
    return this.random.word(words);
  }

  /** Returns each of the space-separated flags with the given probability. */
  flags(words: string, chance = 0.15): string {
    return words
      .trim()
      .split(/\s+/)
      .filter(() => this.random.chance(chance))
      .join(' ');
  }

  /** Returns one of the space-separated flags, or none. */
  maybe(words: string, chance = 0.3): string {
    return this.random.chance(chance) ? this.word(words) : '';
  }

  /** The flags that every writing command has. */
  writeFlags(): string {
    const output = this.maybe(
      '-oyaml -oyaml -ojson -okyaml -oname -ojsonpath={.metadata.name}',
      0.12,
    );
    return `${this.maybe('--dry-run=client --dry-run=client --dry-run=server', 0.12)} ${output}`;
  }

  /** Records an object and returns its name. */
  add(kind: string | Sample, name = this.word('web web api db cache demo')): string {
    this.objects.push({ sample: typeof kind === 'string' ? findSample(kind) : kind, name });
    return name;
  }

  /** Mostly an object that was created and has one of the kinds; otherwise any, or a missing one. */
  pick(kinds = /./): KnownObject {
    const { random, objects } = this;
    const matching = objects.filter(({ sample }) => kinds.test(sample.manifest.kind));
    if (matching.length > 0 && random.chance(0.93)) return random.pick(matching);
    if (kinds.test('Node')) return { sample: findSample('Node'), name: this.word('n1 n2') };
    if (objects.length > 0 && random.chance(0.5)) return random.pick(objects);
    return { sample: findSample('Deployment'), name: 'web' };
  }

  has(kinds: RegExp): boolean {
    return this.objects.some(({ sample }) => kinds.test(sample.manifest.kind));
  }

  /** One of the ways to write a resource type. */
  type({ resource, shortNames, manifest }: Sample = this.pick().sample): string {
    return this.random.pick([resource, manifest.kind.toLowerCase(), ...shortNames]);
  }

  /** `TYPE NAME` or `TYPE/NAME`. */
  ref({ sample, name }: KnownObject = this.pick()): string {
    return [this.type(sample), name].join(this.random.pick([' ', '/']));
  }

  /** Writes manifests to a file, and returns the flag that names it. */
  file(...manifests: readonly unknown[]): string {
    this.files = {
      'm.yaml': manifests.map((manifest) => stringify(manifest, { version: '1.1' })).join('---\n'),
    };
    return '-f m.yaml';
  }
}
