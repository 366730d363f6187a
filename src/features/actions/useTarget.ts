/** Hooks that decide which entity the action bar acts on. */

import type { AvailableAction, EntityView, ToolbarButton } from '../../actions/definition';
import { getAvailableActions } from '../../actions/registry';
import { useOrreryState } from '../../hooks/useOrrery';
import type { MemberView } from '../../sim/etcd/viewTypes';
import { getVisiblePanels } from '../../store/panelSelectors';
import { buildActionScene, findLeader, findMember, getMembers } from '../../store/selectors';
import type { State } from '../../store/store';

/** An available action that has a toolbar button. */
type ToolbarAction = AvailableAction & { readonly toolbarButton: ToolbarButton };

/** Returns the toolbar's target (the selected entity, or a sensible default) and its buttons. */
export function useTarget(): {
  readonly target: EntityView | null;
  readonly tools: readonly ToolbarAction[];
  /** Every entity that has buttons. */
  readonly all: readonly EntityView[];
} {
  const member = useTargetMember();
  const selected = useOrreryState(selectEntityId);
  const objects = useOrreryState(({ instant }) => instant.objects);
  const actions = getToolbarActions(objects);
  const targetIds = new Set(actions.map(({ toolbarButton }) => toTargetId(toolbarButton.entity)));
  // Of the entities that share a target id, keep the first.
  const all = buildActionScene(objects).entities.filter(({ id }) =>
    targetIds.delete(toTargetId(id)),
  );
  const selectedId = toTargetId(selected);
  const subject = usePanelSubject();
  const shownWorkload = useOrreryState(({ workload }) => workload);
  // No fallback if the displayed workload is gone: a second click on Delete would hit an unrelated
  // one.
  const defaultTarget =
    subject === 'workload'
      ? all.find(({ id }) => id === shownWorkload)
      : (all.find(({ kind }) => kind === subject) ??
        all.find((entity) => entity.kind === 'workload' && isTopLevelObject(entity)) ??
        all.find(isTopLevelObject) ??
        member);
  const target = all.find(({ id }) => toTargetId(id) === selectedId) ?? defaultTarget ?? null;
  return { target, tools: target === null ? [] : getEntityActions(actions, target.id), all };
}

const PANEL_SUBJECTS: Readonly<Record<string, string>> = {
  scheduler: 'scheduler',
  placement: 'scheduler',
  namespace: 'controllers',
  pipeline: 'apiserver',
  gate: 'apiserver',
  heartbeats: 'kubelet',
  workload: 'workload',
  jobs: 'workload',
};

/** Returns the kind of entity that the first panel is about, if any. */
export function usePanelSubject(): string | undefined {
  return useOrreryState((state) => PANEL_SUBJECTS[getVisiblePanels(state)[0]?.name ?? '']);
}

/** Returns the actions currently available for an entity. */
export function getEntityActions(
  actions: readonly ToolbarAction[],
  id: string,
): readonly ToolbarAction[] {
  const targetId = toTargetId(id);
  return [
    ...actions.filter(({ toolbarButton }) => toTargetId(toolbarButton.entity) === targetId),
    ...actions.filter(({ toolbarButton }) => toolbarButton.secondaryEntity === id),
  ];
}

export function getToolbarActions(objects: State['instant']['objects']): readonly ToolbarAction[] {
  return getAvailableActions(buildActionScene(objects)).filter(
    (available): available is ToolbarAction => available.toolbarButton !== undefined,
  );
}

/** A Node object and its kubelet count as the same target. */
function toTargetId(id: string): string {
  return id.startsWith('kubelet/') ? `node/${id.slice('kubelet/'.length)}` : id;
}

/** Whether the user created the object directly: it has no owner and is not a pod. */
function isTopLevelObject(entity: EntityView): boolean {
  return entity.kind !== 'pod' && 'owner' in entity && entity.owner === '';
}

/** Returns the selected member, else the leader, else the first member. */
export function useTargetMember(): MemberView | null {
  return useOrreryState((state) => {
    const { objects } = state.instant;
    const members = getMembers(objects);
    return findMember(objects, selectEntityId(state)) ?? findLeader(members) ?? members[0] ?? null;
  });
}

/** The selected entity's id, or the owner's id for a selected log entry; '' if there is none. */
function selectEntityId({ selection }: State): string {
  if (selection?.kind === 'entity') return selection.id;
  return selection?.kind === 'entry' ? selection.entity : '';
}

/**
 * Returns member names in ring order. The selector joins them into one string so that only a real
 * change rerenders.
 */
export function useMemberNames(): readonly string[] {
  const names = useOrreryState(({ instant }) =>
    getMembers(instant.objects)
      .map(({ name }) => name)
      .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
      .join(' '),
  );
  return names === '' ? [] : names.split(' ');
}
