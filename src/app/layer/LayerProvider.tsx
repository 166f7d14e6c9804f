import { type ReactNode, useMemo } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { LayerLens } from '../../store/layerLens.ts'
import { performAction } from '../../store/session/performAction.ts'
import { SessionOverride, useSession } from '../../store/session/session.ts'
import { StackLayerContext } from '../../ui/stage/stackLayerContext.ts'

/** Makes its children see only one layer of the session's run. Without a `lens`, they see the whole run. */
export function LayerProvider({ lens, children }: { lens: LayerLens | undefined; children: ReactNode }) {
  const wholeRun = useSession((session) => session.opened)
  const layerContext = useMemo(
    () =>
      lens &&
      wholeRun && {
        session: { opened: lens.project(wholeRun) },
        menuOf: (node: Address) =>
          lens.actionsAt(node, wholeRun).map(({ label, action, steps }) => ({
            label,
            hint: 'Affects all layers',
            run: () => performAction(action, steps),
          })),
      },
    [lens, wholeRun],
  )
  return (
    <SessionOverride value={layerContext?.session}>
      <StackLayerContext value={layerContext}>{children}</StackLayerContext>
    </SessionOverride>
  )
}
