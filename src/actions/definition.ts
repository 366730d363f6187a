import * as v from 'valibot';
import { inBothLanguages, type LocalizedText } from '../i18n/text';
import type { EntityId } from '../sim/base/kernel/types';
import type { NetworkView } from '../sim/base/network/types';
import type { InvariantStatusView, MemberView } from '../sim/control-plane/etcd/viewTypes';
import type { ConsistencySpec } from '../sim/kube/config/consistencySpec';
import type { KubeSpec } from '../sim/kube/config/spec';
import { parseComponentId } from '../sim/kube/config/topology';
import { durationOrNone, name } from '../sim/kube/config/valueSchemas';
import type {
  ActionContext,
  ActionValidationError,
  AddressedMessage,
  AnyAction,
} from '../sim/kube/contract/dispatch';

/**
 * Defines one kind of action: its requirements, its field schemas, the messages that it sends, its
 * labels, and when it is available. The toolbar, palette, reference, schema, checks, timeline and
 * links all read it. To add one, define it in its component's file in this folder and add it to
 * that file's list.
 */
export interface ActionDefinition<N extends string, F extends v.ObjectEntries> {
  readonly name: N;
  /** What the run must have. A scenario that uses the action without it is rejected. */
  readonly requires: ActionRequirement;
  /** One sentence for the reference. `scenario/reference/actionFields.ts` describes the fields. */
  readonly description: string;
  /**
   * Example fields as written in a scenario. The reference shows them, and tests round-trip them
   * through a link.
   */
  readonly example: Readonly<Record<string, unknown>>;
  /** Schemas of the fields besides `do`. The shared value schemas carry their own serializers. */
  readonly fields: F;
  /**
   * The processes, hosts, members and clients that must exist when the action runs. `leader` and
   * `follower` always exist.
   */
  processes(action: TypedAction<N, F>): readonly string[];
  hosts(action: TypedAction<N, F>): readonly string[];
  members(action: TypedAction<N, F>): readonly string[];
  clients(action: TypedAction<N, F>): readonly string[];
  /** Whether `leader` and `follower` are accepted in place of a name. */
  readonly acceptsRoleAliases: boolean;
  /** Returns an error if the arguments conflict with each other or with this run. */
  validate(
    action: TypedAction<N, F>,
    consistency: ConsistencySpec | null,
    kube: KubeSpec | null,
  ): ActionValidationError | null;
  /** Returns the messages that carry out the action. */
  dispatch(action: TypedAction<N, F>, context: ActionContext): readonly AddressedMessage[];
  /** The short, technical label for the timeline. */
  label(action: TypedAction<N, F>): string;
  /** A short description of the viewer's own action, in each language. `past` follows "You". */
  readonly phrases: { readonly [L in keyof ActionPhrase]: (action: TypedAction<N, F>) => string };
  /** The instances of this action that the toolbar and palette show at this instant. */
  getAvailable(scene: ActionScene): readonly AvailableAction[];
}

/**
 * Every run has `network` and `process`. A consistency cluster has no named members or clients.
 * `kubernetes` requires nodes, and `machine` control plane nodes.
 */
export type ActionRequirement =
  | 'network'
  | 'process'
  | 'member'
  | 'client'
  | 'lab'
  | 'kubernetes'
  | 'machine'
  | 'cloud';

/** An action with all its arguments: `{ do: 'crash', target: 'e1', signal: 'KILL' }`. */
export type TypedAction<N extends string, F extends v.ObjectEntries> = {
  readonly do: N;
} & DeepReadonly<v.InferOutput<v.StrictObjectSchema<F, undefined>>>;

type DeepReadonly<T> = T extends readonly (infer E)[]
  ? readonly DeepReadonly<E>[]
  : T extends object
    ? { readonly [K in keyof T]: DeepReadonly<T[K]> }
    : T;

/**
 * The fields common to every visible object that actions can target. Other fields are specific to
 * its component.
 */
export interface EntityView {
  readonly kind: string;
  readonly id: EntityId;
  /** The short name that actions use. */
  readonly name: string;
}

/**
 * An entity that can be stopped and started. Every view with a `status` gets the process actions.
 */
export interface ProcessView extends EntityView {
  readonly status: 'running' | 'stopped' | 'paused';
}

