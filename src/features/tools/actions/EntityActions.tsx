import './clusterMenu.css';
import { Dropdown, MenuButton } from '../../../components/Dropdown';
import { useAllowsAction, useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { getActionObstacle } from '../../../store/actionSelectors';
import { openMapPart } from '../../../store/panelSelectors';
import { performChoice } from './choice';
import { keepAllowed, listEntityChoices } from './choices';
import { menuTexts } from './menuItems';
import { usePresentObjects } from './usePresentObjects';

/** With more choices than this, two stay buttons and the rest go into a menu. */
const MAX_BUTTONS = 3;
/** The choices that stay buttons, if the entity has them: a repair comes before a fault. */
const MAIN_CHOICES = ['restart', 'resume', 'stop', 'reconnect', 'uncordon', 'isolate'];

/** The buttons of an inspector card: what can be done to its entity. */
export default function EntityActions({ id }: { id: string }) {
  const lang = useOrreryState(({ view }) => view.lang);
  const objects = usePresentObjects();
  const isDisabled = useOrreryState((state) => getActionObstacle(state) !== 'none');
  const choices = keepAllowed(listEntityChoices(objects, id), useAllowsAction());
  const { session, store, labRules } = useOrrery();
  if (choices.length === 0) return null;
  const ranked = [
    ...new Set([
      ...MAIN_CHOICES.flatMap((main) => choices.filter(({ name }) => name === main)),
      ...choices,
    ]),
  ];
  const buttons = choices.length > MAX_BUTTONS ? ranked.slice(0, MAX_BUTTONS - 1) : choices;
  const others = choices.filter((choice) => !buttons.includes(choice));
  const { moreActions } = menuTexts[lang];
  return (
    <ul className="entity-actions" aria-label={menuTexts[lang].actions}>
      {/* A small node on the map has no room for this button. */}
      {labRules === undefined && id.startsWith('kubelet/') && (
        <li>
          <button type="button" className="btn" onClick={() => openMapPart(store, 'node')}>
            {menuTexts[lang].openNode}
          </button>
        </li>
      )}
      {buttons.map((choice) => (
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
              performChoice(session, choice);
            }}
          >
            {choice.label[lang]}
          </button>
        </li>
      ))}
      {others.length > 0 && (
        <li>
          <Dropdown className="opens-up" label={moreActions} title={moreActions}>
            <div className="menu-list">
              {others.map(({ id, name, label, tooltip, actions }) => (
                <MenuButton
                  key={id}
                  data-action={name}
                  title={tooltip[lang]}
                  disabled={isDisabled}
                  onClick={() => void session.act(actions)}
                >
                  {label[lang]}
                </MenuButton>
              ))}
            </div>
          </Dropdown>
        </li>
      )}
    </ul>
  );
}

function focusList(button: HTMLElement): void {
  const list = button.closest('ul');
  list?.setAttribute('tabindex', '-1');
  list?.focus();
}
