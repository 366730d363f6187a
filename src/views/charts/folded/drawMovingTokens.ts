/** Draws a folded statechart, and sends each token that has changed state along its arrows. */

import { select } from 'd3-selection';
import { drawMarks } from '../../../viz/drawMarks';
import type { MachineDrawing } from './layoutMachine';
import { findTokenTrips, hasSameGrid, type TokenTrip } from './tokenTrips';

const drawings = new WeakMap<SVGSVGElement, MachineDrawing>();

export function drawMovingTokens(svg: SVGSVGElement, drawing: MachineDrawing): void {
  const before = drawings.get(svg) ?? drawing;
  drawings.set(svg, drawing);
  drawMarks(svg, drawing);
  // A dot's datum is the badge that it is heading for.
  select(svg)
    .selectAll<SVGCircleElement, Element>('.token-dot')
    .filter((badge) => !badge.isConnected || !hasSameGrid(before, drawing))
    .remove();
  const trips = findTokenTrips(before, drawing);
  for (const badge of svg.querySelectorAll('[data-token]')) {
    const trip = trips.find(({ token }) => token === badge.getAttribute('data-token'));
    if (trip !== undefined) startTrip(svg, badge, trip);
  }
}

/** The style sheet has both animations, so nothing runs here in each frame. */
function startTrip(svg: SVGSVGElement, badge: Element, { radius, route }: TokenTrip): void {
  badge.setAttribute('data-arriving', '');
  const dot = select(svg)
    .append('circle')
    .datum(badge)
    .attr('class', 'token-dot')
    .attr('r', radius)
    .style('fill', getComputedStyle(badge.firstElementChild ?? badge).fill)
    .style('offset-path', `path("M${route.map(({ x, y }) => `${x} ${y}`).join('L')}")`);
  dot.on('animationend', () => {
    dot.remove();
    badge.removeAttribute('data-arriving');
  });
}
