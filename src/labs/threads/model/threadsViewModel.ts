import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { isRoutineStep, type Step } from '../../../engine/record/step.ts'
import { describeWhatThreadWaitsFor } from '../../../narration/threads/stuck.ts'
import { type ThreadStatus, ThreadsSnapshot } from '../../../protocols/threads/snapshot.ts'
import type {
  MemoryAccess,
  MemoryAccessResult,
  ThreadState,
  ThreadsMessage,
  ThreadsNodeState,
} from '../../../protocols/threads/state.ts'

/** The data that the figure and the panes show for one frame: the state of all threads, and the line that just ran. */
export interface ThreadsViewModel {
  readonly frame: Frame<ThreadsNodeState>
  readonly survey: ThreadsSnapshot
  /** The thread whose line has just run. */
  readonly actor?: string
  /** The access to the shared memory in the line that has just run. */
  readonly lastAccess?: MemoryAccess & { readonly answer: MemoryAccessResult }
  /** The message that one thread has just received from another. */
  readonly mail?: { readonly from: string; readonly to: string; readonly value: number }
}

export function buildThreadsViewModel(frame: Frame<ThreadsNodeState>): ThreadsViewModel {
  const survey = new ThreadsSnapshot(frame)
  const { last } = frame
  if (last?.before?.role !== 'thread' || isRoutineStep(last)) return { frame, survey }
  const actor = last.node as string
  const answer = last.input as ThreadsMessage | null
  if (answer?.kind === 'mail')
    return { frame, survey, actor, mail: { from: last.from as string, to: actor, value: answer.value } }
  if (answer?.kind !== 'answer') return { frame, survey, actor }
  const access = survey.code.accessOf(actor, last.before)
  return { frame, survey, actor, lastAccess: access && { ...access, answer } }
}

/** A step in which a thread is scheduled, with the line that it runs. */
export interface ThreadTurn {
  readonly step: number
  readonly name: string
  readonly line: string
}

export function threadTurnsOf(steps: readonly Step[]): ThreadTurn[] {
  return steps.flatMap(({ kind, index, node, before }) =>
    kind === 'timer' ? { step: index, name: node as string, line: (before as ThreadState).line as string } : [],
  )
}

/**
 * Running one line of code takes several simulation steps, such as a request to the shared memory and its reply. Given
 * one of these steps, returns the last of them.
 */
export function findStepThatFinishesCodeLine(recording: Pick<Recording, 'step'>, step: number): number {
  const kind = recording.step(step + 1)?.kind
  return kind === 'message' || kind === 'lost' ? findStepThatFinishesCodeLine(recording, step + 1) : step
}

export const THREAD_PHASE_LABELS = {
  ready: 'ready',
  running: 'running',
  waiting: 'blocked',
  done: 'finished',
  killed: 'killed',
} as const

/** Describes a thread's status, such as "waits for fork 2 (held by P2)". For a ready thread, returns its next line. */
export function describeThreadStatus(survey: ThreadsSnapshot, thread: ThreadStatus): string {
  if (thread.phase === 'waiting') return `waits for ${describeWhatThreadWaitsFor(survey, thread)}`
  return thread.phase === 'ready'
    ? (survey.code.lineAt(thread.state)?.text.trim() ?? '')
    : THREAD_PHASE_LABELS[thread.phase]
}

export function formatThreadLocals({ state: { locals, inbox } }: ThreadStatus): string[] {
  return [
    ...Object.entries(locals)
      .map(([name, value]) => `${name} = ${value}`)
      .sort(),
    ...(inbox.length > 0 ? [`✉ ${inbox.map(({ value }) => value).join(' ')}`] : []),
  ]
}

/** Formats the current value of a shared variable, lock, condition variable or barrier. */
export function formatSharedObjectValue({ code, memory }: ThreadsSnapshot, name: string): string {
  const { value = 0, holder, queue = [] } = memory.cells[name] ?? {}
  switch (code.shared[name]?.kind) {
    case 'lock':
      return holder ?? 'free'
    case 'condition':
      return `${queue.length} waiting`
    case 'barrier':
      return `${queue.length} of ${value}`
    default:
      return String(value)
  }
}
