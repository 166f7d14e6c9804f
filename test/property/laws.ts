import * as fc from 'fast-check'
import type { Address, HandlerContext, ProtocolBehavior, Role } from '../../src/engine/kernel/role.ts'
import type { UserOperation, World } from '../../src/engine/kernel/world.ts'
import { resultOfRecorder } from '../../src/engine/record/recordedResult.ts'
import { Recorder } from '../../src/engine/record/recorder.ts'
import type { Recording } from '../../src/engine/record/recording.ts'
import type { MessageRecord, TimerRecord } from '../../src/engine/record/step.ts'
import type { Protocol } from '../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { serializeScenario, validateScenario } from '../../src/engine/scenario/parse.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { scenarioJsonSchema } from '../../src/loading/jsonSchema.ts'
import { narratedChordProtocol } from '../../src/narration/chord/protocol.ts'
import { scenarioFormats } from '../../src/narration/registry.ts'
import type { ChordState } from '../../src/protocols/chord/messages.ts'
import { inputCount } from '../support/inputCount.ts'
import { accepts, type JsonSchema } from '../support/jsonSchema.ts'
import { noopTestObserver } from '../support/kernel.ts'
import { parseScenario } from '../support/parseScenario.ts'
import { relay } from '../support/relay.ts'
import { type ChordResult, chordResult, type Document, recorded } from '../support/scenarios.ts'
import {
  type Branching,
  chordBranchings,
  chordDocuments,
  chordScenarios,
  fullDocuments,
  idealRings,
  joiningRings,
  leavingRings,
  relayBranchings,
  relayScenarios,
  ringsWithFailedNodes,
} from './arbitraries.ts'

/** A property that must hold for every input. Vitest tries a few inputs, and the fuzzer tries as many as requested. */
export interface Law {
  readonly title: string
  /** How many inputs the test tries. */
  readonly runs: number
  /** Tries `runs` inputs generated from `seed`. By default, uses the global seed of the tests. */
  check(runs: number, seed?: number): Promise<Failure | undefined>
}

/** The smallest input found that violates a law. */
export interface Failure {
  readonly error: unknown
  readonly seed: number
  readonly path: string
  readonly counterexample: unknown
}

export function law<I>(title: string, runs: number, inputs: fc.Arbitrary<I>, holds: (input: I) => void): Law {
  return {
    title,
    runs: inputCount(runs),
    async check(numRuns, seed) {
      let failure: Failure | undefined
      const keepFailure: fc.Plugin<[I]> = () => ({
        onAllRunsComplete(details) {
          if (!details.failed) return
          failure = {
            error: details.errorInstance,
            seed: details.seed,
            path: details.counterexamplePath ?? '',
            counterexample: details.counterexample?.[0],
          }
        },
      })
      const property = fc.property(inputs, (input) => {
        holds(input)
      })
      await fc
        .assert(property, { numRuns, ...(seed === undefined ? {} : { seed }), plugins: [keepFailure] })
        .catch((error) => {
          if (failure === undefined) throw error
        })
      return failure
    },
  }
}

class LawViolation extends Error {}

export function demand(condition: boolean, message: () => string): asserts condition {
  if (!condition) throw new LawViolation(message())
}

/** Throws unless two values have the same JSON. Undefined fields count as absent, as they do in a file. */
export function demandEqual(a: unknown, b: unknown, message: string): void {
  if (a === b) return
  const [left, right] = [String(JSON.stringify(a)), String(JSON.stringify(b))]
  demand(left === right, () => {
    let first = 0
    while (left[first] === right[first]) first++
    const around = (text: string) => text.slice(Math.max(0, first - 200), first + 100)
    return `${message} differ:\n  …${around(left)}…\n  …${around(right)}…`
  })
}

type AnyProtocol = Protocol<unknown, unknown, unknown, unknown>

