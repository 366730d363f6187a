/** The home page: its tabs are four live pictures, the user's own app, and the list of stories. */

import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import './homePage.css';
import type { ComponentProps } from 'react';
import { lazyComponent } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import { storageKey } from '../../../store/storage/keys';
import { readStored } from '../../../store/storage/storage';
import { useCatalog } from '../../session/catalog/useCatalog';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';
import { FirstHourLink } from './FirstHourLink';
import { HomeStage } from './HomeStage';
import { type HomeTab, PictureTabs } from './PictureTabs';
import { useHomeTranslate } from './texts';

const ResumeLink = lazyComponent(() => import('./ResumeLink'));
const StoryList = lazyComponent(() => import('./stories/StoryList'), { isPage: true });
const LiveMenu = lazyComponent(async () => ({ default: (await import('./LivePicture')).LiveMenu }));

export function Home({ tab }: { readonly tab: HomeTab }) {
  const translate = useHomeTranslate();
  const hasRun = useOrreryState(({ run }) => run !== null);
  const isPresenting = useOrreryState(({ view }) => view.presenting !== null);
  const { status } = useCatalog();
  const hasVisits = useOrreryState(({ lessonProgress }) => lessonProgress.length > 0);
  const isReturning = hasVisits || readStored(storageKey('selfTests')) !== undefined;
  const renderResumeLink = (props: ComponentProps<typeof ResumeLink>) =>
    isReturning ? <ResumeLink {...props} fallback={props.children} /> : props.children;
  return (
    <div
      className="home home-page"
      data-panel="gallery"
      data-busy={status === 'loading'}
      data-presenting={isPresenting || undefined}
    >
      <Header more={hasRun && <LiveMenu />}>
        <p className="home-tagline">
          {renderResumeLink({ className: 'home-resume', children: translate('home.title') })}
        </p>
      </Header>
      <div className="home-tabs-row">
        <PictureTabs current={tab} />
        {!isPresenting && (
          <nav aria-label={translate('home.learn')}>
            {renderResumeLink({
              className: 'home-hour',
              isMain: true,
              children: <FirstHourLink />,
            })}
          </nav>
        )}
      </div>
      <Notice />
      {tab === 'stories' ? <StoryList /> : <HomeStage picture={tab} />}
    </div>
  );
}
