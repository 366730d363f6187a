/** Shows the site's header with the run's title, cluster and menu. */

import type { ReactElement } from 'react';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useTranslate } from '../../../hooks/useTexts';
import { BUILDER_PAGE } from '../../../store/appLocation';
import { hasScenes } from '../../../store/lessonSteps';
import { getSecondLang } from '../../../store/view';
import { goToPreviousPage, isFoundRun } from '../../session/playback/lessonSteps';
import { switchToLesson } from '../../session/playback/switchMode';
import { Header } from '../../stage/Header';
import { SettingsGroups } from '../../stage/SettingsGroups';
import { ClusterChip } from '../../tools/releases/ClusterChip';
import { RunMenu } from './RunMenu';

export function RunHeader(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const titles = useOrreryState(({ run }) => run?.input.scenario.title);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, titles));
  const isDraft = useOrreryState(
    ({ place, view }) =>
      'route' in place && place.route.kind === 'custom' && view.built === view.source && !view.talk,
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
  return (
    <Header title={title} more={<RunMenu />} settings={<SettingsGroups />}>
      <ClusterChip />
      <ReturnButton />
      {isDraft && (
        <a className="quiet" href={BUILDER_PAGE.link}>
          <span aria-hidden="true">‹&nbsp;</span>
          {BUILDER_PAGE.title[lang]}
        </a>
      )}
    </Header>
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
