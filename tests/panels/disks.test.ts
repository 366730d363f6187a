import { describe, expect, test } from 'vitest';
import type { Action } from '../../src/actions/registry';
import { type DiskRow, disksAt } from '../../src/components/storage/diskScenery';
import { layoutDisks, sheets } from '../../src/components/storage/page/DisksFigure';
import { deletionOf, shownRows } from '../../src/components/storage/page/DisksPanel';
import { releaseOf, texts, whyOf } from '../../src/components/storage/page/diskTexts';
import { Runs } from '../../src/player/runs';
import { readDocument } from '../../src/scenario/read';
import { widthOf } from '../../src/ui/marks';
import { partsFor } from '../support/parts';

const accessModes = ['ReadWriteOnce'];
const object = (kind: string, name: string, spec: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  spec,
});
const claim = (name: string, more = {}, storage = '5Gi') =>
  object('PersistentVolumeClaim', name, {
    accessModes,
    resources: { requests: { storage } },
    ...more,
  });
const volume = (name: string, storage: string) =>
  object('PersistentVolume', name, {
    accessModes,
    capacity: { storage },
    hostPath: { path: '/d' },
  });
const pod = (name: string, claimName: string, more = {}) =>
  object('Pod', name, {
    containers: [{ name, image: 'nginx:1.27', volumeMounts: [{ name: 'd', mountPath: '/d' }] }],
    volumes: [{ name: 'd', persistentVolumeClaim: { claimName } }],
    ...more,
  });
const storageClass = (name: string, provisioner: string, volumeBindingMode: string) => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name },
  provisioner,
  volumeBindingMode,
});

/** The rows at some second, after deeds at theirs. */
function run(cluster: object, objects: readonly object[]) {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'disks', title: 'Disks' },
    until: '30s',
    cluster: { etcd: { members: 1 }, nodes: 1, ...cluster },
    objects,
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const runs = new Runs(read.scenario, 1, partsFor(read.scenario.cluster));
  return (seconds: number, deeds: readonly (readonly [number, Action | null])[] = []) => {
    const history = runs.open(
      deeds.flatMap(([at, action]) => (action ? { at: at * 1e6, action } : [])),
    );
    const step = history.stepAt(seconds * 1e6);
    return disksAt({ history, step, at: seconds * 1e6, world: history.worldAt(step) })?.rows ?? [];
  };
}

function named(rows: readonly DiskRow[], name: string): DiskRow {
  return rows.find(({ key }) => key.endsWith(name)) ?? expect.fail(`no row ${name}`);
}

function causesOf({ pods, claims, volumes, nodes }: DiskRow): string {
  return [...pods, ...claims, ...volumes, ...nodes].map(({ cause }) => cause).join(' ');
}

