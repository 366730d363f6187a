import type { ReactElement } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import { BatchNotice } from '../../session/notices/BatchNotice';
import { Header } from '../../stage/Header';
import { SettingsGroups } from '../../stage/SettingsGroups';

const ScenarioWarnings = lazyComponent(() => import('../../session/notices/ScenarioWarnings'));

/** The shared header, and a lesson's notices below it. */
export function LessonHeader(): ReactElement {
  const lang = useOrreryState(({ view }) => view.lang);
  const title = useOrreryState(({ run }) => run?.input.scenario.title);
  // Only a user who has the source text can edit it; students who followed a link cannot.
  const isAuthor = useOrreryState(
    ({ place, view }) => 'route' in place && place.route.kind === 'custom' && view.source !== '',
  );
  return (
    <>
      <Header title={title?.[lang] ?? null} settings={<SettingsGroups />} isCalm />
      {isAuthor && <ScenarioWarnings />}
      <BatchNotice />
    </>
  );
}
