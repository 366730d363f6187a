/**
 * Tests the cloud border figure for arbitrary clusters. The lesson's own figure is tested in the
 * sheet lessons suite.
 */

import { expect, test } from 'vitest';
import { BranchCache } from '../../../../../src/player/branchCache';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { observeWorld } from '../../../../../src/sim/cluster/assembly/observer';
import { buildCloudView } from '../../../../../src/sim/cluster/inspection/cloud-controller-manager/queries';
import {
  getCloudTable,
  sheets,
} from '../../../../../src/views/cloud-controller-manager/provider/CloudProviderFigure';
import { getComponentModules } from '../../../../support/components';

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
  return (seconds: number, width = 780, layers = show) => {
    const at = seconds * 1e6;
    const eventCount = history.getEventCountAt(at);
    const world = history.worldAt(eventCount);
    const objects = observeWorld(world, at, (id) => history.event(id), history.runContext);
    objects.set('cloud', buildCloudView({ history, at, eventCount, world }));
    const instant = { at, objects };
    const canvas = { width, height: 420 };
    const marks = sheets.layout({
      instant,
      show: layers,
      lang: 'en',
      canvas,
      isNarrow: width < 620,
    });
    expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
    expect(marks.filter((mark) => mark.x + mark.width > width + 0.01)).toEqual([]);
    const words = marks.flatMap((mark) => mark.texts ?? []).map(({ text }) => text);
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
  expect(at(6).words).toMatch(
    /load balancers: 0 of 0 shop: no load balancer yet .* quota exceeded/,
  );
  const listFailures = (seconds: number) =>
    at(seconds)
      .marks.flatMap(({ key, texts = [] }) => (key.includes('answer call') ? texts : []))
      .flatMap(({ text, className }) => (className.split(' ').includes('no') ? text : []));
  expect(listFailures(6)).toEqual([expect.stringContaining('quota exceeded')]);
  expect(listFailures(17)).toEqual([]);
  expect(at(6).rows[2]).toEqual(['load balancers', '1', '0', '1', '1']);
  expect(at(11).words).toMatch(
    /no load balancer yet .* EnsureLoadBalancer shop no response for 0 s/,
  );
  expect(at(17).words).toContain('Load balancer of shop · 203.0.113.10');
  expect(at(17).marks.map(({ key }) => key)).toEqual(
    expect.arrayContaining(['service/default/shop to n1', 'service/default/shop to n2']),
  );
  expect(at(17, 342).words).toMatch(/203.0.113.10 10.244.0.0.24 .* n1 Ready, zone a/);
  expect(at(17).words).toMatch(/EnsureLoadBalancer shop 203.0.113.10/);
  expect(at(24).words).toMatch(/outage .* ListRoutes the provider is unavailable/);
  expect(at(35).words).toMatch(/5 s a call .* ListRoutes no response for 3 s/);
  expect(at(45).words).toMatch(/n2 deleted its Node is still Ready .* ListRoutes lost/);
  expect(at(45).marks.find(({ key }) => key === 'route/n2').target.label).toContain(
    'which is gone',
  );
});

test.each([340, 780])(
  'of many machines, one that is off is among those drawn in %i px',
  (width) => {
    const at = createBorderView(12, '4s', [{ at: '3s', do: 'machine', target: 'n11', to: 'stop' }]);
    const { marks, words } = at(4, width);
    const machines = marks.filter(({ key }) => key.startsWith('kubelet/'));
    expect(words).toContain(`${machines.length} of 12 machines`);
    expect(machines.every(({ width }) => width >= 48)).toBe(true);
    expect(machines.at(-1).target.label).toContain('n11 is switched off, but still exists.');
  },
);

test('the CSI driver comes with the layer of the volumes, and machines name their layer', () => {
  const at = createBorderView(2, '20s', []);
  expect(at(15, 780, new Set(['machines', 'routes'])).words).not.toContain('CSI driver');
  const { words, marks } = at(15, 780, new Set(['machines', 'volumes']));
  expect(words).toContain('CSI driver');
  expect(marks.map(({ layer }) => layer)).toContain('machines');
});

test('a single machine gets a stroke for each question only once it is answered', () => {
  const at = createBorderView(1, '90s', [{ at: '15s', do: 'machine', target: 'n1', to: 'stop' }]);
  const layers = new Set(['machines', 'nodeObjects', 'call']);
  const countQuestions = (seconds: number) =>
    at(seconds, 780, layers)
      .marks.find(({ key }) => key === 'checks')
      .parts[1].path.split('M').length - 1;
  expect(at(40, 780, layers).words).toMatch(/silent for \d+ s .* still Ready: no check/);
  expect(countQuestions(40)).toBe(countQuestions(14));
  expect(countQuestions(89)).toBeGreaterThan(countQuestions(40) + 2);
});
