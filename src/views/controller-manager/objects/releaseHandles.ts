/** The handles that release a version of a Deployment, in its picture and on its card. */

import { BROKEN_IMAGE } from '../../../actions/sampleObjects';
import type { Lang } from '../../../i18n/text';
import type { WorkloadView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import type { ThingHandle } from '../../cards/thing';
import { objectsTexts } from './objectsTexts';

const GOOD_IMAGES = ['nginx:1.28', 'nginx:1.29'];

/** A good version, a broken one, and the way back. */
export function listReleaseHandles(
  { name, namespace, image, rolls, revision = 1 }: WorkloadView,
  lang: Lang,
): ThingHandle[] {
  const texts = objectsTexts[lang];
  const target = { object: `deployment/${name}`, namespace };
  const release = (id: string, text: string, next: string): ThingHandle => ({
    id: `${id}/${name}`,
    text,
    action: { do: 'setImage', ...target, container: rolls?.container ?? '*', image: next },
  });
  const rollBack = {
    id: `rollBack/${name}`,
    text: texts.rollBack,
    action: { do: 'rollBack', ...target, toRevision: 0 },
  } as const;
  return [
    release('release', texts.release, GOOD_IMAGES.find((other) => other !== image) ?? image),
    ...(image === BROKEN_IMAGE ? [] : [release('break', texts.breakIt, BROKEN_IMAGE)]),
    ...(revision > 1 ? [rollBack] : []),
  ];
}
