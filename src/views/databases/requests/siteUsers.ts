/**
 * Gives each site of the replicated databases' figure (the layer `requests`) a client at its
 * outermost node, with the result of the site's latest request.
 */

import type { SentRequest } from '../../../sim/databases/laneView';
import { getRequestOptions } from '../../../sim/databases/requestOptions';
import type { Point } from '../../../viz/geometry';
import type { Mark } from '../../../viz/marks';
import { formatSpan } from '../laneSummary';
import type { ReaderCaption } from '../stores/figureCaptions';
import { layoutClient } from '../stores/storeClients';
import type { StoreContext } from '../stores/storeMarks';
import { listReadTrips } from './readTrips';
import { REQUEST_TEXTS } from './requestTexts';
import { findCurrentRequest, listSiteRequests } from './siteRequests';

/** Adds the client's wire to `routes`, for messages to move along. */
export function layoutSiteUser(
  store: StoreContext,
  site: number,
  routes: Map<string, readonly Point[]>,
): Mark[] {
  const { lane, geometry, show, register } = store;
  const node = geometry.nodes.at(site === 0 ? 0 : -1);
  if (node === undefined) return [];
  const isWriter = show.has('timestamps');
  const request = show.has('writers')
    ? findCurrentRequest(lane, site)
    : listSiteRequests(lane, site).findLast(({ writes }) => writes === isWriter);
  const client = {
    id: `${lane.id}/u${node.name.slice(1)}`,
    node: node.name,
    key: register,
    writes: request?.writes ?? isWriter,
  };
  const caption = request ? { ...describeResult(request, site, store), layer: 'answers' } : null;
  return layoutClient(client, caption, store, routes);
}

/** The picture is about the second site's wait, so the first site's is neutral. */
function describeResult(request: SentRequest, site: number, store: StoreContext): ReaderCaption {
  const { lang, figureTexts, show } = store;
  const { heard: response, writes, hasError } = request;
  const texts = REQUEST_TEXTS[lang];
  if (response === null) return { heading: figureTexts.waits, lines: [], tone: 'ink' };
  const kind = show.has('writers') ? texts.request(request.written) : '';
  const need = [describeReachableNodes(request, site, store) || kind];
  if (response.outcome !== 'ok') {
    const heading = hasError ? figureTexts.error : figureTexts.noResponse;
    return { heading, lines: need, tone: 'fail' };
  }
  if (writes) return { heading: texts.ok, lines: need, tone: 'ok' };
  const lines = [texts.readValue(response.value ?? '∅')];
  if (response.missed !== null) return { heading: texts.stale, lines, tone: 'stale' };
  if (show.has('writers') && !show.has('trips')) return { heading: texts.ok, lines, tone: 'ok' };
  const heading = response.took === 0 ? texts.noWait : formatSpan(response.took);
  if (site === 0) return { heading, lines, tone: 'ink' };
  const isSlow = listReadTrips(store, request).some(({ isCrossSite }) => isCrossSite);
  return { heading, lines, tone: isSlow ? 'fail' : 'ok', icon: 'clock' };
}

function describeReachableNodes(
  request: SentRequest,
  site: number,
  { lane, lang }: StoreContext,
): string {
  const { writes, option, side } = request;
  const needed = getRequestOptions(lane, writes ? 'write' : 'read', lane.nodes.length)[option]
    ?.acks;
  if (side === '' || needed === undefined) return '';
  return REQUEST_TEXTS[lang].reach(needed, lane.sites?.[site]?.nodes.length ?? 0);
}
