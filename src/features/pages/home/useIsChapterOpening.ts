import { useOrreryState } from '../../../hooks/useOrrery';
import { getHomePicture } from '../../../store/homePictures';
import { findLatestStop, getStopPicture } from '../../session/catalog/coursePath';

/** Whether the home page shows the picture with which the student's chapter opens. */
export function useIsChapterOpening(): boolean {
  return useOrreryState((state) => {
    const latest = findLatestStop(state.lessonProgress);
    const link = latest && getStopPicture(latest)?.link.split('?')[0];
    return state.view.presenting === null && link === `#/s/${getHomePicture(state)}`;
  });
}
