import type { Step } from '../../../engine/record/step.ts'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import {
  SHARED_MEMORY_ADDRESS,
  type SharedMemoryState,
  type ThreadsNodeState,
} from '../../../protocols/threads/state.ts'
import { findStepThatFinishesCodeLine, type ThreadsViewModel, threadTurnsOf } from './threadsViewModel.ts'

/** A line that a thread has run. */
export interface ExecutedThreadLine {
  /** The position in the interleaving, starting at 1. */
  readonly number: number
  readonly thread: string
  readonly text: string
  /** The value that the line computed, or "blocked". */
  readonly result: string | undefined
  /** If the program has exactly one shared variable, its value after the line has run. */
  readonly watched: number | undefined
}

/** Returns the name of the program's shared variable, if it has exactly one. */
export function findSoleSharedVariableName({ survey }: ThreadsViewModel): string | undefined {
  const variables = Object.entries(survey.code.shared).filter(([, { kind }]) => kind === 'variable')
  return variables.length === 1 ? variables[0]?.[0] : undefined
}

/** Returns the last `count` lines that the threads have run up to the frame. */
export function listExecutedThreadLines(model: ThreadsViewModel, count: number): ExecutedThreadLine[] {
  const { recording, cursor } = model.frame
  const variable = findSoleSharedVariableName(model)
  const steps = inclusiveIntegerRange(1, cursor).map((index) => recording.step(index) as Step<ThreadsNodeState>)
  const turns = threadTurnsOf(steps)
  const skipped = Math.max(0, turns.length - count)
  return turns.slice(skipped).map(({ step, name, line }, i) => {
    const end = Math.min(cursor, findStepThatFinishesCodeLine(recording, step))
    const notes = steps.slice(step - 1, end).flatMap((step) => (step.node === name ? step.notes : []))
    const { cells } = recording.stateAt(SHARED_MEMORY_ADDRESS, end) as SharedMemoryState
    return {
      number: skipped + i + 1,
      thread: name,
      text: model.survey.code.lines.get(line)?.text.trim() ?? line,
      result: notes.findLast((note) => note.line === line && note.value !== undefined)?.value,
      watched: variable === undefined ? undefined : cells[variable]?.value,
    }
  })
}
