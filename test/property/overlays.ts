import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { outcomeOfVerdict } from '../../src/engine/checker/property.ts'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import { lastPseudocodeLineId } from '../../src/engine/record/step.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { narratedOverlayProtocol } from '../../src/narration/overlays/protocol.ts'
import { findPseudocodeLine } from '../../src/narration/stepSentence.ts'
import { OVERLAY_NAMES } from '../../src/protocols/overlays/config.ts'
import { overlayResult, overlayScenario, responsibleFor } from '../support/overlays.ts'
import { law } from './laws.ts'

const between = (min, max) => fc.integer({ min, max })

/** Generates parameters, identifiers (the first of which are the initial nodes), keys and events. */
const randomCases = (overlay, verbs, maxIds = 20) =>
  fc.constantFrom([4, 1], [6, 2], [6, 3], [12, 2], [32, 4]).chain(([bits, digitBits]) => {
    const id = between(0, 2 ** bits - 1)
    return fc.record({
      config: fc.record({
        overlay: fc.constant(overlay),
        bits: fc.constant(bits),
        digitBits: fc.constant(digitBits),
        dimensions: between(1, 4),
        leaves: fc.constantFrom(2, 4, 8),
        backups: between(0, 2),
        k: between(2, 4),
        alpha: between(1, 3),
        tables: fc.constantFrom('joined', 'computed'),
      }),
      ids: fc.uniqueArray(id, { minLength: 2, maxLength: Math.min(maxIds, 2 ** bits), size: 'max' }),
      keys: fc.uniqueArray(id, { minLength: 1, maxLength: 4 }),
      events: fc.array(fc.tuple(fc.constantFrom(...verbs), fc.nat(99)), { maxLength: 10 }),
      seed: fc.nat(999),
      latency_ms: fc.constantFrom(10, { kind: 'uniform', min: 1, max: 30 }),
    })
  })

/** Turns a random case into a valid script, and returns the nodes that are alive at its end. */
function toScript({ config, ids, keys, events, seed, latency_ms }) {
  const nodes = ids.slice(0, Math.ceil(ids.length * 0.7))
  const [live, outside, down] = [[...nodes], ids.slice(nodes.length), []]
  const actions = events.flatMap(([verb, pick]) => {
    const node = live[pick % live.length]
    const key = keys[pick % keys.length]
    const shift = (from, to) => to[to.push(...from.splice(pick % from.length, 1)) - 1]
    if (verb === 'join') return outside.length > 0 ? { do: verb, via: node, node: shift(outside, live) } : []
    if (verb === 'crash') return live.length > 1 ? { do: verb, node: shift(live, down) } : []
    if (verb === 'recover') return down.length > 0 ? { do: verb, node: shift(down, live) } : []
    if (verb === 'repair') return { do: verb, node: pick % 2 === 0 ? node : 'all' }
    return { do: verb, from: node, key, ...(verb === 'put' && { value: `V${key}` }) }
  })
  const whole = { ...config, nodes, keys: Object.fromEntries(keys.map((key) => [key, `V${key}`])) }
  return { config: whole, actions, more: { seed, network: { latency_ms } }, live, keys }
}

/** Checks that every live node can look up and read every key. */
function expectCorrectAnswers({ config, actions, more, live, keys }) {
  const asked = live.flatMap((from) =>
    keys.flatMap((key) => ['lookup', 'get'].map((verb) => ({ do: verb, from, key }))),
  )
  const { operations, nodes, violated } = overlayResult(config, [...actions, ...asked], more)
  assert.deepEqual(
    violated.filter((name) => name !== 'AnswersRight'),
    keys.every((key) => nodes.some((n) => n.alive && key in n.keys)) ? [] : ['NoKeyLost'],
  )
  for (const { do: verb, key, owner, value, ok } of operations.slice(-asked.length)) {
    if (verb === 'lookup') assert.equal(owner, responsibleFor(key, nodes, config))
    else assert.equal(value, nodes.some((n) => n.alive && key in n.keys) ? `V${key}` : null)
    assert.ok(ok)
  }
  return nodes
}

/** Extends a script with the suggested remedies until none is left. */
function withRemedies(script) {
  const actions = [...script.actions]
  for (let i = 0; i < 20; i++) {
    const remedy = overlayResult(script.config, actions, script.more).stuck[0]?.remedy ?? []
    if (remedy.length === 0) break
    actions.push(...remedy)
  }
  return { ...script, actions }
}

