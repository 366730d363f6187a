/** kube-apiserver: the stages of the current command's request, or else of its oldest write. */

import { API_STAGE_NAMES } from '../../../i18n/apiStages';
import { area } from '../../../viz/geometry';
import { createStageMark, type StageItem } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { measureText } from '../../../viz/text';
import { findReachedStep } from '../layoutSteps';
import { getLayer, type MapContext, type Miniature } from '../mapContext';
import { API_STAGES } from '../mapModel';

/** A write from a hidden layer would give a lesson's answer away. */
function listWrites({ model, layers }: MapContext) {
  return model.apiserver.writes.filter(({ sender }) => layers?.has(getLayer(sender)) ?? true);
}

export const apiServerMiniature: Miniature = {
  describe(context) {
    const { texts, model } = context;
    const { isReady, watchCount, revision } = model.apiserver;
    const writes = listWrites(context);
    const [write] = writes;
    if (!isReady) return { candidates: texts.starting, isWaiting: true };
    if (write === undefined)
      return { candidates: [texts.serving(watchCount, revision), texts.watches(watchCount)] };
    const name = texts.write(write);
    return {
      candidates: [
        ...(write.stage === 'storage' ? [texts.waitsForEtcd(name)] : []),
        texts.waitsAt(name, API_STAGE_NAMES[context.lang][write.stage]),
        texts.writes(writes.length),
      ],
    };
  },

  layout(context, bounds) {
    const states = listStageStates(context);
    const names = API_STAGES.map((stage) => API_STAGE_NAMES[context.lang][stage]);
    const needed = names.map(
      (name) => 7 + Math.max(...name.split(' ').map((word) => measureText(word, 12, 'strong'))),
    );
    const spare = bounds.width - needed.reduce((sum, width) => sum + width);
    // Names are never abbreviated. Without room for all, only the stage that matters is named.
    const hasNames = spare >= 10 && bounds.height >= 30;
    const gap = hasNames ? Math.min(15, spare / 6) : 4;
    const height = hasNames ? Math.min(38, bounds.height) : 13;
    const y = bounds.y + bounds.height / 2;
    let x = bounds.x;
    const marks = states.flatMap((state, i) => {
      const width = hasNames
        ? (needed[i] ?? 0) + (spare - 5 * gap) / 6
        : Math.min(40, (bounds.width - 142) / 6);
      const name = hasNames ? (names[i] ?? '') : '';
      const stage = createStageMark(
        { id: `api stage ${i}`, name, tone: 'apiserver', state },
        area(x, y - height / 2, width, height),
      );
      const inset = gap > 10 ? 2 : 0;
      const connector = {
        id: `to api stage ${i}`,
        route: [x - gap + inset, x - inset].map((end) => ({ x: end, y })),
      };
      x += width + gap;
      return i === 0 ? [stage] : [(inset ? createArrowMark : createLinkMark)(connector), stage];
    });
    if (hasNames) return marks;
    const text =
      names[states.findIndex((state) => state === 'active' || state === 'failed')] ??
      (states.includes('done') ? context.texts.checksPassed : '');
    const style = states.includes('failed') ? 'no' : 'quiet';
    return [...marks, createLabelMark({ id: 'api stage', text, style }, { x: x + 4, y })];
  },
};

function listStageStates(context: MapContext): StageItem['state'][] {
  const { request } = findReachedStep(context, 'kubectl') ?? {};
  const [write] = listWrites(context);
  const activeIndex = write ? API_STAGES.indexOf(write.stage) : -1;
  return API_STAGES.map((stage, i) => {
    if (request === undefined)
      return i === activeIndex ? 'active' : i < activeIndex ? 'done' : 'ahead';
    if (request.isRefused && stage === request.stages.at(-1)) return 'failed';
    return request.stages.includes(stage) ? 'done' : 'ahead';
  });
}
