/**
 * The part of the Open dialog that opens guides from the user's files, or shows the errors that
 * prevent it.
 */

import { type ReactNode, useEffectEvent } from 'react';
import { useAsync } from '../../../hooks/useAsync';
import { useOrrery } from '../../../hooks/useOrrery';
import { type Course, listMainGuides } from '../../../scenario/guides/types';
import { LABS_PAGE } from '../../../store/appLocation';
import { changeView } from '../../../store/store';
import type { IncomingInput } from '../../../store/view';
import { openOwnGuide, ownCourse } from '../../session/catalog/courses';
import { rememberGuideFiles } from '../../session/saved-work/guideStarts';
import { type FoundGuides, findGuides } from './findGuides';
import { GuideProblems } from './GuideProblems';
import { useGuideTexts } from './guideTexts';

interface Props {
  readonly incoming: IncomingInput;
  /** Whether the page has a cluster to which manifests could be applied. */
  readonly takesManifests: boolean;
  /** Whether the page asks for an app's files, so that Markdown among them is not a guide. */
  readonly takesApp: boolean;
  /** Called if the input is not a guide, or if the user chooses to apply it as manifests. */
  readonly onOther: () => void;
  /** Rendered below the errors, so that the user can try again. */
  readonly children: ReactNode;
}

export function GuideOpener({ incoming, takesManifests, takesApp, onOther, children }: Props) {
  const { store } = useOrrery();
  const texts = useGuideTexts();
  async function open(course: Course): Promise<void> {
    const [first, second] = listMainGuides(course);
    ownCourse.setState(course, true);
    // A single guide opens at once. Several, or any problems, are shown in the list of labs.
    if (first !== undefined && second === undefined && course.problems.length === 0) {
      rememberGuideFiles(first);
      await openOwnGuide(first);
    } else location.hash = LABS_PAGE.link;
    changeView(store, { incoming: null, manifests: null });
  }
  // The dialog stays open if there is no valid guide, or if the user must choose between opening
  // the guide and applying the manifests.
  const onRead = useEffectEvent((result: FoundGuides | null): FoundGuides | null => {
    if (result === null || (takesApp && result.hasManifests)) onOther();
    else if (result.course.guides.length === 0 || (result.hasManifests && takesManifests))
      return result;
    else void open(result.course);
    return null;
  });
  const { data: found, error } = useAsync(
    async (signal) => {
      const result = await findGuides(incoming);
      return signal.aborted ? null : onRead(result);
    },
    [incoming],
    { showsError: true },
  );

  if (error !== null) return <p role="alert">{texts.unfetched}</p>;
  if (found == null) return <p role="status">{texts.reading}</p>;
  const { course, hasManifests } = found;
  const manifestsButton = hasManifests && (
    <button type="button" className="btn" onClick={onOther}>
      {texts.asManifests}
    </button>
  );
  if (course.guides.length === 0)
    return (
      <>
        <GuideProblems title={texts.cannotOpen} problems={course.problems} />
        {manifestsButton}
        {children}
      </>
    );
  return (
    <>
      <p role="alert">{texts.whichUse}</p>
      <p className="buttons">
        <button type="button" className="btn primary" onClick={() => void open(course)}>
          {texts.asGuide}
        </button>
        {manifestsButton}
      </p>
    </>
  );
}
