import type { LabContentsDefinition } from '../lab.ts'

export const mesosContents: LabContentsDefinition = {
  pages: [
    {
      id: 'live',
      title: 'Live system',
      hint: 'Change the load and the task length, and watch jobs wait',
      isLive: true,
      load: async () => (await import('./pages/live/LiveMesosPage.tsx')).LiveMesosPage,
    },
    {
      id: 'design',
      title: 'The design of Mesos',
      hint: 'Why frameworks share a cluster, and why through offers',
      load: async () => (await import('./pages/design/MesosDesignPage.tsx')).MesosDesignPage,
      loadThumbnail: async () => (await import('./pages/design/drawThumbnail.tsx')).drawMesosDesignThumbnail,
    },
    {
      id: 'four',
      title: 'Four scheduler architectures',
      hint: 'Static partitioning, global scheduler, Mesos offers, shared state',
      load: async () => (await import('./pages/schedulers/SchedulerArchitecturesPage.tsx')).SchedulerArchitecturesPage,
      loadThumbnail: async () => (await import('./pages/schedulers/thumbnails.tsx')).drawSchedulersThumbnail,
    },
    {
      id: 'grain',
      title: 'Task granularity',
      hint: 'Coarse-grained vs. fine-grained sharing',
      load: async () => (await import('./pages/schedulers/TaskGranularityPage.tsx')).TaskGranularityPage,
      loadThumbnail: async () => (await import('./pages/schedulers/thumbnails.tsx')).drawGranularityThumbnail,
    },
    {
      id: 'sharing',
      title: 'Sharing 100 nodes',
      hint: 'Hadoop gets too few machines; try three ways to fix this',
      load: async () => (await import('./pages/sharing/ClusterSharingPage.tsx')).ClusterSharingPage,
      loadThumbnail: async () => (await import('./pages/sharing/drawThumbnail.tsx')).drawClusterSharingThumbnail,
    },
  ],
  workedTables: {
    exercise: async () => (await import('./worked/DrfTables.tsx')).WorkedDrfTables,
  },
  experimentsHint: 'Utilization, data locality and task granularity',
  blankScenario: 'mesos-new',
}
