import type { Entity, Offer, Tool } from '../../actions/definition';
import { offersOf } from '../../actions/registry';
import type { MemberView } from '../../components/etcd/types';
import { leaderOf, memberOf, membersOf, sceneOf } from '../../store/selectors';
import { stagedPanels } from '../../store/shownPanels';
import type { State } from '../../store/store';
import { useOrreryState } from '../../ui/orrery';

/** An offer that has a button. */
type ToolOffer = Offer & { readonly tool: Tool };

/** Whom the buttons concern: who is selected, else whom one acts on most; and the buttons. */
export function useTarget(): {
  readonly target: Entity | null;
  readonly tools: readonly ToolOffer[];
  /** Everybody for whom there are buttons. */
  readonly all: readonly Entity[];
} {
  const member = useMember();
  const selected = useOrreryState(selectedEntity);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const offers = toolOffers(objects);
  const things = new Set(offers.map(({ tool }) => thingOf(tool.entity)));
  // The first of those that are one thing stands for it.
  const all = sceneOf(objects).entities.filter(({ id }) => things.delete(thingOf(id)));
  const wanted = thingOf(selected);
  const subject = useSubject();
  const drawn = useOrreryState(({ workload }) => workload);
  // Nobody stands in for the drawn workload: a second Delete would hit a stranger.
  const shown =
    subject === 'workload'
      ? all.find(({ id }) => id === drawn)
      : (all.find(({ kind }) => kind === subject) ??
        all.find((one) => one.kind === 'workload' && isWanted(one)) ??
        all.find(isWanted) ??
        member);
  const target = all.find(({ id }) => thingOf(id) === wanted) ?? shown ?? null;
  return { target, tools: target === null ? [] : toolsFor(offers, target.id), all };
}

const SUBJECTS: Readonly<Record<string, string>> = {
  scheduler: 'scheduler',
  placement: 'scheduler',
  namespace: 'controllers',
  pipeline: 'apiserver',
  gate: 'apiserver',
  heartbeats: 'kubelet',
  workload: 'workload',
  jobs: 'workload',
};

/** The kind of thing that the first panel is all about, if there is one. */
export function useSubject(): string | undefined {
  return useOrreryState((state) => SUBJECTS[stagedPanels(state)[0]?.name ?? '']);
}

/** What can be done to an entity now. */
export function toolsFor(offers: readonly ToolOffer[], id: string): readonly ToolOffer[] {
  const thing = thingOf(id);
  return [
    ...offers.filter(({ tool }) => thingOf(tool.entity) === thing),
    ...offers.filter(({ tool }) => tool.also === id),
  ];
}

export function toolOffers(objects: State['instant']['objects']): readonly ToolOffer[] {
  return offersOf(sceneOf(objects)).filter((offer): offer is ToolOffer => offer.tool !== undefined);
}

/** A node is an object and a machine with its kubelet: what can be done to either concerns the same thing. */
function thingOf(id: string): string {
  return id.startsWith('kubelet/') ? `node/${id.slice('kubelet/'.length)}` : id;
}

/** What one has asked a Kubernetes cluster for. */
function isWanted(one: Entity): boolean {
  return one.kind !== 'pod' && 'owner' in one && one.owner === '';
}

/** The member that is selected, else whoever leads, else the first one. */
export function useMember(): MemberView | null {
  return useOrreryState((state) => {
    const { objects } = state.instant;
    const members = membersOf(objects);
    return memberOf(objects, selectedEntity(state)) ?? leaderOf(members) ?? members[0] ?? null;
  });
}

/** Its id, also where one of its entries is selected; '' = none. */
function selectedEntity({ selection }: State): string {
  if (selection?.kind === 'entity') return selection.id;
  return selection?.kind === 'entry' ? selection.entity : '';
}

/** Short names of all members in ring order; one word, so that only a change of it draws anew. */
export function useNames(): readonly string[] {
  const names = useOrreryState(({ instant }) =>
    membersOf(instant.objects)
      .map(({ name }) => name)
      .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
      .join(' '),
  );
  return names === '' ? [] : names.split(' ');
}
