import './panels.css';
import {
  Component,
  type CSSProperties,
  memo,
  type ReactNode,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import type { Panel, Part, Size } from '../../scenario/panel';
import { PANELS } from '../../scenario/panels';
import { stagedPanels } from '../../store/shownPanels';
import { turnOf } from '../../store/turns';
import { useArrival } from '../../ui/later';
import { InTurn, useOrreryState } from '../../ui/orrery';
import { type Layout, variantOf } from '../../ui/pageLayout';
import { useSize } from '../../ui/size';
import type { PanelProps, Side } from '../../ui/viewProps';
import { fetchPanelCode, panelCode } from '../../views/panelCode';
import { PANEL_LOADERS, type PanelLoader, type PanelLoaders } from '../../views/panelLoaders';
import { arrange, type Item, type Slot } from './arrange';
import { StageTools } from './StageTools';

const NOTHING: ReadonlySet<string> = new Set();

/** The panels of the branch on the stage, with what can be done to the cluster. */
export function Panels({ layout, hasTools = true }: { layout: Layout; hasTools?: boolean }) {
  const instant = useOrreryState((state) => state.instant);
  const tools = hasTools && <StageTools layout={layout} />;
  // On a wall and on a phone looking comes first, unless one would have to scroll past all of it.
  const isLong = useOrreryState((state) => stagedPanels(state)[0]?.isLong === true);
  const isAbove = isLong || variantOf(layout) === 'study';
  // For sheets of style: `:has()` up here would have all panels styled anew with each mark that comes or goes.
  const main = useOrreryState((state) => stagedPanels(state)[0]?.name);
  return (
    <div className="panels-column" data-main={main}>
      {isAbove && tools}
      <Arranged layout={layout} instant={instant} tools={isAbove ? null : tools} />
    </div>
  );
}

type Tab = readonly [string | null, (id: string) => void];

interface ArrangedProps {
  readonly layout: Layout;
  readonly instant: PanelProps['instant'];
  readonly side?: Side;
  readonly isHalf?: boolean;
  /** A wall too narrow for two: the panels take turns as on any wall, and are drawn as on a desk. */
  readonly isSmall?: boolean;
  /** The tab in front, where two branches show the same one. */
  readonly tab?: Tab;
  readonly differing?: ReadonlySet<string>;
  /** What stands among the panels, behind the last one that is not scrolled. */
  readonly tools?: ReactNode;
  readonly panels?: readonly Panel[];
  readonly loaders?: PanelLoaders;
}

/** The panels of one branch, each in its place. */
export function Arranged(props: ArrangedProps) {
  const { layout, instant, side = 'own', isHalf = false, differing = NOTHING } = props;
  const { tools = null, panels = PANELS, loaders = PANEL_LOADERS } = props;
  const [ref, size] = useSize<HTMLDivElement>();
  const variant = props.isSmall === true ? 'study' : variantOf(layout);
  const names = useOrreryState((state) =>
    stagedPanels(state, panels)
      .map(({ name }) => name)
      .join(' '),
  );
  const [front, setFront] = useFront(names, props.tab);
  const parts = useMemo(() => partsOf(panels, names.split(' '), loaders), [panels, names, loaders]);
  const items = [...parts.values()].map((part) => itemOf(part, instant.objects, variant));
  const slots =
    size === null ? [] : arrange(items, { ...size, variant: variantOf(layout), isHalf });
  const foot = toolsAfter(slots, items);
  const shared = { variant, side, isHalf, differing };
  return (
    <div ref={ref} className={`arranged ${variant}`}>
      {slots.map((slot, i) => {
        const id = slot.panels.includes(front ?? '') ? front : slot.panels[0];
        const part = parts.get(id ?? '');
        if (part === undefined) return null;
        return (
          <Frame
            // A panel that moves stays what it is; one that takes turns has a frame of its own.
            key={slot.panels[0]}
            slot={slot}
            part={part}
            least={items.find((item) => item.id === id)?.half.height ?? 0}
            tabs={slot.panels.flatMap((other) => parts.get(other) ?? [])}
            onTab={setFront}
            isFirst={i === 0}
            instant={instant}
            tools={i === foot ? tools : null}
            {...shared}
          />
        );
      })}
    </div>
  );
}

interface FrameProps extends Omit<PanelProps, 'size'> {
  readonly slot: Slot;
  readonly part: StagedPart;
  /** Height that it keeps, whatever else is in its place. */
  readonly least: number;
  /** Everything that takes turns in this place. */
  readonly tabs: readonly StagedPart[];
  readonly onTab: (id: string) => void;
  readonly isFirst: boolean;
  readonly tools: ReactNode;
}

/** The one frame of all panels: its place and size, its tabs, and what is said when it fails. */
function Frame(props: FrameProps) {
  const { slot, part, least, tabs, onTab, isFirst, tools, ...told } = props;
  const [ref, size] = useSize<HTMLDivElement>();
  const instant = useInstantInTurn(told.instant, isFirst);
  const { x, y, width, height, isOpen } = slot;
  const place: CSSProperties = { left: x, top: y, width, height: isOpen ? 'auto' : height };
  const isLong = tabs.some((tab) => tab.isLong);
  return (
    <div
      className={`panel-frame${isOpen ? ' open' : isLong ? ' long' : ''}`}
      style={told.variant === 'article' ? undefined : { ...place, minHeight: height }}
    >
      {tabs.length > 1 && <Tabs tabs={tabs} shown={part} onTab={onTab} />}
      <div
        ref={ref}
        className={`panel-space ${part.area}`}
        style={told.variant === 'article' || part.isLong ? undefined : { minHeight: least }}
        data-side={told.side}
        data-width={size?.width}
        {...(part.isFoot ? { 'data-foot': part.name } : { 'data-panel': part.name })}
      >
        <FailurePlace key={part.id}>
          <InTurn value={isFirst ? null : 'log'}>
            {size !== null && <Shown part={part} {...told} instant={instant} size={size} />}
          </InTurn>
        </FailurePlace>
      </div>
      {tools}
    </div>
  );
}

interface TabsProps {
  readonly tabs: readonly StagedPart[];
  readonly shown: StagedPart;
  readonly onTab: (id: string) => void;
}

function Tabs({ tabs, shown, onTab }: TabsProps) {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset cannot lie in a row
    <div className="panel-tabs" role="group" aria-label={TEXTS[lang].tabs}>
      {tabs.map(({ id, title }) => (
        <button key={id} type="button" aria-pressed={id === shown.id} onClick={() => onTab(id)}>
          {title[lang]}
        </button>
      ))}
    </div>
  );
}

