import { expect, test } from 'vitest';
import { normalizeImageReference } from '../../../../../src/sim/nodes/host/imageRegistry';

const DIGEST = `@sha256:${'a'.repeat(64)}`;

test.each([
  ['nginx', 'docker.io/library/nginx:latest'],
  ['acme/shop', 'docker.io/acme/shop:latest'],
  ['docker.io/nginx:1', 'docker.io/library/nginx:1'],
  ['quay.io/shop', 'quay.io/shop:latest'],
  ['localhost/shop', 'localhost/shop:latest'],
  ['host:5000/shop', 'host:5000/shop:latest'],
  [`nginx:1${DIGEST}`, `docker.io/library/nginx${DIGEST}`],
])('the image %s is pulled as %s', (image, reference) => {
  expect(normalizeImageReference(image)).toBe(reference);
});