/** Returns the laws of the engine, which hold for any protocol. `lab` names the protocol that they are tested on. */
export function engineLaws<S, M, T, C>(
  lab: string,
  typed: Protocol<S, M, T, C>,
  scenarios: fc.Arbitrary<Scenario>,
  branchings: fc.Arbitrary<Branching>,
  runs: number,
): Law[] {
  const protocol = typed as unknown as AnyProtocol
  return [
    law(`${lab}: the same scenario gives the same result and the same hash`, runs, scenarios, (scenario) => {
      const copy = JSON.parse(JSON.stringify(scenario)) as Scenario
      demandEqual(simulate(protocol, scenario), simulate(protocol, copy), 'two runs')
    }),

    law(`${lab}: a run does not modify its scenario`, runs / 2, scenarios, (scenario) => {
      const before = JSON.stringify(scenario)
      simulate(protocol, deepFrozen(scenario))
      demand(JSON.stringify(scenario) === before, () => 'the scenario has changed')
    }),

    law(
      `${lab}: Simulation and Recorder give the same result, and the same world after every step`,
      runs,
      scenarios,
      (scenario) => {
        const recorder = new Recorder(protocol, scenario)
        recorder.advance(Number.POSITIVE_INFINITY)
        demandEqual(resultOfRecorder(recorder), simulate(protocol, scenario), 'the results')
        const run = new ScenarioRun(protocol, scenario)
        const { recording } = recorder
        const texts = new Map<unknown, string>()
        for (let cursor = 0; cursor <= recording.length; cursor++) {
          if (cursor > 0) demand(run.step(), () => `the simulation has no step ${cursor}`)
          demandSameWorld(recording.frame(cursor), run.kernel, `after step ${cursor}`, texts)
        }
        demand(!run.step(), () => 'the simulation has more steps than the recording')
      },
    ),

    law(
      `${lab}: the world at any cursor equals that of a new run with the same number of steps`,
      runs / 2,
      fc.tuple(scenarios, fc.array(fc.nat({ max: 1000 }), { minLength: 1, maxLength: 3 })),
      ([scenario, shares]) => {
        const recording = recorded(protocol, scenario)
        for (const share of shares) {
          const cursor = Math.round((share / 1000) * recording.length)
          const run = new ScenarioRun(protocol, scenario)
          run.toEnd(cursor)
          demandSameWorld(recording.frame(cursor), run.kernel, `at cursor ${cursor}`)
        }
      },
    ),

    law(
      `${lab}: the messages in flight and the timers at every cursor match those that an observer counts`,
      runs,
      scenarios,
      (scenario) => {
        const recording = recorded(protocol, scenario)
        const observed = observe(protocol, scenario)
        demand(observed.length === recording.length + 1, () => 'the numbers of steps differ')
        observed.forEach(({ messages, timers }, cursor) => {
          const frame = recording.frame(cursor)
          demandEqual(frame.inFlight.map(plainMessage), messages, `messages in flight after step ${cursor}`)
          demandEqual(frame.timers.map(plainTimer), timers, `timers after step ${cursor}`)
        })
      },
    ),

    law(
      `${lab}: a recorded step is consistent with the previous and the next step`,
      runs / 2,
      scenarios,
      (scenario) => {
        checkSteps(recorded(protocol, scenario))
      },
    ),

    law(
      `${lab}: a branch at any step equals a new run with the intervention at that step`,
      runs / 2,
      branchings,
      ({ scenario, share, interventions }) => {
        const whole = recorded(protocol, scenario)
        const before = serializeRecording(whole)
        const cursor = Math.round(share * whole.length)
        const { inFlight } = whole.frame(cursor)
        const actions = interventions.map((action) => {
          const message = inFlight[(action.message as number) % inFlight.length]?.id ?? action.message
          return { ...action, ...(message === undefined ? {} : { message }), at_step: cursor }
        })
        const branched = { ...scenario, actions: [...scenario.actions, ...actions] }
        const fork = new Recorder(protocol, branched, { recording: whole, cursor })
        fork.advance(Number.POSITIVE_INFINITY)
        const fromZero = new Recorder(protocol, branched)
        fromZero.advance(Number.POSITIVE_INFINITY)
        demandEqual(
          serializeRecording(fork.recording),
          serializeRecording(fromZero.recording),
          'the branch and a new run',
        )
        demandEqual(resultOfRecorder(fork), resultOfRecorder(fromZero), 'their results')
        demandEqual(resultOfRecorder(fork), simulate(protocol, branched), 'branch and simulation')
        demand(serializeRecording(whole) === before, () => 'the branch has modified its parent recording')
        demand(fork.recording.step(cursor) === whole.step(cursor), () => 'the branch does not share the earlier steps')
      },
    ),

    law(
      `${lab}: recording in slices gives the same recording as recording all at once`,
      runs / 4,
      scenarios,
      (scenario) => {
        const whole = recorded(protocol, scenario)
        const recorder = new Recorder(protocol, scenario)
        while (!recorder.advance(3));
        demandEqual(serializeRecording(recorder.recording), serializeRecording(whole), 'the recordings')
      },
    ),

    law(`${lab}: messages, timers and replies share no objects with a node’s state`, runs, scenarios, (scenario) => {
      const frozen = { ...protocol, behavior: (one: Scenario) => withFrozenValues(protocol.behavior(one)) }
      demandEqual(simulate(frozen, scenario), simulate(protocol, scenario), 'runs with and without frozen messages')
    }),
  ]
}

