/** The page of a Kubernetes, Raft or CAP run. */

import { useCallback, useEffect } from 'react';
import { type Command, findRunCommand, useKeyboard } from '../../../hooks/keymap';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import { useTranslate } from '../../../hooks/useTexts';
import { hasTries } from '../../../store/actionSelectors';
import { BUILDER_PAGE } from '../../../store/appLocation';
import { hasScenes } from '../../../store/lessonSteps';
import { getSecondLang } from '../../../store/view';
import { Narration } from '../../activities/lesson/Narration';
import { saveLastSessions } from '../../session/links/lastSession';
import { Notice } from '../../session/notices/Notice';
import { goToPreviousPage, isFoundRun } from '../../session/playback/lessonSteps';
import { switchToLesson } from '../../session/playback/switchMode';
import { Header } from '../../stage/Header';
import { runCommand } from '../../stage/keyboardCommands';
import { LOADED_DOCK_PANELS } from '../../stage/loadedDockPanels';
import { Workspace } from '../../stage/Workspace';
import { ClusterChip } from '../../tools/releases/ClusterChip';
import { RunMenu } from './RunMenu';

const ScenarioWarnings = lazyComponent(() => import('../../session/notices/ScenarioWarnings'));
const Challenge = lazyComponent(() => import('../../activities/lesson/Challenge'));

export default function RunPage() {
  const { store, session } = useOrrery();
  useEffect(() => saveLastSessions(store, session), [store, session]);
  useKeyboard(
    findRunCommand,
    useCallback((command: Command) => runCommand(command, { store, session }), [store, session]),
    useOrreryState(({ view }) => view.letterKeys),
  );
  const lang = useOrreryState(({ view }) => view.lang);
  const title = useOrreryState(({ run }) => run?.input.scenario.title);
  const otherLang = useOrreryState(({ view }) => getSecondLang(view, title));
  const isCustom = useOrreryState(({ place }) => 'route' in place && place.route.kind === 'custom');
  const isDraft = useOrreryState(({ view }) => isCustom && view.built === view.source);
  // The bar under a picture with tries has the button. A talk's menu keeps its entry.
  const hasShareBelow = useOrreryState((state) => hasTries(state) && state.view.talk === null);
  const isWhatIf = useOrreryState(({ view }) => view.whatIf !== null);
  const isChallenge = useOrreryState(
    ({ place, run }) =>
      place.page === 'stage' && place.fromLessonStep === (run?.input.scenario.lesson.length ?? -1),
  );
  const isDockOptional = useOrreryState(({ run }) => run?.input.scenario.tries !== undefined);
  return (
    <div className="run-page">
      <Header
        title={
          title && (
            <>
              {title[lang]}{' '}
              {otherLang !== null && (
                <span lang={otherLang} className="other">
                  {title[otherLang]}
                </span>
              )}
            </>
          )
        }
        back={isDraft ? { href: BUILDER_PAGE.link, text: BUILDER_PAGE.title[lang] } : undefined}
        more={<RunMenu />}
        share={hasShareBelow ? null : undefined}
      >
        <ClusterChip />
        <ReturnButton />
      </Header>
      <Workspace
        dockPanels={LOADED_DOCK_PANELS}
        task={
          <>
            {isCustom && !isDockOptional && <ScenarioWarnings />}
            {isChallenge && !isWhatIf && <Challenge />}
            {!isWhatIf && <Narration />}
          </>
        }
        notices={
          <>
            <Notice />
            {isCustom && isDockOptional && <ScenarioWarnings />}
          </>
        }
      />
    </div>
  );
}

/** Leads to the run's lesson, or from a found run to where the find job started. */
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
