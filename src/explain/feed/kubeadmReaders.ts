/**
 * Converts the progress notes that the simulated `kubeadm init`, `join` and `reset` record into
 * feed items, which the page describes with the sentences in `kubeadmTexts.ts`.
 */

import { capitalize } from '../../i18n/capitalize';
import { KUBEADM_NOTE, type KubeadmNote } from '../../sim/kube/contract/kubeadmSteps';
import { KUBEADM_TEXTS } from './kubeadmTexts';
import type { FeedItem, NoteReader } from './types';

export const isKubeadmFeedItem = ({ kind }: Pick<FeedItem, 'kind'>) => kind in KUBEADM_TEXTS;

/**
 * Matches the folder prefix that is removed from displayed paths, such as `/etc/kubernetes/pki/`.
 */
const KUBERNETES_FOLDER = /^.*\/(pki|manifests|kubernetes)\//;

export const KUBEADM_READERS: Readonly<Record<string, NoteReader>> = {
  [KUBEADM_NOTE](data, ctx) {
    const { step, node, names, number } = data as unknown as KubeadmNote;
    // `names` lists the files or objects of a kubeadm phase. For `blocked`, it holds the error
    // message.
    const [first = ''] = names;
    const shownNames = step === 'blocked' ? [] : names;
    ctx.report({
      kind: `kubeadm${capitalize(step)}`,
      actor: 'kubectl/kubeadm',
      node,
      names: shownNames.map((name) => name.replace(KUBERNETES_FOLDER, '')),
      latest: { number, message: first, ...(first.startsWith('/') && { file: first }) },
    });
  },
};
