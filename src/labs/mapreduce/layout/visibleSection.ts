import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { MapReduceMessage, MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import type { JobColumnGroup } from './jobLayout.ts'

/** How many steps to search backward. In a large cluster, many heartbeats can lie between two relevant steps. */
const MAX_LOOKBACK_STEPS = 500

/**
 * Returns the group of columns that a narrow stage should show: the one in which the current event happens. Some
 * events, such as heartbeats, belong to no column. The latest earlier event that does belong to one is then used.
 */
export function findColumnGroupOfCurrentEvent(frame: Frame<MapReduceState>): JobColumnGroup {
  for (let index = frame.cursor; index > 0 && index > frame.cursor - MAX_LOOKBACK_STEPS; index--) {
    const found = sectionOfStep(frame.recording.step(index) as Step<unknown>)
    if (found !== undefined) return found
  }
  return 'map'
}

function sectionOfStep({ kind, input }: Step<unknown>): JobColumnGroup | undefined {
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
