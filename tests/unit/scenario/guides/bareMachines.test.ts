import { expect, test } from 'vitest';
import { readTexts, toScenario } from './support';

const CLONE = '~~~bash\ngit clone --depth 1 \\\n  https://github.com/a/by-hand.git\n~~~\n';
const LOGINS =
  'From the jumpbox:\n~~~bash\nfor n in node-0 node-1; do ssh root@$n true; done\n~~~\n';
const FILE_URL = 'https://github.com/a/by-hand/raw/HEAD/list.txt';
const LIST = 'https://dl.k8s.io/v1.33.2/bin/linux/arm64/kube-apiserver\n';

function readKube(folder: string, text: string) {
  const { guides } = readTexts({ [`${folder}/docs/lab.md`]: text, [`${folder}/list.txt`]: LIST });
  return toScenario(guides[0]?.document ?? {}).cluster.kube;
}

test("a guide that uses the bare machines' names starts on them, with the release that it downloads", () => {
  const kube = readKube('by-hand-main', CLONE + LOGINS);
  expect(kube?.controlPlane).toMatchObject({ isBare: true, terminal: 'jumpbox' });
  expect(kube?.release).toMatchObject({ minor: 33, patch: 2 });
  expect(kube?.urls).toEqual({ [FILE_URL]: LIST });
});

test('two node names are not enough, and another repository is not the opened folder', () => {
  const kube = readKube('course', CLONE + LOGINS.replace('jumpbox', 'server'));
  expect(kube?.controlPlane?.isBare).toBeUndefined();
  expect(kube?.urls).toBeUndefined();
});
