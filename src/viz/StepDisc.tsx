import { InlineMark } from './InlineMark';
import { createStepMark, type StepItem } from './kit/step';

/** A step's numbered badge, for lists and sentences. CSS can give it another size. */
export function StepDisc(step: Pick<StepItem, 'number' | 'tone' | 'state'>) {
  const mark = createStepMark({ id: 'step', ...step }, { x: 16, y: 16 });
  return <InlineMark mark={mark} className="step-disc" viewBox="0 0 32 32" />;
}
