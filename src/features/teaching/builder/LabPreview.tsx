/** Runs a draft's lab beside its text, with any seed and any of the attempts that it states. */

import { useEffect, useMemo, useRef, useState } from 'react';
import { Select } from '../../../components/Select';
import { getWindowSize } from '../../../hooks/pageLayout';
import { OrreryContext, useOrrery } from '../../../hooks/useOrrery';
import { getScaledStyle, useSize } from '../../../hooks/useSize';
import type { OpenedLab } from '../../session/saved-work/openLab';
import { parseSeed } from '../../stage/parseSeed';
import { useLab } from '../lab-pages/LabLoader';
import { LabWorkspace } from '../lab-pages/LabWorkspace';
import { useBuilderTexts } from './builderTexts';

/** Time without changes before the lab restarts. */
const DEBOUNCE_MS = 600;
/** The size at which the task fits beside the cluster. In less space the lab is scaled down. */
const MIN_SIZE = { width: 1000, height: 680 };
/** A narrower window shows the lab in one column, at full size. */
const MIN_SCALED_WINDOW_WIDTH = 1200;

/** `document` is the draft's last valid version. */
export default function LabPreview({ document }: { readonly document: object | null }) {
  const labels = useBuilderTexts();
  // Comments and blank lines do not affect the run.
  const json = useDebounced(useMemo(() => JSON.stringify(document), [document]));
  const source = useMemo(() => ({ kind: 'custom', document: JSON.parse(json) }) as const, [json]);
  const [seed, setSeed] = useState(1);
  const [attemptIndex, setAttemptIndex] = useState(-1);
  const load = useLab(source, useDebounced(seed));
  const opened = load.status === 'opened' ? load.opened : null;
  const names = labels.labAttempts;
  const attempts = opened && [
    { label: names.solution, actions: opened.lab.solution },
    ...opened.lab.alternatives.map(({ name, actions }) => ({
      label: `${names.alternative}: ${name}`,
      actions,
    })),
    ...opened.lab.wrong.map(({ name, actions }) => ({ label: `${names.wrong}: ${name}`, actions })),
  ];
  const actions = attempts?.[attemptIndex]?.actions;
  if (document === null) return <p className="bd-empty">{labels.noPreview}</p>;
  return (
    <>
      <div className="bd-lab-bar">
        <label>
          {labels.labSeed}
          <input
            type="number"
            min={0}
            defaultValue={seed}
            onChange={({ target }) => setSeed(parseSeed(target.value) ?? seed)}
          />
        </label>
        <label>
          {labels.labAttempt}
          <Select
            value={actions === undefined ? -1 : attemptIndex}
            options={[
              [-1, names.none],
              ...(attempts ?? []).map(({ label }, i) => [i, label] as const),
            ]}
            onChange={setAttemptIndex}
          />
        </label>
        {opened?.lab.variant && <span>{labels.labVariant(opened.lab.variant)}</span>}
      </div>
      {opened !== null && <ScaledLab opened={opened} actions={actions} />}
    </>
  );
}

interface ScaledLabProps {
  readonly opened: OpenedLab;
  readonly actions: OpenedLab['lab']['solution'] | undefined;
}

function ScaledLab({ opened, actions }: ScaledLabProps) {
  const page = useOrrery();
  const [box, size] = useSize<HTMLDivElement>();
  const containerRef = useRef<HTMLDivElement>(null);
  const orrery = useMemo(() => ({ ...page, containerRef }), [page]);
  // An attempt opens at the time at which it is judged.
  const replayed = useMemo(() => {
    const last = actions?.at(-1);
    return actions && last ? { actions, at: last.at + opened.lab.settle, droppedCount: 0 } : null;
  }, [actions, opened]);
  const scale =
    size === null || getWindowSize().width < MIN_SCALED_WINDOW_WIDTH
      ? 1
      : Math.min(1, size.width / MIN_SIZE.width, size.height / MIN_SIZE.height);
  return (
    <div ref={box} className="bd-lesson">
      <div ref={containerRef} className="bd-lab" style={getScaledStyle(scale)}>
        <OrreryContext value={orrery}>
          <LabWorkspace opened={opened} replayed={replayed} mode="preview" />
        </OrreryContext>
      </div>
    </div>
  );
}

function useDebounced<T>(value: T): T {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}
