import type { ReactElement } from 'react';
import { useOrreryState } from '../../../hooks/useOrrery';
import { ContinueLink } from '../../activities/labs/ContinueLink';
import { findLatestStop } from '../../session/catalog/coursePath';
import { useHomeTranslate } from './texts';

/** The bar's main button in a chapter's opening. It leads to the chapter's first lesson. */
export function OpeningButton(): ReactElement {
  const translate = useHomeTranslate();
  const stop = useOrreryState(({ lessonProgress }) => findLatestStop(lessonProgress)?.id);
  return (
    <div className="bar-main">
      <ContinueLink from={stop ?? ''} className="btn primary">
        {translate('home.course')}
      </ContinueLink>
    </div>
  );
}