/**
 * @param texts caches the JSON of recorded states, which frames share. Live states change in place, so they are
 * serialized each time.
 */
function demandSameWorld(
  frame: World<unknown>,
  live: World<unknown>,
  when: string,
  texts = new Map<unknown, string>(),
): void {
  const outline = (world: World<unknown>) => describeWorld(world, () => null)
  demandEqual(outline(frame), outline(live), `the worlds ${when}`)
  for (const address of frame.addresses) {
    const [kept, now] = [frame.state(address), live.state(address)]
    if (!texts.has(kept)) texts.set(kept, JSON.stringify(kept))
    if (texts.get(kept) !== JSON.stringify(now)) demandEqual(kept, now, `the states of ${address} ${when}`)
  }
}

function describeWorld(world: World<unknown>, describeState: (state: unknown) => unknown) {
  return {
    now_us: world.now_us,
    nodes: world.addresses.map((address) => [address, world.status(address), describeState(world.state(address))]),
    operations: world.operations.map((operation: UserOperation) => operation),
    cut: world.networkPartition,
  }
}

const plainMessage = ({ id, from, to, message, dueAt_us }: MessageRecord) => [id, from, to, message, dueAt_us]
const plainTimer = ({ seq, node, timer, dueAt_us }: TimerRecord) => [seq, node, timer, dueAt_us]

/**
 * Returns the messages in flight and the pending timers after each step, as seen by an independent observer of an
 * unrecorded run.
 */
function observe(protocol: AnyProtocol, scenario: Scenario) {
  const messages = new Map<number, unknown[]>()
  const timers = new Map<number, unknown[]>()
  const run = new ScenarioRun(protocol, scenario)
  run.kernel.attach({
    ...(noopTestObserver as unknown as Parameters<typeof run.kernel.attach>[0]),
    stepBegins: ({ timerSeq }) => void timers.delete(timerSeq ?? -1),
    sent: (id, from, to, message, dueAt) => {
      if (dueAt !== undefined) messages.set(id, [id, from, to, message, dueAt])
    },
    ended: (id) => void messages.delete(id),
    rescheduled: (id, dueAt) => {
      const message = messages.get(id)
      if (message !== undefined) messages.set(id, [...message.slice(0, 4), dueAt])
    },
    timerSet: (seq, node, timer, dueAt) => void timers.set(seq, [seq, node, timer, dueAt]),
    timerCancelled: (seq) => void timers.delete(seq),
  })
  const bySeq = (one: Map<number, unknown[]>) => [...one].sort(([a], [b]) => a - b).map(([, entry]) => entry)
  const now = () => ({ messages: bySeq(messages), timers: bySeq(timers) })
  const seen = [now()]
  while (run.step()) seen.push(now())
  return seen
}

/**
 * Serializes everything in a recording. Each state and operation appears once and is referred to by number, because a
 * long run has thousands of frames that differ in only one node.
 */
