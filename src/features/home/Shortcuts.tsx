import { useState } from 'react';
import { Menu } from '../../components/Menu';
import { lazyComponent } from '../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../hooks/useOrrery';
import {
  BUILDER_PAGE,
  LABS_PAGE,
  NEW_LESSON_PAGE,
  PENDING_PAGE,
  TALK_PAGE,
} from '../../store/appLocation';
import type { CatalogEntry } from '../../store/services/library';
import { changeView } from '../../store/store';
import { OfflineStatus } from './HomeBar';
import { useHomeTranslate } from './texts';

const ExampleList = lazyComponent(() => import('./ExampleList'));

interface Props {
  readonly examples: readonly CatalogEntry[];
  readonly isIndexOpen: boolean;
  readonly onIndex: () => void;
}

/** The home page's footer: everything that is not a lesson. */
export function Shortcuts({ examples, isIndexOpen, onIndex }: Props) {
  const translate = useHomeTranslate();
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const [isOpen, setOpen] = useState(false);
  return (
    <footer className="home-shortcuts">
      <Entry link={LABS_PAGE.link} title={LABS_PAGE.title[lang]} text={translate('jump.labsAre')} />
      <Entry
        link="#/s/playground"
        title={translate('jump.playground')}
        text={translate('jump.playgroundIs')}
      />
      <Entry
        link={PENDING_PAGE.link}
        title={PENDING_PAGE.title[lang]}
        text={translate('jump.pendingIs')}
      />
      <div className="home-tools">
        <Menu
          label={translate('jump.examples')}
          title={translate('jump.examplesAre')}
          isOpen={isOpen}
          onOpen={setOpen}
        >
          <ExampleList examples={examples} />
        </Menu>
        {[TALK_PAGE, BUILDER_PAGE, NEW_LESSON_PAGE].map(({ link, title }) => (
          <a key={link} href={link}>
            {title[lang]}
          </a>
        ))}
        <button
          type="button"
          aria-haspopup="dialog"
          onClick={() => changeView(store, { incoming: { name: '', text: '' } })}
        >
          {translate('jump.file')}
        </button>
        <button type="button" aria-pressed={isIndexOpen} onClick={onIndex}>
          {translate('jump.index')}
        </button>
      </div>
      <OfflineStatus opensDialog />
    </footer>
  );
}

function Entry({ link, title, text }: Readonly<Record<'link' | 'title' | 'text', string>>) {
  return (
    <a className="home-entry" href={link}>
      <b>
        {title} <span aria-hidden="true">→</span>
      </b>{' '}
      <span>{text}</span>
    </a>
  );
}