/**
 * The state from which available actions are computed. `buildActionScene` builds it from a frame's objects.
 */
export interface ActionScene {
  /** All visible entities, members first. */
  readonly entities: readonly EntityView[];
  /** All members that have ever run. A member that left the cluster has the membership `none`. */
  readonly members: readonly MemberView[];
  /** The leader of the newest term, or null. */
  readonly leader: MemberView | null;
  readonly network: NetworkView | null;
  readonly invariantStatus: InvariantStatusView | null;
  /** The most recently written key in any log. */
  readonly lastWrittenKey: string | null;
  /** An unused name for the next member. */
  readonly nextMemberName: string;
}

/** An action that can be performed now, as a toolbar button and a palette entry. */
export interface AvailableAction {
  /** For example `crash/e3`. The same action has the same id at every instant. */
  readonly id: string;
  readonly paletteLabel: LocalizedText;
  /** Extra search keywords for the palette. */
  readonly keywords: string;
  readonly action: AnyAction;
  /** The toolbar button, for actions on a single entity. */
  readonly toolbarButton?: ToolbarButton;
}

export interface ToolbarButton {
  readonly name: string;
  readonly entity: EntityId;
  /** Another entity whose toolbar also shows the button. */
  readonly secondaryEntity?: EntityId | undefined;
  readonly label: LocalizedText;
  readonly tooltip: LocalizedText;
  /**
   * Why the button is disabled; null if it is enabled. Actions that do not apply at all are not
   * listed.
   */
  readonly disabledReason: DisabledReason | null;
  /** The button that this one replaces, so that focus is preserved. */
  readonly replaces?: string;
}

export interface DisabledReason extends LocalizedText {
  readonly code: string;
}

type ActionDefinitionInput<N extends string, F extends v.ObjectEntries> = Pick<
  ActionDefinition<N, F>,
  'requires' | 'description' | 'example' | 'dispatch' | 'phrases'
> &
  Partial<ActionDefinition<N, F>> & { readonly fields: F };

/**
 * Fills in the defaults: the action refers to no entities, accepts all arguments, and is never
 * offered.
 */
export function defineAction<const N extends string, F extends v.ObjectEntries>(
  name: N,
  definition: ActionDefinitionInput<N, F>,
): ActionDefinition<N, F> {
  return {
    name,
    processes: () => [],
    hosts: () => [],
    members: () => [],
    clients: () => [],
    acceptsRoleAliases: true,
    validate: () => null,
    getAvailable: () => [],
    label: definition.phrases.en,
    ...definition,
  };
}

/** An action definition with its name and field types erased. */
export type AnyActionDefinition = ActionDefinition<string, v.ObjectEntries>;

/** A template for building one available action per entity. */
interface EntityActionTemplate<E extends EntityView> {
  readonly name: string;
  /** The prefix of the palette id. The default is `name`. */
  readonly id?: string;
  readonly label: LocalizedText;
  readonly paletteLabel: (name: string) => LocalizedText;
  readonly tooltip: (name: string) => LocalizedText;
  readonly keywords?: string;
  readonly replaces?: string;
  /** For a component on a control plane node: address it by its pod's name, or offer nothing. */
  readonly hosted?: 'pod' | 'never';
  /**
   * Returns false if the action does not apply to the entity, or a reason if it applies but is
   * disabled.
   */
  readonly getAvailability: (view: E, scene: ActionScene) => boolean | DisabledReason;
  readonly action: (name: string) => AnyAction;
}

export function buildMemberActions(
  scene: ActionScene,
  template: EntityActionTemplate<MemberView>,
): AvailableAction[] {
  return buildEntityActions(scene.members, scene, template);
}

export function buildProcessActions(
  scene: ActionScene,
  template: EntityActionTemplate<ProcessView>,
): AvailableAction[] {
  const processes = scene.entities.filter((view): view is ProcessView => 'status' in view);
  return buildEntityActions(processes, scene, { hosted: 'pod', ...template });
}

/** Returns the node whose kubelet runs a component, or null. */
export function findHost({ id }: EntityView, { entities }: Pick<ActionScene, 'entities'>) {
  const host = parseComponentId(id);
  return host && entities.some(({ kind }) => kind === 'machine') ? host : null;
}

