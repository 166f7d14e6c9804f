// Random faults for the stack lab, where a crash takes a whole machine and there are no partitions.
import { isMachineUp, machineNamesInWorld } from '../../src/protocols/stack/layers.ts'
import { changeLesson } from './changedRuns.ts'

/** The steps that start the layers, and the steps of one machine's crash or recovery. */
const STARTUP_STEPS = 71
const MACHINE_STEPS = 4

/** Applies a value of `randomFaults` to a lesson. Each fault is placed at a step after the previous one. */
export function applyRandomFaultsToStack(name, faults) {
  const actions = []
  let changed = changeLesson(name)
  for (const { kind, when, target } of faults) {
    const { recording } = changed
    const first = (actions.at(-1)?.at_step ?? STARTUP_STEPS) + MACHINE_STEPS
    // Most steps come after the job, so early steps are preferred.
    const at_step = first + Math.floor((when / 1000) ** 3 * (recording.length - first))
    const frame = recording.frame(Math.min(at_step, recording.length))
    const pick = (items) => items[target % items.length]
    const verb = kind === 'partition' ? 'crash' : kind
    const node = pick(
      machineNamesInWorld(frame).filter((machine) => isMachineUp(frame, machine) === (verb === 'crash')),
    )
    const message = pick(frame.inFlight)?.id
    const fields = verb === 'crash' || verb === 'recover' ? node && { node } : message && { message }
    if (!fields || at_step > recording.length) continue
    actions.push({ do: verb, ...fields, ...(verb === 'delay' && { ms: 50 + 10 * target }), at_step })
    changed = changeLesson(name, { actions })
  }
  return changed
}
