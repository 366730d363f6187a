import { useCallback, useMemo } from 'react';
import { Drawing } from '../../viz/Drawing';
import { drawMarks } from '../../viz/drawMarks';
import { capIndexTexts, INDEX_SCENARIOS, layoutCapIndex } from './capIndexLayout';
import type { Lang } from './consistencyTexts';

/**
 * The CAP triangle and the PACELC tree as an index: each corner opens the scenario that measures
 * it.
 */
export default function CapIndex({
  lang,
  width,
  scale,
  onOpen,
}: {
  readonly lang: Lang;
  readonly width: number;
  readonly scale: number;
  readonly onOpen: (scenarioId: string) => void;
}) {
  const texts = capIndexTexts[lang];
  const isNarrow = width / scale < 620;
  const marks = useMemo(() => layoutCapIndex(isNarrow, texts), [isNarrow, texts]);
  const onSelect = useCallback(
    (id: string | null) => {
      if (id !== null && id in INDEX_SCENARIOS)
        onOpen(INDEX_SCENARIOS[id as keyof typeof INDEX_SCENARIOS]); // The cast is safe after the `in` check.
    },
    [onOpen],
  );
  return (
    <div className="cap-note">
      <p className="hint-text">{texts.intro}</p>
      <Drawing
        className="cap-index"
        caption={texts.caption}
        marks={marks}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
      />
    </div>
  );
}
