import type { Lab, LabPageEntry } from './lab.ts'

/** Returns the entry for a lab's Experiments page. */
const experimentsPage = (hint: string): LabPageEntry => ({
  id: 'experiments',
  title: 'Experiments',
  hint,
  load: async () => (await import('./experiments/ExperimentsPage.tsx')).ExperimentsPage,
})

/**
 * The labs in header order. This list is part of the initial bundle, so anything that grows with a lab is loaded
 * lazily.
 */
export const LABS: readonly Lab[] = [
  {
    id: 'chord',
    title: 'Chord',
    firstScenario: 'chord-join-50',
    loadContents: async () => (await import('./chord/contents.ts')).chordContents(experimentsPage),
    load: async () => (await import('./chord/views.ts')).chordViews,
  },
  {
    id: 'overlays',
    title: 'Other DHTs',
    firstScenario: 'overlays-can-lookup',
    loadContents: async () => (await import('./overlays/contents.ts')).overlayContents(experimentsPage),
    load: async () => (await import('./overlays/views.ts')).overlayViews,
  },
  {
    id: 'quorum',
    title: 'Quorums',
    firstScenario: 'quorum-sliders',
    loadContents: async () => (await import('./quorum/contents.ts')).quorumContents(experimentsPage),
    load: async () => (await import('./quorum/views.ts')).quorumViews,
  },
  {
    id: 'raft',
    title: 'Raft',
    firstScenario: 'raft-election',
    loadContents: async () => (await import('./raft/contents.ts')).raftContents(experimentsPage),
    load: async () => (await import('./raft/views.ts')).raftViews,
  },
  {
    id: 'mesos',
    title: 'Mesos',
    firstScenario: 'mesos-two-frameworks',
    loadContents: async () => (await import('./mesos/contents.ts')).mesosContents(experimentsPage),
    load: async () => (await import('./mesos/views.ts')).mesosViews,
  },
  {
    id: 'mapreduce',
    title: 'MapReduce',
    firstScenario: 'mapreduce-word-count',
    loadContents: async () => (await import('./mapreduce/contents.ts')).mapReduceScenariosAndPages(experimentsPage),
    load: async () => (await import('./mapreduce/views.ts')).mapReduceViews,
  },
  {
    id: 'spark',
    title: 'Spark',
    firstScenario: 'spark-lazy',
    loadContents: async () => (await import('./spark/contents.ts')).sparkContents,
    load: async () => (await import('./spark/views.ts')).sparkViews,
  },
  {
    id: 'tiers',
    title: 'Cloud tiers',
    firstScenario: 'tiers-fan-out',
    loadContents: async () => (await import('./tiers/contents.ts')).tiersContents(experimentsPage),
    load: async () => (await import('./tiers/views.ts')).tiersViews,
  },
  {
    id: 'threads',
    title: 'Concurrency',
    firstScenario: 'threads-counter',
    loadContents: async () => (await import('./threads/contents.ts')).threadsContents(experimentsPage),
    load: async () => (await import('./threads/views.ts')).threadsViews,
  },
  {
    id: 'stack',
    title: 'Whole stack',
    firstScenario: 'stack-word-count',
    loadContents: async () => (await import('./stack/contents.ts')).wholeStackLabContents,
    load: async () => (await import('./stack/views.ts')).wholeStackViews,
    loadLenses: async () => (await import('./stack/zoom/lenses.ts')).SINGLE_LAYER_VIEWS,
  },
  {
    id: 'custom',
    title: 'Write a protocol',
    firstScenario: 'custom-new',
    loadContents: async () => (await import('./custom/contents.ts')).customContents,
    load: async () => (await import('./custom/views.ts')).customViews,
  },
]
