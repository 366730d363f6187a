import { lazyComponent } from '../../hooks/lazyModule';
import { useOrreryState } from '../../hooks/useOrrery';
import { LevelsPage } from '../levels/LevelsPage';
import { ExamPage } from './ExamPage';
import { LabList } from './LabList';
import { LabPage } from './LabPage';

const AssignmentPages = lazyComponent(() => import('../assignments/AssignmentPages'));

/** The list of labs or levels, one lab, exam practice, or a page for assignments. */
export default function LabPages() {
  const place = useOrreryState((state) => state.place);
  if (place.page === 'lab') return <LabPage place={place} />;
  if (place.page === 'assignment') return <AssignmentPages address={place.address} />;
  if (place.page === 'levels') return <LevelsPage />;
  return place.page === 'exam' ? <ExamPage /> : <LabList />;
}
