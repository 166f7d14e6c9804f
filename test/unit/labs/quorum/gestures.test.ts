import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { sentenceToText } from '../../../../src/engine/record/stepNote.ts'
import { resultSnapshotOfFrame } from '../../../../src/engine/run/resultSnapshot.ts'
import {
  buildQuorumSliderScenario,
  findChosenQuorums,
} from '../../../../src/experiments/quorum/sliders/sliderScenario.ts'
import { buildQuorumRequestItems } from '../../../../src/labs/quorum/actions/requestActions.ts'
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
  const [crash, recover, wipe] = ['crash', 'recover', 'wipe'].map((verb) => (node) => ({ do: verb, node }))
  const write = { do: 'put', client: 'writer', key: 'K14', value: 'v2' }
  const read = { do: 'get', client: 'reader', key: 'K14' }

  test('a replica offers the next value and a read that asks it first, until it crashes', () => {
    const itemsOf = ({ run, scenario }) => buildQuorumRequestItems('N3', run.end, scenario).map(({ action }) => action)
    expect(itemsOf(build())).toEqual([write, { ...read, from: ['N3'] }])
    expect(itemsOf(build(crash('writer')))).toEqual([{ ...read, from: ['N3'] }])
    expect(itemsOf(build(crash('N3')))).toEqual([])
  })

  test.each([
    [
      [write, crash('N1')],
      /^After the crash of replica N1, reads and writes can still succeed\. N2 and N3 are enough for W = 2 and R = 2\.$/,
    ],
    [
      [crash('N1'), crash('N2')],
      /^After the crash of replica N2, a new read by the reader would fail\. A read needs R = 2 replicas, and the client can reach only N3\.$/,
    ],
    [[crash('N1'), write, recover('N1')], /^After the recovery of replica N1, the value v2 is missing on 1 of 3/],
    [[wipe('N1'), wipe('N2')], /^After replica N2 loses its disk, a new read from N1 and N2 would return NIL/],
    [
      [crash('N1'), crash('N2'), read],
      /^The second read times out with 1 of R = 2 responses, because nodes N1 and N2 crashed\. The reader got no response from N1 and N2 in time\.$/,
    ],
    [
      [crash('N1'), crash('N2'), read, recover('N1'), write],
      /^The write of v2 succeeds\. It needs W = 2 acknowledgments and has them from N1 and N3\.$/,
    ],
    [[read, crash('writer')], /^After the crash of the writer, the replicas keep their values/],
    [[read, { do: 'refuse', node: 'N1' }], /^Replica N1 will refuse the next write\.$/],
  ])('after %j, the conclusion is about the last action', (actions, conclusion) => {
    expect(build(...actions).conclusion).toMatch(conclusion)
  })
})
