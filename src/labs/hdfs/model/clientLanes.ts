import type { Recording } from '../../../engine/record/recording.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { MAPREDUCE_CLIENT, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { LanesOfMessage } from '../../../scene/sharedLabViews.ts'
import { findDrawnEndsOfMessage } from './blockTransfers.ts'

/** Gives a client that runs on a datanode its own lane, as the figure gives it its own card. A task has no such card. */
export function findLanesWithClient(record: MessageRecord, recording: Recording<MapReduceState>): LanesOfMessage {
  const { from, to } = record
  const client = recording.stateAt(MAPREDUCE_CLIENT, 0)
  if (client?.role === 'client' && client.input.length > 0) return { from, to }
  const [[sender], [, receiver]] = [findDrawnEndsOfMessage(record, from), findDrawnEndsOfMessage(record, to)]
  return { from: sender === from ? from : `client on ${from}`, to: receiver === to ? to : `client on ${to}` }
}
