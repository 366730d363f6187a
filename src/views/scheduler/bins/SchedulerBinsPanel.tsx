import { lazy, Suspense } from 'react';
import { lazyImport } from '../../../hooks/lazyModule';
import { useOrreryState } from '../../../hooks/useOrrery';
import type { PanelProps } from '../../../hooks/viewProps';
import { BinsPicture } from './BinsPicture';

const LessonPlacement = lazy(lazyImport(() => import('../lesson-placement/LessonPlacement')));

/**
 * The panel that shows which pod goes to which node. It uses the lesson's placement figure if there
 * is one, and otherwise the interactive bin-packing picture.
 */
export default function SchedulerBinsPanel(props: PanelProps) {
  const hasFigure = useOrreryState(({ run }) => run?.input.scenario.figure === 'placement');
  if (!hasFigure) return <BinsPicture {...props} />;
  return (
    <Suspense fallback={<div data-busy />}>
      <LessonPlacement {...props} />
    </Suspense>
  );
}
