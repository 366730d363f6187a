import './classroom.css';
import { useContext, useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useStore } from 'zustand';
import { changeView, type Store } from '../../store/store';
import { part, Reload } from '../../ui/later';
import { Modal } from '../../ui/Modal';
import { type Orrery, useOrrery, useOrreryState } from '../../ui/orrery';
import { brokerUrl, createRoom, pageWith, type Room } from './audience';
import { ClassDialog } from './ClassDialog';
import { useClassWords } from './classTexts';
import { keptAs, leadSchema } from './heard';
import { pollOf } from './showing';
import { kept } from './tabMemory';

const Speaker = part(() => import('./Speaker'), { isPage: true });

const rooms = new WeakMap<Store, Room>();

/** It is entered once, and takes up what went on in this tab before a reload. */
function roomOf(orrery: Orrery): Room {
  const known = rooms.get(orrery.store);
  if (known !== undefined) return known;
  const room = createRoom(orrery);
  rooms.set(orrery.store, room);
  const { role } = orrery.store.getState().view;
  const led = keptAs(leadSchema, 'led');
  if (role === 'own' ? kept('windows') !== null : role !== 'follower') room.joinWindows();
  if (role === 'own' && led !== null) room.lead(led);
  return room;
}

/** What a window has because others look at the same: by what it is in the class. */
export default function Classroom() {
  const orrery = useOrrery();
  const { store } = orrery;
  const room = roomOf(orrery);
  const role = useOrreryState(({ view }) => view.role);
  const wish = useOrreryState(({ view }) => view.classroom);
  const [blocked, setBlocked] = useState('');
  useEffect(() => {
    const now = store.getState().view.classroom;
    if (now !== wish || now === 'joined' || (role === 'own' && now === 'class')) return;
    changeView(store, { classroom: 'joined' });
    if (now === 'class') return room.askForClass();
    const link = `${pageWith({ mode: 'speaker', room: room.joinWindows() })}${location.hash}`;
    const opened = window.open(link, 'orrery-speaker', 'popup,width=1280,height=800');
    if (opened === null) setBlocked(link);
  }, [wish, role, room, store]);
  if (role === 'speaker') return <Speaker room={room} />;
  if (role === 'follower') return <Follower room={room} />;
  return (
    role === 'own' && (
      <>
        {blocked !== '' && <Blocked link={blocked} onClose={() => setBlocked('')} />}
        {wish === 'class' ? <ClassDialog room={room} /> : <Attendance room={room} />}
      </>
    )
  );
}

function Blocked({ link, onClose }: { readonly link: string; readonly onClose: () => void }) {
  const words = useClassWords();
  return (
    <Modal className="class-dialog" label={words.speaker} onClose={onClose}>
      {(close) => (
        <>
          <p>{words.blocked}</p>
          <a className="link" href={link} target="orrery-speaker" onClick={close}>
            {words.openSpeaker}
          </a>
        </>
      )}
    </Modal>
  );
}

/** On the wall: how many have answered, never what. */
function Attendance({ room }: { readonly room: Room }) {
  const words = useClassWords();
  const { store } = useOrrery();
  const { line, tally, round, isGarbled } = useStore(room.state);
  const poll = useOrreryState((state) => pollOf(state, round));
  const isLesson = useOrreryState(({ place }) => place.page === 'lesson');
  if (isGarbled)
    return (
      <p className="class-count look" role="status">
        {words.garbled}
      </p>
    );
  if (line === null || (line === 'connected' && !isLesson)) return null;
  const votes = Object.values(tally.polls[poll] ?? {}).reduce((sum, count) => sum + count, 0);
  const count = poll === '' ? words.following(tally.present) : words.answered(votes, tally.present);
  return (
    <button
      type="button"
      className="class-count quiet"
      onClick={() => changeView(store, { classroom: 'class' })}
    >
      {line === 'connected' ? count : words.noLine}
    </button>
  );
}

/** A phone in the hall. A broker on another host is dialled only when its owner has said so. */
function Follower({ room }: { readonly room: Room }) {
  const words = useClassWords();
  const { line, isAlone, hasBegun } = useStore(room.state);
  const [broker] = useState(() => {
    const asked = new URLSearchParams(location.search);
    const isWhole = /^[\da-f]{20}$/.test(asked.get('room') ?? '');
    return isWhole ? brokerUrl(asked.get('follow') ?? '') : null;
  });
  const [isAllowed, allow] = useState(
    () => broker?.host === location.host || kept('allowed') === String(broker),
  );
  useEffect(() => {
    if (broker === null || !isAllowed || room.state.getState().line !== null) return;
    kept('allowed', String(broker));
    room.follow(broker);
  }, [broker, isAllowed, room]);
  const hasVoted = useOrreryState(
    ({ place, guesses }) => place.page === 'lesson' && guesses[place.step]?.state === 'guessed',
  );
  const leave = () => location.assign(`${pageWith({})}${location.hash}`);
  // The address of a class is always asked of the server, which has the newest version.
  const reload = useContext(Reload);

  if (broker === null || !hasBegun)
    return (
      <Modal
        key={String(isAllowed)}
        className="class-dialog waiting whole-screen"
        label={words.join}
        onClose={leave}
      >
        {() => (
          <>
            <h2>{words.join}</h2>
            <p role="status">
              {broker === null
                ? words.damaged
                : !isAllowed
                  ? words.mayDial(broker.host)
                  : line === 'connected'
                    ? words.waiting
                    : words.lines[line ?? 'connecting']}
            </p>
            <footer>
              <button type="button" className="btn" onClick={leave}>
                {words.leave}
              </button>
              {line === 'unreadable' && (
                <button type="button" className="btn primary" onClick={reload}>
                  {words.reload}
                </button>
              )}
              {broker !== null && !isAllowed && (
                <button
                  type="button"
                  className="btn primary"
                  data-first-focus
                  onClick={() => allow(true)}
                >
                  {words.dial}
                </button>
              )}
            </footer>
          </>
        )}
      </Modal>
    );
  const fine = isAlone ? words.alone : hasVoted ? words.voted : words.youFollow;
  return createPortal(
    <aside className="class-bar" aria-label={words.join} data-line={line}>
      <p role="status">{line === 'connected' ? fine : words.lines[line ?? 'connecting']}</p>
      {line === 'over' ? (
        <button type="button" className="link" onClick={leave}>
          {words.goAlone}
        </button>
      ) : line === 'unreadable' ? (
        <button type="button" className="link" onClick={reload}>
          {words.reload}
        </button>
      ) : (
        <button type="button" className="link" onClick={() => room.setAlone(!isAlone)}>
          {isAlone ? words.rejoin : words.goAlone}
        </button>
      )}
    </aside>,
    document.body,
  );
}
