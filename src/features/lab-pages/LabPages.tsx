import { useOrreryState } from '../../hooks/useOrrery';
import { LevelsPage } from '../levels/LevelsPage';
import { ExamPage } from './ExamPage';
import { HardWayPage } from './HardWayPage';
import { LabList } from './LabList';
import { LabPage } from './LabPage';

/** The list of labs or levels, one lab, or exam practice. */
export default function LabPages() {
  const place = useOrreryState((state) => state.place);
  if (place.page === 'lab') return <LabPage place={place} />;
  if (place.page === 'levels') return <LevelsPage />;
  if (place.page === 'hard-way') return <HardWayPage />;
  return place.page === 'exam' ? <ExamPage /> : <LabList />;
}
