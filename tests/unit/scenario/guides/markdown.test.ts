import { expect, test } from 'vitest';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { listCodeBlocks } from '../../../../src/scenario/guides/questions';
import type { GuideElement, GuideNode } from '../../../../src/scenario/guides/types';
import { withFences } from './support';

const listBlocks = (text: string) => listCodeBlocks(parseGuideText(withFences(text)));
const listCommands = (text: string) =>
  listBlocks(text).flatMap(({ guideLines }) =>
    guideLines.map((guideLine) => ('command' in guideLine ? guideLine.command : guideLine)),
  );
const listElements = (nodes: readonly GuideNode[]): GuideElement[] =>
  nodes.flatMap((node) =>
    typeof node !== 'string' && node.kind === 'element'
      ? [node, ...listElements(node.children)]
      : [],
  );
const toText = (nodes: readonly GuideNode[]): string =>
  nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      if (node.kind === 'code') return node.text;
      return node.kind === 'element' ? toText(node.children) : '';
    })
    .join('');

test.each([
  [
    'plain rows and comments',
    '~~~bash\n# look\nls\n\nk get po # all\n~~~',
    ['ls', 'k get po # all'],
  ],
  [
    'prompts with output',
    '~~~console\n$ k get ns\nNAME\nls\n$ pwd\n/root\n~~~',
    ['k get ns', 'pwd'],
  ],
  [
    'other prompts',
    '~~~\nroot@cp:~# ls\ncontrolplane $ pwd\n[me@a ~]$ id\n~~~',
    ['ls', 'pwd', 'id'],
  ],
  ["root's prompt", '~~~sh\n# kubectl get po\nNAME  READY\n# ls\n~~~', ['kubectl get po', 'ls']],
  ['a command in a comment', '~~~sh\n# kubectl delete ns a\nls\n~~~', ['ls']],
  [
    'continued rows',
    '~~~sh\n$ k run a \\ \n  --image=b\npod/a created\n~~~',
    ['k run a   --image=b'],
  ],
  ["Bash's second prompt", '~~~sh\n$ cat <<E\n> a\n> E\na\n~~~', ['cat <<E\na\nE']],
  ['a redirection in a continued row', '~~~sh\n$ ls \\\n> out\n~~~', ['ls > out']],
  [
    'a loop',
    '~~~sh\nfor i in 1 2; do\n  echo $i\ndone\n~~~',
    ['for i in 1 2; do\n  echo $i\ndone'],
  ],
  [
    'a here-document',
    "~~~sh\ncat <<'E'\n$ a\nKind: b\nE\nls\n~~~",
    ["cat <<'E'\n$ a\nKind: b\nE", 'ls'],
  ],
  [
    'output without prompts',
    '~~~bash\nk get po\nNAME  AGE\na-1   5s\nls\nadmin\n~~~',
    ['k get po', 'ls'],
  ],
  [
    'short commands',
    '~~~bash\nls\nhostname\nclear\nistioctl install\n~~~',
    ['ls', 'hostname', 'clear', 'istioctl install'],
  ],
  ['a key and a URL as output', '~~~sh\nls\na/1\npwd\nhttps://a.example/b\n~~~', ['ls', 'pwd']],
  ['a script after a command', '~~~sh\nls\nhack/up.sh\n~~~', ['ls', 'hack/up.sh']],
  ['YAML that is called bash', '~~~bash\nspec:\n  command:\n  - ls\n~~~', []],
  ['output without a language', '~~~\nfoo\nls\n~~~', []],
  ['commands without a language', '    kubectl get po', ['kubectl get po']],
  ['other languages', '~~~text\nls\n~~~\n~~~bash norun\nls\n~~~\n~~~python\nls\n~~~', []],
  [
    'a list and a quotation',
    '1. a\n   - b\n     ~~~sh\n     ls\n     ~~~\n\n> ~~~sh\n> pwd\n> ~~~',
    ['ls', 'pwd'],
  ],
  [
    'details without empty lines',
    '<details><summary>a</summary>\n~~~sh\nls\n~~~\n</details>',
    ['ls'],
  ],
  ['indented details', '<details>\n\n    ~~~\n    foo\n    ~~~{{exec}}\n\n</details>', ['foo']],
  ['a comment', '<!--\n\n~~~sh\nls\n~~~\n-->', []],
  ['a sample beside marks', '~~~sh\nubuntu $ ls\n~~~\n`pwd`{{exec}}', ['pwd']],
  ['a $ block beside marks', '~~~sh\n$ ls\na\n~~~\n`pwd`{{exec}}', ['ls', 'pwd']],
  ['a group', '~~~bash\n{\n  # make it\n  swapoff -a\n}\n~~~', ['{\n  # make it\n  swapoff -a\n}']],
  ['a group without a language', '~~~\n{\n  mkdir a\n}\n~~~', ['{\n  mkdir a\n}']],
  ['a group after output', '~~~sh\nls\nNAME\n{\n  pwd\n}\n~~~', ['ls', '{\n  pwd\n}']],
  [
    'a group on one row',
    '~~~\n{ ls; }\n~~~\n~~~sh\nls\nNAME\n{ pwd; }\n~~~',
    ['{ ls; }', 'ls', '{ pwd; }'],
  ],
  ['a group in a group', '~~~sh\n{\n{\nls\n}\n}\n~~~', ['{\n{\nls\n}\n}']],
  ['JSON after a command', '~~~sh\ncat a\n{\n  "a": 1\n}\n~~~\n~~~sh\n{\n}\n~~~', ['cat a']],
  ['pre', '<pre>\nls &amp;&amp; pwd\n</pre>', ['ls && pwd']],
  [
    "Killercoda's marks",
    '`a`{{exec}} `b`{{copy}} `c`\n~~~\nFoo\n~~~{{exec}}\n~~~\nls\n~~~{{}}',
    ['a', 'Foo'],
  ],
])('commands are found among %s', (_, text, commands) => {
  expect(listCommands(text)).toEqual(commands);
});