function serializeRecording(recording: Recording<unknown>): string {
  const { steps, messages, timers, milestones, initialVerdicts, complete } = recording
  // JSON cannot represent `Infinity`, which marks a message or timer that has not ended.
  const open = (_: string, value: unknown) => (value === Number.POSITIVE_INFINITY ? 'open' : value)
  const numbers = new Map<string, number>()
  const known = new Map<unknown, number>()
  const numberOf = (value: unknown): number => {
    const seen = known.get(value)
    if (seen !== undefined) return seen
    const text = JSON.stringify(value, open) ?? 'undefined'
    const number = numbers.get(text) ?? numbers.size
    numbers.set(text, number)
    known.set(value, number)
    return number
  }
  const worlds = Array.from({ length: recording.length + 1 }, (_, cursor) => {
    const { operations, ...rest } = describeWorld(recording.frame(cursor), numberOf)
    return {
      ...rest,
      operations: operations.map(numberOf),
    }
  })
  // A step's notes are computed lazily, so they must be read explicitly.
  const serializedSteps = steps.map((step) => ({
    ...step,
    before: numberOf(step.before),
    after: numberOf(step.after),
    notes: step.notes,
  }))
  const parts = [serializedSteps, messages, timers, milestones, initialVerdicts, complete, worlds, [...numbers.keys()]]
  return JSON.stringify(parts, open)
}

function checkSteps(recording: Recording<unknown>): void {
  let last_us = 0
  for (const step of recording.steps) {
    const { index, node } = step
    const [then, now] = [recording.frame(index - 1), recording.frame(index)]
    demand(step.time_us >= last_us, () => `step ${index} goes back in time`)
    demand(step.causedBy === null || step.causedBy < index, () => `step ${index} is caused by a later one`)
    last_us = step.time_us
    if (step.after !== undefined && node !== null) {
      demand(now.state(node) === step.after, () => `step ${index}: "after" is not the state of ${node} after it`)
      const isNew = then.status(node) === undefined
      demand(isNew || then.state(node) === step.before, () => `step ${index}: "before" is not the state before it`)
    }
    for (const address of then.addresses) {
      const untouched = address === node || now.state(address) === then.state(address)
      demand(untouched, () => `step ${index} on ${node} has touched ${address}: one event touches one node`)
    }
    for (const id of step.sent) {
      demand(recording.message(id)?.sentStep === index, () => `step ${index} did not send message ${id}`)
    }
    if (step.messageId !== null && (step.kind === 'message' || step.kind === 'lost' || step.kind === 'drop')) {
      demand(recording.message(step.messageId)?.endStep === index, () => `step ${index} does not end its message`)
    }
  }
}

function deepFrozen<V>(value: V): V {
  if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
    Object.freeze(value)
    for (const inner of Object.values(value)) deepFrozen(inner)
  }
  return value
}

/** Wraps a behavior so that every value that enters or leaves a handler is frozen, except the node's state. */
function withFrozenValues<S, M, T, C>(behaviour: ProtocolBehavior<S, M, T, C>): ProtocolBehavior<S, M, T, C> {
  const frozenContext = (ctx: HandlerContext<M, T>): HandlerContext<M, T> => ({
    self: ctx.self,
    send: (to, message) => ctx.send(to, deepFrozen(message)),
    setTimer: (timer, delay_us, kind) => ctx.setTimer(deepFrozen(timer), delay_us, kind),
    replaceTimer: (timer, delay_us) => ctx.replaceTimer(deepFrozen(timer), delay_us),
    cancelTimer: (id) => ctx.cancelTimer(id),
    choose: (count) => ctx.choose(count),
    begin: (description) => ctx.begin(deepFrozen(description)),
    reply: (operation, result) => ctx.reply(operation, deepFrozen(result)),
    stop: () => ctx.stop(),
  })
  const frozenRole = (role: Role<S, M, T, C>): Role<S, M, T, C> => ({
    onMessage: (state, message, from, ctx) => role.onMessage(state, message, from, frozenContext(ctx)),
    onTimer: (state, timer, ctx) => role.onTimer(state, timer, frozenContext(ctx)),
    onCommand: (state, command, ctx) => role.onCommand(state, deepFrozen(command), frozenContext(ctx)),
    onCrash: (state, ctx) => role.onCrash?.(state, ctx),
    onRecover: (state, ctx) => role.onRecover?.(state, frozenContext(ctx)),
  })
  return { ...behaviour, role: (address: Address) => frozenRole(behaviour.role(address)) }
}

// ---- Chord

/** Returns the first node at or after `key`, going clockwise. */
const ownerByWalking = (key: number, members: readonly number[]) => members.find((id) => id >= key) ?? members[0]

/** Returns the properties that do not hold. In a ring without keys, EveryKeyFound is expected to be undecided. */
const failedProperties = ({ properties, nodes }: ReturnType<typeof chordResult>) => {
  const isWithoutKeys = nodes.every(({ keys }) => Object.keys(keys).length === 0)
  const expected = (name: string) => (isWithoutKeys && name === 'EveryKeyFound' ? 'undecided' : 'holds')
  return Object.keys(properties).filter((name) => properties[name] !== expected(name))
}