describe('volumes made by hand', () => {
  const rowsAt = run({}, [
    storageClass('foreign', 'example.com/disk', 'Immediate'),
    storageClass('late', 'example.com/disk', 'WaitForFirstConsumer'),
    storageClass('local', 'kubernetes.io/no-provisioner', 'WaitForFirstConsumer'),
    volume('one', '1Gi'),
    volume('tiny', '1Mi'),
    claim('used', { volumeName: 'one' }, '1Gi'),
    claim('large'),
    claim('choosy', { selector: { matchLabels: { disk: 'ssd' } } }),
    claim('fixed', { volumeName: 'absent' }),
    ...['foreign', 'late', 'local', 'typo'].map((name) => claim(name, { storageClassName: name })),
    pod('a', 'used'),
    pod('b', 'large'),
    pod('c', 'unknown'),
  ]);

  test('each claim that waits has its own reason', () => {
    const rows = rowsAt(12);
    expect(
      Object.fromEntries(rows.map((row) => [row.key.split('/').at(-1), causesOf(row)])),
    ).toEqual({
      used: 'uses bound retains direct',
      large: 'awaitsClaim noVolume',
      choosy: 'noVolume',
      fixed: 'named',
      foreign: 'ordered',
      late: 'consumer',
      local: 'noVolume',
      typo: 'noClass',
      unknown: 'awaitsClaim missing',
      tiny: 'free',
    });
    expect(named(rows, 'large').claims.map((one) => whyOf(one, texts.en))[0]).toContain(
      '1 taken, 1 too small',
    );
  });

  test('"Add a volume" binds every claim that it is offered for', () => {
    const objects = rowsAt(12).flatMap(({ remedy }) => (remedy ? [remedy] : []));
    const deeds = [[12, { do: 'apply', objects }]] as const;
    expect(causesOf(named(rowsAt(14, deeds), 'large'))).toBe('awaitsClaim found reserved');
    const waiting = rowsAt(18, deeds).filter(({ claims }) => claims[0]?.status === 'Pending');
    expect(waiting.map(({ key }) => key)).toEqual(['default/late']);
  });

  test('a pod holds its claim and that its volume, until the pod is deleted too', () => {
    const { pods, claims, volumes } = named(rowsAt(12), 'used');
    const deeds = [
      [12, deletionOf(volumes[0])],
      [12, deletionOf(claims[0])],
      [14, deletionOf(pods[0])],
    ] as const;
    const held = named(rowsAt(13, deeds), 'used');
    expect(
      [...held.claims, ...held.volumes].map(
        ({ status, holds }) => `${status} ${holds.map((one) => releaseOf(one, texts.en))}`,
      ),
    ).toEqual([
      expect.stringMatching(/^Terminating The PVC protection .* \(now: a\)\.$/),
      expect.stringMatching(/^Terminating The PV protection .* \(now: used\)\.$/),
    ]);
    expect(rowsAt(19, deeds).filter(({ key }) => /used|one/.test(key))).toEqual([]);
  });

  test.each([340, 700, 1_200])('words stay on their marks in %i px', (width) => {
    const view = { kind: 'disks', set: null, rows: rowsAt(12) } as const;
    for (const say of [texts.en, texts.ko]) {
      const { marks } = layoutDisks(view, {
        width,
        height: 300,
        type: 14,
        show: new Set(sheets.live),
        say,
      });
      expect(new Set(marks.map(({ key }) => key)).size).toBe(marks.length);
      expect(
        marks.flatMap((one) =>
          (one.words ?? []).filter(
            ({ text, size, look }) => widthOf(text, size, look) > one.width + 12,
          ),
        ),
      ).toEqual([]);
    }
  });

  test('among hundreds the one in trouble comes first, and any is found by its name', () => {
    const [fine, stuck, spare] = ['used', 'large', 'tiny'].map((name) => named(rowsAt(12), name));
    const rows = [...Array(300).fill(fine), spare, stuck];
    expect(shownRows(rows, '')).toHaveLength(24);
    expect(shownRows(rows, '')[0]).toBe(stuck);
    expect(shownRows(rows, 'tiny')).toEqual([spare]);
  });
});

test.each([
  [{ storage: 'local' }, 'direct'],
  [{ storage: 'csi', cloud: {} }, 'attached'],
])('with %j a claim gets its volume, and a stopped provisioner is named', (cluster, place) => {
  const rowsAt = run(cluster, [claim('data'), pod('a', 'data')]);
  expect(rowsAt(20).map(causesOf)).toEqual([`uses bound deletes ${place}`]);
  expect(
    rowsAt(12, [[1, { do: 'crash', target: 'provisioner', signal: 'KILL' }]])[0]?.claims,
  ).toMatchObject([{ cause: 'ordered', absent: 'provisioner' }]);
  const [node] = rowsAt(20)[0]?.nodes ?? [];
  const [dead] = rowsAt(20, [[19, { do: 'crash', target: node?.name ?? '', signal: 'KILL' }]]);
  expect([node?.news, dead?.nodes[0]?.news]).toEqual([undefined, 'off']);
});

test('a pod on a second node is told where its disk is', () => {
  const pods = ['a', 'b'].map((name) =>
    pod(name, 'data', { nodeSelector: { 'kubernetes.io/hostname': `node-${name}` } }),
  );
  const row = named(
    run({ storage: 'csi', cloud: {}, nodes: 2 }, [claim('data'), ...pods])(20),
    'data',
  );
  expect(row.pods.filter(({ isTrouble }) => isTrouble)).toMatchObject([
    { cause: 'elsewhere', by: row.nodes[0]?.name, said: expect.stringContaining('Multi-Attach') },
  ]);
});