test('each command knows its line, and whether it has a placeholder', () => {
  const [block] = listBlocks('a\n\n~~~sh\nk logs <pod-name>\n\necho "<h1>" \\\n x\ncat <a >b\n~~~');
  expect(block?.guideLines).toEqual([
    { line: 4, command: 'k logs <pod-name>', hasPlaceholder: true },
    { line: 6, command: 'echo "<h1>"  x' },
    { line: 8, command: 'cat <a >b' },
  ]);
});

test('a synopsis may have nothing but the program before its brackets', () => {
  expect(listBlocks('~~~sh\netcd [flags]\n~~~')[0]?.guideLines).toMatchObject([
    { hasPlaceholder: true },
  ]);
});

const POD = '~~~yaml\napiVersion: v1\nkind: Pod\n~~~\n';
const run = (line: string) => `~~~sh\n${line}\n~~~\n`;

test.each([
  ['the command after it', POD + run('k apply -f a.yaml'), ['a.yaml']],
  ['the editor before it', run('vi b.yaml') + POD, ['b.yaml']],
  ['its comment', POD.replace('api', '# c.yaml\napi'), ['c.yaml']],
  [
    'the text before it',
    `a.yaml:\n${POD}b.yaml:\n${POD}${run('k apply -f b.yaml -f a.yaml')}`,
    ['a.yaml', 'b.yaml'],
  ],
  [
    'the text before it, if it is a patch',
    `Create \`p.json\`:\n~~~json\n{"spec": {}}\n~~~\n${run('k patch po a --patch-file p.json')}`,
    ['p.json'],
  ],
  [
    'nothing, if no text names the patch',
    `~~~yaml\nspec: {}\n~~~\n${run('k patch po a --patch-file p.yaml')}`,
    [],
  ],
  [
    'nothing, if it is a part of a manifest',
    `In a.yaml:\n~~~yaml\nspec: {}\n~~~\n${run('k apply -f a.yaml')}`,
    [],
  ],
  ['nothing, if two could be meant', POD + POD + run('k apply -f a.yaml'), []],
  ['nothing, if it is an excerpt', POD.replace('Pod', 'Pod\n...') + run('k apply -f a.yaml'), []],
  ['nothing, if it is output', run('k get po a -o yaml') + POD + run('k apply -f a.yaml'), []],
  ['nothing, if a command writes the file', POD + run('ls > a.yaml\nk apply -f a.yaml'), []],
])('a manifest is saved under the name from %s', (_, text, names) => {
  const saved = listCommands(text).filter((command) => String(command).startsWith('cat >'));
  expect(saved.map((command) => String(command).split(' ')[2])).toEqual(names);
});

test('no script, handler, style or address of another origin is left to load', () => {
  const nodes = parseGuideText(
    `<script>alert(1)</script>

<img src="https://example.org/a.png" onerror="alert(1)"> ![b](//example.org/b.png) ![c](own.png)
<img src="data:text/html;base64,AA=="> <img srcset="https://example.org/a.png 2x">
[a](javascript:alert(1)) <a href=" jAva&#9;script:alert(1)" style="color: red">b</a> [c](../up.md)
<iframe src="https://example.org"></iframe><svg onload="alert(1)"><form action="/x"><base href="/">
<guide-snippet></guide-snippet> <div style="background: url(https://example.org)" id="root">d</div>
[e](https://example.org/e)`,
    { file: 'a/lab.md', pictures: [{ path: 'a/own.png', url: 'data:image/png;base64,AA==' }] },
  );
  const elements = listElements(nodes);
  expect([...new Set(elements.map(({ tag }) => tag))].sort()).toEqual([
    'a',
    'div',
    'em',
    'img',
    'p',
  ]);
  expect(
    elements.flatMap(({ tag, attributes }) =>
      Object.entries(attributes).map((it) => `${tag} ${it}`),
    ),
  ).toEqual([
    'a href,https://example.org/a.png',
    'img src,data:image/png;base64,AA==',
    'img alt,c',
    'a href,https://example.org/e',
  ]);
});

test('tables, Korean and words in angle brackets stay', () => {
  const nodes = parseGuideText('| 이름 |\n|---|\n| <pod-name> & `a` |');
  expect(
    listElements(nodes)
      .map(({ tag }) => tag)
      .join(),
  ).toBe('table,thead,tr,th,tbody,tr,td,code');
  expect(toText(nodes).trim()).toBe('이름<pod-name> & a');
});

test('a summary is a child of its details, and deep nesting is flattened', () => {
  const [details] = listElements(
    parseGuideText('<details>\n\n<summary>a</summary>\n\nb\n\n</details>'),
  );
  const children = details?.children.flatMap((child) => (Object(child).tag as string) ?? []);
  expect(children).toEqual(['summary', 'p']);
  expect(listElements(parseGuideText(`${'<b>'.repeat(20_000)}a`)).length).toBeLessThan(50);
});
