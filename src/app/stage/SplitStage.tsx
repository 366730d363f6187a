import './split.css';
import { type CSSProperties, useRef, useState } from 'react';
import { type Beside, differing } from '../../store/beside';
import { currentBranch } from '../../store/branches';
import type { Instant } from '../../store/frame';
import { stagedPanels } from '../../store/shownPanels';
import { useSay } from '../../ui/i18n';
import { useOrrery, useOrreryState } from '../../ui/orrery';
import type { Layout } from '../../ui/pageLayout';
import { useSize } from '../../ui/size';
import { texts } from '../acting/branchTexts';
import { SideHead, WhatChanged } from '../acting/SideHead';
import { Arranged } from './Panels';
import { StageTools } from './StageTools';

/** Between two branches, in pixels. */
const GAP = 24;
/** On a wall all is half as large again, and needs some air. */
const WALL = 1.65;
/** Both are drawn smaller to stand side by side, down to where their words could not be read. */
const LEAST_ZOOM = 0.76;

/** The branch on the stage and another one at the same time, with what differs marked on both. */
export default function SplitStage({ layout }: { layout: Layout }) {
  const say = useSay();
  const { session } = useOrrery();
  const lang = useOrreryState(({ view }) => view.lang);
  const beside = useOrreryState((state) => state.beside);
  const branches = useOrreryState((state) => state.branches);
  const instant = useOrreryState((state) => state.instant);
  // With less room than both need one looks at one after the other.
  const needed = useOrreryState(
    (state) => 2 * Math.max(...stagedPanels(state).map(({ half }) => half.width)) + GAP,
  );
  const isCluster = useOrreryState(({ run }) => run?.input.scenario.cluster.kube != null);
  const [ref, size] = useSize<HTMLElement>();
  const [isOtherShown, setOtherShown] = useState(false);
  const tab = useState<string | null>(null);
  const unlike = useDiffering(instant, beside);
  const other = branches.list.find(({ name }) => name === beside?.name);
  if (beside === null || other === undefined) return null;
  const share = (size?.width ?? 0) / needed;
  const hasBoth = share >= LEAST_ZOOM;
  const isSmall = layout === 'projector' && share < WALL;
  const shared = { layout, isHalf: hasBoth, isSmall, tab, differing: unlike };
  // A phone reads downwards, and whoever follows a link to two futures should not have to find the second.
  const isStacked = !hasBoth && isCluster && layout === 'article';
  const head = { list: branches.list, isTab: !hasBoth && !isStacked };
  const ownHead = (
    <SideHead
      {...head}
      branch={currentBranch(branches)}
      side="own"
      at={instant.at}
      isShown={hasBoth || !isOtherShown}
      onShow={() => setOtherShown(false)}
    />
  );
  const otherHead = (
    <SideHead
      {...head}
      branch={other}
      side="other"
      at={beside.at}
      isShown={hasBoth || isOtherShown}
      onShow={() => setOtherShown(true)}
      onChoose={(name) => void session.compareWith(name)}
    />
  );
  const ownSide = <Arranged {...shared} instant={instant} side="own" />;
  const otherSide = <Arranged {...shared} instant={beside} side="other" />;
  return (
    <section
      ref={ref}
      className={hasBoth ? 'split both' : 'split'}
      aria-label={texts[lang].split}
      style={{ '--waiting': JSON.stringify(say('stage.loading')) } as CSSProperties}
      data-split={hasBoth ? 'both' : isStacked ? 'stacked' : isOtherShown ? 'other' : 'own'}
    >
      <WhatChanged beside={beside} unlike={unlike} />
      {layout !== 'projector' && <StageTools layout={layout} />}
      {isStacked ? (
        <div>
          {ownHead}
          {ownSide}
          {otherHead}
          {otherSide}
        </div>
      ) : (
        <>
          <div className="split-heads">
            {ownHead}
            {otherHead}
          </div>
          <div className="split-sides" style={hasBoth && share < 1 ? { zoom: share } : undefined}>
            {(hasBoth || !isOtherShown) && ownSide}
            {(hasBoth || isOtherShown) && otherSide}
          </div>
        </>
      )}
    </section>
  );
}

/** What is not the same. While the run plays, the side that comes a moment later is not compared with the other. */
function useDiffering(instant: Instant, beside: Beside | null): ReadonlySet<string> {
  const known = useRef<{ readonly key: unknown[]; readonly unlike: ReadonlySet<string> }>({
    key: [],
    unlike: new Set(),
  });
  if (beside === null || beside.at !== instant.at) return known.current.unlike;
  const key = [instant.objects, beside.objects];
  if (key.some((one, i) => one !== known.current.key[i])) {
    const unlike = differing(instant.objects, beside.objects);
    const isSame = [...unlike].join() === [...known.current.unlike].join();
    known.current = { key, unlike: isSame ? known.current.unlike : unlike };
  }
  return known.current.unlike;
}
