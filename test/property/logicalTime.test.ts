/** @module-tag slow */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { checkCutConsistency, largestConsistentCut } from '../../src/engine/logical-time/consistentCut.ts'
import { buildEventHistory } from '../../src/engine/logical-time/eventHistory.ts'
import { causalOrderOf, findCausalPath } from '../../src/engine/logical-time/happensBefore.ts'
import { inputCount } from '../support/inputCount.ts'
import { relay } from '../support/relay.ts'
import { recorded } from '../support/scenarios.ts'
import { relayScenarios } from './arbitraries.ts'

const MAX_STEPS = 60

/** Runs with lost, duplicated and delayed messages, partitions and crashes. */
const runs = relayScenarios.map((scenario) => {
  const recording = recorded(relay, scenario)
  const history = buildEventHistory(recording, MAX_STEPS)
  return { recording, history, ...directCausality(recording) }
})

/** Builds the event graph from the recording alone, and finds each event's causal past as a transitive closure. */
function directCausality(recording) {
  const events = []
  const transfers = []
  const add = (node, step, kind, send?) => {
    const previous = events.findLastIndex((event) => event.node === node)
    const causes = [previous, send ?? -1].filter((index) => index >= 0)
    const past = new Set(causes.flatMap((cause) => [cause, ...events[cause].past]))
    return events.push({ node, step, kind, causes, past }) - 1
  }
  const originalOf = (record) => (record.copyOf === undefined ? record : originalOf(recording.message(record.copyOf)))
  const sendOf = (record) =>
    events.findIndex(({ kind, step }) => kind === 'send' && step === originalOf(record).sentStep)
  for (const { index, node, kind } of recording.steps.slice(0, MAX_STEPS)) {
    const received = recording.messages.find(({ endStep, lost }) => endStep === index && lost === undefined)
    const sent = recording.messages.find(({ sentStep, copyOf }) => sentStep === index && copyOf === undefined)
    if (received) transfers.push({ id: received.id, receive: add(received.to, index, 'receive', sendOf(received)) })
    if (sent) add(sent.from, index, 'send')
    if (!received && !sent && node !== null && kind !== 'lost') add(node, index, 'local')
  }
  const messages = recording.messages
    .filter(({ sentStep }) => sentStep <= MAX_STEPS)
    .map((record) => ({
      id: record.id,
      send: sendOf(record),
      receive: transfers.find(({ id }) => id === record.id)?.receive,
      isLost: record.lost !== undefined && record.endStep <= MAX_STEPS,
    }))
  return { events, messages }
}

const options = { numRuns: inputCount(500) }

test('the random runs have losses, received duplicates and crashes', { tags: ['slow'] }, async () => {
  const samples = await fc.sample(runs, { numRuns: 100, seed: 1 })
  const messages = samples.flatMap(({ history }) => history.messages)
  expect(messages.some(({ isLost }) => isLost)).toBe(true)
  expect(messages.some(({ record, receive }) => record.copyOf !== undefined && receive)).toBe(true)
  expect(samples.some(({ recording }) => recording.steps.some(({ kind }) => kind === 'crash'))).toBe(true)
})

test('timestamps count the causal past and its longest chain', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(runs, ({ history, events }) => {
      const chainLengths = []
      const expected = events.map(({ node, step, kind, past }, index) => {
        const known = [...past, index]
        chainLengths.push(1 + Math.max(0, ...[...past].map((cause) => chainLengths[cause])))
        const vector = history.nodes.map((other) => known.filter((i) => events[i].node === other).length)
        return { node, step, kind, vector, lamport: chainLengths[index] }
      })
      expect(
        history.events.map(({ node, step, kind, vector, lamport }) => ({ node, step, kind, vector, lamport })),
      ).toEqual(expected)
    }),
    options,
  )
})

test('happens-before is the transitive closure, and a causal path follows its edges', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(runs, ({ history, events }) => {
      const isEdge = (a, b) => (a.node === b.node ? a.index < b.index : events[b.index].causes.includes(a.index))
      const wrongPairs = history.events.flatMap((a) =>
        history.events.flatMap((b) => {
          const [isBefore, isAfter] = [events[b.index].past.has(a.index), events[a.index].past.has(b.index)]
          const order = a === b ? 'same' : isBefore ? 'before' : isAfter ? 'after' : 'concurrent'
          const path = findCausalPath(history, a, b)
          const isPathRight = isBefore
            ? path[0] === a && path.at(-1) === b && path.slice(1).every((event, i) => isEdge(path[i], event))
            : path === undefined
          return causalOrderOf(a, b) === order && isPathRight ? [] : [[a.index, b.index]]
        }),
      )
      expect(wrongPairs).toEqual([])
    }),
    options,
  )
})

test('a cut is consistent exactly if it contains the causal past of its events', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(runs, fc.array(fc.nat(), { minLength: 8 }), ({ history, events, messages }, counts) => {
      const cut = history.eventsByNode.map((own, node) => counts[node % counts.length] % (own.length + 1))
      const inside = new Set(
        history.eventsByNode.flatMap((own, node) => own.slice(0, cut[node]).map(({ index }) => index)),
      )
      const closed = [...inside].filter((index) => [...events[index].past].every((cause) => inside.has(cause)))
      const idsWhere = (condition) => messages.filter(condition).map(({ id }) => id)
      const { isConsistent, receivedButNotSent, inFlight } = checkCutConsistency(history, cut)
      expect(isConsistent).toBe(closed.length === inside.size)
      expect(receivedButNotSent.map(({ record }) => record.id)).toEqual(
        idsWhere(({ send, receive }) => inside.has(receive) && !inside.has(send)),
      )
      expect(inFlight.map(({ record }) => record.id)).toEqual(
        idsWhere(({ send, receive, isLost }) => inside.has(send) && !inside.has(receive) && !isLost),
      )
      expect(largestConsistentCut(history, cut)).toEqual(
        history.nodes.map((node) => closed.filter((index) => events[index].node === node).length),
      )
    }),
    options,
  )
})
