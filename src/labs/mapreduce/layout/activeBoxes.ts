import type { Step } from '../../../engine/record/step.ts'
import type { MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'

/** Returns the names of the boxes that a step concerns, such as `map 0` or `partition 0`. */
export function listActiveBoxes(step: Step | undefined, viewModel: JobViewModel): string[] {
  if (step?.kind === 'message') return listBoxesAtArrival(step.input as MapReduceMessage, viewModel)
  const timer = step?.kind === 'timer' ? (step.input as MapReduceTimer) : undefined
  return timer && 'attempt' in timer ? listBoxesOfAttempt(String(timer.attempt)) : []
}

/** Returns the receiver of a message. In the shuffle, the sender matters too. */
export function listBoxesAtArrival(message: MapReduceMessage, viewModel: JobViewModel): string[] {
  if (belongsToEarlierJob(message, viewModel)) return []
  switch (message.kind) {
    case 'assignMap':
      return [`map ${message.task}`]
    case 'assignReduce':
      return [`reduce ${message.task}`]
    case 'outputs':
    case 'kill':
      return listBoxesOfAttempt(message.attempt)
    case 'fetch':
      return [`partition ${message.map}`]
    case 'piece':
      return [...listBoxesOfAttempt(message.reducer), `partition ${message.map}`]
    case 'allocated':
    case 'completed':
      return listBoxesOfAttempt(message.writer)
    case 'located':
    case 'data':
      return listBoxesOfAttempt(message.reader)
    case 'read': {
      const reader = tryParseAttemptId(message.reader)
      return reader?.kind === 'map' ? [`split ${reader.task}`] : []
    }
    case 'write':
    case 'stored': {
      // Position 0 of a pipeline is the writer, and the datanodes after it store the output file.
      const writer = tryParseAttemptId(message.writer)
      return writer ? [`${message.at === 0 ? writer.kind : 'output'} ${writer.task}`] : []
    }
    default:
      return []
  }
}

/** A client's own read or write has no attempt, and so no box. */
function listBoxesOfAttempt(id: string): string[] {
  const attempt = tryParseAttemptId(id)
  return attempt ? [`${attempt.kind} ${attempt.task}`] : []
}

/** Whether a delayed message concerns a task of an earlier job in the chain, which the columns no longer show. */
export function belongsToEarlierJob(message: MapReduceMessage, { job }: JobViewModel): boolean {
  if (job?.chain === undefined) return false
  if ('chain' in message) return message.chain?.run !== job.run
  const user = 'writer' in message ? message.writer : 'reader' in message ? message.reader : ''
  return tryParseAttemptId(user) !== undefined && !user.endsWith(`@${job.run}`)
}
