import { afterEach, expect, test, vi } from 'vitest';
import { listSections } from '../../../../../src/features/pages/notes/notesDocument';
import { runCommands } from '../../../../../src/features/pages/notes/runCommands';
import {
  parseSetting,
  withFigureSetting,
} from '../../../../../src/features/pages/notes/sectionLinks';
import { createAddressBar } from '../../../../../src/features/session/links/addressBar';
import { consoleStore } from '../../../../../src/features/tools/console/consoleStore';
import { getPresentTime } from '../../../../../src/store/commandSteps';
import { createOrreryStore } from '../../../../../src/store/store';
import { findShippedScenario, readNotes } from '../../../../../tools/build/notes/readNotes';
import { createPlayedSession } from '../../../../support/playedApp';
import { createTestLibrary } from '../../../../support/testApp';

const listBlocks = (lang) =>
  listSections(readNotes(lang))
    .map((section) => withFigureSetting(section, section.figure?.setting))
    .flatMap(({ id, code }) => code.map((block) => ({ id, ...block })));
const BLOCKS = listBlocks('en');
const COMMANDS = BLOCKS.filter(({ kind }) => kind === 'commands');

/** What each section's commands must print. */
const PROMISES = {
  etc: [/^port\n8080\n$/],
  name: [/started \| +b1 /, /started \| +a1 /],
  cap: [/e1:2379 is healthy/, /e2:2379 is unhealthy/],
  'cp-ap': [/context deadline exceeded\n$/],
  reads: [/^x\n1\nx\n1\n$/],
  pacelc: [/^x\n1\n$/],
  'pc-ec': [/^x\n1\n.*context deadline exceeded\n$/s],
  raft: [/IS LEADER .* RAFT TERM/, /\| +true \| +false \| +2 \|/],
  'five-members': [/(?: is healthy.*){3}/s, /(?: is unhealthy.*){2}/s],
  commit: [/^x\n1\n$/],
  'key-value': [/^\/registry\/pods\/default\/pay$/m],
  requests: [/^ADDED +web-\S+ +0\/1 +Pending/m, /^MODIFIED +web-\S+ +1\/1 +Running/m],
  checks: [/^no$/m, /\(Forbidden\).*exceeded quota/],
  options: [/--allow-privileged=true/, /--enable-admission-plugins=/],
  'admission-plugins': [/imagePullPolicy: Always/],
  filtering: [/^Status: +Pending/m, /FailedScheduling.*Insufficient ephemeral-storage/],
  'node-selector': [/node-2 labeled/, /^db-2 +node-2$/m],
  'ignored-during-execution': [/^node-1 .* gpu$/m, /^node-3 .* v[\d.]+ *$/m, /^search-2 +node-3$/m],
  'anti-affinity': [/^web-\S+ +node-1$/m, /^web-\S+ +node-2$/m, /^web-\S+ +<none>$/m],
  taints: [/^train +gpu-node$/m, /^web-\S+ +large-node$/m],
  'network-topology': [/^node-a1 .* a$/m, /^node-b1 .* b$/m],
  'no-rule': [/^cache +node-b2$/m, /^web +node-a1$/m],
  rebalancing: [/(?:b-large.*){3}/s, /(?:c-small.*){3}/s, /^shop-\S+ +d-small$/m],
  'missing-scheduler': [/^Status: +Pending$/m, /^Events: +<none>$/m],
  'node-controller': [/^node-2 +NotReady/m, /node-1\n.*T09:02/, /node-2\n.*T09:00/],
  'replication-controller': [/\n(?:web-.*\n){4}$/, /^web-\S+ +1\/1 +Running +0 +3s$/m],
  controllers: [/:deployment-controller /, /:job-controller /, /:pv-protection-controller /],
  'one-process': [/^kube-controller-manager +controller-manager-2_/m],
  'manager-options': [/--controllers=/, /^(?!.*duration=15s).*lease-duration=8s/s],
  'cloud-nodes': [/ProviderID: +\w+:\/\/\S+node-2/],
  routes: [/PodCIDR: +10\.244\.1\.0\/24/],
  'load-balancers': [/^shop +LoadBalancer +\S+ +203\.0\.113\.\d+ /m],
  volumes: [/^disk\.csi\./m, /cloud-disk +Bound/],
  csi: [/ disk\.csi\./],
  providers: [/providerID: orrery:\/\//],
};

afterEach(() => vi.unstubAllGlobals());

function openNotes(...lessons) {
  const store = createOrreryStore({});
  const { session, playUntil } = createPlayedSession(store);
  const location = { href: 'http://orrery.test/#/notes', hash: '#/notes' };
  const setHash = (_state, _title, url) =>
    Object.assign(location, { hash: url.replace(/^[^#]*/, '') });
  const browserWindow = {
    location,
    history: { pushState: vi.fn(setHash), replaceState: setHash },
    addEventListener() {},
    removeEventListener() {},
  };
  vi.stubGlobal('window', browserWindow);
  const library = createTestLibrary(...lessons);
  const address = createAddressBar({ browserWindow, store, session, library });
  return { store, session, library, address, playUntil };
}

/** Presses Run, watches to the end, and returns the terminal's entries for the block. */
async function run(block) {
  const app = openNotes(/^#\/s\/([\w-]+)/.exec(block.stepLink)[1]);
  await runCommands(app, block, block.id);
  // A watch never ends.
  const end = getPresentTime(app.store.getState()) + 10e6;
  await app.playUntil(({ instant }) => instant.at > end);
  const state = app.store.getState();
  const transcript = await app.session.query('transcript', { at: getPresentTime(state) });
  app.session.close();
  const entries = transcript.filter(({ isOwn }) => isOwn);
  const output = entries.flatMap(({ chunks }) => chunks.map(({ text }) => text)).join('');
  return { state, entries, output };
}

test('each block of commands has a promise, or says that it is not simulated', () => {
  expect(COMMANDS.map(({ id }) => id)).toEqual(Object.keys(PROMISES));
  const absent = BLOCKS.filter(({ kind }) => kind === 'notSimulated');
  expect(absent.map(({ text }) => text.split(' ')[0])).toEqual(['cqlsh', 'redis-cli']);
});

test('the Korean notes run the same commands on the same clusters', () => {
  const [en, ko] = [BLOCKS, listBlocks('ko')].map((blocks) =>
    blocks.map(({ kind, text, stepLink }) => [kind, stepLink, text.replace(/^#.*\n/gm, '')]),
  );
  expect(ko).toEqual(en);
});

test('a block names its lesson unless it runs on the figure’s cluster', () => {
  const find = (section) => COMMANDS.find(({ id }) => id === section);
  expect(find('filtering')).toMatchObject({
    lessonTitle: null,
    stepLink: expect.stringMatching(/&set=.*,run$/),
  });
  for (const lang of ['en', 'ko']) {
    const { lessonTitle } = listBlocks(lang).find(({ id }) => id === 'options');
    expect(lessonTitle).toBe(findShippedScenario('static-pods').title[lang]);
  }
});

test.each(COMMANDS)('Run in $id shows what the text promises', async (block) => {
  const { state, entries, output } = await run(block);
  for (const promise of PROMISES[block.id]) expect(output).toMatch(promise);
  expect(output).not.toContain('Warning: Orrery');
  expect(entries.filter(({ line }) => / {2}|\\/.test(line))).toEqual([]);
  expect(consoleStore.getState().rejectedLine).toBeNull();
  expect(window.history.pushState).toHaveBeenCalled();
  expect(state.view.dock).toBe('terminal');
  expect(state.place).toMatchObject({ notice: null, whatIf: { notesSection: block.id } });
});

test.each([
  ['name', 'members.4,zones.3', /-\+\n(?:.* started .*\n){4}\+-/],
  ['checks', 'sender.ann,bob.get,quota.3', /limited: pods=3/],
  ['filtering', 'resource.disk,node.new-node', /assigned default\/train to new-node/],
  [
    'taints',
    'effect.NoExecute,toleration.t4,selector.gpu',
    /^node.gpu-node modified.*train +<none>/s,
  ],
])('Run in %s uses the setting %s that the reader has chosen', async (id, set, promise) => {
  const section = listSections(readNotes('en')).find((it) => it.id === id);
  const setting = parseSetting(section.figure, `${set},run`);
  const [block] = withFigureSetting(section, setting).code;
  const { state, output } = await run({ id, ...block });
  expect(state.place.whatIf.trial.setting).toEqual(setting);
  expect(output).toMatch(promise);
});

test("a setting leaves alone the commands on another lesson's cluster", () => {
  const section = listSections(readNotes('en')).find(({ id }) => id === 'options');
  expect(withFigureSetting(section, [1, 1, 1]).code).toEqual(section.code);
});

test('nothing is typed into a what-if that the reader has opened meanwhile', async () => {
  const app = openNotes('stale-read', 'log-replication');
  const running = runCommands(
    app,
    COMMANDS.find(({ id }) => id === 'cap'),
    'cap',
  );
  await app.address.open('#/s/log-replication?s=logs&whatif=0s', {});
  await running;
  expect(app.store.getState().run.input.actions).toEqual([]);
  app.session.close();
});
