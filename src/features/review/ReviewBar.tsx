import '../../styles/home.css';
import '../../styles/homeBreakpoints.css';
import './reviewPage.css';
import { useOrreryState } from '../../hooks/useOrrery';
import { type Chapter, findChapter } from '../catalog/lessonPath';
import { Notice } from '../notices/Notice';
import { Header } from '../workspace/Header';

/** The header of a chapter's summary and of a self-test. */
export function ReviewBar({ title }: { readonly title: string }) {
  return (
    <>
      <Header title={title} />
      <Notice />
    </>
  );
}

/** The chapter that the URL names. */
export function useChapter(): Chapter | null {
  return useOrreryState(({ place }) => ('chapter' in place ? findChapter(place.chapter) : null));
}
