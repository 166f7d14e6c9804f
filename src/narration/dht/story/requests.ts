// Finds the lookups, reads and writes of a run, and gives each a unique name.

import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import { indexItemsBy } from '../../../engine/text/collections.ts'
import type { DhtOperation } from '../../../protocols/dht/lookupResults.ts'
import { findStepOfSkippedAction, numberRepeatedNames } from '../../story/storyParts.ts'
import type { FinishedDhtRun } from './dhtRun.ts'

export const DHT_REQUEST_NOUNS: Readonly<Record<string, string>> = { lookup: 'lookup', get: 'read', put: 'write' }
const ROUTING_SUFFIXES: Readonly<Record<string, string>> = { finger: ' with fingers', successor: ' without fingers' }

export interface DhtRequest extends DhtOperation {
  readonly actionIndex: number
  /** Such as "2nd read of key 14". */
  readonly name: string
  /** The routing method that the user chose for this request, if any. */
  readonly routing?: string
  /** Both are undefined if the request never started. */
  readonly operation: UserOperation | undefined
  readonly start: Step | undefined
  /** The step in which the request returned, or the last step of the run. */
  readonly endStep: number
}

/** Returns the requests in the order in which they were due. */
export function listDhtRequests(run: FinishedDhtRun): DhtRequest[] {
  const { scenario, recording, end } = run
  const records = indexItemsBy(recording.operationRecords, ({ invokedStep }) => recording.step(invokedStep)?.action)
  const requests = scenario.actions.flatMap((action, actionIndex) => {
    const request = action as unknown as Omit<DhtRequest, 'name'>
    if (!(action.do in DHT_REQUEST_NOUNS) || action.omitted || end.status(request.from) === undefined) return []
    const { operation, invokedStep = 0, returnedStep = 0 } = records.get(actionIndex) ?? {}
    const endStep = Math.min(returnedStep, recording.length)
    return { ...request, actionIndex, operation, start: recording.step(invokedStep), endStep }
  })
  const dueStepOf = ({ start, actionIndex }: Omit<DhtRequest, 'name'>) =>
    start?.index ?? findStepOfSkippedAction(run, actionIndex)
  requests.sort((a, b) => dueStepOf(a) - dueStepOf(b))
  const names = numberRepeatedNames(
    requests.map(
      ({ do: verb, key, routing = '' }) => `${DHT_REQUEST_NOUNS[verb]} of key ${key}${ROUTING_SUFFIXES[routing] ?? ''}`,
    ),
  )
  return requests.map((request, i) => ({ ...request, name: names[i] as string }))
}

/** Returns the request that the user has just made, or else the latest request. */
export const findFeaturedDhtRequest = (
  { changes }: FinishedDhtRun,
  requests: readonly DhtRequest[],
): DhtRequest | undefined =>
  requests.find(({ actionIndex }) => actionIndex === changes.at(-1)?.step.action) ?? requests.at(-1)
