import type { GateView } from './apiserver/gateScenery';
import type { ObjectView } from './apiserver/objects';
import type { ApiServerView } from './apiserver/types';
import type { ClientView } from './client/types';
import type { CloudView } from './cloud/inquiries';
import type { CloudManagerView, ProviderView } from './cloud/types';
import type { OwnersView } from './controllers/inquiries';
import type { ControllersView } from './controllers/types';
import type { JobsView } from './controllers/views/jobScenery';
import type { ManagersView, QueueView } from './controllers/views/laneViews';
import type { NamespaceView } from './controllers/views/serviceViews';
import type { HeartbeatsView } from './controllers/views/vigil';
import type { LeasesView, RevisionsView } from './etcd/browse';
import type { ElectionView, InvariantLampView, MemberView } from './etcd/types';
import type { CopiesView } from './kubectl/inquiries';
import type { KubectlView } from './kubectl/types';
import type { KubeletView } from './kubelet/types';
import type { LaneView, LatencyView, ReaderView } from './laboratory/laneView';
import type { FlightView, NetworkView } from './network/types';
import type { PlacementView } from './scheduler/placement';
import type { SchedulerView } from './scheduler/types';
import type { DisksView } from './storage/diskScenery';
import type { StorageView } from './storage/types';

/**
 * Any object that panels draw: immutable plain data, one object per frame key, so a changed
 * identity means a changed value. Times are absolute virtual microseconds.
 * Keys: `etcd/e1` MemberView · `client/c1` ClientView · `flight/<n>` FlightView · `network`
 * NetworkView · `lamp` LampView; in a consistency lab, `lab/<lane>` LaneView and `network`; in
 * lesson scenes also `revisions` RevisionsView, `placement` PlacementView and `lab/<lane>/<client>`
 * ReaderView.
 */
export type ViewObject =
  | MemberView
  | ClientView
  | FlightView
  | NetworkView
  | InvariantLampView
  | LaneView
  | ElectionView
  | LeasesView
  | RevisionsView
  | ReaderView
  | LatencyView
  | ObjectView
  | ApiServerView
  | ProviderView
  | CloudManagerView
  | CloudView
  | GateView
  | SchedulerView
  | PlacementView
  | DisksView
  | ControllersView
  | HeartbeatsView
  | NamespaceView
  | JobsView
  | QueueView
  | ManagersView
  | OwnersView
  | CopiesView
  | KubeletView
  | StorageView
  | KubectlView;
