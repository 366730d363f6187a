/** A component that has grown into its picture or its details, beside the rest of the running cluster. */

import './opened.css';
import {
  type CSSProperties,
  type ReactNode,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { MarkedChange } from '../../../explain/standing-changes/standingChange';
import { CaptionContext } from '../../../hooks/captionContext';
import { TouchContext } from '../../../hooks/touchContext';
import { useOrrery, useOrreryState } from '../../../hooks/useOrrery';
import {
  FixedOpeningContext,
  OpenedFontSizeContext,
  type PanelProps,
} from '../../../hooks/viewProps';
import { MAP_PART_NAMES, type Panel } from '../../../scenario/format/panel';
import { findChosenWorkload } from '../../../store/chosenWorkload';
import {
  COMPONENT_PICTURES,
  type PicturedComponent,
  showMainPanel,
} from '../../../store/panelSelectors';
import { Drawing } from '../../../viz/Drawing';
import { drawMarks } from '../../../viz/drawMarks';
import type { Area } from '../../../viz/geometry';
import { BASE_FONT_SIZE } from '../../../viz/kit/kitMark';
import type { HandleListener } from '../../../viz/useHandles';
import type { MapModel } from '../mapModel';
import { PartDetails } from '../PartDetails';
import { changeTexts } from '../standing-changes/changeTexts';
import { layoutOpenedChanges } from '../standing-changes/layoutOpenedChanges';
import { arrangeOpened, hasNarrowName } from './arrangeOpened';
import { layoutPowerButton, POWER_BOX } from './layoutPowerButton';
import { layoutSmallMap, layoutSmallMapRequests } from './layoutSmallMap';
import { openedTexts } from './openedTexts';
import { StoredKeys } from './StoredKeys';
import { useDrawnSwitches } from './useDrawnSwitches';

interface Props extends Pick<PanelProps, 'instant' | 'size' | 'variant'> {
  readonly component: PicturedComponent;
  /** The tab of Details that takes the picture's place, if any. */
  readonly details: Panel | null;
  readonly model: MapModel;
  /** The box that was pressed, from which the frame grows. Null if a link has opened it. */
  readonly origin: Area | null;
  readonly onSelect: (id: string | null) => void;
  readonly changes: readonly MarkedChange[];
  readonly onHandle: HandleListener;
  readonly children: ReactNode;
}

/** The tab that Details opens. */
const FIRST_DETAILS = {
  etcd: 'logs',
  scheduler: 'scheduler',
  apiserver: 'pipeline',
  'controller-manager': 'controllers',
  'cloud-controller-manager': 'cloud',
} as const;

export function OpenedComponent(props: Props) {
  const { component, details, model, origin, instant, changes, onSelect, onHandle } = props;
  const { store } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const isStill = useOrreryState(({ view }) => view.reducedMotion);
  const caption = useContext(CaptionContext)?.caption;
  const cannotScale = !useContext(TouchContext)?.allows({ do: 'scale' });
  const selectedWorkload = useOrreryState((state) => findChosenWorkload(state)?.id);
  const [wantsKeys, setWantsKeys] = useState(false);
  const texts = openedTexts[lang];
  const isFixed = useContext(FixedOpeningContext) !== null;
  const whole = arrangeOpened(component, props.size, props.variant, isFixed);
  const { fontSize, isRow } = whole;
  const scale = fontSize / BASE_FONT_SIZE;
  const [width, height] = [whole.smallMap.width / scale, whole.smallMap.height / scale];
  // In most frames, only the users' requests move.
  const small = useMemo(() => {
    const size = { width, height };
    return layoutSmallMap({
      model,
      opened: component,
      size,
      isRow,
      lang,
      cannotScale,
      selectedWorkload,
      caption,
    });
  }, [model, component, width, height, isRow, lang, cannotScale, selectedWorkload, caption]);
  const ref = useRef<HTMLElement>(null);
  const drawnSwitches = useDrawnSwitches(ref, changes);
  const { barArea, bar, onSmallMap, footerHeight } = layoutOpenedChanges({
    changes,
    opened: component,
    areas: whole,
    hasDetails: details !== null,
    drawnSwitches,
    smallMap: small.marks,
    lang,
  });
  const areas = arrangeOpened(component, props.size, props.variant, isFixed, footerHeight);
  const requests = isStill ? [] : layoutSmallMapRequests(model, small, instant.at);
  const foldsKeys = component === 'etcd' && !details && areas.keys === null;
  const keys = foldsKeys && wantsKeys ? areas.picture : areas.keys;
  const name = MAP_PART_NAMES[component];
  const frame = details ? areas.detailsFrame : areas.frame;
  const isNarrow = hasNarrowName(frame, areas);
  const isDense = details !== null && areas.hasDenseDetails;
  const power = useMemo(
    () => ({
      width: POWER_BOX,
      height: POWER_BOX,
      marks: layoutPowerButton(model, component, lang),
    }),
    [model, component, lang],
  );
  useEffect(() => {
    // The mark that had the focus is gone. A component that a link opens leaves the focus alone.
    const wasPressed = origin !== null || (details !== null && navigator.userActivation?.isActive);
    if (wasPressed && document.activeElement === document.body)
      ref.current?.focus({ preventScroll: true });
  }, [origin, details]);
  return (
    <section
      ref={ref}
      className={`opened tone-${component}`}
      style={{ fontSize }}
      aria-label={name}
      tabIndex={-1}
      data-grows={(origin !== null && !isStill) || undefined}
    >
      {!isFixed && (
        <button
          type="button"
          className="btn"
          style={place(areas.back)}
          aria-label={texts.back}
          onClick={() => showMainPanel(store, 'cluster')}
        >
          ← {isRow ? texts.shortBack : texts.back}
        </button>
      )}
      <div style={place(areas.smallMap)}>
        <Drawing
          className="map-drawing"
          caption={texts.smallMap}
          marks={{ width, height, marks: [...small.marks, ...requests, ...onSmallMap] }}
          draw={drawMarks}
          scale={scale}
          onSelect={onSelect}
          onHandle={onHandle}
        />
      </div>
      <div className="opened-frame" style={{ ...place(frame), ...toOriginStyle(origin) }} />
      <header
        className="map-title-bar"
        style={{ ...place(areas.titleBar), paddingLeft: Math.max(0, frame.x - areas.titleBar.x) }}
      >
        <h2 translate="no" data-narrow={isNarrow || undefined}>
          {isNarrow ? component : name}
        </h2>
        {power.marks.length > 0 && (
          <Drawing
            className="map-drawing"
            caption={name}
            marks={power}
            draw={drawMarks}
            scale={scale}
            onSelect={onSelect}
          />
        )}
        {foldsKeys && (
          <button
            type="button"
            className="opened-link"
            aria-pressed={wantsKeys}
            onClick={() => setWantsKeys(!wantsKeys)}
          >
            {texts.keys}
          </button>
        )}
        {!isFixed && (
          <button
            type="button"
            className="opened-link opened-toggle"
            aria-pressed={details !== null}
            onClick={() =>
              showMainPanel(store, (details ? COMPONENT_PICTURES : FIRST_DETAILS)[component])
            }
          >
            {texts.details}
            {details && <span aria-hidden="true"> ✕</span>}
          </button>
        )}
      </header>
      {bar.marks.length > 0 && (
        <div className="opened-changes" style={place(barArea)}>
          <Drawing
            className="map-drawing"
            caption={changeTexts[lang].title}
            marks={bar}
            draw={drawMarks}
            {...{ scale, onSelect, onHandle }}
          />
        </div>
      )}
      <OpenedFontSizeContext value={isDense ? BASE_FONT_SIZE : fontSize}>
        {details && (
          <div
            className="opened-details"
            data-dense={isDense || undefined}
            style={place(areas.details)}
          >
            <PartDetails
              part={component}
              panel={details}
              {...{ model, onSelect }}
              omittedTab={COMPONENT_PICTURES[component]}
            >
              {props.children}
            </PartDetails>
          </div>
        )}
        {!details && keys !== areas.picture && (
          <div className="opened-picture" style={place(areas.picture)}>
            {props.children}
          </div>
        )}
      </OpenedFontSizeContext>
      {!details && keys && (
        <div className="opened-keys" style={place(keys)}>
          <StoredKeys {...{ instant, scale, onSelect }} size={keys} />
        </div>
      )}
    </section>
  );
}

function place({ x, y, width, height }: Area): CSSProperties {
  return { left: x, top: y, width, height };
}

function toOriginStyle(origin: Area | null): CSSProperties {
  const lengths = Object.entries(origin ?? {});
  return Object.fromEntries(lengths.map(([name, length]) => [`--from-${name}`, `${length}px`]));
}
