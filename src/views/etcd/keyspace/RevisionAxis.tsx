/** The revision axis of the etcd browser and its slider. */

import './store.css';
import type { KeyboardEvent } from 'react';
import { memo, useMemo } from 'react';
import type { EtcdView, StoreView } from '../../../sim/cluster/inspection/etcd/storeViews';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import { layoutRevisionAxis } from './axisLayout';
import { formatThousands } from './formatStore';
import type { StoreTexts } from './storeTexts';

interface RevisionAxisProps {
  readonly view: EtcdView;
  readonly store: StoreView;
  readonly width: number;
  readonly scale: number;
  readonly selection: string | null;
  readonly texts: StoreTexts;
  readonly onRevision: (revision: number) => void;
  readonly onSelect: (id: string | null) => void;
}

/** The slider that selects a revision, with the watches drawn along the same axis. */
export const RevisionAxis = memo(function RevisionAxis(props: RevisionAxisProps) {
  const { view, store, width, scale, selection, texts, onRevision, onSelect } = props;
  const marks = useMemo(
    () => layoutRevisionAxis({ view, store, width: width / scale, selection, texts }),
    [view, store, width, scale, selection, texts],
  );
  return (
    <div className="etcd-axis">
      <Drawing
        className="etcd-axis-drawing"
        caption={texts.axis}
        marks={marks}
        draw={drawMarks}
        scale={scale}
        onSelect={onSelect}
      />
      <RevisionSlider {...{ view, store, texts, onRevision }} />
    </div>
  );
});

export function RevisionSlider({
  view,
  store,
  texts,
  onRevision,
}: Pick<RevisionAxisProps, 'view' | 'store' | 'texts' | 'onRevision'>) {
  const { revision, newest, member } = view;
  const { compacted } = store;
  const isCompacted = revision < compacted;
  const valueTextParts = [
    texts.sliderValue(formatThousands(revision), formatThousands(newest)),
    isCompacted
      ? texts.sliderCompacted
      : revision > store.revision
        ? texts.sliderNotYetApplied(member)
        : '',
  ];
  return (
    <input
      type="range"
      min={1}
      max={newest}
      step={1}
      value={revision}
      disabled={newest <= 1}
      aria-label={texts.slider}
      aria-valuetext={valueTextParts.filter((part) => part !== '').join(', ')}
      onChange={(event) => onRevision(Number(event.currentTarget.value))}
      onKeyDown={(event) => {
        const next = getRevisionForKey(event, revision, newest);
        if (next === null) return;
        // The page binds these keys to other shortcuts.
        event.preventDefault();
        event.stopPropagation();
        if (next !== revision) onRevision(next);
      }}
    />
  );
}

/**
 * Returns the revision to which a key press moves the slider, or null if it is not a slider key.
 */
function getRevisionForKey(
  { key, altKey, ctrlKey, metaKey, shiftKey }: KeyboardEvent,
  current: number,
  newest: number,
) {
  if (altKey || ctrlKey || metaKey || shiftKey) return null;
  const page = Math.max(1, Math.round(newest / 10));
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: current - 1,
    ArrowDown: current - 1,
    ArrowRight: current + 1,
    ArrowUp: current + 1,
    PageDown: current - page,
    PageUp: current + page,
    Home: 1,
    End: newest,
  };
  const next = steps[key];
  return next === undefined ? null : Math.min(newest, Math.max(1, next));
}
