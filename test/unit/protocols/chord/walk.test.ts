import { describe, expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import {
  createChordRouter,
  measureChordLookups,
  stateIfLiveRingMember,
} from '../../../../src/protocols/chord/checks/lookupStatistics.ts'
import type { ChordState } from '../../../../src/protocols/chord/messages.ts'
import { chordSettingsOf } from '../../../../src/protocols/chord/settings.ts'
import { simulateDhtLookup } from '../../../../src/protocols/dht/simulateLookup.ts'
import { chordResult, chordScenario, type Document, recordedChord } from '../../../support/scenarios.ts'

const SLIDE_29_NODES = [20, 32, 45, 80, 96, 112]
const worldOf = (actions: readonly Document[], config: Document) => {
  const scenario = chordScenario(actions, { config })
  const recording = recordedChord(scenario)
  const world = recording.frame(recording.length) as World<ChordState>
  const ring = new Map((world.addresses as readonly number[]).map((id) => [id, stateIfLiveRingMember(world, id)]))
  return { world, ring, settings: chordSettingsOf(scenario) }
}

describe("computing lookup paths directly with the protocol's routing function", () => {
  test.each(['finger', 'successor'] as const)(
    'with %s routing, every lookup in the C4 ring has the same hop count as in the simulation',
    (routing) => {
      const config = { bits: 7, nodes: SLIDE_29_NODES, routing }
      const actions = SLIDE_29_NODES.flatMap((from) => SLIDE_29_NODES.map((key) => ({ do: 'lookup', from, key })))
      const { ring, settings } = worldOf([], config)
      const walked = actions.map(({ from, key }) => simulateDhtLookup(ring, from, key, createChordRouter(settings)))
      const { operations } = chordResult(chordScenario(actions, { config }))
      expect(walked).toEqual(operations.map(({ owner, hops }) => ({ owner, hops })))
    },
  )

  test('with half of the nodes down, the computed lookups have the same owners and hop counts as in the simulation', () => {
    const nodes = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56]
    const config = { nodes, routing: 'finger', successors: 4 }
    const fails = [8, 14, 32, 48, 56].map((node) => ({ do: 'crash', node }))
    const { ring, settings } = worldOf(fails, config)
    const lookups = [1, 21, 38, 42, 51].flatMap((from) => nodes.map((key) => ({ do: 'lookup', from, key })))
    const { operations } = chordResult(chordScenario([...fails, ...lookups], { config }))
    const walked = lookups.map(({ from, key }) => simulateDhtLookup(ring, from, key, createChordRouter(settings)))
    expect(walked.map((end) => end?.owner ?? null)).toEqual(operations.map(({ owner }) => owner))
    expect(walked.map((end) => end?.hops ?? null)).toEqual(operations.map(({ hops }) => hops))
  })
})

describe('lookup statistics', () => {
  test('with N = 6, the mean hop count is near ½ N with successors only and lower with fingers', () => {
    const { world, settings } = worldOf([], { bits: 7, nodes: SLIDE_29_NODES })
    const bySuccessors = measureChordLookups(world, settings)
    // The mean is (N − 1) / 2 over all starting nodes, regardless of the size of each owner's range.
    expect(bySuccessors?.meanHops).toBeCloseTo(2.5)
    // Without the last hop to the owner, the node itself and its successor take 0 hops, and each further node takes one
    // more.
    expect(bySuccessors?.meanForwardings).toBeCloseTo((0 + 0 + 1 + 2 + 3 + 4) / 6)
    const byFingers = measureChordLookups(world, { ...settings, routing: 'finger' })
    expect(byFingers?.meanHops).toBeLessThan(2)
    expect([bySuccessors?.found, byFingers?.found]).toEqual([1, 1])
    expect(byFingers?.complete).toBe(true)
  })

  test('the mean is taken over all nodes and all keys', () => {
    const { world, ring, settings } = worldOf([], { nodes: [3, 10, 11, 40], routing: 'finger' })
    const ends = [3, 10, 11, 40].flatMap((from) =>
      Array.from(
        { length: 64 },
        (_, key) => simulateDhtLookup(ring, from, key, createChordRouter(settings))?.hops as number,
      ),
    )
    const mean = ends.reduce((sum, hops) => sum + hops, 0) / ends.length
    const { meanHops, hopShares } = measureChordLookups(world, settings)
    expect(meanHops).toBeCloseTo(mean)
    expect(hopShares.reduce((sum, share, hops) => sum + share * hops, 0)).toBeCloseTo(mean)
  })

  test('C5 (CS162 slide 30): after crashes, most lookups fail without successor lists, and all succeed with them', () => {
    const fails = [15, 32, 44].map((node) => ({ do: 'crash', node }))
    const alone = worldOf(fails, { successors: 1 })
    expect(measureChordLookups(alone.world, alone.settings)?.found).toBeLessThan(0.5)
    const lists = worldOf(fails, { successors: 3 })
    expect(measureChordLookups(lists.world, lists.settings)?.found).toBe(1)
  })

  test('recursive and iterative lookups skip dead nodes and reach the same owner', () => {
    const fails = [20, 32].map((node) => ({ do: 'crash', node }))
    for (const mode of ['recursive', 'iterative']) {
      const { ring, settings } = worldOf(fails, { successors: 3, mode, variant: 'paper', routing: 'finger' })
      expect(simulateDhtLookup(ring, 4, 40, createChordRouter(settings))).toEqual({ owner: 44, hops: 3 })
    }
  })

  test('a large ring is measured on a sample of its nodes, and the result is marked as incomplete', {
    tags: ['slow'],
  }, () => {
    const { world, settings } = worldOf([], { bits: 16, nodes: { count: 500 }, routing: 'finger' })
    const reach = measureChordLookups(world, settings)
    expect(reach?.complete).toBe(false)
    expect(reach?.found).toBe(1)
    // ½ log2 500 = 4.5 forwarding hops, plus the last hop to the owner.
    expect(reach?.meanHops).toBeGreaterThan(4.5)
    expect(reach?.meanHops).toBeLessThan(6.2)
  })

  test('a ring without live members has no statistics', () => {
    const { world, settings } = worldOf([], { nodes: [] })
    expect(measureChordLookups(world, settings)).toBeUndefined()
  })
})
