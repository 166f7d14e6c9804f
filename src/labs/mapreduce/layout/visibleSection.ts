import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import { findInRecentSteps } from '../recordingScans.ts'
import type { JobColumnGroup } from './jobLayout.ts'

/**
 * Returns the group of columns that a narrow stage should show: the one in which the current event happens. For an
 * event that belongs to no column, such as a heartbeat, it keeps the group of the latest earlier event.
 */
export function findColumnGroupOfCurrentEvent(frame: Frame<MapReduceState>): JobColumnGroup {
  return findInRecentSteps(frame, sectionOfStep) ?? 'map'
}

function sectionOfStep({ kind, input }: Step): JobColumnGroup | undefined {
  if (kind === 'message') return sectionOfMessage(input as MapReduceMessage)
  return kind === 'timer' ? sectionOfTimer(input as MapReduceTimer) : undefined
}

const SECTION_OF_MESSAGE_KIND: Partial<Record<MapReduceMessage['kind'], JobColumnGroup>> = {
  assignMap: 'map',
  mapDone: 'map',
  blocks: 'map',
  submit: 'map',
  assignReduce: 'shuffle',
  outputs: 'shuffle',
  fetch: 'shuffle',
  piece: 'shuffle',
  fetchFailed: 'shuffle',
  copied: 'shuffle',
  reduceDone: 'output',
  jobEnded: 'output',
}

function sectionOfMessage(message: MapReduceMessage): JobColumnGroup | undefined {
  switch (message.kind) {
    case 'attemptFailed':
    case 'kill':
      return tryParseAttemptId(message.attempt)?.kind === 'map' ? 'map' : 'shuffle'
    case 'write':
    case 'stored':
    case 'allocate':
    case 'allocated':
    case 'complete':
    case 'completed':
      return tryParseAttemptId(message.writer) === undefined ? 'map' : 'output'
    case 'locate':
    case 'located':
    case 'read':
    case 'data':
      return tryParseAttemptId(message.reader) === undefined ? undefined : 'map'
    default:
      return SECTION_OF_MESSAGE_KIND[message.kind]
  }
}

function sectionOfTimer(timer: MapReduceTimer): JobColumnGroup | undefined {
  if (timer.kind === 'noPiece') return 'shuffle'
  if (timer.kind !== 'mapped' && timer.kind !== 'worked') return undefined
  return tryParseAttemptId(timer.attempt)?.kind === 'map' ? 'map' : 'output'
}
