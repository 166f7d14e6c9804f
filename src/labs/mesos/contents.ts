import type { LabContents, LabPageEntry } from '../lab.ts'

/** The group of scenarios that have a goal, ordered from easy to hard. */
const CHALLENGES = 'Challenges'
const SIMPLER = 'Without competition for resources'

/**
 * Lists the scenarios and pages of the Mesos lab.
 *
 * @param experiments Creates the entry for the experiments page, which every lab has. `hint` is the short description
 * shown with that entry.
 */
export const mesosContents = (experiments: (hint: string) => LabPageEntry): LabContents => ({
  scenarios: [
    {
      name: 'mesos-two-frameworks',
      title: 'Resource offers to two frameworks',
      keywords: 'allocation module two-level three agents slaves',
    },
    { name: 'mesos-drf-contended', title: 'Dominant resource fairness (DRF)', keywords: 'dominant shares 9 CPU 18 GB' },
    {
      name: 'mesos-drf-priority',
      title: 'Strict priority instead of DRF',
      keywords: 'unfair starvation allocation module',
    },
    {
      name: 'mesos-blue-file',
      title: 'Waiting for data locality',
      keywords: 'delay scheduling blue file reject offer',
    },
    { name: 'mesos-jobs-and-tasks', title: 'Frameworks, jobs, tasks and executors', keywords: 'offers' },
    {
      name: 'mesos-remainder',
      title: 'Two frameworks share one agent',
      keywords: 'remainder leftover multiprogramming',
    },
    {
      name: 'mesos-three-masters',
      title: 'A standby master takes over',
      keywords: 'master fails failover ZooKeeper registry soft state',
    },
    {
      name: 'mesos-200-agents',
      title: 'Scaling to 200 agents and 600 tasks',
      keywords: 'scale many hundreds heat map squares',
    },
    {
      name: 'mesos-gpus',
      title: 'DRF with GPUs and network bandwidth',
      keywords: 'dominant resource fairness resources CPU memory',
    },
    {
      name: 'mesos-place-tasks',
      title: 'Answer the offers yourself',
      keywords: 'drag place tasks manual scheduler goal',
      opensInKeySteps: true,
    },
    { name: 'mesos-drf', title: 'DRF when all tasks fit', group: SIMPLER },
    { name: 'mesos-answer-yourself', title: 'Answer an offer with two tasks', group: SIMPLER },
    {
      name: 'mesos-challenge-idle',
      title: 'Keep three agents idle',
      group: CHALLENGES,
      keywords: 'goal lose drop message offer machines',
    },
    {
      name: 'mesos-challenge-starve',
      title: 'Starve Hadoop',
      group: CHALLENGES,
      keywords: 'goal fragmentation submit small tasks',
    },
  ],
  pages: [
    {
      id: 'exercise',
      title: 'Enter your own exercise',
      hint: 'DRF round by round, for your own capacity, demands and weights',
      load: async () => (await import('./pages/exercise/DrfExercisePage.tsx')).DrfExercisePage,
    },
    {
      id: 'design',
      title: 'The design of Mesos',
      hint: 'Why frameworks share a cluster, and why through offers',
      load: async () => (await import('./pages/design/MesosDesignPage.tsx')).MesosDesignPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/design/drawThumbnail.tsx')).drawMesosDesignThumbnail(...args),
    },
    {
      id: 'four',
      title: 'Four scheduler architectures',
      hint: 'Static partitioning, global scheduler, Mesos offers, shared state',
      load: async () => (await import('./pages/schedulers/SchedulersPage.tsx')).SchedulersPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/schedulers/thumbnails.tsx')).drawSchedulersThumbnail(...args),
    },
    {
      id: 'grain',
      title: 'Task granularity',
      hint: 'Coarse-grained vs. fine-grained sharing',
      load: async () => (await import('./pages/schedulers/TaskGranularityPage.tsx')).TaskGranularityPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/schedulers/thumbnails.tsx')).drawGranularityThumbnail(...args),
    },
    {
      id: 'sharing',
      title: 'Sharing 100 nodes',
      hint: 'Hadoop gets too few machines; try three ways to fix this',
      load: async () => (await import('./pages/sharing/ClusterSharingPage.tsx')).ClusterSharingPage,
      drawThumbnail: async (...args) =>
        (await import('./pages/sharing/drawThumbnail.tsx')).drawClusterSharingThumbnail(...args),
    },
    experiments('Utilization, data locality and task granularity'),
  ],
  blankScenario: 'mesos-new',
})
