/** Lists the images and files that an app expects to find on its nodes. */

import { asFields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { getImageNameError } from '../../sim/nodes/host/imageRegistry';
import { findFileType } from '../../sim/nodes/kubelet/hostFiles';
import { getField, listContainers, listWorkloads, toList } from './workloads';

export interface NodeContents {
  readonly images: readonly string[];
  /** A directory ends with a slash. */
  readonly paths: readonly string[];
}

/** The kubelet checks a hostPath volume of these types, and does not create it. */
const EXISTING_TYPES = ['Directory', 'File', 'Socket', 'CharDevice', 'BlockDevice'];

export function listNodeContents(manifests: readonly Manifest[]): NodeContents {
  const pods = listWorkloads(manifests).map(({ podSpec }) => podSpec);
  const images = pods
    .flatMap(listContainers)
    .filter(({ imagePullPolicy }) => imagePullPolicy === 'Never')
    .flatMap(({ image }) => (typeof image === 'string' && !getImageNameError(image) ? image : []));
  const paths = [
    ...pods.flatMap(({ volumes }) => toList(volumes)),
    ...manifests.filter(({ kind }) => kind === 'PersistentVolume').map(({ spec }) => spec),
  ].flatMap((volume) => {
    const { path, type } = asFields(getField(volume, 'hostPath'));
    if (typeof path !== 'string' || !path.startsWith('/')) return [];
    if (!EXISTING_TYPES.includes(String(type)) || findFileType(path, []) !== null) return [];
    return type === 'Directory' ? path.replace(/\/?$/, '/') : path;
  });
  return { images: [...new Set(images)], paths: [...new Set(paths)] };
}
