import { expect, test } from 'vitest';
import { parseGuideText } from '../../../../src/scenario/guides/markdown';
import { listCodeBlocks } from '../../../../src/scenario/guides/questions';
import { rehearseGuide } from '../../../../src/scenario/guides/rehearse';
import { formatGuideProblem, type GuideNode } from '../../../../src/scenario/guides/types';
import { readOnlyGuide, readTexts } from './support';

function joinLeadingText([first, ...rest]: readonly GuideNode[]): string {
  return typeof first === 'string' ? first + joinLeadingText(rest) : '';
}

/** Writes the tree in short, as in `p(Some em(text))`. */
function outline(nodes: readonly GuideNode[]): string {
  const pieces = nodes.map((node, i) => {
    // The HTML parser splits a text at each entity.
    if (typeof node === 'string' && typeof nodes[i - 1] === 'string') return '';
    if (typeof node === 'string') return joinLeadingText(nodes.slice(i)).trim();
    if (node.kind === 'code') return `${node.file ?? node.language}[${node.text}]`;
    if (node.kind !== 'element') return node.kind;
    const name = node.widget ? Object.values(node.widget).filter(String).join(':') : node.tag;
    return `${name}${node.link ?? ''}(${outline(node.children)})`;
  });
  return pieces.filter(Boolean).join(' ');
}

const render = (page: string, files: Record<string, string> = {}) =>
  readOnlyGuide({ 'site/page.md': page, ...files })
    .parts.map(({ text }) => outline(parseGuideText(text.en)))
    .join(' | ');

test.each([
  ['a {{< note >}}b{{< /note >}} c', 'p(a) alert:note:Note(p(b)) p(c)'],
  [
    '{{% alert title="A <b>" color="warning" %}}\n- b\n{{% /alert %}}\nc',
    'alert:warning:A <b>(ul(li(b))) p(c)',
  ],
  [
    '1. a\n   {{< caution >}}\n   b\n   {{</caution>}}\n2. c',
    'ol(li(a alert:caution:Caution(b)) li(c))',
  ],
  ['한국어 문서 {{<warning>}}b{{</warning>}}', 'p(한국어 문서) alert:warning:경고(p(b))'],
  [
    '| a |\n|-|\n| {{< note >}}b{{< /note >}} |',
    'table(thead(tr(th(a))) tbody(tr(td(alert:note:Note(b)))))',
  ],
  [
    '{{< glossary_tooltip text="Pods"\n term_id="pod" >}} {{< glossary_tooltip term_id="job" >}}',
    'p(Pods Job)',
  ],
  ['a{{< comment >}}b{{< /comment >}}{{< odd x=1 />}} {{< odd >}}*c*{{< /odd >}}', 'p(a em(c))'],
  [
    '{{< highlight yaml "linenos=false" >}}\n  a:\n    b: 1\n{{< /highlight >}}',
    'yaml[a:\n  b: 1]',
  ],
  ['[a]({{< relref "b c.md#d" >}}) [e]({{< ref "javascript:f()" >}})', 'p(ab%20c.md#d(a) e)'],
  [
    '{{< feature-state for_k8s_version="v1.2" state="beta" >}}',
    'p(strong(Feature state:) code(Kubernetes v1.2 [beta]))',
  ],
  [
    '---\nkubeVersion: 1.33.2\n---\n~~~sh\nv{{< skew currentVersionAddMinor -1 "-" >}} {{< skew currentPatchVersion >}} {{< param "version" >}}\n~~~',
    'sh[v1-32 1.33.2 v1.33]',
  ],
  [
    '`{{< note >}}` {{</* note */>}}\n~~~md\n{{< note >}}\n~~~',
    'p(code({{< note >}}) {{< note >}}) md[{{< note >}}]',
  ],
  [
    '> [!TIP]\n> a\n\n> [!ODD]\n\n- [ ] b\n- [x] c',
    'alert:tip(p(a)) blockquote(p([!ODD])) ul(li(task:false() b) li(task:true() c))',
  ],
  [
    '## A\nb[^x] [^none]\n## C\nd\n\n[^x]: word\n[^y]: unused',
    'p(b sup(a#fn:1(1)) [^none]) footnotes(ol(li(a() word))) | p(d)',
  ],
])('%j is rendered', (page, expected) => {
  expect(render(page)).toBe(expected);
});

test.each([
  ['Text', ['Before you begin', 'Cleaning up']],
  ['한국어로 쓴 문서', ['시작하기 전에', '정리하기']],
])("headings are in the page's language, and a note's own starts no part: %s", (text, titles) => {
  const page = `---\ntitle: T\n---\n<!-- overview -->\n## {{% heading "prerequisites" %}}\n${text}\n{{< note >}}\n## Inner\n{{< /note >}}\n{{% capture cleanup %}}\na\n{{% /capture %}}`;
  expect(readOnlyGuide(page).parts.map(({ title }) => title.en)).toEqual(titles);
});

test('of several tabs, only that for Linux is played', () => {
  const tab = (name: string) =>
    `  {{< tab name="${name}" codelang="bash" >}}\n  echo ${name}\n  {{< /tab >}}\n`;
  const [part] = readOnlyGuide(
    `- a\n  {{< tabs >}}\n${tab('macOS')}${tab('Linux')}  {{< /tabs >}}`,
  ).parts;
  const nodes = parseGuideText(part?.text.en ?? '');
  expect(outline(nodes)).toBe(
    'ul(li(a tabs(tab:macOS(bash[echo macOS]) tab:Linux(bash[echo Linux]))))',
  );
  expect(listCodeBlocks(nodes).map(({ text }) => text)).toEqual(['echo Linux']);
});

