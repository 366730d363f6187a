import type { Progress } from '../catalog/homeChapters';
import { useHomeTranslate } from './texts';

interface Props {
  readonly progress: Progress;
}

export function LessonCount({ progress: { done, count } }: Props) {
  const translate = useHomeTranslate();
  if (done === count) return translate('path.done');
  if (done > 0) return translate('path.some', { done, count });
  return translate(count === 1 ? 'path.one' : 'path.lessons', { count });
}
