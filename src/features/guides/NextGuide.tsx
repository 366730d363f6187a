/** The button at the end of a guide. */

import { LABS_PAGE } from '../../store/appLocation';
import { useGuideLists } from './guideLists';
import { useGuideTexts } from './guideTexts';

/** Leads from a guide's last part to the next guide of its course, or else to the list. */
export function NextGuide({ id }: { readonly id: string }) {
  const texts = useGuideTexts();
  const listed = useGuideLists().find(({ guides }) => guides.some((guide) => guide.id === id));
  const { courseId } = listed?.guides.find((guide) => guide.id === id) ?? {};
  // A course does not lead on to its own chapters, which are also listed alone.
  const siblings = listed?.guides.filter((guide) => guide.courseId === courseId) ?? [];
  const next = siblings[siblings.findIndex((guide) => guide.id === id) + 1];
  return next === undefined ? (
    <a className="btn" href={LABS_PAGE.link}>
      {texts.finish}
    </a>
  ) : (
    <button type="button" className="btn" onClick={next.open}>
      {texts.nextGuide}
    </button>
  );
}
