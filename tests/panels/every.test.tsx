import { act, type ReactNode, Suspense } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { sharesOf } from '../../src/app/lesson/room';
import { Film, LEAD } from '../../src/player/paced';
import type { Figure } from '../../src/scenario/figures';
import { FIGURES } from '../../src/scenario/figures';
import type { Panel, Size } from '../../src/scenario/panel';
import { PANELS } from '../../src/scenario/panels';
import { OrreryContext } from '../../src/ui/orrery';
import { FIGURE_LOADERS } from '../../src/views/figureLoaders';
import { PANEL_LOADERS } from '../../src/views/panelLoaders';
import { openStage, stage, type TestStage } from '../app/support/stage';
import { SHIPPED } from '../scenario/shipped';

// @vitest-environment happy-dom

/** What holds for every panel and every figure of the lists. A new one is tested here by being in them. */

/** A run with everything that panels show: two leaders, a cut, and clients that wait. */
const cluster = stage('#/s/minority-leader?t=4s');
const laboratory = stage('#/s/cap-side-by-side?t=1s', 'cap-side-by-side');
const nodes = stage('#/s/replicas-heal?t=5.5s', 'replicas-heal');
const cloud = stage('#/s/cloud?t=3s', 'cloud');
const zones = stage('#/s/near-data?t=5.5s', 'near-data');
const clusterOf = ({ store }: TestStage) => store.getState().run?.input.scenario.cluster;

let room: Size;
let root: Root;
let box: HTMLElement;

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(private readonly tell: (entries: { contentRect: Size }[]) => void) {}
      observe = () => this.tell([{ contentRect: room }]);
      disconnect = () => undefined;
    },
  );
  box = document.createElement('div');
  document.body.append(box);
  root = createRoot(box);
});
afterEach(() => {
  act(() => root.unmount());
  box.remove();
  vi.unstubAllGlobals();
});

/** Draws something and waits until it has all that it asks the run for. */
async function draw(on: TestStage, size: Size, drawing: ReactNode): Promise<void> {
  room = size;
  await act(async () =>
    root.render(
      <OrreryContext value={on}>
        <Suspense fallback={<p data-busy />}>{drawing}</Suspense>
      </OrreryContext>,
    ),
  );
  for (let i = 0; i < 500; i += 1) {
    await act(async () => new Promise((resolve) => setTimeout(resolve, 10)));
    if (box.querySelector('[data-busy="true"]') === null) return;
  }
  expect.fail('it still waits for something');
}

test.each(PANELS.map((panel) => [panel.name, panel as Panel] as const))(
  'the panel %s draws its first frame within its least size',
  async (_name, panel) => {
    const stages = await Promise.all([cluster, laboratory, nodes, zones, cloud]);
    const on = stages.find((one) => panel.offered(clusterOf(one) ?? expect.fail('no run')));
    if (on === undefined) expect.fail('no run has something for it to show');
    const { instant } = on.store.getState();
    const { least, isLong = false } = panel;
    const size = typeof least === 'function' ? least(instant.objects, 'study') : least;
    const { default: Drawn } = await (PANEL_LOADERS[panel.name] ?? expect.fail('no loader'))();
    const props = {
      instant,
      size,
      side: 'own',
      isHalf: false,
      differing: new Set<string>(),
    } as const;
    await draw(on, size, <Drawn {...props} variant="study" />);
    expect(box.textContent).not.toBe('');
    expect(box.querySelectorAll('[data-entity], [data-key], li, td').length).toBeGreaterThan(0);
    expect(
      outside({ width: size.width, height: isLong ? Number.POSITIVE_INFINITY : size.height }),
    ).toEqual([]);
  },
);

test('every foot of a panel has a loader', () => {
  const feet = PANELS.filter(({ foot }) => foot !== undefined).map(({ name }) => `${name}/foot`);
  expect(Object.keys(PANEL_LOADERS).filter((id) => id.endsWith('/foot'))).toEqual(feet);
});

test.each(FIGURES.map((figure) => [figure.name, figure as Figure] as const))(
  'the figure %s draws the first scene of its lesson within the stage of a phone',
  async (name, figure) => {
    const lesson = SHIPPED.find((one) => one.figure === name) ?? expect.fail('no lesson has it');
    // The rest of its run may be minutes long.
    const on = await openStage(`#/s/${lesson.id}`, lesson.id);
    onTestFinished(() => on.session.close());
    const scene = await on.session.query('scene', { step: 0 });
    if (scene === null) expect.fail('its lesson has no scenes');
    const film = new Film(scene, LEAD.sentence);
    const shot = film.shot(film.paced.total);
    const show = new Set(lesson.lesson[0]?.scene?.show);
    const size = { width: 390, height: 556 };
    const { default: Drawn } = await FIGURE_LOADERS[name]();
    await draw(
      on,
      size,
      <Drawn
        instant={shot}
        size={size}
        room={sharesOf(size, figure.asks).room}
        variant="article"
        show={show}
        landed={shot.landed}
        lang="en"
        titles={lesson.titles}
        asked=""
        still={false}
        selection={null}
        onSelect={() => undefined}
      />,
    );
    expect(box.querySelectorAll('[data-entity]').length).toBeGreaterThan(0);
    const drawn = [...box.querySelectorAll<HTMLElement>('[data-layer]')];
    expect(drawn.some(({ dataset }) => show.has(dataset.layer ?? ''))).toBe(true);
    expect(outside(size)).toEqual([]);
  },
);

/** Drawings that are larger than the room, and marks that lie outside of their drawing. What is text in a page only a browser can measure. */
function outside({ width, height }: Size): string[] {
  return [...box.querySelectorAll('svg[viewBox]')].flatMap((svg) => {
    const [x = 0, y = 0, w = 0, h = 0] = (svg.getAttribute('viewBox') ?? '').split(' ').map(Number);
    const own =
      Number(svg.getAttribute('width')) > width || Number(svg.getAttribute('height')) > height;
    const marks = [...svg.querySelectorAll('circle, text:not(:empty), rect')].filter((mark) => {
      const at = placeOf(mark);
      return at !== null && (at.x < x || at.y < y || at.x > x + w || at.y > y + h);
    });
    return [...(own ? [svg] : []), ...marks].map((one) => one.outerHTML.slice(0, 120));
  });
}

/** Where a mark stands in its drawing; null = it is hidden, a pattern, or turned. */
function placeOf(mark: Element): { readonly x: number; readonly y: number } | null {
  let x = Number(mark.getAttribute('cx') ?? mark.getAttribute('x') ?? 0);
  let y = Number(mark.getAttribute('cy') ?? mark.getAttribute('y') ?? 0);
  for (
    let one: Element | null = mark;
    one !== null && one.tagName !== 'svg';
    one = one.parentElement
  ) {
    if (one.tagName === 'defs' || one.getAttribute('visibility') === 'hidden') return null;
    const moved = one.getAttribute('transform');
    if (moved === null) continue;
    const [, dx, dy = '0'] = /^translate\(([-\d.e]+)[ ,]*([-\d.e]+)?\)$/.exec(moved) ?? [];
    if (dx === undefined) return null;
    x += Number(dx);
    y += Number(dy);
  }
  return { x, y };
}
