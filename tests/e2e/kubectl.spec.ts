import { formatLink } from '../../src/protocols/link/link';
import { expect, open, test } from './support/test';

test('scaling from the palette runs kubectl scale and shows its output', async ({ page }) => {
  await open(page, '#/s/replicas-heal?t=12s&mode=explore');
  await page.keyboard.press('/');
  await page.locator('[cmdk-input]').fill('scale replicaset');
  await page.keyboard.press('Enter');
  const last = page.locator('[data-command]').last();
  await expect(last).toContainText('kubectl scale replicaset web --replicas=4');
  await expect(last).toContainText('replicaset.apps/web scaled');
});

test('an object that the API server rejects is reported with its path', async ({ page }) => {
  const configMap = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'mode' } };
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'refused', title: 'Refused' },
    until: '6s',
    cluster: { nodes: 1 },
    objects: [configMap, { ...configMap, metadata: { name: 'other' }, datta: {} }],
  };
  await open(page, await formatLink({ route: { kind: 'custom', document }, view: {} }));
  await expect(page.locator('[data-notice=doubts]')).toContainText(
    'objects[1].datta: ConfigMap in version "v1" cannot be handled as a ConfigMap: strict decoding error: unknown field "datta"',
  );
});
