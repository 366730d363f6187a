import { act, type ReactNode, Suspense } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { OrreryContext } from '../../../src/hooks/useOrrery';
import type { Figure } from '../../../src/scenario/format/figures';
import { FIGURES } from '../../../src/scenario/format/figures';
import type { Panel } from '../../../src/scenario/format/panel';
import { PANELS } from '../../../src/scenario/format/panels';
import type { Size } from '../../../src/scenario/format/size';
import { FIGURE_LOADERS } from '../../../src/views/figureLoaders';
import { PANEL_LOADERS } from '../../../src/views/panelLoaders';
import { getFigureBounds } from '../../../src/viz/figureStage';
import { LEAD_IN_MS, ScenePlayback } from '../../../src/worker/lessons/sceneTiming';
import { createChartsLink } from '../../support/chartsLesson';
import { openApp, startApp, type TestApp } from '../../support/testApp';
import { SHIPPED } from '../scenario/shipped/shipped';

// @vitest-environment happy-dom

/**
 * Checks that hold for every registered panel and figure. A new one is tested by being registered.
 */

/** A run with everything that panels show: two leaders, a partition, and waiting clients. */
const cluster = openApp('#/s/minority-leader?t=4s');
const lab = openApp('#/s/cap-side-by-side?t=1s&ed=78fd8537', 'cap-side-by-side');
const nodes = openApp('#/s/replicas-heal?t=5.5s', 'replicas-heal');
const cloud = openApp('#/s/cloud?t=3s', 'cloud');
const zones = openApp('#/s/near-data?t=5.5s', 'near-data');
const getCluster = ({ store }: TestApp) => store.getState().run?.input.scenario.cluster;

let availableSize: Size;
let root: Root;
let container: HTMLElement;

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal(
    'ResizeObserver',
    class {
      constructor(private readonly tell: (entries: { contentRect: Size }[]) => void) {}
      observe = () => this.tell([{ contentRect: availableSize }]);
      disconnect = () => undefined;
    },
  );
  container = document.createElement('div');
  document.body.append(container);
  root = createRoot(container);
});
afterEach(() => {
  act(() => root.unmount());
  container.remove();
  vi.unstubAllGlobals();
});

/** Renders and waits until all queries have been answered. */
async function draw(app: TestApp, size: Size, drawing: ReactNode): Promise<void> {
  availableSize = size;
  await act(async () =>
    root.render(
      <OrreryContext value={app}>
        <Suspense fallback={<p data-busy />}>{drawing}</Suspense>
      </OrreryContext>,
    ),
  );
  for (let i = 0; i < 500; i += 1) {
    await act(async () => new Promise((resolve) => setTimeout(resolve, 10)));
    if (container.querySelector('[data-busy="true"]') === null) return;
  }
  expect.fail('it still waits for something');
}

test.each(PANELS.map((panel) => [panel.name, panel as Panel] as const))(
  'the panel %s draws its first frame within its minimum size',
  async (name, panel) => {
    const stages = await Promise.all([cluster, lab, nodes, zones, cloud]);
    const app = stages.find((item) => panel.isAvailable(getCluster(item) ?? expect.fail('no run')));
    if (app === undefined) expect.fail('no run has something for it to show');
    const { instant } = app.store.getState();
    const { minHeight: height, isScrollable = false } = panel;
    const size = { width: 380, height };
    const { default: Drawn } = await PANEL_LOADERS[name]();
    const props = {
      instant,
      size,
    } as const;
    await draw(app, size, <Drawn {...props} variant="study" />);
    expect(container.textContent).not.toBe('');
    expect(
      container.querySelectorAll('[data-entity], [data-key], li, td, [role="row"]').length,
    ).toBeGreaterThan(0);
    expect(
      findOverflow({
        width: size.width,
        height: isScrollable ? Number.POSITIVE_INFINITY : size.height,
      }),
    ).toEqual([]);
  },
);

test.each(FIGURES.map((figure) => [figure.name, figure as Figure] as const))(
  "the figure %s draws the first scene of its lesson within a phone's figure area",
  async (name, figure) => {
    const shipped = SHIPPED.find((item) => item.figure === name);
    // The rest of its run may be minutes long.
    const app = await (shipped
      ? startApp(`#/s/${shipped.id}`, shipped.id)
      : startApp(await createChartsLink(name)));
    const lesson = app.store.getState().run?.input.scenario ?? expect.fail('no lesson has it');
    onTestFinished(() => app.session.close());
    const scene = await app.session.query('scene', { lessonStep: 0 });
    if (scene === null) expect.fail('its lesson has no scenes');
    const film = new ScenePlayback(scene, LEAD_IN_MS.sentence);
    const shot = film.getFrame(film.timing.totalMillis);
    const show = new Set(lesson.lesson[0]?.scene?.show);
    const size = { width: 390, height: 556 };
    const { default: Drawn } = await FIGURE_LOADERS[name]();
    await draw(
      app,
      size,
      <Drawn
        instant={shot}
        size={size}
        bounds={getFigureBounds(size, figure.name)}
        variant="article"
        show={show}
        arrivedMessages={shot.arrivedMessages}
        lang="en"
        titles={lesson.titles}
        reducedMotion={false}
        selection={null}
        onSelect={() => undefined}
      />,
    );
    expect(container.querySelectorAll('[data-entity]').length).toBeGreaterThan(0);
    const drawn = [...container.querySelectorAll<HTMLElement>('[data-layer]')];
    expect(drawn.some(({ dataset }) => show.has(dataset.layer ?? ''))).toBe(true);
    expect(findOverflow(size)).toEqual([]);
  },
);

/**
 * Lists drawings that exceed the available size, and marks outside their drawing. HTML text can
 * only be measured in a browser.
 */
function findOverflow({ width, height }: Size): string[] {
  return [...container.querySelectorAll('svg[viewBox]')].flatMap((svg) => {
    const [x = 0, y = 0, w = 0, h = 0] = (svg.getAttribute('viewBox') ?? '').split(' ').map(Number);
    const own =
      Number(svg.getAttribute('width')) > width || Number(svg.getAttribute('height')) > height;
    const marks = [...svg.querySelectorAll('circle, text:not(:empty), rect')].filter((mark) => {
      const at = getPosition(mark);
      return at !== null && (at.x < x || at.y < y || at.x > x + w || at.y > y + h);
    });
    return [...(own ? [svg] : []), ...marks].map((item) => item.outerHTML.slice(0, 120));
  });
}

/**
 * Gets a mark's position in its drawing, or null if it is hidden, part of a pattern, or rotated.
 */
function getPosition(mark: Element): { readonly x: number; readonly y: number } | null {
  let x = Number(mark.getAttribute('cx') ?? mark.getAttribute('x') ?? 0);
  let y = Number(mark.getAttribute('cy') ?? mark.getAttribute('y') ?? 0);
  for (
    let item: Element | null = mark;
    item !== null && item.tagName !== 'svg';
    item = item.parentElement
  ) {
    if (item.tagName === 'defs' || item.getAttribute('visibility') === 'hidden') return null;
    const moved = item.getAttribute('transform');
    if (moved === null) continue;
    const [, dx, dy = '0'] = /^translate\(([-\d.e]+)[ ,]*([-\d.e]+)?\)$/.exec(moved) ?? [];
    if (dx === undefined) return null;
    x += Number(dx);
    y += Number(dy);
  }
  return { x, y };
}
