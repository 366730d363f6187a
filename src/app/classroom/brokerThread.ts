import {
  type Following,
  type FollowState,
  follow,
  type Leading,
  lead,
  newSecret,
  roomOf,
  type Showing,
  type Tally,
} from '../../following/following';

/**
 * The only code that speaks to a broker. The page's own policy lets nothing leave the origin, and this thread is not
 * bound by it; its timers also go on while the window is hidden.
 */

export type Order =
  | { readonly type: 'lead'; readonly broker: string; readonly secret: string | null }
  | {
      readonly type: 'follow';
      readonly broker: string;
      readonly room: string;
      readonly voter: string;
    }
  | { readonly type: 'show'; readonly showing: Showing }
  | { readonly type: 'vote'; readonly poll: string; readonly choice: string }
  | { readonly type: 'end' };

export type News =
  | { readonly type: 'room'; readonly room: string; readonly secret: string }
  | { readonly type: 'line'; readonly state: FollowState }
  | { readonly type: 'tally'; readonly tally: Tally }
  | { readonly type: 'show'; readonly showing: Showing };

const tell = (news: News) => postMessage(news);
const line = (state: FollowState) => tell({ type: 'line', state });
let leading: Leading | null = null;
let following: Following | null = null;

addEventListener('message', ({ data: order }: MessageEvent<Order>) => {
  switch (order.type) {
    case 'lead': {
      const secret = order.secret ?? newSecret();
      tell({ type: 'room', room: roomOf(secret), secret });
      leading = lead(order.broker, secret, {
        line,
        tally: (tally) => tell({ type: 'tally', tally }),
      });
      return;
    }
    case 'follow':
      following = follow(order.broker, order, {
        line,
        show: (showing) => tell({ type: 'show', showing }),
      });
      return;
    case 'show':
      return leading?.show(order.showing);
    case 'vote':
      return following?.vote(order.poll, order.choice);
    case 'end':
      void (leading?.end() ?? following?.close())?.finally(close);
  }
});