const chordLaws: readonly Law[] = [
  law(
    'chord: after joins on a lossless network and enough maintenance, the ring is ideal and every key is found',
    120,
    joiningRings,
    ({ scenario, members, keys }) => {
      const result = chordResult(scenario)
      const { nodes, operations } = result
      demandEqual(failedProperties(result), [], 'the failed properties and the empty list')
      demandEqual(
        nodes.map(({ id }) => id),
        members,
        'the members',
      )
      const found = operations
        .filter((operation) => operation.do === 'get')
        .map(({ key, owner, value, ok }) => [key, owner, value, ok])
      demandEqual(
        found,
        keys.map((key) => [key, ownerByWalking(key, members), `V${key}`, true]),
        'the answers',
      )
    },
  ),

  law(
    'chord: a lookup on an ideal ring follows successors to the correct owner in at most n hops',
    120,
    idealRings,
    ({ scenario, members }) => {
      for (const { key, from, owner, path, hops, ok } of chordResult(scenario).operations) {
        const next = (id: number) => members[(members.indexOf(id) + 1) % members.length]
        demand(owner === ownerByWalking(key, members), () => `key ${key} is not on ${owner}`)
        demand(ok, () => `the answer ${owner} for ${key} is marked as wrong`)
        demand(
          path[0] === from && path.at(-1) === owner,
          () => `the path ${path.join(' → ')} is not from ${from} to ${owner}`,
        )
        demand(hops === path.length - 1 && hops <= members.length, () => `${hops} hops on ${members.length} nodes`)
        const followed = path.every((id, i) => i === 0 || id === next(path[i - 1] as number))
        demand(followed, () => `the path ${path.join(' → ')} leaves the successors`)
      }
    },
  ),

  law(
    'chord: when nodes leave one at a time, the ring stays ideal and no key is lost',
    80,
    leavingRings,
    ({ scenario, keys }) => {
      const result = chordResult(scenario)
      const { nodes } = result
      // A node that leaves notifies only its neighbors, so other nodes keep fingers to it.
      const failed = failedProperties(result).filter((name) => name !== 'FingersCorrect')
      demandEqual(failed, [], 'the failed properties and the empty list')
      const stored = nodes.filter(({ alive }) => alive).flatMap((node) => Object.keys(node.keys).map(Number))
      demandEqual(
        stored.sort((a, b) => a - b),
        [...keys].sort((a, b) => a - b),
        'the keys',
      )
    },
  ),

  law(
    'chord: every recursive or iterative lookup ends and is answered, whichever nodes have crashed',
    200,
    ringsWithFailedNodes,
    (scenario) => {
      const run = new ScenarioRun(narratedChordProtocol, scenario)
      const { nodes } = scenario.config as { nodes: readonly number[] }
      // The step limit assumes that in each lookup, each node queries each failed node at most once, with an answer, an
      // acknowledgment and a timeout.
      run.toEnd(scenario.actions.length * (4 * nodes.length * nodes.length + 4))
      demand(!run.step(), () => 'a lookup never ends')
      for (const { returned_us, description } of run.kernel.operations)
        demand(returned_us !== undefined, () => `no answer for ${JSON.stringify(description)}`)
      for (const address of run.kernel.addresses) {
        if (run.kernel.status(address) !== 'up') continue
        const { waiting = [] } = run.kernel.state(address) as ChordState
        demandEqual(waiting, [], `the pending requests of ${address} and the empty list`)
      }
    },
  ),

  law(
    'chord: a completed operation has an owner that was alive, and a path that starts at its origin',
    80,
    chordScenarios,
    (scenario) => {
      const { nodes, operations } = simulate(narratedChordProtocol, scenario) as unknown as ChordResult
      const known = new Set(nodes.map(({ id }) => id))
      for (const { owner, path, from, hops } of operations) {
        demand(path[0] === from, () => `the path ${path.join(' → ')} does not begin at ${from}`)
        demand(owner === null || known.has(owner), () => `the owner ${owner} never existed`)
        demand((owner === null) === (hops === null), () => `owner ${owner} with ${hops} hops`)
      }
    },
  ),
]

