import { isNodeUp, type World } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { MapReduceJob, TrackedTaskAttempt } from '../../../protocols/mapreduce/state.ts'
import { changedValueInSentence as mark, nodeInSentence, say } from '../../sentence.ts'

/** A map task on a worker that the user chose, and the worker that the master would have taken. */
export interface UserPlacement {
  readonly task: number
  readonly worker: string
  readonly isLocal: boolean
  /** Null if the master would have let the task wait. */
  readonly masterChoice: string | null
  readonly isMasterChoiceLocal: boolean
  /** Set if the master's choice was already down at the assignment, or has crashed since. */
  readonly crashOfMasterChoice?: 'unnoticed' | 'later'
}

/** @param world the cluster at the step in which the master assigns the task. */
export function findUserPlacement(
  world: World,
  job: MapReduceJob | null,
  task: number,
  attempt: TrackedTaskAttempt | undefined = job?.maps[task]?.attempts[0],
): UserPlacement | undefined {
  if (attempt?.masterChoice === undefined) return undefined
  const { worker, locality, masterChoice } = attempt
  const isMasterChoiceLocal = job?.maps[task]?.split.hosts.some((host) => host === masterChoice) === true
  const placement = { task, worker, isLocal: locality === 'node', masterChoice, isMasterChoiceLocal }
  return masterChoice === null || isNodeUp(world, masterChoice)
    ? placement
    : { ...placement, crashOfMasterChoice: 'unnoticed' }
}

/** Prepares a placement for a sentence beside a figure that shows a later step. */
export function noteLaterCrash(placement: UserPlacement, isUpNow: (worker: string) => boolean): UserPlacement {
  const { masterChoice } = placement
  return masterChoice === null || isUpNow(masterChoice) ? placement : { crashOfMasterChoice: 'later', ...placement }
}

export function describeChoiceOfMaster({
  worker,
  isLocal,
  masterChoice,
  isMasterChoiceLocal,
  crashOfMasterChoice,
}: UserPlacement): Sentence {
  if (masterChoice === null) return say`The master would have let the task wait for a free slot`
  if (masterChoice === worker) return say`The master would have chosen the same worker`
  if (isLocal && isMasterChoiceLocal && crashOfMasterChoice === undefined)
    return say`The master’s choice, ${nodeInSentence(masterChoice)}, would have read locally too`
  if (crashOfMasterChoice === 'unnoticed')
    return say`The master would have chosen ${nodeInSentence(masterChoice)}, whose crash it has not noticed yet`
  if (crashOfMasterChoice === 'later')
    return say`The master would have chosen ${nodeInSentence(masterChoice)}, which was still up at that time`
  return say`The master would have chosen ${nodeInSentence(masterChoice)}, ${isMasterChoiceLocal ? 'for a local read' : 'which has no replica'}`
}

const formatRead = ({ isLocal }: UserPlacement): string => (isLocal ? 'from the local disk' : 'over the network')

export const describeUserPlacement = (placement: UserPlacement): Sentence =>
  say`On worker ${nodeInSentence(placement.worker)}, map task ${placement.task} reads its split ${mark(formatRead(placement))}. ${describeChoiceOfMaster(placement)}.`

/** Returns the parts of a conclusion. */
export function explainUserPlacement(placement: UserPlacement) {
  const { task, worker, isLocal } = placement
  return {
    outcome: `Map task ${task} reads ${formatRead(placement)}`,
    detail: say`worker ${nodeInSentence(worker)} ${isLocal ? 'stores' : 'has no replica of'} split ${task}. ${describeChoiceOfMaster(placement)}`,
  }
}

/** Returns versions of a label for the task's worker, longest first. */
export function listLabelsOfUserPlacement({ worker, masterChoice }: UserPlacement): string[] {
  if (masterChoice === worker) return ['your choice, and the master’s', 'your choice']
  const choice = masterChoice ?? 'wait'
  return [`your choice · master’s choice: ${choice}`, `master’s choice: ${choice}`, 'your choice']
}
