import { type ReactNode, useState } from 'react';
import { MenuButton } from '../../../components/Dropdown';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import { BatchNotice } from '../../session/notices/BatchNotice';
import { Header } from '../../stage/Header';
import { SettingsGroups } from '../../stage/SettingsGroups';
import { useLessonContext } from './lessonContext';
import { lessonTexts } from './lessonTexts';
import { LessonSpeed } from './StepTrack';

const SourceDialog = lazyComponent(() => import('./SourceDialog'));
const ScenarioWarnings = lazyComponent(() => import('../../session/notices/ScenarioWarnings'));

/** The shared header, with a lesson's ways into its run and its source. */
export function LessonBar({ more }: { readonly more?: ReactNode }) {
  const [isSourceOpen, setSourceOpen] = useState(false);
  const { lessonNavigation } = useLessonContext();
  const lang = useOrreryState(({ view }) => view.lang);
  const title = useOrreryState(({ run }) => run?.input.scenario.title);
  const labels = lessonTexts[lang];
  // Only a user who has the source text can edit it; students who followed a link cannot.
  const isAuthor = useOrreryState(
    ({ place, view }) => 'route' in place && place.route.kind === 'custom' && view.source !== '',
  );
  return (
    <>
      <Header
        title={title?.[lang] ?? null}
        settings={<SettingsGroups />}
        isCalm
        more={
          <>
            <MenuButton onClick={() => lessonNavigation.explore()}>
              {labels.explore} <kbd>E</kbd>
            </MenuButton>
            {more}
            <LessonSpeed />
            <MenuButton onClick={() => setSourceOpen(true)}>{labels.source}</MenuButton>
          </>
        }
      />
      {isSourceOpen && <SourceDialog onClose={() => setSourceOpen(false)} />}
      {isAuthor && <ScenarioWarnings />}
      <BatchNotice />
    </>
  );
}
