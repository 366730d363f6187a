import type { GateView } from './apiserver/gateScenery';
import type { ObjectView } from './apiserver/objects';
import type { ApiServerView } from './apiserver/types';
import type { ClientView } from './client/types';
import type { BorderView } from './cloud/inquiries';
import type { CloudManagerView, ProviderView } from './cloud/types';
import type { OwnersView } from './controllers/inquiries';
import type { ControllersView } from './controllers/types';
import type { JobsView } from './controllers/views/jobScenery';
import type { ManagersView, QueueView } from './controllers/views/laneViews';
import type { NamespaceView } from './controllers/views/serviceViews';
import type { VigilView } from './controllers/views/vigil';
import type { LeasesView, RevisionsView } from './etcd/browse';
import type { ElectionView, LampView, MemberView } from './etcd/types';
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
 * The bystander's view: what panels draw. Plain data, one object per key of a frame; every object is
 * replaced, never changed, so identity tells what moved. Times are absolute virtual microseconds.
 * Keys: `etcd/e1` MemberView · `client/c1` ClientView · `flight/<n>` FlightView · `network` NetworkView
 * · `lamp` LampView; of a laboratory `lab/<lane>` LaneView and `network`; in a lesson's scenes also
 * `revisions` RevisionsView, `placement` PlacementView and `lab/<lane>/<client>` ReaderView.
 */
export type ViewObject =
  | MemberView
  | ClientView
  | FlightView
  | NetworkView
  | LampView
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
  | BorderView
  | GateView
  | SchedulerView
  | PlacementView
  | DisksView
  | ControllersView
  | VigilView
  | NamespaceView
  | JobsView
  | QueueView
  | ManagersView
  | OwnersView
  | CopiesView
  | KubeletView
  | StorageView
  | KubectlView;
