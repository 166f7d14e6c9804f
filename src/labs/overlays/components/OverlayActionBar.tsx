import { ActionBar } from '../../../ui/stage/ActionBar.tsx'
import { DhtActionBar } from '../../dht/DhtActionBar.tsx'
import { runMaintenanceOnAllNodes } from '../../dht/maintenance.ts'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { isRequestTargetAKey } from '../model/requestProgress.ts'

/** The action bar: forms for the requests that the user can send to the overlay at any step. */
export function OverlayActionBar({ model: { frame, ids, rules, focusedNode, request } }: { model: OverlayViewModel }) {
  const live = ids.filter((id) => getOverlayNodeStatus(frame, id) === 'member')
  const key = request && isRequestTargetAKey(request) ? request.task.key : Math.floor((5 / 16) * 2 ** rules.bits)
  if (live.length === 0) return <ActionBar more={[]} />
  return (
    <DhtActionBar
      bits={rules.bits}
      world={frame}
      live={live}
      selected={focusedNode}
      keys={{ sought: key, stored: key }}
      maintenance={{
        label: 'Repair all nodes',
        hint: 'Every live node runs repair() once',
        run: runMaintenanceOnAllNodes,
      }}
    />
  )
}
