import type { Dispatch } from '../components/dispatch';
import { assert } from '../kernel/assert';
import { apiserverVerbs } from './apiserver';
import { clientVerbs } from './client';
import { cloudVerbs } from './cloud';
import type { Action as ActionOf, AnyVerb, Offer, Scene, VerbRecord } from './definition';
import { etcdVerbs, FIRED } from './etcd';
import { kubectlVerbs } from './kubectl';
import { nodeVerbs } from './kubectlNodes';
import { rolloutVerbs } from './kubectlRollout';
import { kubeletVerbs } from './kubelet';
import { LAB_FIRE_EVENTS, laboratoryVerbs } from './laboratory';
import { networkVerbs } from './network';
import { fireOf, processVerbs } from './process';
import { schedulerVerbs } from './scheduler';

/** Everything that can be done, in the order in which toolbar and palette offer it. */
export const VERBS = [
  ...processVerbs,
  ...networkVerbs,
  fireOf({ etcd: FIRED, lab: LAB_FIRE_EVENTS }),
  ...etcdVerbs,
  ...clientVerbs,
  ...laboratoryVerbs,
  ...kubeletVerbs,
  ...kubectlVerbs,
  ...nodeVerbs,
  ...rolloutVerbs,
  ...schedulerVerbs,
  ...apiserverVerbs,
  ...cloudVerbs,
] as const;

/** A verb with its arguments, e.g. { do: 'partition', groups: [['e1','e2'],['e3']] }. */
export type Action = (typeof VERBS)[number] extends infer V
  ? V extends VerbRecord<infer N, infer F>
    ? ActionOf<N, F>
    : never
  : never;
export type Verb = Action['do'];

/** The record of an action's verb. */
export function verbOf(action: { readonly do: string }): AnyVerb {
  const found = (VERBS as readonly AnyVerb[]).find(({ verb }) => verb === action.do);
  assert(found !== undefined, `${action.do} is a known verb`);
  return found;
}

/** Turns an action into the messages that its definition sends to entities. */
export const dispatchAction: Dispatch = (action, around) => verbOf(action).direct(action, around);

/** Everything that can be done at an instant. */
export function offersOf(scene: Scene): Offer[] {
  return (VERBS as readonly AnyVerb[]).flatMap((verb) => verb.offers(scene));
}

/** What a viewer did, in a few words of the page's language. */
export function tellAction(action: Action, lang: 'en' | 'ko'): string {
  return verbOf(action).words[lang](action);
}

/** Several deeds: the first two in words, the rest as a number. */
export function tellActions(actions: readonly Action[], lang: 'en' | 'ko'): string {
  const told = actions.slice(0, 2).map((action) => tellAction(action, lang));
  const more = actions.length - told.length;
  if (more > 0) told.push(lang === 'ko' ? `외 ${more}건` : `${more} more`);
  return told.join(', ');
}
