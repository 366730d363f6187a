import { lazy, Suspense } from 'react';
import { lazyImport } from '../../hooks/lazyModule';
import { useOrreryState } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import { BinsPicture } from './bins/BinsPicture';

const LessonPlacement = lazy(lazyImport(() => import('./placement/LessonPlacement')));

/** Shows which pod goes to which node: in the lesson's own figure if it has one, or else as bins. */
export default function PlacementPanel(props: PanelProps) {
  const hasFigure = useOrreryState(({ run }) => run?.input.scenario.figure === 'placement');
  if (!hasFigure) return <BinsPicture {...props} />;
  return (
    <Suspense fallback={<div data-busy />}>
      <LessonPlacement {...props} />
    </Suspense>
  );
}
