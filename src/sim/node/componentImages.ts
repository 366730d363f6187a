/** Recognizes the images of the cluster's own programs. */

import { memoizeByText } from '../kernel/memoize';
import { NEWEST_VERSION } from '../kube/release';
import { findClosestMatch } from '../text/suggest';
import { COMPONENT_NAMES } from './topology';
import type { ComponentName } from './types';

const IMAGE_PATTERN = /^(?:registry\.k8s\.io|k8s\.gcr\.io)\/([^/:@]+)(?::([^@]+))?$/;

export const getImageComponent = memoizeByText((image): ComponentName | '' => {
  const repository = IMAGE_PATTERN.exec(image)?.[1];
  return COMPONENT_NAMES.find((name) => name === repository) ?? '';
});

/** Whether the name of a component's image is misspelled, or its tag names no release. */
export function isUnpublishedImage(image: string): boolean {
  const [, repository = '', tag = ''] = IMAGE_PATTERN.exec(image) ?? [];
  const component = getImageComponent(image);
  if (component === '') return findClosestMatch(repository, COMPONENT_NAMES, 2) !== null;
  if (component === 'etcd') return !/^(3\.\d\.\d\d?-\d|v3\.\d\.\d\d?)$/.test(tag);
  return !(Number(/^v1\.(\d\d)\.[12]?\d$/.exec(tag)?.[1]) <= NEWEST_VERSION.minor);
}
