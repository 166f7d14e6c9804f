import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { resultSnapshotOfFrame } from '../../../../src/engine/run/resultSnapshot.ts'
import {
  buildQuorumSliderScenario,
  findChosenQuorums,
} from '../../../../src/experiments/quorum/sliders/sliderScenario.ts'
import { buildQuorumRequestItems, replaceCrashedClient } from '../../../../src/labs/quorum/actions/requestActions.ts'
import { resizeQuorums, toggleReplicaInQuorum } from '../../../../src/labs/quorum/sliders/quorumChoice.ts'
import { formatChosenQuorumsHeadline } from '../../../../src/labs/quorum/sliders/sliderText.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { MAX_SENTENCE_LENGTH } from '../../../../src/ui/narration/Narration.tsx'
import { changeLesson } from '../../../support/changedRuns.ts'
import { recorded } from '../../../support/scenarios.ts'

const N = 4
const QUORUMS = range(1, 2 ** N).map((bits) => range(N).filter((replica) => bits & (1 << replica)))

describe('choosing the quorums on the sliders page', () => {
  test('clicking the missing members of a quorum in turn gives that quorum', () => {
    for (const start of QUORUMS)
      for (const wanted of QUORUMS.filter(({ length }) => length === start.length)) {
        const clicks: number[] = []
        let quorum: readonly number[] = start
        while (clicks.length < N && quorum.join() !== wanted.join()) {
          const missing = wanted.find((replica) => !quorum.includes(replica))
          quorum = toggleReplicaInQuorum(quorum, missing, N, clicks)
          clicks.push(missing)
        }
        expect(quorum).toEqual(wanted)
      }
  })

  test('a click on a member replaces it, unless the quorum contains every replica', () => {
    expect(toggleReplicaInQuorum([0, 1], 0, 3, [])).toEqual([1, 2])
    expect(toggleReplicaInQuorum([0, 1, 2], 0, 3, [])).toEqual([0, 1, 2])
  })

  test('a slider keeps the other quorum, and its own quorum overlaps that one as little as possible', () => {
    const pair = { write: [1, 2], read: [0, 2], lost: [] }
    expect(resizeQuorums(pair, { n: 3, w: 2, r: 1 })).toEqual({ ...pair, read: [0] })
    expect(resizeQuorums(pair, { n: 3, w: 1, r: 2 })).toEqual({ ...pair, write: [1] })
    expect(resizeQuorums(pair, { n: 3, w: 1, r: 1 })).toEqual({ ...pair, write: [0], read: [2] })
  })

  test('every pair of quorums is simulated as chosen, and the read is stale exactly without an overlap', () => {
    const protocol = getLoadedProtocol('quorum')
    for (const write of QUORUMS)
      for (const read of QUORUMS) {
        const pair = { write, read, lost: [] }
        const scenario = buildQuorumSliderScenario({ n: N, w: write.length, r: read.length }, pair)
        const recording = recorded(protocol, scenario)
        const { operations } = resultSnapshotOfFrame(protocol, recording.frame(recording.length))
        const overlaps = read.some((replica) => write.includes(replica))
        const headline = sentenceToText(formatChosenQuorumsHeadline({ scenario, recording }))
        expect(findChosenQuorums(scenario)).toEqual(pair)
        expect(operations[1].acks).toEqual(write.map((replica) => `N${replica + 1}`))
        expect(operations[2].outcome).toBe(overlaps ? 'fresh' : 'stale')
        // A longer headline would get a smaller font.
        expect(headline.length).toBeLessThanOrEqual(MAX_SENTENCE_LENGTH)
        expect(headline.includes('do not overlap')).toBe(!overlaps)
        expect(headline.includes('No choice avoids')).toBe(write.length + read.length > N)
      }
  })
})

describe('Build your own', () => {
  /** Performs each action at the end of the settled run. */
  function build(...steps: readonly object[]) {
    const edit = (document) => ({ ...document, basedOn: 'quorum-build' })
    const actions = []
    let built = changeLesson('quorum-build')
    for (const action of steps) {
      actions.push({ ...action, at_step: built.recording.length })
      built = changeLesson('quorum-build', { edit, actions })
    }
    return built
  }
  const crash = (node) => ({ do: 'crash', node })
  const write = { do: 'put', client: 'writer', key: 'K14', value: 'v2' }
  const read = { do: 'get', client: 'reader', key: 'K14' }

  test('a replica offers the next value and a read that asks it first, until it crashes', () => {
    const itemsOf = ({ run, scenario }) => buildQuorumRequestItems('N3', run.end, scenario).map(({ action }) => action)
    expect(itemsOf(build())).toEqual([write, { ...read, from: ['N3'] }])
    expect(itemsOf(build(crash('writer')))).toEqual([{ ...read, from: ['N3'] }])
    expect(itemsOf(build(crash('N3')))).toEqual([])
  })

  test('a form suggests a client that is running, or a new client', () => {
    const suggest = (client, ...actions) => replaceCrashedClient(build(...actions).run.end, client)
    expect(suggest('writer')).toBe('writer')
    expect(suggest('writer', crash('writer'))).toBe('writer2')
    expect(suggest('writer2', { ...write, client: 'writer2' }, crash('writer2'))).toBe('writer3')
  })
})
