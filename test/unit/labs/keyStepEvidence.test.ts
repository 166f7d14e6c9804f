import { beforeAll, expect, test } from 'vitest'
import { findFinishedLookupDistances } from '../../../src/labs/chord/model/lookupDistances.ts'
import { getAgentInputFiles } from '../../../src/labs/mesos/layout/nodeShapes.ts'
import { listMessagesOfKeyStep } from '../../../src/labs/overlays/layout/messageLayout.ts'
import { displayedOperationsAt, findConcurrentPuts } from '../../../src/labs/quorum/model/displayedOperations.ts'
import { abbreviateVectorClocks } from '../../../src/labs/quorum/text.ts'
import { listRaftMajorities } from '../../../src/labs/raft/model/majorities.ts'
import { buildRaftViewModel, findLoweredNextIndices } from '../../../src/labs/raft/model/raftViewModel.ts'
import { layOutDependencyArrows } from '../../../src/labs/spark/layout/dependencyArrows.ts'
import { layOutLineage } from '../../../src/labs/spark/layout/lineageLayout.ts'
import { buildLineageModel, buildLineageOfWholeRun } from '../../../src/labs/spark/model/lineageModel.ts'
import { buildCombinedSystemsViewModel } from '../../../src/labs/stack/model/stackViewModel.ts'
import { buildThreadsViewModel } from '../../../src/labs/threads/model/threadsViewModel.ts'
import { buildWebTiersViewModel, findCachedVersion } from '../../../src/labs/tiers/model/tiersViewModel.ts'
import { loadAllProtocols } from '../../../src/narration/registry.ts'
import { findSubjectsOfHeadline } from '../../../src/narration/story/subjectsOfHeadline.ts'
import { changeLesson } from '../../support/changedRuns.ts'

beforeAll(loadAllProtocols)

function openKeyStep(name, index, change) {
  const { run, keySteps } = changeLesson(name, change)
  const { step, headline } = keySteps.at(index)
  return {
    ...run,
    config: run.scenario.config,
    frame: run.recording.frame(step),
    claim: headline,
    previous: keySteps.at(index - 1).step,
  }
}

test('figure 8 (d) of the Raft paper marks entry x=2 as deleted on the three servers that stored it', () => {
  const { frame, config, previous } = openKeyStep('raft-figure-8', -1)
  const deleted = (since) =>
    buildRaftViewModel(frame, config, since).servers.map(({ deleted }) => deleted.map(({ term }) => term))
  expect(deleted(previous)).toEqual([[2, 4], [2], [2], [], []])
  expect(deleted(undefined).flat()).toEqual([])
})

test('in figure 7 of the Raft paper, nextIndex is drawn only while a log is being repaired', () => {
  const indicesAt = (index) => {
    const { frame, config } = openKeyStep('raft-figure-7', index)
    return Object.fromEntries(findLoweredNextIndices(buildRaftViewModel(frame, config)))
  }
  expect(indicesAt(1)).toEqual({})
  expect(indicesAt(3)).toEqual({ a: 10, b: 5, e: 8, f: 10 })
  expect(indicesAt(5)).toEqual({ f: 4 })
})

test('the timeouts of the hops add up to the 13 timeouts of the lookup', { tags: ['slow'] }, () => {
  const { frame } = openKeyStep('chord-half-fails', 4)
  expect(findFinishedLookupDistances(frame, 2 ** 20).timeouts.slice(1, 9)).toEqual([1, 2, 4, 0, 0, 0, 3, 3])
})

test.each([
  ['quorum-order-lost', 1],
  ['quorum-stale-read', 0],
])('the last put of %s has %i concurrent puts', (name, count) => {
  const { frame } = openKeyStep(name, -1)
  expect(findConcurrentPuts(frame, displayedOperationsAt(frame).put)).toHaveLength(count)
})

test('vector clocks use initials only if these tell the writers apart', () => {
  const values = [{ version: { clock: { bob: 1, alice: 2 } } }]
  expect(abbreviateVectorClocks(values, ['alice', 'bob'])).toEqual(['[a2 b1]'])
  expect(abbreviateVectorClocks(values, ['alice', 'bob', 'ann'])).toEqual([])
})

