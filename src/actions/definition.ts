import * as v from 'valibot';
import type { Addressed, Around, Deed, Refusal } from '../components/dispatch';
import type { LampView, MemberView } from '../components/etcd/types';
import type { LabSpec } from '../components/laboratory/types';
import type { NetworkView } from '../components/network/types';
import type { KubeSpec } from '../components/spec';
import { limit, name } from '../components/values';
import type { Text } from '../i18n/text';
import type { EntityId } from '../kernel/types';

/**
 * One verb is one record: whom it is for, its fields with their way into links and back, what it makes the
 * entities hear, its words, and when it is offered. Toolbar, palette, reference, schema, checks, timeline and
 * links read from it. A new one stands in the `verbs.ts` of its component and in that file's list.
 */
export interface VerbRecord<N extends string, F extends v.ObjectEntries> {
  readonly verb: N;
  /** What must be there; where it is not, the document is refused. */
  readonly on: Subject;
  /** One sentence for the reference of the format. */
  readonly about: string;
  /** Its fields as one writes them; the reference shows them, and tests send them through a link. */
  readonly example: Readonly<Record<string, unknown>>;
  /** Fields beside `do`. A schema of `values.ts` knows its own way back into writing. */
  readonly fields: F;
  /** Processes, machines, members and clients that must exist when it happens; `leader` and `follower` always do. */
  processes(action: Action<N, F>): readonly string[];
  machines(action: Action<N, F>): readonly string[];
  members(action: Action<N, F>): readonly string[];
  clients(action: Action<N, F>): readonly string[];
  /** Whether `leader` and `follower` may stand for whoever it is. */
  readonly takesRoles: boolean;
  /** Why the arguments make no sense together, or not in this run. */
  refuses(action: Action<N, F>, lab: LabSpec | null, kube: KubeSpec | null): Refusal | null;
  /** Who is told what. */
  direct(action: Action<N, F>, around: Around): readonly Addressed[];
  /** As the timeline names it, short and in the engine's own words. */
  label(action: Action<N, F>): string;
  /** As the viewer's own deed is told, in a few words. */
  readonly words: { readonly [L in keyof Text]: (action: Action<N, F>) => string };
  /** What can be done with it at this instant; toolbar and palette show it. */
  offers(scene: Scene): readonly Offer[];
}

/**
 * `network` and `process` are in every run; a laboratory has no members and no clients by name; `kubernetes` = there
 * are nodes.
 */
export type Subject =
  | 'network'
  | 'process'
  | 'member'
  | 'client'
  | 'laboratory'
  | 'kubernetes'
  | 'cloud';

/** A verb with its arguments, complete: `{ do: 'crash', target: 'e1', signal: 'KILL' }`. */
export type Action<N extends string, F extends v.ObjectEntries> = {
  readonly do: N;
} & Frozen<v.InferOutput<v.StrictObjectSchema<F, undefined>>>;

type Frozen<T> = T extends readonly (infer E)[]
  ? readonly Frozen<E>[]
  : T extends object
    ? { readonly [K in keyof T]: Frozen<T[K]> }
    : T;

/** Something in view that can be acted on, as every component shows it; all the rest only its own one knows. */
export interface Entity {
  readonly kind: string;
  readonly id: EntityId;
  /** Short, as verbs name it. */
  readonly name: string;
}

/** An entity that can be stopped and started: whatever shows its `status` is offered that. */
export interface Process extends Entity {
  readonly status: 'running' | 'stopped' | 'paused';
}

/** An instant as offers look at it; `sceneOf` in `store/selectors.ts` makes it of a frame's objects. */
export interface Scene {
  /** Everybody in view, members first. */
  readonly entities: readonly Entity[];
  /** All that have ever run; whoever has left the cluster has the membership `none`. */
  readonly members: readonly MemberView[];
  /** Whoever leads the newest term; null = nobody. */
  readonly leader: MemberView | null;
  readonly network: NetworkView | null;
  readonly lamp: LampView | null;
  /** The key that was written last, as far as any log shows it. */
  readonly key: string | null;
  /** A name for the next member that nobody has had. */
  readonly nextName: string;
}

/** Something that can be done now, as a button of the toolbar and a line of the palette. */
export interface Offer {
  /** `crash/e3`; the same deed has the same id at every instant. */
  readonly id: string;
  /** The line of the palette. */
  readonly line: Text;
  /** What else one may type to find it. */
  readonly find: string;
  readonly action: Deed;
  /** Only for what concerns one entity: a button of its toolbar. */
  readonly tool?: Tool;
}

export interface Tool {
  readonly name: string;
  readonly entity: EntityId;
  /** Whose toolbar has it as well. */
  readonly also?: EntityId | undefined;
  readonly label: Text;
  /** What it does, for the button's title. */
  readonly does: Text;
  /** Why not now; null = it can be done. What makes no sense at all is not offered. */
  readonly because: Because | null;
  /** The button whose place it takes, so that the focus stays. */
  readonly instead?: string;
}

export interface Because extends Text {
  readonly code: string;
}

type Given<N extends string, F extends v.ObjectEntries> = Pick<
  VerbRecord<N, F>,
  'on' | 'about' | 'example' | 'direct' | 'words'
