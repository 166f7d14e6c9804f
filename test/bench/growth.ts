import { Recorder } from '../../src/engine/record/recorder.ts'
import { simulate } from '../../src/engine/run/simulation.ts'
import { validateScenario } from '../../src/engine/scenario/parse.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { narratedChordProtocol } from '../../src/narration/chord/protocol.ts'
import { createBaselineHoldLoop } from './baseline.ts'
import { cpu_ns, measureCpuPerEvent } from './measure.ts'

/** A workload on a ring, from reading the scenario to the last event. `run` returns the number of events. */
export interface RingWorkload {
  readonly name: string
  readonly sizes: readonly number[]
  readonly run: (nodes: number) => number
}

/** Builds the scenario of a ring with the given actions. */
function ringOf(nodes: number, actions: readonly object[], config: object = {}): Scenario {
  const document = {
    schema: 'clusterscope/1',
    lab: 'chord',
    title: 'growth',
    config: { bits: 30, nodes: { count: nodes, placement: 'random' }, routing: 'finger', ...config },
    actions,
  }
  const read = validateScenario(document, { chord: narratedChordProtocol.format })
  if (!read.ok) throw new Error(read.errors[0]?.text)
  return read.scenario
}

const MAINTAIN = { do: 'maintain', rounds: 1 }
const HALF_FAILS = { do: 'failPart', percent: 50, seed: 2 }
/** Recording more steps than this adds no information. */
const MAX_RECORDED_STEPS = 100_000

function recorded(scenario: Scenario): number {
  const recorder = new Recorder(narratedChordProtocol, scenario)
  recorder.advance(MAX_RECORDED_STEPS)
  return recorder.recording.length
}

export const RING_WORKLOADS: readonly RingWorkload[] = [
  {
    name: 'one round of maintenance',
    sizes: [1e3, 1e4, 1e5],
    run: (nodes) => simulate(narratedChordProtocol, ringOf(nodes, [MAINTAIN]), { violations: false }).steps,
  },
  {
    name: 'half of the nodes fail',
    sizes: [1e3, 1e4, 1e5],
    run: (nodes) => simulate(narratedChordProtocol, ringOf(nodes, [HALF_FAILS]), { violations: false }).steps,
  },
  {
    name: 'failures and maintenance, recorded',
    sizes: [1e3, 1e4],
    run: (nodes) => recorded(ringOf(nodes, [HALF_FAILS, MAINTAIN], { variant: 'paper', successors: 10, bits: 20 })),
  },
]

/**
 * Measures the cost per event of a workload at one size, in nanoseconds and relative to a baseline loop that is timed
 * right afterward.
 */
export function measureEventCost(
  { run }: RingWorkload,
  nodes: number,
): { events: number; event_ns: number; bare: number } {
  const start = cpu_ns()
  const events = run(nodes)
  const event_ns = (cpu_ns() - start) / events
  return { events, event_ns, bare: event_ns / measureCpuPerEvent(createBaselineHoldLoop(1e4), 100_000) }
}
