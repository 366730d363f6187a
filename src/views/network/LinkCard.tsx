import { useAllowsAction, useOrrery, useOrreryState } from '../../hooks/useOrrery';
import type { LinkView } from '../../sim/base/network/types';
import { findNetwork } from '../../store/selectors';
import { useCardTranslate } from '../cards/cardLabels';
import { CardHead, Fields } from '../cards/cardParts';
import { texts } from '../hosts/networkTexts';
import { formatLatency, formatLinkDelay, formatProbability, getLinkEnds } from './linkFormat';

/** Inspector card for a link. Each direction can be cut by itself. */
export default function LinkCard({ id }: { id: string }) {
  const t = useCardTranslate();
  const { session } = useOrrery();
  const canCut = useAllowsAction()('cut');
  const network = useOrreryState(({ instant }) => findNetwork(instant.objects));
  const lang = useOrreryState(({ view }) => view.lang);
  const [a, b] = getLinkEnds(network, id.slice('link/'.length));
  const links = [
    [a, b],
    [b, a],
  ].flatMap(
    ([from, to]) => network?.links.filter((link) => link.from === from && link.to === to) ?? [],
  );
  if (links.length === 0) return <p className="hint">{t('inspector.gone')}</p>;
  const { columns } = texts[lang].editor;
  const buildRows = ({ latency, jitter, loss, duplicate, sent, dropped, cut }: LinkView) => [
    { name: texts[lang].columns[1], value: cut ? texts[lang].cutLabel : formatLatency(latency) },
    { name: texts[lang].quality.jitter, value: formatLinkDelay(jitter) },
    { name: texts[lang].quality.loss, value: formatProbability(loss) },
    ...(network?.isRaw === true
      ? [{ name: texts[lang].quality.duplicate, value: formatProbability(duplicate) }]
      : []),
    { name: columns.sent, value: String(sent) },
    { name: columns.dropped, value: String(dropped) },
  ];
  const toggle = ({ from, to, cut }: LinkView) =>
    void session.act([{ do: cut ? 'reconnect' : 'cut', from, to, oneWay: true }]);
  return (
    <article data-entity={id}>
      <CardHead glyph={null} name={`${a} ↔ ${b}`} sentence={texts[lang].linkSummary(a, b)} />
      {links.map((link) => (
        <section key={link.from}>
          <h3>
            {link.from} → {link.to}
          </h3>
          <Fields rows={buildRows(link)} />
          {canCut && (
            <button type="button" className="btn" onClick={() => toggle(link)}>
              {texts[lang][link.cut ? 'reconnectWay' : 'cutWay'](link.from, link.to)}
            </button>
          )}
        </section>
      ))}
    </article>
  );
}
