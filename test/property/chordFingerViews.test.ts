/** @module-tag slow */
import { range, shuffler } from 'd3-array'
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64'
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus'
import { expect, test } from 'vitest'
import { describeAllFingers } from '../../src/labs/chord/fingers/allFingers.ts'
import { listHalfDistances } from '../../src/labs/chord/fingers/halfDistance.ts'
import type { ChordFrame } from '../../src/labs/chord/typedRun.ts'
import type { ChordScenario } from '../../src/protocols/chord/config.ts'
import { publicScenario, recordedChord } from '../support/scenarios.ts'

function createRandomRing(seed: number) {
  const generator = xoroshiro128plus(seed)
  const random = () => uniformFloat64(generator)
  const below = (limit: number) => Math.floor(random() * limit)
  const bits = 5 + below(3)
  const ids = shuffler(random)(range(2 ** bits))
  const nodes = ids.slice(3, 7 + below(10))
  const lookUp = (from: readonly number[]) =>
    range(4).map(() => ({ do: 'lookup', from: from[below(from.length)], key: below(2 ** bits) }))
  function record(actions: readonly object[], settings = {}): ChordFrame[] {
    const base = publicScenario('chord-lookup-54') as ChordScenario
    const mode = seed % 3 === 0 ? 'iterative' : 'recursive'
    const config = { ...base.config, bits, nodes, keys: {}, mode, ...settings }
    const recording = recordedChord({ ...base, config, actions, beats: [], expect: [] } as ChordScenario)
    return range(recording.length + 1).map((step) => recording.frame(step))
  }
  const joins = ids.slice(0, 1 + below(3)).map((node) => ({ do: 'join', node, via: nodes[0], stabilize: true }))
  return { bits, size: 2 ** bits, nodes, joins, lookUp, record }
}

const isMember = (frame: ChordFrame, id: number) => frame.status(id) === 'up' && frame.state(id)?.successor !== null

/** Walks along the ring, so that the test shares no search with the code. */
function walkToMember(frame: ChordFrame, from: number, direction: 1 | -1, size: number): number {
  let id = (from + size) % size
  while (!isMember(frame, id)) id = (id + direction + size) % size
  return id
}

const SEEDS = range(1, 25)

test('an entry is marked exactly if it is stale or has changed, and every stale entry starts in a moved range', () => {
  const counts = { stale: 0, changed: 0, explained: 0 }
  for (const seed of SEEDS) {
    const { bits, size, nodes, joins, record } = createRandomRing(seed)
    const departure = { do: seed % 2 === 0 ? 'crash' : 'leave', node: nodes[1] }
    for (const frame of record([...joins, departure, { do: 'fixFingers', node: 'all' }], { successors: 3 })) {
      const since = Math.max(0, frame.cursor - 5)
      const { tables, movedRanges } = describeAllFingers(frame, { bits, since, featured: [], hidesTruth: false })
      const [expected, marked] = [[] as string[], [] as string[]]
      for (const id of range(size).filter((id) => frame.status(id) === 'up'))
        frame.state(id)?.fingers.forEach((node, i) => {
          const old = frame.recording.stateAt(id, since)?.fingers[i] ?? null
          if (old !== node) expected.push(`${id}.${i} was ${old}`)
          const start = (id + 2 ** i) % size
          if (node === walkToMember(frame, start, 1, size)) return
          expected.push(`${id}.${i} stale`)
          if (movedRanges.length === 0) return
          counts.explained++
          const offsetIn = (from: number, id: number) => (id - from - 1 + size) % size
          expect(movedRanges.some(({ from, to }) => offsetIn(from, start) <= offsetIn(from, to))).toBe(true)
        })
      for (const { id, fingers } of tables)
        fingers.forEach(({ old, isStale }, i) => {
          if (old !== undefined) counts.changed += Math.sign(marked.push(`${id}.${i} was ${old}`))
          if (isStale) counts.stale += Math.sign(marked.push(`${id}.${i} stale`))
        })
      expect(marked, `seed ${seed}, step ${frame.cursor}`).toEqual(expected)
    }
  }
  expect(Math.min(...Object.values(counts))).toBeGreaterThan(500)
})

/** Compares the halves at the end of each lookup with that lookup's path, and returns their verdicts. */
function checkHalves(frames: readonly ChordFrame[], size: number): boolean[] {
  return frames.flatMap((frame) => {
    const operation = frame.operations.find(({ id }) => frame.recording.returnedStep(id) === frame.cursor)
    if (operation === undefined) return []
    const { key } = operation.description as { key: number }
    const { path } = operation.result as { path: number[] }
    const predecessor = walkToMember(frame, key - 1, -1, size)
    const left = (id: number) => (predecessor - id + size) % size
    const expected = path.slice(0, Math.max(0, path.indexOf(predecessor))).map((from, i) => ({
      from,
      predecessor,
      distance: left(from),
      halfway: (from + left(from) / 2) % size,
      isCovered: 2 * left(path[i + 1] as number) <= left(from),
    }))
    expect(listHalfDistances(frame)).toEqual(expected)
    return expected.map(({ isCovered }) => isCovered)
  })
}

test('with correct fingers, every hop covers half the distance to the key’s predecessor', () => {
  const verdicts = SEEDS.flatMap((seed) => {
    const { size, nodes, lookUp, record } = createRandomRing(seed)
    return checkHalves(record(lookUp(nodes)), size)
  })
  expect(verdicts.length).toBeGreaterThan(60)
  expect(verdicts).not.toContain(false)
})

test('with stale or empty fingers, a hop that falls short is not marked as covering the half', () => {
  const verdicts = SEEDS.flatMap((seed) => {
    const { size, nodes, joins, lookUp, record } = createRandomRing(seed)
    return checkHalves(record([...joins, ...lookUp(nodes), ...lookUp(joins.map(({ node }) => node))]), size)
  })
  expect(new Set(verdicts)).toEqual(new Set([true, false]))
})

test('a lookup along the successors has no half distances', () => {
  const { nodes, lookUp, record } = createRandomRing(1)
  const lookups = lookUp(nodes)
  expect(record(lookups).flatMap(listHalfDistances)).not.toEqual([])
  expect(record(lookups.map((lookup) => ({ ...lookup, routing: 'successor' }))).flatMap(listHalfDistances)).toEqual([])
})
