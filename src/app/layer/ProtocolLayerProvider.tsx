import { type ReactNode, useMemo } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { StackLayerView } from '../../store/layerLens.ts'
import { deriveReadOnlyStore } from '../../store/runStore.ts'
import { getRunOfMainSession, mainSession, SessionStoreContext } from '../../store/session/session.ts'
import { createActionMenuItem } from '../../ui/stage/nodeMenu.ts'
import { NodeMenusInStackLayerContext } from '../../ui/stage/stackLayerContext.ts'

interface ProtocolLayerProviderProps {
  lens: StackLayerView | undefined
  children: ReactNode
}

/**
 * Makes its children see only one layer of the main run, such as its HDFS layer. `lens` selects the layer. If `lens` is
 * undefined, the children see the whole run.
 */
export function ProtocolLayerProvider({ lens, children }: ProtocolLayerProviderProps) {
  const layerSession = useMemo(
    () =>
      lens
        ? deriveReadOnlyStore(mainSession, (whole) => ({
            ...whole,
            opened: whole.opened && lens.project(whole.opened),
          }))
        : mainSession,
    [lens],
  )
  const layerContext = useMemo(
    () =>
      lens && {
        menuOf(node: Address) {
          const wholeRun = getRunOfMainSession()
          const actions = wholeRun ? lens.actionsAt(node, wholeRun) : []
          return actions.map(({ label, action, steps }) =>
            createActionMenuItem(label, 'Affects all layers', action, steps),
          )
        },
      },
    [lens],
  )
  return (
    <SessionStoreContext value={layerSession}>
      <NodeMenusInStackLayerContext value={layerContext}>{children}</NodeMenusInStackLayerContext>
    </SessionStoreContext>
  )
}