test("samples, includes, URLs and parameters come from the nearest of the site's folders", () => {
  const url = 'https://k8s.io/examples/pods/a.yaml';
  const files = {
    'site/ko/docs/page.md': `{{< include "intro" >}}\n{{% code_sample file="pods/a.yaml" %}}\n{{< codenew file="b.txt" >}}\n${url} {{< psubstr tag 1 >}}`,
    'site/ko/docs/_index.md': '---\ncascade: {tag: v9}\n---\nIndex',
    'site/ko/includes/intro.md': '---\ntitle: x\n---\nOne\n\nTwo',
    'site/ko/examples/pods/a.yaml': 'a: ko\nb: 1\n',
    'site/en/examples/pods/a.yaml': 'a: en',
    'site/de/examples/b.txt': 'de',
    'site/en/examples/b.txt': 'en',
  };
  const { guides } = readTexts(files);
  expect(guides.map(({ id }) => id)).toEqual(['ko-docs-index', 'ko-docs-page']);
  const { parts, scenario, warnings } = readOnlyGuide(files, 'ko-docs-page');
  expect(outline(parseGuideText(parts[0]?.text.en ?? ''))).toBe(
    `p(One) p(Two) a.yaml[a: ko\nb: 1] b.txt[en] p(a(${url}) 9)`,
  );
  expect(parts[0]?.fileLines?.slice(-4)).toEqual([3, 3, 3, 4]);
  expect(scenario.cluster.kube?.urls).toEqual({ [url]: 'a: ko\nb: 1\n' });
  expect(warnings).toEqual([]);
});

test('a missing sample is named, with its line and a fix', () => {
  const page =
    '{{< include "task-tutorial-prereqs.md" >}}\n{{% code_sample file="a.yaml" %}}\nhttps://kubernetes.io/examples/b.yaml';
  expect(readOnlyGuide(page).warnings.map(formatGuideProblem)).toEqual([
    expect.stringMatching(/^lab.md:2: examples\/a.yaml is not among the files; put/),
    expect.stringMatching(/^lab.md:3: examples\/b.yaml is not among the files; put/),
  ]);
  expect(render(page)).toContain('alert:warning:Missing file(p(code(a.yaml) is not among');
});

const include = (name: string | number) => `{{< include "${name}.md" >}}\n`;
const DOUBLING = Object.fromEntries(
  Array.from({ length: 9 }, (_, i) => [`includes/${i}.md`, include(i + 1).repeat(9)]),
);

test.each<[string, Record<string, string>, RegExp]>([
  [
    include('a'),
    { 'includes/a.md': `b\n${include('a')}` },
    /^includes\/a.md:2: the includes loop: lab.md → /,
  ],
  [include(0), DOUBLING, /^includes\/\d.md:\d: .*more than 300 files/],
  [include('../up'), {}, /^lab.md:1: ..\/up.md is outside/],
  ['\n{{< codenew file="../../etc/passwd" >}}', {}, /^lab.md:2: .* is outside/],
  [include('https://example.org/a'), {}, /^lab.md:1: .* is outside/],
  ['{{< a >}}'.repeat(50) + '{{< /a >}}'.repeat(50), {}, /^lab.md:1: shortcodes are nested/],
])('a page that loops, explodes or leaves its folder is refused: %#', (page, files, message) => {
  const { problems } = readTexts({ 'lab.md': page, ...files });
  expect(problems.map(formatGuideProblem).join()).toMatch(message);
});

test("a shortcode's parameters cannot add a script, a handler or a remote picture", () => {
  const page = `{{< figure src="https://example.org/a.png" caption="<img src=x onerror=f()><script>f()</script>" >}}
{{< alert title="\\" onclick=\\"f()" >}}a{{< /alert >}} {{< link text="b" url="javascript:f()" >}}`;
  expect(render(page)).toBe(
    'p(a(https://example.org/a.png)) p(em(x) <script>f()</script>) alert:note:" onclick="f()(p(a)) p(b)',
  );
});

test('a sample that a page links to and then applies by its name is in the home folder', () => {
  const page = 'Save https://k8s.io/examples/x/a.yaml\n~~~sh\nkubectl apply -f a.yaml\n~~~';
  const { document } = readOnlyGuide({
    'page.md': `---\nweight: 1\n---\n${page}`,
    'examples/x/a.yaml': 'a',
    'examples/b.yaml': 'b',
  });
  expect(Object(document).timeline.at(-1).files).toEqual({ '/root/a.yaml': 'a' });
});

test.each([
  ['podName=$(kubectl get pods)', false],
  ["sudo apt-get install kubeadm='1.37.x-*'", true],
  ['kubectl get -f <파일|url>', true],
  ['curl "http://localhost:8001/api/v1/nodes/<node-name>/proxy"', true],
])('%s is a command, and has a placeholder: %s', (command, hasPlaceholder) => {
  const [block] = listCodeBlocks(parseGuideText(`~~~\n${command}\n~~~`));
  expect(block?.guideLines).toEqual([
    { line: 2, command, ...(hasPlaceholder && { hasPlaceholder }) },
  ]);
});

test('kubectl diff may find differences, and agnhost resolves a name by the search list', async () => {
  const { scenario } = readOnlyGuide(`~~~sh
kubectl create configmap a --dry-run=client -o yaml | kubectl diff -f -
kubectl run dns --image=registry.k8s.io/e2e-test-images/agnhost:2.39
kubectl exec dns -- nslookup kubernetes.default
~~~`);
  const { entries } = await rehearseGuide(scenario);
  expect(entries.map(({ status }) => status)).toEqual(['ok', 'ok', 'ok']);
  expect(entries[0]?.isExpectedError).toBe(true);
});