> &
  Partial<VerbRecord<N, F>> & { readonly fields: F };

/** What a verb leaves out: it names nobody, refuses nothing, and is offered nowhere. */
export function verb<const N extends string, F extends v.ObjectEntries>(
  name: N,
  given: Given<N, F>,
): VerbRecord<N, F> {
  return {
    verb: name,
    processes: () => [],
    machines: () => [],
    members: () => [],
    clients: () => [],
    takesRoles: true,
    refuses: () => null,
    offers: () => [],
    label: given.words.en,
    ...given,
  };
}

/** A verb of which only the name is known. */
export type AnyVerb = VerbRecord<string, v.ObjectEntries>;

/** What a verb offers for each entity of some kind. */
interface EntityOffer<E extends Entity> {
  readonly name: string;
  /** Under which the palette knows it; absent = the same name. */
  readonly id?: string;
  readonly label: Text;
  readonly line: (name: string) => Text;
  readonly does: (name: string) => Text;
  readonly find?: string;
  readonly instead?: string;
  /** false = makes no sense for this one now; a reason = it would, but not yet. */
  readonly can: (one: E, scene: Scene) => boolean | Because;
  readonly action: (name: string) => Deed;
}

export function forMembers(scene: Scene, offer: EntityOffer<MemberView>): Offer[] {
  return forEntities(scene.members, scene, offer);
}

export function forProcesses(scene: Scene, offer: EntityOffer<Process>): Offer[] {
  const processes = scene.entities.filter((one): one is Process => 'status' in one);
  return forEntities(processes, scene, offer);
}

/** The same offer for each entity that it makes sense for. */
export function forEntities<E extends Entity>(
  entities: readonly E[],
  scene: Scene,
  offer: EntityOffer<E>,
): Offer[] {
  return entities.flatMap((one) => {
    const can = offer.can(one, scene);
    if (can === false) return [];
    const { id: entity, name } = one;
    return {
      id: `${offer.id ?? offer.name}/${name}`,
      line: offer.line(name),
      find: offer.find ?? offer.name,
      action: offer.action(name),
      tool: {
        name: offer.name,
        entity,
        label: offer.label,
        does: offer.does(name),
        because: can === true ? null : can,
        ...(offer.instead !== undefined && { instead: offer.instead }),
      },
    };
  });
}

/** A member's name, or `leader`, or `follower`. */
export const target = name;

/** A key of the store. */
export const key = v.pipe(
  v.string('write a key'),
  v.minLength(1, 'the key is empty'),
  v.maxLength(256),
);

/** A client's patience; `none` lets one see the server's own text after 7 s. */
export const patience = v.optional(limit, '5s');

/** As long as a viewer waits for an answer, in microseconds: etcdctl's --command-timeout. */
export const CLIENT_TIMEOUT = 5_000_000;

/** A link leads from one machine to another one. */
export function needsTwoEnds({ from, to }: { readonly from: string; readonly to: string }) {
  if (from !== to) return null;
  return { message: 'a link has two ends', remedy: `write another one than ${from} for one` };
}

/** `leader` and `follower` stand for whoever it is. */
export function the(target: string): string {
  return target === 'leader' || target === 'follower' ? `the ${target}` : target;
}

export function nameKo(target: string): string {
  if (target === 'leader') return '리더';
  return target === 'follower' ? '팔로워' : target;
}

/** `e1 – e2`, `e1 → e2`, or `e1` alone for all of its links. */
export function ends(link: {
  readonly from: string;
  readonly to: string | null;
  readonly oneWay: boolean;
}): string {
  return link.to === null ? link.from : `${link.from} ${link.oneWay ? '→' : '–'} ${link.to}`;
}

/** The fields of an action beside its verb as one writes them, without what is left out anyway. */
export function writtenFields(
  { fields }: AnyVerb,
  action: { readonly do: string },
): Record<string, unknown> {
  const written: [string, unknown][] = [];
  for (const [key, value] of Object.entries(action)) {
    const schema = fields[key];
    if (schema === undefined || value === undefined) continue;
    const usual = (schema as { readonly default?: unknown }).default;
    const text = write(schema, value);
    if (text !== usual) written.push([key, text]);
  }
  return Object.fromEntries(written);
}

/** A schema that turns what one writes into something else carries the way back with it. */
function write(schema: unknown, value: unknown): unknown {
  const writer = writerOf(schema);
  return writer === null ? value : writer(value);
}

type Writer = (value: unknown) => unknown;

function writerOf(part: unknown): Writer | null {
  const { metadata, wrapped, pipe } = part as {
    readonly metadata?: { readonly write?: Writer };
    readonly wrapped?: unknown;
    readonly pipe?: readonly unknown[];
  };
  if (metadata?.write !== undefined) return metadata.write;
  if (wrapped !== undefined) return writerOf(wrapped);
  // The outermost step knows best; a pipe begins with the schema that it is built on.
  for (const step of (pipe ?? []).toReversed()) {
    const found = writerOf(step);
    if (found !== null) return found;
  }
  return null;
}

/** What is done to somebody, in words. */
export interface Told {
  readonly en: (whom: string) => string;
  readonly ko: (whom: string) => string;
}
