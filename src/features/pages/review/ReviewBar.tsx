import '../../../styles/home.css';
import '../../../styles/homeBreakpoints.css';
import '../home/contents.css';
import './reviewPage.css';
import { useOrreryState } from '../../../hooks/useOrrery';
import { type Chapter, findChapter } from '../../session/catalog/lessonPath';
import { Notice } from '../../session/notices/Notice';
import { Header } from '../../stage/Header';

/** The header of a chapter's summary and of a self-test. */
export function ReviewBar() {
  return (
    <>
      <Header />
      <Notice />
    </>
  );
}

/** The chapter that the URL names. */
export function useChapter(): Chapter | null {
  return useOrreryState(({ place }) => ('chapter' in place ? findChapter(place.chapter) : null));
}
