import { useEffect, useRef, useState } from 'react';
import { type LabRules, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { placePopover, useLightDismiss } from '../../../hooks/usePopover';
import { getRunStores } from '../../../scenario/run/runStores';
import { getActionObstacle } from '../../../store/actionSelectors';
import { parseSelection } from '../../../store/selection';
import type { Session } from '../../../store/services/session';
import { changeView, type Store, select } from '../../../store/store';
import type { ViewObjects } from '../../../store/viewObjects';
import type { Choice } from './choice';
import { keepAllowed, listEntityChoices, resolveTargetIds } from './choices';
import { listHostChoices } from './hostChoices';
import { listenForLongPress } from './longPress';
import { StoreSettings } from './StoreSettings';
import { actionTexts } from './texts';
import { usePresentObjects } from './usePresentObjects';

interface MenuAnchor {
  readonly id: string;
  readonly mark: Element;
  readonly hasPointer: boolean;
  readonly x: number;
  readonly y: number;
}

interface ContextMenuProps {
  /** A plain click or Enter opens the menu too. It always does on the replica of a store. */
  readonly opensOnClick?: boolean;
  readonly onAct?: Session['act'];
}

const DETAILS = { en: 'Details', ko: '자세히 보기' };

/**
 * A right click or a long press on an entity in a panel selects it and shows its actions at the
 * pointer. In a lab, these are the actions that it allows.
 */
export function ContextMenu({ opensOnClick = false, onAct }: ContextMenuProps) {
  const orrery = useOrrery();
  const { session, store, labRules } = orrery;
  const lang = useOrreryState(({ view }) => view.lang);
  // In a lab, an action at the end extends the run.
  const isDisabled = useOrreryState((state) => !labRules && getActionObstacle(state) !== 'none');
  const [anchor, setAnchor] = useState<MenuAnchor | null>(null);
  const objects = usePresentObjects(anchor !== null);
  const menu = useRef<HTMLUListElement>(null);

  useEffect(() => {
    const stage = document.getElementById('stage');
    if (stage === null) return;
    /** Returns whether the target has a menu. */
    function openMenu(event: MouseEvent | KeyboardEvent): boolean {
      const mark = event.target instanceof Element ? event.target.closest('[data-entity]') : null;
      const id = mark?.getAttribute('data-entity') ?? '';
      const state = store.getState();
      if (mark === null || (!labRules && getActionObstacle(state) !== 'none')) return false;
      const offered = listOffered({ store, labRules }, state.instant.objects, id);
      if (offered.length === 0) return false;
      if (!labRules)
        select(store, parseSelection(resolveTargetIds(state.instant.objects, id)[0] ?? id));
      // The keyboard reports no pointer position.
      const { left, bottom } = mark.getBoundingClientRect();
      const hasPointer = 'clientX' in event && event.clientX + event.clientY > 0;
      const [x, y] = hasPointer ? [event.clientX, event.clientY] : [left, bottom];
      setAnchor({ id, mark, hasPointer, x, y });
      return true;
    }
    function onActivate(event: MouseEvent | KeyboardEvent): void {
      // Details passes its click on to the mark.
      if (!event.isTrusted || store.getState().view.cutting !== null) return;
      if ('key' in event && event.key !== 'Enter' && event.key !== ' ') return;
      const isReplica = (event.target as Element).closest('.cap-stores .kit-member') !== null;
      if (!(opensOnClick || isReplica) || !openMenu(event)) return;
      event.preventDefault();
      if (labRules) event.stopPropagation();
    }
    const listeners = new AbortController();
    const { signal } = listeners;
    stage.addEventListener('contextmenu', (event) => openMenu(event) && event.preventDefault(), {
      signal,
    });
    // WebKit also sends a click for the press that opened the menu. Any later press outside the
    // menu closes it before its click.
    const ignoreOpeningClick = (event: MouseEvent) => {
      const list = menu.current;
      if (list?.matches(':popover-open') && !event.composedPath().includes(list))
        event.stopPropagation();
    };
    stage.addEventListener('click', ignoreOpeningClick, { capture: true, signal });
    stage.addEventListener('click', onActivate, { capture: true, signal });
    stage.addEventListener('keydown', onActivate, { capture: true, signal });
    listenForLongPress(stage, openMenu, signal);
    return () => listeners.abort();
  }, [store, labRules, opensOnClick]);

  useEffect(() => {
    const list = menu.current;
    if (anchor === null || list === null) return;
    if (!list.matches(':popover-open')) list.showPopover();
    placePopover(list, anchor, 8);
    list.querySelector('button')?.focus();
  }, [anchor]);
  useLightDismiss(menu, anchor !== null);

  if (anchor === null) return null;
  const choices = listOffered(orrery, objects, anchor.id);
  const lane = objects.get(anchor.id.replace(/\/n\d+$/, ''));
  function act(actions: Choice['actions']): void {
    menu.current?.hidePopover();
    if (labRules || actions[0]?.do === 'send') changeView(store, { dock: 'terminal' });
    void (onAct ?? session.act)(actions);
  }
  // A component's card stands for all of its instances.
  const hasManyTargets = resolveTargetIds(objects, anchor.id).length > 1;
  return (
    <ul
      ref={menu}
      // An automatic popover would close when the press that opened it ends.
      popover="manual"
      className="menu-list pointer-menu"
      aria-label={actionTexts[lang].chooseTarget}
      data-menu={anchor.id}
      onToggle={({ newState, currentTarget }) => {
        if (newState !== 'closed') return;
        const { activeElement, body } = document;
        const hasLostFocus = activeElement === body || currentTarget.contains(activeElement);
        if (hasLostFocus && !anchor.hasPointer) (anchor.mark as SVGElement).focus();
        setAnchor(null);
      }}
    >
      {choices.map((choice) => (
        <li key={choice.id}>
          <button
            type="button"
            title={choice.tooltip[lang]}
            disabled={isDisabled}
            onClick={() => act(choice.actions)}
          >
            {choice.label[lang]}
            {hasManyTargets && <small> {choice.target}</small>}
          </button>
        </li>
      ))}
      {!labRules && lane?.kind === 'lane' && (
        <li>
          <StoreSettings lane={lane} onAct={onAct ?? session.act} />
        </li>
      )}
      {labRules && (
        <li>
          <button
            type="button"
            onClick={() => {
              menu.current?.hidePopover();
              anchor.mark.dispatchEvent(new MouseEvent('click', { bubbles: true }));
            }}
          >
            {DETAILS[lang]}
          </button>
        </li>
      )}
    </ul>
  );
}

function listOffered(
  { store, labRules }: { readonly store: Store; readonly labRules?: LabRules | undefined },
  objects: ViewObjects,
  id: string,
): readonly Choice[] {
  const { run } = store.getState();
  const consistency = run && getRunStores(run.input);
  // Outside labs, an etcd member's menu is long enough without these.
  const own = labRules || consistency ? listHostChoices(objects, id, consistency) : [];
  const all = [...own, ...listEntityChoices(objects, id)];
  return labRules ? keepAllowed(all, labRules.allowsAction) : all;
}
