/** A cell, a column or the whole failure table of one cluster, as a talk or an assignment gets it. */

import { isAppColumn } from '../../../diagnosis/failures/appColumns';
import type { Lang, LocalizedText } from '../../../i18n/text';
import { parseLink } from '../../../protocols/link/link';
import type { Library } from '../../../store/services/library';
import {
  countInstanceChoices,
  isTableAddress,
  parseTableAddress,
  type TableAddress,
  withTableAddress,
} from '../../activities/failures/tableAddress';
import {
  askColumnQuestion,
  askFailureQuestion,
  failureTexts,
} from '../../activities/failures/texts';
import { loadTableCluster, type TableCluster } from './tableClusters';
import { tablePickerTexts } from './texts';

export interface PickedTable {
  /** The fragment of its link, which always begins with the question. */
  readonly link: string;
  readonly address: TableAddress;
  readonly title: LocalizedText;
}

export function pickTable(cluster: TableCluster, chosen: TableAddress): PickedTable {
  const address = { ...chosen, isAnswered: false };
  return {
    link: withTableAddress(cluster.link, address),
    address,
    title: { en: formatTitle(cluster, address, 'en'), ko: formatTitle(cluster, address, 'ko') },
  };
}

/** Returns null unless `text` is a link to the control plane's table, or to a column or a cell with an outage. */
export async function pickLinkedTable(text: string, library: Library): Promise<PickedTable | null> {
  const { failures } = (await parseLink(text)).link.view;
  if (failures === undefined || !isTableAddress(failures)) return null;
  const cluster = await loadTableCluster(text, library);
  if (cluster === null) return null;
  const maxCount = countInstanceChoices(cluster.machineCount);
  const address = parseTableAddress(failures, maxCount);
  return address.cell?.column === 'nothing' || address.group ? null : pickTable(cluster, address);
}

function formatTitle(cluster: TableCluster, address: TableAddress, lang: Lang): string {
  const { name, machineCount } = cluster;
  const [stopped, total] = machineCount > 0 ? [address.count, machineCount] : [1, address.count];
  const { cell, column } = address;
  const counts = { stoppedCount: stopped, instanceCount: total };
  if (cell) return `${askFailureQuestion({ ...cell, ...counts }, lang)} (${name[lang]})`;
  const texts = failureTexts[lang];
  const subject = column ? askColumnQuestion(column, texts) : texts.title;
  if (column && isAppColumn(column)) return `${subject} (${name[lang]})`;
  return `${subject} (${name[lang]}, ${tablePickerTexts[lang].instances(stopped, total)})`;
}