const ALL_VERBS = ['join', 'join', 'crash', 'crash', 'recover', 'repair', 'put', 'get']
const withOverlappingActions = (script) => ({
  ...script,
  actions: script.actions.map((action, i) => ({ ...action, at_ms: 7 * i })),
})

const commonLaws = OVERLAY_NAMES.flatMap((overlay) => [
  law(
    `${overlay}: with joins only, the tables are correct, no key is lost, and every lookup finds the responsible node`,
    25,
    randomCases(overlay, ['join']),
    (testCase) => {
      const nodes = expectCorrectAnswers(toScript(testCase))
      for (const key of testCase.keys) assert.ok(nodes.some((n) => key in n.keys))
    },
  ),

  law(
    `${overlay}: if one node fails at a time, every lookup is correct after two rounds of repair`,
    15,
    randomCases(overlay, ['join', 'crash'], 14),
    (testCase) => {
      // A routing table with one node per entry has no fallback, so use larger leaf sets and backups.
      const script = toScript({ ...testCase, config: { ...testCase.config, leaves: 4, backups: 1 } })
      expectCorrectAnswers({
        ...script,
        actions: script.actions.flatMap((action) =>
          action.do === 'crash' ? [action, { do: 'maintain', rounds: 2 }] : action,
        ),
      })
    },
  ),

  law(
    `${overlay}: after any joins, failures and recoveries, even simultaneous ones, the suggested repair makes every lookup correct`,
    15,
    fc.tuple(randomCases(overlay, ALL_VERBS, 14), fc.boolean()),
    ([testCase, atOnce]) => {
      expectCorrectAnswers(withRemedies(atOnce ? withOverlappingActions(toScript(testCase)) : toScript(testCase)))
    },
  ),

  law(
    `${overlay}: with message loss and duplication, the recording matches the simulation and its verdicts, and each step has a listing line`,
    8,
    randomCases(overlay, ALL_VERBS, 8),
    (testCase) => {
      const { config, actions, more } = withOverlappingActions(toScript(testCase))
      const scenario = overlayScenario(config, actions, {
        ...more,
        network: { ...more.network, loss: 0.1, duplication: 0.1 },
      })
      const recorder = new Recorder(narratedOverlayProtocol, scenario)
      assert.ok(recorder.advance(50_000))
      assert.deepEqual(resultOfRecorder(recorder), simulate(narratedOverlayProtocol, scenario))
      const { recording } = recorder
      for (const step of recording.steps) {
        assert.deepEqual(
          step.verdicts.map(outcomeOfVerdict),
          narratedOverlayProtocol.suite.check(recording.frame(step.index)).map(outcomeOfVerdict),
        )
        if (!['message', 'command', 'timer'].includes(step.kind)) continue
        for (const { line = lastPseudocodeLineId(step) } of [{}, ...step.notes])
          assert.ok(findPseudocodeLine(narratedOverlayProtocol.listing(scenario), line), `step ${step.index}: ${line}`)
      }
    },
  ),
])

const kademliaJoinLaw = law(
  'kademlia: after each join, every key is stored on its k closest nodes',
  100,
  randomCases('kademlia', ['join']),
  (testCase) => {
    const { config, actions, more } = toScript(testCase)
    const { k } = config
    // Keys next to the nodes and spread over the whole space reach every shape of subtree.
    const spread = Array.from({ length: 8 }, (_, i) => i * 2 ** (config.bits - 3))
    const keys = [...testCase.keys, ...testCase.ids, ...spread]
    const stored = { ...config, keys: Object.fromEntries(keys.map((key) => [key, 'V'])) }
    for (let count = 1; count <= actions.length; count++) {
      const { nodes, violated } = overlayResult(stored, actions.slice(0, count), more)
      for (const key of keys) {
        const distance = ({ id }) => Number(BigInt(id) ^ BigInt(key))
        for (const node of nodes.toSorted((a, b) => distance(a) - distance(b)).slice(0, k))
          assert.equal(node.keys[key], 'V', `key ${key} at node ${node.id} after ${count} joins`)
      }
      assert.deepEqual(violated, [])
    }
  },
)

export const overlayLaws = [...commonLaws, kademliaJoinLaw]
