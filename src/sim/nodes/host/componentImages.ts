/** Recognizes the images of the cluster's own programs. */

import { memoizeByText } from '../../base/kernel/memoize';
import { findClosestMatch } from '../../base/text/suggest';
import { NEWEST_VERSION } from '../../kube/api/release';
import type { ComponentName, SystemProgramName } from '../../kube/config/machineSpec';
import { COMPONENT_NAMES } from '../../kube/config/topology';

const IMAGE_PATTERN = /^(?:registry\.k8s\.io|k8s\.gcr\.io)\/([^/:@]+)(?::([^@]+))?$/;

export const getImageComponent = memoizeByText((image): ComponentName | '' => {
  const repository = IMAGE_PATTERN.exec(image)?.[1];
  return COMPONENT_NAMES.find((name) => name === repository) ?? '';
});

/** etcd's image also has its clients. */
export const isEtcdClient = (path = ''): boolean => /(^|\/)etcd[cu]tl$/.test(path);

export const isShell = (path = ''): boolean => /^(\/bin\/)?(ba)?sh$/.test(path);

const COREDNS_IMAGE =
  /^((registry\.k8s\.io|k8s\.gcr\.io)\/(coredns\/)?|(docker\.io\/)?coredns\/)coredns([:@]|$)/;

export function getImageProgram(image: string): SystemProgramName | '' {
  if (COREDNS_IMAGE.test(image)) return 'coredns';
  return IMAGE_PATTERN.exec(image)?.[1] === 'kube-proxy' ? 'kube-proxy' : getImageComponent(image);
}

/** Whether the name of a system program's image is misspelled, or its tag names no release. */
export function isUnpublishedImage(image: string): boolean {
  const [, repository = '', tag = ''] = IMAGE_PATTERN.exec(image) ?? [];
  const component = getImageProgram(image);
  if (image.startsWith('registry.k8s.io/coredns/'))
    return !/\/coredns(:v1\.(\d|1[0-4])\.\d$|(:.*)?@)/.test(image);
  if (component === 'coredns' || image.includes('@')) return false;
  if (component === '')
    return findClosestMatch(repository, [...COMPONENT_NAMES, 'kube-proxy'], 2) !== null;
  if (component === 'etcd') return !/^(3\.\d\.\d\d?-\d|v3\.\d\.\d\d?)$/.test(tag);
  return !(Number(/^v1\.(\d\d)\.[12]?\d$/.exec(tag)?.[1]) <= NEWEST_VERSION.minor);
}
