import { expect, test } from 'vitest';
import { findMissingMachines } from '../../../../src/scenario/guides/missingMachines';
import { readOnlyGuide, readTexts, toScenario } from './support';

const findMissing = (script: string, info = 'bash') =>
  findMissingMachines(readOnlyGuide(`# Lab\n\n~~~${info}\n${script}\n~~~`).document);

test.each([
  ['ssh controlplane01\ndig +short controlplane01', 'controlplane01'],
  ['sudo ssh -i key -o StrictHostKeyChecking=no -p 22 me@master uptime', 'master'],
  ['for n in node01 node02; do scp a.crt $n:~/; done', 'node02'],
  ['for i in 0 1; do\n  ssh "worker-$i" true\ndone', 'worker-0 worker-1'],
  ['for n in w{01..02} w{a,b}; do ssh $n true; done', 'w01 w02 wa wb'],
  ['for i in $(seq 1 2); do ssh etcd$i true; done', 'etcd1 etcd2'],
  ['export ALL="a1 a2"\nfor n in $ALL; do rsync -a x root@$n:/x; done', 'a1 a2'],
  [`ALL=(b1 b2)\nfor n in "\${ALL[@]}"; do scp a \${n}:~/; done`, 'b1 b2'],
  ['ssh-copy-id $(whoami)@loadbalancer', 'loadbalancer'],
  ['TOKEN=$(ssh cp-2 cat token)', 'cp-2'],
])('%j lacks %s, which bare machines provide', (script, names) => {
  const missing = findMissing(script);
  expect(missing?.names.join(' ')).toBe(names);
  expect(toScenario(missing?.bareDocument ?? {}).cluster.kube?.controlPlane?.isBare).toBe(true);
  expect(findMissingMachines(missing?.bareDocument ?? {})).toBeNull();
});

test.each([
  'ssh node01 ls; scp a controlplane:/b',
  'ssh -T git@github.com; ssh 10.0.0.21; ssh localhost',
  'ssh <node-name>\nssh NODE\nssh user@host\nssh your-server',
  'ssh $NODE; ssh worker-$(cat number)',
  'minikube ssh docker ps; ssh-keygen -f key',
  'echo ssh master # ssh worker',
  'cat > notes <<EOF\nssh master\nEOF',
  'for n in admin proxy; do scp $n.crt node01:; done\nwhile read n; do ssh $n; done < list',
  'echo "10.0.0.21 worker" >> /etc/hosts\nssh worker',
  '$ ssh nope\nssh: Could not resolve hostname nope: Name or service not known',
])('%j raises no alarm', (script) => {
  expect(findMissing(script)).toBeNull();
});

test.each(['bash fails', 'bash norun'])('a block marked "%s" raises no alarm', (info) => {
  expect(findMissing('ssh master', info)).toBeNull();
});

test('courses of one title are told apart by their folders', () => {
  const paths = ['docs/1.md', 'docs/2.md', 'mac/docs/1.md', 'mac/docs/2.md'];
  const { guides } = readTexts(
    Object.fromEntries(paths.map((path, i) => [`way/${path}`, `# P${i}`])),
  );
  const titles = guides.map(({ title }) => title.en);
  expect(titles).toEqual(['way (docs)', 'way (mac/docs)', 'P0', 'P1', 'P2', 'P3']);
});