/**
 * The first panel is what one looks at and is drawn in every frame. While very much is on its way the others
 * wait for their turn, and keep the instant that they were drawn with.
 */
function useInstantInTurn(now: PanelProps['instant'], isFirst: boolean): PanelProps['instant'] {
  const turn = useOrreryState(turnOf);
  const kept = useRef(now);
  if (isFirst || turn === null || turn === 'log') kept.current = now;
  return kept.current;
}

/** Which of several tabs is in front: the one that was chosen, unless a panel was asked for since. */
function useFront(names: string, shared: Tab | undefined): Tab {
  const isCutting = useOrreryState(({ view }) => view.cutting !== null);
  const own = useState<string | null>(null);
  const [front, setFront] = shared ?? own;
  const known = useRef(names);
  useEffect(() => {
    const before = known.current.split(' ');
    known.current = names;
    const added = names.split(' ').find((name) => !before.includes(name));
    if (added !== undefined) setFront(added);
  }, [names, setFront]);
  return [isCutting ? 'network' : front, setFront];
}

/** A panel, or what of it stands below everything. */
interface StagedPart extends Part {
  readonly id: string;
  readonly name: string;
  readonly isFoot: boolean;
  readonly area: Item['area'];
  readonly half: Size | null;
  readonly isLong: boolean;
  readonly most?: number;
  readonly load: PanelLoader;
}

function partsOf(
  panels: readonly Panel[],
  names: readonly string[],
  loaders: PanelLoaders,
): Map<string, StagedPart> {
  const staged = names.flatMap((name) => panels.filter((panel) => panel.name === name));
  const parts = staged.flatMap((panel): StagedPart[] => {
    const { name, foot, isLong = false } = panel;
    const own = { ...panel, id: name, isFoot: false, isLong, load: getLoader(loaders, name) };
    if (foot === undefined) return [own];
    const below = { name, isFoot: true, area: 'below', half: null, isLong: false } as const;
    const id = `${name}/foot`;
    return [own, { ...foot, ...below, id, load: getLoader(loaders, id) }];
  });
  return new Map(parts.map((part) => [part.id, part]));
}

function getLoader(loaders: PanelLoaders, id: string): PanelLoader {
  const load = loaders[id];
  if (load === undefined) throw new Error(`the panel part ${id} has no loader`);
  return load;
}

function itemOf(
  { id, area, least, half, isLong, most }: StagedPart,
  objects: PanelProps['instant']['objects'],
  variant: PanelProps['variant'],
): Item {
  const needed = typeof least === 'function' ? least(objects, variant) : least;
  // Everything on a wall is half as large again.
  const tall = variant === 'projector' ? 1.5 : 1;
  return {
    id,
    area,
    least: needed,
    half: half === null ? needed : { ...half, height: half.height * tall },
    isLong,
    ...(most !== undefined && { most }),
  };
}

/** Behind which place the tools stand: the last one that is not scrolled. */
function toolsAfter(slots: readonly Slot[], items: readonly Item[]): number {
  const long = new Set(items.filter(({ isLong }) => isLong).map(({ id }) => id));
  return slots.findLastIndex(({ panels }) => !panels.some((id) => long.has(id)));
}

interface ShownProps extends PanelProps {
  readonly part: StagedPart;
}

/** What is there is shown at once; what is not holds up its own place only. */
const Shown = memo(function Shown({ part, ...told }: ShownProps) {
  const Code = panelCode(part.load);
  const fetchIt = useCallback(() => fetchPanelCode(part.load), [part]);
  const failure = useArrival(Code !== null, fetchIt);
  if (failure !== null) throw failure;
  return Code && <Code {...told} />;
});

/** A panel that fails leaves the others alone. */
class FailurePlace extends Component<
  { readonly children: ReactNode },
  { readonly hasFailed: boolean }
> {
  override state = { hasFailed: false };

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true };
  }

  override render(): ReactNode {
    if (!this.state.hasFailed) return this.props.children;
    return <Failed onRetry={() => this.setState({ hasFailed: false })} />;
  }
}

function Failed({ onRetry }: { onRetry: () => void }) {
  const lang = useOrreryState(({ view }) => view.lang);
  return (
    <div className="panel-failed" role="alert">
      <p>{TEXTS[lang].failed}</p>
      <button type="button" className="btn" onClick={onRetry}>
        {TEXTS[lang].again}
      </button>
    </div>
  );
}

export const TEXTS = {
  en: { tabs: 'Panels in this place', failed: 'This panel cannot be shown.', again: 'Try again' },
  ko: { tabs: '이 자리의 패널', failed: '이 패널을 표시하지 못했어요.', again: '다시 시도' },
} as const;
