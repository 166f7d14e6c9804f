import { createCommandInstruction, type KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { FieldLabels, LabProtocol } from '../../engine/run/protocol.ts'
import type { OwnAction } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import { ConfiguredThreadProgram, codeLinesOfRoutine, THREAD_PROGRAMS, threadProgramSetupOf } from './code.ts'
import type { ThreadsAction, ThreadsScenario } from './config.ts'
import type { ThreadsRole } from './facts.ts'
import { threadsScenarioFormat } from './format.ts'
import { createSharedMemoryRole } from './memory.ts'
import { threadsProperties } from './properties.ts'
import { encodeThreadsOutcome } from './releasedCodes.ts'
import { ThreadsSnapshot } from './snapshot.ts'
import {
  SHARED_MEMORY_ADDRESS,
  type SharedMemoryState,
  THREAD_SCHEDULING_TIMER,
  type ThreadsCommand,
  type ThreadsMessage,
  type ThreadsNodeState,
  type ThreadsTimer,
} from './state.ts'
import { formatThreadsMessage } from './text.ts'
import { createThreadRole, MEAN_SCHEDULING_DELAY_us } from './thread.ts'

/** Display names of the state fields of threads and shared memory. */
const threadsFieldLabels: FieldLabels = {
  phase: 'status',
  line: 'next line',
  round: 'completed rounds',
  locals: 'local variables',
  wrong: 'error',
  cells: 'shared objects',
  holder: 'lock holder',
  queue: 'waiting threads',
  gaveWay: 'threads that released a lock to retry',
  isTakenOver: 'scheduled by the user',
  setup: 'program settings',
  without: 'disabled lines',
}

/**
 * Random scheduling stops after this much simulated time, because a livelock may never end. Without a livelock, even
 * the longest program finishes much earlier.
 */
const MAX_RUN_TIME_us = 2000 * MEAN_SCHEDULING_DELAY_us

/** The protocol definition for threads on one machine. `config.program` selects the program that they run. */
export const threadsProtocol: LabProtocol<
  ThreadsNodeState,
  ThreadsMessage,
  ThreadsTimer,
  ThreadsCommand,
  ThreadsScenario
> = {
  lab: 'threads',
  format: threadsScenarioFormat,
  suite: threadsProperties,
  listing: (scenario) =>
    ConfiguredThreadProgram.of(threadProgramSetupOf(scenario)).routines.map((routine) =>
      definePseudocodeProcedure(
        routine.name,
        routine.signature,
        Object.fromEntries(codeLinesOfRoutine(routine).map(([name, { text }]) => [name, text])),
      ),
    ),
  behavior(scenario) {
    const code = ConfiguredThreadProgram.of(threadProgramSetupOf(scenario))
    const [memory, thread] = [createSharedMemoryRole(code), createThreadRole(code)]
    return {
      role: (address) => (address === SHARED_MEMORY_ADDRESS ? memory : thread) as ThreadsRole<ThreadsNodeState>,
      spawn: () => undefined,
      transit: () => 0,
    }
  },
  initialNodes: population,
  instructions,
  label: formatThreadsMessage,
  result,
  script: {
    skipsAction: skipsThreadsAction,
    startupInstructions: (scenario) =>
      ConfiguredThreadProgram.of(threadProgramSetupOf(scenario)).threads.map((name) =>
        createCommandInstruction(name, { do: 'start' }),
      ),
    checkPreconditions: ({ do: verb, node: name }, world) =>
      verb === 'run' && !new ThreadsSnapshot(world).ready.includes(name)
        ? [{ path: '', text: `Thread ${name} cannot run now.` }]
        : [],
  },
  progress: {
    hasUnfinishedWork(world) {
      const { memory, ready } = new ThreadsSnapshot(world)
      return memory.scheduler === 'chance' && ready.length > 0 && world.now_us < MAX_RUN_TIME_us
    },
  },
  checking: {
    modelCheckSpec: () => ({
      classifyTimer: () => 'work',
      settles: true,
      move: 'turn',
      arrivesImmediately: ({ kind }) => kind !== 'mail',
      isOrderingOnly: (action) => action.do === 'run' || action.do === 'chance',
      allows: (action) => action.node !== SHARED_MEMORY_ADDRESS,
      rules: [
        'The model checker ignores the order of threads in the scenario: any thread that is not blocked may run next.',
      ],
    }),
  },
  display: {
    bookkeeping: ['setup', 'gaveWay', 'scheduler', 'isTakenOver'],
    fieldLabels: threadsFieldLabels,
    parameters(scenario) {
      const { program, variant, threads: count, rounds } = threadProgramSetupOf(scenario)
      const { title, variants, threads } = THREAD_PROGRAMS[program]
      const { noun, singular = noun } = threads
      return {
        program: title,
        variant: variants[variant] as string,
        threads: formatCount(count, singular, noun),
        rounds: formatCount(rounds, 'round'),
      }
    },
  },
}

function* population(scenario: ThreadsScenario): Generator<[string, ThreadsNodeState]> {
  const setup = threadProgramSetupOf(scenario)
  const code = ConfiguredThreadProgram.of(setup)
  for (const name of code.threads) {
    const line = code.lineIdsOf(name)[0] as string
    yield [name, { role: 'thread', phase: 'ready', line, round: 0, locals: {}, inbox: [], wrong: null }]
  }
  const cells = Object.entries(code.shared).map(([name, { value = 0 }]) => [name, { value, holder: null, queue: [] }])
  const { scheduler } = scenario.config
  yield [
    SHARED_MEMORY_ADDRESS,
    { role: 'memory', setup, cells: Object.fromEntries(cells), gaveWay: [], scheduler, isTakenOver: false },
  ]
}

function* instructions(
  action: OwnAction<ThreadsAction>,
  world: World<ThreadsNodeState>,
): Generator<KernelInstruction<ThreadsCommand>> {
  const { scheduler, isTakenOver } = world.state(SHARED_MEMORY_ADDRESS) as SharedMemoryState
  const isUserAction = action.at_step !== undefined
  if (isTakenOver && !isUserAction) return
  if (action.do === 'chance')
    return yield createCommandInstruction(SHARED_MEMORY_ADDRESS, { do: 'schedule', by: 'chance' })
  if (isUserAction && !(isTakenOver && scheduler === 'hand'))
    yield createCommandInstruction(SHARED_MEMORY_ADDRESS, { do: 'schedule', by: 'hand' })
  yield { do: 'fire', node: action.node, timer: THREAD_SCHEDULING_TIMER }
}

function result(world: World<ThreadsNodeState>): Record<string, unknown> {
  const snapshot = new ThreadsSnapshot(world)
  return {
    threads: snapshot.threads.map((thread) => ({
      name: thread.name,
      phase: thread.phase,
      line: thread.state.line,
      locals: { ...thread.state.locals },
      holds: thread.holds,
      waitsAt: thread.waitsAt ?? null,
      waitsFor: snapshot.waitsFor(thread),
    })),
    shared: Object.entries(snapshot.memory.cells).map(([name, cell]) => ({
      name,
      kind: snapshot.code.shared[name]?.kind,
      ...cell,
      queue: [...cell.queue],
    })),
    deadlocked: snapshot.deadlocked,
    ...(snapshot.killed.length > 0 && { blockedByKilled: snapshot.blockedByKilled }),
    outcome: snapshot.outcome ? encodeThreadsOutcome(snapshot.outcome) : null,
  }
}

/** Skips a `run` action for a thread that is blocked or finished. See `Protocol.script.skipsAction`. */
function skipsThreadsAction(action: ThreadsAction, world: World<ThreadsNodeState>): boolean | undefined {
  if (action.do !== 'run' && action.do !== 'chance') return undefined
  // If the user has taken over scheduling, the scenario's own `run` actions are ignored on purpose. They are not
  // reported as skipped.
  if (action.at_step === undefined && (world.state(SHARED_MEMORY_ADDRESS) as SharedMemoryState).isTakenOver)
    return false
  return action.do === 'run' && !new ThreadsSnapshot(world).ready.includes(String(action.node)) ? true : undefined
}
