/**
 * In the Machines view, draws a machine's programs, configuration files and certificates as rows of
 * small labels (tags). Certificates are grouped and colored by the CA that signed them.
 */

import type { Lang } from '../../i18n/text';
import type { Area } from '../../viz/geometry';
import { createLabelMark } from '../../viz/kit/label';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import type { Mark, Tone } from '../../viz/marks';
import type { HandBuiltMachine } from './handBuiltModel';
import { machinesTexts } from './machinesTexts';
import { getIdentityFileId, groupBySigner, type Signer } from './signers';

const ROW_PITCH = 24;
const TAG_GAP = 4;
const LEGEND_GAP = 16;
const SIGNER_TONES: readonly Tone[] = ['apiserver', 'etcd', 'scheduler', 'controller-manager'];

/** Which of a disk's contents get a tag each. The others share a tag with their count. */
export type DiskDetail = 'everything' | 'certificates' | 'signers' | 'nothing';

export interface DiskContext {
  readonly lang: Lang;
  /** The keys of the signers on all machines, so that a signer has one color everywhere. */
  readonly signerKeys: readonly string[];
}

/** The tags end at the bottom of `bounds`, and may need more than its height. */
export function layoutDisk(
  context: DiskContext,
  machine: HandBuiltMachine,
  bounds: Area,
  detail: DiskDetail,
): { marks: Mark[]; height: number } {
  const places: { tag: TagItem; left: number; top: number }[] = [];
  let height = 0;
  for (const group of listTagGroups(context, machine, detail)) {
    // Each group starts a row.
    let left = bounds.width;
    for (const tag of group.map((item) => shortenToFit(item, bounds.width))) {
      const { width } = measureTag(tag);
      if (left + width > bounds.width) {
        left = 0;
        height += ROW_PITCH;
      }
      places.push({ tag, left, top: height - ROW_PITCH + TAG_GAP });
      left += width + TAG_GAP;
    }
  }
  const y = bounds.y + bounds.height - height;
  const marks = places.map(({ tag, left, top }) =>
    createTagMark(tag, { x: bounds.x + left, y: y + top }, 12, bounds.width),
  );
  return { marks, height };
}

/** A name such as `system:kube-controller-manager` is best recognized by its end. */
function shortenToFit(tag: TagItem, width: number): TagItem {
  return measureTag(tag).width > width
    ? { ...tag, text: tag.text.replace(/^.*:(kube-)?/, '…') }
    : tag;
}

function listTagGroups(
  context: DiskContext,
  machine: HandBuiltMachine,
  detail: DiskDetail,
): TagItem[][] {
  const {
    view: { name },
    contents: { identities },
  } = machine;
  const files = listFileTags(machine);
  const text = machinesTexts[context.lang].fileCount(files.length);
  const label = `${name}: ${files.map((file) => file.text).join(', ')}`;
  const fileCount: TagItem = {
    id: `${name} files`,
    entity: `about/machine/${name}`,
    text,
    label,
    tone: 'muted',
  };
  const shownFiles = detail === 'everything' || files.length < 2 ? files : [fileCount];
  if (detail === 'nothing' && identities.length > 0)
    return [[createCertificateCount(name, identities.length, context.lang)]];
  const signers = groupBySigner(identities);
  return [shownFiles, ...signers.map((signer) => listSignerTags(context, name, signer, detail))];
}

/**
 * Lists configuration files, and the programs that are not already drawn as a process (capsule).
 */
function listFileTags({ view, contents, capsules }: HandBuiltMachine): TagItem[] {
  const idlePrograms = Object.entries(contents.programs)
    .filter(([program]) => !capsules.some(({ component }) => component === program))
    .map(([, path]) => path);
  return [...idlePrograms, ...contents.settingFiles].map((path) => ({
    id: `file/${view.name}${path}`,
    label: `${view.name}: ${path}`,
    text: path === '/etc/hosts' ? path : path.replace(/.*\//, ''),
    tone: 'muted',
  }));
}

/** A solid tag for the signer, followed by a pale one of its color for each that it has signed. */
function listSignerTags(
  { lang, signerKeys }: DiskContext,
  node: string,
  { name, keyId, certificate, signed }: Signer,
  detail: DiskDetail,
): TagItem[] {
  const texts = machinesTexts[lang];
  const tone = SIGNER_TONES[signerKeys.indexOf(keyId)] ?? 'ink';
  const id = `${node} signer ${keyId}`;
  const machineCard = `about/machine/${node}`;
  const label = `${node}: ${texts.signedBy(name)}, ${texts.certificateCount(signed.length)}`;
  const entity = certificate ? getIdentityFileId(node, certificate) : machineCard;
  const signerTag: TagItem = { id, entity, label, tone, text: name, icon: 'shield', isSolid: true };
  if (detail === 'signers' && signed.length > 0) {
    const text = texts.certificateCount(signed.length);
    return [signerTag, { id: `${id} count`, entity: machineCard, label, tone, text }];
  }
  const signedTags = signed.map(
    (identity, i): TagItem => ({
      id: `${id} ${i}`,
      entity: getIdentityFileId(node, identity),
      label: `${node}: ${identity.commonName}, ${texts.signedBy(name)}`,
      text: identity.commonName,
      tone,
      ...(identity.kubeconfigs.length > 0 && { icon: 'plug' }),
    }),
  );
  return [signerTag, ...signedTags];
}

/** One tag for all of a machine's certificates. It opens the card that lists them by signer. */
export function createCertificateCount(node: string, count: number, lang: Lang): TagItem {
  const label = `${node}: ${machinesTexts[lang].certificateCount(count)}`;
  const entity = `about/machine/${node}`;
  return {
    id: `${node} certificates`,
    entity,
    label,
    text: String(count),
    icon: 'shield',
    tone: 'muted',
  };
}

/** Explains the two icons, on the line at `y`. */
export function layoutDiskLegend({ lang, signerKeys }: DiskContext, y: number): Mark[] {
  if (signerKeys.length === 0) return [];
  const createEntry = (icon: 'shield' | 'plug', x: number) =>
    createLabelMark(
      { id: `legend ${icon}`, text: machinesTexts[lang].legend[icon], icon, style: 'quiet' },
      { x, y },
    );
  const signer = createEntry('shield', 0);
  return [signer, createEntry('plug', signer.width + LEGEND_GAP)];
}
