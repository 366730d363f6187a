import type { Micros } from '../../../../kernel/types';
import type { Container, KubeObject, Pod, PodSpec, Status } from '../../../../kube/types';
import type { Kind } from '../../kinds/kind';
import { mapped, replaced } from '../../kinds/podDefaults';
import type { InFlight, Mutation, Reply, User } from '../../types';
import { REGISTRY, type ServerTurn } from '../etcd';
import type { Ask } from '../loopback';
import { forbidden } from '../status';

/** What an admission plugin is shown, and what it can say (apiserver pkg/admission/interfaces.go). */

type Operation = 'CREATE' | 'UPDATE' | 'DELETE';

/** `O` = the objects that it handles, `M` = what it remembers while it waits. */
export interface Plugin<O = KubeObject | null, M = unknown> {
  /** As the flags name it. */
  readonly name: string;
  /** It runs only if --enable-admission-plugins names it. */
  readonly isOptional?: true;
  /** `CREATE pods`, `UPDATE pods/status`, `DELETE deployments.apps`; absent = it is asked about every write. */
  readonly handles?: readonly `${Operation} ${string}`[];
  /** Before validation: it may change the object. */
  mutate?(attributes: Attributes<O, M>): Decision<M>;
  /** After validation: the object is as it will be stored. */
  validate?(attributes: Attributes<O, M>): Decision<M>;
}

export interface Attributes<O = KubeObject | null, M = unknown> {
  readonly turn: ServerTurn;
  /** With the `mutations` so far. */
  readonly flight: InFlight;
  /** Of the path: Pod for an eviction, Deployment for its scale. */
  readonly kind: Kind;
  readonly operation: Operation;
  readonly subresource: string;
  readonly namespace: string;
  /** '' = it is still to be drawn. */
  readonly name: string;
  readonly user: User;
  readonly isDryRun: boolean;
  /** A Scale, Binding or Eviction at those subresources; null at DELETE. */
  readonly object: O;
  /** null at CREATE. */
  readonly before: O | null;
  /** The mutating plugins are asked for the second time. */
  readonly isReinvoked: boolean;
  /** What it has last said that it remembers, in this phase of this try. */
  readonly memo: M | undefined;
  /** The answer to the request that it has just waited for. */
  readonly heard: Reply | undefined;
}

/** The parts go together: a plugin can change, warn and then wait. */
export interface Decision<M = unknown> {
  readonly object?: KubeObject;
  /** In place of `object`, where it speaks for others: each webhook's change under that one's name. */
  readonly mutations?: readonly Mutation[];
  readonly warnings?: readonly string[];
  /** For the audit log. */
  readonly annotations?: Readonly<Record<string, string>>;
  readonly refused?: Status;
  /** It is asked again, those before it are not: after a request of the server to itself, after a time, or after such a request of another. */
  readonly waits?: Ask | { readonly after: Micros } | { readonly behind: string };
  readonly memo?: M;
  /** All mutating plugins get one more round (admission/reinvocation.go). */
  readonly reinvokes?: boolean;
}

export const ALLOWED: Decision<never> = {};

/** 403; what has no name yet goes by the beginning of it (admission/errors.go, NewForbidden). */
export function forbid({ kind, name, object }: Attributes, why: string) {
  return { refused: forbidden(kind, name || object?.metadata.generateName || 'Unknown', why) };
}

/** Plugins decide by the cache, as the real ones do by informers. `key` = `namespaces/default`. */
export function cached<O = KubeObject>({ turn }: Attributes, key: string): O | undefined {
  return turn.state.cache.objects.get(REGISTRY + key) as O | undefined; // the key names the kind
}

/** The request's namespace as the cache has it, or etcd where the cache did not know it. */
export function namespaceOf({ state }: ServerTurn, { namespace, info }: InFlight) {
  const key = `${REGISTRY}namespaces/${info.namespace}`;
  return state.cache.objects.get(key) ?? namespace?.found ?? null;
}

export function withSpec<O extends KubeObject & { readonly spec?: object }>(
  object: O,
  change: Partial<O['spec']>,
): O {
  return { ...object, spec: { ...object.spec, ...change } };
}

/** Init containers first. */
export function containersOf({ initContainers = [], containers = [] }: PodSpec): Container[] {
  return [...initContainers, ...containers];
}

/** The same pod where no container is changed. */
export function withContainers(
  pod: Pod,
  change: (container: Container, isInit: boolean) => Container,
): Pod {
  const { containers, initContainers } = pod.spec;
  const changed = {
    containers: mapped(containers, (one) => change(one, false)),
    initContainers: mapped(initContainers, (one) => change(one, true)),
  } as Partial<PodSpec>; // what was absent stays so
  return replaced(pod, { spec: replaced(pod.spec, changed) });
}

/** Several errors as one (apimachinery util/errors, NewAggregate). */
export function aggregate(errors: readonly string[]): string {
  const all = [...new Set(errors)];
  return all.length > 1 ? `[${all.join(', ')}]` : all.join();
}
