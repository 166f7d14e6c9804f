import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import { nodeSegment, type Role, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { LabProtocol } from '../../engine/run/protocol.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { procedure } from '../listing.ts'
import { Code, linesOf, PROGRAMS, setupOf } from './code.ts'
import type { ThreadsConfig } from './config.ts'
import { fieldLabels } from './fieldLabels.ts'
import { threadsFormat } from './format.ts'
import { memoryRole } from './memory.ts'
import { threadsProperties } from './properties.ts'
import { skipsAction } from './skipsAction.ts'
import {
  MEMORY,
  type Memory,
  type ThreadsCommand,
  type ThreadsMessage,
  type ThreadsState,
  type ThreadsTimer,
  TURN,
} from './state.ts'
import { stuck } from './stuck.ts'
import { Survey } from './survey.ts'
import { MEAN_TURN_us, threadRole } from './thread.ts'
import { label } from './words.ts'

/**
 * Random scheduling stops at this time, because a livelock may never end. The longest program needs only a fraction of
 * it.
 */
const LONGEST_us = 2000 * MEAN_TURN_us

/** The protocol definition for threads on one machine. `config.program` selects the program that they run. */
export const threads: LabProtocol<ThreadsState, ThreadsMessage, ThreadsTimer, ThreadsCommand> = {
  lab: 'threads',
  format: threadsFormat,
  suite: threadsProperties,
  skipsAction,
  bookkeeping: ['setup', 'gaveWay', 'scheduler', 'isTakenOver'],
  fieldLabels,
  listing: (scenario) =>
    Code.of(setupOf(scenario)).routines.map((routine) =>
      procedure(
        routine.name,
        routine.signature,
        Object.fromEntries(linesOf(routine).map(([name, { text }]) => [name, text])),
      ),
    ),
  parameters(scenario) {
    const { program, variant, threads: count, rounds } = setupOf(scenario)
    const {
      title,
      variants,
      threads: { noun, singular = noun },
    } = PROGRAMS[program]
    return {
      program: title,
      variant: variants[variant] as string,
      threads: `${count} ${count === 1 ? singular : noun}`,
      rounds: rounds === 1 ? '1 round' : `${rounds} rounds`,
    }
  },
  behavior(scenario) {
    const code = Code.of(setupOf(scenario))
    const [memory, thread] = [memoryRole(code), threadRole(code)]
    return {
      role: (address) =>
        (address === MEMORY ? memory : thread) as Role<ThreadsState, ThreadsMessage, ThreadsTimer, ThreadsCommand>,
      spawn: () => undefined,
      transit: () => 0,
    }
  },
  initialNodes: population,
  startupInstructions: (scenario) =>
    Code.of(setupOf(scenario)).threads.map((name) => ({
      do: 'command',
      node: name,
      command: { do: 'start' },
    })),
  instructions,
  checkPreconditions: ({ do: verb, node: name }, world) =>
    verb === 'run' && !new Survey(world).ready.includes(name as string)
      ? [{ path: '', text: `Thread ${name} cannot run now.` }]
      : [],
  hasUnfinishedWork(world) {
    const { memory, ready } = new Survey(world)
    return memory.scheduler === 'chance' && ready.length > 0 && world.now_us < LONGEST_us
  },
  stuck,
  modelCheckSpec: () => ({
    classifyTimer: () => 'work',
    settles: true,
    move: 'turn',
    arrivesImmediately: ({ kind }) => kind !== 'mail',
    isOrderingOnly: (action) => action.do === 'run' || action.do === 'chance',
    allows: (action) => action.node !== MEMORY,
    rules: [
      'The model checker ignores the order of threads in the scenario: any thread that is not blocked may run next.',
    ],
  }),
  explainCrash: (name) => say`Thread ${nodeSegment(name)} is killed. Any locks that it holds are never released`,
  label,
  describeEvent: ({ kind, node: name, from }) =>
    kind === 'timer' || (kind === 'message' && from === MEMORY) ? `${name} runs a line` : undefined,
  result,
}

function* population(scenario: Scenario): Generator<[string, ThreadsState]> {
  const setup = setupOf(scenario)
  const code = Code.of(setup)
  for (const name of code.threads)
    yield [
      name,
      {
        role: 'thread',
        phase: 'ready',
        line: code.lineIdsOf(name)[0] as string,
        round: 0,
        locals: {},
        inbox: [],
        wrong: null,
      },
    ]
  const cells = Object.entries(code.shared).map(([name, { value = 0 }]) => [name, { value, holder: null, queue: [] }])
  const { scheduler } = scenario.config as ThreadsConfig
  yield [
    MEMORY,
    { role: 'memory', setup, cells: Object.fromEntries(cells), gaveWay: [], scheduler, isTakenOver: false },
  ]
}

function* instructions(
  action: ScenarioAction,
  world: World<ThreadsState>,
): Generator<KernelInstruction<ThreadsCommand>> {
  const { scheduler, isTakenOver } = world.state(MEMORY) as Memory
  const isByHand = action.at_step !== undefined
  if (isTakenOver && !isByHand) return
  if (action.do === 'chance') return yield { do: 'command', node: MEMORY, command: { do: 'schedule', by: 'chance' } }
  if (isByHand && !(isTakenOver && scheduler === 'hand'))
    yield { do: 'command', node: MEMORY, command: { do: 'schedule', by: 'hand' } }
  yield { do: 'fire', node: action.node as string, timer: TURN }
}

function result(world: World<ThreadsState>): Record<string, unknown> {
  const survey = new Survey(world)
  return {
    threads: survey.threads.map((seen) => ({
      name: seen.name,
      phase: seen.phase,
      line: seen.state.line,
      locals: { ...seen.state.locals },
      holds: seen.holds,
      waitsAt: seen.waitsAt ?? null,
      waitsFor: survey.waitsFor(seen),
    })),
    shared: Object.entries(survey.memory.cells).map(([name, cell]) => ({
      name,
      kind: survey.code.shared[name]?.kind,
      ...cell,
      queue: [...cell.queue],
    })),
    deadlocked: survey.deadlocked,
    outcome: survey.outcome?.code ?? null,
  }
}
