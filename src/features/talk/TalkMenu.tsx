import { Dropdown, MenuButton } from '../../components/Dropdown';
import { useOrrery } from '../../hooks/useOrrery';
import type { RunningTalk } from '../../protocols/talk';
import { changeView } from '../../store/store';
import { togglePresenting } from '../../store/view';
import { useCatalog } from './talkDraft';
import { openPart } from './talkNavigation';
import { useTalkTexts } from './talkTexts';

/** The header's menu during a talk: where it is, and a way to every part. */
export default function TalkMenu({ talk }: { readonly talk: RunningTalk }) {
  const orrery = useOrrery();
  const texts = useTalkTexts();
  const { getTitle } = useCatalog();
  const label = texts.position(talk.index + 1, talk.parts.length);
  function end(): void {
    const { view } = orrery.store.getState();
    changeView(orrery.store, { talk: null, ...(view.presenting && togglePresenting(view)) });
  }
  return (
    <Dropdown className="header-more" label={label} title={label}>
      <div className="menu-list">
        {[...talk.parts.entries()].map(([index, part]) => (
          <MenuButton
            key={index}
            aria-pressed={index === talk.index}
            onClick={() => openPart(orrery, talk, index)}
          >
            {index + 1}. {getTitle(part)}
          </MenuButton>
        ))}
      </div>
      <div className="menu-list">
        <MenuButton onClick={end}>{texts.end}</MenuButton>
      </div>
    </Dropdown>
  );
}
