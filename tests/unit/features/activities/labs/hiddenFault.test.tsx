// @vitest-environment happy-dom

import { expect, onTestFinished, test, vi } from 'vitest';
import { getLabServices } from '../../../../../src/features/activities/labs/labRun';
import { buildPaletteEntries } from '../../../../../src/features/pages/palette/paletteEntries';
import { buildLink } from '../../../../../src/features/session/links/buildLink';
import { createSession } from '../../../../../src/features/session/playback/session';
import {
  getGuideTargets,
  getHistoryTargets,
  getSequenceTargets,
} from '../../../../../src/features/teaching/export/documentTargets';
import ExportList from '../../../../../src/features/teaching/export/ExportList';
import {
  getClusterTargets,
  getRunTargets,
} from '../../../../../src/features/teaching/export/exportTargets';
import { LabPage, type LabPlace } from '../../../../../src/features/teaching/lab-pages/LabPage';
import { exportRunAsYaml } from '../../../../../src/features/tools/share/runAsFile';
import type { Orrery } from '../../../../../src/hooks/useOrrery';
import { showPage } from '../../../../../src/store/actions/navigation';
import type { State } from '../../../../../src/store/store';
import { InProcessPlayer } from '../../../../../src/worker/inProcessPlayer';
import { WAIT_OPTIONS } from '../../../../support/mountApp';
import { renderAlone } from '../../../../support/renderAlone';
import { startApp } from '../../../../support/testApp';

// The real module needs the build's plugin for YAML files.
vi.mock('../../../../../src/features/session/catalog/shippedLabs', async () => {
  const { parse } = await import('yaml');
  const { SHIPPED_LABS } = await import('../../../../support/labs');
  const load = async (id: string) => ({
    document: parse(SHIPPED_LABS.find((lab) => lab.id === id)?.text ?? ''),
    revision: 'current',
  });
  const entries = { LAB_ENTRIES: [], LEVEL_ENTRIES: [], GUIDE_ENTRIES: [] };
  return { ...entries, loadCurrentRevision: load, loadRevision: load };
});
// The drawings need a browser's layout, and take no part in what the page can see.
vi.mock('../../../../../src/features/stage/Workspace', () => ({ Workspace: () => null }));

class IdleWorker extends EventTarget {
  postMessage(): void {}
  terminate(): void {}
}

/** Returns the text of each file that needs no layout, by its name. One that fails is ''. */
async function exportFiles(orrery: Orrery): Promise<Record<string, string>> {
  const { signal } = new AbortController();
  const job = { signal, listSignal: signal, pixelRatio: 1, reportProgress() {} };
  const targets = [
    getClusterTargets,
    getRunTargets,
    getGuideTargets,
    getHistoryTargets,
    getSequenceTargets,
  ]
    .flatMap((getTargets) => getTargets(orrery, 'en'))
    .filter(({ name }) => name !== 'verdicts');
  const exporters = Object.fromEntries(
    targets.flatMap(({ name, files }) =>
      Object.entries(files).map(([extension, exporter]) => [`${name}.${extension}`, exporter]),
    ),
  );
  exporters['scenario.yaml'] = () => exportRunAsYaml(orrery.store, orrery.library, true);
  exporters['objects.yaml'] = async () =>
    (await orrery.session.query('exportedObjects', { isPortable: false })).text;
  const texts: Record<string, string> = {};
  for (const [name, exporter] of Object.entries(exporters)) {
    const file = await exporter(job).catch(() => '');
    texts[name] = file instanceof Blob ? await file.text() : (file ?? '');
  }
  return texts;
}

test("an unsolved lab's cluster and setup are hidden from Share and search", async () => {
  onTestFinished(() => localStorage.clear());
  const page = await startApp('#/labs');
  const source = { kind: 'lab', id: 'no-endpoints' } as const;
  const place: LabPlace = {
    page: 'lab',
    source,
    seed: 1,
    attempt: undefined,
    at: undefined,
    notice: null,
  };
  showPage(page.store, place);
  vi.stubGlobal('Worker', IdleWorker);
  const lab = getLabServices(page);
  const clock = { request: () => 0, cancel() {} };
  const createPlayer = () => new InProcessPlayer();
  Object.assign(
    lab.session,
    createSession({ store: lab.store, createPlayer, clock, onLessonStop() {} }),
  );
  renderAlone(<LabPage place={place} />, page);
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', false);

  // Only the lab's cluster has a pod named admin, and only its document a readiness probe.
  const search = (state: State) => JSON.stringify(buildPaletteEntries(state, []));
  await expect.poll(() => search(lab.store.getState()), WAIT_OPTIONS).toContain('default/admin');
  expect(JSON.stringify(lab.store.getState())).toContain('readinessProbe');

  const state = page.store.getState();
  expect(state.activity).toMatchObject({ kind: 'lab', id: 'no-endpoints' });
  expect(search(state)).not.toContain('default/admin');
  expect(JSON.stringify(state)).not.toContain('readinessProbe');
  // The Share dialog opens only for a run of the page. Both of its links name just the lab.
  expect(state.run).toBeNull();
  expect([await buildLink(state), await state.activity?.save()]).toEqual([
    { route: source, view: { seed: 1 } },
    { route: source, view: { seed: 1, revision: 'current' } },
  ]);

  // The lab's own services would give the fault away, so Share has only the page's.
  const listLeaks = async (orrery: Orrery) =>
    Object.entries(await exportFiles(orrery)).flatMap(([name, text]) =>
      /readinessProbe|default\W+admin/.test(text) ? name : [],
    );
  expect(await listLeaks({ ...page, ...lab })).toEqual(
    expect.arrayContaining(['objects.yaml', 'pods.csv', 'trace.jsonl']),
  );
  expect(await listLeaks(page)).toEqual([]);
  // Pictures, videos, statecharts and handouts have no button either.
  expect(buildPaletteEntries(state, []).filter(({ id }) => id.startsWith('save/'))).toEqual([]);
  vi.stubGlobal('isSecureContext', true);
  for (const isVideoOnly of [false, true])
    expect(renderAlone(<ExportList {...{ isVideoOnly }} />, page).container.innerHTML).toBe('');
});