/** Builds an available action for each entity that the template applies to. */
export function buildEntityActions<E extends EntityView>(
  entities: readonly E[],
  scene: ActionScene,
  template: EntityActionTemplate<E>,
): AvailableAction[] {
  return entities.flatMap((view) => {
    const availability = template.getAvailability(view, scene);
    if (availability === false) return [];
    const { id: entity } = view;
    const host = template.hosted && findHost(view, scene);
    if (host && template.hosted === 'never') return [];
    const name = host ? `${host.component}-${host.node}` : view.name;
    return {
      id: `${template.id ?? template.name}/${name}`,
      paletteLabel: template.paletteLabel(name),
      keywords: template.keywords ?? template.name,
      action: template.action(name),
      toolbarButton: {
        name: template.name,
        entity,
        label: template.label,
        tooltip: template.tooltip(name),
        disabledReason: availability === true ? null : availability,
        ...(template.replaces !== undefined && { replaces: template.replaces }),
      },
    };
  });
}

/** A member's name, or `leader`, or `follower`. */
export const targetSchema = name;

/** A key in the store. */
export const keySchema = v.pipe(
  v.string('write a key'),
  v.minLength(1, 'write a key with at least one character'),
  v.maxLength(256),
);

/** A client's timeout. With `none`, the server's own error appears after 7 s. */
export const clientTimeoutSchema = v.optional(durationOrNone, '5s');

/** How long a viewer's request waits for a response: etcdctl's --command-timeout. */
export const CLIENT_TIMEOUT_MICROS = 5_000_000;

/** A link must connect two different hosts. */
export function validateLinkEnds({ from, to }: { readonly from: string; readonly to: string }) {
  if (from !== to) return null;
  return { message: 'both ends of the link are the same', fix: `replace ${from} at one end` };
}

/** Puts the aliases `leader` and `follower` into words, and leaves a name as it is. */
export function describeTarget(target: string): LocalizedText {
  if (target === 'leader') return { en: 'the leader', ko: '리더' };
  return target === 'follower' ? { en: 'the follower', ko: '팔로워' } : inBothLanguages(target);
}

/** `e1 – e2`, `e1 → e2`, or `e1` alone for all of its links. */
export function formatLinkEnds(link: {
  readonly from: string;
  readonly to: string | null;
  readonly oneWay: boolean;
}): string {
  return link.to === null ? link.from : `${link.from} ${link.oneWay ? '→' : '–'} ${link.to}`;
}

/** Serializes an action's fields as they are written in a scenario, omitting defaults. */
export function serializeActionFields(
  { fields }: AnyActionDefinition,
  action: { readonly do: string },
): Record<string, unknown> {
  const entries: [string, unknown][] = [];
  for (const [key, value] of Object.entries(action)) {
    const schema = fields[key];
    if (schema === undefined || value === undefined) continue;
    const defaultValue = (schema as { readonly default?: unknown }).default;
    const serialized = serializeValue(schema, value);
    if (serialized !== defaultValue) entries.push([key, serialized]);
  }
  return Object.fromEntries(entries);
}

/** A schema that transforms its input carries the inverse in `metadata.write`. */
function serializeValue(schema: unknown, value: unknown): unknown {
  const serializer = findSerializer(schema);
  return serializer === null ? value : serializer(value);
}

type Serializer = (value: unknown) => unknown;

function findSerializer(schema: unknown): Serializer | null {
  const { metadata, wrapped, pipe } = schema as {
    readonly metadata?: { readonly write?: Serializer };
    readonly wrapped?: unknown;
    readonly pipe?: readonly unknown[];
  };
  if (metadata?.write !== undefined) return metadata.write;
  if (wrapped !== undefined) return findSerializer(wrapped);
  // The last step takes precedence, because a pipe starts with the schema that it extends.
  for (const step of (pipe ?? []).toReversed()) {
    const stepSerializer = findSerializer(step);
    if (stepSerializer !== null) return stepSerializer;
  }
  return null;
}

/** Describes an action on a target, in each language. */
export interface ActionPhrase {
  readonly en: (target: string) => string;
  readonly past: (target: string) => string;
  readonly ko: (target: string) => string;
}
