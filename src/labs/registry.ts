import { findById } from '../engine/text/collections.ts'
import { OWN_VALUES_PAGES } from '../problems/ownValuesPages.ts'
import { COURSE_TOPICS } from './catalog.ts'
import type { Lab, LabContents, LabContentsDefinition, LabPageEntry } from './lab.ts'
import { isScenarioEntry, listEntriesOfTopic, listUnlistedScenariosOfTopic } from './topics.ts'

const EXPERIMENTS_PAGE = {
  id: 'experiments',
  title: 'Experiments',
  load: async () => (await import('./experiments/ExperimentsPage.tsx')).ExperimentsPage,
}

function listScenariosOfLab(lab: string): LabContents['scenarios'] {
  return COURSE_TOPICS.filter((topic) => topic.lab === lab).flatMap((topic) => {
    const groups = Object.entries({ ...topic.more, Challenges: topic.challenges ?? [] })
    const listed = listEntriesOfTopic(topic)
      .filter((name) => isScenarioEntry(lab, name))
      .map((name) => ({ name, group: groups.find(([, names]) => names.includes(name))?.[0] }))
    return [...listed, ...listUnlistedScenariosOfTopic(topic).map((name) => ({ name, isUnlisted: true }))]
  })
}

const listOwnValuesPages = (lab: string): LabPageEntry[] =>
  OWN_VALUES_PAGES.filter((page) => page.lab === lab).map((page) => ({
    id: page.id,
    title: `Own values: ${page.subject}`,
    hint: 'Get a worked solution for your numbers',
    loadThumbnail: async () => (await import('./drawOwnValuesThumbnail.tsx')).loadOwnValuesThumbnailDrawer(page),
  }))

function expandContents(lab: string, { experimentsHint: hint, pages, ...rest }: LabContentsDefinition): LabContents {
  return {
    ...rest,
    scenarios: listScenariosOfLab(lab),
    pages: [...pages, ...listOwnValuesPages(lab), ...(hint === undefined ? [] : [{ ...EXPERIMENTS_PAGE, hint }])],
  }
}

/**
 * The labs in header order. This list is part of the initial bundle, so anything that grows with a lab is loaded
 * lazily.
 */
export const LABS: readonly Lab[] = [
  {
    id: 'chord',
    title: 'Chord',
    firstScenario: 'chord-join-50',
    loadContents: async () => expandContents('chord', (await import('./chord/contents.ts')).chordTableOfContents),
    load: async () => (await import('./chord/views.ts')).chordViews,
  },
  {
    id: 'overlays',
    title: 'Other DHTs',
    firstScenario: 'overlays-can-lookup',
    loadContents: async () => expandContents('overlays', (await import('./overlays/contents.ts')).overlayContents),
    load: async () => (await import('./overlays/views.ts')).overlayViews,
  },
  {
    id: 'quorum',
    title: 'Quorums',
    firstScenario: 'quorum-sliders',
    loadContents: async () => expandContents('quorum', (await import('./quorum/contents.ts')).quorumContents),
    load: async () => (await import('./quorum/views.ts')).quorumViews,
  },
  {
    id: 'raft',
    title: 'Raft',
    firstScenario: 'raft-election',
    loadContents: async () => expandContents('raft', (await import('./raft/contents.ts')).raftContents),
    load: async () => (await import('./raft/views.ts')).raftViews,
  },
  {
    id: 'mesos',
    title: 'Mesos',
    firstScenario: 'mesos-two-frameworks',
    loadContents: async () => expandContents('mesos', (await import('./mesos/contents.ts')).mesosContents),
    load: async () => (await import('./mesos/views.ts')).mesosViews,
  },
  {
    id: 'mapreduce',
    title: 'MapReduce',
    firstScenario: 'mapreduce-word-count',
    loadContents: async () => expandContents('mapreduce', (await import('./mapreduce/contents.ts')).mapReduceContents),
    load: async () => (await import('./mapreduce/views.ts')).mapReduceViews,
  },
  {
    id: 'spark',
    title: 'Spark',
    firstScenario: 'spark-lazy',
    loadContents: async () => expandContents('spark', (await import('./spark/contents.ts')).sparkContents),
    load: async () => (await import('./spark/views.ts')).sparkViews,
  },
  {
    id: 'tiers',
    title: 'Cloud tiers',
    firstScenario: 'tiers-fan-out',
    loadContents: async () => expandContents('tiers', (await import('./tiers/contents.ts')).webTiersContents),
    load: async () => (await import('./tiers/views.ts')).webTiersViews,
  },
  {
    id: 'threads',
    title: 'Concurrency',
    firstScenario: 'threads-counter',
    loadContents: async () => expandContents('threads', (await import('./threads/contents.ts')).threadsContents),
    load: async () => (await import('./threads/views.ts')).threadsViews,
  },
  {
    id: 'stack',
    title: 'Whole stack',
    firstScenario: 'stack-word-count',
    loadContents: async () => expandContents('stack', (await import('./stack/contents.ts')).combinedSystemsContents),
    load: async () => (await import('./stack/views.ts')).combinedSystemsViews,
    loadLenses: async () => (await import('./stack/zoom/lenses.ts')).SINGLE_LAYER_VIEWS,
  },
  {
    id: 'custom',
    title: 'Write a protocol',
    firstScenario: 'custom-new',
    loadContents: async () =>
      expandContents('custom', (await import('./custom/contents.ts')).customProtocolLabContents),
    load: async () => (await import('./custom/views.ts')).customProtocolViews,
  },
]

export const findLabById = (id: string | undefined): Lab | undefined => findById(LABS, id)
