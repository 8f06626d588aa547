/** The icon and the component of each screen. */
import {
  ActivitySquare,
  Cable,
  DatabaseBackup,
  Flag,
  FlaskConical,
  FolderTree,
  LifeBuoy,
  type LucideIcon,
  Orbit,
  Rows3,
  ScrollText,
  Server,
  SlidersHorizontal,
  Stethoscope,
  Users,
  Zap,
} from 'lucide-react';
import { type ComponentType, lazy } from 'react';
import type { Screen } from '#renderer/store/route.ts';
import { OverviewScreen } from '../overview-screen/overview-screen.tsx';

interface ScreenView {
  readonly icon: LucideIcon;
  /** Absent for a screen that opens in the terminal. */
  readonly component?: ComponentType;
}

function view(icon: LucideIcon, load: () => Promise<ComponentType>): ScreenView {
  return { icon, component: lazy(async () => ({ default: await load() })) };
}

export const screenViews: Readonly<Record<Screen, ScreenView>> = {
  clusters: view(Server, async () => (await import('../clusters-screen/clusters-screen.tsx')).ClustersScreen),
  diagnose: view(
    Stethoscope,
    async () => (await import('../incidents-screen/incidents-screen.tsx')).IncidentsScreen,
  ),
  drills: view(Flag, async () => (await import('../drills-screen/drills-screen.tsx')).DrillsScreen),
  lab: view(FlaskConical, async () => (await import('../drills-screen/lab/lab-screen.tsx')).LabScreen),
  // This screen is not loaded lazily, because React would delay its first render by up to 300 ms.
  overview: { icon: Orbit, component: OverviewScreen },
  faults: view(Zap, async () => (await import('../faults-screen/faults-screen.tsx')).FaultsScreen),
  znodes: view(FolderTree, async () => (await import('../znodes-screen/znodes-screen.tsx')).ZnodesScreen),
  clients: view(Users, async () => (await import('../clients-screen/clients-screen.tsx')).ClientsScreen),
  logs: view(
    ScrollText,
    async () => (await import('../logs-screen/process-logs/process-logs-screen.tsx')).ProcessLogsScreen,
  ),
  log: view(Rows3, async () => (await import('../logs-screen/raft-log/log-screen.tsx')).LogScreen),
  metrics: view(
    ActivitySquare,
    async () => (await import('../metrics-screen/metrics-screen.tsx')).MetricsScreen,
  ),
  recovery: view(
    LifeBuoy,
    async () => (await import('../recovery-screen/recovery-screen.tsx')).RecoveryScreen,
  ),
  backups: view(
    DatabaseBackup,
    async () => (await import('../recovery-screen/backups/backups-screen.tsx')).BackupsScreen,
  ),
  connect: { icon: Cable },
  settings: view(
    SlidersHorizontal,
    async () => (await import('../settings-screen/settings-screen.tsx')).SettingsScreen,
  ),
};
