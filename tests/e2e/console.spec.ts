import type { Page } from '@playwright/test';
import { ROTATING } from './support/plainTest';
import {
  expect,
  expectAccessible,
  getFingerprint,
  getTraceFingerprint,
  loadNodeModel,
  open,
  openAsNewVisitor,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

const field = (page: Page) => page.locator('[data-console] textarea');
const outputs = (page: Page) => page.locator('[data-output]');

async function type(page: Page, text: string): Promise<void> {
  await field(page).fill(text);
  await field(page).press('Enter');
  await expect(page.locator('[data-console]')).toHaveAttribute('data-console', 'ready');
}

async function showResult(page: Page): Promise<void> {
  await chooseFromMenu(page, 'Other controls', 'Real time');
  await waitUntilReady(page);
  await expect.poll(async () => (await snapshot(page)).playback).toBe('paused');
}

/** Gets the API server's response to a plain request, bypassing the console. */
async function requestStatus(path: string): Promise<{ reason: string; message: string }> {
  const { parseScenario, createHistory } = await loadNodeModel();
  const read = parseScenario(`{
    apiVersion: orrery/v1, kind: Scenario, metadata: { name: a, title: { en: a, ko: a } }, until: 4s,
    cluster: { nodes: 1, etcd: { members: 1 } }, timeline: [{ at: 3s, do: request, method: GET, path: ${path} }] }`);
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  const history = await createHistory({ scenario: read.scenario, seed: 1, actions: [] });
  history.complete();
  const answer = [...history.iterateEvents()].findLast(
    ({ to, kind }) => to === 'kubectl/kubectl' && kind === 'message',
  );
  if (answer === undefined) throw new Error('the API server has not answered');
  return (answer.body as unknown as { body: { reason: string; message: string } }).body;
}

test(
  'commands stay on one branch, extend the run, and replay from the link',
  ROTATING,
  async ({ reloading: page }) => {
    await open(page, '#/s/playground?lang=en&t=55s');
    await expect(page.locator('.tty-empty')).toContainText('kubectl create deployment');
    await type(page, 'kubectl create deployment web --image=nginx\nsleep 8\nkubectl get pod nope');
    await field(page).fill('kubectl get po w');
    await field(page).press('Tab');
    await expect(field(page)).toHaveValue(/^kubectl get po web-\w+-\w+ $/);
    await field(page).press('Enter');
    await expect(outputs(page).last()).toContainText('Running');
    await expect(page.locator('[data-changed="true"]')).toHaveCount(1);
    expect(await snapshot(page)).toMatchObject({ branches: [{}, { name: 'B', actions: 4 }] });

    const { reason, message } = await requestStatus('/api/v1/namespaces/default/pods/nope');
    await expect(outputs(page).nth(2)).toHaveText(`Error from server (${reason}): ${message}`);

    await showResult(page);
    await expect(page).toHaveURL(/t=65\.\d+s/);
    const before = [await getFingerprint(page), await outputs(page).allTextContents()] as const;
    await expect(page).toHaveURL(new RegExp(`h=${await getTraceFingerprint(page)}`));
    await page.reload();
    await waitUntilReady(page);
    await expect(outputs(page)).toHaveText(before[1]);
    expect(await getFingerprint(page)).toBe(before[0]);

    await page.locator('[data-changed]').nth(1).click();
    await expect(outputs(page)).toHaveCount(2);
  },
);

test('a command waits for the previous one, and is refused if that never ends', async ({
  page,
}) => {
  await open(page, '#/s/playground?lang=en');
  await expect(field(page)).toBeFocused();
  await type(page, 'kubectl create deployment web --image=nginx:broken');
  await type(page, 'kubectl rollout status deploy/web --timeout=5s');
  await type(page, 'kubectl rollout status deploy/web');
  await expect(outputs(page).nth(1)).toContainText('timed out waiting for the condition');
  await type(page, 'kubectl set image deploy/web nginx=nginx');
  await expect(page.locator('[data-refused]')).toContainText('deploy/web has not ended');
});

test("etcdctl shows the scenario's commands, watch events, and a refusal", async ({ page }) => {
  await open(page, '#/s/disaster?lang=en&t=25s');
  await page.keyboard.press('`');
  await expect(outputs(page).last()).toHaveText('blue');
  await type(page, 'watch color\nput color green');
  const watch = page.locator('[data-command="etcdctl watch color"] [data-output]');
  await type(page, '');
  await expect(watch).toHaveText('PUT color green');
  await field(page).press('Control+c');
  await expect(watch).toHaveText('PUT color green ^C');
  await type(page, 'get a --endpoints e9');
  await expect(page.locator('[data-refused]')).toContainText('there is no member e9');
  await expectAccessible(page);
  await field(page).press('ArrowUp');
  await expect(field(page)).toHaveValue('get a --endpoints e9');
  await field(page).press('Control+l');
  await expect(outputs(page)).toHaveCount(0);
});

test('explain loads the descriptions of fields', async ({ page }) => {
  await open(page, '#/s/playground?lang=en&t=10s');
  await type(page, 'kubectl explain pod.spec.containers.livenessProbe.periodSeconds');
  await expect(outputs(page).last()).toContainText('How often (in seconds) to perform the probe.');
});

test('a shell in a container takes lines at its own prompt, and replays from the link', async ({
  page,
}) => {
  await open(page, '#/s/playground?lang=en');
  const prompt = page.locator('.tty-prompt');
  await type(page, 'kubectl run box -it --rm --image=busybox:1.36 -- sh\ncd /tmp\necho hi > a');
  await expect(prompt).toHaveAttribute('data-prompt', '/tmp # ');
  await type(page, 'cat a');
  await expect(outputs(page).last()).toContainText('/tmp # cat a\nhi\n');

  await showResult(page);
  await expect(page).toHaveURL(new RegExp(`h=${await getTraceFingerprint(page)}`));
  await openAsNewVisitor(page, page.url());
  await expect(outputs(page).last()).toContainText('/tmp # cat a\nhi\n');
  await field(page).press('Control+d');
  await expect(outputs(page).last()).toContainText('pod "box" deleted from default namespace');
  await expect(prompt).not.toHaveAttribute('data-prompt');
});

test('jq is fetched on demand, and a paste stops at what is not simulated', async ({ page }) => {
  await open(page, '#/s/playground');
  await type(page, 'echo "a << b" $((1<<2))');
  await expect(outputs(page).last()).toHaveText('a << b 4');
  await type(page, 'kubectl get ns default -o json | jq -r .kind');
  await expect(outputs(page).last()).toHaveText('Namespace');
  await type(page, 'helm list 2>/dev/null\necho after');
  await expect(page.getByText('so the rest was not run').first()).toBeVisible();
});
