/**
 * Tests the cloud border figure for arbitrary clusters. The lesson's own figure is tested in the
 * sheet lessons suite.
 */

import { expect, test } from 'vitest';
import { BranchCache } from '../../../../src/player/branchCache';
import { readDocument } from '../../../../src/scenario/read';
import { buildCloudView } from '../../../../src/sim/cloud-controller-manager/queries';
import { getCloudTable, sheets } from '../../../../src/views/cloud-controller-manager/CloudFigure';
import { layoutCloud } from '../../../../src/views/cloud-controller-manager/cloudLayout';
import { cloudTexts } from '../../../../src/views/cloud-controller-manager/cloudTexts';
import { getComponentModules } from '../../../support/components';

const show = new Set(sheets.panelLayers);
const SHOP = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'shop' },
  spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
};

function createBorderView(count: number, until: string, timeline: readonly object[]) {
  const nodes = Array.from({ length: count }, (_, i) => ({ name: `n${i + 1}` }));
  const cloud = { flags: { 'leader-elect': 'false' } };
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'test', title: 'Test' },
    until,
    cluster: { etcd: { members: 1 }, nodes, cloud },
    timeline,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const history = new BranchCache(
    read.scenario,
    1,
    getComponentModules(read.scenario.cluster),
  ).getComplete([]);
  return (seconds: number, width = 780) => {
    const at = seconds * 1e6;
    const eventCount = history.getEventCountAt(at);
    const view = buildCloudView({ history, at, eventCount, world: history.worldAt(eventCount) });
    const bounds = { width, height: 420, canGrow: true, isNarrow: width < 620 };
    const { marks } = layoutCloud({
      view,
      at,
      inFlightMessages: [],
      show,
      labels: cloudTexts.en,
      ...bounds,
    });
    expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
    expect(marks.filter((mark) => mark.x + mark.width > width)).toEqual([]);
    const words = marks.flatMap((mark) => mark.texts ?? []).map(({ text }) => text);
    const instant = { at, objects: new Map([['cloud', view]]) };
    return {
      marks,
      words: words.join(' '),
      rows: getCloudTable({ instant, show, lang: 'en' }).rows,
    };
  };
}

test('each provider fault is shown where it occurs, and no response before it arrives', () => {
  const at = createBorderView(2, '54s', [
    { at: '4s', do: 'cloud', quota: { loadBalancers: 0 } },
    { at: '5s', do: 'apply', objects: [SHOP] },
    { at: '7s', do: 'cloud', quota: { loadBalancers: null } },
    { at: '18s', do: 'cloud', outage: true },
    { at: '25s', do: 'cloud', outage: false, latency: '5s' },
    { at: '38s', do: 'machine', target: 'n2', to: 'delete' },
    { at: '39s', do: 'isolate', target: 'cloud' },
  ]);
  expect(at(6).words).toMatch(/load balancers: 0 of 0 shop <pending> none yet .* quota exceeded/);
  const listFailures = (seconds: number) =>
    at(seconds)
      .marks.flatMap(({ key, texts = [] }) => (key.includes('answer call') ? texts : []))
      .flatMap(({ text, className }) => (className.split(' ').includes('no') ? text : []));
  expect(listFailures(6)).toEqual([expect.stringContaining('quota exceeded')]);
  expect(listFailures(17)).toEqual([]);
  expect(at(6).rows[2]).toEqual(['load balancers', '1', '0', '1', '1']);
  expect(at(11).words).toMatch(/shop <pending> none yet EnsureLoadBalancer no response for 0 s/);
  expect(at(17).words).toMatch(/shop 203.0.113.10 203.0.113.10 to 2 nodes/);
  expect(at(17, 342).words).toMatch(/n1 Ready, zone a n1 run.* n1 10.244.0.0.24 n1 .*2 nodes/);
  expect(at(17).words).toMatch(/(CreateRoute ok ){2}.* EnsureLoadBalancer 203.0.113.10/);
  expect(at(24).words).toMatch(/outage .* ListRoutes the provider is unavailable/);
  expect(at(35).words).toMatch(/5 s a call .* ListRoutes no response for 3 s/);
  expect(at(45).words).toMatch(/n2 Ready, zone a n2 deleted .* ListRoutes lost .* leads nowhere/);
});

test.each([340, 780])(
  'many nodes are drawn as cells, each with its explanation, in %i px',
  (width) => {
    const count = process.env.ORRERY_FULL === '1' ? 50 : 10;
    const at = createBorderView(count, '4s', [
      { at: '3s', do: 'machine', target: 'n7', to: 'stop' },
    ]);
    const { marks, words } = at(4, width);
    const machines = marks.filter(({ key }) => key.startsWith('machine '));
    expect(words).toContain(`machines · ${count}`);
    expect(new Set(machines.map(({ x, y }) => `${x} ${y}`)).size).toBe(count);
    expect(
      machines
        .filter(({ className }) => className.includes('tone-fail'))
        .map(({ target }) => target?.label),
    ).toEqual(['n7 is switched off, but still exists.']);
  },
);