function layOutSpark(name, index, options) {
  const { frame, end, claim } = openKeyStep(name, index)
  const model = buildLineageModel(frame)
  const layout = layOutLineage(buildLineageOfWholeRun(end), model, {
    height: 500,
    clusterParts: 'none',
    subject: findSubjectsOfHeadline('spark', claim).parts?.[0],
    ...options,
  })
  return {
    ...layOutDependencyArrows(layout, model),
    names: layout.slots.map(({ rddId }) => model.driver.rdds[rddId]?.name),
  }
}

test('a phone shows the RDD that the sentence quotes, unless the user has opened another', { tags: ['slow'] }, () => {
  expect(layOutSpark('spark-pagerank', 6, { width: 374 }).names).toContain('links')
  expect(layOutSpark('spark-pagerank', 6, { width: 374, focusRdd: 20 }).names).not.toContain('links')
})

test.each([
  ['spark-group-by-key', true],
  ['spark-reduce-by-key', false],
])('the shuffle files of %s list every pair: %s', (name, isListed) => {
  expect(layOutSpark(name, -1, { width: 1300 }).files.map(({ listsRecords }) => listsRecords)).toEqual([
    isListed,
    isListed,
    isListed,
  ])
})

test('an agent with a part of a job’s input names the tasks', () => {
  expect(getAgentInputFiles(openKeyStep('mesos-jobs-and-tasks', 0).frame).get('S2')).toBe('J1·3, J1·4, J2·5 input')
})

test.each([
  ['overlays-can-failure', 3, ['lost to 47']],
  ['overlays-pastry-failure', 1, ['lost to 29', 'told to 12']],
])('a timeout in %s draws the request that got no reply', (name, index, expected) => {
  const shown = listMessagesOfKeyStep(openKeyStep(name, index).frame)
  expect(shown.map(({ look, record }) => `${look.tone} to ${record.to}`).sort()).toEqual(expected)
})

test('a key step draws all parallel queries of a Kademlia lookup', () => {
  const shown = listMessagesOfKeyStep(openKeyStep('overlays-kademlia-failure', 1).frame)
  expect(shown.map(({ record }) => record.to).sort((a, b) => a - b)).toEqual([21, 23])
})

test('after a lost update, the replicas of a page show different versions', () => {
  const { frame, config } = openKeyStep('tiers-stale', -1)
  const model = buildWebTiersViewModel(frame, config)
  expect(['1a', '1b', '2a'].map((name) => findCachedVersion(model, name))).toEqual([
    { version: 1, isStale: false },
    { version: 0, isStale: true },
    undefined,
  ])
})

test('a message between two threads is drawn when it arrives', () => {
  expect(buildThreadsViewModel(openKeyStep('threads-master', 3).frame).mail).toEqual({ from: 'S2', to: 'M', value: 9 })
})

test('the stack shows the word that the sentence quotes', { tags: ['slow'] }, () => {
  const { frame, config, claim } = openKeyStep('stack-replica-dies', 2)
  expect(
    buildCombinedSystemsViewModel(frame, config, undefined, findSubjectsOfHeadline('stack', claim)).request.word,
  ).toBe('rose')
})

test.each([
  [
    'tiers-hedged',
    { hedge_ms: 10 },
    /^The web servers send 8 extra reads instead of 1, because of the setting “hedging after 10 ms”\.$/,
  ],
  ['raft-pre-vote', { preVote: false }, /higher term of S3 made leader S1 step down/],
])('the outcome of %s with %o names the setting’s effect', (name, config, cause) => {
  expect(openKeyStep(name, -1, { config }).claim).toMatch(cause)
})

test('in figure 8 (c) of the Raft paper, the majority of entry 2 is marked as insufficient', () => {
  const { frame, config } = openKeyStep('raft-figure-8', 3)
  expect(listRaftMajorities(buildRaftViewModel(frame, config))[0]).toMatchObject({
    index: 2,
    isReached: true,
    isOfOlderTerm: true,
  })
})
