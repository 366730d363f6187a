import './clusterMenu.css';
import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import { getActionObstacle } from '../../store/actionSelectors';
import { openMapPart } from '../../store/panelSelectors';
import { FollowButton } from '../follow/FollowButton';
import { canFollow } from '../follow/followObject';
import { keepAllowed, listEntityChoices } from './choices';
import { menuTexts } from './menuItems';
import { usePresentObjects } from './usePresentObjects';

/** The buttons at the top of an inspector card: what can be done to its entity. */
export default function EntityActions({ id }: { id: string }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = usePresentObjects();
  const isDisabled = useOrreryState((state) => getActionObstacle(state) !== 'none');
  const choices = keepAllowed(listEntityChoices(objects, id), useAllowsAction());
  const { session, store, labRules } = useOrrery();
  const isFollowable = labRules === undefined && canFollow(id);
  if (choices.length === 0 && !isFollowable) return null;
  return (
    <ul className="entity-actions" aria-label={menuTexts[lang].actions}>
      {isFollowable && (
        <li>
          <FollowButton id={id} className="btn" />
        </li>
      )}
      {/* A small node on the map has no room for this button. */}
      {labRules === undefined && id.startsWith('kubelet/') && (
        <li>
          <button type="button" className="btn" onClick={() => openMapPart(store, 'node')}>
            {menuTexts[lang].openNode}
          </button>
        </li>
      )}
      {choices.map((choice) => (
        <li key={choice.id}>
          <button
            type="button"
            className="btn"
            data-action={choice.name}
            title={choice.tooltip[lang]}
            disabled={isDisabled}
            onClick={({ detail, currentTarget }) => {
              // The button may disappear, so the keyboard's focus moves to the list. After a
              // pointer click, Space must pause instead of pressing the button again.
              if (detail === 0) focusList(currentTarget);
              else currentTarget.blur();
              void session.act(choice.actions);
            }}
          >
            {choice.label[lang]}
          </button>
        </li>
      ))}
    </ul>
  );
}

function focusList(button: HTMLElement): void {
  const list = button.closest('ul');
  list?.setAttribute('tabindex', '-1');
  list?.focus();
}