// ---- The scenario format

const jsonSchema = (await scenarioJsonSchema()) as unknown as JsonSchema

function parseOrThrow(document: Document): Scenario {
  const result = parseScenario(JSON.stringify(document), scenarioFormats)
  if (!result.ok) throw new LawViolation(`refused: ${JSON.stringify(result.errors)}`)
  return result.scenario
}

/** Documents in which one field is replaced by an arbitrary JSON value. */
const corruptedDocuments: fc.Arbitrary<unknown> = fc
  .record({
    document: chordDocuments,
    where: fc.array(fc.nat({ max: 99 }), { maxLength: 5 }),
    value: fc.jsonValue(),
  })
  .map(({ document, where, value }) => {
    const copy = JSON.parse(JSON.stringify(document)) as Record<string, unknown>
    let at = copy
    for (const [i, n] of where.entries()) {
      const names = Object.keys(at)
      const name = names[n % Math.max(1, names.length)] ?? 'extra'
      const inner = at[name]
      if (i === where.length - 1 || typeof inner !== 'object' || inner === null) {
        at[name] = value
        return copy
      }
      at = inner as Record<string, unknown>
    }
    return value
  })

const formatLaws: readonly Law[] = [
  law('format: parse → serialize → parse is the identity', 150, fullDocuments, (document) => {
    const scenario = parseOrThrow(document)
    const text = serializeScenario(scenario)
    const again = parseScenario(text, scenarioFormats)
    demand(again.ok, () => 'the serialized scenario is rejected')
    demandEqual(again.scenario, scenario, 'the scenarios')
    demand(serializeScenario(again.scenario) === text, () => 'the texts differ')
  }),

  law('format: parsing loses no information from the document', 80, fullDocuments, (document) => {
    const scenario = parseOrThrow(document) as unknown as Record<string, unknown>
    for (const [name, value] of Object.entries(document)) {
      if (name !== 'config' && name !== 'network') demandEqual(scenario[name], value, `the fields "${name}"`)
    }
  }),

  law('format: the JSON Schema accepts every document that the parser accepts', 80, fullDocuments, (document) => {
    demand(accepts(jsonSchema, document), () => 'the JSON Schema rejects the document')
    demand(
      accepts(jsonSchema, JSON.parse(serializeScenario(parseOrThrow(document)))),
      () => 'the JSON Schema rejects the serialized scenario',
    )
  }),

  law(
    'format: an invalid document is reported, and an accepted document runs and matches the JSON Schema',
    400,
    corruptedDocuments,
    (document) => {
      const result = validateScenario(document, scenarioFormats)
      if (result.ok) {
        demand(accepts(jsonSchema, document), () => 'accepted, but not by the JSON Schema')
        new ScenarioRun(narratedChordProtocol, result.scenario).toEnd(300)
        return
      }
      demand(result.errors.length > 0, () => 'rejected without a validation error')
      for (const { text } of result.errors) demand(text.length > 3, () => 'a validation error has no text')
      demand(
        result.errors.every(({ path }) => !/undefined|\[object/.test(path)),
        () => `an invalid error path: ${JSON.stringify(result.errors)}`,
      )
    },
  ),
]

/** All laws that must hold for every scenario. */
export const laws: readonly Law[] = [
  ...engineLaws('relay', relay, relayScenarios, relayBranchings, 100),
  ...engineLaws('chord', narratedChordProtocol, chordScenarios, chordBranchings, 80),
  ...chordLaws,
  ...formatLaws,
]

/** Describes a failure, including its scenario as JSON that can be saved to reproduce it. */
export function describeFailure(failure: Failure): string {
  const { counterexample } = failure
  const isWrapped = typeof counterexample === 'object' && counterexample !== null && 'scenario' in counterexample
  const scenario = isWrapped ? (counterexample as { scenario: unknown }).scenario : counterexample
  const rest = isWrapped ? `\nwith ${JSON.stringify({ ...counterexample, scenario: undefined })}` : ''
  const description =
    failure.error instanceof Error ? (failure.error.stack ?? failure.error.message) : String(failure.error)
  return `${description}\n\nseed ${failure.seed}, path ${failure.path}; the smallest scenario found:\n${JSON.stringify(scenario, null, 2)}${rest}`
}
