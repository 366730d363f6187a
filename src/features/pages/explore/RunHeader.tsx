/** Shows the site's header with the run's title, cluster and menu. */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import type { ReactElement } from 'react';
import { Dropdown } from '../../../components/Dropdown';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useTranslate } from '../../../hooks/useTexts';
import { getOtherLang } from '../../../i18n/text';
import { BUILDER_PAGE } from '../../../store/appLocation';
import { hasScenes } from '../../../store/lessonSteps';
import { getSecondLang } from '../../../store/view';
import { MenuPlaces } from '../../session/places/PlaceLinks';
import { goToPreviousPage, isFoundRun } from '../../session/playback/lessonSteps';
import { switchToLesson } from '../../session/playback/switchMode';
import { ExitButton, Header, SettingsGroups, ViewButton } from '../../stage/Header';
import { useWorkspaceTexts } from '../../stage/texts';
import { HomeBar } from '../../teaching/page-menu/HomeBar';
import { ClusterChip } from '../../tools/releases/ClusterChip';
import { RunMenu } from './RunMenu';

export function RunHeader(): ReactElement {
  const texts = useWorkspaceTexts();
  const lang = useOrreryState(({ view }) => view.lang);
  const nextLang = getOtherLang(lang);
  const titles = useOrreryState(({ run }) => run?.input.scenario.title);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, titles));
  const isInTalk = useOrreryState(({ view }) => view.talk !== null);
  const isDraft = useOrreryState(
    ({ place, view }) =>
      'route' in place && place.route.kind === 'custom' && view.built === view.source,
  );
  const title = titles ? (
    <>
      {titles[lang]}{' '}
      {otherLang !== null && (
        <span lang={otherLang} className="other">
          {titles[otherLang]}
        </span>
      )}
    </>
  ) : null;
  // All parts of a talk have one header, which has the talk's menu.
  if (isInTalk)
    return (
      <Header title={title} more={<RunMenu />}>
        <ClusterChip />
        <ReturnButton />
      </Header>
    );
  const menu = (
    <>
      <Dropdown className="header-more" label={texts.more} title={texts.more}>
        <div className="menu-list menu-language">
          <ViewButton lang={nextLang} changes={{ lang: nextLang }}>
            {texts.otherLang}
          </ViewButton>
        </div>
        <MenuPlaces />
        <div className="menu-list">
          <RunMenu />
        </div>
        <SettingsGroups hasRun />
      </Dropdown>
      <ExitButton />
    </>
  );
  return (
    <HomeBar title={title} menu={menu}>
      <ClusterChip />
      <ReturnButton />
      {isDraft && (
        <a className="quiet" href={BUILDER_PAGE.link}>
          <span aria-hidden="true">‹&nbsp;</span>
          {BUILDER_PAGE.title[lang]}
        </a>
      )}
    </HomeBar>
  );
}

/** Returns to the run's lesson or, for a run that a search found, to the previous page. */
function ReturnButton() {
  const translate = useTranslate();
  const { store, session } = useOrrery();
  const isFound = useOrreryState(isFoundRun);
  const hasLesson = useOrreryState(({ run }) => run !== null && hasScenes(run.input.scenario));
  if (!isFound && !hasLesson) return null;
  return (
    <button
      type="button"
      className="quiet"
      onClick={() => (isFound ? goToPreviousPage(store) : void switchToLesson(store, session))}
    >
      <span aria-hidden="true">‹&nbsp;</span>
      {translate(isFound ? 'bar.back' : 'bar.lesson')}
    </button>
  );
}
