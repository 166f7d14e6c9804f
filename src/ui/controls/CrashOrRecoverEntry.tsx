import type { Address } from '../../engine/kernel/role.ts'
import { isNodeUp, type World } from '../../engine/kernel/world.ts'
import { performAction } from '../../store/session/performAction.ts'
import { useAreActionsInWhatIfList } from '../../store/whatIfSlots.ts'
import { Button } from './Button.tsx'
import { FaultActions } from './FaultActions.tsx'

interface CrashOrRecoverEntryProps {
  world: World
  node: Address
  /** Such as "the master". */
  name: string
}

/** An entry of the "What if…" list for a system's central node. Without the list, the user clicks that node instead. */
export function CrashOrRecoverEntry({ world, node, name }: CrashOrRecoverEntryProps) {
  const isInWhatIfList = useAreActionsInWhatIfList()
  if (!isInWhatIfList || world.status(node) === undefined) return null
  const isUp = isNodeUp(world, node)
  return (
    <FaultActions>
      <Button onClick={() => performAction({ do: isUp ? 'crash' : 'recover', node })}>
        {`${isUp ? 'Crash' : 'Recover'} ${name}`}
      </Button>
    </FaultActions>
  )
}
