/** The workspace's main panel for a cluster that compares replicated data stores. */

import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { PanelProps } from '../../hooks/viewProps';
import { HostPicture } from '../network/HostPicture';
import ConsistencySettings from './ConsistencySettings';
import { STORE_FIGURE_TEXTS } from './figureTexts';
import { layoutStage } from './stageLayout';

const MIN_SIZE_FOR_SETTINGS = { width: 700, height: 520 };
const SETTINGS_HEIGHT = 80;

/** Draws the replicated data stores, and below them the two main settings if there is space. */
export default function ConsistencyPanel({
  instant,
  size: box,
  variant,
  side,
  isHalf,
}: PanelProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  // The simulated time at which the student takes control in a lab (a graded exercise). Undefined
  // outside a lab.
  const start = useOrrery().labRules?.start;
  // Healing a partition is not offered on the read-only side of a comparison of two branches.
  const canHeal = useAllowsAction()('heal') && side === 'own';
  const isLab = start !== undefined;
  const hasRoom =
    box.width >= MIN_SIZE_FOR_SETTINGS.width && box.height >= MIN_SIZE_FOR_SETTINGS.height;
  const hasSettings = !isLab && !isHalf && variant === 'study' && hasRoom;
  const size = { ...box, height: box.height - (hasSettings ? SETTINGS_HEIGHT : 0) };
  return (
    <div className="cap-stage" data-figure="stores">
      <HostPicture
        className="cap-stores"
        caption={STORE_FIGURE_TEXTS[lang].caption}
        layout={layoutStage({ instant, size, variant, lang, start, canHeal })}
        keepsCuts={canHeal && isLab}
        size={size}
        side={side}
      />
      {hasSettings && <ConsistencySettings isBrief />}
    </div>
  );
}
