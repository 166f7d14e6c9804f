import { describe, expect, test } from 'vitest'
import { resultOfRecorder } from '../../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../../src/engine/record/recorder.ts'
import { StepStream } from '../../../src/engine/record/stepStream.ts'
import { simulate } from '../../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'
import { overlayScenario } from '../../support/overlays.ts'
import { chordScenario, publicScenario, read, recorded } from '../../support/scenarios.ts'

/**
 * Returns the violations of a scenario, after checking that the simulation, the trace and the recording agree on them.
 */
function violationsOf(scenario, options = {}, protocol = getLoadedProtocol(scenario.lab)) {
  const stream = new StepStream(protocol, scenario, options)
  while (stream.next() !== undefined);
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(Number.POSITIVE_INFINITY)
  const { violations } = simulate(protocol, scenario, options)
  expect(stream.result().violations).toEqual(violations)
  expect(resultOfRecorder(recorder, options).violations).toEqual(violations)
  return violations
}

const quorum = (config, actions) =>
  read({
    schema: 'clusterscope/1',
    lab: 'quorum',
    title: 'a test',
    config: { nodes: ['N1', 'N2', 'N3'], n: 3, ...config },
    actions,
  })

describe('violations', () => {
  test('a livelock is listed although it is over at the end', () => {
    const scenario = publicScenario('threads-livelock')
    const protocol = getLoadedProtocol('threads')
    const index = protocol.suite.properties.findIndex(({ name }) => name === 'NoLivelock')
    const first = recorded(protocol, scenario).steps.find(({ verdicts }) => !verdicts[index].holds)
    expect(simulate(protocol, scenario).properties.NoLivelock).toBe('holds')
    expect(violationsOf(scenario)).toContainEqual({ property: 'NoLivelock', step: first.index })
  })

  test('a property that only holds eventually is not listed', () => {
    expect(violationsOf(publicScenario('chord-join-50'))).toEqual([])
  })

  test('a violation in the initial state has step 0', () => {
    const state = {
      4: { successors: [15], predecessor: 58 },
      15: { successors: [8], predecessor: 4 },
      8: { successors: [20], predecessor: 15 },
    }
    expect(violationsOf(chordScenario([], { config: { state } }))).toContainEqual({
      property: 'OrderedRing',
      step: 0,
    })
  })

  test('simultaneous crashes are checked after the last crash', () => {
    const violations = violationsOf(chordScenario([{ do: 'failPart', percent: 50, seed: 1 }]))
    expect(violations).toContainEqual({ property: 'OneLiveSuccessor', step: 4 })
  })

  test('a wiped replica is a violation even if a later put restores the key', () => {
    const put = (value) => ({ do: 'put', client: 'c', key: 'x', value })
    const scenario = quorum({ w: 3, r: 1 }, [put('1'), { do: 'wipe', node: 'N1' }, put('2')])
    expect(simulate(getLoadedProtocol('quorum'), scenario).properties.EveryPutOnWReplicas).toBe('holds')
    expect(violationsOf(scenario)).toEqual([{ property: 'EveryPutOnWReplicas', step: 8 }])
  })

  test('a permanent violation is found at its exact step in a long run', () => {
    const puts = (key) => Array.from({ length: 12 }, (_, i) => ({ do: 'put', client: 'c', key, value: `${i}` }))
    const staleGet = [
      { do: 'wipe', node: 'N1' },
      { do: 'get', client: 'c', key: 'x', from: ['N1'] },
    ]
    // A put takes 7 steps, the wipe 1, and the get 3.
    expect(violationsOf(quorum({ w: 1, r: 1 }, [...puts('x'), ...staleGet, ...puts('y')]))).toContainEqual({
      property: 'FreshReads',
      step: 12 * 7 + 1 + 3,
    })
  })

  test.each([
    ['NoAgentOverCapacity', 'mesos-drf', { instead: { 'register.agent': 'twice' } }],
    ['LeaderCompleteness', 'raft-figure-8-lost', {}],
    ['NoStaleAnswer', 'tiers-stale', {}],
  ])('%s is violated in %s with %o', (property, name, change) => {
    expect(violationsOf({ ...publicScenario(name), ...change }).map((item) => item.property)).toContain(property)
  })

  /** Returns the lab's protocol with an injected bug: `corrupt` runs after every message handler. */
  function withFault(lab, corrupt) {
    const protocol = getLoadedProtocol(lab)
    const behavior = (scenario) => {
      const correct = protocol.behavior(scenario)
      const role = (address) => ({
        ...correct.role(address),
        onMessage(state, message, from, ctx) {
          correct.role(address).onMessage(state, message, from, ctx)
          corrupt(state, message, ctx)
        },
      })
      return { ...correct, role }
    }
    return { ...protocol, behavior }
  }

  test('a Kademlia contact in the wrong bucket is found', { tags: ['slow'] }, () => {
    const scenario = overlayScenario({ overlay: 'kademlia', bits: 4, nodes: [1, 6, 12] }, [
      { do: 'lookup', from: 1, key: 13 },
    ])
    const protocol = withFault('overlays', (peer) => {
      peer.buckets = Object.freeze(peer.buckets.with(0, [3]))
    })
    expect(violationsOf(scenario, {}, protocol)).toContainEqual({ property: 'BucketsInRange', step: 2 })
  })

  test('a map output that a reducer fetches twice is found', () => {
    const protocol = withFault('mapreduce', (state, { kind }) => {
      if (kind === 'piece') for (const { copied } of Object.values(state.reduces)) copied.push(0, 0)
    })
    const scenario = { ...publicScenario('mapreduce-hello-world'), until_ms: 30_000 }
    expect(violationsOf(scenario, {}, protocol).map((item) => item.property)).toContain('EachSplitCountedOnce')
  })

  test.each([
    [1000, {}, true],
    [1001, {}, false],
    [1001, { violations: true }, true],
    [8, { violations: false }, false],
  ])('with %i nodes and the options %o, violations are computed: %s', (count, options, isComputed) => {
    const scenario = chordScenario([], { config: { bits: 11, nodes: { count, placement: 'even' } } })
    expect(violationsOf(scenario, options)).toEqual(isComputed ? [] : null)
  })
})
