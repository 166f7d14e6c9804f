import { say } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { worldOfPart } from '../../engine/parts/part.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import { formatFailureCode } from '../mapreduce/failureCodes.ts'
import { countsOn, isUp, jobIn, LAYERS, machinesIn, storeIn, wordsLacking } from './layers.ts'
import { PARTS, STORE } from './names.ts'
import { PROTOCOLS } from './parts.ts'
import { stackProperties, WHOLE } from './properties.ts'

const LONGEST_us = fromSeconds(180)

/**
 * Returns whether the run should stop waiting, because a repair that cannot succeed would continue forever. The job
 * client and the store client have their own timeouts.
 */
export const givesUp = (world: World<unknown>, waited_us: number): boolean =>
  waited_us > LONGEST_us &&
  !('patience' in jobIn(world).client) &&
  storeIn(world).errands.length === 0 &&
  world.messagesInFlight(STORE).length === 0

/** Returns whether any layer still has work to finish, a failure to detect, or a repair to make. */
export function unfinished(world: World<unknown>): boolean {
  const live = machinesIn(world).filter((name) => isUp(world, name))
  if (live.length === 0) return false
  return (
    (['mapreduce', 'mesos'] as const).some((part) =>
      PROTOCOLS[part].hasUnfinishedWork?.(worldOfPart(PARTS[part], world)),
    ) ||
    live.some((name) => !countsOn(world, 'hdfs', name)) ||
    !stackProperties.checkProperty(world, WHOLE.chord).holds ||
    wordsLacking(world).length > 0
  )
}

export function stuck(world: World<unknown>): StuckWork[] {
  const { phase, why } = jobIn(world).client
  if (phase === 'idle') return []
  if (phase === 'failed') return [{ says: say`The job has failed: ${formatFailureCode(why)}` }]
  const broken = LAYERS.find((layer) => !stackProperties.checkProperty(world, WHOLE[layer]).holds)
  const label = stackProperties.properties.find(({ name }) => broken && name === WHOLE[broken])?.label
  if (label === undefined) return []
  const down = machinesIn(world).filter((name) => !isUp(world, name))
  if (down.length === 0)
    return [
      {
        says: say`The invariant “${label}” does not hold yet`,
        remedy: { label: 'Wait 60 s', actions: [{ do: 'advance', seconds: 60 }] },
      },
    ]
  const actions = [...down.map((node) => ({ do: 'recover', node })), { do: 'advance', seconds: 15 }]
  return [
    {
      says: say`“${label}” does not hold while ${down.join(', ')} ${down.length === 1 ? 'is' : 'are'} down`,
      remedy: { label: 'Recover all machines', actions },
    },
  ]
}
